// The owners of role, epoch and positions allow what the protocol does, and end the process on anything else.
#include "unit/replica/parts/one_member.hpp"

namespace hauberk::replica::parts {
namespace {

role_state follower_in(epoch_t epoch) {
  role_state made;
  made.become_joiner();
  made.become_leaderless(epoch);
  made.become_follower(process_of('b'));
  return made;
}

TEST(roles, a_log_is_matched_with_an_epoch_only_by_following_or_winning) {
  role_state me = follower_in(3);
  me.become_leaderless(5);
  EXPECT_TRUE(me.is_follower() && me.leader().is_nil());
  me.become_candidate();
  EXPECT_EQ(std::pair(me.epoch(), me.matched()), (std::pair<epoch_t, epoch_t>(5, 3)));
  me.become_leader(process_of('a'));
  EXPECT_EQ(me.matched(), 5U);
  me.become_leaderless(6);
  EXPECT_TRUE(me.is_follower());
  EXPECT_EQ(me.matched(), 5U);
}

TEST(roles, nothing_of_a_seat_outlasts_it) {
  role_state me = follower_in(3);
  me.freeze();
  me.become_joiner();
  EXPECT_EQ(me.epoch() + me.matched(), 0U);
  EXPECT_TRUE(me.leader().is_nil());
  EXPECT_FALSE(me.is_frozen());
}

TEST(rolesDeathTest, what_the_protocol_forbids) {
  role_state me = follower_in(3);
  EXPECT_DEATH(me.become_leaderless(3), "epochs only rise");
  EXPECT_DEATH(me.become_founder(process_of('a'), 3), "epochs only rise");
  EXPECT_DEATH(me.become_follower(process_of('c')), "an epoch has one leader");
  EXPECT_DEATH(me.become_candidate(), "in a new epoch");
  EXPECT_DEATH(me.become_leader(process_of('a')), "only a candidate wins");
  me.become_gone();
  EXPECT_DEATH(me.become_joiner(), "stays gone");
}

progress holding_20_of_which_15_are_committed() {
  progress made;
  made.restart(10);
  made.hold_upto(20);
  made.commit_upto(15);
  return made;
}

TEST(positions, only_what_is_held_counts_as_committed) {
  progress mine = holding_20_of_which_15_are_committed();
  mine.commit_upto(12);
  EXPECT_EQ(mine.committed(), 15U);
  mine.commit_upto(30);
  EXPECT_EQ(mine.committed(), 20U);
  mine.forget_commits_beyond_held();
  mine.hold_upto(25);
  EXPECT_EQ(mine.committed(), 20U);
}

TEST(positionsDeathTest, their_order_is_never_broken) {
  progress mine = holding_20_of_which_15_are_committed();
  EXPECT_DEATH(mine.cut_to(14), "never cut");
  EXPECT_DEATH(mine.hold_upto(19), "only a cut");
  EXPECT_DEATH(mine.stabilize_upto(16), "stable is committed");
  EXPECT_DEATH(mine.deliver_upto(11, 0), "released is delivered");
  for (position_t at = 11; at <= 15; ++at) EXPECT_EQ(mine.apply_next(0), at);
  EXPECT_DEATH(mine.apply_next(0), "committed is applied");
}

TEST(peer_data, ends_with_its_link_or_its_process) {
  peer_table peers;
  per_link<int> of_link;
  per_process<int> of_process;
  const peer& b = peers.link_up(process_of('b'), "b", {});
  const peer& c = peers.link_up(process_of('c'), "c", {});
  of_link[b] = of_process[b] = of_link[c] = 7;
  peers.link_up(process_of('b'), "b", {});
  EXPECT_EQ(std::as_const(of_link)[b], 0);
  EXPECT_EQ(of_process[b], 7);
  const std::uint32_t slot = b.slot;
  peers.erase(b);
  const peer& d = peers.add(process_of('d'), "d");
  EXPECT_EQ(d.slot, slot) << "memory does not grow with the processes that come and go";
  EXPECT_EQ(of_process[d], 0);
  EXPECT_EQ(of_link[c], 7);
}

}  // namespace
}  // namespace hauberk::replica::parts
