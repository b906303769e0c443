// Whether the weights and the timeouts of a running group fit its segments and its round trips.
#pragma once

#include <span>
#include <vector>

#include "engine/policy/policy.hpp"
#include "inspection/examine.hpp"
#include "mesh/messages.hpp"

namespace hauberk::tool {

/// Empty for a group in one segment whose timeouts fit.
[[nodiscard]] std::vector<tls::finding> examine_distances(std::span<const mesh::member_report> members,
                                                          const engine::group_timing& timing);

}  // namespace hauberk::tool
