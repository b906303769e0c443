// Brings to the disk what a change of the schema leaves unsynced in a data folder. InnoDB has its redo log,
// and the server syncs its DDL log and each new .frm file. That leaves the names in the folders, and the
// files of other engines, of triggers and of databases. A sync of the whole volume would also wait for all
// that other programs have written.
#pragma once

#include <cstddef>
#include <map>
#include <string>

namespace hauberk::wsrep::os {

/// For one thread at a time.
class table_sync {
 public:
  /// What that folder has now counts as synced. `includes_definitions`: the server has `sync_frm=OFF`.
  table_sync(std::string folder, bool includes_definitions);

  /// Syncs what has changed since the last call. False where the disk refuses: errno says why.
  [[nodiscard]] bool run();
  /// How many files and folders the last call has synced.
  [[nodiscard]] std::size_t count() const noexcept { return count_; }

 private:
  /// Differs after each change. Empty: the next change could leave it as it is.
  using stamp = std::string;
  struct folder {
    stamp own;
    std::map<std::string, stamp> files;  // by path
  };

  bool look_at_all(bool syncs);
  bool look_at(const std::string& path, folder& known, bool syncs);
  bool sync(const std::string& path);

  std::string top_;
  bool includes_definitions_;
  stamp top_stamp_;
  std::map<std::string, folder> databases_;  // by path
  std::size_t count_ = 0;
};

}  // namespace hauberk::wsrep::os
