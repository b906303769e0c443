// What oracles and faults see of a running node beyond its public interface. They look from outside of its
// threads, so they take no lock.
#pragma once

#include "hauberk/stream.hpp"
#include "replica/replica.hpp"
#include "simulator/nodes/system/machine.hpp"

namespace hauberk::simulator::nodes {

/// Null while it is down, only asks for a copy, or is out of its group.
[[nodiscard]] const replica::replica* replica_of(const machine& one);
/// Of its history file, if it has a replica.
[[nodiscard]] replica::file_state history_of(const machine& one);
/// For a stream that brings a copy of the state.
[[nodiscard]] position_t position_of_copy(const stream& one);

}  // namespace hauberk::simulator::nodes
