#include "wsrep/server/ddl_support.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <span>
#include <utility>

#include "wsrep/os/threads.hpp"

namespace hauberk::wsrep {

// The calling thread has a session already, so another one runs it.
bool run_locally(const server_exports& names, const std::string& statement,
                 const local_session::row_taker& take_row) {
  bool has_succeeded = false;
  {
    const os::thread running(
        [&] { has_succeeded = local_session(names.replication).run(statement, take_row); });
  }
  return has_succeeded;
}

std::optional<std::vector<std::string>> values_of(const server_exports& names, const std::string& query) {
  std::vector<std::string> values;
  const auto take_row = [&](std::span<const char* const> row) {
    for (const char* const one : row) values.emplace_back(one == nullptr ? "" : one);
  };
  return run_locally(names, query, take_row) ? std::optional(std::move(values)) : std::nullopt;
}

bool is_release_for_passing(std::string_view version) {
  constexpr auto first_releases = std::to_array<std::pair<std::string_view, int>>(
      {{"10.11.", 19}, {"11.4.", 13}, {"11.8.", 9}, {"12.3.", 3}});
  return std::ranges::any_of(first_releases, [&](const auto& one) {
    const auto& [series, first] = one;
    int release = 0;
    if (version.starts_with(series))
      std::from_chars(version.data() + series.size(), version.data() + version.size(), release);
    return release >= first;
  });
}

std::string obstacle_to_passing(const server_exports& names) {
  const ddl_exports& ddl = names.ddl;
  const bool has_names = ddl.log_mutex != nullptr && ddl.create_appliers != nullptr &&
                         ddl.session_options != nullptr && ddl.version != nullptr &&
                         names.replication.is_whole && names.skips_errors != nullptr;
  if (!has_names || ddl.is_debug_build) return "this build of MariaDB does not support it";
  if (!is_release_for_passing(ddl.version))
    return "it needs MariaDB 10.11.19, 11.4.13, 11.8.9 or 12.3.3, or a later release of these series";
  // The statement draws its GTID when it begins, and is logged when it ends.
  if (*names.gtids.is_on) return "wsrep_gtid_mode is ON";
  // That setting is off while an applier runs DDL: see `reported_errors`.
  if (*names.skips_errors) return "slave_skip_errors is set";
  return {};
}

bool has_table_locks(const server_exports& names) {
  constexpr long long within_lock_tables = 1LL << 21U;
  const void* const session = names.ddl.session_options == nullptr ? nullptr : names.own_session();
  return session != nullptr && names.ddl.session_options(session, within_lock_tables) != 0;
}

bool may_have_signs_in_letters(const server_exports& names) {
  constexpr auto character_sets = std::to_array<std::string_view>({"big5", "cp932", "gbk", "sjis"});
  const void* const name = names.value(names.variable("character_set_client"), names.own_session());
  return name != nullptr && std::ranges::count(character_sets, static_cast<const char*>(name)) != 0;
}

// The server's key for one has both names, each with a zero, and the lower four bytes of two ids.
bool has_temporary_table(const server_exports& names, const table_name& table) {
  std::string key = table.database + '\0' + table.table + '\0';
  for (const char* const id : {"server_id", "pseudo_thread_id"}) {
    const void* const value = names.value(names.variable(id), names.own_session());
    if (value != nullptr) key.append(static_cast<const char*>(value), 4);
  }
  return names.ddl.find_temporary(names.own_session(), key.data(), key.size()) != nullptr;
}

bool has_time_limit(const server_exports& names) {
  const void* const seconds = names.value(names.variable("max_statement_time"), names.own_session());
  return seconds != nullptr && *static_cast<const double*>(seconds) > 0;
}

std::optional<bool> has_rows(const server_exports& names, const table_name& table) {
  const auto found = values_of(
      names, "SET STATEMENT lock_wait_timeout=1 FOR SELECT 1 FROM " + quoted_name(table) + " LIMIT 1");
  return found ? std::optional(!found->empty()) : std::nullopt;
}

std::optional<std::vector<std::string>> relatives_of(const server_exports& names, const std::string& table) {
  return values_of(names, "SELECT FOR_NAME, REF_NAME FROM information_schema.INNODB_SYS_FOREIGN WHERE '" +
                              table + "' IN (FOR_NAME, REF_NAME)");
}

std::optional<bool> has_fragments(const server_exports& names) {
  const auto found = values_of(names, "SELECT 1 FROM mysql.wsrep_streaming_log LIMIT 1");
  return found ? std::optional(!found->empty()) : std::nullopt;
}

}  // namespace hauberk::wsrep
