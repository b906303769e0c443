// An SST replaces all that a server has. So one that brings tables of its own moves them aside first, into a
// data directory from which MariaDB can start. That lies inside the present one, since the server's account
// can seldom write elsewhere on that volume. No name there is spared by both rsync and mariabackup, so each
// method has its own *shelter*.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "hauberk/result.hpp"
#include "wsrep/server/configuration.hpp"

namespace hauberk::wsrep {

/// Moves the tables, InnoDB's and Aria's files and the binary logs, and returns their new directory. With an
/// error, which says why, all is where it was. `binary_log_index` may be empty.
[[nodiscard]] result<std::string> keep_former_data(const std::string& directory, const configuration& options,
                                                   std::string_view sst_method,
                                                   const std::string& binary_log_index,
                                                   const std::string& time);
/// Before each SST: moves what was kept for another method. Returns the new directories.
[[nodiscard]] result<std::vector<std::string>> protect_former_data(const std::string& directory,
                                                                   std::string_view sst_method);
/// The names of those that exist. The server would take them for databases.
[[nodiscard]] std::vector<std::string> shelters_in(const std::string& directory);

}  // namespace hauberk::wsrep
