// What a group does whose nodes do not set pc.durable, and how many disks acknowledge a commit.
#include <gmock/gmock.h>

#include <filesystem>

#include "loopback/durable_cluster.hpp"

namespace hauberk::test {
namespace {

using namespace std::chrono_literals;
using testing::HasSubstr;

class GroupDefaults : public GroupDurable {
 protected:
  /// The leader waits for this long before it switches durable commits on.
  static constexpr const char* brief = "evs.suspect_timeout=PT2S; evs.inactive_timeout=PT2S; ";
  static constexpr auto time_to_switch = 4s;

  void stop(const std::string& name) {
    ASSERT_TRUE(at(name)->leave()) << name;
    nodes_.erase(name);
  }
  void start_again(const std::string& name, const std::string& more = {}) {
    restart(name, more);
    ASSERT_TRUE(at(name)->wait_primary(30s) && at(name).log().wait_settled()) << name;
  }
  [[nodiscard]] bool stays_in_memory() {
    return !eventually([&] { return *at("db1")->get_option("pc.durable") == "yes"; }, time_to_switch);
  }
  /// As a group of a release that had no durable commits by default.
  void form_in_memory() {
    common_ = std::string(brief) + "pc.durable=no";
    form({"db1", "db2", "db3"});
    common_ = brief;
  }
  /// Returns the last of more messages than a history file holds.
  seen_message write_beyond_history_file() {
    common_ = "gcache.size=8M; gcache.mem_size=1M";
    form({"db1", "db2", "db3"});
    EXPECT_TRUE(has_keepers(3));
    const std::vector<seen_message> all = write("db1", 200, 100'000);
    for (const char* name : {"db2", "db3"}) expect_messages(name, all);
    return all.back();
  }
};

TEST_F(GroupDefaults, ANodeWithoutAStateFolderIsToldBothWaysToStart) {
  const auto alone = join(options("db1", "pc.bootstrap=yes"));
  ASSERT_FALSE(alone);
  EXPECT_EQ(alone.error().code, errc::bad_option);
  EXPECT_THAT(alone.error().text,
              testing::AllOf(HasSubstr("node.state_dir is missing"), HasSubstr("pc.durable=no")));
}

TEST_F(GroupDefaults, AnObserverNeedsNoStateFolder) {
  form({"db1"});
  const auto observer = start("observer", "pc.weight=0");
  const std::vector<seen_message> all = write("db1", 1);
  EXPECT_TRUE(observer->log().wait_messages(all.size()));
}

TEST_F(GroupDefaults, NewNodesFollowAGroupThatSaysNo) {
  common_ = brief;
  nodes_["db1"] = start("db1", options_of("db1") + "pc.durable=no");
  for (const char* name : {"db2", "arbiter"}) nodes_[name] = start(name, options_of(name));
  expect_messages("db2", write("db1", 1));
  EXPECT_EQ(*at("arbiter")->get_option("pc.durable"), "no");
  EXPECT_TRUE(stays_in_memory());
}

TEST_F(GroupDefaults, ANodeThatWaitsDoesNotMakeANewGroupOneInMemory) {
  common_ = "pc.bootstrap_expect=db1,db2; ";
  restart("db2", "pc.durable=no");
  restart("db1");
  EXPECT_TRUE(has_said("policy differs: pc.durable is"));
  EXPECT_FALSE(eventually([&] { return !at("db1").log().views().empty(); }, 3s));
  nodes_.erase("db2");
  restart("db2");
  ASSERT_TRUE(at("db1").log().wait_members({"db1", "db2"}));
  EXPECT_EQ(*at("db1")->get_option("pc.durable"), "yes");
}

TEST_F(GroupDefaults, AGroupInMemorySwitchesOnOnceNoMemberSaysNo) {
  form_in_memory();
  const std::vector<seen_message> all = write("db1", 3);
  for (const char* name : {"db1", "db2"}) {
    stop(name);
    start_again(name);
  }
  EXPECT_TRUE(stays_in_memory()) << "db3 says no";
  stop("db3");
  EXPECT_TRUE(has_said("these nodes are away: db3"));
  EXPECT_EQ(*at("db1")->get_option("pc.durable"), "no");
  start_again("db3");
  ASSERT_TRUE(has_keepers(3));
  crash_all();
  for (const char* name : {"db2", "db3"}) restart(name);
  expect_messages("db3", all);
}

TEST_F(GroupDefaults, NodesThatMissedASwitchFollowIt) {
  form_in_memory();
  for (const char* name : {"db2", "db3"}) {
    stop(name);
    start_again(name);
  }
  at("db3")->isolate();
  ASSERT_TRUE(at("db1").log().wait_members({"db1", "db2"}));
  stop("db2");
  ASSERT_TRUE(at("db1")->set_option("pc.durable", "yes"));
  ASSERT_TRUE(at("db3")->reconnect());
  start_again("db2");
  EXPECT_TRUE(has_keepers(3));
}

TEST_F(GroupDefaults, AFormerMemberRejoinsWhateverThePolicyHasDone) {
  common_ = "socket.ssl_cipher=TLS_AES_128_GCM_SHA256; ";
  form({"db1", "db2", "db3", "db4"});
  const auto change_while_away = [&](const char* before, const char* meanwhile) {
    ASSERT_TRUE(at("db1")->change_policy(before));
    stop("db3");
    ASSERT_TRUE(at("db1")->change_policy(meanwhile));
    start_again("db3");
    ASSERT_TRUE(has_keepers(4));
  };
  change_while_away("socket.ssl_compression=zstd", "socket.ssl_compression=none");
  change_while_away("socket.ssl_compression=zstd", "socket.ssl_compression=lz4; gcs.fc_policy=demote");
  change_while_away("socket.ssl_cipher=TLS_CHACHA20_POLY1305_SHA256",
                    "socket.ssl_cipher=TLS_AES_128_GCM_SHA256");
  EXPECT_EQ(*at("db3")->get_option("gcs.fc_policy"), "demote");

  stop("db3");
  restart("db3", "socket.ssl_compression=zstd");
  EXPECT_TRUE(has_said("policy differs: socket.ssl_compression is lz4 at db1 and zstd at db3"));
  EXPECT_FALSE(at("db3")->wait_primary(2s)) << "an option that was edited still counts";
}

TEST_F(GroupDefaults, AKeeperThatMissedAPolicyHelpsToReformTheGroup) {
  form({"db1", "db2", "db3"});
  ASSERT_TRUE(has_keepers(3));
  stop("db3");
  ASSERT_TRUE(at("db1")->change_policy("socket.ssl_compression=zstd"));
  const std::vector<seen_message> all = write("db1", 1);
  crash_all();
  for (const char* name : {"db1", "db3"}) restart(name);
  expect_messages("db3", all);
  ASSERT_TRUE(at("db3")->wait_primary(30s));
  EXPECT_EQ(*at("db3")->get_option("socket.ssl_compression"), "zstd");
}

TEST_F(GroupDefaults, ANodeThatDialsItselfKeepsTheGroupsPolicy) {
  form({"db1", "db2", "db3"});
  ASSERT_TRUE(at("db1")->change_policy("socket.ssl_compression=zstd"));
  const std::string own = "127.0.0.1:" + std::to_string(at("db1")->port()), all = peers_;
  crash_all();
  restart("db1", "gmcast.listen_addr=" + own + "; gmcast.peers=" + all);
  EXPECT_FALSE(eventually([&] { return *at("db1")->get_option("socket.ssl_compression") != "zstd"; }, 3s));
}

TEST_F(GroupDefaults, AGroupThatIsSwitchedOffStaysSoWhileAMemberHasSeenThat) {
  common_ = brief;
  form({"db1", "db2"});
  ASSERT_TRUE(has_keepers(2));
  ASSERT_TRUE(at("db2")->set_option("pc.durable", "no"));
  stop("db2");
  start_again("db2");
  EXPECT_TRUE(stays_in_memory());
}

TEST_F(GroupDefaults, TheFirstCommitWaitsForMostOfTheExpectedNodes) {
  common_ = std::string(brief) + "pc.bootstrap_expect=db1,db2,db3";
  for (const char* name : {"db2", "db3"})
    std::filesystem::create_directories(file_of(name));  // no file there
  for (const char* name : {"db1", "db2", "db3"}) restart(name);
  ASSERT_TRUE(at("db1").log().wait_members({"db1", "db2", "db3"}));
  ASSERT_TRUE(eventually([&] { return metric("db1", "hauberk_durable") == 1; }));
  const auto is_delivered = [&] { return !at("db1").log().messages().empty(); };
  at("db1").send("first");
  EXPECT_FALSE(eventually(is_delivered, 5s));
  std::filesystem::remove(file_of("db2"));
  EXPECT_TRUE(eventually(is_delivered));
}

TEST_F(GroupDefaults, TheLastOfThreeCommitsNothingAndStopsAtOnce) {
  form({"db1", "db2", "db3"});
  ASSERT_TRUE(has_keepers(3));
  const std::vector<seen_message> all = write("db1", 3);
  stop("db3");
  stop("db2");
  (void)at("db1")->broadcast("on one disk only");
  ASSERT_TRUE(at("db1").log().wait_not_primary());
  EXPECT_TRUE(at("db1").log().messages() == all);
  EXPECT_TRUE(at("db1")->leave(2s));
  crash_all();
  for (const char* name : {"db2", "db3"}) restart(name);
  expect_messages("db3", all);
}

TEST_F(GroupDefaults, TheLastOfThreeGoesOnWhenAnotherReturns) {
  form({"db1", "db2", "db3"});
  ASSERT_TRUE(has_keepers(3));
  stop("db3");
  stop("db2");
  ASSERT_TRUE(at("db1").log().wait_not_primary());
  start_again("db3");
  expect_messages("db1", write("db3", 1));
}

TEST_F(GroupDefaults, TwoKeepersBecomeOneAfterAnEviction) {
  form({"db1", "db2", "db3"});
  ASSERT_TRUE(has_keepers(3));
  ASSERT_TRUE(at("db1")->evict("db3", "retired"));
  nodes_.erase("db3");
  ASSERT_TRUE(has_keepers(2));
  stop("db2");
  ASSERT_TRUE(has_keepers(1));
  EXPECT_EQ(write("db1", 1).size(), 1U);
}

TEST_F(GroupDefaults, ANodeThatHasLeftCanBeEvicted) {
  form({"db1", "db2", "db3", "db4"});
  ASSERT_TRUE(has_keepers(4));
  stop("db4");
  ASSERT_TRUE(has_keepers(3));
  EXPECT_EQ(at("db1")->evict("db5", "a typo").error().code, errc::bad_option);
  ASSERT_TRUE(at("db1")->evict("db4", "retired"));
  restart("db4");
  ASSERT_TRUE(at("db4").log().wait_farewell());
  EXPECT_EQ(at("db4").log().end()->reason, errc::evicted);
}

TEST_F(GroupDefaults, AProgramWithoutAPositionComesBackAfterItsFileHasWrapped) {
  const seen_message last = write_beyond_history_file();
  crash_all();
  for (const char* name : {"db1", "db2", "db3"}) restart(name);
  for (const char* name : {"db1", "db2", "db3"}) {
    ASSERT_TRUE(at(name).log().wait_members({"db1", "db2", "db3"})) << name;
    const std::vector<seen_message> again = at(name).log().messages();
    ASSERT_FALSE(again.empty());
    EXPECT_TRUE(again.back() == last);
  }
}

TEST_F(GroupDefaults, AProgramThatHasLostItsPositionSkipsNoMessage) {
  (void)write_beyond_history_file();
  (void)at("db3")->applied();
  stop("db3");
  const auto again = join(options("db3", options_of("db3")));
  ASSERT_FALSE(again);
  EXPECT_EQ(again.error().code, errc::state_transfer_needed);
}

}  // namespace
}  // namespace hauberk::test
