// A time that is the same at all members, and that no single clock can move (README.md, "Time").
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <mutex>
#include <optional>
#include <string>

#include "machine/note.hpp"

namespace hauberk::machine {

/// Part of the replicated state. Times are milliseconds since 1970.
struct group_time {
  std::uint64_t now = 0;  ///< 0: no member has told its clock yet
  /// The clock that is furthest ahead. It counts as far as another one confirms it.
  std::string foremost{};
  std::uint64_t foremost_reading = 0;
  std::uint64_t notes_since_foremost = 0;
  bool was_confirmed = false;  ///< ever

  void take(const note& clock);
  bool operator==(const group_time&) const = default;
};

/// What this member says of its clock. Safe from any thread.
class own_clock {
 public:
  using steady_time = std::chrono::steady_clock::time_point;

  /// After each clock in the log.
  void hear(const note& clock, bool is_own, const group_time& state, steady_time now);
  /// This member has a quorum with so many members that have data; 0: it has none.
  void note_members(std::size_t count, const group_time& state, steady_time now);
  /// The time has caught up since this member got its quorum. Until then it is that from before an outage.
  [[nodiscard]] bool is_current() const;
  /// Nothing if this member has nothing to say now. `is_needed`: the first time cannot wait for a second
  /// clock.
  [[nodiscard]] std::optional<note> tell(std::chrono::system_clock::time_point wall, steady_time now,
                                         bool is_needed) const;

 private:
  void follow(const group_time& state, steady_time now);

  mutable std::mutex mutex_;
  std::optional<std::int64_t> offset_;  ///< of the group's time from the steady clock, at least
  bool was_confirmed_ = false;
  std::size_t members_ = 0;
  steady_time heard_other_at_{};
  std::size_t own_in_a_row_ = 0;
  bool has_heard_own_ = false, has_heard_other_ = false;  // since it got its quorum
};

}  // namespace hauberk::machine
