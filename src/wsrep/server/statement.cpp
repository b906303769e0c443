#include "wsrep/server/statement.hpp"

#include <algorithm>
#include <array>
#include <atomic>
#include <optional>
#include <string_view>
#include <utility>

#include "wsrep/os/files.hpp"

namespace hauberk::wsrep {
namespace {

/// Nothing while this thread is not watched.
std::optional<std::uint32_t>& machine_error() {
  thread_local std::optional<std::uint32_t> code;
  return code;
}

std::atomic<server_exports::error_hook>& servers_hook() {
  static std::atomic<server_exports::error_hook> hook;
  return hook;
}

std::atomic<const char*>& tables_folder() {
  static std::atomic<const char*> folder;
  return folder;
}

// Errors about files have their cause only in the text. A table is also full at the limit of a session's
// variable, which the other servers do not have. InnoDB grows a file by 64 MiB at most.
bool is_of_machine(unsigned code, std::string_view text) {
  constexpr unsigned table_is_full = 1114;
  if (code == table_is_full)
    return tables_folder() != nullptr && os::is_full(tables_folder().load(), 72U << 20U);
  constexpr auto of_machine = std::to_array<unsigned>({5, 20, 1021, 1037, 1041, 1135});
  constexpr auto of_files =
      std::to_array<unsigned>({1, 2, 3, 4, 21, 27, 1004, 1005, 1006, 1024, 1025, 1026, 1030});
  constexpr auto causes =
      std::to_array<std::string_view>({"No space left on device", "Disk quota exceeded", "Input/output error",
                                       "No more room in record file", "Cannot allocate memory"});
  const auto is_named = [&](std::string_view cause) { return text.find(cause) != text.npos; };
  return std::ranges::count(of_machine, code) != 0 ||
         (std::ranges::count(of_files, code) != 0 && std::ranges::any_of(causes, is_named));
}

void note_error(unsigned code, const char* text, unsigned long flags) {
  constexpr unsigned long note = 1024, warning = 2048;
  if (machine_error() == 0U && (flags & (note | warning)) == 0 && text != nullptr &&
      is_of_machine(code, text))
    machine_error() = code;
  servers_hook().load()(code, text, flags);
}

}  // namespace

// The hook stays: this library is never unloaded. One change of the schema runs at a time.
void watch_for_machine_errors(const server_exports& names) {
  machine_error() = 0;
  if (names.on_error == nullptr || *names.on_error == note_error) return;
  tables_folder() = names.tables_folder;
  servers_hook() = *names.on_error;
  std::atomic_ref(*names.on_error).store(note_error);
}

std::uint32_t take_machine_error() { return std::exchange(machine_error(), std::nullopt).value_or(0); }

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
