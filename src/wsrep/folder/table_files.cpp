#include "wsrep/folder/table_files.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <vector>

#include "wsrep/certify/key_path.hpp"
#include "wsrep/os/files.hpp"
#include "wsrep/os/process.hpp"
#include "wsrep/server/binlog_events.hpp"
#include "wsrep/server/server.hpp"

namespace hauberk::wsrep {
namespace {

/// A file of the binary log by its name and its size, which any event changes.
std::uint64_t hash_of_log(const std::string& path) {
  return hash_key(path + " " + std::to_string(os::size_of(path)));
}

constexpr std::size_t uuid_bytes = 16, time_bytes = 8;

/// A UUID of the server begins with the time. Each process draws 14 bits of the rest anew.
std::uint64_t writer_of(const void* uuid) {
  return hash_part(0, static_cast<const char*>(uuid) + time_bytes, uuid_bytes - time_bytes);
}

/// The version of a definition is such a UUID. It is the first field behind the header: a type, a length, and
/// the value.
std::optional<std::uint64_t> writer_of_definition(std::string_view bytes) {
  constexpr std::size_t header_bytes = 64;
  constexpr std::string_view version_field("\x00\x10", 2);
  constexpr std::size_t version_at = header_bytes + version_field.size();
  const bool has_version =
      bytes.size() >= version_at + uuid_bytes && bytes.substr(header_bytes).starts_with(version_field);
  return has_version ? std::optional(writer_of(&bytes[version_at])) : std::nullopt;
}

}  // namespace

std::optional<table_name> names_in(std::string_view path) {
  constexpr std::size_t escape_bytes = 5;            // as @002d
  constexpr std::string_view behind_device = "@@@";  // a name such as aux, which Windows reserves
  table_name made;
  std::string* name = &made.database;
  while (!path.empty()) {
    std::size_t length = 1;
    if (path.front() == '/') {
      name = &made.table;
    } else if (path.starts_with(behind_device)) {
      length = behind_device.size();
    } else if (path.front() != '@') {
      *name += path.front();
    } else {
      length = escape_bytes;
      std::int8_t code = 0;
      const bool is_ascii =
          path.size() >= length && path.starts_with("@00") &&
          std::from_chars(&path[3], path.data() + length, code, 16).ptr == path.data() + length;
      if (!is_ascii || code <= 0) return std::nullopt;
      *name += static_cast<char>(code);
    }
    path.remove_prefix(length);
  }
  return made;
}

bool table_files::has_own_file(const std::string& path) const {
  return !os::is_missing(folder_ + "/" + path + ".ibd");
}

std::optional<std::string> table_files::path_of(const table_name& name) const {
  const bool is_known = names_.name_case != nullptr && *names_.name_case <= 1;
  if (!is_known) return std::nullopt;
  const std::string database = names_.file_name_of(name.database);
  const std::string path = database + "/" + names_.file_name_of(name.table);
  return database != "mysql" && has_own_file(path) ? std::optional(path) : std::nullopt;
}

bool table_files::is_idle(const sql_text& statement) const {
  sql_words words(statement);
  const bool creates = words.is({"CREATE"}), drops = words.is({"DROP"});
  if (!words.take({"CREATE", "DROP", "ALTER"}) || !words.take({"TABLE"}))
    return statement.text == empty_statement;
  if (creates && !(words.take({"IF"}) && words.take({"NOT"}) && words.take({"EXISTS"}))) return false;
  if (drops && !(words.take({"IF"}) && words.take({"EXISTS"}))) return false;
  const table_name name = take_qualified_name(words, statement);
  const bool is_named = !name.database.empty() && !name.table.empty() && is_ascii(name.database + name.table);
  if (!is_named || names_.name_case == nullptr || *names_.name_case > 1) return false;
  if (creates) return !os::is_missing(definition_path(name));
  if (drops) return words.is_at_end() && os::is_missing(definition_path(name));
  return words.take({"DISABLE", "ENABLE"}) && words.take({"KEYS"}) && words.is_at_end() && path_of(name);
}

std::string table_files::database_path(const std::string& name) const {
  return folder_ + "/" + names_.file_name_of(name);
}

std::string table_files::definition_path(const table_name& name) const {
  return database_path(name.database) + "/" + names_.file_name_of(name.table) + ".frm";
}

// A statement that changes rows may have triggers. The name of a database reads like that of a table.
std::optional<os::table_sync::scope> table_files::scope_of(const sql_text& statement) const {
  if (!names_.is_mariadb || statement.text.empty() || ddl_kind::of(statement).changes_rows)
    return std::nullopt;
  const bool is_of_database = subject_of(statement) == ddl_subject::database;
  const auto names =
      possible_tables({statement.text, is_of_database ? "." : statement.database, statement.mode});
  if (!names) return std::nullopt;
  os::table_sync::scope scope;
  // One on tables writes only statistics there, which may differ between the servers anyway.
  if (subject_of(statement) != ddl_subject::table) scope.databases.insert("mysql");
  if (is_of_database && !statement.database.empty())
    scope.databases.insert(names_.file_name_of(std::string(statement.database)));
  for (const table_name& name : *names) {
    if (is_of_database)
      scope.databases.insert(names_.file_name_of(name.table));
    else
      scope.tables[names_.file_name_of(name.database)].insert(names_.file_name_of(name.table));
  }
  return scope;
}

std::optional<std::string> table_files::read_definition(const std::string& path) const {
  return os::read_file(folder_ + "/" + path + ".frm");
}

bool table_files::has_temporary_definition_beside(const std::string& path) const {
  return os::has_file_like(folder_ + "/" + path.substr(0, path.find('/')), "#sql-", ".frm");
}

std::uint64_t table_files::size_of_binary_log() const {
  const std::vector<std::string> logs = binary_logs(names_.binary_log_index());
  return logs.empty() ? 0 : os::size_of(logs.back());
}

// A definition that is left from an earlier crash would look like that of this statement.
std::optional<table_before> table_files::look_before(const abi::buffer& events) const {
  const std::optional<table_name> statement = altered_table(last_statement(events));
  if (!statement || names_.position_in_tables == nullptr || names_.make_uuid == nullptr) return std::nullopt;
  const std::optional<std::string> path = path_of(*statement);
  if (!path) return std::nullopt;
  if (!tidy_databases_.contains(statement->database) && has_temporary_definition_beside(*path))
    return std::nullopt;
  tidy_databases_.insert(statement->database);
  const std::optional<std::string> definition = read_definition(*path);
  const std::optional<recovered_position> tables = from_abi(names_.position_in_tables());
  const std::vector<std::string> logs = binary_logs(names_.binary_log_index());
  const bool is_log_unknown = logs.empty() && (*names_.has_binary_log || *names_.gtids.is_on);
  if (!definition || !tables || is_log_unknown) return std::nullopt;
  std::array<unsigned char, uuid_bytes> own_uuid{};
  names_.make_uuid(own_uuid.data());
  return table_before{.tables = tables->position,
                      .definition = hash_key(*definition),
                      .binary_log = logs.empty() ? 0 : hash_of_log(logs.back()),
                      .milliseconds = os::milliseconds_since_1970(),
                      .path = *path,
                      .writer = writer_of(own_uuid.data())};
}

table_effect table_files::effect_since(const table_before& before, bool is_recovered) const {
  const std::optional<std::string> definition = read_definition(before.path);
  if (!definition || !has_own_file(before.path)) return table_effect::unknown;
  // A power cut can take back the renaming of the new definition, although InnoDB has the new table. The
  // recovery removes that file if it undoes or completes the statement.
  if (is_recovered && has_temporary_definition_beside(before.path)) return table_effect::unknown;
  if (hash_key(*definition) == before.definition) {
    // A statement that changes nothing must not be logged twice. Each start begins another file.
    const auto is_as_before = [&](const std::string& log) { return hash_of_log(log) == before.binary_log; };
    const bool is_unlogged =
        before.binary_log == 0 || std::ranges::any_of(binary_logs(names_.binary_log_index()), is_as_before);
    return is_unlogged ? table_effect::none : table_effect::unknown;
  }
  // An operator may have rebuilt the table since, as by OPTIMIZE TABLE without wsrep. That was another
  // process. And a statement writes its definition first, which tells two processes that drew the same bits
  // apart.
  constexpr std::uint64_t tick = 20, start_max = 2000;  // ms
  const std::uint64_t written = os::milliseconds_of_last_write(folder_ + "/" + before.path + ".frm");
  const bool is_of_its_time =
      written + tick >= before.milliseconds && written <= before.milliseconds + start_max;
  const bool is_of_statement = is_of_its_time && writer_of_definition(*definition) == before.writer;
  return is_of_statement ? table_effect::whole : table_effect::unknown;
}

}  // namespace hauberk::wsrep
