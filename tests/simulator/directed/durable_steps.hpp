// Steps that scenarios with durable groups share.
#pragma once

#include <vector>

#include "replica/write_ahead.hpp"
#include "simulator/directed/stage.hpp"

namespace hauberk::simulator::directed {

using machine_list = std::vector<machine_index>;

void configure_durable(stage& s);
void await_keepers(stage& s, std::size_t count);
/// Returns the machines, in an order that the seed draws.
machine_list form_durable(stage& s);
void cut_power(stage& s, const machine_list& all);
void bring_back(stage& s, const machine_list& all);
void demand_primary(stage& s, const machine_list& all);
void write(stage& s, machine_index at, std::size_t count, std::size_t bytes = 16);
void remove_by_crash(stage& s, machine_index which, machine_index seen_by);
/// The first of these that has begun a history which nobody has delivered yet.
machine_index await_founder(stage& s, const machine_list& among);

}  // namespace hauberk::simulator::directed
