#include "wsrep/node/description.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <string_view>
#include <utility>
#include <vector>

#include "base/format.hpp"
#include "hauberk/certification.hpp"

namespace hauberk::wsrep {
namespace {

using sql_row = std::span<const char* const>;

// Each row has an object, a part, and values. Left out is what each server keeps for itself, such as times,
// and what only newer releases have. A release prints expressions in its own way, so only SHOW CREATE has
// those.
constexpr auto definition_queries = std::to_array<std::string_view>({
    R"(SELECT CONCAT('database ', table_schema), 'options', default_collation_name, schema_comment
       FROM (SELECT *, schema_name AS table_schema FROM information_schema.schemata) AS s WHERE {of_users})",
    R"(SELECT {table}, 'options', table_type, engine, table_collation FROM information_schema.tables WHERE {of_users})",
    R"(SELECT {table}, CONCAT('column ', column_name), ordinal_position, column_type, collation_name, is_nullable,
         is_generated, IF(column_default LIKE '%(%', '(', column_default), column_comment
       FROM information_schema.columns WHERE {of_users} AND BINARY {table} NOT IN
         (SELECT BINARY {table} FROM information_schema.views WHERE {of_users}))",
    R"(SELECT {table}, CONCAT('index ', index_name), seq_in_index, column_name, non_unique, sub_part, collation, ignored
       FROM information_schema.statistics WHERE {of_users})",
    R"(SELECT {table}, 'foreign keys', column_name, referenced_table_schema, referenced_table_name, referenced_column_name
       FROM information_schema.key_column_usage WHERE {of_users} AND referenced_table_name IS NOT NULL)",
    R"(SELECT {table}, 'options', definer, security_type, check_option FROM information_schema.views WHERE {of_users})",
    R"(SELECT CONCAT(event_object_schema, '.', event_object_table), CONCAT('trigger ', trigger_name), action_timing,
         event_manipulation, action_order, action_statement, sql_mode, definer
       FROM information_schema.triggers WHERE BINARY trigger_schema != 'sys')",
    R"(SELECT CONCAT(LOWER(type), ' ', db, '.', name), 'definition', param_list, returns, MD5(body), definer, security_type,
         is_deterministic, sql_data_access, sql_mode, comment FROM mysql.proc WHERE BINARY db NOT IN ('mysql', 'sys'))",
    R"(SELECT CONCAT('event ', db, '.', name), 'definition', MD5(body), definer, execute_at, interval_value, interval_field,
         starts, ends, on_completion, sql_mode, time_zone, comment FROM mysql.event)",
    // PARSEC draws a salt at each server. The higher bits of `access` depend on the release that wrote them.
    R"(SELECT {account}, 'login', JSON_NORMALIZE(JSON_REMOVE(
         JSON_INSERT(priv, '$.plugin', 'mysql_native_password', '$.authentication_string', ''), '$.access', '$.version_id',
         '$.password_last_changed', IF(JSON_VALUE(priv, '$.plugin') = 'parsec', '$.authentication_string', '$.none')))
       FROM mysql.global_priv)",
    R"(SELECT {account}, 'privileges', CAST(JSON_VALUE(priv, '$.access') AS UNSIGNED) & ((1 << 30) - 1) FROM mysql.global_priv)",
    R"(SELECT CONCAT('account ', grantee), '~privileges in force', privilege_type, is_grantable
       FROM information_schema.user_privileges)",
    R"(SELECT {account}, CONCAT('privileges on ', db), select_priv, insert_priv, update_priv, delete_priv, create_priv, drop_priv,
         grant_priv, references_priv, index_priv, alter_priv, create_tmp_table_priv, lock_tables_priv, create_view_priv,
         show_view_priv, create_routine_priv, alter_routine_priv, execute_priv, event_priv, trigger_priv, delete_history_priv
       FROM mysql.db)",
    R"(SELECT {account}, CONCAT('privileges on ', db, '.', table_name), table_priv FROM mysql.tables_priv)",
    R"(SELECT {account}, CONCAT('privileges on ', db, '.', table_name), column_name, column_priv FROM mysql.columns_priv)",
    R"(SELECT {account}, CONCAT('privileges on ', db, '.', routine_name), routine_type, proc_priv + 0 & 7 FROM mysql.procs_priv)",
    R"(SELECT {account}, 'proxies', proxied_user, proxied_host, with_grant FROM mysql.proxies_priv)",
    R"(SELECT {account}, 'roles', role, admin_option FROM mysql.roles_mapping)",
    R"(SELECT 'mysql.time_zone_name', 'rows', name FROM mysql.time_zone_name)",
});

