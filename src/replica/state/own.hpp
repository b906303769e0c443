// What a member remembers about itself. Each part has its own lifetime and is replaced as a whole when that
// ends, never cleared field by field. What it knows about others is in known.hpp.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <string>
#include <vector>

#include "base/queue.hpp"
#include "replica/replica.hpp"
#include "replica/state/known.hpp"
#include "replica/state/pool.hpp"

namespace hauberk::replica {

/// How far this member is in its log.
struct progress {
  progress() = default;
  explicit progress(position_t from)
      : held(from), commit_known(from), applied(from), delivered(from), stable(from), brought(from) {}

  position_t held = 0;          ///< entries and payloads up to here are here
  position_t commit_known = 0;  ///< committed in the group; may lie beyond `held`
  position_t applied = 0;       ///< commit was acted on up to here (views)
  position_t delivered = 0;
  position_t stable = 0;            ///< held by all weighted members, as far as I know myself
  position_t brought = 0;           ///< by my application, before it joined
  position_t retired = 0;           ///< up to here entries are stable and delivered: they may be trimmed
  std::uint64_t retired_bytes = 0;  ///< of those still in the log
};

/// The views that matter now.
struct known_views {
  view_ptr newest, committed, delivered;  ///< of my log; of these; and that the application saw
  position_t newest_at = 0, committed_at = 0, delivered_at = 0;
  time_point committed_since{};
  std::uint64_t shown = 0;  ///< number of the last committed view of members
};

/// What lives as long as one stay in the group: a seat never comes back.
struct seat_state {
  bool is_admitted = false;               ///< a committed view has it
  bool is_recorded = false;               ///< the state file names it
  bool has_consented = false;             ///< asked to leave, or agreed to go: no longer primary
  epoch_t consented_in = 0;               ///< the newest epoch in which it did; 0 = it did not
  bool consented_without_quorum = false;  ///< consented to be evicted when it was not primary any more
  bool is_removed = false;                ///< a committed view removed it, and it stays only to vote
  bool has_left = false;                  ///< a committed view removed it by its own wish or by an eviction
  bool is_evicted = false;                ///< by an eviction
  bool is_let_go = false;                 ///< enough others know it: they are in the next view

  // Its broadcasts.
  base::queue<base::buffer> sent;
  sequence_t sent_first = 1;
  std::uint64_t sent_bytes = 0;
  std::map<sequence_t, base::buffer> begun;  ///< before `sent_first`: a link is still given the rest of these
  sequence_t uncommitted_first = 1;
  std::uint64_t in_flight_bytes = 0;

  /// How many of them are not committed.
  [[nodiscard]] std::uint64_t in_flight() const { return sent_first + sent.size() - uncommitted_first; }
};

/// A change of the group's policy, as its leader brings it about.
struct policy_steps {
  std::deque<wanted_change> proposals;     ///< the oldest first
  std::map<seat_id, policy_proof> proofs;  ///< of what is prepared
  std::uint64_t collected_for = 0;         ///< what that view prepared was found to be committed …
  time_point collected_since{};            ///< … then
  tried_policy tried;
};

/// What lives as long as this member leads one epoch.
struct leadership {
  bool is_paused = false;            ///< the log is drained before a view
  std::deque<wanted_change> wanted;  ///< the oldest first, one view for each
  policy_steps policy;
  roll_call roll;
  std::deque<fence_round> rounds;
  std::deque<pledge_ask> asks;  ///< the newest last

  // An eviction.
  seat_id noticed;           ///< was told that it is about to be removed
  bool has_consent = false;  ///< and agreed
  time_point noticed_since{}, noticed_at{};

  // The member that is to lead next.
  seat_id heir;  ///< nil = nobody
  time_point heir_until{}, handed_over_at{};
  bool has_offered = false;  ///< this place, to somebody
  time_point badly_linked_since{}, measured_since{};
};

}  // namespace hauberk::replica
