// Fences. While a lease lasts, the caller's thread answers them itself. Otherwise the strand
// asks the replica. On a local network, those that come during one round trip share the next.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <vector>

#include "engine/strand.hpp"

namespace hauberk::engine {

class fences : engine_part {
 public:
  using answer_t = std::function<void(result<position_t>)>;

  using engine_part::engine_part;

  // Any thread.

  /// The answer, while the lease lasts.
  [[nodiscard]] std::optional<position_t> leased();
  [[nodiscard]] std::uint64_t answered_by_lease() const { return leased_.load(std::memory_order_relaxed); }
  /// Asks the group. `then` is called once, at the latest by `end`.
  void ask(answer_t then);
  /// There is nobody left to answer.
  void end();

  // The strand.

  /// Before anything is sent that follows from it: nobody can hold or elect what is not known here.
  void publish_lease();
  /// The round trip to the farthest peer, without the time that busy processes add.
  void note_longest_line(base::duration round_trip) { longest_line_ = round_trip; }
  void answer(std::uint64_t id, const result<position_t>& with);
  /// Answers all that the group was asked for.
  void fail(const error& why);

 private:
  void hand_on();

  /// As the replica last said it, for callers on any thread; times as the clock counts them.
  struct {
    std::atomic<base::time_point::rep> until{0}, renew_from{0};
    std::atomic<position_t> at{0};
    std::atomic<bool> is_wanted{false};
  } lease_;
  std::atomic<std::uint64_t> leased_{0};
  std::uint64_t noted_ = 0;  // the strand's: of these the replica knows

  std::mutex mutex_;
  std::vector<answer_t> gathered_;                        // for the next round
  bool is_attended_ = false;                              // the strand will look at them without a call
  std::map<std::uint64_t, std::vector<answer_t>> asked_;  // of the replica, and not answered
  std::uint64_t newest_ = 0;
  std::uint64_t shared_round_ = 0;  // the next one begins when this has ended

  base::duration longest_line_ = base::duration::max();  // the strand's
};

}  // namespace hauberk::engine
