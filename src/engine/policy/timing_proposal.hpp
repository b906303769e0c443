// Timeouts that are edited server by server, as Galera's users do (`settings::follows_timing`). They are the
// same at all members, so a node joins with the group's. Then it proposes its own if they were edited since
// its last start; else the log says how to put them in force. For the strand only.
#pragma once

#include <string>

#include "engine/calls/changes.hpp"
#include "engine/settings.hpp"
#include "engine/strand.hpp"

namespace hauberk::engine {

class timing_proposal {
 public:
  timing_proposal(const settings& settings, strand& strand, changes& changes)
      : settings_(settings), strand_(strand), changes_(changes), is_open_(settings.follows_timing) {}

  /// In each run. `is_edited`: see `policy_steps::is_timing_edited`.
  void ask(bool is_edited);
  [[nodiscard]] base::time_point next_deadline() const {
    return is_open_ && due_ > strand_.now ? due_ : base::never;
  }

 private:
  void hear(const result<std::string>& answer);
  [[nodiscard]] std::string statement() const;

  const settings& settings_;
  strand& strand_;
  changes& changes_;

  bool is_open_;  // neither settled nor on its way
  int tries_ = 0;
  base::time_point due_{};
};

}  // namespace hauberk::engine
