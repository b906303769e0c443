// Whether an address among a node's peers is that node's own: option files are the same at all nodes, mostly.
#pragma once

#include <string>

#include "api/options/values.hpp"

namespace hauberk::tool {

/// Every address that `peer`, host:port, stands for is one at which the node of these options listens.
[[nodiscard]] bool is_own_address(const config::values& node, const std::string& peer);

}  // namespace hauberk::tool
