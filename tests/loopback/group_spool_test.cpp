// A member whose application stands still goes on receiving, and a joiner needs one copy however long it
// takes.
#include <fcntl.h>
#include <gmock/gmock.h>

#include <filesystem>
#include <fstream>
#include <future>
#include <sstream>

#include "loopback/group_cluster.hpp"

namespace hauberk::test {
namespace {

using testing::HasSubstr;

constexpr std::size_t message_bytes = 100'000;
/// 40 MB: much more than the queue of `receive`, the window and the history file have together.
constexpr std::size_t many = 400;

class GroupSpool : public GroupTest {
 public:
  ~GroupSpool() override {
    nodes_.clear();  // they may still create files there
    std::filesystem::remove_all(folder_);
  }

 protected:
  GroupSpool() {
    is_plain_ = true;
    std::string name = testing::TempDir() + "hauberk-spool-XXXXXX";
    folder_ = mkdtemp(name.data());
  }

  /// A busy machine can stall under this load for a second, and these tests need the quorum throughout.
  [[nodiscard]] std::string keeps(const std::string& name, const std::string& more = {}) const {
    return "evs.suspect_timeout=PT5S; evs.inactive_timeout=PT15S; gcache.size=8M; gcache.dir=" + folder_ +
           "; gcache.name=" + name + ".history; " + more;
  }
  void begin(std::size_t count, const std::string& more = {}) {
    std::vector<std::string> names;
    for (std::size_t i = 1; i <= count; ++i) {
      names.push_back("db" + std::to_string(i));
      nodes_.push_back(start(names.back(), keeps(names.back(), more)));
    }
    for (auto& one : nodes_) ASSERT_TRUE(one->log().wait_members(names) && one->log().wait_settled());
  }
  static std::string text_of(std::size_t number) {
    return std::to_string(number) + std::string(message_bytes, static_cast<char>('a' + number % 26));
  }
  /// No faster than the disks of all members take it.
  void load(std::size_t count) {
    for (std::size_t i = 0; i < count; ++i) {
      nodes_[0]->send(text_of(sent_++));
      std::this_thread::sleep_for(is_slow ? 10ms : 1ms);
    }
  }
  /// Until all wait for that application.
  void load_until_held_by(const std::string& name) {
    for (auto moved_at = std::chrono::steady_clock::now(); sent_ < 2 * many;) {
      const auto now = std::chrono::steady_clock::now();
      if ((*nodes_[0])->broadcast(text_of(sent_))) {
        ++sent_;
        moved_at = now;
      } else if (now > moved_at + 500ms && (*nodes_[0])->metrics().waits_for == name) {
        return;
      }
      std::this_thread::sleep_for(1ms);
    }
    FAIL() << "nobody has waited for " << name;
  }
  node& stand_still(bool is_desynced) {
    node& last = *nodes_.back();
    EXPECT_TRUE(last->set_desynced(is_desynced));
    last.pause();
    return last;
  }
  void expect_caught_up(node& one) {
    ASSERT_TRUE(one.log().wait_messages(sent_) && nodes_[0]->log().wait_messages(sent_));
    EXPECT_TRUE(one.log().messages() == nodes_[0]->log().messages());
    EXPECT_TRUE(
        eventually([&] { return one->metrics().spooled_bytes + one->metrics().spool_file_bytes == 0; }));
  }
  unsigned weight_of(const std::string& name) {
    const view now = (*nodes_[0])->current_view().value();
    return std::ranges::find(now.members, name, &member::name)->weight;
  }
  /// Has db1 answer a request for its state, which is empty; `meanwhile` runs while the joiner takes that.
  result<group> join_by_copy(const std::function<result<void>()>& meanwhile) {
    node& donor = *nodes_[0];
    donor.pause();
    auto giving = std::async(std::launch::async, [&] {
      while (auto one = donor->receive(patience)) {
        auto* request = std::get_if<state_request>(&*one);
        if (request == nullptr) {
          donor.log().add(*one);
          continue;
        }
        EXPECT_TRUE(request->to.finish(patience));
        break;
      }
      donor.resume();
    });
    host hooks = words_.hooks("db9");
    hooks.needs_copy = true;
    hooks.donors = {"db1"};
    hooks.take_state = [&](stream& from, const recovered_position& at) -> result<recovered_position> {
      std::array<std::byte, 1> none{};
      EXPECT_TRUE(from.read(none, patience));
      giving.wait();
      if (auto done = meanwhile(); !done) return done.error();
      return at;
    };
    return group::join(config::parse(options("db9", keeps("db9"))).value(), std::nullopt, std::move(hooks));
  }

