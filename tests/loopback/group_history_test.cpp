// Who was away for longer than the others remember comes back by what stands in their history files.
#include <gmock/gmock.h>

#include <algorithm>
#include <filesystem>

#include "loopback/group_cluster.hpp"

namespace hauberk::test {
namespace {

class GroupHistory : public GroupTest {
 public:
  ~GroupHistory() override { std::filesystem::remove_all(folder_); }

 protected:
  GroupHistory() {
    std::string name = testing::TempDir() + "hauberk-history-XXXXXX";
    folder_ = mkdtemp(name.data());
  }

  /// 1 MiB in memory and 64 MiB in a file.
  [[nodiscard]] std::string keeps(const std::string& name) const {
    return "gcache.size=64M; gcache.mem_size=1M; gcache.dir=" + folder_ + "; gcache.name=" + name +
           ".history";
  }
  std::unique_ptr<node> start_keeper(const std::string& name) { return start(name, keeps(name)); }
  /// What the application of `one` has.
  static recovered_position state_of(node& one) {
    return {one.log().views().back().history, one.log().messages().back().position};
  }
  static void load(node& by, std::size_t count, std::size_t bytes = 1000) {
    for (std::size_t i = 0; i < count; ++i) by.send(std::to_string(i) + std::string(bytes, 'x'));
  }
  /// The last of `all`, from behind `position` on.
  static std::vector<seen_message> behind(position_t position, std::vector<seen_message> all) {
    std::erase_if(all, [&](const seen_message& one) { return one.position <= position; });
    return all;
  }

