#include "wsrep/server/statement.hpp"

#include <algorithm>
#include <array>

#include "wsrep/server/exports.hpp"

namespace hauberk::wsrep {
namespace {

const void* own_session() {
  const auto ask = server_exports::of_this_process().own_session;
  return ask == nullptr ? nullptr : ask();
}

}  // namespace

bool is_statement_killed() {
  const auto ask = server_exports::of_this_process().kill_level;
  const void* const session = own_session();
  return ask != nullptr && session != nullptr && ask(session) != 0;
}

std::uint32_t error_of_kill() {
  // A stop, KILL QUERY, KILL CONNECTION, max_statement_time.
  constexpr std::array<std::uint32_t, 4> by_kill{1053, 1317, 1927, 1969};
  const auto ask = server_exports::of_this_process().error_number;
  const void* const session = own_session();
  const std::uint32_t code = ask != nullptr && session != nullptr ? ask(session) : 0;
  return std::ranges::find(by_kill, code) == by_kill.end() ? 0 : code;
}

}  // namespace hauberk::wsrep
