// A request to stop that wakes whoever waits: for input, for a signal, or for time to pass. One thread waits.
#pragma once

#include <atomic>
#include <chrono>

namespace hauberk::tool {

class stop {
 public:
  stop();
  stop(const stop&) = delete;
  stop& operator=(const stop&) = delete;
  ~stop();

  void request() noexcept;
  /// Whoever waits, or will wait next, returns early and looks at what there is to do.
  void wake() const noexcept;
  [[nodiscard]] bool requested() const noexcept { return requested_.load(std::memory_order_acquire); }
  /// True once `file` can be read. False if `time` passes, a stop is requested or somebody wakes us.
  [[nodiscard]] bool wait_readable(int file, std::chrono::milliseconds time = for_ever) const;
  /// Waits for `time` to pass, or to be woken (true), or a stop to be requested (false).
  [[nodiscard]] bool wait(std::chrono::milliseconds time = for_ever) const;

 private:
  static constexpr std::chrono::milliseconds for_ever{-1};

  int event_ = -1;
  std::atomic<bool> requested_ = false;
};

}  // namespace hauberk::tool
