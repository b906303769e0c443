// The plan for re-forming a group, from the claims alone.
#include <map>

#include "unit/replica/parts/one_member.hpp"

namespace hauberk::replica::parts {
namespace {

class plan : public testing::Test {
 protected:
  /// The successor of that member, with its state file and what its application has recovered.
  claim& restarted(char name, position_t recovered) {
    claim& c = claim_of(name, process_of(static_cast<char>(std::toupper(name))));
    c.recovered = {the_history, recovered};
    return c;
  }
  claim& alive(char name, position_t committed, position_t held) {
    claim& c = claim_of(name, process_of(name));
    c.is_alive = true;
    c.held_epoch = c.known.epoch;
    c.committed = committed;
    c.held = held;
    return c;
  }
  /// As that node sees it.
  assembly at(char name) {
    std::vector<assembly::one> all;
    for (const auto& [its_name, one] : nodes_) all.push_back({one.first, its_name, &one.second});
    const auto me = nodes_.find(std::string(1, name));
    std::iter_swap(all.begin(), std::ranges::find(all, me->first, &assembly::one::name));
    assembly made(std::move(all), me->second.second.known.newest(), me->first);
    EXPECT_TRUE(made.find_base());
    return made;
  }

  view_ptr base_ = std::make_shared<const view>(view_of("abc", 4));

 private:
  claim& claim_of(char name, const uuid& process) {
    auto& [its_process, c] = nodes_[std::string(1, name)];
    its_process = process;
    c.is_open = true;
    c.version = c.weight = 1;
    c.known.seats = {seat_of(name)};
    c.known.decided = base_;
    c.number_max = base_->number;
    c.epoch_max = c.known.epoch = 2;
    return c;
  }

  std::map<std::string, std::pair<uuid, claim>> nodes_;
};

TEST_F(plan, is_the_same_at_all_and_names_the_one_that_has_most) {
  restarted('a', 10);
  restarted('b', 30).epoch_max = 7;
  restarted('c', 20).number_max = 9;
  for (const char name : {'a', 'b', 'c'}) {
    const assembly those = at(name);
    EXPECT_TRUE(those.is_dead() && those.missing().empty());
    const reform_plan made = those.plan();
    EXPECT_EQ(made.leader, process_of('B'));
    EXPECT_THAT(made.upon, ElementsAre(claim_id{process_of('A'), 1}, claim_id{process_of('B'), 1},
                                       claim_id{process_of('C'), 1}));
    EXPECT_EQ(made.epoch, 7U);
    EXPECT_EQ(made.number, 9U);
  }
}

TEST_F(plan, waits_for_each_member_with_weight) {
  restarted('a', 10);
  restarted('b', 10);
  EXPECT_EQ(at('a').missing(), "not back yet: c");
}

TEST_F(plan, leaves_a_group_alone_whose_quorum_may_live) {
  restarted('a', 10);
  alive('b', 10, 10);
  alive('c', 10, 10);
  EXPECT_FALSE(at('a').is_dead());
}

// Only a process that is dead by now knew that the view without c was committed. No file names c any more.
TEST_F(plan, does_not_wait_for_the_vote_of_a_member_that_was_removed) {
  const view_ptr without_c = std::make_shared<const view>(view_of("ab", 5));
  claim& of_a = alive('a', 10, 11);
  of_a.known.pending = without_c;
  restarted('b', 10).known.decided = without_c;
  EXPECT_TRUE(at('a').is_dead() && at('a').missing().empty());
  alive('c', 10, 10);
  EXPECT_FALSE(at('a').is_dead());
}

TEST_F(plan, knows_that_half_elects_only_if_the_other_half_is_proven_dead) {
  base_ = std::make_shared<const view>(view_of("abcd", 4));
  const view_ptr without_d = std::make_shared<const view>(view_of("abc", 5));
  alive('a', 10, 11).known.pending = without_d;
  alive('b', 10, 11).known.pending = without_d;
  restarted('c', 10).known.decided = without_d;
  EXPECT_TRUE(at('a').is_dead());
  restarted('d', 10);
  EXPECT_FALSE(at('a').is_dead());
}

TEST_F(plan, goes_on_from_a_pending_view_only_if_most_have_it) {
  const view_ptr without_c = std::make_shared<const view>(view_of("ab", 5));
  restarted('a', 10).known.pending = without_c;
  claim& of_b = restarted('b', 10);
  EXPECT_EQ(at('a').base()->number, 4U);
  EXPECT_THAT(at('a').missing(), HasSubstr("c"));
  of_b.known.pending = without_c;
  EXPECT_EQ(at('a').base()->number, 5U);
  EXPECT_THAT(at('a').missing(), IsEmpty());
}

TEST_F(plan, prefers_a_survivor_unless_an_application_has_more) {
  alive('a', 20, 25);
  restarted('b', 10);
  claim& of_c = restarted('c', 25);
  EXPECT_EQ(at('b').founder(), process_of('a'));
  of_c.recovered.position = 26;
  EXPECT_EQ(at('b').founder(), process_of('C'));
}

TEST_F(plan, drops_the_tail_of_a_survivor_that_missed_an_epoch) {
  const claim& survivor = alive('a', 20, 25);
  restarted('b', 10);
  claim& of_c = restarted('c', 10);
  EXPECT_EQ(fork_of(at('a').present(), survivor), 25U);
  of_c.known.epoch = 3;
  EXPECT_EQ(fork_of(at('a').present(), survivor), 20U);
}

}  // namespace
}  // namespace hauberk::replica::parts
