// In a hiccup the server still counts itself as primary, and would answer reads while the others commit. So
// reads wait, as commits do, from at most 2.5 `evs.suspect_timeout` after the last sign of a quorum. The
// group is asked directly, since a backup's lock may hold up the reader of its events.
#include "wsrep/node/watches.hpp"

#include <algorithm>
#include <atomic>
#include <chrono>
#include <cstdlib>
#include <span>
#include <vector>

#include "wsrep/options/live_options.hpp"
#include "wsrep/server/local_session.hpp"
#include "wsrep/server/shutdown.hpp"

namespace hauberk::wsrep {
namespace {

// The session's own thread may assign the variable at any time, and that assignment wins.
void change_mask(void* variable, bool are_waiting) {
  constexpr unsigned before_reads = 1, mark = 16;  // no SET accepts the second
  const std::atomic_ref mask(*static_cast<unsigned*>(variable));
  unsigned before = mask.load();
  if (are_waiting && (before & before_reads) == 0)
    mask.compare_exchange_strong(before, before | before_reads | mark);
  if (!are_waiting && (before & mark) != 0)
    mask.compare_exchange_strong(before, before & ~(before_reads | mark));
}

// SHOW needs no temporary table, and so no room on a disk.
std::vector<long long> session_ids(const server_exports& names) {
  std::vector<long long> ids;
  const auto take_row = [&](std::span<const char* const> row) {
    ids.push_back(std::strtoll(row.front(), nullptr, 10));
  };
  static_cast<void>(local_session(names.replication).run("SHOW PROCESSLIST", take_row));
  return ids;
}

// MariaDB asks the provider before a read only in a session that has `wsrep_sync_wait`. So while reads have
// to wait, all sessions get that setting, with a mark beside it by which they lose it again. The server then
// spares sessions with `wsrep_dirty_reads`, and transactions that are open. It also covers sessions that
// begin later. A session that has the setting by itself keeps it, and so does one that sets it meanwhile.
void set_reads_waiting(const server& host, bool are_waiting) {
  const server_exports& names = host.names;
  const void* const variable = names.variable("wsrep_sync_wait");
  const bool can_reach_sessions =
      names.replication.is_whole && names.lock_session != nullptr && names.unlock_session != nullptr;
  if (variable == nullptr || !can_reach_sessions) return;
  change_mask(names.value(variable), are_waiting);  // first, since new sessions copy it
  if (is_shutting_down(host)) return;
  for (const long long id : session_ids(names)) {
    void* const session = names.lock_session(id, false);
    if (session == nullptr) continue;
    change_mask(names.value(variable, session), are_waiting);
    names.unlock_session(session);
  }
}

}  // namespace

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
    if (must_wait || were_waiting) set_reads_waiting(of.host, must_wait);
    were_waiting = must_wait;
  }
  if (were_waiting) set_reads_waiting(of.host, false);
}

}  // namespace hauberk::wsrep