// Each row has a table's quoted name, and fills members of `listed_table`. A scan of MyISAM or Aria would
// hold up their writes, so it is left out if those are replicated. A float's text is rounded.
constexpr std::string_view tables_query = R"(
  SELECT {quoted_table}, {table}, table_type, CASE WHEN engine = 'InnoDB' THEN 'snapshot'
    WHEN engine IN ('MyISAM', 'Aria') AND NOT FIND_IN_SET(CONCAT('REPLICATE_', engine), @@wsrep_mode) THEN 'local' ELSE '' END
  FROM information_schema.tables WHERE {of_users})";
constexpr std::string_view columns_query = R"(
  SELECT {quoted_table}, GROUP_CONCAT('IFNULL(MD5(', IF(data_type = 'float', CONCAT('CAST(', {column}, ' AS DOUBLE)'), {column}),
    '), 0)' ORDER BY ordinal_position)
  FROM information_schema.columns WHERE {of_users} AND extra NOT LIKE 'VIRTUAL%' GROUP BY BINARY {quoted_table})";
constexpr std::string_view keys_query = R"(
  SELECT {quoted_table}, GROUP_CONCAT({column}, IF(collation = 'D', ' DESC', '') ORDER BY seq_in_index),
    GROUP_CONCAT({column}, IF(collation = 'D', '', ' DESC') ORDER BY seq_in_index)
  FROM information_schema.statistics WHERE {of_users} AND index_name = 'PRIMARY'
  GROUP BY BINARY {quoted_table} HAVING MAX(sub_part) IS NULL)";

struct listed_table {
  std::string name, type, rows;
  std::string column_hashes{};
  std::vector<std::string> key_orders{};  ///< for ORDER BY, both ways; none if no index has that order
};

std::string expanded(std::string_view query) {
  const auto quoted = [](const char* name) {
    return fmt::format("CONCAT('`', REPLACE({}, '`', '``'), '`')", name);
  };
  return fmt::format(
      fmt::runtime(query), fmt::arg("table", "CONCAT(table_schema, '.', table_name)"),
      fmt::arg("quoted_table",
               fmt::format("CONCAT({}, '.', {})", quoted("table_schema"), quoted("table_name"))),
      fmt::arg("column", quoted("column_name")),
      fmt::arg("account", "CONCAT('account ''', user, '''@''', host, '''')"),
      fmt::arg("of_users",
               "BINARY table_schema NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema') "
               "AND table_schema NOT LIKE '#mysql50#%'"));
}

std::uint64_t hash_of(sql_row values) {
  std::uint64_t hash = 0;
  for (const char* const value : values)
    hash = hash_key(value == nullptr ? "" : std::string("=") + value, hash);
  return hash;
}

std::string without_counter(std::string definition) {
  constexpr std::string_view option = " AUTO_INCREMENT=";
  const std::size_t at = definition.find(option, definition.find("\n) ENGINE="));
  if (at != std::string::npos) definition.erase(at, definition.find(' ', at + 1) - at);
  return definition;
}

class describer {
 public:
  describer(const local_session& session, const description_terms& terms)
      : session_(session), terms_(terms) {}

  result<std::string> run() {
    if (!session_.run("SAVEPOINT unlocked")) return error(errc::refused, session_.failure());
    if (!read_definitions()) return error(errc::refused, failure_);
    for (const auto& [quoted_name, table] : tables_) {
      if (terms_.is_cancelled()) return error(errc::closed, "it was cancelled");
      read_table(quoted_name, table);
    }
    for (const auto& [key, sum] : sums_) add_line(key.first, key.second, std::to_string(sum));
    return std::move(lines_);
  }

 private:
  // The savepoint releases metadata locks, so that DDL meets only the statement that runs, and aborts it.
  bool query(const std::string& statement, const local_session::row_taker& take_row) {
    const bool has_succeeded = session_.run(statement, take_row);
    failure_ = session_.failure();
    if (!session_.run("ROLLBACK TO unlocked")) {
      failure_ = "its snapshot was lost: " + session_.failure();
      return false;
    }
    return has_succeeded;
  }

