// A machine of the group: a clock that drifts, a state file, and at most one process, which is a replica and
// the application on top of it. Does for the replica what the engine does in the real library.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <unordered_map>

#include "history/keeper.hpp"
#include "simulator/archive.hpp"
#include "simulator/dialer.hpp"
#include "simulator/hostile.hpp"
#include "simulator/machine_clock.hpp"
#include "simulator/network.hpp"
#include "simulator/profile.hpp"
#include "simulator/protection.hpp"
#include "simulator/recorder.hpp"

namespace hauberk::simulator {

/// How long a write of the state file takes: half of this on average, and one in some much longer.
struct disks {
  duration usual{};
  std::uint64_t percent_stuck = 0;
  duration stuck = 3s;
};

/// What all machines of a run share.
struct surroundings {
  world& time;
  network& wires;
  dialer& mesh;
  recorder& record;
  sometimes& seen;
  const replica::settings& settings;
  std::unordered_map<uuid, machine_index>& homes;  ///< where each process ever lived
  bool with_codec = false;                         ///< some frames go through the real codec
  bool is_wired = false;                           ///< all do
  std::optional<machine_index> hostile = {};       ///< this one says what it likes
  std::deque<class machine>* machines = nullptr;
  bool has_files = true;  ///< of their history
  disks keeping = {};
  std::function<void(machine_index, moment)> watch = {};
  std::function<void()> after_step = {};
};

/// How a process starts.
struct start_mode {
  bool is_bootstrap = false;
  bool has_state_file = true;    ///< the predecessor's seat is known: proof that it is dead
  recovered_position recovered;  ///< what the application had made durable
  std::uint8_t weight = 1;
  bool is_arbitrator = false;
  bool is_next_release = false;                          ///< it speaks one more version of the protocol
  std::optional<replica::lease_policy> read_lease = {};  ///< nothing = as the settings of all say
  std::optional<replica::group_policy> policy = {};      ///< the operator has configured it
  const machine* copy_of = nullptr;                      ///< with the name and the state file of that one
  bool needs_copy = false, has_unplaced_state = false;   ///< see `replica::identity`
  replica::view_ptr copied_in{};  ///< the donor's, if the state is a copy that has just come
};

class machine {
 public:
  machine(surroundings& around, machine_index index, std::int64_t drift_ppm);

  /// See `replica::identity`. Without this call, each process draws it.
  void let_last_member_go_on(bool is_so) { lets_last_member_go_on_ = is_so; }

  [[nodiscard]] machine_index index() const { return index_; }
  [[nodiscard]] const std::string& name() const { return name_; }
  [[nodiscard]] bool is_running() const { return process_ != nullptr; }
  [[nodiscard]] bool is_paused() const { return process_ && process_->is_paused; }
  [[nodiscard]] uuid process_id() const { return process_ ? process_->id : uuid{}; }
  [[nodiscard]] witness* who() { return process_ ? process_->who : nullptr; }
  [[nodiscard]] const replica::replica* core() const { return process_ ? &process_->core : nullptr; }
  /// What the last process of this machine had delivered.
  [[nodiscard]] recovered_position durable() const { return durable_; }
  /// What its application has: while it runs what it has come to, else what it kept.
  [[nodiscard]] recovered_position state() const;
  [[nodiscard]] const std::optional<replica::farewell_event>& farewell() const { return farewell_; }
  /// The state file; empty when nothing was ever kept.
  [[nodiscard]] const replica::record& file() const { return file_; }
  /// What is being written, and may be on file after a crash; null when nothing is.
  [[nodiscard]] const replica::record* write_under_way() const {
    return writes_.under_way ? &writes_.under_way->what : nullptr;
  }
  /// The disk has hung for longer than that.
  [[nodiscard]] bool is_writing_since(time_point then) const {
    return writes_.under_way && writes_.began < then;
  }

  [[nodiscard]] const protection& protected_by() const { return protection_; }

