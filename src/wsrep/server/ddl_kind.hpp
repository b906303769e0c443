// What a statement can mean for the schema, as far as its first words and its commas tell.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace hauberk::wsrep {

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

  [[nodiscard]] static ddl_kind of(std::string_view statement);
  bool operator==(const ddl_kind&) const = default;
};

/// ALTER TABLE, CREATE INDEX, DROP INDEX or OPTIMIZE of one table. It writes a new definition if it changes
/// anything.
struct table_statement {
  std::string database, table;  ///< in ASCII

  /// Nothing for any other statement, and wherever the server might read another name.
  [[nodiscard]] static std::optional<table_statement> of(std::string_view statement,
                                                         std::string_view default_database);
  bool operator==(const table_statement&) const = default;
};

/// It is of one of those four kinds, whether or not it is a `table_statement`.
[[nodiscard]] bool may_rebuild_table(std::string_view statement);

enum class table_locks : std::uint8_t { none, to_write, some_to_read };
/// Those that it asks for, if it is a LOCK TABLES.
[[nodiscard]] table_locks table_locks_of(std::string_view statement);

/// The first clause by which that statement concerns more than its table and the present relatives of that,
/// or leaves other files than an InnoDB table's. Empty if it has none.
[[nodiscard]] std::string_view far_reaching_clause(std::string_view statement);

}  // namespace hauberk::wsrep
