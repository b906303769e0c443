// Snapshots that a program or an operator has asked for, until the service's thread begins them.
#pragma once

#include <chrono>
#include <deque>
#include <functional>
#include <mutex>
#include <optional>
#include <string>
#include <thread>

#include "machine/backup_files.hpp"
#include "machine/snapshots.hpp"
#include "machine/surroundings.hpp"

namespace hauberk::machine {

class backups {
 public:
  backups(const config& options, const surroundings& around);

  /// Any thread. Returns the position of a backup.
  result<recovered_position> await(snapshots::order wanted, std::chrono::steady_clock::time_point deadline);

  // For the service's thread:

  [[nodiscard]] std::optional<snapshots::order> next();
  /// If the tool has asked, another thread calls `back_up` for it.
  void answer_tool(const std::function<result<recovered_position>(const std::string& path)>& back_up);
  void close();

 private:
  const surroundings& around_;
  std::optional<backup_files> request_;  ///< nothing without `node.state_dir`
  std::atomic<bool> is_answering_{false};
  std::mutex mutex_;
  std::deque<snapshots::order> waiting_;
  bool is_closed_ = false;
  std::jthread answering_;
};

}  // namespace hauberk::machine
