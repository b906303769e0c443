// USR2 at a node that still waits for its group: `join` has not returned yet, so there is nobody else to do
// it.
#pragma once

#include <functional>
#include <mutex>
#include <utility>

#include "hauberk/result.hpp"
#include "tool/log.hpp"

namespace hauberk::tool {

/// `force_primary` of a node that still waits for its group, for the thread that takes signals.
class waiting_force {
 public:
  void set(std::function<result<void>()> force) {
    const std::lock_guard hold(mutex_);
    force_ = std::move(force);
  }
  /// False when the node does not wait: then it is for `node` to do it.
  bool run(logger& log) {
    std::function<result<void>()> force;
    {
      const std::lock_guard hold(mutex_);
      force = force_;
    }
    const result<void> done = force ? force() : result<void>(error(errc::closed, ""));
    if (!done && done.error().code == errc::closed) return false;
    if (!done) log(log_level::warning, cannot_force + done.error().text);
    return true;
  }

  static constexpr const char* cannot_force = "this member cannot be made the group: ";

 private:
  std::mutex mutex_;
  std::function<result<void>()> force_;
};

}  // namespace hauberk::tool
