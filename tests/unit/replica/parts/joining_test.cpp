// Both sides of a join: `admission` at the leader, and `joining`.
#include "base/limits.hpp"
#include "unit/replica/parts/one_member.hpp"

namespace hauberk::replica::parts {
namespace {

class admitting : public one_member {
 protected:
  admitting() {
    begin("abc", 'a');
    link('d');
    asked_.seat = seat_of('d');
    asked_.name = "d";
  }
  /// The next view, after `d` has asked.
  view ask() {
    EXPECT_TRUE(admission_.handle(peer_of('d'), asked_));
    view next = *my_.views.newest;
    admission_.admit(next);
    return next;
  }
  errc refusal() {
    const auto refusals = sent<join_refused>();
    return refusals.size() == 1 && refusals[0].final ? static_cast<errc>(refusals[0].reason) : errc::ok;
  }

  join asked_;
};

TEST_F(admitting, needs_links_with_all_and_gives_no_weight_yet) {
  pass(1ms, "c");
  EXPECT_EQ(names_of(ask().members), "abc") << "c has not said that it is linked with d";
  pass(1ms);
  const view next = ask();
  ASSERT_EQ(names_of(next.members), "abcd");
  EXPECT_TRUE(next.members.back().catching_up);
  EXPECT_EQ(next.members.back().weight, 0);
}

TEST_F(admitting, tells_a_joiner_that_the_group_is_full) {
  ASSERT_TRUE(admission_.handle(peer_of('d'), asked_));
  view next = *my_.views.newest;
  next.members.resize(base::limits::members_max, next.members.back());
  admission_.admit(next);
  EXPECT_EQ(next.members.size(), base::limits::members_max);
  EXPECT_EQ(refusal(), errc::refused);
}

TEST_F(admitting, refuses_a_state_of_another_history) {
  pass(1ms);
  asked_.recovered = {process_of('X'), 1};
  EXPECT_EQ(names_of(ask().members), "abc");
  EXPECT_EQ(refusal(), errc::state_transfer_needed);
}

TEST_F(admitting, refuses_a_banned_name) {
  view banning = view_of("abc", 2);
  banning.bans = {{"d", "b", "too slow"}};
  commit(banning);
  pass(1ms);
  EXPECT_EQ(names_of(ask().members), "abc");
  EXPECT_EQ(refusal(), errc::evicted);
}

TEST_F(admitting, takes_a_state_file_for_proof_of_death_only_if_the_original_is_silent) {
  asked_.name = peer_of('d').name = "c";
  asked_.succeeds = {seat_of('c'), seat_of('b')};
  EXPECT_THAT(*admission_.handle(peer_of('d'), asked_), IsEmpty());
  peer_table::link_down(peer_of('b'));
  peer_table::link_down(peer_of('c'));
  EXPECT_THAT(*admission_.handle(peer_of('d'), asked_), ElementsAre(seat_of('c'))) << "b has another name";
}

TEST_F(admitting, refuses_a_copy_of_a_member_that_answers) {
  asked_.name = peer_of('d').name = "c";
  asked_.succeeds = {seat_of('c')};
  EXPECT_THAT(ask().lost, IsEmpty());
  pass(1ms);
  EXPECT_THAT(ask().lost, IsEmpty());
  EXPECT_EQ(refusal(), errc::name_in_use);
}

class asking : public one_member {
 protected:
  asking() {
    my_.become_joiner();
    link('b');
    joining_.begin({the_history, 7});
  }
  next_step refuse(errc reason, bool is_final) {
    return joining_.handle(peer_of('b'), {my_.self, static_cast<std::uint32_t>(reason), is_final, "no"});
  }
};

TEST_F(asking, is_repeated_once_in_a_period) {
  for (int i = 0; i < 25; ++i, my_.now += 10ms) EXPECT_TRUE(is_nothing(joining_.handle_time()));
  const auto asked = sent<join>();
  ASSERT_EQ(asked.size(), 3U);
  EXPECT_EQ(asked.back().recovered.position, 7U);
}

TEST_F(asking, ends_only_with_a_final_refusal) {
  EXPECT_TRUE(is_nothing(refuse(errc::refused, false)));
  EXPECT_TRUE(is<step::catch_up>(refuse(errc::state_transfer_needed, true)));
  EXPECT_EQ(std::get<step::say_farewell>(refuse(errc::evicted, true)).reason, errc::evicted);
}

TEST_F(asking, forgets_what_others_held_when_it_catches_up_across_a_fork) {
  commits_.enter_history(the_history);
  ASSERT_TRUE(commits_.handle(peer_of('b'), {1, 50, 50, 50}));
  catch_up_.begin("it lacks much");
  view forked = view_of("b", 2);
  forked.fork(process_of('F'), 0);
  past record;
  record.what.first = record.what.entry_epoch = 1;
  record.what.items = {order_view{std::make_shared<const view>(forked)}};
  ASSERT_TRUE(catch_up_.take(record));
  EXPECT_EQ(my_.history.id, process_of('F'));
  EXPECT_TRUE(my_.history.holdings.empty());
}

TEST_F(asking, begins_anew_if_the_view_that_admits_it_never_comes) {
  my_.become_follower(process_of('b'));
  joining_.note_matched();
  my_.now += my_.settings.inactive_timeout;
  EXPECT_TRUE(is_nothing(joining_.handle_time()));
  my_.now += my_.settings.keepalive_period;
  EXPECT_TRUE(is<step::end_seat>(joining_.handle_time()));
}

}  // namespace
}  // namespace hauberk::replica::parts
