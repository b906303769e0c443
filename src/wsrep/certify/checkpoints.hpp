// When a checkpoint is due, and how far back a replay from it has to read (recovery.md).
#pragma once

#include <algorithm>
#include <cstdint>
#include <deque>
#include <map>
#include <string>
#include <string_view>

#include "hauberk/events.hpp"
#include "wsrep/certify/certifier.hpp"
#include "wsrep/certify/write_set.hpp"

namespace hauberk::wsrep {

/// A checkpoint is made after so many positions, or bytes of messages.
struct checkpoint_interval {
  position_t positions = 16'384;
  std::uint64_t bytes = 4U << 20U;  ///< half of the smallest history file
  /// A history file that keeps what a replay needs is not asked for more, unless a server lags.
  std::uint64_t kept_bytes = 32U << 20U;
};

/// The position behind which a replay from that checkpoint reads.
[[nodiscard]] inline position_t replays_after(const wire::Checkpoint& from) {
  return std::max(from.after(), from.needed_after());
}

class checkpoints {
 public:
  explicit checkpoints(checkpoint_interval interval) : interval_(interval) {}

  /// The server has started from the checkpoint at that position.
  void resume(position_t at) { last_at_ = at; }
  void begin(const view& now);
  /// Each message. True: one is due at its position.
  [[nodiscard]] bool count(position_t at, std::string_view sender, const received_set& got,
                           std::size_t bytes);
  /// One is made at that message, and has the certifier's description. `is_kept`: the history file keeps what
  /// it needs, however much that is.
  void complete(wire::Checkpoint& made, const certifier& index, bool is_kept);

 private:
  struct made_one {
    position_t at = 0;
    std::uint64_t bytes = 0;  // counted before it
  };

  checkpoint_interval interval_;
  position_t last_at_ = 0;
  std::uint64_t bytes_ = 0, bytes_before_ = 0;  // of all messages; without the newest
  std::uint64_t bytes_at_last_ = 0, gap_least_ = 0;
  std::deque<made_one> within_index_;
  std::map<std::string, position_t, std::less<>> seen_;  // by each server of the view, at its last note
  position_t seen_at_last_ = 0;                          // by all of them
};

}  // namespace hauberk::wsrep
