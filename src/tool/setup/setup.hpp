// `hauberk setup`: for a MariaDB cluster, a folder for each server with all that it needs.
#pragma once

#include <optional>
#include <string>
#include <vector>

namespace hauberk::tool {

struct setup_request {
  std::vector<std::string> servers;      ///< NAME or NAME,ADDRESS
  std::vector<std::string> arbitrators;  ///< the same
  std::string folder = "cluster";
  std::string password_file;       ///< has the passphrase of the authority's key; empty = it is not locked
  std::optional<bool> is_durable;  ///< nothing = as the last time, and yes for a new cluster
  std::optional<bool> is_strict;   ///< likewise, and no for a new cluster
  std::optional<bool> encrypts_history;  ///< likewise
};

/// Returns the exit code.
int run_setup(const setup_request& what);

}  // namespace hauberk::tool
