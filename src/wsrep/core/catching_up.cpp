#include "wsrep/core/catching_up.hpp"

#include <algorithm>

namespace hauberk::wsrep {

void catching_up::resync(bool is_behind) {
  if (common_.change(&server_life::resync, is_behind)) begin();
}

// It has nearly caught up if it has applied all that was committed a short time ago, or if few positions have
// come while it applied the earlier ones.
bool catching_up::judge(const effect::look& asked, const progress& seen) {
  constexpr std::chrono::milliseconds near_time(250);
  constexpr position_t near_positions = 16;
  if (!common_.life().may_sync()) return true;  // who ends the obstacle begins again
  const position_t lag = seen.committed - std::min(seen.committed, seen.applied);
  const bool is_reached = asked.goal != 0 && seen.applied >= asked.goal;
  if (is_sound_ &&
      (lag == 0 || (is_reached && (lag <= near_positions || seen.now < asked.since + near_time)))) {
    common_.change(&server_life::sync);
    common_.add(effect::order::tell_synced);
    return true;
  }
  next_ = {std::max<position_t>(seen.committed, 1), seen.now};
  look_if_due();
  return false;
}

void catching_up::note_read(position_t last, bool is_sound) {
  last_ = last;
  is_sound_ = is_sound;
  look_if_due();
}

void catching_up::look_if_due() {
  if (!next_ || !is_sound_ || last_ < next_->goal) return;
  common_.add(*next_);
  next_.reset();
}

// A server that the others have removed learns so only behind all that it missed until then.
local_state shown_state(const server_life& life, bool steps_back, std::uint64_t waiting) {
  constexpr std::uint64_t few = 100;
  const bool is_behind = steps_back || (life.is(quorum::hiccup) && waiting > few);
  return life.state() == local_state::synced && is_behind ? local_state::joined : life.state();
}

}  // namespace hauberk::wsrep
