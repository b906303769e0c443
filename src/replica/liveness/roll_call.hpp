// As leader: the question whether the members are alive that a wanted view needs (PROTOCOL 19). They answer a
// beat.
#pragma once

#include <cstdint>

#include "replica/liveness/heartbeats.hpp"
#include "replica/state/member_state.hpp"

namespace hauberk::replica {

class roll_call {
 public:
  roll_call(const member_state& my, heartbeats& heartbeats) : my_(my), heartbeats_(heartbeats) {}

  /// A quorum of `next` has answered a beat that was sent since that view was wanted. Asks, if it has not.
  [[nodiscard]] bool is_answered(const view& next);
  /// Once in a flush. An old answer says little, so it is forgotten if nobody has asked since the last time;
  /// unless the log is being drained for the view.
  void age(bool is_draining);
  void forget() { call_ = {}; }

 private:
  const member_state& my_;
  heartbeats& heartbeats_;

  struct call {
    std::uint64_t beat = 0;  ///< echo this or a later one; 0 = nobody was asked
    time_point at{};
    bool is_wanted = false;
  } call_;
};

}  // namespace hauberk::replica
