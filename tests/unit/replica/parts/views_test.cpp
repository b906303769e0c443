// How a leader comes to its next view: `membership`, with `roll_call`, `requests`, `changes` and
// `rollout`.
#include "unit/replica/parts/one_member.hpp"

namespace hauberk::replica::parts {
namespace {

class leading : public one_member {
 protected:
  leading() { begin("abc", 'a'); }

  void ask(change what, std::uint64_t id = 1) {
    requests_.handle(peer_of('b'), change_request{id, std::move(what)});
  }
  errc answer() {
    changes_.conclude_settled();
    const auto answers = sent<change_answer>();
    return answers.size() == 1 ? static_cast<errc>(answers[0].reason) : errc::timed_out;
  }
  /// The next view, once all have answered the roll call for it.
  view answered_view() {
    EXPECT_FALSE(membership_.consider());
    pass(1ms);
    return membership_.consider().value();
  }
  /// A new policy is prepared, and these members have proved it.
  void prepare(std::string_view proved) {
    ask(policy_change{"new", 0});
    commit(membership_.consider().value());
    const std::uint64_t in = my_.views.committed->number;
    rollout_.note_own(in, proof::proved, {});
    rollout_.consider();
    for (const char name : proved) rollout_.handle(peer_of(name), {in, proof::proved, {}});
  }
};

TEST_F(leading, removes_a_member_after_the_inactive_timeout) {
  pass(my_.settings.inactive_timeout - 1ms, "c");
  EXPECT_FALSE(membership_.consider());
  pass(1ms, "c");
  EXPECT_EQ(names_of(membership_.consider().value().lost), "c");
}

TEST_F(leading, proposes_nothing_without_a_quorum) {
  pass(my_.settings.inactive_timeout, "bc");
  EXPECT_FALSE(membership_.consider());
}

TEST_F(leading, drains_the_log_before_a_view) {
  log_.append_noop(my_.epoch(), {});
  pass(my_.settings.inactive_timeout, "c");
  EXPECT_FALSE(membership_.consider());
  EXPECT_TRUE(membership_.is_draining());
  log_.apply_past();
  EXPECT_TRUE(membership_.consider());
  EXPECT_FALSE(membership_.is_draining());
}

TEST_F(leading, lets_one_go_with_each_view_and_after_its_last_broadcast) {
  leaving_.handle(peer_of('b'), leave{1});
  leaving_.handle(peer_of('c'), leave{0});
  EXPECT_EQ(names_of(answered_view().left), "c");
  leaving_.handle(peer_of('b'), leave{0});
  EXPECT_EQ(names_of(membership_.consider().value().left), "b");
}

TEST_F(leading, moves_weight_only_to_a_quorum_that_has_answered_since) {
  view next = view_of("abc", 2);
  EXPECT_TRUE(roll_call_.is_answered(next));
  next.members[2].weight = 5;
  EXPECT_FALSE(roll_call_.is_answered(next)) << "echoes from before the question do not count";
  pass(1ms, "c");
  EXPECT_FALSE(roll_call_.is_answered(next));
  pass(1ms);
  EXPECT_TRUE(roll_call_.is_answered(next));
}

TEST_F(leading, forgets_the_answer_of_a_member_that_falls_silent_while_the_log_drains) {
  log_.append_noop(my_.epoch(), {});
  leaving_.handle(peer_of('b'), leave{0});
  EXPECT_FALSE(membership_.consider());
  pass(1ms);
  EXPECT_FALSE(membership_.consider());
  ASSERT_TRUE(membership_.is_draining());
  pass(my_.quiet_after(), "c");
  log_.apply_past();
  EXPECT_FALSE(membership_.consider()) << "without b, the view would need c";
}

TEST_F(leading, answers_a_request_when_it_is_committed_and_carries_it_out_once) {
  ask(weight_change{seat_of('c'), 2});
  const view next = answered_view();
  EXPECT_EQ(next.members[2].weight, 2);
  EXPECT_EQ(answer(), errc::timed_out);
  commit(next);
  EXPECT_EQ(answer(), errc::ok);
  commit(view_of("abc", 3));
  ask(weight_change{seat_of('c'), 2});
  EXPECT_THAT(requests_.changes(), IsEmpty());
  EXPECT_EQ(answer(), errc::ok);
}

TEST_F(leading, refuses_a_change_that_leaves_no_live_member_with_weight) {
  pass(my_.settings.suspect_timeout, "c");
  leaving_.handle(peer_of('b'), leave{0});
  ask(weight_change{my_.self, 0});
  EXPECT_EQ(answer(), errc::refused);
}

TEST_F(leading, evicts_with_consent) {
  const eviction what{seat_of('c'), "c", "why"};
  ask(what);
  changes_.ask_for_consent();
  EXPECT_THAT(sent<evict_notice>(), IsEmpty()) << "not before the others have answered";
  pass(1ms);
  changes_.ask_for_consent();
  EXPECT_EQ(sent<evict_notice>().size(), 1U);
  changes_.handle(peer_of('b'), evict_consent{my_.epoch()});
  EXPECT_FALSE(membership_.consider());
  changes_.handle(peer_of('c'), evict_consent{my_.epoch()});
  const view next = membership_.consider().value();
  EXPECT_EQ(names_of(next.evicted), "c");
  EXPECT_THAT(next.bans, ElementsAre(ban{"c", "b", "why"}));
}

TEST_F(leading, evicts_without_consent_only_when_the_lease_has_run_out) {
  ask(eviction{seat_of('c'), "c", "why"});
  changes_.ask_for_consent();
  pass(1ms);
  changes_.ask_for_consent();
  pass(my_.settings.inactive_timeout);  // it beats, and does not consent
  EXPECT_FALSE(membership_.consider());
  pass(my_.settings.suspect_timeout, "c");
  EXPECT_EQ(names_of(membership_.consider().value().lost), "c");
}

TEST_F(leading, activates_a_policy_that_all_have_proved) {
  prepare("b");
  EXPECT_FALSE(membership_.consider());
  rollout_.handle(peer_of('c'), {my_.views.committed->number, proof::proved, {}});
  const group_policy policy = membership_.consider().value().policy;
  EXPECT_EQ(policy.step, policy_step::activate);
  EXPECT_EQ(policy.text, "new");
}

TEST_F(leading, aborts_a_policy_before_it_removes_a_member_that_has_not_proved_it) {
  prepare("b");
  pass(my_.settings.inactive_timeout, "c");
  const view next = membership_.consider().value();
  EXPECT_EQ(next.policy.step, policy_step::abort);
  EXPECT_EQ(next.policy.culprit, "c");
  EXPECT_THAT(next.lost, IsEmpty());
}

TEST_F(leading, refuses_a_policy_that_was_made_from_another_one) {
  ask(policy_change{"new", 3});
  EXPECT_FALSE(membership_.consider());
  EXPECT_EQ(answer(), errc::superseded);
}

}  // namespace
}  // namespace hauberk::replica::parts