  void start(const start_mode& how);
  /// Its disk was replaced, or its file lost its contents.
  void lose_file() { file_ = file_before_ = {}; }
  /// The same for its history file.
  void lose_history();
  /// What its history file has, if that has an id.
  [[nodiscard]] replica::file_state kept_history() const {
    return keeper_ ? keeper_->state() : replica::file_state{};
  }
  /// Up to here its application has its state on disk for certain, in a durable group.
  [[nodiscard]] position_t saved() const { return saved_; }
  /// The disk of its history file fails, or the power does, after so many more calls.
  void fail_history_after(std::size_t calls) { archive_.fail_after(calls); }
  /// Its history file syncs nothing more until the process ends.
  void hang_history() { keeping_.hangs = true; }
  /// Its next sync takes so long.
  void stall_history(duration span) { keeping_.stalled_for = span; }
  /// Until it starts again, its application saves no more than it has now.
  void stop_saving() { keeping_.saves_upto = state().position; }
  void damage_history() { archive_.damage(chance_); }
  void damage_history_behind(position_t kept) { archive_.damage_behind(kept); }
  [[nodiscard]] position_t history_end() const { return archive_.last(); }
  void mend_history() { archive_.mend(); }
  /// Its folder is restored from a backup with this state file, and without a history file.
  void restore_file(const replica::record& older) {
    file_ = file_before_ = older;
    archive_.clear({});
  }
  /// Its history file has room for everything, and no crash costs it an entry.
  void perfect_history_file();
  /// Its history file keeps only what it has to.
  void shrink_history_file() { archive_.resize(0); }
  /// Before it starts: what its history file has, if that has `point` and the group went on from there.
  [[nodiscard]] std::vector<const replica::past*> history_around(const recovered_position& point) const;
  /// Memory gone. `is_silent`: the whole machine is off, nobody is told.
  void crash(bool is_silent);
  /// Crashes after the next `count` effects, possibly between two that belong together, if `may_die` then.
  void crash_after_effects(std::size_t count, std::function<bool()> may_die) {
    effects_to_live_ = count;
    may_die_ = std::move(may_die);
  }
  /// The same while it next writes its state file, which may leave it torn.
  void crash_at_write(std::function<bool()> may_die) { crash_after_effects(until_write, std::move(may_die)); }
  /// The next write of its state file takes so long.
  void stall_disk(duration span) { stalled_for_ = span; }
  void pause();
  /// As a hypervisor does it: its clock stands still, too.
  void pause_with_clock();
  void resume();
  /// How many events the application takes at most every `period`; 0 = as many as there are. So many
  /// more as `spool_room` says leave the replica all the same, and wait in a spool.
  void set_appetite(std::size_t events, duration period, std::size_t spool_room = 0);

  [[nodiscard]] std::optional<errc> broadcast(std::vector<base::buffer> payloads);
  /// One message of at least so many bytes. False if it is refused, or the process does not run.
  bool broadcast_filled(std::size_t bytes);
  void leave();
  /// It has waited long enough for the group to let it go.
  void part() {
    process_->core.part(local(), errc::timed_out, "the group did not let this node leave in time");
    finish_step(local());
  }
  void fence();
  /// What a fence would be answered with now, if that needs no message.
  [[nodiscard]] std::optional<position_t> leased_upto() const {
    const replica::fence_lease lease = process_->core.lease_on_fences();
    return local() < lease.until ? std::optional(lease.covers) : std::nullopt;
  }
  /// Null when this member is primary from now on; else why it was refused.
  [[nodiscard]] std::optional<errc> force(bool only_half = false);
  void ask(const replica::change& what);
  /// The operator has it cut large payloads into other pieces.
  void tune(std::uint32_t chunk_bytes);
  /// The operator changes its `gcs.read_lease`.
  void tune(replica::lease_policy read_lease);
  /// The operator gives this machine a policy that it has missed.
  void configure(const replica::group_policy& policy);

  void arrive(input what);

 private:
  struct process {
    uuid id;
    replica::replica core;
    witness* who;
    std::deque<input> inbox = {};
    bool is_paused = false, is_step_due = false;
    time_point wake = base::never;  // of the earliest wake-up that is scheduled, in world time
    int haste = 0;                  // at so many moments in a row its deadline had passed
    time_point looked_at{};         // the last of these
    std::uint64_t fence_id = 0, change_id = 0;
  };

