#include "wsrep/server/source_position.hpp"

#include <algorithm>
#include <chrono>
#include <cstring>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>

#include "base/format.hpp"
#include "wsrep/os/files.hpp"
#include "wsrep/server/local_session.hpp"
#include "wsrep/server/shutdown.hpp"

namespace hauberk::wsrep {
namespace {

using namespace std::chrono_literals;

/// A row of SHOW ALL SLAVES STATUS. Its first column is a name; where most others stand depends on the
/// version.
bool has_value(std::span<const char* const> connection, std::string_view wanted) {
  return std::ranges::any_of(connection.subspan(1),
                             [&](const char* value) { return value != nullptr && value == wanted; });
}

bool goes_by_gtids(std::span<const char* const> connection) {
  return has_value(connection, "Slave_Pos") || has_value(connection, "Current_Pos");
}

/// The names of those that no operator has stopped, and that have no Until_Condition, which a start drops.
struct connections {
  void look(const local_session& session) {
    static_cast<void>(session.run("SHOW ALL SLAVES STATUS", [this](std::span<const char* const> row) {
      constexpr std::size_t is_fetching = 12, is_applying = 13;  // Slave_IO_Running, Slave_SQL_Running
      if (row.size() <= is_applying || row[is_fetching] == std::string_view("No") || !has_value(row, "None"))
        return;
      if (has_value(row, "Node has dropped from cluster")) without_quorum.emplace(row.front());
      const auto rest = row.subspan(is_applying);
      const auto last_errno = std::ranges::find_if(rest, [](const char* value) {  // behind the filters
        return value != nullptr && *value != 0 && value[std::strspn(value, "0123456789")] == 0;
      });
      const bool has_failed = last_errno != rest.end() && **last_errno != '0';
      if (goes_by_gtids(row) && (has_failed || row[is_applying] != std::string_view("No")))
        by_gtids.emplace(row.front());
    }));
  }

