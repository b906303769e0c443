// Members that read much, and a judge of their leases.
#pragma once

#include <vector>

#include "simulator/profile.hpp"
#include "simulator/simulation.hpp"

namespace hauberk::simulator {

/// Every lease must cover all that was delivered anywhere: also that of a paused process, whose callers may
/// run.
void judge_leases(simulation& group);

class readers {
 public:
  readers(simulation& group, const profile& drawn);

  /// From now on the members ask for fences, and each step is judged.
  void start();
  void stop() { is_on_ = false; }

 private:
  void turn(machine_index which);

  simulation& group_;
  const profile& drawn_;
  std::vector<base::random> chances_;
  bool is_on_ = false;
};

}  // namespace hauberk::simulator
