// What a statement can mean for the schema, as far as its first words and its commas tell.
#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "wsrep/server/sql_words.hpp"

namespace hauberk::wsrep {

/// What a statement creates, changes or removes.
enum class ddl_subject : std::uint8_t { other, table, database, view, account, function, event };
[[nodiscard]] ddl_subject subject_of(const sql_text& statement);

/// All is false for a statement that is not understood, which is the careful answer.
struct ddl_kind {
  /// It removes things, and goes on to the next if one is not there. Then its end is that of a success.
  bool only_drops = false;
  /// Like ANALYZE TABLE: it leaves schema and rows as they are.
  bool changes_nothing = false;
  /// If it fails, it has had no effect.
  bool is_atomic = false;
  /// It is no DDL, and only travels so, with `wsrep_mode=REPLICATE_MYISAM` or `REPLICATE_ARIA`.
  bool changes_rows = false;
  bool renames_one_table = false;

  [[nodiscard]] static ddl_kind of(const sql_text& statement);
  bool operator==(const ddl_kind&) const = default;
};

struct table_name {
  std::string database, table;
  auto operator<=>(const table_name&) const = default;
};

/// Its database is the default one unless it names another.
[[nodiscard]] table_name take_qualified_name(sql_words& words, const sql_text& statement);
/// For SQL.
[[nodiscard]] std::string quoted_name(const table_name& name);

/// Passes all before the table's name in ALTER TABLE, CREATE INDEX, DROP INDEX or OPTIMIZE of one table.
/// False for another kind of statement.
[[nodiscard]] bool take_up_to_table(sql_words& words);

/// The table of such a statement, which writes a new definition if it changes anything. Nothing for any other
/// statement, and wherever the server might read another name.
[[nodiscard]] std::optional<table_name> altered_table(const sql_text& statement);

/// It is of one of those four kinds, whether or not it has an `altered_table`.
[[nodiscard]] bool may_rebuild_table(const sql_text& statement);

/// It works on whole tables, or waits for their locks. The server has checked its client's privileges before
/// it is sent.
[[nodiscard]] bool may_take_long(const sql_text& statement);

/// Each word that might be a table, in the database that it would be in. Nothing if they are very many, or
/// not in ASCII.
[[nodiscard]] std::optional<std::set<table_name>> possible_tables(const sql_text& statement);

/// For CREATE OR REPLACE, a statement that drops only what that would replace. Otherwise empty.
[[nodiscard]] std::string drop_of_replaced(const sql_text& statement);

/// The function, procedure or package that it creates.
[[nodiscard]] std::optional<table_name> created_routine(const sql_text& statement);

enum class table_locks : std::uint8_t { none, to_write, some_to_read };
/// Those that it asks for, if it is a LOCK TABLES.
[[nodiscard]] table_locks table_locks_of(std::string_view statement);

/// The first clause by which that statement concerns more than its table and the present relatives of that,
/// or leaves other files than an InnoDB table's. Empty if it has none.
[[nodiscard]] std::string_view far_reaching_clause(const sql_text& statement);

}  // namespace hauberk::wsrep
