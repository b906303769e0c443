#include "replica/liveness/roll_call.hpp"

#include <algorithm>
#include <utility>
#include <vector>

namespace hauberk::replica {

// A member that froze a moment ago is not suspected yet. A view that moves weight might need its vote, and
// could be neither committed nor taken back although a quorum is alive. So a quorum of the new view and one
// of the current view first answer a beat that was sent since the view was wanted (PROTOCOL 19). A member
// whose disk hangs does not count, since it could not vouch for the view. Nor does one that has fallen silent
// after its answer: the log may take long to drain.
bool roll_call::is_answered(const view& next) {
  const auto counts = [](const member& m) { return m.weight > 0; };
  const auto is_moved = [&](const member& m) {
    const member* before = my_.views.newest->find(m.seat);
    return m.weight != (before == nullptr ? 0 : before->weight);
  };
  const bool is_any_moved = std::ranges::any_of(next.left, counts) ||
                            std::ranges::any_of(next.evicted, counts) ||
                            std::ranges::any_of(next.members, is_moved);
  if (!is_any_moved) return true;
  std::vector<seat_id> who{my_.self};
  for (const auto& [process, p] : my_.peers) {
    const bool has_answered = call_.beat != 0 && p.echo >= call_.beat && my_.is_speaking(p);
    if (has_answered && !p.is_disk_slow) who.push_back({process, p.seat});
  }
  call_.is_wanted = true;
  if (is_quorum(*my_.views.newest, who, my_.epoch_dead) && is_quorum(next, who, my_.epoch_dead)) return true;
  if (call_.beat == 0 || my_.now >= call_.at + my_.settings.suspect_timeout) {
    call_ = {heartbeats_.ask_for_echoes(), my_.now, true};
  }
  return false;
}

void roll_call::age(bool is_draining) {
  if (!std::exchange(call_.is_wanted, false) && !is_draining) forget();
}

}  // namespace hauberk::replica
