// Which position the data in a server's folder have, and what grastate.dat has to say at each moment for that
// to be known after a crash. No thread, file or clock: the simulator runs it.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "hauberk/types.hpp"
#include "wsrep/certify/cut_change.hpp"

namespace hauberk::wsrep {

/// Of members, by name.
using weights = std::map<std::string, unsigned>;
/// Those of `whole` that are `present` have more than half of its weight.
[[nodiscard]] bool has_most(const weights& present, const weights& whole);

/// A streamed transaction that a change of the schema has aborted at its own server.
struct aborted_stream {
  uuid server;
  std::uint64_t transaction = 0;

  bool operator==(const aborted_stream&) const = default;
};

/// How all was before a statement that alters one table: see table_files.hpp.
struct table_before {
  /// Of the statement. 0: the server has since told its group that it lacks it.
  position_t at = 0;
  position_t tables = 0;           ///< what the tables said themselves
  std::uint64_t definition = 0;    ///< a hash of the .frm file
  std::uint64_t binary_log = 0;    ///< a hash of its newest file's name and size; 0: there is none
  std::uint64_t milliseconds = 0;  ///< since 1970
  std::string path;                ///< of the table's files within the data folder, without their endings
  std::uint64_t writer = 0;        ///< how the versions end that the server's process gives to definitions

  bool operator==(const table_before&) const = default;
};

/// How DDL has ended at a server.
struct ddl_outcome {
  bool has_failed = false;
  std::uint32_t error = 0;  ///< without `has_failed`, a harmless one
  bool is_partial = false;  ///< it has failed, and may have had an effect. Never so for non-blocking DDL

  /// One error can be harmless at one server and not at another, by `wsrep_ignore_apply_errors`.
  [[nodiscard]] bool agrees_with(const ddl_outcome& other) const noexcept {
    const bool are_both_whole = !is_partial && !other.is_partial;
    return (are_both_whole && has_failed == other.has_failed) || (error != 0 && error == other.error);
  }
  /// For the log, behind "it has".
  [[nodiscard]] std::string text() const {
    return has_failed ? "failed with error " + std::to_string(error) : "succeeded";
  }
  bool operator==(const ddl_outcome&) const = default;
};

/// Non-blocking DDL, from its position until the tables have that of its END (../ddl.md).
struct open_change {
  position_t at = 0;
  position_t tables = 0;  ///< what they said themselves before it
  /// The tables on the disk have all up to here, although the end of the statement writes an earlier
  /// position. 0: no commit has passed it.
  position_t reached = 0;
  std::optional<ddl_outcome> outcome{};  ///< nothing: it may not have ended here
  bool is_over = false;                  ///< `reached` is its END

  /// The true position of tables that say this.
  [[nodiscard]] position_t correct(position_t said) const noexcept {
    return said >= tables ? std::max(said, reached) : said;
  }
  bool operator==(const open_change&) const = default;
};

/// What that statement has done, by the files.
enum class table_effect : std::uint8_t { unknown, none, whole };

/// An empty file that is there from the first byte of a copy until the server has joined with that.
inline constexpr const char* copy_mark_name = "hauberk.copying.gvwstate.dat";
/// Its twin. Nothing in the tables shows half a copy, and operators remove `hauberk.*` to get past a refusal.
/// The scripts spare this ending.
inline constexpr const char* tables_mark_name = "TABLES_ARE_INCOMPLETE.sst";
/// The same of MariaDB's scripts. It may be left from long ago, so it counts only where no provider's file
/// fits the tables.
inline constexpr const char* script_mark_name = "sst_in_progress";

/// An empty file that is there from a bootstrap with `pc.restored=yes` until the tables have a view.
inline constexpr const char* restore_mark_name = "hauberk.restoring.gvwstate.dat";

/// What grastate.dat says.
struct saved_position {
  uuid history;                        ///< nil: the data here are of no use
  std::optional<position_t> position;  ///< nothing: it runs, or has crashed
  bool may_found = false;              ///< it was the last one to leave: `safe_to_bootstrap`
  bool is_own = true;                  ///< written by this provider, not by Galera
  // Comments to others:
  std::vector<uuid> servers{};  ///< the members when the server last saw them
  /// What the tables on the disk say themselves; only views lie between `position` and this.
  std::optional<position_t> tables{};
  bool has_stopped = false;  ///< regularly, and has not started since: the tables surely have a position
  bool is_typed = false;     ///< somebody has replaced the seqno or the file since
  bool is_in_doubt = false;  ///< the data may not be what their position says
  /// Its half went on by `pc.ignore_sb`: all members before that. Empty once most of them have met again.
  weights whole{};
  bool has_lone_commits = false;  ///< in that half
  /// In a durable group: the servers of the newest view, by the group's names for them.
  std::vector<std::string> members{};
  /// The history can continue the data in spite of the doubt: see `cut_change::at`.
  std::optional<position_t> change{};
  bool is_change_of_source = false;       ///< a replica has brought it from a server outside the cluster
  std::vector<aborted_stream> aborted{};  ///< in doubt: the tables may still have their parts
  bool is_outvoted = false;               ///< why `history` is nil: most servers have other data
  bool is_half_copy = false;              ///< likewise: a copy has begun to replace them
  /// Without `position`: the first view of this run, or its last change of the schema. The tables on the
  /// disk have that. 0 = not known.
  position_t joined_at = 0;
  /// The doubt has no other cause than a change of that table.
  std::optional<table_before> before{};
  /// The file was not written for tables at this position, and the server has been shown no view since. It
  /// moves on with them while they commit nothing.
  std::optional<position_t> typed_at{};
  /// The file then says "in doubt" to those that do not know this line, whatever `is_in_doubt` is.
  std::optional<open_change> open{};
  /// Of this server. The tables may have their first parts, and lack a later one that the others have.
  std::vector<aborted_stream> void_streams{};

