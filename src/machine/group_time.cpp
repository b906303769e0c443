#include "machine/group_time.hpp"

#include <algorithm>
#include <utility>

namespace hauberk::machine {
namespace {

/// Then that member is taken for gone. Its reading would otherwise confirm the next wrong clock.
constexpr std::uint64_t silent_notes_max = 64;
constexpr std::chrono::seconds others_silent_max{2};
/// A member that restarts alone counts on from the last time in the log, so that should be recent.
constexpr std::chrono::minutes clock_rest_max{1};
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
  follow(state, now);
  const bool is_lone = clock.what == note::kind::lone_clock;
  own_in_a_row_ = is_own ? own_in_a_row_ + 1 : 0;
  was_alone_ = is_own && is_lone;
  if (!is_own) heard_other_at_ = now;
  if (members_ == 0) return;
  has_heard_own_ = has_heard_own_ || (is_own && clock.round == round_);
  has_heard_other_ = has_heard_other_ || (has_heard_own_ && (!is_own || is_lone));
  if (is_own || clock.asks == note::request::none) return;
  is_asked_ = true;
  is_awaited_ = is_awaited_ || clock.asks == note::request::at_once || now >= told_at_ + step_;
}

void own_clock::note_members(std::size_t count, const group_time& state, steady_time now) {
  follow(state, now);
  if (count > members_) heard_other_at_ = now;
  members_ = count;
  if (count == 0) begin_round(now);
}

// The others were silent because nobody had asked them, unless that was so before the rest, too.
void own_clock::begin_round(steady_time now) {
  ++round_;
  has_heard_own_ = has_heard_other_ = false;
  if (!was_alone_) heard_other_at_ = now;
}

bool own_clock::use(steady_time now) {
  is_used_ = true;
  return has_rested(now);
}

std::optional<note> own_clock::tell(std::chrono::system_clock::time_point wall, steady_time now,
                                    circumstances here) {
  const bool asks = std::exchange(is_used_, false) || !is_current() || now >= asked_at_ + clock_rest_max;
  const bool answers = std::exchange(is_asked_, false) || (here.is_deaf && members_ > 1);
  is_awaited_ = false;
  if (members_ == 0 || (!asks && !answers)) return std::nullopt;
  if (asks && has_rested(now)) begin_round(now);
  const bool are_others_silent = asks && own_in_a_row_ >= 2 && now > heard_other_at_ + others_silent_max;
  // A founder waits for a second clock as long as nobody needs the time.
  const bool is_alone = (members_ == 1 || are_others_silent) && (offset_ || here.is_needed);
  if (members_ == 1 && !is_alone) return std::nullopt;
  // So a clock that is behind holds nothing up, and one that is ahead does not count when it is left alone.
  const std::int64_t continued = offset_ ? *offset_ + milliseconds_of(now) : 0;
  const std::int64_t reading =
      is_alone && was_confirmed_ ? continued : std::max(continued, milliseconds_of(wall));
  told_at_ = now;
  if (asks) asked_at_ = now;
  const note::request urgency = is_current() ? note::request::each_step : note::request::at_once;
  return note{.what = is_alone ? note::kind::lone_clock : note::kind::clock,
              .value = static_cast<std::uint64_t>(reading),
              .asks = asks ? urgency : note::request::none,
              .round = round_};
}

}  // namespace hauberk::machine
