// Timeouts that are edited server by server, as Galera's users do (`settings::follows_timing`). They are the
// same at all members, so a node joins with the group's. Then it proposes its own if they were edited since
// its last start; else the log says how to put them in force. For the strand only.
#pragma once

#include <string>

#include "engine/calls/changes.hpp"
#include "engine/strand.hpp"

namespace hauberk::engine {

class timing_proposal : engine_part {
 public:
  timing_proposal(strand& strand, changes& changes)
      : engine_part(strand),
        changes_(changes),
        due_(settings_.follows_timing ? base::time_point() : base::never) {}

  /// In each run. `is_edited`: see `policy_steps::is_timing_edited`.
  void ask(bool is_edited);
  [[nodiscard]] base::time_point next_deadline() const { return due_ > strand_.now ? due_ : base::never; }

 private:
  void hear(const result<std::string>& answer);
  [[nodiscard]] std::string statement() const;

  changes& changes_;

  int tries_ = 0;
  base::time_point due_;  // never while it is settled or on its way
};

}  // namespace hauberk::engine
