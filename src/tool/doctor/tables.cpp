#include "tool/doctor/tables.hpp"

#include <unistd.h>

#include <array>
#include <cstdio>
#include <sstream>
#include <string_view>

#include "base/format.hpp"
#include "link/greeting.hpp"

namespace hauberk::tool {
namespace {

constexpr std::size_t tables_named_max = 10;

// An account that may not read mysql.global_priv would see only some tables. A unique key without NULL counts
// as a primary one, also in `column_key`. The engines that are left out keep no rows at this server.
constexpr const char* tables_query = R"sql(
SET SESSION wsrep_sync_wait = 0, max_statement_time = 20;
SELECT 1 FROM mysql.global_priv LIMIT 0;
SELECT IF(engine = 'InnoDB', 'key', 'engine'), CONCAT(table_schema, '.', table_name, IF(engine = 'InnoDB', '', CONCAT(' (', engine, ')')))
FROM information_schema.tables
WHERE table_schema NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema')
  AND engine NOT IN ('BLACKHOLE', 'FEDERATED', 'SPIDER')
  AND (engine != 'InnoDB' OR table_type != 'SEQUENCE' AND (table_schema, table_name) NOT IN
    (SELECT table_schema, table_name FROM information_schema.columns WHERE column_key = 'PRI'))
ORDER BY 2)sql";

std::string as_shell_word(std::string_view text) {
  std::string word = "'";
  for (const char c : text) word += c == '\'' ? R"('\'')" : std::string(1, c);
  return word + "'";
}

/// The client writes a row as one line, whatever characters it has.
result<std::string> ask_for_tables(const std::string& socket) {
  const std::string command = "mariadb --protocol=socket --connect-timeout=5 --batch --skip-column-names " +
                              (socket.empty() ? "" : as_shell_word("--socket=" + socket)) + " --execute " +
                              as_shell_word(tables_query) + " 2>&1 </dev/null";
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
    return std::vector<tls::finding>{{tls::grade::warning,
                                      "clients",
                                      {},
                                      "this server refuses new clients: " + output.error().text,
                                      "end idle connections, or raise max_connections"}};
  if (!output) return output.error();
  std::vector<std::string> of_other_engines, without_key;
  std::istringstream lines(*output);
  for (std::string kind, table; lines >> kind && std::getline(lines >> std::ws, table);) {
    if (kind == "engine") of_other_engines.push_back(link::printable(table));
    if (kind == "key") without_key.push_back(link::printable(table));
  }
  std::vector<tls::finding> found;
  if (!of_other_engines.empty())
    found.push_back({tls::grade::warning,
                     "tables",
                     {},
                     "the rows of these tables are not replicated, so the servers can differ: " +
                         list_of_tables(of_other_engines) + "; they do not use InnoDB",
                     "convert them to InnoDB, or see 'Which tables are replicated' in the manual"});
  if (!without_key.empty())
    found.push_back({tls::grade::warning,
                     "tables",
                     {},
                     "these tables have no primary key, so the other servers may scan them for each row that "
                     "changes: " +
                         list_of_tables(without_key) + "; that makes those servers lag",
                     "add a primary key with ALTER TABLE"});
  if (found.empty()) found.push_back({tls::grade::good, "tables", {}, "all have InnoDB and a primary key"});
  return found;
}

}  // namespace hauberk::tool