  [[nodiscard]] bool says_doubt() const noexcept { return is_in_doubt || open; }
  bool operator==(const saved_position&) const = default;
};

/// Each call is false where the disk refuses.
class folder_disk {
 public:
  folder_disk() = default;
  folder_disk(const folder_disk&) = delete;
  folder_disk& operator=(const folder_disk&) = delete;
  virtual ~folder_disk() = default;

  /// Returns once it is on the disk.
  virtual bool write(const saved_position& now) = 0;
  /// The same for all that the server has written to its files.
  virtual bool sync() = 0;
  /// The same for its redo log alone, which has the commits and their position.
  virtual bool sync_tables() = 0;
  /// The same for its redo log, and for what changes of the schema have written.
  virtual bool sync_changes() = 0;
};

/// A call that returns false has found that the disk refuses: what it stands before must not happen.
class folder_state {
 public:
  /// `recovered`: what the server has read out of its tables, if it was asked to. `at_stop`: what the file
  /// said at a regular stop, if that was the last it said. `open`: what its copy says, if it is gone.
  folder_state(folder_disk& disk, const std::optional<saved_position>& saved,
               const std::optional<recovered_position>& recovered,
               const std::optional<saved_position>& at_stop = std::nullopt,
               const std::optional<open_change>& open = std::nullopt);

  /// What the server joins with. Nothing: it needs a copy, or begins a group.
  [[nodiscard]] const std::optional<recovered_position>& here() const noexcept { return here_; }
  /// The stream cannot continue these data. They may still be the newest: see roll_call.hpp.
  [[nodiscard]] bool is_apart() const noexcept { return is_apart_; }
  /// If they are apart, and a change of the schema is all that may be amiss with them.
  [[nodiscard]] std::optional<cut_change> cut_in() const;
  /// They are apart only since grastate.dat was removed after a regular stop. So no change was cut short.
  [[nodiscard]] bool is_as_stopped() const noexcept { return is_as_stopped_; }
  /// In a group in memory: they are whole, and were set back before a transaction that has failed. Only the
  /// history file may have that one.
  [[nodiscard]] bool tries_again() const noexcept {
    return was_set_back_ && now_.members.empty() && now_.change == cut_change::none;
  }
  /// There are data of a group, and nobody has said how far they go.
  [[nodiscard]] bool is_unplaced() const noexcept { return is_unplaced_; }
  /// The server has crashed, and its tables are older than any that it can have left.
  [[nodiscard]] bool has_older_tables() const noexcept { return has_older_tables_; }
  /// Most servers have other data.
  [[nodiscard]] bool is_spoiled() const noexcept { return is_spoiled_; }
  /// The data gave way to a copy from a server that had all of them, or were outvoted.
  [[nodiscard]] bool has_given_up() const noexcept {
    return written_ && written_->is_own && written_->history.is_nil();
  }
  /// What was odd at the start, for people; mostly empty.
  [[nodiscard]] const std::string& remark() const noexcept { return remark_; }
  /// Galera may have run on these tables, and committed what only they have. They are apart then.
  [[nodiscard]] bool has_foreign_commits() const noexcept { return has_foreign_commits_; }
  /// Before the server joins. The file says so only once it is in, so that it can still be chosen.
  void suspect_foreign_commits() noexcept { has_foreign_commits_ = is_apart_ = true; }
  /// That of the tables; nil while there is none.
  [[nodiscard]] const uuid& history() const noexcept { return now_.history; }

