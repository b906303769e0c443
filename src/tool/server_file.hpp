// A MariaDB server's my.cnf, read as its provider sees it.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "api/options/option_file.hpp"
#include "base/options.hpp"
#include "hauberk/config.hpp"

namespace hauberk::tool {

using options::my_cnf;
using options::read_my_cnf;
using options::variable_of;

/// What a command does with the options.
enum class purpose {
  look,      ///< it speaks in the place of their node, and only reads that node's files
  run,       ///< it is a node of its own, and writes files
  arbitrate  ///< as `run`; any file with a server's variables is a server's, and the state has a default
             ///< folder
};

inline constexpr const char* arbitrator_folder = "/var/lib/hauberk";

/// For `look`, a group such as [mariadb-10.11] counts only if this machine's server reads it. Errors:
/// bad_file, bad_option.
[[nodiscard]] result<std::vector<base::options::assignment>> read_config_file(const std::string& path,
                                                                              purpose use);

/// What this machine's server refuses or passes over in this file, and in those that it includes.
[[nodiscard]] std::vector<my_cnf::flaw> flaws_of(const std::string& path);

/// All lines of this file that this machine's server reads. Empty for a pipe.
[[nodiscard]] std::vector<base::options::assignment> all_server_lines(const std::string& path);

/// The lines of `[sst]` in this file, and in those that it includes.
[[nodiscard]] std::vector<base::options::assignment> sst_script_lines(const std::string& path);

/// The option file of this machine's server, if that loads our provider.
[[nodiscard]] std::optional<std::string> file_of_local_server();

/// Its `wsrep_provider` is Galera's library.
[[nodiscard]] bool loads_galera(const std::vector<base::options::assignment>& lines);

/// If these lines of a file load our provider (`wsrep_provider`), they get its defaults. For `look` the state
/// folder is the server's data folder; for `run` no folder of the server is used. Other files stay as they
/// are.
void adapt_server_file(std::vector<base::options::assignment>& lines, purpose use);

/// Refuses a node that would write into a database's folder, or pose as a MariaDB server. Errors: bad_option.
[[nodiscard]] result<void> check_beside_server(const config& options);

}  // namespace hauberk::tool