  std::set<std::string> without_quorum, by_gtids;
};

}  // namespace

// Copying scripts leave a file with such a name alone.
source_position::source_position(const server& host)
    : host_(host), names_(host.names.replication), doubt_path_(host.folder + "/hauberk.source.gvwstate.dat") {
  const std::optional<std::string> text = os::read_file(doubt_path_);
  is_in_doubt_ = text.has_value();
  if (text) cut_in_ = parse_uuid(text->substr(0, text->find('\n'))).value_or(uuid{});
}

std::optional<binlog_gtid> source_position::of_this_session() {
  void* const session = names_.is_whole ? host_.names.own_session() : nullptr;
  if (session == nullptr || !names_.is_replica(session)) return std::nullopt;
  end_doubt();
  std::call_once(has_looked_, [this] {
    has_followed_ = true;
    const server_exports& all = host_.names;
    variables_ = {all.variable("gtid_domain_id"), all.variable("server_id"), all.variable("gtid_seq_no")};
  });
  const auto* domain = static_cast<const std::uint32_t*>(host_.names.value(variables_.domain, session));
  const auto* server = static_cast<const unsigned long*>(host_.names.value(variables_.server, session));
  const auto* number = static_cast<const std::uint64_t*>(host_.names.value(variables_.number, session));
  if (domain == nullptr || server == nullptr || number == nullptr || *number == 0) return std::nullopt;
  return binlog_gtid{{*domain, static_cast<std::uint32_t>(*server)}, *number};
}

void source_position::note(const unseen& one) {
  const std::lock_guard hold(mutex_);
  unseen_[one.last.origin.domain] = one;
}

// Sources of different server ids may share a domain, and then count each by itself.
std::optional<source_position::unseen> source_position::unseen_from(const binlog_gtid& one) {
  const std::lock_guard hold(mutex_);
  const auto found = unseen_.find(one.origin.domain);
  if (found == unseen_.end() || found->second.last.origin != one.origin) return std::nullopt;
  if (one.number <= found->second.last.number) return found->second;
  unseen_.erase(found);
  return std::nullopt;
}

// An operator who has set `gtid_slave_pos` back means it. But a replica that goes by file positions sets it
// whenever it connects, to the place from where it fetches, which may lie before or behind the tables.
bool source_position::is_repeated(const binlog_gtid& one) {
  const std::optional<unseen> had = unseen_from(one);
  if (!had) return false;
  binlog_gtid shown;
  const bool is_set_back = !names_.last_of_domain(*names_.state, one.origin.domain, &shown) ||
                           shown.origin != one.origin || shown.number < one.number;
  if (is_set_back && !had->has_stale_files) return false;
  host_.log(
      log_level::error,
      fmt::format("replication has brought transaction {0} again, and the cluster has all up to {1}. It is "
                  "refused. To go on from there, run STOP SLAVE, see that gtid_slave_pos has {1}, and run "
                  "CHANGE MASTER TO master_use_gtid=slave_pos; START SLAVE. If the source has begun to count "
                  "anew, restart this server instead",
                  one.text(), had->last.text()));
  os::sleep(1s);  // with wsrep_restart_slave it tries again at once
  return true;
}

bool source_position::is_loaded() const { return !names_.is_whole || *names_.connections != nullptr; }

// Without an engine the server has no table for it, and has said so. The write leaves InnoDB registered with
// the session: the next transaction would begin with a commit, at its own position and with a GTID. It also
// leaves a lock, for which a backup would wait.
bool source_position::record(const binlog_gtid& one, const std::function<bool()>& apply) {
  if (!names_.is_whole) return apply();
  const std::uint64_t row = names_.next_row_number(*names_.state, one.origin.domain);
  void* engine = nullptr;
  void* const session = host_.names.own_session();
  const bool is_written =
      names_.record(*names_.state, session, &one, row, false, false, &engine) == 0 && !names_.commit(session);
  names_.unlock(session);
  if (!is_written) {
    host_.log(log_level::error, "GTID " + one.text() + " cannot be written to mysql.gtid_slave_pos");
    return false;
  }
  if (!apply()) return false;
  note({one});
  end_doubt();
  if (engine != nullptr) names_.publish(*names_.state, row, &one, engine, nullptr);
  if (was_lost(one)) {
    has_stale_relay_log_ = true;
    take_turn(false);
  }
  return true;
}

void source_position::note_lost(const binlog_gtid& one) {
  const std::lock_guard hold(mutex_);
  binlog_gtid& last = lost_[one.origin.domain];
  if (last.origin != one.origin || last.number < one.number) last = one;
}

bool source_position::was_lost(const binlog_gtid& one) {
  const std::lock_guard hold(mutex_);
  const auto found = lost_.find(one.origin.domain);
  return found != lost_.end() && found->second.origin == one.origin && one.number <= found->second.number;
}

// The row with the highest number counts, and parallel workers have theirs already. So this one takes the
// next behind the last that is committed. A backup's lock may wait for this very transaction.
void source_position::record_for_replay(const binlog_gtid& one) const {
  const os::thread writing([&] {
    const local_session session(names_);
    if (session.run("SET lock_wait_timeout = 1, innodb_lock_wait_timeout = 1") &&
        session.run(fmt::format("SELECT IFNULL(MAX(sub_id), 0) + 1 INTO @row FROM mysql.gtid_slave_pos WHERE "
                                "domain_id = {}",
                                one.origin.domain)) &&
        session.run(fmt::format("INSERT INTO mysql.gtid_slave_pos VALUES ({}, @row, {}, {})",
                                one.origin.domain, one.origin.server, one.number)))
      return;
    host_.log(log_level::warning, "GTID " + one.text() +
                                      " cannot be written to mysql.gtid_slave_pos: " + session.failure() +
                                      ". If this server restarts before the source's next transaction, set "
                                      "gtid_slave_pos to that");
  });
}

// A thread that has been started cannot be stopped while it waits for the server to be ready.
void source_position::hold(bool has_crashed) {
  if (!names_.is_whole || *names_.has_started != 0 || *names_.skips_start) return;
  *names_.skips_start = true;
  has_crashed_ = has_crashed;
  is_held_ = true;
}

void source_position::doubt_change(const uuid& history) {
  if (is_in_doubt_.exchange(true)) return;
  cut_in_ = history;
  if (!os::write_file(doubt_path_, to_string(history) + "\n"))
    host_.log(log_level::warning, doubt_path_ + " cannot be written: " + os::last_cause());
}

void source_position::end_doubt() {
  if (is_in_doubt_ && is_in_doubt_.exchange(false)) os::remove_file(doubt_path_);
}

// In a group that has lived on, another server has finished the change and recorded its GTID.
void source_position::release(const uuid& history) {
  const uuid cut_in = std::exchange(cut_in_, {});
  if (!cut_in.is_nil() && cut_in == history) end_doubt();
  if (!cut_in.is_nil() && is_in_doubt_)
    host_.log(
        log_level::error,
        "this server has crashed during DDL from a source, and the cluster has formed anew since. The "
        "statement may have taken effect or not. It is at or right after gtid_slave_pos in the source's "
        "binary log. Check its tables, and set gtid_slave_pos to its GTID if it has and to the one before if "
        "not. Then start replication");
  const bool is_first = is_held_.exchange(false);
  if (is_first || has_followed_) take_turn(is_first);
}

void source_position::take_turn(bool is_first) {
  if (turns_++ != 0) return;
  starting_.reset();
  starting_.emplace([this, is_first] {
    if (is_first) {
      while (*names_.has_started == 0 && !is_ending_) os::sleep(10ms);
      *names_.skips_start = false;
      if (!is_ending_) start_replication();
    } else {
      resume_replication();
    }
    while (--turns_ != 0) resume_replication();
  });
}

// With wsrep_restart_slave MariaDB restarts a thread whose commit has failed for lack of a quorum, but not
// one whose statement was refused for it. That one may still be about to end.
void source_position::resume_replication() {
  for (int naps = 0; naps < 20 && !is_ending_; ++naps) os::sleep(50ms);
  if (is_ending_ || is_shutting_down(host_)) return;
  const local_session session(names_);
  const auto has = [&](std::string_view statement, std::string_view value) {
    bool is_so = false;
    return session.run(statement, [&](std::span<const char* const> row) { is_so = row.back() == value; }) &&
           is_so;
  };
  if (!has("SELECT @@wsrep_restart_slave", "1")) return;
  connections found;
  found.look(session);
  const bool is_stale = has_stale_relay_log_;
  if (is_stale) {  // a thread that restarts by itself shows as stopped for a moment
    os::sleep(50ms);
    found.look(session);
  }
  // Unless the server has been ready all the time, a thread that shows that error may be waiting to restart.
  if (!has("SHOW STATUS LIKE 'wsrep_ready'", "ON") || turns_ != 1) return;
  const auto run_for = [&](const std::string& name, std::initializer_list<const char*> statements) {
    const std::string digits = base::hex(std::as_bytes(std::span(name)));
    if (!session.run("SET default_master_connection = _utf8 x'" + digits + "'") ||
        !std::ranges::all_of(statements, [&](const char* one) { return session.run(one); }))
      host_.log(log_level::error, "replication could not be started again: " + session.failure());
  };
  // Once both threads have stopped, MariaDB drops the relay log and fetches from `gtid_slave_pos`. STOP SLAVE
  // would miss a thread that restarts by itself, and go on to use its freed session.
  if (is_stale && !found.by_gtids.empty() && session.run("SET GLOBAL wsrep_restart_slave = OFF")) {
    os::sleep(200ms);
    for (const std::string& name : found.by_gtids) {
      host_.log(log_level::info, "starts replication anew: its last transaction was committed after all");
      run_for(name, {"STOP SLAVE", "START SLAVE"});
      found.without_quorum.erase(name);
    }
    if (!session.run("SET GLOBAL wsrep_restart_slave = ON"))
      host_.log(log_level::error, "wsrep_restart_slave could not be set to ON again: " + session.failure());
  }
  if (is_stale) has_stale_relay_log_ = turns_ != 1;
  for (const std::string& name : found.without_quorum) {
    host_.log(log_level::info, "starts replication again, which has stopped for lack of a quorum");
    run_for(name, {"START SLAVE SQL_THREAD"});
  }
}

void source_position::start_replication() {
  const local_session session(names_);
  bool is_replica = false, goes_by_files = false;
  const bool is_known = session.run("SHOW ALL SLAVES STATUS", [&](std::span<const char* const> connection) {
    has_followed_ = is_replica = true;
    goes_by_files = goes_by_files || !goes_by_gtids(connection);
  });
  const bool has_stale_files = goes_by_files && has_crashed_;
  const auto note_row = [this](std::span<const char* const> row) {
    if (const auto one = binlog_gtid::parse(row.front())) note({*one, true});
  };
  if (has_stale_files && !session.run("SELECT CONCAT_WS('-', domain_id, server_id, seq_no) FROM "
                                      "mysql.gtid_slave_pos ORDER BY sub_id",
                                      note_row))
    host_.log(log_level::warning, "mysql.gtid_slave_pos cannot be read: " + session.failure());
  if (has_stale_files)
    return host_.log(
        log_level::error,
        "replication stays stopped: it goes by file positions, and after a crash these may lie before "
        "transactions that the cluster has. With a MariaDB source, run CHANGE MASTER TO "
        "master_use_gtid=slave_pos; START ALL SLAVES. With another source, find its last transaction in the "
        "tables, and name the position after that");
  if (is_replica && is_in_doubt_)
    return host_.log(log_level::error,
                     "replication stays stopped until its last DDL is checked: run START ALL SLAVES then");
  if ((is_known && !is_replica) || is_shutting_down(host_)) return;
  if (!is_known || !session.run("START ALL SLAVES"))
    host_.log(log_level::error, "replication could not be started: " + session.failure() +
                                    ". Run START ALL SLAVES if this server is a replica");
}

}  // namespace hauberk::wsrep
