// One seed: draws a cluster, its clients and its faults, lets them end, and demands that all nodes come back
// with the same data. A broken promise is thrown as a `violation`.
#pragma once

#include <cstdint>

#include "simulator/nodes/cluster.hpp"

namespace hauberk::simulator::nodes {

struct run_order {
  std::uint64_t seed = 1;
  bool is_durable = false;    ///< `pc.durable=yes`
  bool has_operator = false;  ///< who stops nodes and meddles with them, in the place of other faults
};

void run_mariadb(world& time, const run_order& order, moment_counts& reached);
void run_service(world& time, const run_order& order, moment_counts& reached);

}  // namespace hauberk::simulator::nodes
