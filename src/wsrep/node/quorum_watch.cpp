#include "wsrep/node/quorum_watch.hpp"

#include <algorithm>
#include <chrono>

#include "wsrep/options/live_options.hpp"
#include "wsrep/server/shutdown.hpp"
#include "wsrep/server/waiting_reads.hpp"

namespace hauberk::wsrep {

// The group is primary for 0.8 timeouts after the last sign of a quorum. One more lets an election pass
// unnoticed, and the rest is for the next look and for reaching all sessions.
void watch_quorum(node& of, group& in, os::mailbox<bool>& end) {
  using namespace std::chrono_literals;
  using std::chrono::milliseconds;
  const auto suspect_timeout = [&in] {
    return duration_of(option_of(in, "evs.suspect_timeout")).value_or(1s);
  };
  os::instant primary_at = os::now();
  bool were_waiting = false;
  milliseconds timeout = suspect_timeout();
  while (!end.take(os::now() + std::clamp<milliseconds>(timeout / 5, 10ms, 200ms))) {
    if (in.wait_primary(0ms))
      primary_at = os::now();
    else
      timeout = suspect_timeout();  // it may have changed
    // A server that has been told refuses reads by itself, except those by which people ask for its state.
    const bool answers_reads = of.life().is_primary() && !is_starting(of.host);
    const bool must_wait = answers_reads && os::now() - primary_at > timeout;
    if (must_wait || were_waiting) set_reads_waiting(of.host.names, must_wait);
    were_waiting = must_wait;
  }
  if (were_waiting) set_reads_waiting(of.host.names, false);
}

}  // namespace hauberk::wsrep
