#include "wsrep/server/lock_waits.hpp"

#include <charconv>
#include <cstddef>
#include <string>
#include <string_view>

#include "wsrep/server/local_session.hpp"

namespace hauberk::wsrep {

void lock_waits::take_row(std::span<const char* const> row, std::uint64_t session_of_ddl) {
  constexpr std::size_t id = 0, user = 1, state = 6, statement = 7;
  const auto text = [&](std::size_t column) -> std::string_view {
    return column < row.size() && row[column] != nullptr ? row[column] : "";
  };
  // Another thread that looks at the lock's waiters gives replicated work the second state.
  if (text(state) != "Waiting for table metadata lock" && text(state) != "Waiting to execute in isolation")
    return;
  std::uint64_t session = 0;
  std::from_chars(text(id).data(), text(id).data() + text(id).size(), session);
  if (const table_locks locks = table_locks_of(text(statement)); locks != table_locks::none)
    lockers.emplace(session, locks);
  else if (text(user) == "system user" || session == session_of_ddl)
    has_replicated_work = true;
}

lock_waits find_lock_waits(const server_exports& names, std::uint64_t session_of_ddl) {
  lock_waits found;
  const auto take_row = [&](std::span<const char* const> row) { found.take_row(row, session_of_ddl); };
  return local_session(names.replication).run("SHOW PROCESSLIST", take_row) ? found : lock_waits();
}

bool interrupt_statement(const server_exports& names, std::uint64_t session) {
  return local_session(names.replication).run("KILL QUERY " + std::to_string(session));
}

}  // namespace hauberk::wsrep
