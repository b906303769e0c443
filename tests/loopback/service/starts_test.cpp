// The state with which a member of a service begins is the group's, whatever its new object holds.
#include "loopback/service/services.hpp"

namespace hauberk::test {
namespace {

using testing::ElementsAre;

class ServiceStarts : public Services {
 protected:
  static std::function<void(word_list&)> holding(const std::vector<std::string>& words) {
    return [words](word_list& made) { made.words = words; };
  }
};

TEST_F(ServiceStarts, AllMembersBeginWithTheStateOfTheFounder) {
  begin("a", {}, holding({"old"}));
  EXPECT_EQ(submit("a", "new"), "2");
  begin("b");
  begin("c", {}, holding({"other", "data"}));
  for (const char* name : {"a", "b", "c"}) EXPECT_THAT(read(name), ElementsAre("old", "new")) << name;
}

TEST_F(ServiceStarts, AStateThatOutlivesItsSnapshotGetsNoCommandTwice) {
  begin_three();
  EXPECT_EQ(submit("b", "once"), "1");
  EXPECT_TRUE(at("b").stop());
  std::filesystem::remove(snapshot_of("b"));
  begin("b", {}, holding({"once"}));
  EXPECT_THAT(read("b"), ElementsAre("once"));
}

TEST_F(ServiceStarts, AMemberWithoutItsSnapshotBeginsNoGroupEvenByForce) {
  begin_three();
  EXPECT_EQ(submit("a", "kept"), "1");
  for (const char* name : {"c", "b", "a"}) EXPECT_TRUE(at(name).stop());
  std::filesystem::remove(snapshot_of("a"));
  for (const char* how : {"yes", "force"})
    EXPECT_FALSE(try_start("a", std::string("pc.wait_prim_timeout=1s; pc.bootstrap=") + how)) << how;
  begin("b", "pc.bootstrap=force");
  begin("a");
  for (const char* name : {"a", "b"}) EXPECT_THAT(read(name), ElementsAre("kept")) << name;
}

}  // namespace
}  // namespace hauberk::test
