// The state with which a member of a service begins is the group's, whatever its new object holds.
#include <fstream>
#include <thread>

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

TEST_F(ServiceStarts, AMemberWithoutItsSnapshotThatWaitsSaysThatItCannotBeForced) {
  begin("a");
  EXPECT_EQ(submit("a", "kept"), "1");
  EXPECT_TRUE(at("a").stop());
  std::filesystem::remove(snapshot_of("a"));
  const std::string beyond_two_suspect_timeouts = is_slow ? "14s" : "4s";
  const auto started = try_start("a", "pc.wait_prim_timeout=" + beyond_two_suspect_timeouts);
  ASSERT_FALSE(started);
  EXPECT_THAT(started.error().text, testing::HasSubstr("cannot be forced at a node without a state"));
  EXPECT_THAT(started.error().text, testing::HasSubstr("create an empty file hauberk.snapshot.none"));
}

TEST_F(ServiceStarts, AGroupInMemoryAppliesAllCommandsAgainIfToldThatItHasNoSnapshot) {
  common_ += "pc.durable=no; ";
  begin("a");
  EXPECT_EQ(submit("a", "kept"), "1");
  EXPECT_TRUE(at("a").stop());
  std::filesystem::remove(snapshot_of("a"));
  std::ofstream(snapshot_of("a") + ".none").flush();
  begin("a");
  EXPECT_THAT(read("a"), ElementsAre("kept"));
}

class DamagedServiceFile : public Services {
 protected:
  static constexpr int words = 30, damaged = 25;

  /// They fill several segments, and too few bytes for a snapshot.
  void write_words() {
    for (int i = 1; i <= words; ++i)
      ASSERT_EQ(submit("a", "word" + std::to_string(i) + std::string(60'000, ' ')), std::to_string(i));
  }
  void crash_with_damage() {
    state("a").has_empty_part = true;  // so it ends without a snapshot
    members_.at("a").handle.reset();
    std::fstream file(folder_of("a") + "/hauberk.history");
    const std::size_t at =
        std::string(std::istreambuf_iterator<char>(file), {}).find("word" + std::to_string(damaged));
    ASSERT_NE(at, std::string::npos);
    file.seekp(static_cast<std::streamoff>(at)).put('W');
  }
};

TEST_F(DamagedServiceFile, CostsNothingIfAMemberHasLeftAfterThatPlace) {
  begin("a");
  begin("b");
  await_keepers("a", 2);
  write_words();
  ASSERT_TRUE(at("b").stop());
  EXPECT_EQ(submit("a", "last"), std::to_string(words + 1));
  crash_with_damage();
  const std::jthread other([this] { EXPECT_TRUE(try_start("b")); });
  begin("a");
  EXPECT_EQ(read("a").size(), words + 1);
}

TEST_F(DamagedServiceFile, OfTheOnlyMemberIsUsedUpToThatPlaceByForce) {
  begin("a");
  write_words();
  crash_with_damage();
  EXPECT_FALSE(try_start("a", "pc.wait_prim_timeout=3s"));
  begin("a", "pc.bootstrap=force");
  EXPECT_EQ(read("a").size(), damaged - 1);
  EXPECT_TRUE(
      eventually([&] { return words_.said().find("may have been acknowledged") != std::string::npos; }));
  // The file no longer leads on from the first snapshot, which was empty.
  ASSERT_TRUE(
      eventually([&] { return std::filesystem::file_size(snapshot_of("a")) > damaged * sizeof "word1"; }));
  begin("a");
  EXPECT_EQ(read("a").size(), damaged - 1);
}

}  // namespace
}  // namespace hauberk::test
