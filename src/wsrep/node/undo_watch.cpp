// InnoDB notes the position of a commit in that transaction's undo tablespace, and loses it when it truncates
// that one (`innodb_undo_log_truncate`). After a crash the tables would name an older position than they
// have, and transactions would be applied twice. A later commit goes to another tablespace, and makes up for
// it. So whenever commits pause, the server writes its position once more, which goes to the system
// tablespace.
#include "wsrep/node/watches.hpp"

#include <atomic>
#include <chrono>
#include <memory>
#include <utility>

#include "wsrep/server/shutdown.hpp"

namespace hauberk::wsrep {
namespace {

/// Null unless this server has tablespaces that InnoDB could truncate. `SET GLOBAL` can change it.
bool* find_truncation_option(const server_exports& names) {
  const auto* const count =
      static_cast<const unsigned*>(names.value(names.variable("innodb_undo_tablespaces")));
  if (count == nullptr || *count < 2) return nullptr;
  return static_cast<bool*>(names.value(names.variable("innodb_undo_log_truncate")));
}

// Clients commit beside this task. None can while it holds the turn, once all that was read is applied.
bool write_position_at_rest(node& of, position_t at, void* applier, bool& is_last) {
  if (!of.turn.try_acquire()) return false;
  const bool is_at_rest =
      of.out.to() && !of.has_failed() && of.applied.passed() == at && of.ask(&views::last) == at;
  const bool is_written =
      is_at_rest && of.write_position({of.folder.with(&folder_state::history), at}, applier, is_last);
  of.turn.release();
  // The truncation may have been faster, and is on the disk at once.
  if (is_written) of.folder.sync_tables_or_fail();
  return is_written;
}

}  // namespace

void watch_undo(node& of, os::mailbox<bool>& end) {
  using namespace std::chrono_literals;
  constexpr auto while_off = 50ms, while_on = 2ms;
  const auto sleep = [&end](std::chrono::milliseconds span) { return !end.take(os::now() + span); };
  while (is_starting(of.host))
    if (!sleep(while_off)) return;
  bool* const option = find_truncation_option(of.host.names);
  if (option == nullptr) return;

  const std::atomic_ref is_on(*option);
  if (is_on)
    of.host.log(log_level::warning,
                "innodb_undo_log_truncate is ON. Keep it out of the configuration, and use SET GLOBAL while "
                "you need it: a truncation during --wsrep-recover can take the tables' position back");
  // A task that waits in the queue owns it, too.
  const auto written = std::make_shared<std::atomic<position_t>>(0);
  for (position_t before = 0; sleep(is_on ? while_on : while_off);) {
    const position_t at = of.applied.passed();
    const bool has_paused = std::exchange(before, at) == at;
    if (!is_on || !has_paused || at == *written || written.use_count() > 1) continue;
    of.queue_alone([&of, at, written](void* applier, bool& is_last) {
      if (write_position_at_rest(of, at, applier, is_last)) *written = at;
    });
  }
}

}  // namespace hauberk::wsrep
