#include "wsrep/server/portable_ddl.hpp"

#include <array>
#include <atomic>
#include <cmath>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "base/format.hpp"
#include "wsrep/server/binlog_events.hpp"
#include "wsrep/server/ddl_kind.hpp"
#include "wsrep/server/ddl_support.hpp"

namespace hauberk::wsrep {
namespace {

// ---- variables ----

struct session_variable {
  enum class type : std::uint8_t { text, flag, number };
  std::string_view name;
  type of;
  ddl_subject matters_for = ddl_subject::table;
};

// The events have `sql_mode`, the character sets, and the flags for checks and for timestamps.
constexpr session_variable time_zone{"time_zone", session_variable::type::text};
constexpr auto travelling_variables = std::to_array<session_variable>({
    time_zone,
    {"default_storage_engine", session_variable::type::text},
    {"enforce_storage_engine", session_variable::type::text},
    {"alter_algorithm", session_variable::type::text},
    {"system_versioning_alter_history", session_variable::type::text},
    {"innodb_strict_mode", session_variable::type::flag},
    {"innodb_compression_default", session_variable::type::flag},
    {"innodb_ft_enable_stopword", session_variable::type::flag},
    {"innodb_default_encryption_key_id", session_variable::type::number},
    {"div_precision_increment", session_variable::type::number},
    {"default_week_format", session_variable::type::number},
    {"old_passwords", session_variable::type::flag, ddl_subject::account},
});

/// In the calling thread's session, as SQL. Nothing if this release has no such variable.
std::optional<std::string> value_of(const server_exports& names, const session_variable& wanted) {
  const void* const variable = names.variable(wanted.name);
  if (variable == nullptr) return std::nullopt;
  const void* const value = names.value(variable, names.own_session());
  if (value == nullptr) return "NULL";
  if (wanted.of == session_variable::type::text) return fmt::format("'{}'", static_cast<const char*>(value));
  if (wanted.of == session_variable::type::flag) return *static_cast<const bool*>(value) ? "1" : "0";
  return std::to_string(*static_cast<const std::uint32_t*>(value));
}

bool has_own_meaning_of_utf8(const server_exports& names) {
  const auto is_utf8mb3 = [](const void* modes) {
    const std::string_view text = modes == nullptr ? "" : static_cast<const char*>(modes);
    return text.find("UTF8_IS_UTF8MB3") != std::string_view::npos;
  };
  const void* const old_mode = names.variable("old_mode");
  return is_utf8mb3(names.value(old_mode, names.own_session())) != is_utf8mb3(names.global_text(old_mode));
}

// ---- words ----

/// Passes the word. True if it begins something whose value belongs to one server or session.
bool take_volatile_word(sql_words& words) {
  if (words.take({"@", "CURRENT_USER", "CURRENT_ROLE", "NEXTVAL", "CURRVAL"})) return true;
  if (words.take({"NEXT", "PREVIOUS"})) return words.is({"VALUE"});
  const bool is_function =
      words.is({"UUID", "UUID_SHORT", "UUID_V4", "UUID_V7", "SYS_GUID", "RAND", "RANDOM_BYTES", "ENCRYPT",
                "SYSDATE", "CONNECTION_ID", "USER", "SESSION_USER", "SYSTEM_USER", "VERSION", "LASTVAL",
                "LAST_INSERT_ID", "ROW_COUNT", "FOUND_ROWS"});
  words.advance();
  return is_function && words.is({"("});
}

/// Before the first of those words.
bool has_volatile_word(sql_words words, sql_words::choice end) {
  while (!words.is_at_end() && !words.is(end))
    if (take_volatile_word(words)) return true;
  return false;
}

/// A server without that time zone cannot run the statement, so it is sent only where it may matter.
bool depends_on_time(const sql_text& statement) {
  sql_words words = sql_words::behind_settings(statement);
  const ddl_subject subject = subject_of(statement);
  if (subject != ddl_subject::table) return subject == ddl_subject::event;
  const bool names_time = words.has({"TIMESTAMP", "CURRENT_TIMESTAMP", "NOW", "LOCALTIME", "LOCALTIMESTAMP",
                                     "CURRENT_DATE", "CURDATE", "CURRENT_TIME", "CURTIME", "UTC_TIMESTAMP",
                                     "UTC_TIME", "UNIX_TIMESTAMP", "FROM_UNIXTIME", "VERSIONING"});
  if (words.is({"ALTER"})) return names_time || words.has({"MODIFY", "CHANGE", "AS", "CHECK", "PARTITION"});
  const auto may_be_date = [](std::string_view word) {
    const bool is_quoted = word.size() > 2 && (word[0] == '\'' || word[0] == '"');
    return is_quoted && word[1] >= '1' && word[1] <= '9';
  };
  while (!words.is_at_end() && !words.is({"PARTITION"}) && !may_be_date(words.as_written())) words.advance();
  return names_time && !words.is_at_end();
}

/// The server would take the accounts one after the other, and refuse only those that it has to create.
bool may_grant_in_part(const server_exports& names, const sql_text& statement) {
  constexpr std::uint64_t create_user = 1U << 25U;
  sql_words words = sql_words::behind_settings(statement);
  if (!words.take({"GRANT"}) || !words.take_through({"TO"}) || !words.has_list()) return false;
  const bool may_create = words.has({"IDENTIFIED"}) || (statement.mode & sql_text::no_auto_create_user) == 0;
  return may_create && names.ddl.lacks_privilege(names.own_session(), create_user, true);
}

/// The first account without a password that a server's process creates fixes the plugin of all later ones.
bool may_choose_old_plugin(const server_exports& names, const sql_text& statement) {
  const void* const variable = names.variable("old_passwords");
  const auto is_on = [](const void* flag) { return flag != nullptr && *static_cast<const bool*>(flag); };
  const bool is_sessions_choice =
      is_on(names.value(variable, names.own_session())) && !is_on(names.value(variable));
  sql_words words = sql_words::behind_settings(statement);
  const bool may_create = subject_of(statement) == ddl_subject::account &&
                          (words.is({"GRANT"}) ? words.take_through({"TO"}) : words.is({"CREATE"}));
  return is_sessions_choice && may_create && (words.has_list() || !words.has({"IDENTIFIED"}));
}

/// Of GRANT PROXY or REVOKE PROXY. A host without quotes may have dots.
std::optional<account> proxied_account(const sql_text& statement) {
  sql_words words = sql_words::behind_settings(statement);
  if (!words.take({"GRANT", "REVOKE"}) || !words.take({"PROXY"}) || !words.take({"ON"}) ||
      words.is({"CURRENT_USER"}))
    return std::nullopt;
  const auto take_part = [&words] {
    std::string part;
    for (; !words.is_at_end() && !words.is({"@", "TO", "FROM"}); words.advance()) part += words.as_written();
    const bool is_quoted =
        part.size() >= 2 && std::string_view("'\"`").find(part.front()) != std::string::npos;
    return is_quoted ? part.substr(1, part.size() - 2) : part;
  };
  account proxied{take_part(), ""};
  if (words.take({"@"})) proxied.host = take_part();
  if (proxied.host.empty()) proxied.host = "%";
  return proxied;
}

/// The events name the client's role only as the admin of a new role.
bool needs_current_role(const sql_text& statement) {
  const sql_words words = sql_words::behind_settings(statement);
  return subject_of(statement) == ddl_subject::account && words.has({"CURRENT_ROLE"}) &&
         !words.is({"CREATE"});
}

/// Each WAIT or NOWAIT follows the name of a table, or the columns of a new index.
std::string without_lock_timeouts(const sql_text& statement) {
  std::string text(statement.text);
  const auto blank_timeout = [&](sql_words& words) {
    const std::size_t begin = statement.offset_of(words.as_written());
    if (!words.is({"NOWAIT"}) && !(words.take({"WAIT"}) && words.is_number())) return;
    const std::size_t size = statement.offset_of(words.as_written()) + words.as_written().size() - begin;
    text.replace(begin, size, size, ' ');
  };
  sql_words words = sql_words::behind_settings(statement);
  if (sql_words at_table = words; take_up_to_table(at_table)) {
    at_table.take_name();
    if (at_table.take({"("})) at_table.take_through({")"});
    blank_timeout(at_table);
  } else if (subject_of(statement) == ddl_subject::table && words.take({"DROP", "RENAME", "TRUNCATE"})) {
    while (words.take({"TABLE", "TABLES", "IF", "EXISTS"})) {
    }
    for (bool has_table = true; has_table; has_table = words.take_through({","})) {
      words.take_name();
      blank_timeout(words);
    }
  }
  return text;
}

}  // namespace

std::string why_not_portable(const server_exports& names, const sql_text& statement) {
  const sql_words words = sql_words::behind_settings(statement);
  if (sql_words(statement).has({"?"}))
    return "The other servers of the cluster do not get the values of placeholders in DDL. Write them into "
           "the statement";
  sql_words schedule = words;
  const bool has_schedule =
      subject_of(statement) == ddl_subject::event && schedule.take_through({"SCHEDULE"});
  const bool has_settings =
      statement.offset_of(words.as_written()) != statement.offset_of(sql_words(statement).as_written());
  if ((has_schedule && has_volatile_word(schedule, {"DO"})) ||
      (has_settings && has_volatile_word(sql_words(statement), {"FOR"})))
    return "A variable or function in this statement has another value at each server of the cluster. Write "
           "the value into the statement";
  if (needs_current_role(statement))
    return "The other servers of the cluster do not know CURRENT_ROLE. Name the role";
  if (may_grant_in_part(names, statement))
    return "In a cluster, a GRANT that may create several accounts needs the privilege CREATE USER. Grant to "
           "one account at a time";
  if (may_choose_old_plugin(names, statement))
    return "With this session's old_passwords, the servers of the cluster may give an account without a "
           "password different plugins. Name one account and its password, or set old_passwords=0";
  if (words.has({"UTF8", "UTF8_BIN", "UTF8_GENERAL_CI", "UTF8_UNICODE_CI"}) && has_own_meaning_of_utf8(names))
    return "With this session's old_mode, utf8 has another meaning than at the other servers of the cluster. "
           "Write utf8mb3 or utf8mb4";
  return {};
}

bool has_volatile_default(const sql_text& statement) {
  sql_words words = sql_words::behind_settings(statement);
  if (!words.is({"ALTER"}) || !take_up_to_table(words)) return false;
  while (words.take_through({"ADD"})) {
    bool has_default = false;
    while (!words.is_at_end() && !(words.depth() == 0 && words.is({","}))) {
      has_default = has_default || words.is({"DEFAULT"});
      if (take_volatile_word(words) && has_default) return true;
    }
  }
  return false;
}

ddl_settings settings_for(const server_exports& names, const sql_text& statement) {
  const ddl_subject subject = subject_of(statement);
  ddl_settings settings;
  if (sql_words::behind_settings(statement).is({"DROP", "RENAME"}) && !may_rebuild_table(statement))
    return settings;
  for (const session_variable& variable : travelling_variables) {
    const bool matters =
        variable.name == time_zone.name ? depends_on_time(statement) : variable.matters_for == subject;
    const std::optional<std::string> value = matters ? value_of(names, variable) : std::nullopt;
    if (value) settings.emplace(variable.name, *value);
  }
  return settings;
}

std::optional<account> account_for(const server_exports& names, const sql_text& statement) {
  if (std::optional<account> proxied = proxied_account(statement)) return proxied;
  if (subject_of(statement) != ddl_subject::account || !sql_words(statement).has({"CURRENT_USER"}))
    return std::nullopt;
  std::size_t unused = 0;
  return account{names.ddl.user_of(names.own_session(), &unused),
                 names.ddl.host_of(names.own_session(), &unused)};
}

std::string portable_events(const server_exports& names, const abi::buffer& events, bool replaces_table) {
  const sql_text statement = last_statement(events);
  std::string text = without_lock_timeouts(statement);
  sql_words words = sql_words::behind_settings(statement);
  if (replaces_table && words.take({"CREATE"}))
    text.insert(statement.offset_of(words.as_written()), "OR REPLACE ");
  const void* const now =
      depends_on_time(statement) ? names.value(names.variable("timestamp"), names.own_session()) : nullptr;
  if (now == nullptr) return with_statement(events, text);
  constexpr long long per_second = 1'000'000;
  const long long microseconds = std::llround(*static_cast<const double*>(now) * per_second) % per_second;
  return with_statement(events, text, static_cast<std::uint32_t>(microseconds));
}

std::vector<std::string> grants_to_creator(const server_exports& names, const sql_text& statement) {
  constexpr std::uint64_t execute = 1U << 18U, alter_routine = 1U << 24U;
  const std::optional<table_name> routine = created_routine(statement);
  const auto lacks = [&](std::uint64_t one) {
    return names.ddl.lacks_privilege(names.own_session(), one, true);
  };
  if (!routine || !(lacks(execute) || lacks(alter_routine))) return {};
  const auto as_text = [](std::string_view text) {
    return "_utf8mb3 x'" + base::hex(std::as_bytes(std::span(text))) + "'";
  };
  const std::string query = fmt::format(
      "SET STATEMENT lock_wait_timeout=5 FOR SELECT CONCAT('GRANT EXECUTE, ALTER ROUTINE ON ', routine_type, "
      "' `', "
      "REPLACE(db, '`', '``'), '`.`', REPLACE(routine_name, '`', '``'), '` TO ', QUOTE(user), '@', "
      "QUOTE(host)) "
      "FROM mysql.procs_priv WHERE db = {} AND routine_name = {} AND proc_priv & 3 = 3",
      as_text(routine->database), as_text(routine->table));
  return values_of(names, query).value_or(std::vector<std::string>());
}

std::string with_kept_view_options(const server_exports& names, const sql_text& statement) {
  sql_words words(statement);
  if (subject_of(statement) != ddl_subject::view || !words.take({"ALTER"}) || !words.seek({"VIEW"}))
    return {};
  const std::string_view rest = statement.text.substr(statement.offset_of(words.as_written()));
  words.advance();
  const auto shown = values_of(names, "SET STATEMENT lock_wait_timeout=5 FOR SHOW CREATE VIEW " +
                                          quoted_name(take_qualified_name(words, statement)));
  if (!shown || shown->size() < 2) return {};
  const sql_text definition{shown->at(1)};
  sql_words options(definition);
  options.take({"CREATE"});
  const std::size_t begin = definition.offset_of(options.as_written());
  options.seek({"VIEW"});
  return fmt::format("ALTER {}{}",
                     definition.text.substr(begin, definition.offset_of(options.as_written()) - begin), rest);
}

// Of two SET STATEMENT only the inner one counts, and in one list the last value.
std::string with_settings(const server_exports& names, const abi::buffer& events,
                          const ddl_settings& settings) {
  const sql_text statement = last_statement(events);
  std::vector<std::string> assignments;
  for (const session_variable& variable : travelling_variables) {
    const auto wanted = settings.find(std::string(variable.name));
    if (wanted != settings.end() && value_of(names, variable).value_or(wanted->second) != wanted->second)
      assignments.push_back(wanted->first + "=" + wanted->second);
  }
  std::optional<std::size_t> list_ends_at;
  for (sql_words words(statement); words.take({"SET"}) && words.take({"STATEMENT"}); words.advance()) {
    while (words.seek({"MAX_STATEMENT_TIME", "LOCK_WAIT_TIMEOUT", "FOR"}) && !words.is({"FOR"})) {
      assignments.emplace_back(words.is({"LOCK_WAIT_TIMEOUT"}) ? "lock_wait_timeout=31536000"
                                                               : "max_statement_time=0");
      words.advance();
    }
    list_ends_at = statement.offset_of(words.as_written());
  }
  std::string text(statement.text);
  const std::string list = base::join(assignments, ", ");
  if (!assignments.empty())
    text.insert(list_ends_at.value_or(0),
                list_ends_at ? ", " + list + " " : "SET STATEMENT " + list + " FOR ");
  return with_statement(events, text);
}

origins_rights::origins_rights(const server_exports& names, const sql_text& statement,
                               const std::optional<account>& acting)
    : names_(names), lends_account_(acting.has_value()) {
  if (subject_of(statement) == ddl_subject::function)
    lends_trust_ = !std::atomic_ref(*names.ddl.trusts_functions).exchange(true);
  if (acting) act_as(*acting);
}

origins_rights::~origins_rights() {
  if (lends_trust_) std::atomic_ref(*names_.ddl.trusts_functions).store(false);
  if (lends_account_) act_as({});
}

void origins_rights::act_as(const account& acting) const {
  constexpr std::size_t bytes_max = 250;
  for (const auto& [name_of, name] :
       {std::pair(names_.ddl.user_of, acting.user), {names_.ddl.host_of, acting.host}}) {
    std::size_t unused = 0;
    char* const array = name_of(names_.own_session(), &unused);
    array[name.copy(array, bytes_max)] = '\0';
  }
}

}  // namespace hauberk::wsrep
