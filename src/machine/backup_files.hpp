// How `hauberk backup` asks a running service: by files in its `node.state_dir`. So only those can ask who
// may read the state anyway.
#pragma once

#include <filesystem>
#include <string>

namespace hauberk::machine {

struct backup_files {
  explicit backup_files(const std::filesystem::path& folder)
      : wanted(folder / "hauberk.backup.wanted"),
        running(folder / "hauberk.backup.running"),
        made(folder / "hauberk.backup.made"),
        failure(folder / "hauberk.backup.failure") {}

  std::filesystem::path wanted;  ///< the tool creates it
  std::filesystem::path
      running;  ///< the service renames it to this, and removes it when one of these exists:
  std::filesystem::path made;
  std::filesystem::path failure;  ///< has the reason
};

/// Why a service with that folder must not write a backup to `path`; empty if it may.
[[nodiscard]] std::string objection_to_backup(const std::filesystem::path& path,
                                              const std::filesystem::path& folder);

}  // namespace hauberk::machine
