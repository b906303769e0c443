// Compares the definitions, accounts and rows of MariaDB servers. Each server's provider describes them over
// the group's port (wsrep/node/comparisons.hpp), so no SQL account is needed.
#pragma once

#include <string>
#include <vector>

#include "inspection/examine.hpp"
#include "tool/client/request.hpp"

namespace hauberk::tool {

struct compared_servers {
  std::vector<tls::finding> findings;
  std::vector<std::string> remarks;  ///< what could not be compared
  bool do_differ = false;
};

/// `members` is what the member `with` has answered. Without `has_all_rows` a few rows of each table count.
[[nodiscard]] compared_servers compare_servers(const asking& with, const answer& members, bool has_all_rows);

}  // namespace hauberk::tool
