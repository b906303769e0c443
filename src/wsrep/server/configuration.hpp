// The options of a server, as its files and its command line give them. The provider needs some of them
// before InnoDB has begun and has any variables, and those of the SST scripts are no variables at all.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace hauberk::wsrep {

/// Each list has arguments such as `--loose-log-bin=name`, in the order in which they count.
struct configuration {
  std::vector<std::string> of_server;     ///< its option files, and then its command line
  std::vector<std::string> of_scripts{};  ///< the section `[sst]`
  std::vector<std::string> command_line{};

  /// The last value of a server's option, whose name is given with underscores. `ON` for one without a value,
  /// and `OFF` for `skip-NAME`. Nothing if it is not set.
  [[nodiscard]] std::optional<std::string> value(std::string_view name) const;

  /// It has a plugin for key management, without which nothing can be encrypted, or a setting that needs one.
  [[nodiscard]] bool encrypts_tables() const;
  /// No crash takes an acknowledged commit from its tables, so `--wsrep-recover` counts all of them.
  [[nodiscard]] bool syncs_each_commit() const;
  /// As `galera_new_cluster` starts it. Cluster managers use `gcomm://` or an option file instead.
  [[nodiscard]] bool is_bootstrapped_by_hand() const;
  /// The address to which `sockopt` binds the script of mariabackup. Empty: it listens on all addresses.
  [[nodiscard]] std::string backup_bind_address() const;
};

}  // namespace hauberk::wsrep
