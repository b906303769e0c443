#include "simulator/nodes/provider/server.hpp"

#include <sstream>
#include <utility>

#include "base/format.hpp"
#include "wsrep/os/http_port.hpp"
#include "wsrep/os/process.hpp"
#include "wsrep/os/table_sync.hpp"

namespace hauberk::simulator::nodes {

std::string uuid_of(std::uint64_t time, std::uint64_t writer) {
  return fmt::format("{:08}{:08}", time, writer);
}

// The manual's way to force.
void server::start_program(process& in, const start_order& how) {
  if (how.forces) {
    std::string says = disk.read(position_file).value_or("");
    // The last such line counts. A power cut may have left an earlier one.
    const std::size_t line = says.rfind("safe_to_bootstrap: ");
    line == std::string::npos ? void(says += "safe_to_bootstrap: 1\n")
                              : void(says.at(says.find_first_of("01", line)) = '1');
    disk.write(position_file, says);
  }
  taking = nullptr;
  fails_recovery = how.fails_recovery;
  cannot_open = how.cannot_open;
  cannot_alter = how.cannot_alter;
  cannot_apply = how.cannot_apply;
  innodb.fails_a_sync = false;
  ++starts;
  show_definitions();
  databases_.emplace_back(in, how);
}

// Only DDL changes the size of this binary log.
void server::show_definitions() {
  const std::string header = std::string(65, '\0') + '\x10';
  std::size_t logged = 0;
  for (std::size_t table = 0; table < innodb.now.in_files.size(); ++table) {
    const definition& one = innodb.now.in_files.at(table);
    disk.show("t" + std::to_string(table) + ".frm", header + uuid_of(one.last_alter, one.writer),
              one.written_at);
    disk.show("t" + std::to_string(table) + ".ibd", "");
    logged += innodb.now.altered.at(table).last_alter;
  }
  disk.show("log.index", binary_log_name + ".1\n");
  disk.show("log.1", std::string(logged, '\0'));
}

void server::complete_alters() {
  innodb.now.in_files = innodb.now.altered;
  disk.hide(temporary_definition);
  show_definitions();
}

void server::rebuild_tables() {
  say("the operator rebuilds its tables without wsrep");
  ++starts;
  for (definition& one : innodb.now.altered) one = {one.last_alter, last_ddl_at, starts};
  complete_alters();
  innodb.sync();
}

void server::cut_power() {
  node::cut_power();
  innodb.lose_power(chance());
}

void server::sync_folder() {
  node::sync_folder();
  reach(moment::folder_synced);
}

void server::sync_volume() {
  node::sync_volume();
  innodb.sync();
}

void server::replace_data(const tables& by) {
  innodb.now = by;
  innodb.binary_log.clear();
  innodb.sync();
}

void server::run_client() {
  statement kind = chance().percent(10) ? statement::read : statement::rows;
  if (chance().percent(around.percent_streamed) || around.streams_all) kind = statement::streamed_rows;
  if (chance().percent(around.percent_ddl) && !around.spares_schema)
    kind = pick(chance(), {statement::alter, statement::alter, statement::alter, statement::failing_alter,
                           statement::create_select, statement::create_user, statement::refused_grant});
  if (database() != nullptr) database()->run(kind);
}

void server::check_for_galera() const {
  std::istringstream words(disk.read(position_file).value_or(""));
  std::string history;
  std::int64_t seqno = -1;
  for (std::string word; words >> word;) {
    if (word == "uuid:") words >> history;
    if (word == "seqno:") words >> seqno;
  }
  const recovered_position& at = innodb.now.at;
  if (seqno >= 0 && history == to_string(at.history) && std::cmp_less(seqno, at.position))
    fail("way_back", name + " has stopped with seqno " + std::to_string(seqno) + ", and its tables are at " +
                         std::to_string(at.position));
}

}  // namespace hauberk::simulator::nodes

namespace hauberk::wsrep::os {

using simulator::nodes::ddl_log_mutex;
using simulator::nodes::process;
using simulator::nodes::this_server;

void end_for_restart() {
  this_server().reach(simulator::nodes::moment::ended_for_restart);
  this_server().exit(false);
}

void end_with(int exit_code) { this_server().exit(exit_code != 0); }

bool has_stop_signal() { return this_server().database()->has_stop_signal(); }

bool has_child_process() { return !this_server().database()->is_open(); }

bool main_thread_waits_for(const void* /*condition*/) { return true; }

bool try_lock(void* mutex) { return !std::exchange(static_cast<ddl_log_mutex*>(mutex)->is_held, true); }

bool has_waiter(void* mutex) { return static_cast<ddl_log_mutex*>(mutex)->waiters != 0; }

void unlock(void* mutex) {
  static_cast<ddl_log_mutex*>(mutex)->is_held = false;
  this_server().database()->store().notify();
}

std::optional<std::string> run_own_program(const std::vector<std::string>& /*more_arguments*/,
                                           std::string_view /*last_words*/,
                                           std::chrono::seconds /*patience*/) {
  process::current().sleep_below(std::chrono::seconds(1));
  if (has_stop_signal()) return std::nullopt;
  if (this_server().fails_recovery) {
    this_server().reach(simulator::nodes::moment::recovery_failed);
    return "[ERROR] InnoDB: Unable to create temporary file\n";
  }
  const simulator::nodes::tables& data = this_server().data();
  return "[Note] WSREP: Recovered position: " + to_string(data.at.history) + ":" +
         (data.at.history.is_nil() ? "-1" : std::to_string(data.at.position)) + "," + data.counter.text() +
         "\n";
}

void* find_symbol(const char* name) { return this_server().database()->find_symbol(name); }

std::optional<bool> sync_redo_log() {
  process::current().sleep_below(this_server().sync_max);
  if (std::exchange(this_server().innodb.fails_a_sync, false)) return false;
  this_server().innodb.sync_redo_log();
  return true;
}

// The real one goes by the times of files, which no seed repeats.
table_sync::table_sync(std::string folder, bool includes_definitions)
    : top_(std::move(folder)), includes_definitions_(includes_definitions) {}

bool table_sync::run(const std::optional<scope>& /*only*/) {
  process::current().sleep_below(this_server().sync_max);
  ++count_;
  return true;
}

result<std::shared_ptr<void>> serve_http(const std::string& /*address*/,
                                         std::function<http_answer()> /*answer*/) {  // NOLINT(performance-*)
  return error(errc::refused, "the simulator has no sockets");
}

unsigned cores() { return 8; }
std::uint32_t random_number() { return static_cast<std::uint32_t>(process::current().chance.next()); }

std::uint64_t milliseconds_since_1970() {
  return static_cast<std::uint64_t>(process::current().now().time_since_epoch() /
                                    std::chrono::milliseconds(1));
}

}  // namespace hauberk::wsrep::os
