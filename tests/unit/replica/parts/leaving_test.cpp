// The end of a seat as its member sees it (`leaving`, `seats`), and how others tell it (`outsiders`).
#include "unit/replica/parts/one_member.hpp"

namespace hauberk::replica::parts {
namespace {

class going : public one_member {
 protected:
  going() { begin("abc", 'b'); }

  /// `how`: the list of the view that has the member.
  void commit_without(char name, std::vector<member> view::*how) {
    view next = view_of("abc", 2);
    const auto gone = std::ranges::find(next.members, seat_of(name), &member::seat);
    next.*how = {*gone};
    next.removed = {{gone->seat, 4, 2}};
    next.members.erase(gone);
    commit(next);
  }
  void knows_of_it(char name) {
    ASSERT_TRUE(commits_.handle(peer_of(name), {my_.epoch(), my_.log.end(), my_.log.end(), 0}));
  }
  next_step hear_removal(std::uint64_t view_number, bool is_known) {
    return seats_.handle(peer_of('b'), {the_history, {my_.self, 4, view_number}, is_known, 9});
  }
};

TEST_F(going, a_leaver_stops_being_primary_before_it_asks) {
  ASSERT_TRUE(my_.primary.is_held);
  my_.is_leaving = true;
  EXPECT_TRUE(is_nothing(leaving_.consider()));
  EXPECT_FALSE(my_.primary.is_held);
  EXPECT_EQ(sent<leave>().size(), 1U);
}

TEST_F(going, a_leaver_stays_until_a_quorum_of_the_new_view_knows) {
  my_.is_leaving = true;
  commit_without('a', &view::left);
  knows_of_it('b');
  EXPECT_TRUE(is_nothing(leaving_.consider()));
  knows_of_it('c');
  EXPECT_EQ(std::get<step::say_farewell>(leaving_.consider()).reason, errc::ok);
}

TEST_F(going, a_removed_member_votes_as_long_and_then_asks_again) {
  commit_without('a', &view::lost);
  knows_of_it('b');
  EXPECT_TRUE(is_nothing(leaving_.consider()));
  knows_of_it('c');
  const auto end = std::get<step::end_seat>(leaving_.consider());
  EXPECT_TRUE(end.is_known);
  EXPECT_EQ(end.last, 4U);
}

class evicted_from_durable : public going {
 protected:
  void evict(char name, bool is_stored) {
    view next = view_of("abc", 2);
    next.forks = {{earlier_history_, 0}};
    next.keepers.era = 2;
    for (const member& m : next.members) next.keepers.now.emplace_back().name = m.name;
    log_.store_upto(2);
    commit(next);
    next.number = 3;
    const auto gone = std::ranges::find(next.members, seat_of(name), &member::seat);
    next.evicted = {*gone};
    next.removed = {{gone->seat, 4, 3}};
    next.members.erase(gone);
    log_.append_view(my_.epoch(), std::make_shared<const view>(std::move(next)));
    log_.apply_past();
    log_.put_in_force(my_.log.end());
    if (is_stored) {
      log_.store_upto(3);
      log_.deliver_upto(3, my_.progress.backlog_bytes());
    }
    (void)seats_.note_committed(*my_.views.committed);
  }
  /// Two of six broadcasts lie above what the removal names.
  std::size_t denied_when_it_ends(bool is_stored) {
    (void)tickets_.take(6);
    evict('a', is_stored);
    for (const char name : {'b', 'c'}) knows_of_it(name);
    my_.now += my_.settings.inactive_timeout;
    EXPECT_TRUE(is<step::say_farewell>(leaving_.consider()));
    std::size_t denied = 0;
    while (const std::optional<event> what = out_.next_event()) {
      const auto* told = std::get_if<outcome_event>(&*what);
      if (told != nullptr && told->result == outcome::never) ++denied;
    }
    return denied;
  }
  /// What a member that is still in the history before this one hears of its seat.
  removed told_to_ancestor(bool is_stored) {
    evict('c', is_stored);
    peer_table::note_history(peer_of('c'), earlier_history_);
    outsiders_.notice(peer_of('c'));
    return sent<removed>().at(0);
  }

