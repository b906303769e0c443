#include "wsrep/quorum/hiccup.hpp"

#include <algorithm>
#include <utility>

#include "wsrep/options/live_options.hpp"

namespace hauberk::wsrep {
namespace {

using namespace std::chrono_literals;

/// Of silence, before the server is told. After a cut of 4 s TCP may send again only at 6.4 s.
constexpr std::chrono::milliseconds silence_max = 7500ms;
/// Between two events while it catches up.
constexpr auto gap_max = 3s;
/// For catching up, and for a client whose server reads no events, as under a backup lock.
constexpr auto wait_max = 20s;
constexpr auto force_period = 1s;

std::chrono::milliseconds timeout_of(const group& in, const char* key) {
  const auto text = in.get_option(key);
  return text ? duration_of(*text).value_or(0ms) : 0ms;
}

bool is_set(const group& in, const char* key) {
  const auto text = in.get_option(key);
  return text && is_true(*text);
}

}  // namespace

bool is_durable(const group& in) { return is_set(in, "pc.durable"); }

bool ignores_split_brain(const group& in) { return is_set(in, "pc.ignore_sb"); }

// The lease has lasted for most of `evs.suspect_timeout` by now. After `evs.inactive_timeout` the others
// remove this server, and end what it has sent in parts.
bool hiccup::begin(const group& in) {
  began_at_ = looked_at_ = until_ = clock::now();
  if (is_set(in, "gmcast.isolate")) return false;
  until_ += std::min(timeout_of(in, "evs.inactive_timeout"), silence_max) -
            timeout_of(in, "evs.suspect_timeout") * 4 / 5;
  // The others are suspected a little after the lease has ended, and only then is it known who is left.
  if (ignores_split_brain(in))
    until_ = std::max(until_, looked_at_ + timeout_of(in, "evs.suspect_timeout") / 5 + 200ms);
  return until_ > looked_at_;
}

// Once the group has taken it back, only what waits for the appliers is left.
bool hiccup::note_progress(group& in) {
  const auto now = clock::now();
  until_ = std::max(until_, now + gap_max);
  return now < began_at_ + wait_max || in.wait_primary(0ms);
}

bool hiccup::has_lasted(group& in) {
  const auto now = clock::now();
  // A process that stood still has heard nothing: its links get time to bring what has happened.
  if (now - std::exchange(looked_at_, now) > 1s && ignores_split_brain(in))
    until_ = std::max(until_, now + 2s);
  if (now < until_) return false;
  until_ = now + force_period;
  if (is_forcing_ || !ignores_split_brain(in) || is_set(in, "gmcast.isolate") || !in.force_half())
    return true;
  is_forcing_ = true;
  until_ = now + wait_max;  // it waits for the others of its half
  return false;
}

bool wait_out_hiccup(const shared_life& life, group& in, hiccup::clock::time_point since) {
  if (!life.now().counts_on_quorum() || hiccup::clock::now() > since + wait_max) return false;
  const auto back = in.wait_primary(20ms);
  return back || back.error().code == errc::timed_out;
}

}  // namespace hauberk::wsrep
