// What the MariaDB servers of one run share.
#pragma once

#include <cstdint>
#include <deque>

#include "simulator/nodes/cluster.hpp"
#include "simulator/nodes/provider/copy_line.hpp"
#include "wsrep/certify/sequencer.hpp"

namespace hauberk::simulator::nodes {

class server;

struct site : cluster {
  site(world& its_time, moment_counts& its_counts, std::deque<server>& its_servers)
      : cluster(its_time, its_counts), servers(its_servers) {
    is_mariadb = true;
  }

  std::deque<server>& servers;
  std::deque<copy_line> lines;
  bool has_lost_synced = false;  ///< a server has left that state, since `lag_watch` looked

  // The configuration of all.
  const char* sst_method = "rsync";
  bool syncs_commits = true;            ///< `innodb_flush_log_at_trx_commit=1`
  bool has_gtids = false;               ///< `wsrep_gtid_mode`, with a binary log
  bool passes_ddl = false;              ///< `repl.nonblocking_ddl`
  bool has_source = false;              ///< the first server is the replica of one outside
  unsigned binary_log_sync_period = 0;  ///< `sync_binlog`
  unsigned ignored_errors = 7;          ///< `wsrep_ignore_apply_errors`
  std::uint64_t appliers = 1;
  std::uint64_t percent_ddl = 0, percent_streamed = 0;  ///< of what clients do
  wsrep::certify_sizes sizes{};
  std::size_t padding_max = 1;  ///< bytes of a write set: large ones fill the history files
  duration opening_max = std::chrono::milliseconds(100);  ///< of the tables
  duration step_max{};                                    ///< of the work on a row

  [[nodiscard]] bool loses_nothing() const { return syncs_commits || is_durable; }
};

}  // namespace hauberk::simulator::nodes
