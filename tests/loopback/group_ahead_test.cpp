// Keepers that write ahead, with real files.
#include <gmock/gmock.h>

#include <fstream>

#include "loopback/durable_cluster.hpp"

namespace hauberk::test {
namespace {

using testing::HasSubstr;

class GroupAhead : public GroupDurable {
 protected:
  static constexpr std::size_t tail = 20;

  [[nodiscard]] bool has_on_disk(const std::string& name, const std::string& text) const {
    std::stringstream all;
    all << std::ifstream(file_of(name), std::ios::binary).rdbuf();
    return all.str().find(text) != std::string::npos;
  }
  /// db1 leads, is cut off, and writes a tail. The others commit without it. Returns what all had before.
  seen_message depose_leader(std::size_t count = 3, std::size_t bytes = 100) {
    form({"db1", "db2", "db3"});
    EXPECT_TRUE(has_keepers(3));
    seen_message last = write("db1", count, bytes).back();
    EXPECT_TRUE(at("db2").log().wait_messages(count) && at("db3").log().wait_messages(count));
    history_ = at("db1")->current_view()->history;
    at("db1")->isolate();
    for (std::size_t i = 1; i <= tail; ++i) at("db1").send("ahead " + std::to_string(i));
    EXPECT_TRUE(eventually([&] { return has_on_disk("db1", "ahead " + std::to_string(tail)); }));
    EXPECT_TRUE(at("db2").log().wait_members({"db2", "db3"}));
    return last;
  }

  uuid history_;
};

TEST_F(GroupAhead, TheTailOfADeposedLeaderGivesWayToWhatWasStored) {
  (void)depose_leader();
  const std::vector<seen_message> all = write("db2", 2);
  crash_all();
  for (const char* name : {"db1", "db3"}) restart(name);
  for (const char* name : {"db1", "db3"}) expect_messages(name, all);
  ASSERT_TRUE(at("db1").log().wait_members({"db1", "db3"}));
  const std::vector<seen_message> more = write("db1", 1);

  // Now its own file is one of the two that count.
  crash_all();
  for (const char* name : {"db1", "db2"}) restart(name);
  for (const char* name : {"db1", "db2"}) expect_messages(name, more);
  EXPECT_THAT(words_.said(), testing::Not(HasSubstr("may have been acknowledged")));
}

// All that has to be compared before the tail is more than one batch for the disk.
TEST_F(GroupAhead, ATailBehindLargeMessagesGivesWayToo) {
  (void)depose_leader(12, 1'000'000);
  nodes_.erase("db1");
  at("db2").send("stored without it");
  restart("db1");
  EXPECT_TRUE(eventually([&] { return has_on_disk("db1", "stored without it"); }));
}

// By its position alone, that state would seem to have the first messages of the tail.
TEST_F(GroupAhead, AStateWithinThePaddingNeedsACopyOnceTheTailIsForced) {
  const seen_message last = depose_leader();
  (void)write("db2", 2);
  crash_all();
  restart("db1", "pc.bootstrap=force");
  ASSERT_TRUE(at("db1").log().wait_messages(3 + tail));
  const auto made = join(options("db2", options_of("db2")), recovered_position{history_, last.position + 5});
  ASSERT_FALSE(made);
  EXPECT_EQ(made.error().code, errc::state_transfer_needed) << made.error().text;
}

}  // namespace
}  // namespace hauberk::test
