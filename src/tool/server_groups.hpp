// The groups of a my.cnf that count for one version of MariaDB only, such as [mariadb-10.11].
#pragma once

#include <vector>

#include "base/options.hpp"
#include "tool/my_cnf.hpp"

namespace hauberk::tool {

/// Drops the lines of such groups that this machine's server ignores. If there are such groups, it runs
/// `mariadbd --version`. Without that program all lines stay.
void drop_other_versions(std::vector<base::options::assignment>& lines);

/// The groups that a server reads: those of the installed version, or of all if none is installed.
[[nodiscard]] group_filter server_groups(bool has_all_versions);

}  // namespace hauberk::tool