 private:
  const uuid earlier_history_ = process_of('G');
};

TEST_F(evicted_from_durable, denies_nothing_while_that_view_is_on_no_disk) {
  EXPECT_EQ(denied_when_it_ends(false), 0U);
}

TEST_F(evicted_from_durable, denies_the_rest_once_that_view_is_stored) {
  EXPECT_EQ(denied_when_it_ends(true), 2U);
}

TEST_F(evicted_from_durable, hears_in_an_earlier_history_that_the_view_is_on_no_disk) {
  EXPECT_TRUE(told_to_ancestor(false).is_unstored);
}

TEST_F(evicted_from_durable, hears_in_an_earlier_history_that_the_view_is_stored) {
  EXPECT_FALSE(told_to_ancestor(true).is_unstored);
}

TEST_F(going, a_removal_from_another_history_is_final_only_if_it_is_stored) {
  for (const bool is_unstored : {true, false}) {
    const removed told{process_of('G'), {my_.self, 4, forced_step + 1}, true, 9, is_unstored};
    EXPECT_EQ(std::get<step::end_seat>(seats_.handle(peer_of('b'), told)).is_known, !is_unstored);
  }
}

TEST_F(going, only_the_leader_of_this_epoch_gets_consent_to_an_eviction) {
  leaving_.handle(peer_of('c'), evict_notice{my_.epoch()});
  leaving_.handle(peer_of('b'), evict_notice{my_.epoch() + 1});
  EXPECT_TRUE(my_.primary.is_held);
  leaving_.handle(peer_of('b'), evict_notice{my_.epoch()});
  EXPECT_FALSE(my_.primary.is_held);
  EXPECT_EQ(sent<evict_consent>().size(), 1U);
}

TEST_F(going, consent_lasts_until_an_entry_of_a_later_epoch_is_committed) {
  leaving_.handle(peer_of('b'), evict_notice{my_.epoch()});
  my_.become_leaderless(5);
  my_.become_follower(process_of('c'));
  log_.append_noop(5, {});
  log_.hold_all();
  (void)leaving_.consider();
  EXPECT_FALSE(my_.primary.is_held);
  log_.commit_upto(my_.log.end());
  (void)leaving_.consider();
  EXPECT_TRUE(my_.primary.is_held);
}

TEST_F(going, a_seat_ends_by_news_of_a_later_view_only) {
  EXPECT_TRUE(is_nothing(hear_removal(1, true)));
  EXPECT_TRUE(is_nothing(hear_removal(0, false))) << "it is behind, and does not know this member";
  EXPECT_TRUE(is<step::end_seat>(hear_removal(2, true)));
}

TEST_F(going, a_removed_member_is_told_only_when_its_vote_is_not_needed) {
  commit_without('c', &view::lost);
  outsiders_.notice(peer_of('c'));
  EXPECT_THAT(sent<removed>(), IsEmpty());
  knows_of_it('b');
  outsiders_.notice(peer_of('c'));
  const auto told = sent<removed>();
  ASSERT_EQ(told.size(), 1U);
  EXPECT_EQ(told[0].what.last, 4U);
}

TEST_F(going, a_group_says_when_another_runs_beside_it) {
  recorder_.hold_view(my_.views.committed_at);
  peer& other = peer_of('c');
  const auto warning_at = [&](std::uint64_t view_number) {
    for (int i = 0; i < 20; ++i) {
      pass(my_.settings.suspect_timeout / 4);
      peer_table::note_history(other, process_of('G'));
      other.view_number = view_number;
      rivals_.notice(other);
    }
    return out_.standing_warning();
  };
  EXPECT_EQ(warning_at(0), "") << "it only brings a state";
  EXPECT_THAT(warning_at(7), testing::StartsWith("split brain"));

  view theirs = view_of("c");
  theirs.history = process_of('G');
  theirs.fork(process_of('F'), 20);
  EXPECT_THAT(theirs.refusal_for(recorder_.known().terms({{the_history, 1}}), 9),
              testing::HasSubstr("split brain"));
  EXPECT_EQ(theirs.refusal_for(recorder_.known().terms({{the_history, 1}, process_of('G')}), 9), "");
  EXPECT_EQ(my_.views.committed->refusal_for(recorder_.known().terms({{the_history, 1}}), 9), "");
}

// With the number of its last view, the members of its former history would take it for a rival.
TEST_F(going, a_member_names_no_view_until_it_has_one_of_its_new_history) {
  const auto next_beat = [&] {
    (void)sent<beat>();
    heartbeats_.beat_all();
    return sent<beat>().at(0);
  };
  EXPECT_EQ(next_beat().view_number, my_.views.newest->number);
  commits_.enter_history(process_of('G'));
  EXPECT_EQ(next_beat().history, process_of('G'));
  EXPECT_EQ(next_beat().view_number, 0U);
}

}  // namespace
}  // namespace hauberk::replica::parts
