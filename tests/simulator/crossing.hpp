// The oracle for the bytes between segments.
#pragma once

#include "simulator/simulation.hpp"
#include "simulator/workload.hpp"

namespace hauberk::simulator {

/// In a calm group whose members all reach each other, a payload crosses to each other segment once, and is
/// passed on to all other members there. Throws a `violation` otherwise.
void judge_crossing(simulation& group, workload& load);

}  // namespace hauberk::simulator