  /// At the start: nothing vouches that a provider has written the file for these tables.
  void note_typed() noexcept { now_.typed_at = here_ ? std::optional(here_->position) : std::nullopt; }
  [[nodiscard]] bool was_typed() const noexcept { return now_.typed_at.has_value(); }
  /// Tables that say this are still as that file has found them.
  [[nodiscard]] bool are_as_typed(const recovered_position& tables) const noexcept {
    return was_typed() && tables.history == now_.history && tables.position <= *now_.typed_at;
  }
  /// Before such tables get this position, though they commit nothing.
  [[nodiscard]] bool keep_typed(const recovered_position& upto);

  /// At the start: the tables were read, and have no position. So they are not those that the file is about.
  void disown() noexcept { is_unplaced_ = false; }

  // A crash in the change of one table. The data are whole if that has had no effect, or all of it.
  /// At the start: the table whose files can tell. Mostly nothing.
  [[nodiscard]] const std::optional<table_before>& cut_table() const noexcept { return cut_table_; }
  /// Before the server joins, by what they show so far. The data may go on, but the file keeps its doubt.
  void presume(table_effect shown);
  [[nodiscard]] table_effect presumed() const noexcept { return presumed_; }
  /// The server has recovered from the crash, and applied nothing. Unless it is as presumed, the data are
  /// apart. Else the tables have the position `here`.
  [[nodiscard]] bool confirm(bool is_as_presumed);

  /// Before the first byte of a copy.
  [[nodiscard]] bool begin_copy();
  void end_copy(const recovered_position& at);

  /// Before the server opens its tables at `here`.
  [[nodiscard]] bool open();
  /// Before the first transaction is applied.
  [[nodiscard]] bool run();
  /// The server has written this position to its tables, and no transaction runs. Before a view of another
  /// history: for that it erases its position before it writes the new one.
  [[nodiscard]] bool rest(position_t at);
  /// After the view at that position, and before any transaction behind it.
  [[nodiscard]] bool show(const uuid& history, std::vector<uuid> servers, position_t at = 0);

  // Transactions that are sent in parts. grastate.dat names servers only while the tables may have parts.
  /// Whose parts the tables may have.
  [[nodiscard]] std::vector<uuid> servers_with_parts() const;
  /// Those that have sent parts since this process began.
  [[nodiscard]] const std::vector<uuid>& part_senders() const noexcept { return part_senders_; }
  /// Before a part of that server is applied or committed.
  [[nodiscard]] bool add_part_sender(const uuid& server);
  /// The server is about to open its tables at that position. Returns whose parts it has to keep.
  [[nodiscard]] std::vector<uuid> keep_parts(position_t at);
  /// Whether it has dropped a part that this server had sent at that position. Then grastate.dat was not that
  /// of its tables.
  [[nodiscard]] bool has_dropped_part(const uuid& server, position_t at) const;
  /// See `saved_position::void_streams`. The server has dropped those that are left out.
  [[nodiscard]] bool set_void_streams(std::vector<aborted_stream> all);
  [[nodiscard]] const std::vector<aborted_stream>& void_streams() const noexcept { return now_.void_streams; }
  /// The tables have no parts but those of `part_senders`.
  [[nodiscard]] bool forget_earlier_parts();

  /// Another server is a member, too, and may go on without this one: it is no longer safe to bootstrap.
  [[nodiscard]] bool meet_other_server();
  /// Before a view is shown. `servers`: see `saved_position::members`; none unless the group is durable.
  [[nodiscard]] bool set_members(std::vector<std::string> servers);
  [[nodiscard]] const std::vector<std::string>& members() const noexcept { return now_.members; }

  // Around a change that is not written together with its position: of the schema, or one that has failed.
  [[nodiscard]] bool begin_change(position_t at, bool is_of_source = false,
                                  std::optional<table_before> before = std::nullopt);
  [[nodiscard]] bool begin_vote(position_t at);
  [[nodiscard]] bool end_change();
  /// Instead, once the tables have the position before it again. They are whole, but may differ from others.
  [[nodiscard]] bool take_back_vote();
  /// It is the turn of a source's transaction, whose GTID lies behind that of any change from there.
  [[nodiscard]] bool pass_change_of_source();
  /// Keeps the doubt of a change beyond its end, while others begin and end.
  void begin_aftermath() noexcept { ++aftermaths_; }
  [[nodiscard]] bool end_aftermath();
  /// In an aftermath.
  [[nodiscard]] bool note_abort(const aborted_stream& one);
  /// Its last part has passed all the same, so it needs the others. False: they were dropped.
  [[nodiscard]] bool spare(const aborted_stream& one);
  /// At the start: those whose parts the server is to drop now.
  [[nodiscard]] std::vector<aborted_stream> take_aborted();
  [[nodiscard]] bool has_aftermath() const noexcept { return aftermaths_ != 0; }

