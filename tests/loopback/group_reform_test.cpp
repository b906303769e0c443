// Groups that died and come back by their state files: after a crash of all, and after a clean stop.
#include <gmock/gmock.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <csignal>
#include <filesystem>
#include <future>
#include <stop_token>

#include "loopback/group_cluster.hpp"
#include "support/full_disk.hpp"

namespace hauberk::test {
namespace {

using testing::HasSubstr;

/// Takes connections and says nothing.
class silent_listener {
 public:
  silent_listener() : file_(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0)) {
    sockaddr_in at{};
    at.sin_family = AF_INET;
    at.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    socklen_t size = sizeof at;
    EXPECT_EQ(::bind(file_, reinterpret_cast<sockaddr*>(&at), size), 0);
    EXPECT_EQ(::listen(file_, 16), 0);
    EXPECT_EQ(::getsockname(file_, reinterpret_cast<sockaddr*>(&at), &size), 0);
    port_ = ntohs(at.sin_port);
  }
  silent_listener(const silent_listener&) = delete;
  silent_listener& operator=(const silent_listener&) = delete;
  ~silent_listener() { ::close(file_); }

  [[nodiscard]] std::string address() const { return "127.0.0.1:" + std::to_string(port_); }

 private:
  int file_;
  std::uint16_t port_ = 0;
};

class GroupReform : public GroupTest {
 protected:
  std::string with_folder(std::size_t which) { return "node.state_dir=" + folders_[which].path(); }
  std::vector<std::unique_ptr<node>> start_group() {
    std::vector<std::unique_ptr<node>> all;
    for (std::size_t i = 0; i < 3; ++i) all.push_back(start(name_of(i), with_folder(i)));
    // Whose weight is still to come proves nothing about the group when all come back.
    for (auto& one : all)
      EXPECT_TRUE(one->log().wait_members({"db1", "db2", "db3"}) && one->log().wait_settled())
          << words_.said();
    return all;
  }
  /// Without waiting: it may need the others.
  std::unique_ptr<node> restart(std::size_t which, std::optional<recovered_position> recovered) {
    auto made = join(options(name_of(which), with_folder(which) + "; pc.wait_prim=no"), recovered);
    if (!made) {
      ADD_FAILURE() << made.error().text;
      std::abort();
    }
    peers_ += (peers_.empty() ? "" : ",") + ("127.0.0.1:" + std::to_string(made->port()));
    return std::make_unique<node>(std::move(*made));
  }
  static std::string name_of(std::size_t which) { return "db" + std::to_string(which + 1); }

