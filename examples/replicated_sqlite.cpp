// replicated_sqlite OPTIONS: a member of a replicated SQLite database, which is `data.sqlite` in its
// node.state_dir. Each line of input is one transaction, and gets one line as its answer. The members compare
// their results, but not their files: hashing those would take too long.
#include <sqlite3.h>
#include <hauberk/service.hpp>

#include <filesystem>
#include <fstream>
#include <iostream>

using connection = std::shared_ptr<sqlite3>;
using statement = std::unique_ptr<sqlite3_stmt, decltype(&sqlite3_finalize)>;

void check(int code, int expected = SQLITE_OK) {
  if (code != expected) throw std::runtime_error(sqlite3_errstr(code));
}

connection open_file(const std::string& path, int flags = SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE) {
  sqlite3* opened = nullptr;
  const int code = sqlite3_open_v2(path.c_str(), &opened, flags, nullptr);
  connection made(opened, sqlite3_close);
  check(code);
  return made;
}

void run(const connection& db, const char* sql) { check(sqlite3_exec(db.get(), sql, {}, {}, {})); }

statement prepare(const connection& db, const char* sql) {
  sqlite3_stmt* made = nullptr;
  check(sqlite3_prepare_v2(db.get(), sql, -1, &made, nullptr));
  return {made, sqlite3_finalize};
}

void copy_pages(const connection& from, const connection& to) {
  sqlite3_backup* const copying = sqlite3_backup_init(to.get(), "main", from.get(), "main");
  const int code = copying != nullptr ? sqlite3_backup_step(copying, -1) : SQLITE_ERROR;
  sqlite3_backup_finish(copying);
  check(code, SQLITE_DONE);
}

// Clients stay away from the service's transaction and table, and from all that a restart would forget.
int authorize(void* /*context*/, int action, const char* one, const char* other, const char* in,
              const char*) {
  const bool is_ours = sqlite3_stricmp(one, "hauberk") == 0 || sqlite3_stricmp(other, "hauberk") == 0;
  const bool is_local = action == SQLITE_TRANSACTION || action == SQLITE_SAVEPOINT ||
                        action == SQLITE_PRAGMA || action == SQLITE_ATTACH ||
                        (action == SQLITE_INSERT && sqlite3_stricmp(in, "temp") == 0);
  // A counter that has run out would look like a full disk.
  const bool sets_counter =
      sqlite3_stricmp(one, "sqlite_sequence") == 0 &&
      (action == SQLITE_INSERT || (action == SQLITE_UPDATE && sqlite3_stricmp(other, "seq") == 0));
  return is_ours || is_local || sets_counter ? SQLITE_DENY : SQLITE_OK;
}

// A client's mistake is an answer. A failure of this machine is thrown, since the others do not share it.
std::string answer(const connection& db, const std::string& sql) {
  std::string rows = "ok";
  const auto add_row = [](void* to, int count, char** values, char** /*names*/) {
    for (int i = 0; i < count; ++i)
      static_cast<std::string*>(to)->append(i == 0 ? " " : "|").append(values[i] != nullptr ? values[i] : "");
    return 0;
  };
  bool has_last_rowid = false;  // behind it SQLite draws them at random
  const auto watch_rowids = [](void* found, int /*action*/, const char*, const char*, sqlite3_int64 rowid) {
    if (rowid == INT64_MAX) *static_cast<bool*>(found) = true;
  };
  sqlite3_update_hook(db.get(), watch_rowids, &has_last_rowid);
  sqlite3_set_authorizer(db.get(), authorize, nullptr);
  const int code = sqlite3_exec(db.get(), sql.c_str(), add_row, &rows, nullptr);
  sqlite3_set_authorizer(db.get(), nullptr, nullptr);
  sqlite3_update_hook(db.get(), nullptr, nullptr);
  if (has_last_rowid) return "error: the largest rowid cannot be replicated";
  if (code == SQLITE_READONLY && sqlite3_db_readonly(db.get(), "main") == 1)
    return "error: a line that begins with SELECT may only read";
  for (const int mistake : {SQLITE_ERROR, SQLITE_CONSTRAINT, SQLITE_AUTH, SQLITE_MISMATCH, SQLITE_TOOBIG})
    if (code == mistake) return std::string("error: ") + sqlite3_errmsg(db.get());
  check(code);
  return rows;
}

class database : public hauberk::disk_state_machine {
 public:
  explicit database(const std::string& path) : path_(path), db_(open_file(path)) {
    run(db_, "PRAGMA journal_mode=WAL; PRAGMA synchronous=NORMAL; PRAGMA journal_size_limit=16000000");
    run(db_, "CREATE TABLE IF NOT EXISTS hauberk (record BLOB)");
    // NOLINTNEXTLINE(cppcoreguidelines-pro-type-vararg)
    check(sqlite3_db_config(db_.get(), SQLITE_DBCONFIG_DEFENSIVE, 1, nullptr));  // no SQL can damage the file
    const auto refuse = [](sqlite3_context* call, int /*count*/, sqlite3_value** /*values*/) {
      sqlite3_result_error(call, "that function may differ between members: pass its value", -1);
    };
    for (const char* name :
         {"random", "randomblob", "changes", "total_changes", "last_insert_rowid", "date", "time", "datetime",
          "julianday", "unixepoch", "strftime", "current_date", "current_time", "current_timestamp"})
      check(sqlite3_create_function(db_.get(), name, -1, SQLITE_UTF8, nullptr, refuse, nullptr, nullptr));
  }

