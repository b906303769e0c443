// The real disk under `folder_state`, and the lock around it.
#pragma once

#include <atomic>
#include <deque>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "wsrep/folder/checkpoint_file.hpp"
#include "wsrep/folder/folder_state.hpp"
#include "wsrep/folder/record_file.hpp"
#include "wsrep/folder/statement_file.hpp"
#include "wsrep/folder/table_files.hpp"
#include "wsrep/os/table_sync.hpp"
#include "wsrep/os/threads.hpp"
#include "wsrep/server/server.hpp"

namespace hauberk::wsrep {

/// Safe from any thread. What the disk refuses is an error in the server's log. After a failed sync all fail:
/// the system may have dropped the pages, and would not say so again.
class data_folder final : private folder_disk {
 public:
  /// `fail`: is told of a sync that has failed, if no caller hears of that.
  data_folder(const server& host, std::function<void()> fail);

  /// Calls `then` with the state, and these arguments.
  template <typename Call, typename... Arguments>
  auto with(Call then, const Arguments&... arguments) {
    const std::lock_guard hold(mutex_);
    return std::invoke(then, state_, arguments...);
  }
  /// False, and says why, if the server must not join: it could not keep its position, or would overlook a
  /// table.
  [[nodiscard]] bool is_usable() const;

  /// Once, before the first `with`: migrates the folder of an earlier release, and judges the tables.
  /// `is_restore`: `pc.restored=yes`. Nothing if the disk refuses.
  [[nodiscard]] std::optional<data_verdict> start(folder_facts facts, bool is_restore);
  /// Of the record on the disk, for the state file.
  [[nodiscard]] std::uint64_t generation() const { return generation_; }

  /// Of streamed transactions, in the tables.
  [[nodiscard]] bool may_have_parts() { return !with(&folder_state::servers_with_parts).empty(); }
  /// See `wsrep::unreplicated_tables`.
  [[nodiscard]] std::vector<std::string> local_tables() const;
  [[nodiscard]] bool is_full() const;
  /// As after a copy that root has made.
  [[nodiscard]] bool has_unreadable_tables() const { return unreadable_database() || unreadable_table(); }
  /// A file by which InnoDB finds a table with a DATA DIRECTORY, or a symbolic link to a table that
  /// leads nowhere, as rsync leaves it. Mostly empty.
  [[nodiscard]] std::string link_to_table() const;
  /// The tables on the disk may not be what the system shows.
  [[nodiscard]] bool has_sync_failed() const { return has_sync_failed_; }

  /// The server finishes something of a change of the schema behind its position, and tells nobody when. So
  /// the data stay in doubt until two seconds after `has_begun`.
  void doubt_for_a_while(std::function<bool()> has_begun = [] { return true; });
  /// Until there is no such doubt, for a little longer than one lasts. False: there still is.
  [[nodiscard]] bool await_ddl_cleanup();
  /// The server has written a position behind that checkpoint to its tables. Another thread syncs them, and
  /// then saves the checkpoint. It is dropped if the last one is still being saved.
  void save_soon(wire::Checkpoint checkpoint);
  /// A restart reads the history file from behind this position; 0 = perhaps from its beginning.
  [[nodiscard]] position_t replays_after() const { return replays_after_; }
  /// Waits for what these two have begun.
  void await_threads();
  /// That statement is about to run, and the syncs of a change look only at what it may write.
  void expect_change(const sql_text& statement);
  /// All that changes of the schema have written.
  void sync_or_fail();
  /// What that one has written, so that its end has little to sync.
  void sync_change_or_fail();
  /// Only its commits, and their position.
  void sync_tables_or_fail();
  /// Before the server opens its tables: InnoDB's files are no longer those whose position was read.
  [[nodiscard]] bool were_tables_replaced();
  // Where their position could not be read before the start.
  /// They should be between that position and `folder_state::here`.
  void check_tables_later(position_t expected);
  [[nodiscard]] bool has_unchecked_tables();
  void trust_tables();
  /// Once the server has opened them, and has written nothing. False, and says so, if they are others.
  [[nodiscard]] bool check_tables(const recovered_position& here);
  /// Once it has opened them. False: a change that a crash has cut short has not ended as was presumed.
  /// `write_position`: has the server write `folder_state::here` to its tables.
  [[nodiscard]] bool settle_cut_change(const std::function<bool()>& write_position);
  /// Then the same for non-blocking DDL. Afterwards that has an outcome, unless it is still to run.
  [[nodiscard]] bool settle_open_change(const std::function<bool()>& write_position);
  /// False, after `fail`, where the disk refuses.
  [[nodiscard]] bool save_statement(const saved_statement& one);
  /// Behind the barrier at its END. The same.
  [[nodiscard]] bool close_change();
  /// In a primary view. A copy, or a group that went on without that DDL, leaves its file behind.
  void drop_stale_statement();
  /// Once the server has opened its tables. The donor's script of a server that was killed may still wait for
  /// that, and block the next SST.
  void dismiss_orphaned_script() const;
  /// By a copy, which brings its own position, or by the server that has opened them.
  void expect_other_tables();
  /// The server has joined with these, so a later checkpoint is of another line.
  void drop_checkpoint_after(const recovered_position& tables) const;

  const record_file record;
  const grastate_file grastate_dat;
  const checkpoint_file checkpoints;
  const statement_file statements;
  const table_files files_of_tables;

 private:
  [[nodiscard]] std::string tables_folder() const { return host_.tables_folder(); }
  [[nodiscard]] bool migrate(folder_facts& facts, std::uint64_t generation);
  [[nodiscard]] bool withdraw_consent(folder_facts& facts, const data_verdict& verdict);
  bool note_write(bool is_done, const std::string& path) const;
  [[nodiscard]] std::optional<std::string> unreadable_database() const;
  [[nodiscard]] std::optional<std::string> unreadable_table() const;
  bool write(const node_record& next) override;
  bool write(const grastate& next) override;
  bool sync() override;
  bool sync_tables() override;
  bool sync_changes() override;
  [[nodiscard]] os::table_sync begin_table_sync() const;
  bool note_sync(bool is_done, const std::string& what);
  [[nodiscard]] std::string stamp_of_tables() const;
  void save(const wire::Checkpoint& checkpoint);

  const server& host_;
  const std::function<void()> fail_;
  std::atomic<bool> has_sync_failed_{false};
  os::mutex mutex_;
  folder_state state_{*this};
  std::atomic<std::uint64_t> generation_{0};
  os::table_sync changed_files_;                // under `mutex_`, too
  std::optional<os::table_sync::scope> scope_;  // likewise
  std::optional<std::string> stamp_;        // of the tables, from the start until they are opened or copied
  std::optional<position_t> unchecked_at_;  // likewise
  std::atomic<position_t> replays_after_{0};
  bool has_begun_sst_ = false;  // under `mutex_`
  bool has_warned_ = false;     // of the thread that saves
  os::mutex doubts_mutex_;
  std::deque<os::thread> doubts_;
  std::optional<os::thread> saving_;  // of the applier whose turn it is
};

}  // namespace hauberk::wsrep