  std::array<temp_dir, 3> folders_;
};

TEST_F(GroupReform, AfterACrashOfAll) {
  auto nodes = start_group();
  for (int i = 0; i < 20; ++i) nodes[1]->send(std::to_string(i));
  for (auto& one : nodes) ASSERT_TRUE(one->log().wait_messages(20));
  const uuid before = (*nodes[0])->current_view()->history;
  const recovered_position durable{before, nodes[0]->log().messages().back().position};
  const std::uint64_t number = (*nodes[0])->current_view()->number;
  for (auto& one : nodes) one->pause();
  nodes.clear();
  peers_.clear();
  for (std::size_t i = 0; i < 3; ++i) nodes.push_back(restart(i, durable));
  for (auto& one : nodes) ASSERT_TRUE(one->log().wait_members({"db1", "db2", "db3"})) << words_.said();
  nodes[2]->send("after");
  for (auto& one : nodes) {
    ASSERT_TRUE(one->log().wait_messages(1));
    EXPECT_EQ(one->log().messages().front().text, "after");
    EXPECT_GT(one->log().messages().front().position, durable.position);
    EXPECT_EQ((*one)->current_view()->history, (*nodes[0])->current_view()->history);
    EXPECT_GT((*one)->current_view()->number, number);
  }
  EXPECT_NE((*nodes[0])->current_view()->history, before);
}

// One of three has lost its state, by whatever way: the files of the others say enough.
class LostState : public GroupReform, public testing::WithParamInterface<int> {};

TEST_P(LostState, TheOthersReFormTheGroup) {
  enum { removed, empty, zeroed, cut, of_another };
  auto nodes = start_group();
  nodes[1]->send("x");
  for (auto& one : nodes) ASSERT_TRUE(one->log().wait_messages(1));
  for (auto& one : nodes) one->pause();
  nodes.clear();
  peers_.clear();
  const std::string file = folders_[0].path() + "/hauberk.state";
  const auto size = std::filesystem::file_size(file);
  if (GetParam() == removed) std::filesystem::remove(file);
  if (GetParam() == empty || GetParam() == zeroed) std::filesystem::resize_file(file, 0);
  if (GetParam() == zeroed) std::filesystem::resize_file(file, size);
  if (GetParam() == cut) std::filesystem::resize_file(file, 50);
  if (GetParam() == of_another) {
    std::filesystem::remove(file);
    std::filesystem::copy_file(folders_[1].path() + "/hauberk.state", file);
  }
  for (std::size_t i = 0; i < 3; ++i) nodes.push_back(restart(i, std::nullopt));
  for (auto& one : nodes) ASSERT_TRUE(one->log().wait_members({"db1", "db2", "db3"})) << words_.said();
  EXPECT_THAT(words_.said(), HasSubstr("the state file " + file + " is "));
}
INSTANTIATE_TEST_SUITE_P(ways, LostState, testing::Range(0, 5));

// A database that has lost its data wants a copy of the state, which nobody can give yet: all wait for its
// word.
TEST_F(GroupReform, WhoWantsACopyTellsTheOthersThatItHasNothing) {
  auto nodes = start_group();
  nodes[1]->send("x");
  for (auto& one : nodes) ASSERT_TRUE(one->log().wait_messages(1));
  const recovered_position durable{(*nodes[0])->current_view()->history,
                                   nodes[0]->log().messages().back().position};
  for (auto& one : nodes) one->pause();
  nodes.clear();
  peers_.clear();
  std::filesystem::remove(folders_[0].path() + "/hauberk.state");
  for (const std::size_t i : {1U, 2U}) nodes.push_back(restart(i, durable));
  std::stop_source stop;
  const auto wiped = config::parse(options("db1", with_folder(0)));
  ASSERT_TRUE(wiped) << wiped.error().text;
  auto joined = std::async(std::launch::async, [&] {
    host hooks = words_.hooks("db1");
    hooks.needs_copy = true;
    hooks.take_state = [](stream&, const recovered_position& at) { return result<recovered_position>(at); };
    hooks.stop = stop.get_token();
    return group::join(*wiped, std::nullopt, hooks).has_value();
  });
  for (auto& one : nodes) EXPECT_TRUE(one->log().wait_members({"db2", "db3"})) << words_.said();
  stop.request_stop();
  joined.wait();
}

// Half of the files is not enough: the one that is lost may have known more.
TEST_F(GroupReform, OfTwoTheOneWithAStateWaitsForAPerson) {
  auto db1 = start("db1", with_folder(0)), db2 = start("db2", with_folder(1));
  ASSERT_TRUE(db1->log().wait_members({"db1", "db2"}) && db1->log().wait_settled());
  db1->pause();
  db2->pause();
  db1.reset();
  db2.reset();
  peers_.clear();
  std::filesystem::remove(folders_[0].path() + "/hauberk.state");
  db1 = restart(0, std::nullopt);
  db2 = restart(1, std::nullopt);
  ASSERT_TRUE(eventually([&] {
    return words_.said().find("back with a missing or outdated state file: db1") != std::string::npos;
  })) << words_.said();
  const auto wrong = (*db1)->force_primary();
  ASSERT_FALSE(wrong) << "it has nothing to go on from";
  EXPECT_EQ(wrong.error().code, errc::refused);
  const auto forced = (*db2)->force_primary();
  ASSERT_TRUE(forced) << forced.error().text;
  for (auto& one : {db1.get(), db2.get()})
    ASSERT_TRUE(one->log().wait_members({"db1", "db2"})) << words_.said();
}

// As when a virtual machine is copied while it runs.
TEST_F(GroupReform, ACopyOfARunningNodeIsRefused) {
  auto nodes = start_group();
  for (const std::size_t which : {0U, 2U}) {  // the leader, most likely, and another one
    const temp_dir copy;
    std::filesystem::copy_file(folders_[which].path() + "/hauberk.state", copy.path() + "/hauberk.state");
    auto wrong = join(options(name_of(which), "node.state_dir=" + copy.path()));
    ASSERT_FALSE(wrong);
    EXPECT_EQ(wrong.error().code, errc::name_in_use) << wrong.error().text;
    EXPECT_THAT(wrong.error().text, HasSubstr("its state file is a copy of that of " + name_of(which)));
  }
  nodes[2]->send("undisturbed");
  for (auto& one : nodes) {
    ASSERT_TRUE(one->log().wait_messages(1));
    EXPECT_FALSE(one->log().end());
    EXPECT_EQ((*one)->current_view()->members.size(), 3U);
  }
}

TEST_F(GroupReform, AfterACleanStopTheLastOneGoesOn) {
  auto nodes = start_group();
  nodes[0]->send("before");
  for (auto& one : nodes) ASSERT_TRUE(one->log().wait_messages(1));
  const uuid history = (*nodes[0])->current_view()->history;
  for (const std::size_t i : {2U, 1U, 0U}) {
    ASSERT_TRUE((*nodes[i])->leave(10s)) << words_.said();
    ASSERT_TRUE(nodes[i]->log().wait_farewell());
  }
  nodes.clear();
  peers_.clear();
  auto wrong = join(options("db2", with_folder(1) + "; pc.bootstrap=yes"));
  ASSERT_FALSE(wrong);
  EXPECT_EQ(wrong.error().code, errc::refused);
  EXPECT_THAT(wrong.error().text, HasSubstr("db1"));
  EXPECT_THAT(wrong.error().text, HasSubstr("pc.bootstrap=force"));
  auto right = start("db1", with_folder(0));
  ASSERT_TRUE(right->log().wait_members({"db1"}));
  EXPECT_NE((*right)->current_view()->history, history);
  EXPECT_GT((*right)->current_view()->start, position_t{1});
}

// The last one to leave had everything. Its application did not keep all of it, which others may have.
TEST_F(GroupReform, WhoHasLostSomethingSinceItLeftStartsNoGroupAnew) {
  auto last = start("db1", with_folder(0));
  for (int i = 0; i < 5; ++i) last->send(std::to_string(i));
  ASSERT_TRUE(last->log().wait_messages(5));
  const uuid history = (*last)->current_view()->history;
  const position_t end = last->log().messages().back().position;
  auto other = start("db2", with_folder(1));
  ASSERT_TRUE(other->log().wait_members({"db1", "db2"}) && other->log().wait_settled());
  ASSERT_TRUE((*other)->leave(10s)) << words_.said();  // that takes a position
  ASSERT_TRUE((*last)->leave(10s)) << words_.said();
  last.reset();
  peers_.clear();
  const std::string again = options("db1", with_folder(0) + "; pc.bootstrap=");
  const auto wrong = join(again + "yes", recovered_position{history, end - 2});
  ASSERT_FALSE(wrong);
  EXPECT_EQ(wrong.error().code, errc::refused);
  EXPECT_THAT(wrong.error().text, HasSubstr("recovered only position " + std::to_string(end - 2)));
  auto right = join(again + "yes", recovered_position{history, end});
  ASSERT_TRUE(right) << right.error().text;
  node first(std::move(*right));
  ASSERT_TRUE(first.log().wait_members({"db1"}));
  EXPECT_NE(first->current_view()->history, history) << "its folder may be a snapshot";
  EXPECT_GT(first->current_view()->start, end + 1) << "behind the views";
}

// The last one to leave counts two views more than the one before it, and no message.
TEST_F(GroupReform, WhoLeftEarlierAndLacksOnlyViewsNeedsNoCopy) {
  auto first = start("db1", with_folder(0)), second = start("db2", with_folder(1));
  ASSERT_TRUE(second->log().wait_members({"db1", "db2"}) && second->log().wait_settled());
  first->send("x");
  ASSERT_TRUE(first->log().wait_messages(1) && second->log().wait_messages(1));
  const recovered_position has{(*first)->current_view()->history, first->log().messages().back().position};
  ASSERT_TRUE((*second)->leave(10s) && (*first)->leave(10s)) << words_.said();
  first.reset();
  second.reset();
  peers_.clear();
  auto again = join(options("db1", with_folder(0) + "; pc.bootstrap=yes"), has);
  ASSERT_TRUE(again) << again.error().text;
  peers_ = "127.0.0.1:" + std::to_string(again->port());
  node founder(std::move(*again));
  second = restart(1, has);
  EXPECT_TRUE(second->log().wait_members({"db1", "db2"})) << words_.said();
  EXPECT_EQ((*second)->current_view()->history, founder->current_view()->history);
}

TEST_F(GroupReform, AHistoryFromAnotherSystemGoesOn) {
  const recovered_position end{*parse_uuid("5e4a500e-8129-44fa-be7f-46bd86e5d2ab"), 20};
  host hooks = words_.hooks("db1");
  hooks.last_message = 17;
  auto made = group::join(*config::parse(options("db1", with_folder(0) + "; pc.bootstrap=yes")), end, hooks);
  ASSERT_TRUE(made) << made.error().text;
  peers_ = "127.0.0.1:" + std::to_string(made->port());
  const node first(std::move(*made));
  const auto second = restart(1, recovered_position{end.history, 17});
  EXPECT_TRUE(second->log().wait_members({"db1", "db2"})) << words_.said();
  EXPECT_EQ((*second)->current_view()->history, end.history);
  const auto wrong = join(options("db3", with_folder(2)), recovered_position{end.history, 16});
  ASSERT_FALSE(wrong) << "it lacks a message";
  EXPECT_EQ(wrong.error().code, errc::state_transfer_needed);
}

// A state file from an old backup: the history went on without it.
TEST_F(GroupReform, WhoHasMoreThanItLeftWithStartsANewHistory) {
  auto last = start("db1", with_folder(0));
  last->send("x");
  ASSERT_TRUE(last->log().wait_messages(1));
  const uuid history = (*last)->current_view()->history;
  ASSERT_TRUE((*last)->leave(10s)) << words_.said();
  last.reset();
  peers_.clear();
  auto made = join(options("db1", with_folder(0) + "; pc.bootstrap=yes"), recovered_position{history, 200});
  ASSERT_TRUE(made) << made.error().text;
  node first(std::move(*made));
  ASSERT_TRUE(first.log().wait_members({"db1"}));
  EXPECT_NE(first->current_view()->history, history);
  EXPECT_GT(first->current_view()->start, position_t{200});
}

// A child that was forked, and lives on, has all files and sockets open.
TEST_F(GroupReform, AForkedChildKeepsNeitherThePortNorTheStateFile) {
  auto first = start("db1", with_folder(0));
  const std::uint16_t port = (*first)->port();
  const pid_t child = ::fork();
  ASSERT_NE(child, -1);
  if (child == 0) {
    for (;;) ::pause();
  }
  ASSERT_TRUE((*first)->leave(10s)) << words_.said();
  first.reset();
  peers_.clear();
  std::string same = options("db1", with_folder(0) + "; pc.bootstrap=yes");
  const std::string any = "listen_addr=127.0.0.1:0";
  same.replace(same.find(any), any.size(), "listen_addr=127.0.0.1:" + std::to_string(port));
  auto again = join(same);
  ::kill(child, SIGKILL);
  ::waitpid(child, nullptr, 0);
  ASSERT_TRUE(again) << again.error().text;
  EXPECT_EQ(again->port(), port);
}

TEST_F(GroupReform, ForceStartsAnywhereAndSaysSoInTheViewNumber) {
  auto nodes = start_group();
  const uuid history = (*nodes[0])->current_view()->history;
  const std::uint64_t number = (*nodes[0])->current_view()->number;
  nodes.clear();
  peers_.clear();
  auto wrong = join(options("db3", with_folder(2) + "; pc.bootstrap=yes"));
  ASSERT_FALSE(wrong);
  EXPECT_EQ(wrong.error().code, errc::refused);
  auto forced = join(options("db3", with_folder(2) + "; pc.bootstrap=force"));
  ASSERT_TRUE(forced) << forced.error().text;
  node made(std::move(*forced));
  ASSERT_TRUE(made.log().wait_members({"db3"}));
  EXPECT_GT(made.log().views().back().number, number + (std::uint64_t{1} << 32U));
  EXPECT_NE(made.log().views().back().history, history);
}

TEST_F(GroupReform, ForceMakesWhoIsLeftTheGroup) {
  auto nodes = start_group();
  const auto refused = (*nodes[0])->force_primary();
  ASSERT_FALSE(refused);
  EXPECT_EQ(refused.error().code, errc::refused);
  EXPECT_THAT(refused.error().text, HasSubstr("is primary"));
  nodes[2]->send("before");
  for (auto& one : nodes) ASSERT_TRUE(one->log().wait_messages(1));
  const std::uint64_t number = (*nodes[0])->current_view()->number;
  nodes.erase(nodes.begin() + 1, nodes.end());
  ASSERT_TRUE(nodes[0]->log().wait_not_primary());
  const auto forced = (*nodes[0])->force_primary();
  ASSERT_TRUE(forced) << forced.error().text;
  ASSERT_TRUE(nodes[0]->log().wait_members({"db1"})) << words_.said();
  EXPECT_GT((*nodes[0])->current_view()->number, number + (std::uint64_t{1} << 32U));
  nodes[0]->send("after");
  ASSERT_TRUE(nodes[0]->log().wait_messages(2));
}

// Its own files say nothing; a node that waits for its group knows more.
TEST_F(GroupReform, BootstrapRefusesWhereAPeerHasANewerState) {
  auto nodes = start_group();
  for (auto& one : nodes) one->pause();
  nodes.clear();
  peers_.clear();
  auto db2 = restart(1, std::nullopt);
  auto wrong = join(options("db1", "pc.bootstrap=yes"));
  ASSERT_FALSE(wrong);
  EXPECT_EQ(wrong.error().code, errc::refused);
  EXPECT_THAT(wrong.error().text, HasSubstr("older than that of db2"));
  EXPECT_THAT(wrong.error().text, HasSubstr("pc.bootstrap=force"));
}

TEST_F(GroupReform, ACloneToldToBootstrapBesideALivePairIsRefused) {
  auto db1 = start("db1", with_folder(0)), db2 = start("db2", with_folder(1));
  ASSERT_TRUE(db1->log().wait_members({"db1", "db2"}));
  for (const char* more : {"pc.bootstrap=yes", "pc.bootstrap=force"}) {
    auto clone = join(options("db2", more));
    ASSERT_FALSE(clone);
    EXPECT_EQ(clone.error().code, errc::name_in_use) << clone.error().text;
  }
  db2->send("undisturbed");
  ASSERT_TRUE(db1->log().wait_messages(1));
  EXPECT_EQ((*db1)->current_view()->members.size(), 2U);
}

// Both see each other before either has started: one history comes of it, whichever is the first.
TEST_F(GroupReform, OfTwoBootstrapsAtOnceOneJoins) {
  is_plain_ = true;
  const silent_listener nobody;
  for (int round = 0; round < 3; ++round) {
    std::vector<std::unique_ptr<node>> nodes;
    peers_ = nobody.address();  // keeps the first one asking, until the second is there
    for (std::size_t i = 0; i < 2; ++i) {
      auto made = join(options(name_of(i), "pc.bootstrap=yes; pc.wait_prim=no"));
      ASSERT_TRUE(made) << made.error().text;
      peers_ = "127.0.0.1:" + std::to_string(made->port());
      nodes.push_back(std::make_unique<node>(std::move(*made)));
    }
    for (auto& one : nodes) ASSERT_TRUE(one->log().wait_members({"db1", "db2"})) << words_.said();
    EXPECT_EQ((*nodes[0])->current_view()->history, (*nodes[1])->current_view()->history);
  }
}

// Nobody may count on a record that is not there: the member goes, in words, and the others go on.
TEST_F(GroupReform, AMemberThatCannotWriteItsStateFileLeaves) {
  auto db1 = start("db1"), db2 = start("db2"), db3 = start("db3", with_folder(2));
  for (auto* one : {&db1, &db2, &db3}) ASSERT_TRUE((*one)->log().wait_members({"db1", "db2", "db3"}));
  const std::string more = options("db4");
  std::unique_ptr<node> db4;
  {
    const full_disk full;
    auto made = join(more);
    ASSERT_TRUE(made) << made.error().text;
    db4 = std::make_unique<node>(std::move(*made));
    ASSERT_TRUE(db3->log().wait_farewell());
    const farewell last = *db3->log().end();
    EXPECT_EQ(last.reason, make_error_code(errc::bad_file));
    EXPECT_THAT(last.text, HasSubstr(folders_[2].path() + "/hauberk.state"));
    EXPECT_THAT(last.text, HasSubstr("join again"));
    for (auto* one : {&db1, &db2, &db4}) ASSERT_TRUE((*one)->log().wait_members({"db1", "db2", "db4"}));
  }
  db3.reset();
  db3 = restart(2, std::nullopt);
  for (auto* one : {&db1, &db2, &db3, &db4})
    ASSERT_TRUE((*one)->log().wait_members({"db1", "db2", "db3", "db4"})) << words_.said();
}

}  // namespace
}  // namespace hauberk::test
