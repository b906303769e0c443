#include "wsrep/server/statement.hpp"

#include <algorithm>
#include <array>

namespace hauberk::wsrep {

bool is_statement_killed(const server_exports& names) {
  const void* const session = names.own_session == nullptr ? nullptr : names.own_session();
  return session != nullptr && names.kill_level(session) != 0;
}

std::uint32_t error_of_kill(const server_exports& names) {
  // A stop, KILL QUERY, KILL CONNECTION, max_statement_time.
  constexpr std::array<std::uint32_t, 4> by_kill{1053, 1317, 1927, 1969};
  const std::uint32_t code = names.error_number(names.own_session());
  return std::ranges::find(by_kill, code) == by_kill.end() ? 0 : code;
}

}  // namespace hauberk::wsrep
