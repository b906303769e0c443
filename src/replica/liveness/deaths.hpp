// Seats that are proven dead (PROTOCOL 7): a successor has their state file, or their process has taken a new
// seat. With them counted as dead, half of the weight is a quorum.
#pragma once

#include <vector>

#include "replica/state/member_state.hpp"

namespace hauberk::replica {

class deaths {
 public:
  deaths(const member_state& my, std::vector<seat_id>& dead) : my_(my), dead_(dead) {}

  /// True if that is news.
  bool prove(const seat_id& seat);
  /// The first entry of an epoch names these.
  void learn(const std::vector<seat_id>& seats);
  /// Only members count.
  void note_committed(const view& v);
  void forget_all() { dead_.clear(); }

 private:
  const member_state& my_;

  std::vector<seat_id>& dead_;
};

}  // namespace hauberk::replica
