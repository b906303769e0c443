// The end of a run of a durable group: some machines stay away for ever, and any quorum of keepers has to go
// on.
#pragma once

#include "simulator/operator.hpp"
#include "simulator/profile.hpp"
#include "simulator/simulation.hpp"

namespace hauberk::simulator {

/// Returns once the group is primary. False at once if nothing is promised of this run but safety.
[[nodiscard]] bool await_keepers(simulation& group, const profile& drawn, operator_in_charge& staff);

/// Stored entries are in no file and at no application any more, and only the bad disk and the arbitrator
/// have anything behind them. So these two have stored them alone, and the arbitrator's ring has wrapped.
[[nodiscard]] bool is_only_copy_damaged(simulation& group, machine_index bad_disk, machine_index arbitrator);

}  // namespace hauberk::simulator
