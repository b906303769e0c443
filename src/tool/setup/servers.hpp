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
  bool is_arbitrator = false;
};

/// What all members of a cluster get alike.
struct cluster_choices {
  bool is_durable = false;
  bool is_strict = false;            ///< no stale reads, no lost updates
  bool disables_script_tls = false;  ///< the SST scripts leave encryption to the provider
  bool encrypts_history = false;     ///< each member with a key of its own
};

/// Each text is NAME or NAME,ADDRESS. The arbitrators come last. Errors: bad_option.
[[nodiscard]] result<std::vector<server>> read_servers(const std::vector<std::string>& servers,
                                                       const std::vector<std::string>& arbitrators);

[[nodiscard]] const char* config_name_for(const server& one);
/// The lines for MariaDB's configuration, or the arbitrator's.
[[nodiscard]] std::string config_for(const server& one, const std::vector<server>& all,
                                     cluster_choices chosen);
/// A script that puts the files beside it in their places.
[[nodiscard]] std::string installer_for(const server& one, const std::vector<server>& all,
                                        cluster_choices chosen);

}  // namespace hauberk::tool
