// Compares the security settings of an option file, and the files that it names, with those of its running
// node.
#pragma once

#include <cstddef>
#include <vector>

#include "hauberk/config.hpp"
#include "inspection/examine.hpp"
#include "tool/doctor/running_node.hpp"

namespace hauberk::tool {

/// Differences are warnings, because a file is also checked between an edit and the restart.
struct comparison_with_node {
  std::vector<tls::finding> all;  ///< a good one only if everything was compared, and is equal
  std::size_t differences = 0;
  bool is_complete = false;
};

/// `running` is not absent.
[[nodiscard]] comparison_with_node compare_with_node(const config& options, const running_node& running);

}  // namespace hauberk::tool
