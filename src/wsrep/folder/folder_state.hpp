// Keeps the record and grastate.dat true while the server runs, so that the next start can judge the tables
// (verdict.hpp). It decides what is synced and written, and in which order. It has no thread, file or clock.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "wsrep/certify/cut_change.hpp"
#include "wsrep/folder/verdict.hpp"

namespace hauberk::wsrep {

/// Those of `whole` that are `present` have more than half of its weight.
[[nodiscard]] bool has_most(const weights& present, const weights& whole);

/// Each call returns once its work is on the disk, and is false if the disk refuses.
class folder_disk {
 public:
  folder_disk() = default;
  folder_disk(const folder_disk&) = delete;
  folder_disk& operator=(const folder_disk&) = delete;
  virtual ~folder_disk() = default;

  virtual bool write(const node_record& record) = 0;
  virtual bool write(const grastate& state) = 0;
  /// All that the server has written to its files.
  virtual bool sync() = 0;
  /// Its redo log alone, which has the commits and their position.
  virtual bool sync_tables() = 0;
  /// Its redo log, and what DDL has written.
  virtual bool sync_changes() = 0;
};

/// A call that returns false has found that the disk refuses. The step that it precedes must not happen then.
class folder_state {
 public:
  explicit folder_state(folder_disk& disk) : disk_(disk) {}

  /// Once, before any other call. The next record gets the number after `generation`. Tables that
  /// are unverified leave the files as they are, so the operator can still put the right ones back.
  [[nodiscard]] bool start(const folder_facts& facts, const data_verdict& verdict, std::uint64_t generation);

  /// That of the start, until an SST, a lost vote or a view changes it. Its position is not kept up.
  [[nodiscard]] const data_verdict& verdict() const noexcept { return verdict_; }
  [[nodiscard]] bool is_unverified() const noexcept { return verdict_.is == data_verdict::kind::unverified; }
  /// What the server joins with. Nothing: it needs an SST, or bootstraps.
  [[nodiscard]] const std::optional<recovered_position>& here() const noexcept { return here_; }
  /// That of the tables; nil while there is none.
  [[nodiscard]] const uuid& history() const noexcept { return now_.history; }
  /// The log cannot continue these data. They may still be the newest: see roll_call.hpp.
  [[nodiscard]] bool is_apart() const noexcept { return is_apart_; }
  /// If they are apart, and DDL is all that may be wrong with them.
  [[nodiscard]] std::optional<cut_change> cut_in() const;
  /// In a group in memory: they are whole, and were set back before a transaction that has failed. Only the
  /// history file may have that transaction.
  [[nodiscard]] bool tries_again() const noexcept {
    return was_set_back_ && now_.members.empty() && now_.change == cut_change::none;
  }
  /// There are data of a group, and their position is not known.
  [[nodiscard]] bool is_unplaced() const noexcept { return is_unplaced_; }
  /// This process has lost a vote: most servers have other data.
  [[nodiscard]] bool is_inconsistent() const noexcept { return now_.abandoned == abandonment::outvoted; }
  /// The data gave way to an SST from a server that had all of them, or were outvoted.
  [[nodiscard]] bool has_given_up() const noexcept;
  /// The server has been in a cluster with these tables.
  [[nodiscard]] bool has_been_member() const noexcept { return written_ && !written_->is_backup; }

  /// See `node_record::is_backup`.
  [[nodiscard]] bool may_hide_ddl() const noexcept { return now_.is_backup; }
  /// The first transaction after the tables is no DDL.
  [[nodiscard]] bool rule_out_ddl();

  // Around a bootstrap from a backup. The first view ends it, too.
  [[nodiscard]] bool set_restoring(bool is_so);
  [[nodiscard]] bool is_restoring() const noexcept { return now_.is_restoring; }

