// Programs with `host::needs_copy` whose group has ended: it never goes on from older data than a node has.
#include <gmock/gmock.h>

#include <array>

#include "loopback/group_cluster.hpp"

namespace hauberk::test {
namespace {

/// db2 has left first, with all messages. The application of db1, which left last, has kept only `older_`.
class GroupNewest : public GroupTest {
 protected:
  void SetUp() override {
    auto db1 = enter(0, std::nullopt, "pc.bootstrap=yes");
    ASSERT_TRUE(db1 && db1->log().wait_members({"db1"}));
    auto db2 = enter(1, (*db1)->applied());
    ASSERT_TRUE(db2 && db2->log().wait_members({"db1", "db2"}) && db2->log().wait_settled());
    db2->send("kept by both");
    db2->send("kept by db2");
    ASSERT_TRUE(db1->log().wait_messages(2) && db2->log().wait_messages(2));
    older_ = {(*db1)->current_view()->history, db2->log().messages().front().position};
    newer_ = {older_.history, db2->log().messages().back().position};
    ASSERT_TRUE((*db2)->leave(10s) && (*db1)->leave(10s));
    peers_.clear();
  }
  result<group> join_as(std::size_t which, std::optional<recovered_position> has, const std::string& more) {
    const std::string name = "db" + std::to_string(which + 1);
    host hooks = words_.hooks(name);
    hooks.needs_copy = true;
    hooks.may_found = may_found_;
    hooks.has_unplaced_state = !has;
    hooks.state = state_;
    hooks.generation = [which] { return 70 + which; };
    const std::string text = options(name, "node.state_dir=" + folders_[which].path() + "; " + more);
    return group::join(*config::parse(text), has, hooks);
  }
  std::unique_ptr<node> enter(std::size_t which, std::optional<recovered_position> has,
                              const std::string& more = "pc.wait_prim=no") {
    auto made = join_as(which, has, more);
    EXPECT_TRUE(made) << made.error().text;
    if (!made) return nullptr;
    peers_ += (peers_.empty() ? "" : ",") + ("127.0.0.1:" + std::to_string(made->port()));
    return std::make_unique<node>(std::move(*made));
  }
  bool is_said(const std::string& part) {
    return eventually([&] { return words_.said().find(part) != std::string::npos; });
  }

  std::array<temp_dir, 2> folders_;
  recovered_position older_, newer_;
  bool may_found_ = false;
  state_verdict state_ = state_verdict::unchecked;
};

TEST_F(GroupNewest, TheLastOneWaitsForWhoHasMoreAndThatOneFounds) {
  const auto db1 = enter(0, older_);
  ASSERT_TRUE(is_said("db2 is not back yet, and may have had position " + std::to_string(newer_.position)));
  EXPECT_THAT(words_.said(), testing::HasSubstr("pc.bootstrap=force"));
  const auto db2 = enter(1, newer_);
  ASSERT_TRUE(db2 && db2->log().wait_members({"db1", "db2"}));
  EXPECT_EQ(db2->log().views().front().start, newer_.position + 1);
  ASSERT_TRUE(db1->log().wait_messages(1));
  EXPECT_EQ(db1->log().messages().front().text, "kept by db2");
}

TEST_F(GroupNewest, TheStateFileNotesTheGeneration) {
  EXPECT_EQ(noted_generation(folders_[1] / "hauberk.state"), 71U);
  EXPECT_EQ(noted_generation(folders_[1] / "none"), std::nullopt);
}

TEST_F(GroupNewest, AnUnverifiedStateThatHasMostWaitsForAnOperator) {
  const auto db1 = enter(0, older_);
  state_ = state_verdict::unverified;
  const auto db2 = enter(1, newer_);
  EXPECT_TRUE(is_said("has the highest position, but its data are unverified"));
  EXPECT_TRUE(db2->log().views().empty());
}

TEST_F(GroupNewest, DataWithoutAPositionAreWaitedFor) {
  const auto db1 = enter(0, older_), db2 = enter(1, std::nullopt);
  EXPECT_TRUE(is_said("db2 may have the newest data, and does not know their position"));
  EXPECT_TRUE(db1->log().views().empty());
}

TEST_F(GroupNewest, OnlyAnOperatorBeginsTheGroupWithLess) {
  const auto refused = join_as(0, older_, "pc.bootstrap=yes");
  ASSERT_FALSE(refused);
  EXPECT_THAT(refused.error().text, testing::HasSubstr("may have more: db2"));
  may_found_ = true;
  const auto db1 = enter(0, older_, "pc.bootstrap=yes");
  ASSERT_TRUE(db1 && db1->log().wait_members({"db1"}));
  EXPECT_NE((*db1)->current_view()->history, older_.history);
}

TEST_F(GroupNewest, TheLastOneWithAllMessagesBootstrapsWithoutForce) {
  const auto db1 = enter(0, newer_, "pc.bootstrap=yes");
  ASSERT_TRUE(db1 && db1->log().wait_members({"db1"}));
  EXPECT_LT((*db1)->current_view()->number, std::uint64_t{1} << 32U);
  EXPECT_GT(db1->log().views().front().start, newer_.position);
}

}  // namespace
}  // namespace hauberk::test
