#include "engine/links/link_log.hpp"

#include <algorithm>
#include <array>

namespace hauberk::engine {
namespace {

/// Came to the port and never said who it is: a load balancer that looks whether somebody listens, a browser,
/// a scanner.
bool is_caller(const link::down& end) {
  using tls::check;
  constexpr std::array kinds{check::other, check::foreign, check::no_certificate};
  return end.peer.empty() && !end.told_by_peer && std::ranges::find(kinds, end.failed) != kinds.end();
}

/// The line about it without the port that it came from, which is another one each time.
std::string kind_of(const link::down& end) {
  const auto at = end.why.text.find(end.remote);
  const auto colon = end.remote.rfind(':');
  return at == std::string::npos || colon == std::string::npos
             ? end.why.text
             : end.remote.substr(0, colon) + end.why.text.substr(at + end.remote.size());
}

}  // namespace

void link_log::say(log_limiter& limit, base::level level, const std::string& begin, const link::down& end,
                   const std::string& times) {
  limit.say(strand_.now, settings_.log, level, begin + end.why.text + times,
            {{"check", tls::name_of(end.failed)}, {"address", end.remote}, {"peer", end.peer}});
}

void link_log::note_end(const link::down& end) {
  const bool was_dropped = end.failed != tls::check::other || end.why.code == errc::bad_certificate;
  if (!was_dropped || end.told_by_peer) return;
  ++numbers_.count.links_dropped;
  say(peer_lines_, base::level::warning, "dropped a ", end);
}

void link_log::note_other_timing(const link::down& end) {
  door_lines_.say(strand_.now, settings_.log, base::level::info,
                  "no link yet, until the node that joins has the group's settings: " + end.why.text);
}

void link_log::note_refusal(bool is_dialled, const link::down& end) {
  // Nobody refused anybody: a node that is going down, or somebody who only looked (hauberk doctor).
  if (!is_dialled && end.told_by_peer && end.why.code == errc::closed)
    return say(door_lines_, base::level::info, "no link: ", end);
  ++numbers_.count.links_refused;
  ++numbers_.count.refused_by[static_cast<std::size_t>(end.failed)];
  if (is_dialled) return;
  if (!is_caller(end)) return say(door_lines_, base::level::warning, "refused a ", end);
  const bool is_nothing = end.failed == tls::check::other;
  if (const auto times = callers_.see(strand_.now, kind_of(end)))
    say(door_lines_, is_nothing ? base::level::info : base::level::warning,
        is_nothing ? "no link: " : "refused a ", end, *times);
}

}  // namespace hauberk::engine