  std::string folder_;
};

TEST_F(GroupHistory, BringsBackWhoWasAwayForLong) {
  std::vector<std::unique_ptr<node>> nodes;
  for (const char* name : {"db1", "db2", "db3"}) nodes.push_back(start_keeper(name));
  load(*nodes[0], 100);
  ASSERT_TRUE(nodes[2]->log().wait_messages(100));
  const recovered_position had = state_of(*nodes[2]);
  nodes[2].reset();
  load(*nodes[0], 20000);  // twenty windows

  auto back = join(options("db3", keeps("db3")), had);
  ASSERT_TRUE(back) << back.error().text;
  node again(std::move(*back));
  load(*nodes[0], 100);
  ASSERT_TRUE(nodes[0]->log().wait_messages(20200));
  ASSERT_TRUE(again.log().wait_messages(20100)) << again.log().messages().size();
  EXPECT_TRUE(again.log().messages() == behind(had.position, nodes[0]->log().messages()));
  ASSERT_TRUE(nodes[0]->log().wait_members({"db1", "db2", "db3"}));
}

// `leave` returns before the node's thread has done all, and the program may close the group at once.
TEST_F(GroupHistory, HasAllAfterALeaveThoughTheLogIsSlow) {
  constexpr std::size_t messages = 30;
  const std::string files = keeps("db1") + "; node.state_dir=" + folder_ + "; pc.bootstrap=yes";
  const host slow{.log = [](log_level, std::string_view line) {
    if (line.starts_with("out of the group")) std::this_thread::sleep_for(200ms);
  }};
  // With that delay the file takes nothing by itself until the node has left.
  auto first =
      group::join(*config::parse(options("db1", files + "; gcs.batch_delay=PT0.05S")), std::nullopt, slow);
  ASSERT_TRUE(first) << first.error().text;
  auto db1 = std::make_unique<node>(std::move(*first));
  load(*db1, messages, 10);
  ASSERT_TRUE(db1->log().wait_messages(messages));
  const recovered_position had = state_of(*db1);
  db1->pause();
  ASSERT_TRUE((*db1)->leave(10s));
  db1.reset();

  const auto again = join(options("db1", files), had);
  ASSERT_TRUE(again) << again.error().text;
  EXPECT_THAT(words_.said(), testing::HasSubstr("has positions 1 to " + std::to_string(had.position) + ","));
}

TEST_F(GroupHistory, BringsItToANewNodeWhileTheGroupWritesOn) {
  std::vector<std::unique_ptr<node>> nodes;
  for (const char* name : {"db1", "db2"}) nodes.push_back(start_keeper(name));
  for (auto& one : nodes) ASSERT_TRUE(one->log().wait_members({"db1", "db2"}) && one->log().wait_settled());
  load(*nodes[0], 10000);
  std::atomic<bool> is_done{false};
  std::size_t sent = 10000;
  std::thread writing([&] {
    for (; !is_done; sent += 10) {
      load(*nodes[1], 10, 3000);
      std::this_thread::sleep_for(10ms);  // what comes while it asks to join has to fit the window
    }
  });
  auto fresh = join(options("db3", keeps("db3")));
  ASSERT_TRUE(fresh) << fresh.error().text;
  node third(std::move(*fresh));
  EXPECT_TRUE(nodes[0]->log().wait_members({"db1", "db2", "db3"}) && nodes[0]->log().wait_settled());
  is_done = true;
  writing.join();
  ASSERT_TRUE(third.log().wait_messages(sent)) << third.log().messages().size() << " of " << sent;
  ASSERT_TRUE(nodes[0]->log().wait_messages(sent));
  EXPECT_TRUE(third.log().messages() == nodes[0]->log().messages());
}

TEST_F(GroupHistory, GoesOnInItsOwnFileAfterARestart) {
  auto first = start_keeper("db1"), second = start_keeper("db2");
  load(*first, 5000);
  ASSERT_TRUE(second->log().wait_messages(5000));
  const recovered_position had = state_of(*second);
  const auto left = (*second)->leave();
  ASSERT_TRUE(left) << left.error().text;
  ASSERT_TRUE(second->log().wait_farewell());
  second.reset();
  load(*first, 10000);
  auto back = join(options("db2", keeps("db2")), had);
  ASSERT_TRUE(back) << back.error().text;
  node again(std::move(*back));
  ASSERT_TRUE(again.log().wait_messages(10000));
  EXPECT_EQ(words_.said().find("begins anew"), std::string::npos);
}

// One has all that was committed, one a state of some time ago, one next to nothing: their own files have the
// rest, and what these lack the others bring.
TEST_F(GroupHistory, BringsEverybodyBackAfterACrashOfAll) {
  const std::vector<std::string> names{"db1", "db2", "db3"};
  const auto kept = [&](const std::string& name) {
    return keeps(name) + "; node.state_dir=" + folder_ + "/" + name;
  };
  std::vector<std::unique_ptr<node>> nodes;
  for (const std::string& name : names) {
    std::filesystem::create_directory(folder_ + "/" + name);
    nodes.push_back(start(name, kept(name)));
  }
  for (auto& one : nodes)
    ASSERT_TRUE(one->log().wait_members(names) && one->log().wait_settled()) << words_.said();
  load(*nodes[0], 12000);
  for (auto& one : nodes) ASSERT_TRUE(one->log().wait_messages(12000));
  const std::vector<seen_message> all = nodes[0]->log().messages();
  const uuid line = nodes[0]->log().views().back().history;
  for (auto& one : nodes) one->pause();
  nodes.clear();
  peers_.clear();
  std::filesystem::remove(folder_ + "/db3.history");

  const std::vector<position_t> had{all.back().position, all[6000].position, all[10].position};
  for (std::size_t i = 0; i < names.size(); ++i) {
    auto made =
        join(options(names[i], kept(names[i]) + "; pc.wait_prim=no"), recovered_position{line, had[i]});
    ASSERT_TRUE(made) << made.error().text;
    peers_ += (peers_.empty() ? "" : ",") + ("127.0.0.1:" + std::to_string(made->port()));
    nodes.push_back(std::make_unique<node>(std::move(*made)));
  }
  for (auto& one : nodes) ASSERT_TRUE(one->log().wait_members(names)) << words_.said();
  load(*nodes[2], 1);
  for (std::size_t i = 0; i < names.size(); ++i) {
    const std::vector<seen_message> missed = behind(had[i], all);
    ASSERT_TRUE(nodes[i]->log().wait_messages(missed.size() + 1)) << names[i] << words_.said();
    auto got = nodes[i]->log().messages();
    got.pop_back();
    EXPECT_TRUE(got == missed) << names[i];
  }
}

// Its file ends before its application's state, and gets what lies between from the others.
TEST_F(GroupHistory, GoesOnInAFileThatACrashCutShort) {
  const std::string file = folder_ + "/db2.history", older = folder_ + "/older";
  const std::string how = keeps("db2") + "; node.state_dir=" + folder_;
  auto first = start_keeper("db1"), second = start("db2", how);
  const auto crash_and_return = [&] {
    const recovered_position had = state_of(*second);
    second->pause();
    second.reset();
    if (std::filesystem::exists(older)) std::filesystem::rename(older, file);
    auto back = join(options("db2", how), had);
    ASSERT_TRUE(back) << back.error().text;
    peers_ += ",127.0.0.1:" + std::to_string(back->port());
    second = std::make_unique<node>(std::move(*back));
  };
  load(*first, 3000);
  ASSERT_TRUE(second->log().wait_messages(3000));
  crash_and_return();
  std::filesystem::copy_file(file, older);
  load(*first, 300);
  ASSERT_TRUE(second->log().wait_messages(300));
  const std::size_t said = words_.said().size();
  crash_and_return();
  load(*first, 10);
  ASSERT_TRUE(second->log().wait_messages(10));
  ASSERT_TRUE(
      eventually([&] { return words_.said().find("has caught up to position", said) != std::string::npos; }));
  EXPECT_EQ(words_.said().find("begins anew"), std::string::npos) << words_.said();

  // It is whole: who has nothing gets all from there.
  const std::vector<seen_message> all = first->log().messages();
  ASSERT_TRUE((*first)->leave());
  ASSERT_TRUE(first->log().wait_farewell());
  auto fresh = join(options("db3", keeps("db3")));
  ASSERT_TRUE(fresh) << fresh.error().text;
  node third(std::move(*fresh));
  ASSERT_TRUE(third.log().wait_messages(all.size()));
  EXPECT_TRUE(third.log().messages() == all);
}

TEST_F(GroupHistory, HasSmallMessagesThatALargeOnePushesOutOfMemory) {
  auto first = start("db1", keeps("db1") + "; gcs.batch_delay=50ms");
  for (std::size_t sent = 0; sent < 10;) {
    load(*first, 1, ++sent % 2 == 0 ? 2'000'000 : 10);
    ASSERT_TRUE(first->log().wait_messages(sent));
  }
  auto fresh = join(options("db2", keeps("db2")));
  ASSERT_TRUE(fresh) << words_.said();
  node second(std::move(*fresh));
  ASSERT_TRUE(second.log().wait_messages(10));
  EXPECT_TRUE(second.log().messages() == first->log().messages());
}

/// Two members whose applications go on only from what they have themselves, as databases do. Both have
/// crashed after 200 messages, and `NAME.early` is what their files were after 100.
class GroupHistoryAfterACrash : public GroupHistory {
 protected:
  void SetUp() override {
    for (const std::string& name : names_) {
      std::filesystem::create_directory(folder_ + "/" + name);
      nodes_.push_back(start(name, kept(name)));
    }
    for (auto& one : nodes_) ASSERT_TRUE(one->log().wait_members(names_) && one->log().wait_settled());
    for (const std::size_t count : {100U, 200U}) {
      load(*nodes_[0], 100);
      for (auto& one : nodes_) ASSERT_TRUE(one->log().wait_messages(count));
      if (count == 200) break;
      for (const std::string& name : names_)
        std::filesystem::copy_file(file_of(name), file_of(name) + ".early");
    }
    all_ = nodes_[0]->log().messages();
    line_ = nodes_[0]->log().views().back().history;
    for (auto& one : nodes_) one->pause();
    nodes_.clear();
    peers_.clear();
  }

