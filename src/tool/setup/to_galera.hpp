// `hauberk to-galera`: the configuration with which a member goes back to Galera.
#pragma once

#include <string>

#include "hauberk/result.hpp"

namespace hauberk::tool {

struct to_galera_request {
  std::string config_file;
  std::string address;   ///< a host; empty = see `reachable_host`
  std::string provider;  ///< empty = the one that is installed
};

/// For a server, a file that overrides its configuration. For an arbitrator, the settings of garbd.
/// Errors: bad_file, bad_option.
[[nodiscard]] result<std::string> config_for_galera(const to_galera_request& what);

/// Returns the exit code.
int run_to_galera(const to_galera_request& what);

}  // namespace hauberk::tool
