// A pledge to the leader: to elect nobody else for a short while. The leader's lease on fences rests on it.
#pragma once

#include <cstdint>
#include <map>

#include "replica/state/member_state.hpp"

namespace hauberk::replica {

class election;
class heartbeats;

class pledges {
 public:
  pledges(member_state& my, election& election, heartbeats& heartbeats)
      : my_(my), election_(election), heartbeats_(heartbeats) {}

  /// For how long a pledge counts.
  [[nodiscard]] static duration span(duration suspect_timeout);

  void give(const peer& to, std::uint64_t number);
  /// Number of the newest one that `process` got; 0 = none.
  [[nodiscard]] std::uint64_t given_to(const uuid& process) const { return to_ == process ? number_ : 0; }
  [[nodiscard]] bool is_given_to_another(const uuid& than) const;
  [[nodiscard]] time_point until() const;

  /// A candidate that asks for a vote during the pledge is answered later.
  void answer_later(const seat_id& seat, const vote_request& asked);
  void answer_late_votes();
  [[nodiscard]] time_point next_deadline() const { return late_votes_.empty() ? base::never : until(); }

  /// The clock was read.
  void date();

 private:
  member_state& my_;
  election& election_;
  heartbeats& heartbeats_;

  uuid to_;
  std::uint64_t number_ = 0;
  time_point since_{};
  bool is_fresh_ = false;  ///< `since_` is when the beat was handled: the clock was read before that
  std::map<seat_id, vote_request> late_votes_;
};

}  // namespace hauberk::replica