  std::string folder_;
  std::vector<std::unique_ptr<node>> nodes_;
  std::size_t sent_ = 0;
};

TEST_F(GroupSpool, ADesyncedMemberOfTwoKeepsItsVoteAndHoldsNobodyUp) {
  begin(2);
  node& still = stand_still(true);
  load(many / 2);
  const ticket_t own = still.send("its own");
  ++sent_;
  ASSERT_TRUE((*nodes_[0])->set_weight("db2", 2));
  load(many / 2);
  ASSERT_TRUE(nodes_[0]->log().wait_messages(sent_));
  EXPECT_EQ(weight_of("db2"), 2U);
  EXPECT_TRUE(eventually([&] { return still->metrics().spool_file_bytes > many * message_bytes / 2; }));
  EXPECT_LT(still->metrics().window_bytes, 12U << 20U);
  EXPECT_EQ(std::distance(std::filesystem::directory_iterator(folder_), {}), 2) << "a spool has no name";

  ASSERT_TRUE(still->set_desynced(false));
  still.resume();
  load(50);
  expect_caught_up(still);
  EXPECT_EQ(std::ranges::count(still.log().messages(), own, &seen_message::ticket), 1);
  EXPECT_EQ(still.log().views().back().start, nodes_[0]->log().views().back().start);
}

TEST_F(GroupSpool, WritersWaitAtTheLimit) {
  begin(2, "gcache.spool_size=10M");
  node& still = stand_still(true);
  load_until_held_by("db2");
  std::this_thread::sleep_for(1s);  // the spool tries its file again several times
  constexpr std::size_t batch_bytes = (2U << 20U) + message_bytes;
  EXPECT_LE(still->metrics().spooled_bytes, (10U << 20U) + 3 * batch_bytes)
      << "the file, two batches on their way into it, and one that was read ahead";
  EXPECT_FALSE((*nodes_[0])->broadcast(text_of(sent_)));
  EXPECT_GT(still->metrics().spool_file_bytes, 7U << 20U);
  EXPECT_LE(still->metrics().spool_file_bytes, 10U << 20U);
  EXPECT_THAT(words_.said(), HasSubstr("limit of 10 MiB (gcache.spool_size)"));
  still.resume();
  load(100);
  expect_caught_up(still);
}

TEST_F(GroupSpool, WritersWaitForAMemberThatIsNotDesyncedAnyMore) {
  begin(2);
  node& still = stand_still(true);
  load(many / 2);
  ASSERT_TRUE(still->set_desynced(false));
  load_until_held_by("db2");
  EXPECT_LT(sent_, many);
  still.resume();
  expect_caught_up(still);
}

TEST_F(GroupSpool, ADemotedMemberGetsItsWeightBackOnceItsSpoolIsEmpty) {
  begin(3, std::string(timing) + "; gcs.fc_policy=demote");
  node& still = stand_still(false);
  load(many);
  ASSERT_TRUE(nodes_[0]->log().wait_messages(sent_));
  const std::size_t views = nodes_[0]->log().views().size();
  std::this_thread::sleep_for(1500ms);  // longer than a member has to keep up
  EXPECT_EQ(weight_of("db3"), 0U);
  EXPECT_EQ(nodes_[0]->log().views().size(), views);
  still.resume();
  expect_caught_up(still);
  EXPECT_TRUE(eventually([&] { return weight_of("db3") == 1; }));
}

TEST_F(GroupSpool, AMemberThatLeavesGetsAllBeforeItsFarewell) {
  begin(2);
  node& still = stand_still(true);
  load(many / 2);
  ASSERT_TRUE(nodes_[0]->log().wait_messages(sent_));
  ASSERT_TRUE(still->leave());
  EXPECT_GT(still->metrics().spool_file_bytes, 5U << 20U) << "it is not read into memory at once";
  still.resume();
  ASSERT_TRUE(still.log().wait_farewell());
  EXPECT_TRUE(still.log().messages() == nodes_[0]->log().messages());
}

TEST_F(GroupSpool, AMemberEndsWithAReasonIfItsSpoolIsDamaged) {
  begin(3);
  node& still = stand_still(true);
  load(many / 2);
  ASSERT_TRUE(eventually([&] { return still->metrics().spool_file_bytes > 10U << 20U; }));
  for (const auto& open : std::filesystem::directory_iterator("/proc/self/fd")) {
    std::error_code closed;
    if (!std::filesystem::read_symlink(open, closed).string().starts_with(folder_ + "/db3.history."))
      continue;
    ASSERT_EQ(::pwrite(std::stoi(open.path().filename()), "#", 1, 9U << 20U), 1);
  }
  still.resume();
  ASSERT_TRUE(still.log().wait_farewell());
  EXPECT_EQ(still.log().end()->reason, errc::bad_file);
  EXPECT_THAT(still.log().end()->text, HasSubstr("the spool is damaged"));
  const auto has = still.log().messages(), all = nodes_[0]->log().messages();
  ASSERT_LT(has.size(), all.size());
  EXPECT_TRUE(std::equal(has.begin(), has.end(), all.begin()));
}

TEST_F(GroupSpool, AJoinerNeedsOneCopyHoweverMuchIsWrittenMeanwhile) {
  begin(2);
  int copies = 0;
  auto joined = join_by_copy([&]() -> result<void> {
    if (++copies > 1) return error(errc::refused, "a second copy");
    load(many / 2);
    nodes_[0]->send(std::string(10U << 20U, 'l'));  // larger than the history file
    ++sent_;
    load(many / 2);
    EXPECT_EQ((*nodes_[1])->metrics().spool_file_bytes, 0U) << "only the donor keeps it";
    return {};
  });
  ASSERT_TRUE(joined) << joined.error().text;
  node late(std::move(*joined));
  expect_caught_up(late);
  EXPECT_TRUE(eventually([&] { return (*nodes_[0])->metrics().spool_file_bytes == 0; }));
  EXPECT_LE(std::filesystem::file_size(folder_ + "/db1.history"), 8U << 20U);
}

TEST_F(GroupSpool, IsEncryptedLikeTheHistoryFileWhoseKeyCanBeChangedMeanwhile) {
  const auto key_file = [&](char digit) {
    std::string path = folder_ + "/key" + digit;
    std::ofstream(path) << std::string(64, digit) << "\n";
    return path;
  };
  begin(2, "gcache.encryption_key_file=" + key_file('1'));
  node& still = stand_still(true);
  auto joined = join_by_copy([&]() -> result<void> {
    load(many / 2);
    for (auto& one : nodes_)
      EXPECT_TRUE(eventually([&] { return (*one)->metrics().spool_file_bytes > 5U << 20U; }));
    int files = 0;
    for (const auto& open : std::filesystem::directory_iterator("/proc/self/fd")) {
      std::error_code closed;
      if (!std::filesystem::read_symlink(open, closed).string().starts_with(folder_ + "/db")) continue;
      std::stringstream content;
      content << std::ifstream(open.path()).rdbuf();
      EXPECT_EQ(content.str().find(std::string(20, 'b')), std::string::npos);
      ++files;
    }
    EXPECT_EQ(files, 4) << "two history files, and a spool of each kind";
    EXPECT_THAT(still->set_option("gcache.encryption_key_file", "/none").error().text, HasSubstr("=/none: "));
    EXPECT_FALSE(still->set_options("gcache.encryption=no"));
    EXPECT_TRUE(still->set_options("gcache.encryption=ON"));
    return still->set_option("gcache.encryption_key_file", key_file('2'));
  });
  ASSERT_TRUE(joined) << joined.error().text;
  node late(std::move(*joined));
  EXPECT_FALSE(late->set_option("gcache.encryption_key_file", key_file('2'))) << "its file is in clear";
  still.resume();
  expect_caught_up(late);
  expect_caught_up(still);

  const recovered_position had{still.log().views().back().history, still.log().messages().back().position};
  nodes_.pop_back();
  const auto refused = join(options("db2", keeps("db2", "gcache.encryption_key_file=" + key_file('1'))));
  ASSERT_FALSE(refused);
  EXPECT_THAT(refused.error().text, HasSubstr("/key1: the history file"));
  EXPECT_TRUE(join(options("db2", keeps("db2", "gcache.encryption_key_file=" + key_file('2'))), had));
}

TEST_F(GroupSpool, NothingIsKeptForAJoinerThatIsGone) {
  begin(1, is_slow ? "" : "evs.suspect_timeout=PT1S; evs.inactive_timeout=PT1S");
  EXPECT_FALSE(join_by_copy([&]() -> result<void> {
    load(many / 2);
    EXPECT_TRUE(eventually([&] { return (*nodes_[0])->metrics().spool_file_bytes > 5U << 20U; }));
    return error(errc::refused, "it gives up");
  }));
  // The donor waits for three inactive timeouts, which under a sanitizer are 45 s.
  EXPECT_TRUE(eventually([&] { return (*nodes_[0])->metrics().spool_file_bytes == 0; },
                         is_slow ? 2 * patience : patience));
}

}  // namespace
}  // namespace hauberk::test
