// What `hauberk doctor` says about the settings of a MariaDB server that are not the provider's.
#pragma once

#include <string>
#include <vector>

#include "base/options.hpp"
#include "inspection/examine.hpp"

namespace hauberk::tool {

struct server_findings {
  std::vector<tls::finding> all;     ///< only what keeps the server from starting or joining is bad
  std::vector<std::string> missing;  ///< needed variables that no file sets; its command line may do so
  bool bootstraps = false;           ///< at every start
  std::string account;               ///< its `user`; often empty
  std::vector<std::string> files;    ///< its option files and its provider
  std::vector<std::string> data_folders{};  ///< of its tables and their logs
  bool has_allow_list = false;              ///< `wsrep_allowlist`
  bool encrypts_tables = false;
  std::string socket{};  ///< for its clients; empty = the default
};

/// Options for backups in this file, which also leave tables out of an SST by mariabackup. `lines`: as below.
[[nodiscard]] std::vector<tls::finding> examine_backup_filters(
    const std::vector<base::options::assignment>& lines, const std::string& path);

/// `lines` are those of its option files, with `server_lines::all`. `has_bootstrap_option`: pc.bootstrap.
/// `is_durable`: pc.durable, by the policy that the server goes by. `script_lines` are those of `[sst]`.
[[nodiscard]] server_findings examine_server(const std::vector<base::options::assignment>& lines,
                                             const std::vector<base::options::assignment>& script_lines,
                                             bool has_bootstrap_option, bool is_durable);

}  // namespace hauberk::tool
