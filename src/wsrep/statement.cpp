#include "wsrep/statement.hpp"

#include <dlfcn.h>

#include <algorithm>
#include <array>

namespace hauberk::wsrep {
namespace {

template <typename Function>
Function* exported(const char* name) {
  return reinterpret_cast<Function*>(::dlsym(RTLD_DEFAULT, name));
}

const void* own_session() {
  static auto* const ask = exported<void*()>("_current_thd");
  return ask == nullptr ? nullptr : ask();
}

}  // namespace

bool is_statement_killed() {
  static auto* const ask = exported<int(const void*)>("thd_kill_level");
  const void* const session = own_session();
  return ask != nullptr && session != nullptr && ask(session) != 0;
}

std::uint32_t error_of_kill() {
  // A stop, KILL QUERY, KILL CONNECTION, max_statement_time.
  constexpr std::array<std::uint32_t, 4> by_kill{1053, 1317, 1927, 1969};
  static auto* const ask = exported<unsigned(const void*)>("thd_get_error_number");
  const void* const session = own_session();
  const std::uint32_t code = ask != nullptr && session != nullptr ? ask(session) : 0;
  return std::ranges::find(by_kill, code) == by_kill.end() ? 0 : code;
}

}  // namespace hauberk::wsrep
