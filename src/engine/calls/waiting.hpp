// Waiting on a condition with a limit that may be anything, `milliseconds::max()` included.
#pragma once

#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <mutex>

#include "hauberk/error.hpp"

namespace hauberk::engine {

/// A timeout that may be added to a clock: more than a year counts as a year.
inline std::chrono::milliseconds bounded(std::chrono::milliseconds timeout) {
  constexpr std::chrono::milliseconds year = std::chrono::hours(24 * 365);
  return std::clamp(timeout, std::chrono::milliseconds(0), year);
}

/// True when `condition` came true within `timeout`.
template <typename Condition>
bool wait_at_most(std::condition_variable& changed, std::unique_lock<std::mutex>& hold,
                  std::chrono::milliseconds timeout, Condition condition) {
  return changed.wait_for(hold, bounded(timeout), condition);
}

/// What a wait says that the host has ended.
inline error interrupted() { return {errc::interrupted, "the program asked to stop waiting (host::stop)"}; }

}  // namespace hauberk::engine
