// A node with a MariaDB server: its tables, and the process that runs there. server.cpp defines
// wsrep/os/process.hpp with it.
#pragma once

#include <deque>
#include <set>

#include "simulator/nodes/node.hpp"
#include "simulator/nodes/provider/mariadb/mariadb.hpp"
#include "simulator/nodes/provider/site.hpp"

namespace hauberk::simulator::nodes {

inline constexpr const char* position_file = "grastate.dat";
inline constexpr const char* temporary_definition = "#sql-alter.frm";

/// Sixteen bytes, as in the version of a definition.
[[nodiscard]] std::string uuid_of(std::uint64_t time, std::uint64_t writer);

/// InnoDB's files and the binary log, which are no real ones.
class tablespace {
 public:
  tables now;                           ///< as the server sees them
  bool fails_a_sync = false;            ///< the next one of the redo log
  bool has_copy = false;                ///< they are files that a script has written, and nobody has synced
  std::set<transaction_id> binary_log;  ///< with `sync_binlog=1`: on the disk at once

  void sync() {
    on_disk_ = now;
    has_copy = false;
  }
  void sync_redo_log() {
    if (!has_copy) on_disk_ = now;
  }
  /// The system writes what it likes before the power fails.
  void lose_power(base::random& chance) {
    if (!chance.percent(30)) now = on_disk_;
    sync();
  }

 private:
  tables on_disk_;
};

class server final : public node {
 public:
  server(site& its_site, bool is_only_arbitrator) : node(its_site, is_only_arbitrator), around(its_site) {}

  site& around;
  tablespace innodb;
  const std::string binary_log_name = disk.path_of(volume::model_folder) + "/log";
  bool fails_recovery = false, cannot_alter = false, cannot_apply = false,
       cannot_open = false;        ///< see `start_order`
  bool was_outvoted = false;       ///< by the log of its last process
  bool has_left_outvoted = false;  ///< and the group has let that process go
  bool was_heavy = false;          ///< it had half of the group's weight when it was outvoted
  bool was_last = false;           ///< all others had left by then
  std::uint64_t starts = 0;
  std::uint64_t last_ddl_at = 0;  ///< milliseconds since 1970
  copy_line* taking = nullptr;    ///< of the script that its process has started to take a copy

  void cut_power() override;
  void sync_folder() override;
  void sync_volume() override;
  [[nodiscard]] tables& data() override { return innodb.now; }
  void replace_data(const tables& by) override;
  void run_client() override;
  void set_option(const std::string& text) override { database()->set_option(text); }
  void stall(duration span) override { database()->store().stalled_until = time.now() + span; }
  [[nodiscard]] bool has_client() override { return database() != nullptr && !database()->is_idle(); }

  /// Null unless it is up, and no arbitrator.
  [[nodiscard]] mariadb* database() { return is_up() && !is_arbitrator ? &databases_.back() : nullptr; }
  /// Writes the files that the provider looks at, from `tables::in_files`.
  void show_definitions();
  /// The new definitions take the place of the old ones.
  void complete_alters();
  /// While it is down, an operator runs it without wsrep, for an OPTIMIZE TABLE of each. By the clock that
  /// takes no time.
  void rebuild_tables();
  /// After a regular stop. Galera would believe `seqno`, and then skip all that the tables seem to have.
  void check_for_galera() const;

 private:
  void start_program(process& in, const start_order& how) override;
  void terminate_program() override { database()->shut_down(); }
  bool takes_clients() override { return database()->is_ready(); }

  std::deque<mariadb> databases_;  // as its processes
};

/// Whose thread runs now.
[[nodiscard]] inline server& this_server() { return static_cast<server&>(process::current().home); }

}  // namespace hauberk::simulator::nodes
