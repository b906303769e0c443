// What the provider counts and measures for the server's status.
#pragma once

#include <algorithm>
#include <atomic>
#include <cmath>
#include <cstdint>
#include <limits>

#include "hauberk/metrics.hpp"
#include "wsrep/os/threads.hpp"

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

/// A tally that begins anew each minute. Safe from any thread.
class minute_tally {
 public:
  [[nodiscard]] tally& at(os::instant now) const noexcept {
    auto since = since_.load(std::memory_order_relaxed);
    if (now >= since + std::chrono::minutes(1) && since_.compare_exchange_strong(since, now)) values_.reset();
    return values_;
  }

 private:
  mutable tally values_;
  mutable std::atomic<os::instant> since_{};
};

/// Of senders, for somebody's application or for the history window.
struct waits {
  std::uint64_t times = 0, for_this_server = 0, ns = 0;
  double share = 0;  ///< of the time that has passed
};

/// How often and how long senders had to wait since `begin`, as the group counts it. Safe from any thread.
class wait_count {
 public:
  void begin(const metrics& from) {
    const std::lock_guard hold(mutex_);
    before_ = {from.throttled_times, from.awaited_times, from.throttled_ns, 0};
    paced_ = {};
    since_ = os::now();
  }
  /// Of waits that the group does not know: see pacing.hpp.
  void add_pacing(std::chrono::nanoseconds span) {
    const std::lock_guard hold(mutex_);
    paced_ += span;
  }
  [[nodiscard]] waits by(const metrics& now) const {
    const std::lock_guard hold(mutex_);
    const auto since = [](std::uint64_t value, std::uint64_t before) {
      return value - std::min(value, before);
    };
    waits made{since(now.throttled_times, before_.times), since(now.awaited_times, before_.for_this_server),
               since(now.throttled_ns, before_.ns) + static_cast<std::uint64_t>(paced_.count()), 0};
    const std::chrono::duration<double, std::nano> passed = os::now() - since_;
    made.share = std::min(1.0, static_cast<double>(made.ns) / std::max(passed.count(), 1.0));
    return made;
  }

 private:
  mutable os::mutex mutex_;
  waits before_;
  std::chrono::nanoseconds paced_{};
  os::instant since_ = os::now();
};

struct counters {
  std::atomic<std::uint64_t> replicated{0}, replicated_bytes{0}, received{0}, received_bytes{0};
  std::atomic<std::uint64_t> keys{0}, data_bytes{0};  ///< of what was replicated
  std::atomic<std::uint64_t> commits{0}, refused{0}, replays{0}, causal_reads{0};
  /// Applied while an earlier one was not, and finished before one.
  std::atomic<std::uint64_t> began_early{0}, ended_early{0};
  std::atomic<std::uint64_t> apply_waits{0};   ///< for a transaction that it depends on
  std::atomic<std::uint64_t> open_changes{0};  ///< clients that are in a change of the schema
  std::atomic<std::uint64_t> index_size{0};    ///< paths that certification remembers
  wait_count waited;

  tally distance;           ///< of each transaction to the last one that it has to wait for
  tally interval;           ///< how many came between what its server had seen and itself
  tally apply_window;       ///< positions that are being applied at once
  tally commit_window;      ///< the same for commits, with those that wait for their turn
  tally queued;             ///< what waits to be applied, whenever something is added
  tally blocked;            ///< transactions that may not be sent yet, whenever one is
  minute_tally round_trip;  ///< µs from sending a transaction until it is in order here

  void reset() {
    for (auto* one : {&replicated, &replicated_bytes, &received, &received_bytes, &commits, &refused,
                      &replays, &causal_reads, &began_early, &ended_early, &keys, &data_bytes, &apply_waits})
      one->store(0);
    for (auto* one :
         {&distance, &interval, &apply_window, &commit_window, &queued, &blocked, &round_trip.at(os::now())})
      one->reset();
  }
};

}  // namespace hauberk::wsrep
