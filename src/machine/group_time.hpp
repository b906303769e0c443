// A time that is the same at all members, and that no single clock can move (README.md, "Time").
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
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

/// What this member says of its clock, and when. The clocks rest while no member uses the time. A use after a
/// rest begins a *round*: it waits until this member's clock has come through the log, and another behind it.
class own_clock {
 public:
  using steady_time = std::chrono::steady_clock::time_point;

  explicit own_clock(std::chrono::milliseconds step) : step_(step) {}

  /// After each clock in the log.
  void hear(const note& clock, bool is_own, const group_time& state, steady_time now);
  /// This member has a quorum with so many members that have data; 0: it has none.
  void note_members(std::size_t count, const group_time& state, steady_time now);
  /// A command or a read needs the time. True: the clocks have rested, so call `tell` now.
  bool use(steady_time now);
  /// The round is complete. Until then the time is that from before a rest or an outage.
  [[nodiscard]] bool is_current() const { return has_heard_own_ && has_heard_other_; }
  /// It has a quorum, so the time will soon be current.
  [[nodiscard]] bool is_in_round() const { return members_ != 0 && !is_current(); }
  /// Another member waits for this clock, so call `tell` now.
  [[nodiscard]] bool is_awaited() const { return is_awaited_; }

  struct circumstances {
    bool is_needed = false;  ///< the first time cannot wait for a second clock
    bool is_deaf = false;    ///< this member does not read the log now, so it may miss a request
  };
  /// Call it at each step. Nothing if this member has nothing to say now.
  [[nodiscard]] std::optional<note> tell(std::chrono::system_clock::time_point wall, steady_time now,
                                         circumstances here);

 private:
  void follow(const group_time& state, steady_time now);
  [[nodiscard]] bool has_rested(steady_time now) const { return is_current() && now > asked_at_ + 2 * step_; }
  void begin_round(steady_time now);

  const std::chrono::milliseconds step_;
  std::optional<std::int64_t> offset_;  ///< of the group's time from the steady clock, at least
  bool was_confirmed_ = false;
  std::size_t members_ = 0;
  steady_time heard_other_at_{};
  std::size_t own_in_a_row_ = 0;
  bool was_alone_ = false;  ///< the last clock in the log is a lone one of this member
  std::uint64_t round_ = 0;
  bool has_heard_own_ = false, has_heard_other_ = false;  // in this round
  steady_time told_at_{}, asked_at_{};
  bool is_used_ = false, is_asked_ = false, is_awaited_ = false;  // since it has last told its clock
};

}  // namespace hauberk::machine
