// The directed scenarios, one function each. A scenario leads the group into one dangerous situation, says
// `arrive` there, and lets the group get out of it.
#pragma once

#include "simulator/directed/stage.hpp"

namespace hauberk::simulator::directed {

// quorums.cpp
void pending_reaches_only_joiners(stage& s);
void pending_counts_for_the_old(stage& s);
void joiners_do_not_count(stage& s);
void longer_older_tail(stage& s);
void cut_broadcasts_come_back(stage& s);
void old_entry_held_by_many(stage& s);
void payload_after_the_vote(stage& s);
void vote_before_the_disk(stage& s);
void split_vote(stage& s);
void elected_by_a_dead_voter(stage& s);
void pre_vote_for_the_next_epoch(stage& s);
void bare_quorum_on_slow_links(stage& s);
void nobody_waits_for_who_stepped_down(stage& s);
void weightless_leader_stands_again(stage& s);
void voter_does_not_know_the_candidate(stage& s);

// reform.cpp
void crash_while_a_view_is_pending(stage& s);
void majority_dies_while_a_view_is_pending(stage& s);
void half_dies_with_a_pending_view(stage& s);
void decided_by_the_dead_alone(stage& s);
void plan_of_a_founder_falls_apart(stage& s);
void state_outruns_its_file(stage& s);
void founder_dies_before_the_others_are_in(stage& s);
void founder_comes_back_with_nothing(stage& s);
void forced_minority_then_heal(stage& s);
void forced_with_a_tail(stage& s);
void reformed_with_a_tail(stage& s);
void cut_view_leaves_the_file(stage& s);
void newcomer_outlives_its_group(stage& s);
void leaver_knows_what_another_lacks(stage& s);
void successor_remembers_its_seat(stage& s);
void removed_one_remembers_what_it_held(stage& s);

// durable.cpp
void any_majority_of_keepers(stage& s);
void shrunken_view_is_not_backed(stage& s);
void founder_is_cut_off_after_promises(stage& s);
void longer_file_of_a_lower_era(stage& s);
void last_change_of_keepers_is_on_one_disk(stage& s);
void new_keeper_has_nothing_yet(stage& s);
void arbitrator_outweighs_the_data(stage& s);
void leavers_wait_for_the_keepers(stage& s);
void last_of_three_leaves_at_once(stage& s);
void only_keeper_leaves_beside_a_newcomer(stage& s);
void restart_far_behind_the_files(stage& s);
void heavy_keeper_returns_light(stage& s);
void views_leave_the_window(stage& s);
void removed_before_it_is_stored(stage& s);
void leader_waits_for_the_disks(stage& s);
void policy_is_on_too_few_disks(stage& s);
void arbitrator_alone_stores_nothing(stage& s);
void last_with_data_leaves_a_heavy_arbitrator(stage& s);
void fence_passes_the_leaders_unstored_messages(stage& s);
void spare_keeper_gets_batches(stage& s);
void spare_writer_syncs_later(stage& s);
cast on_one_switch(base::random& chance);
void listener_hears_with_the_next_order(stage& s);
void order_waits_for_the_sync_before(stage& s);
void overruled_keepers_know_it(stage& s);
void dropped_keeper_counts_again(stage& s);
void all_evict_themselves(stage& s);
void needed_keeper_is_to_be_evicted(stage& s);
void arbitrator_joins_before_what_it_had(stage& s);
void fence_outlives_its_seat(stage& s);
void donor_loses_its_seat(stage& s);
void seat_of_an_earlier_history(stage& s);
void only_a_member_without_a_file_knows(stage& s);
void founders_tail_is_read_from_its_file(stage& s);

// comebacks.cpp
void ban_is_decided_in_a_lost_file(stage& s);
void lifted_ban_is_only_in_history_files(stage& s);
void joiner_files_what_is_never_stored(stage& s);
void only_copy_beside_an_arbitrator_is_damaged(stage& s);
void only_an_arbitrators_file_has_marks(stage& s);
void founder_dies_with_its_first_view_on_file(stage& s);

// lost_files.cpp
void few_files_are_lost(stage& s);
void most_files_are_lost(stage& s);
void founder_has_less_than_one_outside(stage& s);
void forced_while_they_wait(stage& s);
void living_founder_is_replaced(stage& s);

// databases.cpp
void departed_has_most(stage& s);
void departed_has_no_more(stage& s);
void departed_lives(stage& s);
void last_one_had_least(stage& s);
void weightless_has_most(stage& s);
void outsider_founds_out_of_reach(stage& s);
void living_founder_dies_with_less(stage& s);
void position_is_not_known(stage& s);
void only_member_has_no_position(stage& s);
void departed_is_given_up(stage& s);
void data_beyond_a_fork_count(stage& s);
void founder_falls_back_behind_a_fork(stage& s);
void founder_is_back_with_a_copy(stage& s);

// members.cpp
void one_of_two_restarts_often(stage& s);
void observer_counts_late_holdings(stage& s);
void admission_is_lost(stage& s);
void removal_is_lost(stage& s);
void one_behind_meets_a_newcomer(stage& s);
void removed_one_reads_its_tickets(stage& s);
void broadcast_of_the_removed_one(stage& s);
void name_returns_without_proof(stage& s);
void successor_is_taken_in_at_once(stage& s);
void observers_do_not_lead(stage& s);
void arbitrator_waits_for_the_data(stage& s);
void leaver_waits_for_who_catches_up(stage& s);
void weighted_seat_is_given_up(stage& s);
void joiner_brings_what_one_lacks(stage& s);
void newcomer_has_what_one_lacks(stage& s);
void newcomer_leads_one_that_lags(stage& s);
void newcomer_lacks_what_comes_before_a_giant(stage& s);

// arbitrators.cpp
void arbitrator_keeps_what_is_undecided(stage& s);
void arbitrator_hands_over_to_who_has_it(stage& s);
void arbitrator_meets_a_forced_history(stage& s);
void arbitrator_keeps_what_a_newcomer_lacks(stage& s);
void arbitrator_is_ahead_of_who_is_forced(stage& s);
void arbitrator_comes_late(stage& s);
void arbitrator_in_a_tiny_window(stage& s);
void arbitrator_lags_behind_a_new_leader(stage& s);
void arbitrator_begins_after_what_one_lacks(stage& s);
void leaver_alone_has_the_data(stage& s);
void arbitrator_is_first_to_deliver(stage& s);

// histories.cpp
void tail_from_two_epochs_ago(stage& s);
void newer_state_beside_an_old_file(stage& s);
void heavy_one_comes_back_with_less(stage& s);
void member_with_most_is_out_of_reach(stage& s);
void founder_dies_as_it_founds(stage& s);
void founder_goes_back_to_a_branch(stage& s);
void backup_from_a_branch_that_was_left(stage& s);
void nobody_can_found(stage& s);
void founder_with_a_pending_view_holds_back(stage& s);
void removed_one_is_first_to_deliver(stage& s);

// parting.cpp
void leader_leaves_before_its_heir_counts(stage& s);
void leave_with_last_frame_late(stage& s);
void left_alone_with_a_slow_disk(stage& s);
void leader_with_a_slow_disk(stage& s);
void leave_beside_a_hung_disk(stage& s);
void two_leave_at_once(stage& s);
void weight_goes_with_a_leaver(stage& s);
void eviction_of_an_old_seat(stage& s);
void all_leave_at_once(stage& s);
void leaver_is_let_go_by_the_next_leader(stage& s);
void leave_and_join_within_a_second(stage& s);
void leaver_outlives_a_member(stage& s);
void consent_outlives_its_epoch(stage& s);
void leaver_dies_with_its_broadcasts(stage& s);
void removed_one_is_still_needed(stage& s);

// silence.cpp
void stop_beside_a_frozen_one(stage& s);
void weight_rests_on_a_frozen_one(stage& s);
void large_payloads_beside_a_frozen_one(stage& s);

// rivals.cpp
void join_leave_and_evict_at_once(stage& s);
void clone_begins_its_own_group(stage& s);
void copy_meets_the_original(stage& s);

// leases.cpp
void echo_from_a_later_view(stage& s);
void return_meets_removal(stage& s);
void fence_under_handover(stage& s);
void leadership_is_transferred(stage& s);
void transfers_meet_faults(stage& s);
void read_lease_holder_freezes(stage& s);
void read_lease_outlives_its_leader(stage& s);
void read_lease_meets_a_handover(stage& s);
void read_lease_meets_a_view(stage& s);
void still_clock_outlasts_a_lease(stage& s);
void still_clock_at_a_member_that_trusts_none(stage& s);
void still_clock_at_the_leader_of_one_that_trusts_none(stage& s);
void still_clocks_miss_a_new_era(stage& s);
void leader_is_deaf(stage& s);
void fence_storm(stage& s);
void frozen_with_a_tiny_window(stage& s);
void demotion_meets_removal(stage& s);
void slow_application_is_cut_off(stage& s);
void weight_for_one_far_behind(stage& s);
void weight_beyond_what_is_kept(stage& s);
void weight_over_a_thin_link(stage& s);
void newcomer_applies_before_it_counts(stage& s);
void slow_one_counts_again(stage& s);
void slow_one_has_time_to_catch_up(stage& s);
void fences_over_a_long_way(stage& s);
void fences_while_others_elect(stage& s);
void lighter_half_freezes(stage& s);

// policies.cpp
void cut_over_loses_its_leader(stage& s);
void all_die_around_the_activation(stage& s);
void living_founder_keeps_the_policy(stage& s);
void lost_before_it_proved(stage& s);
void joiner_waits_for_the_policy(stage& s);
void proofs_of_a_trial_do_not_count(stage& s);
void shorter_leases_meet_a_removal(stage& s);

// links.cpp
void middle_dies_with_the_news(stage& s);
void middle_dies_with_a_payload(stage& s);
void large_payload_around_a_dead_link(stage& s);
void middle_is_greedy(stage& s);
void one_refuses_another(stage& s);
void certificate_ends(stage& s);
void joiner_behind_a_large_payload(stage& s);
void joiner_behind_a_window_that_moves(stage& s);

// write_ahead.cpp
void stored_entries_outrank_a_tail(stage& s);
void tail_outranks_a_part_of_the_padding(stage& s);
void joiner_stops_within_the_padding(stage& s);
void removed_sender_is_not_denied_early(stage& s);
void sender_that_holds_its_removal_is_not_denied_early(stage& s);
void followers_acknowledge_once(stage& s);

// segments.cpp
void forwarder_is_killed(stage& s);
void forwarder_freezes(stage& s);
void forwarder_falls_behind(stage& s);
void forwarders_share_the_senders(stage& s);
void burst_crosses_a_thin_line_once(stage& s);
void far_members_set_the_pace(stage& s);
void quorum_needs_a_thin_line(stage& s);
void leader_forwards_in_its_segment(stage& s);
void far_writer_waits_for_no_batch(stage& s);
void listeners_hear_of_commits_in_batches(stage& s);
void large_payload_waits_for_no_thin_line(stage& s);
void joiner_fetches_in_its_segment(stage& s);
void arbitrator_behind_a_thin_line(stage& s);
void leader_moves_to_a_far_writer(stage& s);

}  // namespace hauberk::simulator::directed