  [[nodiscard]] std::string kept(const std::string& name) const {
    return keeps(name) + "; node.state_dir=" + folder_ + "/" + name;
  }
  [[nodiscard]] std::string file_of(const std::string& name) const {
    return folder_ + "/" + name + ".history";
  }
  void cut_short(const std::string& name) {
    std::filesystem::rename(file_of(name) + ".early", file_of(name));
  }
  void come_back(const std::string& name, const recovered_position& with) {
    host hooks = words_.hooks(name);
    hooks.needs_copy = true;
    auto made = group::join(*config::parse(options(name, kept(name) + "; pc.wait_prim=no")), with, hooks);
    ASSERT_TRUE(made) << made.error().text;
    peers_ += (peers_.empty() ? "" : ",") + ("127.0.0.1:" + std::to_string(made->port()));
    nodes_.push_back(std::make_unique<node>(std::move(*made)));
  }

  const std::vector<std::string> names_{"db1", "db2"};
  std::vector<std::unique_ptr<node>> nodes_;
  std::vector<seen_message> all_;
  uuid line_;
};

TEST_F(GroupHistoryAfterACrash, AJoinerTakesFromItsOwnFileWhatTheFoundersLacks) {
  cut_short("db1");
  come_back("db1", {line_, all_.back().position});
  come_back("db2", {line_, all_[149].position});
  ASSERT_TRUE(nodes_[1]->log().wait_messages(50)) << words_.said();
  EXPECT_TRUE(nodes_[1]->log().messages() == behind(all_[149].position, all_));
  EXPECT_TRUE(nodes_[0]->log().wait_members(names_));
}

// While each waits for the other's file, the view that began the new history leaves the window.
TEST_F(GroupHistoryAfterACrash, AFileThatNobodyCanFillBeginsAnewAndServesAgain) {
  for (const std::string& name : names_) {
    cut_short(name);
    come_back(name, {line_, all_.back().position});
  }
  for (auto& one : nodes_) ASSERT_TRUE(one->log().wait_members(names_) && one->log().wait_settled());
  load(*nodes_[0], 3000);
  ASSERT_TRUE(nodes_[1]->log().wait_messages(3000));
  ASSERT_TRUE(eventually([&] { return (*nodes_[0])->metrics().history_file_start > all_.back().position; }));

  const recovered_position had = state_of(*nodes_[1]);
  ASSERT_TRUE((*nodes_[1])->leave());
  nodes_.pop_back();
  load(*nodes_[0], 3000);
  come_back("db2", had);
  EXPECT_TRUE(nodes_[1]->log().wait_messages(3000)) << words_.said();
}

TEST_F(GroupHistory, TakesASlowJoinerOfAForcedGroupForNoRival) {
  const std::string kept = keeps("db1") + "; node.state_dir=" + folder_;
  auto first = start("db1", kept), second = start_keeper("db2");
  load(*first, 1);
  ASSERT_TRUE(second->log().wait_messages(1) && first->log().wait_settled());
  const recovered_position had = state_of(*second);
  second.reset();
  ASSERT_TRUE(eventually([&] { return (*first)->force_primary().has_value(); }));
  ASSERT_TRUE((*first)->wait_primary(patience));
  load(*first, 30000);

  auto back = join(options("db2", keeps("db2") + "; pc.wait_prim=no"), had);
  ASSERT_TRUE(back) << back.error().text;
  // Its application takes nothing, for longer than a rival is watched.
  EXPECT_FALSE(back->wait_primary(3s));
  EXPECT_NE(words_.said().find("gets what it missed"), std::string::npos);
  EXPECT_EQ(words_.said().find("split brain"), std::string::npos);
}

// It reads less than the others write, which is more than the file has room for.
TEST_F(GroupHistory, KeepsWhatAJoinerIsAboutToRead) {
  auto first = start_keeper("db1"), third = start_keeper("db3"), second = start_keeper("db2");
  load(*first, 10, 100);
  const std::string text(100000, 'x');
  const auto load_more = [&](int count) {
    for (int i = 0; i < count; ++i) first->send(std::to_string(i) + text);
  };
  ASSERT_TRUE(second->log().wait_messages(10));
  const recovered_position had = state_of(*second);
  second->pause();
  second.reset();
  load_more(580);  // nearly full

  auto back = join(options("db2", keeps("db2") + "; pc.wait_prim=no"), had);
  ASSERT_TRUE(back) << back.error().text;
  ASSERT_TRUE(
      eventually([&] { return words_.said().find("sends db2 what it missed") != std::string::npos; }));
  load_more(120);
  node again(std::move(*back));
  ASSERT_TRUE(again.log().wait_messages(700)) << words_.said();
  EXPECT_EQ(words_.said().find("overwritten"), std::string::npos) << words_.said();
}

// Both ways of going without: one has no file, and the other's folder is not there.
TEST_F(GroupHistory, SaysWhatIsNeededWhereNobodyHasIt) {
  auto first = start("db1", "gcache.size=1M");
  auto second = start("db2", "gcache.size=64M; gcache.mem_size=1M; gcache.dir=" + folder_ + "/missing");
  EXPECT_NE(words_.said().find("history is kept only in memory"), std::string::npos);
  load(*first, 5000);
  const auto third = join(options("db3", keeps("db3")));
  ASSERT_FALSE(third);
  EXPECT_EQ(third.error().code, errc::state_transfer_needed) << third.error().text;
}

/// A machine whose application keeps what it received, but for the newest messages when it crashes.
struct keeper {
  std::string name, how;
  std::vector<seen_message> has{};
  uuid history{};
  std::unique_ptr<node> runs{};

