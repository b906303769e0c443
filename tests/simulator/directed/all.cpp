// The list of the directed scenarios, and the group that each one needs.
#include "simulator/directed/scenarios.hpp"

namespace hauberk::simulator::directed {
namespace {

/// The kernels hold little more than a line has in flight.
template <std::size_t Machines>
cast across_a_line(base::random& /*chance*/) {
  cast who = ordinary(Machines);
  who.air.kernel_bytes = 64U << 10U;
  return who;
}

template <std::size_t Machines>
cast batches_across_a_line(base::random& chance) {
  cast who = across_a_line<Machines>(chance);
  who.settings.batch_delay = 40ms;
  return who;
}

cast chunks_across_a_line(base::random& chance) {
  cast who = across_a_line<4>(chance);
  who.settings.chunk_bytes = 256U << 10U;
  return who;
}

template <std::size_t machines>
cast plain(base::random& /*chance*/) {
  return ordinary(machines);
}

cast three_to_six(base::random& chance) { return ordinary(3 + chance.below(4)); }

cast three_or_five(base::random& chance) { return ordinary(chance.percent(50) ? 3 : 5); }

cast in_batches(base::random& /*chance*/) {
  cast who = ordinary(3);
  who.settings.batch_delay = 50ms;
  return who;
}

/// Frames arrive one after the other, not in one go.
template <std::size_t machines>
cast thin_wires(base::random& chance) {
  cast who = ordinary(machines);
  who.air.bytes_per_second = 200000 + chance.below(200000);
  who.air.kernel_bytes = 16U << 10U;
  return who;
}

template <std::size_t machines>
cast small_windows(base::random& /*chance*/) {
  cast who = ordinary(machines);
  who.settings.window_bytes = 256U << 10U;
  who.settings.send_window_bytes = 64U << 10U;
  return who;
}

/// Of which one payload fills several.
template <std::size_t machines>
cast tiny_windows(base::random& /*chance*/) {
  cast who = ordinary(machines);
  who.settings.window_bytes = 96U << 10U;
  who.settings.send_window_bytes = 32U << 10U;
  return who;
}

template <std::size_t machines>
cast thin_wires_and_windows(base::random& chance) {
  cast who = small_windows<machines>(chance);
  who.air = thin_wires<machines>(chance).air;
  return who;
}

/// Whoever broadcasts may fill it alone.
template <std::size_t machines>
cast one_fills_a_window(base::random& chance) {
  cast who = thin_wires_and_windows<machines>(chance);
  who.settings.send_window_bytes = who.settings.window_bytes;
  return who;
}

template <std::size_t machines>
cast small_chunks(base::random& /*chance*/) {
  cast who = ordinary(machines);
  who.settings.chunk_bytes = 16U << 10U;
  who.settings.credit_bytes = 64U << 10U;
  who.air.kernel_bytes = 64U << 10U;
  return who;
}

/// Whose links take no more than a few frames at a time.
template <std::size_t machines>
cast little_credit(base::random& chance) {
  cast who = thin_wires<machines>(chance);
  who.settings.credit_bytes = 16U << 10U;
  who.settings.run_bytes = 4U << 10U;
  return who;
}

template <std::size_t machines>
cast hair_thin_wires(base::random& chance) {
  cast who = little_credit<machines>(chance);
  who.air.bytes_per_second = 50000;
  return who;
}

template <std::size_t machines>
cast chunks_on_hair_thin_wires(base::random& chance) {
  cast who = hair_thin_wires<machines>(chance);
  who.settings.chunk_bytes = 16U << 10U;
  return who;
}

template <std::size_t machines>
cast many_wait_behind_chunks(base::random& chance) {
  cast who = chunks_on_hair_thin_wires<machines>(chance);
  who.settings.send_window_bytes = who.settings.window_bytes / 2;
  return who;
}

template <std::size_t machines>
cast narrow_everything(base::random& chance) {
  cast who = chunks_on_hair_thin_wires<machines>(chance);
  who.settings.window_bytes = 512U << 10U;
  who.settings.send_window_bytes = 400U << 10U;
  return who;
}

template <std::size_t machines>
cast little_backlog(base::random& chance) {
  cast who = little_credit<machines>(chance);
  who.settings.backlog_bytes_max = 16U << 10U;
  return who;
}

template <std::size_t machines>
cast strict_backlog(base::random& chance) {
  cast who = little_backlog<machines>(chance);
  who.settings.policy = replica::flow_policy::evict;
  return who;
}

template <std::size_t machines>
cast long_ways(base::random& /*chance*/) {
  cast who = ordinary(machines);
  who.air.delay_min = who.air.delay_max = 100ms;
  return who;
}

constexpr scenario all[] = {
    {"pending_reaches_only_joiners", pending_reaches_only_joiners, plain<4>},
    {"pending_counts_for_the_old", pending_counts_for_the_old, plain<4>},
    {"joiners_do_not_count", joiners_do_not_count, plain<4>},
    {"longer_older_tail", longer_older_tail, plain<3>},
    {"cut_broadcasts_come_back", cut_broadcasts_come_back, plain<7>},
    {"old_entry_held_by_many", old_entry_held_by_many, thin_wires<5>},
    {"payload_after_the_vote", payload_after_the_vote, thin_wires<3>},
    {"vote_before_the_disk", vote_before_the_disk, plain<6>},
    {"split_vote", split_vote, plain<5>},
    {"elected_by_a_dead_voter", elected_by_a_dead_voter, plain<4>},
    {"pre_vote_for_the_next_epoch", pre_vote_for_the_next_epoch, plain<5>},
    {"bare_quorum_on_slow_links", bare_quorum_on_slow_links, plain<5>},
    {"nobody_waits_for_who_stepped_down", nobody_waits_for_who_stepped_down, plain<3>},
    {"weightless_leader_stands_again", weightless_leader_stands_again, plain<2>},
    {"crash_while_a_view_is_pending", crash_while_a_view_is_pending, plain<4>},
    {"majority_dies_while_a_view_is_pending", majority_dies_while_a_view_is_pending, plain<4>},
    {"half_dies_with_a_pending_view", half_dies_with_a_pending_view, plain<6>},
    {"decided_by_the_dead_alone", decided_by_the_dead_alone, plain<3>},
    {"plan_of_a_founder_falls_apart", plan_of_a_founder_falls_apart, plain<3>},
    {"state_outruns_its_file", state_outruns_its_file, plain<2>},
    {"founder_dies_before_the_others_are_in", founder_dies_before_the_others_are_in, plain<3>},
    {"founder_comes_back_with_nothing", founder_comes_back_with_nothing, plain<3>},
    {"forced_minority_then_heal", forced_minority_then_heal, plain<5>},
    {"forced_with_a_tail", forced_with_a_tail, plain<3>},
    {"reformed_with_a_tail", reformed_with_a_tail, plain<3>},
    {"cut_view_leaves_the_file", cut_view_leaves_the_file, plain<4>},
    {"newcomer_outlives_its_group", newcomer_outlives_its_group, thin_wires<4>},
    {"leaver_knows_what_another_lacks", leaver_knows_what_another_lacks, plain<5>},
    {"successor_remembers_its_seat", successor_remembers_its_seat, plain<3>},
    {"removed_one_remembers_what_it_held", removed_one_remembers_what_it_held, plain<2>},
    {"any_majority_of_keepers", any_majority_of_keepers, three_or_five},
    {"shrunken_view_is_not_backed", shrunken_view_is_not_backed, plain<5>},
    {"founder_is_cut_off_after_promises", founder_is_cut_off_after_promises, plain<3>},
    {"longer_file_of_a_lower_era", longer_file_of_a_lower_era, plain<3>},
    {"last_change_of_keepers_is_on_one_disk", last_change_of_keepers_is_on_one_disk, plain<3>},
    {"new_keeper_has_nothing_yet", new_keeper_has_nothing_yet, plain<2>},
    {"arbitrator_outweighs_the_data", arbitrator_outweighs_the_data, plain<2>},
    {"leavers_wait_for_the_keepers", leavers_wait_for_the_keepers, plain<3>},
    {"last_of_three_leaves_at_once", last_of_three_leaves_at_once, plain<3>},
    {"only_keeper_leaves_beside_a_newcomer", only_keeper_leaves_beside_a_newcomer, plain<2>},
    {"restart_far_behind_the_files", restart_far_behind_the_files, small_windows<3>},
    {"heavy_keeper_returns_light", heavy_keeper_returns_light, plain<3>},
    {"views_leave_the_window", views_leave_the_window, tiny_windows<3>},
    {"removed_before_it_is_stored", removed_before_it_is_stored, plain<3>},
    {"leader_waits_for_the_disks", leader_waits_for_the_disks, plain<3>},
    {"policy_is_on_too_few_disks", policy_is_on_too_few_disks, plain<5>},
    {"arbitrator_alone_stores_nothing", arbitrator_alone_stores_nothing, plain<2>},
    {"last_with_data_leaves_a_heavy_arbitrator", last_with_data_leaves_a_heavy_arbitrator, plain<2>},
    {"fence_passes_the_leaders_unstored_messages", fence_passes_the_leaders_unstored_messages, plain<3>},
    {"spare_keeper_gets_batches", spare_keeper_gets_batches, in_batches},
    {"spare_writer_syncs_later", spare_writer_syncs_later, in_batches},
    {"listener_hears_with_the_next_order", listener_hears_with_the_next_order, on_one_switch},
    {"order_waits_for_the_sync_before", order_waits_for_the_sync_before, on_one_switch},
    {"needed_keeper_is_to_be_evicted", needed_keeper_is_to_be_evicted, plain<2>},
    {"arbitrator_joins_before_what_it_had", arbitrator_joins_before_what_it_had, plain<3>},
    {"fence_outlives_its_seat", fence_outlives_its_seat, plain<3>},
    {"donor_loses_its_seat", donor_loses_its_seat, little_credit<4>},
    {"seat_of_an_earlier_history", seat_of_an_earlier_history, plain<2>},
    {"only_a_member_without_a_file_knows", only_a_member_without_a_file_knows, plain<2>},
    {"founders_tail_is_read_from_its_file", founders_tail_is_read_from_its_file, small_windows<3>},
    {"all_evict_themselves", all_evict_themselves, plain<3>},
    {"overruled_keepers_know_it", overruled_keepers_know_it, plain<3>},
    {"dropped_keeper_counts_again", dropped_keeper_counts_again, plain<3>},
    {"ban_is_decided_in_a_lost_file", ban_is_decided_in_a_lost_file, plain<4>},
    {"lifted_ban_is_only_in_history_files", lifted_ban_is_only_in_history_files, plain<3>},
    {"joiner_files_what_is_never_stored", joiner_files_what_is_never_stored, little_credit<2>},
    {"only_copy_beside_an_arbitrator_is_damaged", only_copy_beside_an_arbitrator_is_damaged, plain<3>},
    {"only_an_arbitrators_file_has_marks", only_an_arbitrators_file_has_marks, plain<3>},
    {"founder_dies_with_its_first_view_on_file", founder_dies_with_its_first_view_on_file, plain<2>},
    {"few_files_are_lost", few_files_are_lost, three_or_five},
    {"most_files_are_lost", most_files_are_lost, plain<3>},
    {"founder_has_less_than_one_outside", founder_has_less_than_one_outside, plain<2>},
    {"forced_while_they_wait", forced_while_they_wait, plain<3>},
    {"living_founder_is_replaced", living_founder_is_replaced, plain<4>},
    {"departed_has_most", departed_has_most, plain<5>},
    {"departed_has_no_more", departed_has_no_more, plain<3>},
    {"departed_lives", departed_lives, plain<3>},
    {"last_one_had_least", last_one_had_least, plain<3>},
    {"weightless_has_most", weightless_has_most, plain<3>},
    {"outsider_founds_out_of_reach", outsider_founds_out_of_reach, plain<3>},
    {"living_founder_dies_with_less", living_founder_dies_with_less, plain<3>},
    {"position_is_not_known", position_is_not_known, plain<3>},
    {"only_member_has_no_position", only_member_has_no_position, plain<2>},
    {"departed_is_given_up", departed_is_given_up, plain<3>},
    {"data_beyond_a_fork_count", data_beyond_a_fork_count, plain<3>},
    {"founder_falls_back_behind_a_fork", founder_falls_back_behind_a_fork, plain<3>},
    {"founder_is_back_with_a_copy", founder_is_back_with_a_copy, plain<3>},
    {"leaver_alone_has_the_data", leaver_alone_has_the_data, plain<3>},
    {"arbitrator_is_first_to_deliver", arbitrator_is_first_to_deliver, plain<6>},
    {"newcomer_lacks_what_comes_before_a_giant", newcomer_lacks_what_comes_before_a_giant, tiny_windows<3>},
    {"voter_does_not_know_the_candidate", voter_does_not_know_the_candidate, plain<4>},
    {"arbitrator_lags_behind_a_new_leader", arbitrator_lags_behind_a_new_leader, plain<4>},
    {"arbitrator_begins_after_what_one_lacks", arbitrator_begins_after_what_one_lacks, plain<3>},
    {"consent_outlives_its_epoch", consent_outlives_its_epoch, plain<3>},
    {"leaver_dies_with_its_broadcasts", leaver_dies_with_its_broadcasts, little_credit<3>},
    {"removed_one_is_still_needed", removed_one_is_still_needed, plain<6>},
    {"one_of_two_restarts_often", one_of_two_restarts_often, plain<3>},
    {"observer_counts_late_holdings", observer_counts_late_holdings, plain<3>},
    {"admission_is_lost", admission_is_lost, plain<4>},
    {"removal_is_lost", removal_is_lost, plain<7>},
    {"one_behind_meets_a_newcomer", one_behind_meets_a_newcomer, plain<4>},
    {"removed_one_reads_its_tickets", removed_one_reads_its_tickets, plain<4>},
    {"broadcast_of_the_removed_one", broadcast_of_the_removed_one, plain<4>},
    {"name_returns_without_proof", name_returns_without_proof, plain<4>},
    {"successor_is_taken_in_at_once", successor_is_taken_in_at_once, plain<3>},
    {"observers_do_not_lead", observers_do_not_lead, plain<5>},
    {"leader_leaves_before_its_heir_counts", leader_leaves_before_its_heir_counts, plain<2>},
    {"leave_with_last_frame_late", leave_with_last_frame_late, plain<2>},
    {"left_alone_with_a_slow_disk", left_alone_with_a_slow_disk, plain<2>},
    {"leader_with_a_slow_disk", leader_with_a_slow_disk, plain<4>},
    {"leave_beside_a_hung_disk", leave_beside_a_hung_disk, plain<4>},
    {"two_leave_at_once", two_leave_at_once, plain<4>},
    {"all_leave_at_once", all_leave_at_once, plain<5>},
    {"leaver_is_let_go_by_the_next_leader", leaver_is_let_go_by_the_next_leader, plain<4>},
    {"leave_and_join_within_a_second", leave_and_join_within_a_second, plain<3>},
    {"leaver_outlives_a_member", leaver_outlives_a_member, plain<3>},
    {"arbitrator_waits_for_the_data", arbitrator_waits_for_the_data, plain<3>},
    {"arbitrator_keeps_what_is_undecided", arbitrator_keeps_what_is_undecided, plain<3>},
    {"arbitrator_hands_over_to_who_has_it", arbitrator_hands_over_to_who_has_it, plain<3>},
    {"arbitrator_meets_a_forced_history", arbitrator_meets_a_forced_history, plain<3>},
    {"arbitrator_keeps_what_a_newcomer_lacks", arbitrator_keeps_what_a_newcomer_lacks, plain<3>},
    {"arbitrator_is_ahead_of_who_is_forced", arbitrator_is_ahead_of_who_is_forced, plain<3>},
    {"arbitrator_comes_late", arbitrator_comes_late, small_windows<2>},
    {"arbitrator_in_a_tiny_window", arbitrator_in_a_tiny_window, small_windows<3>},
    {"join_leave_and_evict_at_once", join_leave_and_evict_at_once, plain<4>},
    {"clone_begins_its_own_group", clone_begins_its_own_group, plain<3>},
    {"stop_beside_a_frozen_one", stop_beside_a_frozen_one, three_to_six},
    {"weight_rests_on_a_frozen_one", weight_rests_on_a_frozen_one, plain<3>},
    {"large_payloads_beside_a_frozen_one", large_payloads_beside_a_frozen_one, tiny_windows<3>},

    {"copy_meets_the_original", copy_meets_the_original, plain<4>},
    {"leaver_waits_for_who_catches_up", leaver_waits_for_who_catches_up, plain<3>},
    {"weighted_seat_is_given_up", weighted_seat_is_given_up, small_windows<2>},
    {"joiner_brings_what_one_lacks", joiner_brings_what_one_lacks, thin_wires_and_windows<3>},
    {"newcomer_has_what_one_lacks", newcomer_has_what_one_lacks, tiny_windows<4>},
    {"newcomer_leads_one_that_lags", newcomer_leads_one_that_lags, small_windows<4>},
    {"echo_from_a_later_view", echo_from_a_later_view, plain<6>},
    {"return_meets_removal", return_meets_removal, plain<3>},
    {"fence_under_handover", fence_under_handover, plain<5>},
    {"leadership_is_transferred", leadership_is_transferred, three_or_five},
    {"transfers_meet_faults", transfers_meet_faults, three_or_five},
    {"read_lease_holder_freezes", read_lease_holder_freezes, three_or_five},
    {"read_lease_outlives_its_leader", read_lease_outlives_its_leader, plain<5>},
    {"read_lease_meets_a_handover", read_lease_meets_a_handover, three_or_five},
    {"read_lease_meets_a_view", read_lease_meets_a_view, three_or_five},
    {"still_clock_outlasts_a_lease", still_clock_outlasts_a_lease, three_or_five},
    {"still_clock_at_a_member_that_trusts_none", still_clock_at_a_member_that_trusts_none, three_or_five},
    {"still_clock_at_the_leader_of_one_that_trusts_none", still_clock_at_the_leader_of_one_that_trusts_none,
     plain<5>},
    {"still_clocks_miss_a_new_era", still_clocks_miss_a_new_era, plain<5>},
    {"leader_is_deaf", leader_is_deaf, plain<3>},
    {"fence_storm", fence_storm, plain<4>},
    {"frozen_with_a_tiny_window", frozen_with_a_tiny_window, small_windows<3>},
    {"demotion_meets_removal", demotion_meets_removal, small_windows<5>},
    {"slow_application_is_cut_off", slow_application_is_cut_off, small_windows<3>},
    {"weight_for_one_far_behind", weight_for_one_far_behind, one_fills_a_window<2>},
    {"weight_beyond_what_is_kept", weight_beyond_what_is_kept, small_windows<3>},
    {"weight_over_a_thin_link", weight_over_a_thin_link, hair_thin_wires<2>},
    {"newcomer_applies_before_it_counts", newcomer_applies_before_it_counts, little_backlog<3>},
    {"slow_one_counts_again", slow_one_counts_again, little_backlog<3>},
    {"slow_one_has_time_to_catch_up", slow_one_has_time_to_catch_up, strict_backlog<3>},
    {"fences_over_a_long_way", fences_over_a_long_way, long_ways<3>},
    {"fences_while_others_elect", fences_while_others_elect, plain<3>},
    {"tail_from_two_epochs_ago", tail_from_two_epochs_ago, little_credit<5>},
    {"newer_state_beside_an_old_file", newer_state_beside_an_old_file, plain<5>},
    {"heavy_one_comes_back_with_less", heavy_one_comes_back_with_less, plain<2>},
    {"member_with_most_is_out_of_reach", member_with_most_is_out_of_reach, plain<3>},
    {"founder_dies_as_it_founds", founder_dies_as_it_founds, plain<3>},
    {"founder_goes_back_to_a_branch", founder_goes_back_to_a_branch, plain<2>},
    {"backup_from_a_branch_that_was_left", backup_from_a_branch_that_was_left, plain<2>},
    {"nobody_can_found", nobody_can_found, plain<3>},
    {"founder_with_a_pending_view_holds_back", founder_with_a_pending_view_holds_back, plain<4>},
    {"removed_one_is_first_to_deliver", removed_one_is_first_to_deliver, plain<4>},
    {"weight_goes_with_a_leaver", weight_goes_with_a_leaver, little_credit<2>},
    {"eviction_of_an_old_seat", eviction_of_an_old_seat, plain<3>},
    {"lighter_half_freezes", lighter_half_freezes, small_windows<3>},
    {"cut_over_loses_its_leader", cut_over_loses_its_leader, plain<3>},
    {"all_die_around_the_activation", all_die_around_the_activation, plain<3>},
    {"living_founder_keeps_the_policy", living_founder_keeps_the_policy, plain<3>},
    {"lost_before_it_proved", lost_before_it_proved, plain<3>},
    {"joiner_waits_for_the_policy", joiner_waits_for_the_policy, plain<4>},
    {"proofs_of_a_trial_do_not_count", proofs_of_a_trial_do_not_count, plain<3>},
    {"shorter_leases_meet_a_removal", shorter_leases_meet_a_removal, plain<3>},
    {"middle_dies_with_the_news", middle_dies_with_the_news, plain<3>},
    {"middle_dies_with_a_payload", middle_dies_with_a_payload, plain<4>},
    {"large_payload_around_a_dead_link", large_payload_around_a_dead_link, small_chunks<3>},
    {"middle_is_greedy", middle_is_greedy, little_credit<3>},
    {"one_refuses_another", one_refuses_another, plain<4>},
    {"certificate_ends", certificate_ends, plain<4>},
    {"joiner_behind_a_large_payload", joiner_behind_a_large_payload, many_wait_behind_chunks<3>},
    {"joiner_behind_a_window_that_moves", joiner_behind_a_window_that_moves, narrow_everything<3>},
    {"forwarder_is_killed", forwarder_is_killed, across_a_line<7>},
    {"forwarder_freezes", forwarder_freezes, across_a_line<7>},
    {"forwarder_falls_behind", forwarder_falls_behind, across_a_line<7>},
    {"forwarders_share_the_senders", forwarders_share_the_senders, across_a_line<7>},
    {"burst_crosses_a_thin_line_once", burst_crosses_a_thin_line_once, across_a_line<7>},
    {"far_members_set_the_pace", far_members_set_the_pace, across_a_line<7>},
    {"quorum_needs_a_thin_line", quorum_needs_a_thin_line, across_a_line<2>},
    {"leader_forwards_in_its_segment", leader_forwards_in_its_segment, across_a_line<7>},
    {"far_writer_waits_for_no_batch", far_writer_waits_for_no_batch, batches_across_a_line<7>},
    {"listeners_hear_of_commits_in_batches", listeners_hear_of_commits_in_batches, batches_across_a_line<6>},
    {"large_payload_waits_for_no_thin_line", large_payload_waits_for_no_thin_line, chunks_across_a_line},
    {"joiner_fetches_in_its_segment", joiner_fetches_in_its_segment, across_a_line<7>},
    {"arbitrator_behind_a_thin_line", arbitrator_behind_a_thin_line, across_a_line<3>},
    {"leader_moves_to_a_far_writer", leader_moves_to_a_far_writer, across_a_line<7>},
    {"stored_entries_outrank_a_tail", stored_entries_outrank_a_tail, plain<3>},
    {"tail_outranks_a_part_of_the_padding", tail_outranks_a_part_of_the_padding, plain<3>},
    {"joiner_stops_within_the_padding", joiner_stops_within_the_padding, plain<3>},
    {"removed_sender_is_not_denied_early", removed_sender_is_not_denied_early, plain<3>},
    {"sender_that_holds_its_removal_is_not_denied_early", sender_that_holds_its_removal_is_not_denied_early,
     plain<4>},
    {"followers_acknowledge_once", followers_acknowledge_once, plain<3>},
};

}  // namespace

const std::vector<scenario>& scenarios() {
  static const std::vector<scenario> list(std::begin(all), std::end(all));
  return list;
}

}  // namespace hauberk::simulator::directed