  std::string apply(std::string_view command) override {
    begin();
    run(db_, "SAVEPOINT command");
    std::string result = answer(db_, std::string(command));
    const bool has_worked = result.starts_with("ok");
    if (is_in_transaction())
      run(db_, has_worked ? "RELEASE command" : "ROLLBACK TO command; RELEASE command");
    if (has_worked) uncommitted_.emplace_back(command);
    return result;
  }

  void commit(std::string_view record, bool replaces_all) override {
    begin();
    if (replaces_all) run(db_, "DELETE FROM hauberk");
    const statement insert = prepare(db_, "INSERT INTO hauberk VALUES (?)");
    check(sqlite3_bind_blob64(insert.get(), 1, record.data(), record.size(), nullptr));
    check(sqlite3_step(insert.get()), SQLITE_DONE);
    run(db_, "COMMIT");
    uncommitted_.clear();
  }

  // One write that waits for the disk takes all earlier ones with it.
  void sync() override {
    run(db_, "PRAGMA synchronous=FULL; PRAGMA user_version=0; PRAGMA synchronous=NORMAL");
  }

  std::vector<std::string> records() override {
    std::vector<std::string> all;
    const statement rows = prepare(db_, "SELECT record FROM hauberk ORDER BY rowid");
    while (sqlite3_step(rows.get()) == SQLITE_ROW) {
      const void* const bytes = sqlite3_column_blob(rows.get(), 0);
      all.emplace_back(static_cast<const char*>(bytes), sqlite3_column_bytes(rows.get(), 0));
    }
    check(sqlite3_reset(rows.get()));
    return all;
  }

  void snapshot(std::ostream& to) const override { write(open_file(path_), to); }

  frozen_state freeze() override {
    const connection as_now = open_file(path_);
    run(as_now, "BEGIN; SELECT count(*) FROM hauberk");
    return [this, as_now](std::ostream& to) { write(as_now, to); };
  }

  void restore(std::istream& from) override {
    const auto scratch = make_scratch();
    if (!(std::ofstream(*scratch, std::ios::binary) << from.rdbuf() << std::flush) || from.peek() != EOF)
      throw std::runtime_error("cannot write " + *scratch);
    copy_pages(open_file(*scratch), db_);
  }

 private:
  [[nodiscard]] bool is_in_transaction() const { return sqlite3_get_autocommit(db_.get()) == 0; }

  // A client's INSERT OR ROLLBACK takes back the earlier commands of the transaction, too.
  void begin() {
    if (is_in_transaction()) return;
    run(db_, "BEGIN");
    for (const std::string& command : uncommitted_) run(db_, command.c_str());
  }

  // The name of a file in a new directory, which goes with the result.
  [[nodiscard]] std::shared_ptr<std::string> make_scratch() const {
    const std::string folder = path_ + ".scratch";
    std::filesystem::remove_all(folder);
    std::filesystem::create_directory(folder);
    return {new std::string(folder + "/copy"), [folder](const std::string* name) {
              std::error_code ignored;
              std::filesystem::remove_all(folder, ignored);
              delete name;
            }};
  }

  void write(const connection& from, std::ostream& to) const {
    const auto scratch = make_scratch();
    copy_pages(from, open_file(*scratch));
    to << std::ifstream(*scratch, std::ios::binary).rdbuf();
  }

  const std::string path_;
  const connection db_;
  std::vector<std::string> uncommitted_;
};

template <typename Value>
Value must(hauberk::result<Value> made) {
  if (!made) throw std::runtime_error(made.error().text);
  return std::move(*made);
}

int main(int count, char** arguments) try {
  const auto options = must(hauberk::config::parse(count == 2 ? arguments[1] : ""));
  const std::string path = std::filesystem::path(*options.get("node.state_dir")) / "data.sqlite";
  database state(path);
  auto service = must(hauberk::service::start(options, state));
  const connection reader = open_file(path, SQLITE_OPEN_READONLY);
  for (std::string line; std::getline(std::cin, line);) {
    const bool is_query = sqlite3_strnicmp(line.c_str(), "SELECT", 6) == 0;
    hauberk::result<std::string> said = is_query ? std::string() : service.submit(line);
    if (is_query)
      if (const auto read = service.read([&] { said = answer(reader, line); }); !read) said = read.error();
    std::cout << (said ? *said : "error: " + said.error().text) << std::endl;
  }
} catch (const std::exception& why) {
  std::cerr << why.what() << '\n';
  return 1;
}
