// Whether an address among a node's peers is that node's own: option files are the same at all nodes, mostly.
#pragma once

#include <string>
#include <vector>

#include "api/options/values.hpp"

namespace hauberk::tool {

/// Every address that `peer`, host:port, stands for is one at which the node of these options listens.
[[nodiscard]] bool is_own_address(const config::values& node, const std::string& peer);
/// As `is_own_address`, but `node.address` does not count by itself.
[[nodiscard]] bool listens_at(const config::values& node, const std::string& peer);

/// The IP addresses with the port that host:port stands for, as keys to compare. None for an unknown name.
[[nodiscard]] std::vector<std::string> endpoints_of(const std::string& address);

}  // namespace hauberk::tool
