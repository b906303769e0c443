#include "machine/group_time.hpp"

#include <algorithm>

namespace hauberk::machine {
namespace {

/// Then that member is taken for gone. Its reading would otherwise confirm the next wrong clock.
constexpr std::uint64_t silent_notes_max = 64;
constexpr std::chrono::seconds others_silent_max{2};
/// The year 2200. `system_clock` ends soon after it.
constexpr std::uint64_t reading_max = 7'258'118'400'000;

template <typename Time>
std::int64_t milliseconds_of(Time at) {
  return std::chrono::floor<std::chrono::milliseconds>(at.time_since_epoch()).count();
}

}  // namespace

void group_time::take(const note& clock) {
  const std::uint64_t reading = std::min(clock.value, reading_max);
  if (clock.what == note::kind::lone_clock) now = std::max(now, reading);
  const bool is_second_clock = !foremost.empty() && clock.sender != foremost;
  if (is_second_clock) {
    now = std::max(now, std::min(reading, foremost_reading));
    was_confirmed = true;
    if (reading <= foremost_reading && ++notes_since_foremost < silent_notes_max) return;
  }
  foremost = clock.sender;
  foremost_reading = reading;
  notes_since_foremost = 0;
}

void own_clock::follow(const group_time& state, steady_time now) {
  was_confirmed_ = state.was_confirmed;
  if (state.now == 0) return;
  const std::int64_t offset = static_cast<std::int64_t>(state.now) - milliseconds_of(now);
  offset_ = std::max(offset_.value_or(offset), offset);
}

void own_clock::hear(const note& clock, bool is_own, const group_time& state, steady_time now) {
  const std::lock_guard hold(mutex_);
  follow(state, now);
  own_in_a_row_ = is_own ? own_in_a_row_ + 1 : 0;
  if (!is_own) heard_other_at_ = now;
  if (members_ == 0) return;
  has_heard_own_ = has_heard_own_ || is_own;
  has_heard_other_ = has_heard_other_ || !is_own || clock.what == note::kind::lone_clock;
}

void own_clock::note_members(std::size_t count, const group_time& state, steady_time now) {
  const std::lock_guard hold(mutex_);
  follow(state, now);
  if (count > members_) heard_other_at_ = now;
  members_ = count;
  if (count == 0) has_heard_own_ = has_heard_other_ = false;
}

bool own_clock::is_current() const {
  const std::lock_guard hold(mutex_);
  return has_heard_own_ && has_heard_other_;
}

std::optional<note> own_clock::tell(std::chrono::system_clock::time_point wall, steady_time now,
                                    bool is_needed) const {
  const std::lock_guard hold(mutex_);
  if (members_ == 0) return std::nullopt;
  const bool are_others_silent = own_in_a_row_ >= 2 && now > heard_other_at_ + others_silent_max;
  // A founder waits for a second clock as long as nobody needs the time.
  const bool is_alone = (members_ == 1 || are_others_silent) && (offset_ || is_needed);
  if (members_ == 1 && !is_alone) return std::nullopt;
  // So a clock that is behind holds nothing up, and one that is ahead does not count when it is left alone.
  const std::int64_t continued = offset_ ? *offset_ + milliseconds_of(now) : 0;
  const std::int64_t reading =
      is_alone && was_confirmed_ ? continued : std::max(continued, milliseconds_of(wall));
  return note{.what = is_alone ? note::kind::lone_clock : note::kind::clock,
              .value = static_cast<std::uint64_t>(reading)};
}

}  // namespace hauberk::machine
