// The servers of a cluster as `hauberk setup` is given them, and the texts that it writes for each.
#pragma once

#include <string>
#include <vector>

#include "hauberk/result.hpp"

namespace hauberk::tool {

/// Both have only characters that mean nothing to a shell or in an option file.
struct server {
  std::string name;
  std::string address;  ///< a host name or an IP address; empty = others reach it by its name
};

/// Each text is NAME or NAME,ADDRESS. Errors: bad_option.
[[nodiscard]] result<std::vector<server>> read_servers(const std::vector<std::string>& texts);

inline constexpr const char* server_config_name = "90-hauberk.cnf";
/// The lines for MariaDB's configuration.
[[nodiscard]] std::string config_for(const server& one, const std::vector<server>& all);
/// A script that puts the files beside it in their places.
[[nodiscard]] std::string installer_for(const server& one);

}  // namespace hauberk::tool