  // A crash in DDL on one table. The data are whole if that has had no effect, or all of it.
  /// At the start: the table whose files can tell. Mostly nothing.
  [[nodiscard]] const std::optional<table_before>& cut_table() const noexcept { return cut_table_; }
  /// Before the server joins, by what the files show so far. The data may go on, but the record keeps its
  /// doubt.
  void presume(table_effect shown);
  [[nodiscard]] table_effect presumed() const noexcept { return presumed_; }
  /// The server has recovered from the crash, and applied nothing. Unless the effect is as presumed, the
  /// data are apart. Else the tables have the position `here`.
  [[nodiscard]] bool confirm(bool is_as_presumed);

  /// Before the first byte of an SST.
  [[nodiscard]] bool begin_sst();
  void end_sst(const recovered_position& at);

  /// Before the server opens its tables at `here`.
  [[nodiscard]] bool open();
  /// Before the first transaction is applied.
  [[nodiscard]] bool run();
  /// The server has written this position to its tables, and no transaction runs. Before a view of another
  /// history: for that the server erases its position before it writes the new one.
  [[nodiscard]] bool rest(position_t at);
  /// After the view at that position, and before any later transaction.
  [[nodiscard]] bool show(const uuid& history, std::vector<uuid> servers, position_t at = 0);
  /// The tables on the disk have this position.
  [[nodiscard]] bool note_checkpoint(position_t at);

  // Streamed transactions. The record names servers only while the tables may have their fragments.
  [[nodiscard]] std::vector<uuid> servers_with_parts() const;
  /// Those that have sent fragments since this process began.
  [[nodiscard]] const std::vector<uuid>& part_senders() const noexcept { return part_senders_; }
  /// Before a fragment of that server is applied or committed.
  [[nodiscard]] bool add_part_sender(const uuid& server);
  /// The server is about to open its tables at that position. Returns whose fragments it has to keep.
  [[nodiscard]] std::vector<uuid> keep_parts(position_t at);
  /// Whether it has dropped a fragment that this server had sent at that position, as it does in a backup.
  [[nodiscard]] bool has_dropped_part(const uuid& server, position_t at) const;
  /// See `node_record::void_streams`. The server has dropped those that are left out.
  [[nodiscard]] bool set_void_streams(std::vector<aborted_stream> all);
  [[nodiscard]] const std::vector<aborted_stream>& void_streams() const noexcept { return now_.void_streams; }
  /// The tables have no fragments but those of `part_senders`.
  [[nodiscard]] bool forget_earlier_parts();

  /// Another server is a member, too, and may go on without this one: it is no longer safe to bootstrap.
  [[nodiscard]] bool meet_other_server();
  /// Before a view is shown. `servers`: see `node_record::members`; none unless the group is durable.
  [[nodiscard]] bool set_members(std::vector<std::string> servers);
  [[nodiscard]] const std::vector<std::string>& members() const noexcept { return now_.members; }

  // Around a change that is not written together with its position: DDL, or a transaction that has failed.
  [[nodiscard]] bool begin_change(position_t at, bool is_of_source = false,
                                  std::optional<table_before> before = std::nullopt);
  [[nodiscard]] bool begin_vote(position_t at);
  [[nodiscard]] bool end_change();
  /// Instead, once the tables have the position before it again. They are whole, but may differ from others.
  [[nodiscard]] bool take_back_vote();
  /// It is the turn of a source's transaction, whose GTID comes after that of any DDL from there.
  [[nodiscard]] bool pass_change_of_source();
  /// Keeps the doubt of DDL beyond its end, while other statements begin and end.
  void begin_ddl_cleanup() noexcept { ++ddl_cleanups_; }
  [[nodiscard]] bool end_ddl_cleanup();
  [[nodiscard]] bool has_ddl_cleanup() const noexcept { return ddl_cleanups_ != 0; }
  /// During DDL or its cleanup.
  [[nodiscard]] bool note_abort(const aborted_stream& stream);
  /// Its last fragment has passed all the same, so it needs the others. False: they were dropped.
  [[nodiscard]] bool spare(const aborted_stream& stream);
  /// At the start: those whose fragments the server is to drop now.
  [[nodiscard]] std::vector<aborted_stream> take_aborted();