  void take_over() {
    for (seen_message& one : runs->log().messages()) has.push_back(std::move(one));
    if (const auto seen = runs->log().views(); !seen.empty()) history = seen.back().history;
    runs.reset();
  }
  void crash(std::size_t loses) {
    runs->pause();
    take_over();
    has.resize(has.size() - std::min(loses, has.size()));
  }
  void leave() {
    ASSERT_TRUE((*runs)->leave());
    ASSERT_TRUE(runs->log().wait_farewell());
    take_over();
  }
  [[nodiscard]] std::optional<recovered_position> state() const {
    if (has.empty()) return std::nullopt;
    return recovered_position{history, has.back().position};
  }
};

class GroupHistoryForLong : public GroupHistory {
 public:
  ~GroupHistoryForLong() override { end_load(); }

 protected:
  GroupHistoryForLong() {
    for (const std::string name : {"db1", "db2", "db3"}) {
      std::filesystem::create_directory(folder_ + "/" + name);
      all_.push_back({name, keeps(name) + "; gcache.mem_size=256K; pc.wait_prim=no; node.state_dir=" +
                                folder_ + "/" + name});
    }
  }
  void restart(keeper& one, bool is_first = false) {
    auto made = join(options(one.name, one.how + (is_first ? "; pc.bootstrap=yes" : "")), one.state());
    ASSERT_TRUE(made) << made.error().text;
    peers_ += (peers_.empty() ? "" : ",") + ("127.0.0.1:" + std::to_string(made->port()));
    one.runs = std::make_unique<node>(std::move(*made));
  }
  void expect_all() {
    for (keeper& one : all_)
      ASSERT_TRUE(one.runs->log().wait_members({"db1", "db2", "db3"}) && one.runs->log().wait_settled())
          << one.name;
  }
  /// 1 KiB a message, as long as this member takes them.
  void begin_load(node& by) {
    is_done_ = false;
    loading_ = std::thread([&] {
      for (int i = 0; !is_done_; ++i) {
        (void)by->broadcast(bytes_of(std::to_string(i) + std::string(1024, 'x')));
        std::this_thread::sleep_for(200us);
      }
    });
  }
  void end_load() {
    is_done_ = true;
    if (loading_.joinable()) loading_.join();
  }

