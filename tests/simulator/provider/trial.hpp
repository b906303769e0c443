// One seed: draws a cluster, its clients and its faults, lets them end, and demands that all servers come
// back by themselves with the same data.
#pragma once

#include <cstdint>
#include <string>

#include "simulator/provider/site.hpp"

namespace hauberk::simulator::provider {

enum class trial_kind : std::uint8_t {
  usual,
  no_replay,    ///< no server recovers from its history file
  durable,      ///< with `pc.durable=yes`
  sound_disks,  ///< the same, and no history file is damaged
};

struct trial_result {
  std::string violation;  ///< empty: all promises were kept
  moment_counts reached{};
  std::uint64_t hash = 0;
};

[[nodiscard]] trial_result run_trial(std::uint64_t seed, trial_kind kind, const world::listener& trace = {});

}  // namespace hauberk::simulator::provider
