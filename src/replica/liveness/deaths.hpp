// Seats that are proven dead (PROTOCOL 7): a successor has their state file, or their process has taken a new
// seat. With them counted as dead, half of the weight is a quorum.
#pragma once

#include <vector>

#include "replica/lookup.hpp"
#include "replica/state/member_state.hpp"

namespace hauberk::replica {

class deaths {
 public:
  deaths(const member_state& my, std::vector<seat_id>& dead) : my_(my), dead_(dead) {}

  /// True if that is news.
  bool prove(const seat_id& seat) {
    if (seat == my_.self || !my_.is_in_current_views(seat) || contains(dead_, seat)) return false;
    dead_.push_back(seat);
    return true;
  }
  /// Only members count.
  void note_committed(const view& v) {
    std::erase_if(dead_, [&](const seat_id& seat) { return v.find(seat) == nullptr; });
  }
  void forget_all() { dead_.clear(); }

 private:
  const member_state& my_;

  std::vector<seat_id>& dead_;
};

}  // namespace hauberk::replica
