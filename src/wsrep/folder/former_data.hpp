// An SST replaces all that a server has. So one that brings tables of its own moves them aside first, into a
// data directory from which MariaDB can start. That lies inside the present one, since the server's account
// can seldom write elsewhere on that volume. No name there is spared by both rsync and mariabackup, so each
// method has its own *shelter*.
#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "hauberk/result.hpp"
#include "wsrep/server/configuration.hpp"

namespace hauberk::wsrep {

class former_data {
 public:
  former_data(std::string data_directory, const configuration& options)
      : directory_(std::move(data_directory)), options_(options) {}

  /// Moves the tables, InnoDB's and Aria's files and the binary logs, and returns their new directory. With
  /// an error, which says why, all is where it was. `binary_log_index` may be empty.
  [[nodiscard]] result<std::string> keep(std::string_view sst_method, const std::string& binary_log_index,
                                         const std::string& time) const;
  /// Before each SST: moves what was kept for another method. Returns the new directories.
  [[nodiscard]] result<std::vector<std::string>> protect_from(std::string_view sst_method) const;
  /// The names of those that exist. The server would take them for databases.
  [[nodiscard]] std::vector<std::string> shelters() const;

 private:
  /// Why the SST would destroy a part of the data all the same. Mostly empty.
  [[nodiscard]] std::string obstacle() const;
  [[nodiscard]] std::vector<std::string> names_to_move(const std::string& binary_log_index) const;

  const std::string directory_;
  const configuration& options_;
};

}  // namespace hauberk::wsrep
