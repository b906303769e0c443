#include "replica/liveness/deaths.hpp"

#include <algorithm>

namespace hauberk::replica {

bool deaths::prove(const seat_id& seat) {
  if (seat == my_.self || !my_.is_in_current_views(seat) || std::ranges::find(dead_, seat) != dead_.end())
    return false;
  dead_.push_back(seat);
  return true;
}

// What one member knows to be proven dead is so for all. A lease may rest on it, and the successor has told
// others.
void deaths::learn(const std::vector<seat_id>& seats) {
  for (const seat_id& seat : seats) prove(seat);
}

void deaths::note_committed(const view& v) {
  std::erase_if(dead_, [&](const seat_id& seat) { return v.find(seat) == nullptr; });
}

}  // namespace hauberk::replica
