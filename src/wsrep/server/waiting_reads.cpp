#include "wsrep/server/waiting_reads.hpp"

#include <atomic>
#include <cstdlib>
#include <span>
#include <vector>

#include "wsrep/server/local_session.hpp"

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

}  // namespace

void set_reads_waiting(const server_exports& names, bool are_waiting) {
  const void* const variable = names.variable("wsrep_sync_wait");
  const bool can_reach_sessions =
      names.replication.is_whole && names.lock_session != nullptr && names.unlock_session != nullptr;
  if (variable == nullptr || !can_reach_sessions) return;
  change_mask(names.value(variable), are_waiting);  // first, since new sessions copy it
  const bool is_shutting_down = names.is_shutting_down != nullptr && *names.is_shutting_down;
  if (is_shutting_down) return;
  for (const long long id : session_ids(names)) {
    void* const session = names.lock_session(id, false);
    if (session == nullptr) continue;
    change_mask(names.value(variable, session), are_waiting);
    names.unlock_session(session);
  }
}

}  // namespace hauberk::wsrep
