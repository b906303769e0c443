// MariaDB takes no lock away from LOCK TABLES, not even while that statement still waits for its other ones.
// Its deadlock detector does not know that commits wait for their order, so the server would stand still for
// good. And where it sees the deadlock, it gives up the DDL, which the other servers complete. So such a
// statement is interrupted, which changes no data. A session that has its locks and waits for its turn
// gives up its change instead (`clients::keeps_change`).
#include "wsrep/node/watches.hpp"

#include <chrono>
#include <utility>

#include "wsrep/server/lock_waits.hpp"
#include "wsrep/server/shutdown.hpp"

namespace hauberk::wsrep {

void watch_table_locks(node& of, os::mailbox<bool>& end) {
  using namespace std::chrono_literals;
  constexpr auto between_looks = 250ms;
  constexpr int looks_of_standstill = 20;  // an applier may only wait for a session that has its locks
  constexpr int looks_until_warning = 40;
  if (!of.host.names.replication.is_whole) return;

  position_t applied = 0;
  int still_looks = 0, blocked_looks = 0;
  lock_waits earlier;
  while (!end.take(os::now() + between_looks)) {
    const position_t before = std::exchange(applied, of.applied.passed());
    const bool is_in_ddl = of.ddl.is_running();
    const bool stands_still = applied == before && (is_in_ddl || of.ask(&views::last) > applied);
    still_looks = stands_still ? still_looks + 1 : 0;
    const bool is_long_standstill = still_looks != 0 && still_looks % looks_of_standstill == 0;
    if (!(is_in_ddl || is_long_standstill) || is_starting(of.host) || is_shutting_down(of.host)) {
      earlier = {};
      blocked_looks = 0;
      continue;
    }
    const lock_waits now = find_lock_waits(of.host.names, is_in_ddl ? of.ddl.session() : 0);
    blocked_looks = is_in_ddl && now.has_replicated_work ? blocked_looks + 1 : 0;
    if (blocked_looks == looks_until_warning)
      of.host.log(log_level::warning,
                  "DDL has waited 10 s for a table that a client has locked here, and others wait for that "
                  "DDL. End that client's LOCK TABLES");
    const bool may_hold_up_cluster = is_long_standstill && now.has_replicated_work;
    if (may_hold_up_cluster) ++of.lock_standstills;
    const bool is_ddl_held_up = blocked_looks != 0 && blocked_looks % looks_until_warning == 0;
    if (is_ddl_held_up || (may_hold_up_cluster && !is_in_ddl)) of.out.end_delays();
    for (const auto& [session, locks] : now.lockers) {
      // To read, it holds a weaker lock while it waits, and the DDL needs that at its end.
      const bool will_meet_ddl =
          is_in_ddl && locks == table_locks::some_to_read && earlier.lockers.contains(session);
      if ((will_meet_ddl || may_hold_up_cluster) && interrupt_statement(of.host.names, session))
        of.host.log(log_level::warning,
                    "interrupts the LOCK TABLES of connection " + std::to_string(session) +
                        ", which waits for a lock, and may hold one that replication needs. For a dump, use "
                        "--single-transaction");
    }
    earlier = now;
  }
}

}  // namespace hauberk::wsrep
