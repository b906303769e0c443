// Which of a node's configured peers are not among the members of its group.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "api/options/values.hpp"
#include "tool/client/request.hpp"

namespace hauberk::tool {

struct absent_peers {
  std::vector<std::string> addresses;  ///< no member is known by one of these
  /// So many of them are absent. The others may be further addresses of members with data.
  std::size_t count = 0;
};

/// `said` is the answer of the member at `asked`, which is empty for the node itself. It resolves names only
/// if their text leaves a doubt, and connects to nobody.
[[nodiscard]] absent_peers find_absent_peers(const config::values& node, const std::string& asked,
                                             const answer& said);

}  // namespace hauberk::tool
