// Option files, with all that they include. A file that has a group of MariaDB's, such as [mysqld] or
// [client], is a my.cnf, and is read by the server's own rules. These differ from Hauberk's grammar: a value
// ends with its line or at any `#` outside quotes, and a `;` means nothing.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/options.hpp"

namespace hauberk::options {

/// If a flaw keeps the server from starting, this has the rest of the file all the same, so that commands and
/// arbitrators can use it.
struct my_cnf {
  struct line {
    std::string file;
    std::size_t number = 0;
    std::string text;
  };
  /// What the server gets as `--NAME` or `--NAME=VALUE`.
  struct setting {
    line at;
    std::string name;  ///< as it is written
    std::optional<std::string> value;
  };
  struct flaw {
    std::string what, change;
    std::string problem;  ///< a sentence: the server does not start because of `what`, or passes over a file
    bool may_be_meant = false;  ///< as an include of a file that only some machines have
  };

  std::vector<setting> settings;
  std::vector<line> own_lines;  ///< of the groups `[hauberk…]`, which no server reads
  std::vector<flaw> flaws;

  /// The settings under the names of `variable_of`. One without a value is "on".
  [[nodiscard]] std::vector<base::options::assignment> variables() const;
};

/// Whether the server reads the group of this name, which is in lower case.
using group_filter = std::function<bool(std::string_view name)>;

/// The groups that a server reads. `version` gives its "10.11", and is called only for a group that has a
/// version in its name. Without a version, the groups of all versions count.
[[nodiscard]] group_filter server_groups(std::function<std::string()> version = {});

/// The options in `path`, which may be a pipe. Of a my.cnf these are the wsrep_ variables, datadir, keys with
/// a dot, and the groups `[hauberk…]`. What cannot be included is noted. Errors: bad_file, bad_option.
[[nodiscard]] result<std::vector<base::options::assignment>> read_option_file(
    const std::string& path, const group_filter& is_read = server_groups());

/// Reads `path` as a my.cnf, whatever groups it has. Nothing if it is no regular file that can be read, or
/// has more than 1 MiB or 1000 files with those that it includes.
[[nodiscard]] std::optional<my_cnf> read_my_cnf(const std::string& path, const group_filter& is_read);

/// The variable that a setting means: in lower case, with `_` for `-`, and without `loose-`. A shortened name
/// is completed if the provider gets that variable.
[[nodiscard]] std::string variable_of(std::string_view name);

}  // namespace hauberk::options