  std::vector<keeper> all_;
  std::atomic<bool> is_done_{false};
  std::thread loading_;
};

TEST_F(GroupHistoryForLong, NobodyNeedsACopyInWhateverOrderTheyGoAndComeBack) {
  for (keeper& one : all_) ASSERT_NO_FATAL_FAILURE(restart(one, &one == &all_.front()));
  expect_all();
  std::vector<std::size_t> order{0, 1, 2};
  for (std::size_t round = 0; round < (is_slow ? 2U : 6U); ++round, std::ranges::next_permutation(order)) {
    keeper &first = all_[order[0]], &last = all_[order[2]];
    begin_load(*last.runs);
    round % 2 == 0 ? first.crash(50 * round) : first.leave();
    const auto written = [&] { return (*last.runs)->metrics().delivered_bytes; };
    const std::uint64_t before = written();
    ASSERT_TRUE(
        eventually([&] { return written() > before + (1U << 20U); }));  // four times what is in memory
    ASSERT_NO_FATAL_FAILURE(restart(first));
    ASSERT_NO_FATAL_FAILURE(expect_all()) << "round " << round;
    end_load();  // what is on its way when all die has no end that anybody would know

    for (const std::size_t which : order) all_[which].crash(20 + 300 * which);
    peers_.clear();
    for (const std::size_t which : order) ASSERT_NO_FATAL_FAILURE(restart(all_[which]));
    ASSERT_NO_FATAL_FAILURE(expect_all()) << "round " << round;
  }
  all_[1].runs->send("the last one");
  for (keeper& one : all_) {
    // Not by metrics().delivered, which counts what still waits for `receive`, too.
    ASSERT_TRUE(eventually([&] {
      const std::vector<seen_message> all = one.runs->log().messages();
      return !all.empty() && all.back().text == "the last one";
    }));
    one.crash(0);
  }
  EXPECT_GT(all_[0].has.size(), 2000U);
  // Of a sender that was gone before this member came back it may not know the name.
  const auto is_same = [](const seen_message& a, const seen_message& b) {
    return a.position == b.position && a.text == b.text;
  };
  EXPECT_TRUE(std::ranges::equal(all_[0].has, all_[1].has, is_same));
  EXPECT_TRUE(std::ranges::equal(all_[0].has, all_[2].has, is_same));
}

}  // namespace
}  // namespace hauberk::test
