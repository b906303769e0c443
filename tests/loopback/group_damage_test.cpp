// A durable group with a bad disk, with a restored folder, and with an operator who forces it.
#include <algorithm>
#include <fstream>
#include <iterator>
#include <thread>

#include "engine/history_file/history_disk.hpp"
#include "history/ring.hpp"
#include "loopback/durable_cluster.hpp"
#include "loopback/net/raw_socket.hpp"

namespace hauberk::test {
namespace {

class GroupDamage : public GroupDurable {
 protected:
  /// db3 lacks the last ten of them.
  std::vector<seen_message> write_without_db3() {
    form({"db1", "db2", "db3"});
    EXPECT_TRUE(has_keepers(3));
    (void)write("db1", 5);
    EXPECT_TRUE(eventually([&] { return count_messages(file_of("db3")) == 5; }));
    at("db3")->isolate();
    nodes_.erase("db3");
    for (std::size_t i = 0; i < 10; ++i) {
      at("db1").send("late-" + std::to_string(i) + std::string(5000, '.'));
      EXPECT_TRUE(at("db1").log().wait_messages(6 + i) && at("db2").log().wait_messages(6 + i));
    }
    line_ = at("db1").log().views().back().history;
    return at("db1").log().messages();
  }
  static std::string bytes_in(const std::string& path) {
    std::string bytes(std::filesystem::file_size(path), '\0');
    std::ifstream(path, std::ios::binary).read(bytes.data(), std::ssize(bytes));
    return bytes;
  }
  void zero_block_of(const std::string& name, const std::string& text) const {
    const std::size_t at = bytes_in(file_of(name)).rfind(text);
    ASSERT_NE(at, std::string::npos);
    std::fstream file(file_of(name), std::ios::in | std::ios::out | std::ios::binary);
    file.seekp(static_cast<std::streamoff>(at - at % 4096)) << std::string(4096, '\0');
  }
  /// The label, the proof and the header of the first segment stay.
  void zero_records_of(const std::string& name) const {
    constexpr std::size_t header_bytes = 512, zeroed_bytes = 65536;
    const std::size_t segment = bytes_in(file_of(name)).find("HBKHIST");
    ASSERT_NE(segment, std::string::npos);
    std::fstream file(file_of(name), std::ios::in | std::ios::out | std::ios::binary);
    file.seekp(static_cast<std::streamoff>(segment + header_bytes)) << std::string(zeroed_bytes, '\0');
  }
  /// Its one file with "lost" in the name, which an error has named.
  std::string lost_at(const std::string& name) {
    std::string path;
    EXPECT_TRUE(eventually([&] {
      for (const auto& one : std::filesystem::directory_iterator(folder_ + "/" + name))
        if (one.path().filename().string().starts_with("lost-") && one.path().extension() != ".new")
          path = one.path();
      return !path.empty();
    }));
    EXPECT_TRUE(has_said(name + " 0 this node") && has_said("is saved in " + path));
    return path;
  }
  static std::size_t count_messages(const std::string& path) {
    const auto disk = engine::history_disk::open_to_read(path);
    if (!disk) return 0;
    const history::ring all(**disk);
    if (all.first() == 0) return 0;
    std::size_t count = 0;
    for (auto from = all.read(all.first());;) {
      const auto one = from.next();
      const std::optional<history::past> record = one ? *one : std::nullopt;
      if (!record) return count;
      count += record->payloads.size();
    }
  }
  void expect_nothing_lost() const {
    EXPECT_EQ(words_.said().find("goes on without positions"), std::string::npos);
  }

