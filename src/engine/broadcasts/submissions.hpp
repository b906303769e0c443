// Broadcasts on their way from the application's threads to the strand, and the window that bounds them: a
// broadcast and its bytes are counted from the moment they are accepted until the replica no longer counts
// them as in flight.
#pragma once

#include <algorithm>
#include <atomic>
#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <functional>
#include <mutex>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "base/bytes.hpp"
#include "base/pager.hpp"
#include "engine/status/latest.hpp"
#include "hauberk/result.hpp"
#include "replica/replica.hpp"

namespace hauberk::engine {

/// What a group that was left answers.
[[nodiscard]] error left_group();
/// What is answered while this node has no quorum.
[[nodiscard]] error not_primary();

class submissions {
 public:
  using payload_t = std::span<const std::byte>;

  submissions(std::uint64_t window_bytes, std::uint64_t payload_bytes_max, base::pager page_out = {})
      : page_out_(std::move(page_out)), window_bytes_(window_bytes), payload_bytes_max_(payload_bytes_max) {}

  // The application's side, from any thread.

  /// Copies `payloads` and queues them, all or none. Returns the ticket of the first. One payload above the
  /// window is taken when nothing else is in flight. Errors: closed, not_primary, payload_too_large,
  /// window_full. `note` hears of the ticket before the strand can see the broadcast; it must not block.
  result<std::uint64_t> add(std::span<const payload_t> payloads,
                            const std::function<void(std::uint64_t ticket)>& note = {});
  /// The same for one payload that consists of `parts`. `is_urgent`: see `group::broadcast_urgent`.
  result<std::uint64_t> add_gathered(std::span<const payload_t> parts,
                                     const std::function<void(std::uint64_t ticket)>& note = {},
                                     bool is_urgent = false);
  result<void> wait_writable(std::uint64_t bytes, std::chrono::milliseconds timeout);
  /// Until a broadcast would not be refused for the lack of a quorum.
  result<void> wait_quorum(std::chrono::milliseconds timeout);
  /// Calls `then` once, when `wait_writable` would not wait.
  void call_when_writable(std::uint64_t bytes, std::function<void()> then) { add({bytes, std::move(then)}); }
  /// The same for `wait_quorum`.
  void call_when_quorum(std::function<void()> then) { add({std::nullopt, std::move(then)}); }

  [[nodiscard]] std::uint64_t in_flight_bytes() const { return in_flight_.load(std::memory_order_relaxed); }
  [[nodiscard]] std::uint64_t window_bytes() const { return window_bytes_.load(); }
  /// What was accepted before stays accepted.
  void set_limits(std::uint64_t window_bytes, std::uint64_t payload_bytes_max);
  /// From now on nobody waits: the host has said so.
  void interrupt();
  [[nodiscard]] bool is_interrupted() const { return interrupted_.load(); }
  /// By this node's limit and those of the other members.
  [[nodiscard]] std::uint64_t payload_bytes_max() const {
    return std::min(payload_bytes_max_.load(), others_take_bytes_.load());
  }
  /// Why a payload above that is refused.
  [[nodiscard]] error too_large(std::uint64_t bytes) const;
  /// For the strand.
  void set_tightest(const std::optional<replica::payload_limit>& limit);
  [[nodiscard]] bool is_closed() const { return closed_.load(std::memory_order_acquire); }
  [[nodiscard]] bool is_primary() const { return primary_.load(std::memory_order_acquire); }

  struct counters {
    std::uint64_t messages = 0, bytes = 0;
  };
  /// Of all that was accepted. Waits for no other thread.
  [[nodiscard]] counters counted() const { return {messages_, bytes_}; }

  /// Nothing is accepted from now on; what was accepted stays for `take`.
  void close();

  // The strand's side.

  struct batch {
    std::uint64_t first_ticket = 0;
    std::vector<base::buffer> payloads;
    std::uint64_t bytes = 0;
  };
  /// Everything that waits: consecutive tickets.
  [[nodiscard]] batch take();
  void set_primary(bool primary);
  /// The group's history window is nearly full: nothing is accepted for now.
  /// `by_application`: by a member's, which is behind; otherwise by the history window.
  void set_throttled(bool throttled, bool by_application);
  /// `taken` bytes went to the replica, or were refused by it, since the last call; it has
  /// `replica_in_flight` in flight now.
  void settle(std::uint64_t taken, std::uint64_t replica_in_flight);
  /// Nothing is accepted while so many bytes are in flight, or more.
  void set_share(std::uint64_t bytes);
  /// Of all broadcasts that were taken, so many are still in flight.
  void note_open(std::uint64_t count);

 private:
  /// Part of the window, given back unless the payloads really entered the queue.
  struct reservation {
    submissions& of;
    std::uint64_t bytes;
    ~reservation() { of.release(bytes); }
  };
  /// Reserves room for so many payloads of so many bytes in all.
  [[nodiscard]] result<void> admit(std::size_t count, std::uint64_t bytes, std::uint64_t largest,
                                   bool is_urgent);
  result<std::uint64_t> queue(std::span<base::buffer> made, reservation& reserved,
                              const std::function<void(std::uint64_t ticket)>& note);
  [[nodiscard]] bool reserve(std::uint64_t bytes, bool alone);
  void release(std::uint64_t bytes);
  void wake_waiters();
  [[nodiscard]] bool has_too_many() const;
  [[nodiscard]] bool has_used_share() const { return in_flight_.load() >= share_.load(); }
  [[nodiscard]] bool fits(std::uint64_t bytes) const;
  [[nodiscard]] bool is_settled(std::uint64_t bytes) const {
    return closed_.load() || !primary_.load() || bytes > bytes_max() || fits(bytes) || interrupted_.load();
  }
  /// In the one order of all, as `is_settled`: a waiter counts itself, and then looks.
  [[nodiscard]] bool has_found_quorum() const {
    return closed_.load() || primary_.load() || interrupted_.load();
  }
  [[nodiscard]] std::uint64_t bytes_max() const {
    return std::max(window_bytes_.load(), payload_bytes_max());
  }
  [[nodiscard]] std::string what_is_full() const;

  const base::pager page_out_;
  std::atomic<std::uint64_t> window_bytes_, payload_bytes_max_;
  std::atomic<std::uint64_t> others_take_bytes_{~std::uint64_t{0}};
  latest<std::optional<replica::payload_limit>> tightest_;
  std::atomic<std::uint64_t> in_flight_{0}, share_{~std::uint64_t{0}};
  std::atomic<bool> primary_{false}, closed_{false}, throttled_{false}, awaits_application_{false},
      interrupted_{false};

  mutable std::mutex mutex_;  // guards what waits; held for a push, never while copying
  std::vector<base::buffer> waiting_;
  std::uint64_t waiting_bytes_ = 0;
  std::atomic<std::uint64_t> messages_{0}, bytes_{0};  // accepted; written under the mutex
  std::atomic<std::uint64_t> ended_{0};                // of these messages, as the strand has told

  std::atomic<unsigned> waiters_{0};
  std::mutex waiters_mutex_;
  std::condition_variable changed_;
  struct call {
    std::optional<std::uint64_t> bytes;  ///< nothing: waits for a quorum alone
    std::function<void()> then;
  };
  void add(call one);
  std::vector<call> calls_;  // each is counted as a waiter

  std::uint64_t replica_in_flight_ = 0, taken_ = 0;  // the strand's alone
};

}  // namespace hauberk::engine
