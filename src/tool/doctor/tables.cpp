// The tables of a running server that do not replicate, or that replicate slowly.
#include <unistd.h>

#include <array>
#include <cstdio>
#include <map>
#include <sstream>

#include "base/format.hpp"
#include "link/greeting.hpp"
#include "tls/files/file_text.hpp"
#include "tool/doctor/checks.hpp"

namespace hauberk::tool {
namespace {

constexpr std::size_t tables_named_max = 10;

// An account that may not read mysql.global_priv would see only some tables. A unique key without NULL counts
// as a primary one, also in `column_key`. The engines that are left out keep no rows at this server.
// Without BINARY, names that differ only in case would be equal.
constexpr const char* tables_query = R"sql(
SET SESSION wsrep_sync_wait = 0, max_statement_time = 20, sql_select_limit = 18446744073709551615;
SELECT 1 FROM mysql.global_priv LIMIT 0;
SELECT IF(engine = 'InnoDB', 'key', 'engine'), CONCAT(table_schema, '.', table_name, IF(engine = 'InnoDB', '', CONCAT(' (', engine, ')')))
FROM information_schema.tables
WHERE BINARY table_schema NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema')
  AND engine NOT IN ('BLACKHOLE', 'FEDERATED', 'SPIDER')
  AND (engine != 'InnoDB' OR table_type != 'SEQUENCE' AND (BINARY table_schema, BINARY table_name) NOT IN
    (SELECT BINARY table_schema, BINARY table_name FROM information_schema.columns WHERE column_key = 'PRI'))
ORDER BY 2;
SELECT 'foreign', CONCAT_WS('.', table_schema, table_name, column_name) FROM information_schema.columns
WHERE (data_type IN ('uuid', 'inet4', 'inet6') OR data_type = 'char' AND character_octet_length > character_maximum_length)
  AND (SELECT variable_value FROM information_schema.global_status WHERE variable_name = 'wsrep_protocol_application') < 5
  AND (BINARY table_schema, BINARY table_name, column_name) IN
    (SELECT BINARY table_schema, BINARY table_name, column_name FROM information_schema.key_column_usage WHERE referenced_table_name IS NOT NULL)
ORDER BY 2;
SELECT 'hash', CONCAT_WS('.', table_schema, table_name, column_name) FROM information_schema.columns
WHERE BINARY table_schema NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema') AND collation_name NOT LIKE '%nopad_bin'
  AND (BINARY table_schema, BINARY table_name, column_name) IN
    (SELECT BINARY table_schema, BINARY table_name, column_name FROM information_schema.statistics WHERE NOT non_unique AND index_type = 'HASH')
ORDER BY 2;
SELECT 'blank', CONCAT_WS('.', table_schema, table_name, column_name) FROM information_schema.columns
WHERE BINARY table_schema NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema') AND collation_name NOT LIKE '%nopad%'
  AND data_type NOT IN ('char', 'enum', 'set')
  AND (BINARY table_schema, BINARY table_name, column_name) IN
    (SELECT BINARY table_schema, BINARY table_name, column_name FROM information_schema.statistics WHERE NOT non_unique AND index_type = 'BTREE')
ORDER BY 2)sql";

/// A kind of row that the query gives, and the warning for such rows.
struct table_check {
  const char* kind;
  const char* problem;  ///< `{}` stands for the names
  const char* change;
};
constexpr auto table_checks = std::to_array<table_check>({
    {"engine",
     "the rows of these tables are not replicated, so the servers can differ: {}; they do not use InnoDB",
     "convert them to InnoDB, or see 'Which tables are replicated' in the manual"},
    {"key",
     "these tables have no primary key, so the other servers may scan them for each row that changes: {}; "
     "that makes those servers lag",
     "add a primary key with ALTER TABLE"},
    {"foreign",
     "with this release of MariaDB, the foreign keys on these columns can stop the servers that apply a "
     "transaction: {}",
     "upgrade all servers to a release that 'Keys that MariaDB gets wrong' in the manual names"},
    {"hash",
     "MariaDB misses conflicts between values of these long unique keys that differ only in case, accents or "
     "trailing spaces, and servers then leave the cluster: {}",
     "write these tables at one server at a time, or use a shorter VARCHAR with a NO PAD collation"},
    {"blank",
     "MariaDB misses conflicts between values of these unique keys that differ only in trailing spaces, and "
     "servers then leave the cluster: {}",
     "write these tables at one server at a time, trim the values, or use a NO PAD collation"},
});

/// The client writes a row as one line, whatever characters it has.
result<std::string> ask_for_tables(const std::string& socket) {
  const std::string command = "mariadb --protocol=socket --connect-timeout=5 --batch --skip-column-names " +
                              (socket.empty() ? "" : tls::shell_word("--socket=" + socket)) + " --execute " +
                              tls::shell_word(tables_query) + " 2>&1 </dev/null";
  std::FILE* const pipe = ::popen(command.c_str(), "r");
  if (pipe == nullptr) return error(errc::refused, "the client mariadb cannot be started");
  std::string output;
  std::array<char, 4096> piece{};
  while (const std::size_t count = std::fread(piece.data(), 1, piece.size(), pipe))
    output.append(piece.data(), count);
  if (::pclose(pipe) == 0) return output;
  while (output.ends_with('\n')) output.pop_back();
  return error(errc::refused, link::printable(output.substr(output.rfind('\n') + 1)) +
                                  (::geteuid() == 0 ? "" : "; use sudo"));
}

std::string list_of_tables(std::vector<std::string> tables) {
  const std::size_t unnamed = tables.size() - std::min(tables.size(), tables_named_max);
  tables.resize(tables.size() - unnamed);
  return base::join(tables, ", ") + (unnamed == 0 ? "" : fmt::format(", and {} more", unnamed));
}

}  // namespace

result<std::vector<tls::finding>> examine_tables(const std::string& socket) {
  const auto output = ask_for_tables(socket);
  const bool is_full = !output && output.error().text.find("Too many connections") != std::string::npos;
  if (is_full)
    return std::vector<tls::finding>{tls::warning("clients",
                                                  "this server refuses new clients: " + output.error().text,
                                                  "end idle connections, or raise max_connections")};
  if (!output) return output.error();
  std::map<std::string, std::vector<std::string>> names;
  std::istringstream lines(*output);
  for (std::string kind, name; lines >> kind && std::getline(lines >> std::ws, name);)
    names[kind].push_back(link::printable(name));
  std::vector<tls::finding> found;
  for (const auto& [kind, problem, change] : table_checks)
    if (names.contains(kind))
      found.push_back(
          tls::warning("tables", fmt::format(fmt::runtime(problem), list_of_tables(names[kind])), change));
  if (found.empty()) found.push_back(tls::good("tables", "all have InnoDB and a primary key"));
  return found;
}

}  // namespace hauberk::tool
