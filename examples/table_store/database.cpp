// All that the table store asks of SQLite. Nothing here knows the group.
#include "database.hpp"

#include <sqlite3.h>

namespace table_store {

/// It keeps its statements, since preparing one costs more than running it.
struct connection {
  std::unique_ptr<sqlite3, decltype(&sqlite3_close)> handle{nullptr, sqlite3_close};
  std::map<std::string, std::shared_ptr<sqlite3_stmt>> statements;
};

namespace {

using columns = std::vector<std::string>;

void check(const connection& db, bool has_worked) {
  if (!has_worked) throw std::runtime_error(std::string("SQLite: ") + sqlite3_errmsg(db.handle.get()));
}

std::shared_ptr<connection> open(const std::string& path) {
  auto db = std::make_shared<connection>();
  sqlite3* opened = nullptr;
  const int code = sqlite3_open(path.c_str(), &opened);
  db->handle.reset(opened);
  check(*db, code == SQLITE_OK);
  sqlite3_busy_timeout(opened, 10'000);
  return db;
}

/// A pragma may act while it is prepared, so it is not kept.
void run_pragmas(connection& db, const char* sql) {
  check(db, sqlite3_exec(db.handle.get(), sql, nullptr, nullptr, nullptr) == SQLITE_OK);
}

/// Runs one statement, and calls `visit` for each row of its result.
void run(connection& db, const std::string& sql, const columns& parameters = {},
         const std::function<void(const columns&)>& visit = {}) {
  sqlite3_stmt* prepared = db.statements[sql].get();
  if (prepared == nullptr) {
    check(db, sqlite3_prepare_v2(db.handle.get(), sql.c_str(), -1, &prepared, nullptr) == SQLITE_OK);
    db.statements[sql].reset(prepared, sqlite3_finalize);
  }
  const std::unique_ptr<sqlite3_stmt, decltype(&sqlite3_reset)> resets(prepared, sqlite3_reset);
  for (int number = 0; const std::string& text : parameters)
    check(db, sqlite3_bind_text64(prepared, ++number, text.data(), text.size(), nullptr, SQLITE_UTF8) ==
                  SQLITE_OK);
  int code = SQLITE_OK;
  while ((code = sqlite3_step(prepared)) == SQLITE_ROW) {
    columns row;
    for (int i = 0; i < sqlite3_column_count(prepared); ++i) {
      const auto* const text = reinterpret_cast<const char*>(sqlite3_column_text(prepared, i));
      row.emplace_back(text, sqlite3_column_bytes(prepared, i));
    }
    if (visit) visit(row);
  }
  check(db, code == SQLITE_DONE);
}

row_value first_value(connection& db, const std::string& sql, const columns& parameters = {}) {
  row_value value;
  run(db, sql, parameters, [&](const columns& row) { value = row[0]; });
  return value;
}

std::string state(connection& db, const std::string& column) {
  return first_value(db, "SELECT " + column + " FROM state").value();
}

void in_transaction(connection& db, const std::function<void()>& write) {
  run(db, "BEGIN IMMEDIATE");
  try {
    write();
    run(db, "COMMIT");
  } catch (...) {
    if (sqlite3_get_autocommit(db.handle.get()) == 0) run(db, "ROLLBACK");
    throw;
  }
}

constexpr std::size_t idle_connections_max = 32;
const std::map<std::string, std::size_t> columns_by_table{{"state", 3}, {"rows", 3}, {"certified", 2}};

}  // namespace

reader::reader(std::shared_ptr<connection> lent) : connection_(std::move(lent)) {
  run(*connection_, "BEGIN");
  (void)horizon();  // the first read decides which commits this transaction sees
}

hauberk::recovered_position reader::position() const {
  return {hauberk::parse_uuid(state(*connection_, "history")).value(),
          std::stoull(state(*connection_, "position"))};
}

position_t reader::horizon() const { return std::stoull(state(*connection_, "horizon")); }

void reader::each_certified(const std::function<void(position_t, const key_hashes&)>& visit) const {
  run(*connection_, "SELECT position, keys FROM certified ORDER BY position", {}, [&](const columns& row) {
    key_hashes keys;
    std::istringstream(row[1]) >> keys;
    visit(std::stoull(row[0]), keys);
  });
}

row_value reader::get(const row_id& row) const {
  return first_value(*connection_, "SELECT value FROM rows WHERE tab = ? AND key = ?", {row.table, row.key});
}

std::map<std::string, std::string> reader::scan(const std::string& table) const {
  std::map<std::string, std::string> rows;
  run(*connection_, "SELECT key, value FROM rows WHERE tab = ?", {table},
      [&](const columns& row) { rows[row[0]] = row[1]; });
  return rows;
}

void reader::dump(std::ostream& to) const {
  for (const auto& table : columns_by_table)
    run(*connection_, "SELECT * FROM " + table.first, {}, [&](const columns& row) {
      to << table.first << ' ';
      for (const std::string& column : row) to << std::quoted(column);
    });
}

database::database(std::string path) : path_(std::move(path)), connection_(open(path_)) {
  run_pragmas(*connection_, "PRAGMA journal_mode=WAL; PRAGMA synchronous=NORMAL");
  in_transaction(*connection_, [&] {
    run(*connection_, "CREATE TABLE IF NOT EXISTS rows (tab, key, value, PRIMARY KEY (tab, key))");
    run(*connection_, "CREATE TABLE IF NOT EXISTS certified (position INTEGER PRIMARY KEY, keys)");
    run(*connection_, "CREATE TABLE IF NOT EXISTS state AS SELECT ? AS history, 0 AS position, 0 AS horizon",
        {to_string(hauberk::uuid{})});
  });
}

// Opening a connection costs more than a transaction, so each reader leaves its own to a later one.
reader database::read() {
  std::unique_lock hold(idle_mutex_);
  if (idle_.empty()) idle_.push_back(open(path_));
  const std::shared_ptr<connection> db = std::move(idle_.back());
  idle_.pop_back();
  hold.unlock();
  const auto give_back = [this, db](connection* /*lent*/) {
    if (sqlite3_exec(db->handle.get(), "ROLLBACK", nullptr, nullptr, nullptr) != SQLITE_OK) return;
    const std::lock_guard hold_again(idle_mutex_);
    if (idle_.size() < idle_connections_max) idle_.push_back(db);
  };
  return reader({db.get(), give_back});
}

void database::commit(const hauberk::recovered_position& position, const write_set* passed,
                      position_t horizon) {
  const std::string number = std::to_string(position.position);
  in_transaction(*connection_, [&] {
    run(*connection_, "UPDATE state SET history = ?, position = ?, horizon = ?",
        {to_string(position.history), number, std::to_string(horizon)});
    if (passed == nullptr) return;
    for (const auto& [row, change] : passed->changes) {
      if (change.after)
        run(*connection_, "REPLACE INTO rows VALUES (?, ?, ?)", {row.table, row.key, *change.after});
      else
        run(*connection_, "DELETE FROM rows WHERE tab = ? AND key = ?", {row.table, row.key});
    }
    std::ostringstream keys;
    keys << passed->keys;
    run(*connection_, "INSERT INTO certified VALUES (?, ?)", {number, keys.str()});
    run(*connection_, "DELETE FROM certified WHERE position <= ?", {std::to_string(horizon)});
  });
}

// One write that waits for the disk takes all earlier ones with it.
void database::sync() {
  run_pragmas(*connection_, "PRAGMA synchronous=FULL; PRAGMA user_version=0; PRAGMA synchronous=NORMAL");
}

void database::restore(std::istream& dump) {
  in_transaction(*connection_, [&] {
    for (const auto& table : columns_by_table) run(*connection_, "DELETE FROM " + table.first);
    for (std::string table; dump >> table;) {
      columns row(columns_by_table.at(table));
      std::string sql = "INSERT INTO " + table + " VALUES (";
      for (std::string& column : row) {
        dump >> std::quoted(column);
        sql += &column == &row.back() ? "?)" : "?, ";
      }
      run(*connection_, sql, row);
    }
  });
}

}  // namespace table_store
