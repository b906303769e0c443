// A group that is started from a restored folder, and the files of the nodes that had gone on without it.
#include <gmock/gmock.h>

#include <algorithm>
#include <array>
#include <filesystem>

#include "loopback/group_cluster.hpp"

namespace hauberk::test {
namespace {

namespace fs = std::filesystem;

/// Both nodes had `saved_` when their folders were copied. Then they wrote "abandoned", and stopped again.
class GroupRestored : public GroupTest {
 protected:
  void SetUp() override {
    saved_ = run_both(std::nullopt, "shared");
    for (const std::size_t i : {0U, 1U}) fs::copy(file(i, "state"), backups_[i].path() + "/hauberk.state");
    abandoned_ = run_both(saved_, "abandoned");
  }
  /// Returns the position of the last message.
  recovered_position run_both(std::optional<recovered_position> from, const std::string& text) {
    const auto db1 = enter(0, from, "pc.bootstrap=yes"), db2 = enter(1, from);
    EXPECT_TRUE(db2->log().wait_members({"db1", "db2"}) && db2->log().wait_settled());
    for (int i = 0; i < 5; ++i) db1->send(text);
    EXPECT_TRUE(db1->log().wait_messages(5) && db2->log().wait_messages(5));
    const recovered_position last{(*db2)->current_view()->history, db2->log().messages().back().position};
    EXPECT_TRUE((*db2)->leave(10s) && (*db1)->leave(10s));
    peers_.clear();
    return last;
  }
  /// Only the state file goes back: the history file is on another volume.
  void restore(std::size_t which) {
    fs::copy(backups_[which].path() + "/hauberk.state", file(which, "state"),
             fs::copy_options::overwrite_existing);
  }
  std::unique_ptr<node> begin_restored() {
    restore(0);
    auto db1 = enter(0, saved_, "pc.bootstrap=yes");
    for (std::size_t i = 0; i < news; ++i) db1->send("new");
    EXPECT_TRUE(db1->log().wait_messages(news));
    return db1;
  }
  std::string file(std::size_t which, const std::string& kind) {
    return folders_[which].path() + "/hauberk." + kind;
  }
  std::string options_of(std::size_t which, const std::string& more = {}) {
    return options("db" + std::to_string(which + 1),
                   "node.state_dir=" + folders_[which].path() + "; " + more);
  }
  std::unique_ptr<node> enter(std::size_t which, std::optional<recovered_position> has,
                              const std::string& more = {}) {
    auto made = join(options_of(which, more), has);
    if (!made) {
      ADD_FAILURE() << made.error().text << "\n" << words_.said();
      std::abort();
    }
    peers_ += (peers_.empty() ? "" : ",") + ("127.0.0.1:" + std::to_string(made->port()));
    return std::make_unique<node>(std::move(*made));
  }
  /// A node without files that has nothing gets it all from the history file of this one, which runs alone.
  void expect_only_new_in_file(std::size_t which, std::unique_ptr<node> last) {
    const recovered_position has{(*last)->current_view()->history, last->log().messages().back().position};
    ASSERT_TRUE((*last)->leave(10s));
    last.reset();
    peers_.clear();
    last = enter(which, has, "pc.bootstrap=yes");
    const auto db3 = enter(2, saved_, "pc.wait_prim=no");
    ASSERT_TRUE(db3->log().wait_messages(news)) << words_.said();
    EXPECT_THAT(db3->log().messages(), testing::Each(testing::Field(&seen_message::text, "new")));
  }

  static constexpr std::size_t news = 30;
  std::array<temp_dir, 3> folders_;
  std::array<temp_dir, 2> backups_;
  recovered_position saved_, abandoned_;
};

TEST_F(GroupRestored, WhoHadGoneOnNeedsACopy) {
  const auto db1 = begin_restored();
  for (int round = 0; round < 2; ++round) {
    const auto refused = join(options_of(1), abandoned_);
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error().code, errc::state_transfer_needed);
    EXPECT_THAT(refused.error().text, testing::HasSubstr("as after a restore or force"));
  }
}

// No state file comes with it, so only its position can show the other line.
TEST_F(GroupRestored, ABackupOfWhatWasGivenUpNeedsACopy) {
  const auto db1 = begin_restored();
  ASSERT_GT(db1->log().messages().back().position, abandoned_.position);
  const auto refused = join(options_of(2), abandoned_);
  ASSERT_FALSE(refused);
  EXPECT_EQ(refused.error().code, errc::state_transfer_needed);
}

// Its history file may be the only place where those messages are left.
TEST_F(GroupRestored, ADatabaseWithoutAPositionSavesWhatWasGivenUp) {
  const auto db1 = begin_restored();
  host hooks = words_.hooks("db2");
  hooks.needs_copy = true;
  ASSERT_FALSE(group::join(*config::parse(options_of(1)), std::nullopt, hooks));
  const auto is_saved = [](const fs::path& one) { return one.filename().string().starts_with("lost-"); };
  EXPECT_TRUE(std::ranges::any_of(fs::directory_iterator(folders_[1].path()), is_saved)) << words_.said();
  EXPECT_THAT(words_.said(), testing::HasSubstr("may have been acknowledged"));
}

TEST_F(GroupRestored, TheFoundersHistoryFileServesNothingOfTheOtherLine) {
  expect_only_new_in_file(0, begin_restored());
}

TEST_F(GroupRestored, ARestoredJoinerNeedsNoCopy) {
  const auto db1 = begin_restored();
  restore(1);
  const auto db2 = enter(1, saved_);
  ASSERT_TRUE(db2->log().wait_messages(news));
  EXPECT_THAT(db2->log().messages(), testing::Each(testing::Field(&seen_message::text, "new")));
}

// Its application had kept nothing of the other line, but its files have that.
TEST_F(GroupRestored, AJoinersHistoryFileServesNothingOfTheOtherLine) {
  auto db1 = begin_restored(), db2 = enter(1, saved_);
  ASSERT_TRUE(db2->log().wait_messages(news) && db2->log().wait_settled());
  ASSERT_TRUE((*db1)->leave(10s));
  db1.reset();
  expect_only_new_in_file(1, std::move(db2));
}

}  // namespace
}  // namespace hauberk::test
