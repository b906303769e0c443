// What the provider counts and measures for the server's status.
#pragma once

#include <algorithm>
#include <atomic>
#include <cmath>
#include <cstdint>
#include <limits>

namespace hauberk::wsrep {

/// Of the values since the last reset: how many, their mean, the least and the greatest. Safe from any
/// thread.
class tally {
 public:
  void add(std::uint64_t value) noexcept {
    count_.fetch_add(1, std::memory_order_relaxed);
    sum_.fetch_add(value, std::memory_order_relaxed);
    squares_.fetch_add(static_cast<double>(value) * static_cast<double>(value), std::memory_order_relaxed);
    for (auto least = least_.load(); value < least && !least_.compare_exchange_weak(least, value);) {
    }
    for (auto most = most_.load(); value > most && !most_.compare_exchange_weak(most, value);) {
    }
  }
  void reset() noexcept {
    count_ = sum_ = most_ = 0;
    squares_ = 0;
    least_ = none;
  }

  [[nodiscard]] std::uint64_t count() const noexcept { return count_; }
  [[nodiscard]] double mean() const noexcept {
    return count_ == 0 ? 0 : static_cast<double>(sum_) / static_cast<double>(count_);
  }
  [[nodiscard]] std::uint64_t least() const noexcept { return least_ == none ? 0 : least_.load(); }
  [[nodiscard]] std::uint64_t most() const noexcept { return most_; }
  [[nodiscard]] double deviation() const noexcept {
    if (count_ == 0) return 0;
    return std::sqrt(std::max(0.0, squares_ / static_cast<double>(count_) - mean() * mean()));
  }

 private:
  static constexpr std::uint64_t none = std::numeric_limits<std::uint64_t>::max();
  std::atomic<std::uint64_t> count_{0}, sum_{0}, least_{none}, most_{0};
  std::atomic<double> squares_{0};
};

struct counters {
  std::atomic<std::uint64_t> replicated{0}, replicated_bytes{0}, received{0}, received_bytes{0};
  std::atomic<std::uint64_t> commits{0}, refused{0}, replays{0}, causal_reads{0};
  /// Applied while an earlier one was not, and finished before one.
  std::atomic<std::uint64_t> began_early{0}, ended_early{0};

  tally distance;       ///< of each transaction to the last one that it has to wait for
  tally interval;       ///< how many came between what its server had seen and itself
  tally apply_window;   ///< positions that are being applied at once
  tally commit_window;  ///< the same for commits, with those that wait for their turn
  tally queued;         ///< what waits to be applied, whenever something is added
  tally blocked;        ///< transactions that may not be sent yet, whenever one is
  tally round_trip;     ///< µs from sending a transaction until it is in order here

  void reset() {
    for (auto* one : {&replicated, &replicated_bytes, &received, &received_bytes, &commits, &refused,
                      &replays, &causal_reads, &began_early, &ended_early})
      one->store(0);
    for (auto* one : {&distance, &interval, &apply_window, &commit_window, &queued, &blocked, &round_trip})
      one->reset();
  }
};

}  // namespace hauberk::wsrep
