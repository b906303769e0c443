// States that a good set of seeds must reach now and then. A simulator that never loses a primary proves
// nothing about coming back: the summary prints how often each of these was seen, and a run of enough seeds
// that misses one fails.
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace hauberk::simulator {

enum class state : std::size_t {
  election_won,
  view_by_join,
  view_by_leave,
  view_by_death,
  weight_given,
  weight_taken,
  joiner_lost,
  primary_lost,
  primary_resumed,
  same_process_rejoined,
  ticket_committed,
  ticket_never,
  ticket_unknown,
  own_delivery,
  fetched_payload,
  donor_replaced,
  window_left_behind,
  chunked_payload,
  chunks_resumed,
  handover_sent,
  half_quorum_by_death,
  tail_cut,
  vote_denied,
  proof_of_death,
  join_refused,
  state_transfer_needed,
  window_full,
  not_primary,
  fence_answered,
  left_alone,
  evidence_of_death,
  frozen_past_suspicion,
  link_replaced,
  crash_between_effects,
  group_of_one,
  codec_round_trip,
  frame_relayed,
  payload_relayed,
  pair_cut_for_ever,
  torn_file,
  blackout,
  reformed,
  reformed_by_the_living,
  reformed_behind,
  cut_in_frame,
  hostile_message,
  hostile_refused,
  forced,
  forced_beside_a_primary,
  force_refused,
  change_made,
  change_refused,
  observer,
  heavy_member,
  arbitrator_leads,
  application_awaited,
  handed_over_for_speed,
  evicted,
  evicted_unheard,
  banned_refused,
  ban_lifted,
  protocol_raised,
  protocol_lowered,
  policy_activated,
  policy_tried,
  policy_refused,
  policy_late,
  policy_superseded,
  policy_lost_member,
  policy_decided_by_another,
  policy_dropped,
  policy_misses,
  policy_returns_old,
  joiner_put_off,
  certificate_refused,
  retimed,
  retuned,
  stopped_beside_silence,
  file_lost,
  fence_leased,
  history_brought,
  history_filled,
  own_history,
  own_history_confirmed,
  disk_stuck,
  write_lost,
  sent_in_batches,
  delivered_in_batches,
  calm,
  // Only with `--durable`.
  refounded,
  file_copied,
  brought_kept,
  cut_between_writes,
  keeper_failed,
  history_damaged,
  lost_saved,
  keepers_absent,
  written_ahead,
  written_ahead_cut,
  padding_cut,
  count_
};

inline constexpr std::array<std::string_view, static_cast<std::size_t>(state::count_)> state_names = {
    "election won",
    "view by join",
    "view by leave",
    "view by death",
    "weight given after catch-up",
    "weight taken of a laggard",
    "lost while catching up",
    "primary lost",
    "primary resumed",
    "removed process rejoined",
    "ticket told committed",
    "ticket told never",
    "ticket told unknown",
    "own broadcast delivered",
    "payload fetched",
    "donor replaced by another",
    "donor's window has moved on",
    "payload in chunks",
    "chunks resumed in the middle",
    "handover",
    "half a quorum with proven death",
    "divergent tail cut",
    "vote denied",
    "join with proof of death",
    "join refused",
    "state transfer needed",
    "send window full",
    "broadcast refused, not primary",
    "fence answered",
    "farewell after leave",
    "evidence of death",
    "frozen longer than suspicion",
    "link replaced",
    "crash between two effects",
    "group of one",
    "message through the codec",
    "frame relayed",
    "payload relayed to the leader",
    "pair cut for ever",
    "state file torn",
    "a quorum or all crash at once",
    "group re-formed",
    "re-formed by a living member",
    "re-formed behind what was delivered",
    "connection cut in a frame",
    "hostile message sent",
    "hostile message refused",
    "forced primary",
    "forced beside a living primary",
    "force refused",
    "change of the membership made",
    "change of the membership refused",
    "observer in a view",
    "weight above one",
    "arbitrator leads",
    "broadcasts wait for an application",
    "handed over to do better",
    "evicted with consent",
    "evicted by a lease that ran out",
    "banned name refused",
    "ban lifted",
    "protocol version raised",
    "protocol version lowered",
    "policy activated",
    "policy tried, and all can",
    "policy refused by a member",
    "policy not proved in time",
    "policy made from an older one",
    "policy ended by a loss",
    "policy decided by another leader",
    "policy dropped with its history",
    "no link for want of a policy",
    "started with an older policy",
    "joiner waits for a policy",
    "certificate refused",
    "timing followed a policy",
    "tuned while it runs",
    "stopped beside a silent one",
    "state file lost with a crash of all",
    "fence answered by a lease",
    "caught up from a history file",
    "history file brought what it lacks",
    "founder brought what its own file has",
    "joiner brought what its own file has",
    "state file written for long",
    "died while its state file was written",
    "sent in batches",
    "delivered in batches",
    "calm",
    "re-formed from keepers",
    "file copied to the founder",
    "a keeper's file takes what is brought",
    "power cut between two writes",
    "history file failed",
    "history file damaged",
    "acknowledged messages set aside",
    "going on without some keepers",
    "written ahead",
    "tail cut for a padding",
    "padding cut for a founder's tail",
};

/// So many seeds of a minute, a piece of the night, reach every state; and so many, which is what CI runs,
/// all but the rare ones: 600 seeds may reach each of these fewer than ten times.
inline constexpr std::uint64_t seeds_for_all = 10000, seeds_for_most = 600;
inline constexpr std::array rare_states{
    state::torn_file,        state::evicted_unheard, state::banned_refused,   state::forced_beside_a_primary,
    state::forced,           state::force_refused,   state::arbitrator_leads, state::reformed_by_the_living,
    state::ticket_committed, state::padding_cut,     state::lost_saved};

/// How often each state was reached, in one run or in many.
class sometimes {
 public:
  void reach(state what, std::uint64_t times = 1) { counts_[static_cast<std::size_t>(what)] += times; }
  [[nodiscard]] std::uint64_t of(state what) const { return counts_[static_cast<std::size_t>(what)]; }
  void add(const sometimes& other) {
    for (std::size_t i = 0; i < counts_.size(); ++i) counts_[i] += other.counts_[i];
  }
  [[nodiscard]] const auto& counts() const { return counts_; }
  /// What was never reached although so many seeds always do, for a person; empty = nothing.
  [[nodiscard]] std::string missed_by(std::uint64_t seeds, bool is_durable = false) const {
    std::string names;
    constexpr auto durable = static_cast<std::size_t>(state::refounded);
    for (std::size_t i = is_durable ? durable : 0; i < (is_durable ? counts_.size() : durable); ++i) {
      const bool is_rare = std::ranges::find(rare_states, static_cast<state>(i)) != rare_states.end();
      if (counts_[i] != 0 || seeds < (is_rare ? seeds_for_all : seeds_for_most)) continue;
      names += (names.empty() ? "" : ", ") + std::string(state_names[i]);
    }
    return names;
  }

 private:
  std::array<std::uint64_t, static_cast<std::size_t>(state::count_)> counts_{};
};

}  // namespace hauberk::simulator
