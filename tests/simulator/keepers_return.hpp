// The end of a run of a durable group: some machines stay away for ever, and any quorum of keepers has to go
// on.
#pragma once

#include "simulator/operator.hpp"
#include "simulator/profile.hpp"
#include "simulator/simulation.hpp"

namespace hauberk::simulator {

/// Returns once the group is primary. False at once if nothing is promised of this run but safety.
[[nodiscard]] bool await_keepers(simulation& group, const profile& drawn, operator_in_charge& staff);

}  // namespace hauberk::simulator
