// From what a server says of itself and of its cluster to the text of the library's options.
#pragma once

#include <string>
#include <string_view>

#include "wsrep/server/server.hpp"

namespace hauberk::wsrep {

struct cluster_address {
  std::string group;    ///< wsrep_cluster_name
  std::string address;  ///< wsrep_cluster_address
  bool founds = false;  ///< --wsrep-new-cluster
};

/// Gives a server's defaults to the options before it. The tool reads a my.cnf with the same.
inline constexpr const char* profile_line = "node.profile=mariadb\n";

/// `key="value"` for `config::parse`, whatever the value has in it; nothing where that is empty.
[[nodiscard]] std::string option_line(std::string_view key, std::string_view value);
/// For `config::parse`. What the server's own option line says counts more than our defaults.
[[nodiscard]] std::string settings_text(const server& from, const cluster_address& to);

}  // namespace hauberk::wsrep
