#include "wsrep/core/hiccup.hpp"

#include <algorithm>
#include <utility>

namespace hauberk::wsrep {
namespace {

using namespace std::chrono_literals;

/// Of silence, before the server is told. After a cut of 4 s TCP may send again only at 6.4 s.
constexpr std::chrono::milliseconds silence_max = 7500ms;
/// Between two events while it catches up.
constexpr auto gap_max = 3s;
constexpr auto force_period = 1s;

}  // namespace

// The lease has lasted for most of `evs.suspect_timeout` by now. After `evs.inactive_timeout` the others
// remove this server, and end what it has sent in parts.
bool hiccup::begin(const group_rules& rules, instant now) {
  began_at_ = looked_at_ = until_ = now;
  if (rules.is_isolated) return false;
  until_ += std::min(rules.inactive_timeout, silence_max) - rules.suspect_timeout * 4 / 5;
  // The others are suspected a little after the lease has ended, and only then is it known who is left.
  if (rules.ignores_split_brain) until_ = std::max(until_, now + rules.suspect_timeout / 5 + 200ms);
  return until_ > now;
}

// Once the group has taken it back, only what waits for the appliers is left.
bool hiccup::note_progress(bool is_taken_back, instant now) {
  until_ = std::max(until_, now + gap_max);
  return now < began_at_ + wait_max || is_taken_back;
}

hiccup::step hiccup::next_step(const group_rules& rules, instant now) {
  // A process that stood still has heard nothing: its links get time to bring what has happened.
  if (now - std::exchange(looked_at_, now) > 1s && rules.ignores_split_brain)
    until_ = std::max(until_, now + 2s);
  if (now < until_) return step::wait;
  until_ = now + force_period;
  return is_forcing_ || !rules.ignores_split_brain || rules.is_isolated ? step::tell : step::force_half;
}

void hiccup::note_force(instant now) {
  is_forcing_ = true;
  until_ = now + wait_max;
}

}  // namespace hauberk::wsrep
