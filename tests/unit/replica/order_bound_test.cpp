// A follower takes as much of the leader's order as its own window allows.
#include "unit/replica/trio.hpp"

namespace hauberk::replica {
namespace {

class OrderBound : public circle {
 protected:
  OrderBound() : circle(3, 3, {}, {}, small_window()) {}

  static settings small_window() {
    settings made;
    made.window_bytes = 1U << 20U;
    return made;
  }
};

TEST_F(OrderBound, AFollowerWithASmallWindowTakesTheOrderInParts) {
  is_lost_ = [](std::size_t to, const envelope& what) {
    return to == c && (std::holds_alternative<data>(what.what) || std::holds_alternative<fetched>(what.what));
  };
  for (int i = 0; i < 20; ++i) {
    ASSERT_TRUE(members_[a].broadcast(now_, std::vector(1000, base::buffer::copy("x"))));
    settle();
  }
  const status waiting = members_[c].current();
  EXPECT_GE(members_[a].current().committed, waiting.held + 20000);
  EXPECT_LT(waiting.log_end, waiting.held + 12000);
  is_lost_ = {};
  run(5s);
  EXPECT_EQ(members_[c].current().delivered, members_[a].current().delivered);
  EXPECT_EQ(members_[c].current().refused_messages, 0U);
}

TEST_F(OrderBound, NoEntryOfAnEarlierEpochFollowsTheLeadersOwn) {
  members_[a].leave_group(now_);
  run(2s);
  const std::size_t leader = index(members_[b].current().leader), follower = leader == b ? c : b;
  const status before = members_[follower].current();
  ASSERT_GT(before.epoch, 1U);
  const order late{before.epoch, before.log_end + 1, 0, before.epoch - 1, {order_noop{}}};
  EXPECT_TRUE(is_drop(effects_of(follower, leader, late, {})));
  EXPECT_EQ(members_[follower].current().log_end, before.log_end);
}

}  // namespace
}  // namespace hauberk::replica
