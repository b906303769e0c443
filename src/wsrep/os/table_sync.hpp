// Brings to the disk what a change of the schema leaves unsynced in a data folder. InnoDB has its redo log,
// and the server syncs its DDL log and each new definition of a table or trigger. That leaves the names in
// the folders, and the files of other engines and of databases. A sync of the whole volume would also wait
// for all that other programs have written.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>

namespace hauberk::wsrep::os {

/// For one thread at a time.
class table_sync {
 public:
  /// What that folder has now counts as synced. `includes_definitions`: the server has `sync_frm=OFF`.
  table_sync(std::string folder, bool includes_definitions);

  /// By the names of their files. They need not exist.
  struct scope {
    std::set<std::string> databases{};                      ///< with all that is in them
    std::map<std::string, std::set<std::string>> tables{};  ///< by their databases
  };
  /// Syncs what has changed since the last call; with a scope only that, at a cost that does not grow with
  /// the rest. False where the disk refuses: errno says why.
  [[nodiscard]] bool run(const std::optional<scope>& only = std::nullopt);
  /// How many files and folders the last call has synced.
  [[nodiscard]] std::size_t count() const noexcept { return count_; }

 private:
  /// Differs after each change. Empty: the next change could leave it as it is.
  using stamp = std::string;
  struct folder {
    stamp synced, listed;
    std::map<std::string, stamp> files;  // by path
  };

  bool look_at_all(bool syncs);
  bool look_at(const std::string& path, folder& known, bool syncs);
  bool look_at_tables(const std::string& path, const std::set<std::string>& tables);
  bool sync_names(const std::string& path, folder& known, bool syncs);
  bool sync(const std::string& path, bool is_folder);

  std::string top_;
  bool includes_definitions_;
  folder top_folder_;
  std::map<std::string, folder> databases_;  // by path
  std::size_t count_ = 0;
};

}  // namespace hauberk::wsrep::os