  uuid line_;
};

TEST_F(GroupDamage, ADamagedFileAndOneThatLagsWaitForTheSoundOne) {
  const std::vector<seen_message> all = write_without_db3();
  crash_all();
  zero_block_of("db2", "late-9");
  for (const char* name : {"db2", "db3"}) restart(name);
  ASSERT_TRUE(has_said("it needs 1 more of these nodes: db1, db2 (it runs, but its history file is damaged"));
  crash_all();
  for (const char* name : {"db2", "db3", "db1"}) restart(name);
  for (const char* name : {"db1", "db2", "db3"}) expect_messages(name, all);
  expect_nothing_lost();
}

TEST_F(GroupDamage, ADamagedFileCountsBesideTheSoundOneAndIsRepaired) {
  const std::vector<seen_message> all = write_without_db3();
  ASSERT_TRUE(eventually([&] { return bytes_in(file_of("db1")).find("late-9") != std::string::npos; }));
  ASSERT_TRUE(at("db1").log().wait_members({"db1", "db2"}));
  crash_all();
  zero_block_of("db2", "late-4");
  for (const char* name : {"db1", "db2"}) restart(name);
  expect_messages("db2", all);
  ASSERT_TRUE(at("db2").log().wait_members({"db1", "db2"}));
  const std::vector<seen_message> more = write("db2", 1);
  crash_all();
  for (const char* name : {"db2", "db3"}) restart(name);
  expect_messages("db3", more);
}

TEST_F(GroupDamage, AnArbitratorKeepsAndLendsWhatTheOnlyMemberWithDataHasNotSaved) {
  common_ += "; gcache.size=8M";
  form({"db1", "db2", "arbiter"});
  ASSERT_TRUE(has_keepers(3));
  at("db2")->isolate();
  nodes_.erase("db2");
  ASSERT_TRUE(at("db1").log().wait_members({"db1", "arbiter"}));
  const recovered_position saved{at("db1").log().views().back().history, write("db1", 1).back().position};
  ASSERT_TRUE(at("db1")->saved(saved.position));
  at("db1").send(std::string(5000, '.') + "early" + std::string(5000, '.'));
  ASSERT_TRUE(at("db1").log().wait_messages(2));
  std::vector<seen_message> all;
  for (int i = 0; i < 30; ++i) all = write("db1", 10, 40000);
  all.erase(all.begin());
  crash_all();
  zero_block_of("db1", "early");
  restart("arbiter");
  restart("db1", {}, saved);
  expect_messages("db1", all);
  EXPECT_TRUE(has_said("gets what it missed from the history file of arbiter"));
  expect_nothing_lost();
}

TEST_F(GroupDamage, AMemberWhoseFileHasLostAllItsViewsGoesOnFromThatOfAnArbitrator) {
  common_ += "; gcache.size=8M";
  form({"db1", "db2", "arbiter"});
  ASSERT_TRUE(has_keepers(3));
  at("db2")->isolate();
  nodes_.erase("db2");
  ASSERT_TRUE(at("db1").log().wait_members({"db1", "arbiter"}));
  const recovered_position saved{at("db1").log().views().back().history, write("db1", 1).back().position};
  ASSERT_TRUE(at("db1")->saved(saved.position));
  std::vector<seen_message> all = write("db1", 10);
  all.erase(all.begin());
  crash_all();
  zero_records_of("db1");
  restart("arbiter");
  restart("db1", {}, saved);
  expect_messages("db1", all);
  EXPECT_TRUE(has_said("gets what it missed from the history file of arbiter"));
  ASSERT_TRUE(at("db1").log().wait_members({"db1", "arbiter"}));
  all = write("db1", 1);
  crash_all();
  restart("arbiter");
  restart("db1", {}, saved);
  ASSERT_TRUE(at("db1").log().wait_messages(all.size()));
  // The first of its three processes is known only by its id now.
  const auto content = [](const seen_message& one) { return std::pair(one.position, one.text); };
  EXPECT_TRUE(std::ranges::equal(at("db1").log().messages(), all, {}, content, content));
  EXPECT_TRUE(has_said("gets what it missed from the history file of db1"));
  expect_nothing_lost();
}

TEST_F(GroupDamage, TheScrubFindsDamageAndTheOthersRepairIt) {
  (void)write_without_db3();
  zero_block_of("db2", "late-4");
  ASSERT_TRUE(has_said("is damaged: check its disk"));
  ASSERT_TRUE(has_said("is in use again"));
  const std::vector<seen_message> all = write("db1", 1);
  crash_all();
  for (const char* name : {"db2", "db3"}) restart(name);
  expect_messages("db3", all);
}

TEST_F(GroupDamage, AFileWithADamagedFirstPageIsReplaced) {
  form({"db1", "db2", "db3"});
  for (const std::string& damage : {std::string(4096, '\0'), std::string(4096, 'x'),
                                    std::string("hauberk history 2\n") + std::string(30, 'x')}) {
    ASSERT_TRUE(has_keepers(3));
    (void)write("db1", 1);
    at("db2")->isolate();
    nodes_.erase("db2");
    std::fstream(file_of("db2"), std::ios::in | std::ios::out | std::ios::binary) << damage;
    restart("db2");
    ASSERT_TRUE(at("db2").log().wait_members({"db1", "db2", "db3"}));
    EXPECT_TRUE(bytes_in(folder_ + "/db2/damaged.hauberk.history").starts_with(damage));
  }
  EXPECT_TRUE(has_keepers(3));
}

TEST_F(GroupDamage, AFileThatIsCutInItsFirstLineIsReplaced) {
  form({"db1", "db2", "db3"});
  for (const std::uintmax_t left : {3U, 17U}) {
    ASSERT_TRUE(has_keepers(3));
    at("db2")->isolate();
    nodes_.erase("db2");
    std::filesystem::resize_file(file_of("db2"), left);
    restart("db2");
    ASSERT_TRUE(at("db2").log().wait_members({"db1", "db2", "db3"}));
    EXPECT_EQ(bytes_in(folder_ + "/db2/damaged.hauberk.history").size(), left);
  }
  EXPECT_TRUE(has_keepers(3));
}

// In memory a file has no label by which it could be known.
TEST_F(GroupDamage, AFileWithAWrongByteInItsFirstLineIsKnownAsDamaged) {
  const std::string path = folder_ + "/some.history";
  ASSERT_TRUE(engine::history_disk::open(path, 8U << 20U));
  EXPECT_FALSE(engine::history_disk::has_damaged_first_page(path));
  std::fstream(path, std::ios::in | std::ios::out | std::ios::binary) << 'H';
  EXPECT_TRUE(engine::history_disk::has_damaged_first_page(path));
  std::ofstream(path) << "Hauberk history of our cluster, and of its outages\n";
  EXPECT_FALSE(engine::history_disk::has_damaged_first_page(path));
}

TEST_F(GroupDamage, AStateThatIsAheadOfAllFilesGoesOn) {
  form({"db1"});
  ASSERT_TRUE(has_keepers(1));
  (void)write("db1", 1, 9000);
  at("db1").send(std::string(9000, '.') + "last");
  ASSERT_TRUE(at("db1").log().wait_messages(2));
  const recovered_position had{at("db1").log().views().back().history,
                               at("db1").log().messages().back().position};
  crash_all();
  zero_block_of("db1", "last");
  restart("db1", {}, had);
  ASSERT_TRUE(at("db1").log().wait_members({"db1"}));
  EXPECT_GT(write("db1", 1).back().position, had.position);
}

TEST_F(GroupDamage, WhatForceLeavesOutIsSaved) {
  (void)write_without_db3();
  crash_all();
  restart("db3", "pc.bootstrap=force");
  ASSERT_TRUE(at("db3").log().wait_members({"db3"}));
  restart("db1");
  EXPECT_EQ(count_messages(lost_at("db1")), 10U);
}

TEST_F(GroupDamage, ALostFileNamesTheHistoryOfItsEntries) {
  form({"db1", "db2", "db3"});
  ASSERT_TRUE(has_keepers(3));
  crash_all();
  for (const char* name : {"db1", "db2", "db3"}) restart(name);
  ASSERT_TRUE(at("db3").log().wait_members({"db1", "db2", "db3"}) && has_keepers(3));
  (void)write("db3", 1);
  ASSERT_TRUE(eventually([&] { return count_messages(file_of("db3")) == 1; }));
  const uuid reformed = at("db3").log().views().back().history;
  at("db3")->isolate();
  nodes_.erase("db3");
  (void)write("db1", 2);
  crash_all();
  restart("db3", "pc.bootstrap=force");
  ASSERT_TRUE(at("db3").log().wait_members({"db3"}));
  restart("db1");
  const auto disk = engine::history_disk::open_to_read(lost_at("db1"));
  ASSERT_TRUE(disk);
  EXPECT_EQ(history::ring(**disk).history(), reformed);
}

TEST_F(GroupDamage, AStateThatForceLeavesOutIsNotReplacedInSilence) {
  const position_t last = write_without_db3().back().position;
  crash_all();
  std::filesystem::resize_file(file_of("db1"), 20'000);
  auto forced = join(options("db3", options_of("db3") + "; pc.bootstrap=force"), std::nullopt);
  ASSERT_TRUE(forced) << forced.error().text;
  peers_ = "127.0.0.1:" + std::to_string(forced->port());
  const std::jthread giving([&] {
    while (auto one = forced->receive(patience))
      if (auto* request = std::get_if<state_request>(&*one)) return void(request->to.finish(patience));
  });
  host hooks = words_.hooks("db1");
  hooks.take_state = [](stream& from, const recovered_position& at) -> result<recovered_position> {
    std::array<std::byte, 1> none{};
    EXPECT_TRUE(from.read(none, patience));
    return at;
  };
  EXPECT_TRUE(group::join(config::parse(options("db1", options_of("db1"))).value(),
                          recovered_position{line_, last}, std::move(hooks)));
  EXPECT_TRUE(has_said("db1 0 the state of this node goes up to position " + std::to_string(last)));
}

TEST_F(GroupDamage, WhatARestoredKeeperHasOutvotedIsSavedUnderItsKey) {
  std::ofstream(folder_ + "/key") << std::string(32, 'a') << std::string(32, '7');
  common_ += "; gcache.encryption=yes; gcache.encryption_key_file=" + folder_ + "/key";
  form({"db1", "db2", "db3"});
  ASSERT_TRUE(has_keepers(3));
  nodes_.erase("db3");
  (void)write("db1", 1);
  std::filesystem::copy(folder_ + "/db2", folder_ + "/saved");
  for (int i = 0; i < 3; ++i) (void)write("db1", 5);
  crash_all();
  std::filesystem::remove_all(folder_ + "/db2");
  std::filesystem::rename(folder_ + "/saved", folder_ + "/db2");
  for (const char* name : {"db2", "db3"}) restart(name);
  ASSERT_TRUE(at("db2").log().wait_members({"db2", "db3"}));
  restart("db1");
  const std::string path = lost_at("db1");
  EXPECT_EQ(bytes_in(path).find("xxxxxxxx"), std::string::npos);
  const auto disk = engine::history_disk::open_to_read(path);
  EXPECT_TRUE(disk && (*disk)->is_encrypted());
}

TEST_F(GroupDamage, AnUnrelatedGroupNeedsConsent) {
  (void)write_without_db3();
  crash_all();
  std::filesystem::remove_all(folder_ + "/db3");
  restart("db3", "pc.bootstrap=yes");
  ASSERT_TRUE(at("db3").log().wait_members({"db3"}));
  const std::string option = "pc.accept_history=" + to_string(at("db3").log().views().back().history);
  restart("db1");
  ASSERT_TRUE(at("db1").log().wait_farewell());
  EXPECT_THAT(at("db1").log().end().value_or(farewell()).text, testing::HasSubstr(option));
  nodes_.erase("db1");
  EXPECT_EQ(count_messages(file_of("db1")), 15U);
  restart("db1", option);
  EXPECT_TRUE(at("db1").log().wait_members({"db1", "db3"}));
  EXPECT_EQ(count_messages(lost_at("db1")), 15U);
}

TEST_F(GroupDamage, ABackupIsNotReplayedOverIfTheOperatorSaysThatItIsOne) {
  const std::vector<seen_message> all = write_without_db3();
  crash_all();
  restart("db1", "pc.bootstrap=force; pc.restored=yes", recovered_position{line_, all[4].position});
  ASSERT_TRUE(at("db1").log().wait_members({"db1"}));
  EXPECT_EQ(write("db1", 1).size(), 1U);
  EXPECT_EQ(count_messages(lost_at("db1")), 10U);
}

TEST_F(GroupDamage, ALeftOverRestoredOptionDiscardsNothing) {
  common_ += "; pc.restored=yes";
  const std::vector<seen_message> all = write_without_db3();
  crash_all();
  const recovered_position saved{line_, all[4].position};
  const auto refused = join(options("db1", options_of("db1") + "; pc.bootstrap=force"), saved);
  ASSERT_FALSE(refused);
  EXPECT_THAT(refused.error().text, testing::HasSubstr("If it is left over, remove it"));
  restart("db1", "pc.bootstrap=force; pc.restored=no", saved);
  expect_messages("db1", {all.begin() + 5, all.end()});
}

TEST_F(GroupDamage, TheOldKeepersDoNotUndoARestoreAfterACrash) {
  const std::vector<seen_message> all = write_without_db3();
  crash_all();
  std::filesystem::remove_all(folder_ + "/db3");
  const recovered_position backup{line_, all[4].position};
  restart("db3", "pc.bootstrap=yes; pc.restored=yes", backup);
  ASSERT_TRUE(at("db3").log().wait_members({"db3"}) && has_keepers(1));
  const std::vector<seen_message> newer = write("db3", 3);
  const recovered_position begun{at("db3").log().views().back().history, newer.front().position - 1};
  crash_all();
  const std::string slow = "evs.suspect_timeout=2s; evs.inactive_timeout=4s";  // all start within that
  for (const char* name : {"db1", "db2"}) restart(name, slow);
  restart("db3", slow, begun);
  ASSERT_TRUE(has_said("two nodes were forced. One version is at db3"));
  ASSERT_TRUE(has_said("db3: waits, since the group could continue from two versions of the data"));
  EXPECT_THAT(
      words_.said(),
      testing::ContainsRegex(
          "The version at db3 reaches position [0-9]+, and was last bootstrapped at position " +
          std::to_string(backup.position) +
          ". The version at db[12] reaches position [0-9]+, and was last bootstrapped at position 0"));
  for (const auto& [name, one] : nodes_) EXPECT_TRUE(one->log().views().empty()) << name;
  nodes_.erase("db1");
  expect_messages("db3", newer);
}

TEST_F(GroupDamage, AJoinThatWaitsForKeepersNamesThemAndNoFailedDial) {
  form({"db1", "db2", "db3"});
  ASSERT_TRUE(has_keepers(3));
  crash_all();
  peers_ = "127.0.0.1:" + std::to_string(net::test::free_port());
  const std::string beyond_two_suspect_timeouts = is_slow ? "14s" : "4s";
  const auto late =
      join(options("db1", options_of("db1") + "; pc.wait_prim_timeout=" + beyond_two_suspect_timeouts));
  ASSERT_FALSE(late);
  EXPECT_THAT(late.error().text, testing::HasSubstr("waits for a quorum of the keepers"));
  EXPECT_THAT(late.error().text, testing::Not(testing::HasSubstr("cannot reach")));
}

TEST_F(GroupDamage, AnArbitratorThatIsStoppedLastSaysWhyItCannotLeave) {
  form({"db1", "arbiter"});
  ASSERT_TRUE(has_keepers(2));
  EXPECT_TRUE(at("db1")->leave());
  ASSERT_TRUE(at("arbiter").log().wait_not_primary());
  EXPECT_THAT(words_.said(), testing::Not(testing::HasSubstr("crash")));
  EXPECT_FALSE(at("arbiter")->leave(100ms));
  EXPECT_TRUE(has_said("this arbitrator has no quorum, as when the members with data have stopped first"));
}

TEST_F(GroupDamage, AStateThatIsOlderThanAllHistoriesThatViewsNameGoesOn) {
  common_ += "; evs.suspect_timeout=PT0.2S; evs.keepalive_period=PT0.02S";
  form({"db1"});
  ASSERT_TRUE(has_keepers(1));
  const position_t last = write("db1", 1).back().position;
  const recovered_position had{at("db1").log().views().back().history, last};
  for (int round = 0; round < 36; ++round) {
    crash_all();
    restart("db1", {}, had);
    ASSERT_TRUE(at("db1").log().wait_members({"db1"})) << round;
  }
  expect_nothing_lost();
}

}  // namespace
}  // namespace hauberk::test
