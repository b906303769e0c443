#include "wsrep/server/ddl_kind.hpp"

#include <cstddef>
#include <iomanip>
#include <sstream>
#include <string>
#include <utility>

#include "base/format.hpp"

namespace hauberk::wsrep {
namespace {

/// Behind DROP in an ALTER TABLE.
void take_dropped_part(sql_words& words) {
  if (words.take({"PRIMARY"})) return void(words.take({"KEY"}));
  words.take({"FOREIGN"});
  words.take({"COLUMN", "INDEX", "KEY", "CONSTRAINT", "PARTITION"});
  words.take_name();
  words.take({"RESTRICT", "CASCADE"});
}

/// Behind ALTER TABLE. If one clause finds nothing to drop, the others are not carried out either.
bool is_single_drop(sql_words words) {
  if (words.take({"IF"})) words.take({"EXISTS"});
  words.take_name();
  if (words.take({"WAIT"})) words.advance();
  words.take({"NOWAIT"});
  int drops = 0;
  for (bool has_clause = true; has_clause; has_clause = words.take({","})) {
    if (words.take({"ALGORITHM", "LOCK"})) {
      words.take({"="});
      words.advance();
    } else if (words.take({"DROP"})) {
      take_dropped_part(words);
      ++drops;
    } else {
      return false;
    }
  }
  return drops == 1 && words.is_at_end();
}

/// Stops at the word that says what kind of object is meant. A DEFINER before it may have any name.
void seek_object(sql_words& words) {
  while (!words.is_at_end() &&
         !words.is({"TABLE", "TABLES", "INDEX", "SEQUENCE", "DATABASE", "SCHEMA", "VIEW", "TRIGGER", "USER",
                    "ROLE", "FUNCTION", "PROCEDURE", "PACKAGE", "EVENT", "SERVER", "PLUGIN", "SONAME"})) {
    const bool is_before_name = words.is({"=", "@"});
    words.advance();
    if (is_before_name) words.advance();
  }
}

}  // namespace

table_name take_qualified_name(sql_words& words, const sql_text& statement) {
  table_name name{std::string(statement.database), words.take_identifier()};
  if (!name.table.empty() && words.take({"."}))
    name.database = std::exchange(name.table, words.take_identifier());
  return name;
}

std::string quoted_name(const table_name& name) {
  std::ostringstream text;
  text << std::quoted(name.database, '`', '`') << '.' << std::quoted(name.table, '`', '`');
  return text.str();
}

ddl_subject subject_of(const sql_text& statement) {
  sql_words words = sql_words::behind_settings(statement);
  if (words.is({"GRANT", "REVOKE", "SET"})) return ddl_subject::account;
  if (words.is({"TRUNCATE"})) return ddl_subject::table;
  if (!words.take({"CREATE", "ALTER", "DROP", "RENAME", "OPTIMIZE", "REPAIR"})) return ddl_subject::other;
  seek_object(words);
  if (words.is({"TABLE", "TABLES", "INDEX", "SEQUENCE"})) return ddl_subject::table;
  if (words.is({"DATABASE", "SCHEMA"})) return ddl_subject::database;
  if (words.is({"USER", "ROLE"})) return ddl_subject::account;
  if (words.is({"VIEW"})) return ddl_subject::view;
  if (words.is({"FUNCTION"})) return ddl_subject::function;
  return words.is({"EVENT"}) ? ddl_subject::event : ddl_subject::other;
}

bool take_up_to_table(sql_words& words) {
  if (words.take({"ALTER"})) {
    while (words.take({"ONLINE", "IGNORE"})) {
    }
    return words.take({"TABLE"}) && (!words.take({"IF"}) || words.take({"EXISTS"}));
  }
  if (words.take({"CREATE", "DROP"})) {
    while (words.take({"OR", "REPLACE", "UNIQUE", "FULLTEXT", "SPATIAL", "VECTOR"})) {
    }
    return words.take({"INDEX"}) && words.take_through({"ON"});
  }
  return words.take({"OPTIMIZE"}) && words.take({"TABLE", "TABLES"}) && !words.has_list();
}

// Whether the server runs a comment depends on its version. IMPORT TABLESPACE leaves the definition as it is.
std::optional<table_name> altered_table(const sql_text& statement) {
  sql_words words = sql_words::behind_settings(statement);
  const auto mentions = [&](std::string_view part) { return statement.text.find(part) != std::string::npos; };
  if (!take_up_to_table(words) || mentions("/*!") || mentions("/*M!") || words.has({"TABLESPACE"}))
    return std::nullopt;
  const table_name made = take_qualified_name(words, statement);
  const bool is_named = !made.database.empty() && !made.table.empty();
  return is_named && is_ascii(made.database + made.table) ? std::optional(made) : std::nullopt;
}

bool may_rebuild_table(const sql_text& statement) {
  sql_words words = sql_words::behind_settings(statement);
  return words.is({"OPTIMIZE"}) || take_up_to_table(words);
}

bool may_take_long(const sql_text& statement) {
  sql_words words = sql_words::behind_settings(statement);
  return may_rebuild_table(statement) || words.is({"TRUNCATE"}) ||
         (words.take({"DROP"}) && words.is({"TABLE", "TABLES", "DATABASE", "SCHEMA"}));
}

std::optional<std::set<table_name>> possible_tables(const sql_text& statement) {
  constexpr std::size_t names_max = 2000;
  std::set<table_name> names;
  for (sql_words words(statement); !words.is_at_end();) {
    table_name name = take_qualified_name(words, statement);
    if (name.table.empty()) continue;
    const bool has_own_database = name.database != statement.database;
    if (!is_ascii(name.table) || (has_own_database && !is_ascii(name.database))) return std::nullopt;
    if (!name.database.empty()) names.insert(std::move(name));
    if (names.size() > names_max) return std::nullopt;
  }
  return names;
}

std::string drop_of_replaced(const sql_text& statement) {
  sql_words words = sql_words::behind_settings(statement);
  if (!words.take({"CREATE"}) || !words.take({"OR"})) return {};
  seek_object(words);
  const std::string_view object = words.as_written();
  if (!words.take({"TABLE", "SEQUENCE", "FUNCTION", "PROCEDURE", "EVENT"})) return {};
  return fmt::format("DROP {} IF EXISTS {}", object, words.take_name());
}

std::optional<table_name> created_routine(const sql_text& statement) {
  sql_words words = sql_words::behind_settings(statement);
  if (!words.take({"CREATE"})) return std::nullopt;
  seek_object(words);
  if (!words.take({"FUNCTION", "PROCEDURE", "PACKAGE"})) return std::nullopt;
  while (words.take({"BODY", "IF", "NOT", "EXISTS"})) {
  }
  return take_qualified_name(words, statement);
}

std::string_view far_reaching_clause(const sql_text& statement) {
  for (sql_words words = sql_words::behind_settings(statement); !words.is_at_end();) {
    if (words.is({"PARTITION", "PARTITIONING"})) return "PARTITION";
    if (words.is({"REFERENCES"})) return "REFERENCES";
    if (words.is({"NEXTVAL", "LASTVAL", "SETVAL"})) return "a sequence";
    if (words.take({"NEXT", "PREVIOUS"})) {
      if (words.is({"VALUE"})) return "a sequence";
    } else if (words.take({"RENAME"})) {
      if (!words.is({"COLUMN", "INDEX", "KEY"})) return "RENAME";
    } else if (words.take({"ADD", "DROP", "MODIFY", "CHANGE", "COLUMN", "AFTER", "TABLE", "ON", "."})) {
      words.take({"ENGINE"});  // a name
    } else if (words.depth() == 0 && words.take({"ENGINE"})) {
      words.take({"="});
      if (!words.is({"INNODB", "'INNODB'", "`INNODB`", "\"INNODB\""})) return "ENGINE";
    } else {
      words.advance();
    }
  }
  return {};
}

// A statement for several accounts, tables or views deals with one after the other, and so do DROP DATABASE
// and a REVOKE for columns. CREATE OR REPLACE drops first, unless it writes a single file.
ddl_kind ddl_kind::of(const sql_text& statement) {
  sql_words words = sql_words::behind_settings(statement);
  if (words.take({"SET"})) return {.is_atomic = words.is({"PASSWORD", "DEFAULT"})};
  if (words.is({"INSERT", "REPLACE", "UPDATE", "DELETE", "LOAD"})) return {.changes_rows = true};
  if (words.take({"ANALYZE", "OPTIMIZE", "REPAIR", "FLUSH"}))
    return {.changes_nothing = true, .is_atomic = true};
  if (words.take({"DROP", "REVOKE", "UNINSTALL"}))
    return {.only_drops = true, .is_atomic = !words.is({"DATABASE", "SCHEMA"}) && !words.has({",", "("})};
  if (words.take({"GRANT"})) return {.is_atomic = words.take_through({"TO"}) && !words.has_list()};
  const bool alters = words.is({"ALTER"}), renames = words.is({"RENAME"});
  if (!words.take({"ALTER", "CREATE", "RENAME", "TRUNCATE"})) return {};
  if (words.is({"OR"})) {
    seek_object(words);
    return {.is_atomic = words.is({"INDEX", "VIEW", "TRIGGER"})};
  }
  if (words.is({"USER", "ROLE"})) return {.is_atomic = !words.has_list()};
  if (renames) return {.is_atomic = true, .renames_one_table = !words.has_list()};
  while (words.take({"ONLINE", "IGNORE"})) {
  }
  return {.only_drops = alters && words.take({"TABLE"}) && is_single_drop(words), .is_atomic = true};
}

table_locks table_locks_of(std::string_view statement) {
  sql_words words({statement});
  if (!words.take({"LOCK"}) || !words.take({"TABLE", "TABLES"})) return table_locks::none;
  return words.seek({"READ"}) ? table_locks::some_to_read : table_locks::to_write;
}

}  // namespace hauberk::wsrep
