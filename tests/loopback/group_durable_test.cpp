// pc.durable=yes with real files. The simulator has the power cuts.
#include <gmock/gmock.h>

#include <algorithm>
#include <filesystem>

#include "loopback/durable_cluster.hpp"
#include "support/slow_disk.hpp"

namespace hauberk::test {
namespace {

using testing::HasSubstr;

TEST_F(GroupDurable, ACommitWaitsForTheDisksOfAQuorum) {
  form({"db1", "slow2", "slow3"});
  ASSERT_TRUE(has_keepers(3));
  const slow_disk slow(folder_ + "/slow", 500ms);
  const auto began = std::chrono::steady_clock::now();
  (void)write("db1", 1);
  EXPECT_GE(std::chrono::steady_clock::now() - began, 500ms);
}

TEST_F(GroupDurable, AMemberWithASlowDiskSaysSoAndStillDelivers) {
  common_ += "; evs.suspect_timeout=PT1S";
  form({"db1", "db2", "db3"});
  ASSERT_TRUE(has_keepers(3));
  const slow_disk slow(file_of("db1"), 3500ms);
  (void)write("db1", 10);
  EXPECT_THAT(words_.said(), testing::Not(HasSubstr("check its disk"))) << "the commits have waited for it";
  EXPECT_TRUE(has_said("a sync of the history file " + file_of("db1") + " has taken 2 s"));
}

TEST_F(GroupDurable, AFileWhoseSyncFailsStopsCountingUntilItsDiskWorks) {
  form({"db1", "db2", "db3"});
  ASSERT_TRUE(has_keepers(3));
  {
    const failing_disk failing(file_of("db2"));
    (void)write("db2", 10);
    ASSERT_TRUE(has_said("this node is no keeper"));
    EXPECT_TRUE(eventually([&] { return metric("db1", "hauberk_keepers_present") == 2; }));
    at("db3")->isolate();
    at("db2").send("on one disk only");
    EXPECT_TRUE(at("db2").log().wait_not_primary());
    EXPECT_EQ(at("db2").log().messages().size(), 10U);
  }
  ASSERT_TRUE(at("db2").log().wait_messages(11));
  const std::vector<seen_message> all = at("db2").log().messages();
  crash_all();
  for (const char* name : {"db2", "db3"}) restart(name);
  expect_messages("db3", all);
}

TEST_F(GroupDurable, AFileThatWasDeletedIsMadeAgainWithAllThatItHad) {
  form({"db1", "db2", "db3"});
  ASSERT_TRUE(has_keepers(3));
  (void)write("db1", 5);
  for (const std::string name : {"db2", "db3"}) std::filesystem::remove(file_of(name));
  const std::vector<seen_message> all = write("db1", 5);
  for (const std::string name : {"db2", "db3"}) EXPECT_TRUE(has_said(file_of(name) + " was deleted while"));
  crash_all();
  for (const char* name : {"db2", "db3"}) restart(name);
  expect_messages("db3", all);
}

TEST_F(GroupDurable, AFileThatWasDeletedStopsCounting) {
  form({"db1", "db2", "db3"});
  ASSERT_TRUE(has_keepers(3));
  for (const std::string name : {"db2", "db3"}) {
    std::filesystem::rename(folder_ + "/" + name, folder_ + "/gone");  // or its node makes the file again
    std::filesystem::remove_all(folder_ + "/gone");
  }
  at("db1").send("on one disk only");
  EXPECT_TRUE(has_said(file_of("db2") + " was deleted"));
  EXPECT_TRUE(at("db1").log().wait_not_primary());
  EXPECT_EQ(at("db1").log().messages().size(), 0U);
}

TEST_F(GroupDurable, AMemberWhoseFileHasFailedIsShownAlsoOnceItIsNoKeeper) {
  form({"db1", "db2", "db3"});
  ASSERT_TRUE(has_keepers(3));
  const failing_disk failing(file_of("db3"));
  (void)write("db1", 1);
  ASSERT_TRUE(eventually([&] { return metric("db1", "hauberk_keepers_present") == 2; }));
  ASSERT_TRUE(at("db1")->evict("db2", "retired"));
  (void)write("db1", 1);  // as the only keeper
  EXPECT_EQ(metric("db1", "hauberk_keepers"), 2U);
  EXPECT_EQ(metric("db1", "hauberk_keepers_present"), 1U);
}

TEST_F(GroupDurable, TwoOfThreeGoOnAfterACrashOfAllAndTheThirdCatchesUp) {
  common_ += "; gcache.mem_size=1M";
  form({"db1", "db2", "db3"});
  ASSERT_TRUE(has_keepers(3));
  std::vector<seen_message> all = write("db1", 3000, 1000);
  crash_all();
  restart("db2");
  EXPECT_TRUE(has_said("it needs 1 more of these nodes: db1, db3"));
  EXPECT_TRUE(at("db2").log().views().empty());
  restart("db3");
  expect_messages("db2", all);
  ASSERT_TRUE(at("db3").log().wait_members({"db2", "db3"}));
  expect_messages("db3", all);
  all = write("db3", 3000, 1000);
  restart("db1");
  expect_messages("db1", all);
  EXPECT_TRUE(has_keepers(3));
}

TEST_F(GroupDurable, AGroupThatContinuesAnotherSystemsHistoryIsDurableToo) {
  const recovered_position foreign{*parse_uuid("6dab0000-1111-4222-8333-444455556666"), 59};
  host hooks = words_.hooks("db1");
  hooks.last_message = foreign.position;
  auto first =
      group::join(*config::parse(options("db1", options_of("db1") + "; pc.bootstrap=yes")), foreign, hooks);
  ASSERT_TRUE(first) << first.error().text;
  peers_ = "127.0.0.1:" + std::to_string(first->port());
  nodes_["db1"] = std::make_unique<node>(std::move(*first));
  for (const char* name : {"db2", "db3"}) restart(name, {}, foreign);
  ASSERT_TRUE(has_keepers(3));
  ASSERT_EQ(at("db1").log().views().back().history, foreign.history);
  const std::vector<seen_message> all = write("db1", 10);
  crash_all();
  for (const char* name : {"db2", "db3"}) restart(name, {}, foreign);
  expect_messages("db2", all);
}

TEST_F(GroupDurable, AnOptionOfTheFirstDayBeginsNoGroupFromOldData) {
  form({"db1", "db2", "db3"});
  ASSERT_TRUE(has_keepers(3));
  const recovered_position old{at("db1").log().views().back().history, write("db1", 1).back().position};
  const std::string peers = peers_;
  crash_all();
  std::filesystem::remove_all(folder_ + "/db1");
  peers_ = peers;
  const auto refused = join(options("db1", options_of("db1") + "; pc.bootstrap=yes"), old);
  ASSERT_FALSE(refused);
  EXPECT_THAT(refused.error().text, testing::HasSubstr("knows no group, so others may have more"));
}

TEST_F(GroupDurable, AMemberGoesOnFromTheFileOfTheArbitrator) {
  form({"db1", "db2", "arbiter"});
  ASSERT_TRUE(has_keepers(3));
  (void)write("db1", 10);
  nodes_.erase("db2");
  const std::vector<seen_message> all = write("db1", 500);
  crash_all();
  restart("db2");
  restart("arbiter");
  expect_messages("db2", all);
  EXPECT_TRUE(has_said("gets what it missed from the history file of arbiter"));
  ASSERT_TRUE(at("db2").log().wait_members({"db2", "arbiter"}));
  (void)write("db2", 1);
}

TEST_F(GroupDurable, AMemberThatIsLeftAloneGoesOnWithOneThatReturns) {
  form({"db1", "db2", "db3"});
  ASSERT_TRUE(has_keepers(3));
  const std::vector<seen_message> all = write("db1", 100);
  for (const char* name : {"db2", "db3"}) at(name)->isolate();
  for (const char* name : {"db2", "db3"}) nodes_.erase(name);
  ASSERT_TRUE(at("db1").log().wait_not_primary());
  restart("db3");
  ASSERT_TRUE(at("db1").log().wait_members({"db1", "db3"}));
  expect_messages("db3", all);
  expect_messages("db3", write("db1", 1));
}

TEST_F(GroupDurable, TheLastOfTwoIsTheOnlyKeeperAndBeginsAgain) {
  form({"db1", "db2"});
  ASSERT_TRUE(has_keepers(2));
  ASSERT_TRUE(at("db1")->leave());
  nodes_.erase("db1");
  ASSERT_TRUE(has_keepers(1));
  const std::vector<seen_message> all = write("db2", 10);
  const recovered_position had{at("db2").log().views().back().history, all.back().position};
  ASSERT_TRUE(at("db2")->leave());
  crash_all();
  restart("db2", "pc.bootstrap=yes", had);
  ASSERT_TRUE(at("db2").log().wait_members({"db2"}));
  restart("db1");
  expect_messages("db1", all);
  EXPECT_TRUE(has_keepers(2));
}

TEST_F(GroupDurable, AFileThatCatchesUpDoesNotSyncEachRecord) {
  common_ += "; gcache.mem_size=1M";
  form({"db1", "db2", "db3"});
  ASSERT_TRUE(has_keepers(3));
  nodes_.erase("db3");
  ASSERT_TRUE(at("db1").log().wait_members({"db1", "db2"}));
  for (std::size_t i = 1; i <= 300; ++i) {  // a record for each
    at("db1").send(std::string(10'000, 'x'));
    ASSERT_TRUE(at("db1").log().wait_messages(i));
  }
  const slow_disk slow(file_of("db3"), 200ms);
  restart("db3");
  ASSERT_TRUE(at("db3").log().wait_members({"db1", "db2", "db3"}));
  ASSERT_TRUE(at("db3").log().wait_settled());  // it has its vote
  nodes_.erase("db2");
  (void)write("db1", 1);  // needs the file of db3, which would take a minute
}

TEST_F(GroupDurable, AKeeperThatIsGoneCanBeEvicted) {
  form({"db1", "db2", "db3"});
  ASSERT_TRUE(has_keepers(3));
  ASSERT_TRUE(at("db3")->leave(patience));
  nodes_.erase("db3");
  ASSERT_TRUE(at("db1").log().wait_members({"db1", "db2"}) && at("db2").log().wait_members({"db1", "db2"}));
  ASSERT_TRUE(has_keepers(3));
  EXPECT_EQ(at("db2")->evict("db4", "unknown", patience).error().code, errc::bad_option);
  const auto done = at("db2")->evict("db3", "sold", patience);
  ASSERT_TRUE(done) << done.error().text;
  EXPECT_TRUE(has_keepers(2));
  (void)write("db1", 1);
}

TEST_F(GroupDurable, ForceGoesOnFromTheEndOfOneFile) {
  form({"db1", "db2"});
  ASSERT_TRUE(has_keepers(2));
  const std::vector<seen_message> all = write("db1", 100);
  crash_all();
  restart("db2", "pc.bootstrap=force");
  expect_messages("db2", all);
  EXPECT_TRUE(has_keepers(1));
  restart("db1");
  expect_messages("db1", all);
  EXPECT_TRUE(has_keepers(2));
}

TEST_F(GroupDurable, TheFileGrowsForWhatIsNotSaved) {
  common_ += "; gcache.size=5M";
  form({"db1"});
  ASSERT_TRUE(at("db1")->saved(0));
  const std::vector<seen_message> all = write("db1", 200, 60000);
  crash_all();
  restart("db1");
  expect_messages("db1", all);
  ASSERT_TRUE(at("db1").log().wait_members({"db1"}));
  ASSERT_TRUE(at("db1")->saved(all.back().position));
  (void)write("db1", 50, 60000);
  EXPECT_GT(metric("db1", "hauberk_history_file_start"), all.front().position);
}

TEST_F(GroupDurable, IsSwitchedOnAndOffWhileMessagesFlow) {
  common_ = "pc.durable=no";
  form({"db1", "db2", "arbiter"});
  std::atomic<std::size_t> sent{0};
  std::jthread writing([&](const std::stop_token& stop) {
    for (; !stop.stop_requested(); ++sent) {
      at("db2").send("a message");
      std::this_thread::sleep_for(2ms);
    }
  });
  for (const char* value : {"yes", "no", "yes"}) {
    const auto done = at("db1")->set_option("pc.durable", value);
    ASSERT_TRUE(done) << done.error().text;
    const auto is_off = [&] {
      return metric("db2", "hauberk_durable") + metric("db2", "hauberk_durable_changing") == 0;
    };
    EXPECT_TRUE(value == std::string_view("yes") ? has_keepers(3) : eventually(is_off)) << value;
  }
  writing = {};
  ASSERT_TRUE(at("db2").log().wait_messages(sent));
  EXPECT_TRUE(std::ranges::all_of(at("db2").log().views(), &view::primary));
  expect_messages("db1", at("db2").log().messages());
  (*nodes_.at("db2"))->isolate();
  const std::vector<seen_message> all = write("db1", 1);  // by the arbitrator's file, which had a gap
  crash_all();
  restart("db1");  // the state file has the option
  restart("arbiter");
  expect_messages("db1", all);
}

TEST_F(GroupDurable, IsRefusedWithoutAFile) {
  common_ = "pc.durable=no";
  form({"db1"});
  const auto second = start("db2", common_);
  const auto done = at("db1")->set_option("pc.durable", "yes");
  ASSERT_FALSE(done);
  EXPECT_THAT(done.error().text, HasSubstr("db2 cannot: option node.state_dir is missing"));
}

}  // namespace
}  // namespace hauberk::test
