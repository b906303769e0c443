// A member's own round trip to a quorum, which shows without any clock that its leader was not replaced
// (LEASE 6).
#pragma once

#include <cstdint>

#include "replica/durable/storing.hpp"
#include "replica/liveness/heartbeats.hpp"
#include "replica/state/member_state.hpp"

namespace hauberk::replica {

class confirmation {
 public:
  confirmation(const member_state& my, heartbeats& heartbeats, const storing& storing)
      : my_(my), heartbeats_(heartbeats), storing_(storing) {}

  /// Begins a round, and returns its number. Later rounds have no lower ones.
  [[nodiscard]] std::uint64_t begin_round();
  /// When that round began, no later epoch than this member's had a leader, and no later era was promised.
  /// That is so only once this epoch has committed an entry.
  [[nodiscard]] bool is_confirmed(std::uint64_t round) const;

 private:
  [[nodiscard]] bool is_enough(const storing::peer_choice& echoes) const;
  [[nodiscard]] bool has_quorum(const view& of, const storing::peer_choice& echoes) const;

  const member_state& my_;
  heartbeats& heartbeats_;
  const storing& storing_;
};

}  // namespace hauberk::replica
