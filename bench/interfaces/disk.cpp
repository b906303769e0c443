// A service whose state is in SQLite, with the settings, commits and syncs of examples/replicated_sqlite.cpp.
// Each command replaces one of 256 rows, by a prepared statement.
#include "interfaces/work.hpp"

#ifdef HAUBERK_BENCH_SQLITE
#include <sqlite3.h>

namespace hauberk::bench {
namespace {

class database : public disk_state_machine {
 public:
  explicit database(const std::string& folder) {
    sqlite3* opened = nullptr;
    const int code = sqlite3_open((folder + "/data.sqlite").c_str(), &opened);
    db_.reset(opened);
    check(code);
    run("PRAGMA journal_mode=WAL; PRAGMA synchronous=NORMAL; PRAGMA journal_size_limit=16000000");
    run("CREATE TABLE hauberk (record BLOB); CREATE TABLE data (id INTEGER PRIMARY KEY, value BLOB)");
    put_ = prepare("REPLACE INTO data VALUES (?2, ?1)");
    add_record_ = prepare("INSERT INTO hauberk VALUES (?1)");
  }

  std::string apply(std::string_view command) override {
    begin();
    const std::uint64_t number = open_.add(command);
    // Each size has rows of its own, or a small write would pay for freeing a large one.
    check(sqlite3_bind_int(put_.get(), 2, static_cast<int>(256 * command.size() + number % 256)));
    insert(put_, command);
    return std::to_string(number);
  }
  void commit(std::string_view record, bool replaces_all) override {
    begin();
    if (replaces_all) run("DELETE FROM hauberk");
    insert(add_record_, record);
    run("COMMIT");
    applied.bytes = open_.bytes.load();
    applied.count = open_.count.load();
  }
  void sync() override { run("PRAGMA synchronous=FULL; PRAGMA user_version=0; PRAGMA synchronous=NORMAL"); }

  // Each member starts once, and all have joined before the first command.
  std::vector<std::string> records() override { return {}; }
  void snapshot(std::ostream& to) const override {
    demand(open_.count == 0, "a member has needed a copy of the database");
    to << "empty";
  }
  void restore(std::istream& from) override { from.ignore(5); }

  tally applied;  ///< and committed

 private:
  template <auto Free>
  struct freeing {
    void operator()(auto* what) const { Free(what); }
  };
  using statement = std::unique_ptr<sqlite3_stmt, freeing<sqlite3_finalize>>;

  static void check(int code, int expected = SQLITE_OK) {
    if (code != expected) fail(sqlite3_errstr(code));
  }
  static void insert(const statement& by, std::string_view bytes) {
    check(sqlite3_bind_blob64(by.get(), 1, bytes.data(), bytes.size(), nullptr));
    check(sqlite3_step(by.get()), SQLITE_DONE);
    check(sqlite3_reset(by.get()));
  }
  void run(const char* sql) { check(sqlite3_exec(db_.get(), sql, {}, {}, {})); }
  statement prepare(const char* sql) {
    sqlite3_stmt* made = nullptr;
    check(sqlite3_prepare_v2(db_.get(), sql, -1, &made, nullptr));
    return statement(made);
  }
  void begin() {
    if (sqlite3_get_autocommit(db_.get()) != 0) run("BEGIN");
  }

  std::unique_ptr<sqlite3, freeing<sqlite3_close>> db_;
  statement put_, add_record_;
  tally open_;
};

}  // namespace

void disk_service_writes(const job& what) { measure_writes<service_member<database>>(what); }

}  // namespace hauberk::bench
#else
void hauberk::bench::disk_service_writes(const job& /*what*/) { fail("this build has no SQLite"); }
#endif