  // Non-blocking DDL.
  [[nodiscard]] const std::optional<open_change>& open_one() const noexcept { return now_.open; }
  /// Before the server joins. Nothing if the data end before it, or have its END.
  [[nodiscard]] std::optional<open_change> change_to_finish() const;
  /// In place of `begin_change`. `before` only if the tables have no fragments.
  [[nodiscard]] bool begin_open_change(position_t at, std::optional<table_before> before);
  /// Nothing but the files of its table is needed to go on after a crash.
  [[nodiscard]] bool may_be_passed() const noexcept { return now_.before.has_value(); }
  /// All up to there is committed, and nothing else is until the statement has ended, or cannot end. The
  /// first call takes the place of `end_change`.
  [[nodiscard]] bool reach(position_t at);
  /// Nothing: it has to run again.
  [[nodiscard]] bool set_outcome(std::optional<ddl_outcome> outcome);
  /// Instead: it has failed here alone, and nothing that depends on it was applied. See `take_back_vote`.
  [[nodiscard]] bool take_back_outcome();
  /// The server has written its position again since the statement's end.
  [[nodiscard]] bool trust_position();
  /// Around the barrier at its END.
  [[nodiscard]] bool begin_closing(position_t end);
  [[nodiscard]] bool end_closing();

  /// The group goes on from other data. These stay what they are, and may be needed if those are lost.
  [[nodiscard]] bool set_apart(bool is_so);
  /// Any part of the data may be wrong.
  [[nodiscard]] bool mark_in_doubt();
  /// Most servers have other data at the same position.
  [[nodiscard]] bool mark_inconsistent();

  // `pc.ignore_sb`: the other half may go on, too, and no SST from there may replace what was committed here.
  [[nodiscard]] bool split(const weights& whole);
  [[nodiscard]] bool is_half() const noexcept { return !now_.whole.empty(); }
  /// Before a transaction is applied.
  [[nodiscard]] bool commit_in_half();
  [[nodiscard]] bool has_lone_commits() const noexcept { return now_.has_lone_commits; }
  /// Of each view.
  [[nodiscard]] bool meet(const weights& members);

  /// Before the state file notes the departure. A backup from this run then has an older generation.
  void begin_leaving();
  /// As `rest`, and the server is out of the group. `is_last`: no other server was in it.
  [[nodiscard]] bool stop(position_t at, position_t last_message, bool is_last);
  /// It is out of the group, and only the tables know where.
  void lose_track();

 private:
  void adopt(const node_record& record);
  [[nodiscard]] bool counts_on_history() const { return !now_.members.empty() || tries_again(); }
  [[nodiscard]] bool is_in_change() const { return is_changing_ || ddl_cleanups_ != 0 || cut_table_; }
  [[nodiscard]] bool has_data() const {
    return !now_.history.is_nil() && now_.abandoned == abandonment::none;
  }
  bool enter_change(position_t at, bool is_of_source, std::optional<table_before> before);
  [[nodiscard]] node_record record_to_write();
  [[nodiscard]] grastate grastate_for(const node_record& record) const;
  bool write(node_record record);
  bool write(const grastate& state);
  bool save();

  folder_disk& disk_;
  data_verdict verdict_;
  node_record now_;
  std::optional<node_record> written_;  // nothing also where it is not known
  std::optional<grastate> written_grastate_;
  std::optional<recovered_position> here_;
  // Of the tables at the start. They keep it while the server is shown the views before it again.
  recovered_position reached_{};
  std::vector<uuid> part_senders_;
  std::vector<uuid> kept_senders_;  // the fragments of all others are gone, up to `opened_at_`
  position_t opened_at_ = 0;
  std::vector<aborted_stream> dropped_;
  std::optional<position_t> change_before_vote_;
  std::optional<table_before> cut_table_;
  table_effect presumed_ = table_effect::unknown;
  unsigned ddl_cleanups_ = 0;
  bool is_safe_to_bootstrap_ = false, has_stopped_last_ = false;  // see `grastate`
  bool may_have_earlier_parts_ = false;
  bool has_view_ = false;  // the tables have one of this run
  bool is_apart_ = false;
  bool was_set_back_ = false;
  bool is_changing_ = false;
  bool is_unplaced_ = false;
};

}  // namespace hauberk::wsrep