  bool read_list(std::string_view text, const local_session::row_taker& take_row) {
    constexpr int tries_max = 3;  // DDL may abort it
    for (int tries = 0; tries < tries_max && !terms_.is_cancelled(); ++tries)
      if (query(expanded(text), take_row)) return true;
    return false;
  }

  bool read_definitions() {
    const auto add_row = [this](sql_row row) { sums_[{row[0], row[1]}] += hash_of(row.subspan(2)); };
    const auto add_table = [this](sql_row row) { tables_[row[0]] = {row[1], row[2], row[3]}; };
    const auto add_columns = [this](sql_row row) {
      if (tables_.contains(row[0])) tables_[row[0]].column_hashes = row[1];
    };
    const auto add_key = [this](sql_row row) {
      if (tables_.contains(row[0])) tables_[row[0]].key_orders = {row[1], row[2]};
    };
    return std::ranges::all_of(definition_queries,
                               [&](std::string_view text) { return read_list(text, add_row); }) &&
           read_list(tables_query, add_table) && read_list(columns_query, add_columns) &&
           read_list(keys_query, add_key);
  }

  void read_table(const std::string& quoted_name, const listed_table& table) {
    const auto read_part = [&](const char* part, const std::string& statement) {
      const auto add_row = [&](sql_row row) { sums_[{table.name, part}] += hash_of(row); };
      if (!query(statement, add_row)) add_line(table.name, part, "!" + failure_);
    };
    const auto add_definition = [&](sql_row row) {
      const std::string definition = without_counter(row[1]);
      sums_[{table.name, "~definition"}] = hash_of(std::array{definition.c_str()});
    };
    if (!query("SHOW CREATE TABLE " + quoted_name, add_definition))
      return add_line(table.name, "definition", "!" + failure_);
    const bool has_rows = table.type != "SEQUENCE" && !table.column_hashes.empty();
    if (!has_rows || !(table.rows == "snapshot" || (table.rows == "local" && terms_.has_all_rows))) return;

    // No KILL reaches this session. EXP overflows, and so ends the scan, once the lock is free.
    const std::string source =
        fmt::format("{}{} WHERE EXP(1000 * (RAND() < 0.001 AND GET_LOCK('{}', 0) = 1))", quoted_name,
                    table.type == "SYSTEM VERSIONED" ? " FOR SYSTEM_TIME ALL" : "", terms_.lock);
    const std::string row_hash = "MD5(CONCAT_WS(','," + table.column_hashes + "))";
    if (terms_.has_all_rows)
      return read_part(
          "rows", fmt::format("SELECT COUNT(*), SUM(CAST(CONV(LEFT({}, 16), 16, 10) AS UNSIGNED)) FROM {}",
                              row_hash, source));
    if (table.key_orders.empty()) return read_part("rows", "SELECT 1 FROM " + source + " LIMIT 1");
    for (const std::string& order : table.key_orders)
      read_part("rows", fmt::format("SELECT {} FROM {} ORDER BY {} LIMIT 10", row_hash, source, order));
  }

  void add_line(const std::string& object, const std::string& part, const std::string& value) {
    for (std::string field : {object, part, value}) {
      std::ranges::replace_if(
          field, [](char letter) { return letter == '\t' || letter == '\n'; }, '?');
      lines_ += field + '\t';
    }
    lines_.back() = '\n';
  }

  const local_session& session_;
  const description_terms& terms_;
  std::map<std::string, listed_table> tables_;  // by their quoted names
  std::map<std::pair<std::string, std::string>, std::uint64_t>
      sums_;  // by object and part; rows have no order
  std::string lines_, failure_;
};

}  // namespace

bool prepare_description(const local_session& session) {
  return session.run(
             "SET SESSION time_zone = '+00:00', lock_wait_timeout = 10, sql_quote_show_create = 1, "
             "old_mode = '', group_concat_max_len = 1000000, max_sort_length = 1024, max_error_count = 0") &&
         session.run("SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ");
}

result<std::string> describe(const local_session& session, const description_terms& terms) {
  return describer(session, terms).run();
}

}  // namespace hauberk::wsrep