  // Non-blocking DDL.
  [[nodiscard]] const std::optional<open_change>& open_one() const noexcept { return now_.open; }
  /// Before the server joins. Nothing if the data end before it, or have its END.
  [[nodiscard]] std::optional<open_change> change_to_finish() const;
  /// In place of `begin_change`. `before` only if the tables have no parts.
  [[nodiscard]] bool begin_open_change(position_t at, std::optional<table_before> before);
  /// Nothing but the files of its table is needed to go on after a crash.
  [[nodiscard]] bool may_be_passed() const noexcept { return now_.before.has_value(); }
  /// All up to there is committed, and nothing else is until the statement has ended, or cannot end. The
  /// first call takes the place of `end_change`.
  [[nodiscard]] bool reach(position_t at);
  /// Nothing: it has to run again.
  [[nodiscard]] bool set_outcome(std::optional<ddl_outcome> how);
  /// Instead: it has failed here alone, and nothing that depends on it was applied. See `take_back_vote`.
  [[nodiscard]] bool take_back_outcome();
  /// The server has written its position again since the statement's end.
  [[nodiscard]] bool trust_position();
  /// Around the barrier at its END.
  [[nodiscard]] bool begin_closing(position_t end);
  [[nodiscard]] bool end_closing();

  /// The group goes on from other data. These stay what they are, and may be needed if those are lost.
  [[nodiscard]] bool set_apart(bool is_so);
  /// The disk may have lost any part of them.
  [[nodiscard]] bool distrust();
  /// Most servers have other data at the same position.
  [[nodiscard]] bool spoil();

  // `pc.ignore_sb`: the other half may go on, too, and no copy from there may replace what was committed
  // here.
  [[nodiscard]] bool split(const weights& whole);
  [[nodiscard]] bool is_half() const noexcept { return !now_.whole.empty(); }
  /// Before a transaction is applied.
  [[nodiscard]] bool commit_in_half();
  [[nodiscard]] bool has_lone_commits() const noexcept { return now_.has_lone_commits; }
  /// Of each view.
  [[nodiscard]] bool meet(const weights& members);

  /// As `rest`, and the server is out of the group. `is_last`: no other was in it.
  [[nodiscard]] bool stop(position_t at, position_t last_message, bool is_last);
  /// It is out of the group, and only the tables know where.
  void lose_track();

 private:
  void note_foreign_commits(const saved_position& at_stop, const recovered_position& recovered);
  void compare(const recovered_position& recovered);
  void note_on_disk(position_t change);
  [[nodiscard]] bool counts_on_history() const { return !now_.members.empty() || tries_again(); }
  [[nodiscard]] bool is_in_change() const { return is_changing_ || aftermaths_ != 0 || cut_table_; }
  bool enter_change(position_t at, bool is_of_source, std::optional<table_before> before);
  bool save();

  folder_disk& disk_;
  std::optional<saved_position> written_;
  saved_position now_;
  bool has_older_tables_ = false;
  std::optional<recovered_position> here_;
  // Of the tables at the start. They keep it while the server is shown the views before it again.
  recovered_position reached_{};
  std::string remark_;
  std::vector<uuid> part_senders_;
  std::vector<uuid> kept_senders_;  // the parts of all others are gone, up to `opened_at_`
  position_t opened_at_ = 0;
  std::vector<aborted_stream> dropped_;
  bool may_have_earlier_parts_ = false;
  std::optional<position_t> change_before_vote_;
  std::optional<table_before> cut_table_;
  table_effect presumed_ = table_effect::unknown;
  unsigned aftermaths_ = 0;
  bool is_apart_ = false;
  bool has_foreign_commits_ = false;
  bool was_set_back_ = false;
  bool is_as_stopped_ = false;
  bool is_changing_ = false;
  bool is_unplaced_ = false;
  bool is_copy_ = false;  // and was shown no view since: whose parts of transactions it has is not known
  bool is_spoiled_ = false;
};

}  // namespace hauberk::wsrep
