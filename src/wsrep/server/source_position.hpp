// A server of a durable group may be the replica of a server outside the cluster, its source. MariaDB commits
// its position there (`gtid_slave_pos`) with each transaction, but leaves it out of the write set. So that
// GTID travels beside the write set, and appliers record it (recovery.md, "Once").
#pragma once

#include <atomic>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <string>

#include "wsrep/os/threads.hpp"
#include "wsrep/server/binlog_gtid.hpp"
#include "wsrep/server/server.hpp"

namespace hauberk::wsrep {

/// Safe from any thread.
class source_position {
 public:
  explicit source_position(const server& host);
  source_position(const source_position&) = delete;
  source_position& operator=(const source_position&) = delete;
  ~source_position() { is_ending_ = true; }

  /// Of what the calling thread commits, if that comes from a source with GTIDs.
  [[nodiscard]] std::optional<binlog_gtid> of_this_session();
  /// The tables have that transaction already. It says so in the log.
  [[nodiscard]] bool is_repeated(const binlog_gtid& one);

  /// The replica's thread was told that it failed, but an applier may still commit it.
  void note_lost(const binlog_gtid& one);

  [[nodiscard]] bool has_followed() const noexcept { return has_followed_; }
  /// False while a starting server has not read the position from its tables.
  [[nodiscard]] bool is_loaded() const;
  /// By an applier, outside of a transaction. `apply` runs behind the write to the tables, and before the
  /// server's sessions see the new position. False where either fails.
  [[nodiscard]] bool record(const binlog_gtid& one, const std::function<bool()>& apply);
  /// Before the server replays a transaction of its own replica thread: it has rolled the position back with
  /// it.
  void record_for_replay(const binlog_gtid& one) const;

  /// Keeps a starting server from fetching transactions, since its position is not final before it is Synced.
  void hold(bool has_crashed);
  /// It has crashed in that history during a change of the schema from a source. A file keeps that doubt
  /// until the group is found to have lived on, or a transaction of a source is applied.
  void doubt_change(const uuid& history);
  /// It is Synced in that history.
  void release(const uuid& history);

 private:
  /// The last transaction of a domain that the tables have, and that the replica's thread may not know of.
  struct unseen {
    binlog_gtid last;
    bool has_stale_files = false;  ///< it goes by file positions, and has crashed
  };

  void end_doubt();
  /// Has `starting_` start replication, or resume it.
  void take_turn(bool is_first);
  [[nodiscard]] bool was_lost(const binlog_gtid& one);
  void start_replication();
  void resume_replication();
  void note(const unseen& one);
  /// Nothing if `one` lies behind it, which ends it.
  [[nodiscard]] std::optional<unseen> unseen_from(const binlog_gtid& one);

  const server& host_;
  const replication_exports& names_;
  std::once_flag has_looked_;
  struct {
    const void *domain = nullptr, *server = nullptr, *number = nullptr;
  } variables_;
  os::mutex mutex_;
  std::map<std::uint32_t, unseen> unseen_;        ///< by domain; under `mutex_`
  std::map<std::uint32_t, binlog_gtid> lost_;     ///< the last, likewise
  std::atomic<bool> has_stale_relay_log_{false};  ///< it goes on with a transaction that the tables have
  bool has_crashed_ = false;
  const std::string doubt_path_;
  uuid cut_in_;  ///< until it is Synced
  std::atomic<bool> is_in_doubt_{false};
  std::atomic<bool> is_held_{false}, has_followed_{false}, is_ending_{false};
  std::atomic<unsigned> turns_{0};  ///< that `starting_` has yet to finish
  std::optional<os::thread> starting_;
};

}  // namespace hauberk::wsrep