  [[nodiscard]] replica::settings settings() const;
  [[nodiscard]] time_point local() const { return clock_.now(); }
  void soon();
  void step();
  void hand_in(const input& what, time_point now);
  void finish_step(time_point now);
  result<void> match_and_keep(const replica::past& what, const replica::view& by, position_t by_at);
  [[nodiscard]] position_t agreed_upto() const;
  /// False when the process died on the way.
  bool drain_effects();
  void carry_out(const replica::effect& what);
  void send_out(const replica::send& out);
  void close(const replica::drop_link& what);
  void apply(const replica::group_policy& policy);
  void prove(time_point now);
  // machine_state_file.cpp
  void keep(const replica::persist& what);
  void begin_write();
  void lose_writes();
  // machine_history.cpp
  void keep_past();
  void lose_newest(bool is_silent);
  bool fill_gap(const replica::view& by);
  void judge_copy(const replica::farewell_event& why) const;
  [[nodiscard]] bool is_confirmed(const recovered_position& end) const;
  [[nodiscard]] recovered_position beyond(const recovered_position& from) const;
  void bring_own(const replica::bring_history& wanted);
  void bring_lent(const replica::bring_history& wanted);
  void bring_own_next(position_t next, const recovered_position& upto, std::function<void()> then);
  /// What the replica lacks comes from one machine after the other, a record at a time.
  void bring_past(const recovered_position& from, bool may_use_own);
  void bring_next(const recovered_position& at, const uuid& history);
  [[nodiscard]] std::optional<machine_index> find_archive(const recovered_position& from,
                                                          position_t next) const;
  // machine_keeper.cpp
  [[nodiscard]] replica::file_state open_keeper(const start_mode& how);
  void work_keeper();
  void keep_brought(const replica::past& what, const replica::view& line);
  void copy_file(const replica::copy_file& what);
  void after_sync(std::function<result<void>()> sync);
  void fail_keeper();
  void reopen_keeper();
  [[nodiscard]] bool delivers_durably(const replica::status& now) const;
  void judge_cut(const replica::view& by) const;
  void show(moment what);
  void show_moments(const replica::status& now);
  /// The record with that position, as far as a joiner may have it.
  [[nodiscard]] replica::past served(position_t from) const;

  void count_message(const replica::send& out);
  void take_events(time_point now);
  void set_timer(time_point now);
  void end_process(bool is_silent);

  surroundings& around_;
  machine_index index_;
  std::string name_;
  machine_clock clock_;
  base::random chance_;  // of the process that runs
  hostile_voice voice_;
  protection protection_;
  archive archive_;
  std::optional<history::keeper> keeper_;
  struct {
    std::deque<replica::label_file> requests{};
    std::optional<replica::copy_file> copy{};
    std::optional<replica::file_state> news{};  // the process has yet to hear of it
    std::uint64_t answered = 0;
    time_point gap_since = base::never;
    duration stalled_for{};
    position_t saves_upto = ~position_t{0};
    replica::view_ptr idle_in{};  // the file has been settled for it, and has not changed since
    bool is_syncing = false, has_failed = false, hangs = false;
    bool has_brought = false;  // the sync is for records that were brought
    bool is_closed = false;    // the process has been told of the failure
  } keeping_;
  std::map<uuid, position_t> acknowledged_;  // by history: what its applications got while there were keepers
  position_t saved_ = 0;
  recovered_position filed_;  // up to where it was brought history, as a file names that
  bool is_brought_ = false;   // its replica gets history that it lacks
  bool is_archive_perfect_ = false;
  bool needs_copy_ = false;                   // of its process
  std::optional<recovered_position> sought_;  // behind which nobody had anything
  std::vector<std::string> tuned_by_;         // policies, whose timing its process goes by
  std::optional<replica::lease_policy> read_lease_;
  std::optional<bool> lets_last_member_go_on_;
  std::uint32_t chunk_bytes_ = 0;  // 0 = as all began
  std::unique_ptr<process> process_;
  std::uint64_t generation_ = 0;
  replica::view_ptr decided_;           // by the state file that its process began with
  replica::record file_, file_before_;  // the newest, and what a torn write falls back to
  struct {
    std::optional<replica::persist> under_way, next;  // the newest of those that wait
    time_point began{};
    std::uint64_t recorded = 0;  // the process has yet to hear of it
  } writes_;
  duration stalled_for_{};
  recovered_position durable_;
  std::optional<replica::farewell_event> farewell_;
  static constexpr std::size_t until_write = ~std::size_t{0};
  std::size_t effects_to_live_ = 0;  // 0 = no such end
  std::function<bool()> may_die_;
  replica::fetch asked_;  // what this machine asked for last, and whom
  uuid donor_;
  std::size_t appetite_ = 0, eaten_ = 0;
  std::size_t spooled_ = 0, spool_room_ = 0;
  duration meal_{};
  bool is_meal_due_ = false;
};

}  // namespace hauberk::simulator
