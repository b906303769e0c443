#include "wsrep/calls/ddl_choice.hpp"

#include <algorithm>
#include <cctype>
#include <string>
#include <vector>

#include "base/format.hpp"
#include "wsrep/options/live_options.hpp"
#include "wsrep/server/binlog_events.hpp"
#include "wsrep/server/ddl_support.hpp"

namespace hauberk::wsrep {
namespace {

constexpr std::size_t statement_bytes_max = 1U << 20U;

std::string obstacle_in_cluster(const node& at, ddl_option option) {
  if (std::string why = obstacle_to_passing(at.host.names); !why.empty()) return why;
  for (const server_card& one : at.ask(&views::shown).members) {
    if (one.lets_commits_pass == passing::never)
      return one.name +
             " has wsrep_gtid_mode or slave_skip_errors, or a release of MariaDB that does not allow it";
    if (one.lets_commits_pass == passing::with_binlog && option != ddl_option::with_binlog)
      return one.name + " has a binary log, which needs the value with_binlog";
    if (!one.compares_ddl) return one.name + " has replication filters";
  }
  return {};
}

std::string obstacle_in_session(node& at, const transaction& one) {
  const server_exports& names = at.host.names;
  if (names.replication.is_replica(names.own_session())) return "it comes from a source";
  if (has_table_locks(names)) return "its session is within LOCK TABLES";
  if (!is_ascii(last_statement(one.content.data()).text) && may_have_signs_in_letters(names))
    return "its character set is big5, cp932, gbk or sjis";
  if (one.content.size() > statement_bytes_max) return "it has more than 1 MiB";
  const bool has_parts = at.folder.may_have_parts() && has_fragments(names).value_or(true);
  return has_parts ? "a streamed transaction is open" : "";
}

// The server names the relatives only for ALTER TABLE. Its keys for a parent's rows spell the name as a path.
std::string close_tables(const node& at, const std::string& path, key_paths& keys) {
  const std::optional<std::vector<std::string>> relatives = relatives_of(at.host.names, path);
  if (!relatives) return "information_schema.INNODB_SYS_FOREIGN cannot be read";
  if (!std::ranges::all_of(*relatives, [](const std::string& one) { return names_in(one).has_value(); }))
    return "a table that is related by a foreign key has a name beyond ASCII";
  for (const std::string_view one : *relatives) {
    const table_name names = names_in(one).value_or(table_name());
    add_table_key(keys, names.database, names.table, abi::exclusive);
    add_table_key(keys, one.substr(0, one.find('/')), one.substr(one.find('/') + 1), abi::exclusive);
  }
  for (const char* const statistics : {"innodb_table_stats", "innodb_index_stats"})
    add_table_key(keys, "mysql", statistics, abi::exclusive);
  return {};
}

std::string qualify(node& at, ddl_option option, transaction& one) {
  if (std::string why = obstacle_in_cluster(at, option); !why.empty()) return why;
  const sql_text text = last_statement(one.content.data());
  const std::optional<table_name> statement = altered_table(text);
  if (!statement) return "it has several tables, a name beyond ASCII, TABLESPACE or a comment like /*! */";
  if (const std::string_view clause = far_reaching_clause(text); !clause.empty())
    return "it has " + std::string(clause);
  const std::optional<std::string> path = at.folder.files_of_tables.path_of(*statement);
  if (!path) return "its table is no InnoDB table with one file of its own outside the database mysql";
  if (std::string why = obstacle_in_session(at, one); !why.empty()) return why;
  return close_tables(at, *path, one.content.keys);
}

}  // namespace

ddl_option ddl_option_of(std::string_view value) {
  const auto is_same = [](unsigned char one, char small) { return std::tolower(one) == small; };
  if (std::ranges::equal(value, std::string_view("with_binlog"), is_same)) return ddl_option::with_binlog;
  return is_true(value) ? ddl_option::yes : ddl_option::no;
}

std::optional<wire::Nonblocking> choose_nonblocking(node& at, ddl_option option, transaction& one) {
  if (option == ddl_option::no || !may_rebuild_table(last_statement(one.content.data()))) return std::nullopt;
  wire::Nonblocking made;
  made.set_with_binlog(option == ddl_option::with_binlog);
  made.set_looked_at(at.applied.passed());
  const std::string why = qualify(at, option, one);
  if (why.empty()) return made;
  at.host.log(
      log_level::info,
      fmt::format("repl.nonblocking_ddl does not apply to the statement of connection {}, so all commits "
                  "wait for it: {}",
                  one.client, why));
  return std::nullopt;
}

void add_mapped_tables(write_set& to) {
  for (const mapped_table& one : mapped_tables(to.data()))
    add_table_key(to.keys, one.database, one.name, abi::shared);
}

}  // namespace hauberk::wsrep
