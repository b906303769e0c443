// Takes snapshots when they are due, restores the state from them, and exchanges them with other members
// (README.md, "Snapshots"). For the service's thread.
#pragma once

#include <atomic>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <future>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <thread>

#include "hauberk/config.hpp"
#include "hauberk/service.hpp"
#include "hauberk/stream.hpp"
#include "machine/bookkeeping.hpp"
#include "machine/disk_state.hpp"
#include "machine/reading_progress.hpp"
#include "machine/snapshot_file.hpp"
#include "machine/state_lock.hpp"
#include "machine/surroundings.hpp"

namespace hauberk::machine {

class snapshots {
 public:
  using written_file = result<std::shared_ptr<const snapshot_file>>;
  using clock = std::chrono::steady_clock;

  struct order {
    std::shared_ptr<std::promise<written_file>> told{};  ///< gets the file, or why there is none
    std::string backup{};                                ///< where to write it instead
    std::optional<snapshot_keys> new_keys{};
    std::optional<recovered_position> announced{};  ///< to a joiner, perhaps in a later history
    bool may_freeze = true;
  };
  /// Of the newest snapshot or backup.
  struct account {
    std::optional<std::chrono::system_clock::time_point> at;
    std::uint64_t bytes = 0, failures = 0;
    std::string failure;  ///< since then
  };

  /// `disk`: null unless the program keeps its state there. It is then synced in the place of a snapshot.
  snapshots(const config& options, state_machine& state, bookkeeping& books, disk_state* disk,
            state_lock& lock, const surroundings& around);

  /// Restores the state from the disk. Its position stays nil without a sound snapshot. Throws if
  /// the state is left half restored, as does `take_copy`.
  result<void> load(const config& options);
  /// Without a snapshot: the state is the program's new object and the whole history, since this member has
  /// never been able to write one. Otherwise it is lost, or this member is new.
  [[nodiscard]] bool has_never_saved() const { return !has_saved_ && !first_state_.empty(); }
  /// Before the first command of a member without a snapshot. Errors: bad_file.
  result<void> note_never_saved();
  /// The same for one that has begun its group with what the program had.
  result<void> save_first();
  /// See `host::take_state`. Nothing: the donor has never saved, so the history has all.
  result<std::optional<recovered_position>> take_copy(stream& from, const recovered_position& at);
  void give_copy(state_request asked);

  /// After damage the history file may no longer reach back to the snapshot, and a crash would lose the
  /// state.
  void note_history_from(position_t first) { history_start_ = first; }
  /// Counts events of that size, which took so long to apply.
  void note_applied(std::size_t bytes, clock::duration took);
  [[nodiscard]] bool is_due(clock::time_point now) const;
  /// How long commands have waited for the last one that was due.
  [[nodiscard]] clock::duration pause() const { return pause_; }
  [[nodiscard]] bool is_writing() const { return is_writing_; }
  /// Returns once the state may change again.
  void begin(const order& wanted);
  /// Of a state on disk. Throws if the program fails.
  void sync();
  /// The same, but it does not wait if the program allows that. Its failure is then thrown by a later call.
  void begin_sync();
  /// Waits for all that runs, and saves the state.
  result<void> save();
  /// Waits for all that runs.
  void finish();
  /// The position of the snapshot on the disk; 0 without one.
  [[nodiscard]] position_t saved() const { return saved_; }
  /// Any thread, as the next two.
  [[nodiscard]] account written() const;
  [[nodiscard]] const std::string& path() const { return path_; }
  /// See `host::activity`.
  [[nodiscard]] std::string activity() const { return progress_.words(); }

 private:
  result<void> load_file(const std::string& path);
  result<void> load_from_program();
  bool verify(const snapshot_file& file);
  /// For one that `begin_sync` has begun. Throws if that has failed.
  void await_sync();
  result<void> load_mark();
  result<std::optional<recovered_position>> compare_first_states(stream& donor) const;
  [[nodiscard]] std::string fingerprint() const;
  void note_saved(position_t at, std::uint64_t bytes);
  void note_written(std::uint64_t bytes, std::chrono::system_clock::time_point at);
  written_file write(const snapshot_file::head& head, const std::string& backup,
                     const state_machine::frozen_state& write_state);
  void restore(const snapshot_file& from, const snapshot_file::head& head);
  result<void> send(stream& to, const std::shared_future<written_file>& written) const;

  state_machine& state_;
  bookkeeping& books_;
  disk_state* const disk_;
  state_lock& lock_;
  const surroundings& around_;
  const std::string path_;  ///< empty without `node.state_dir`
  const bool founds_;
  snapshot_keys keys_;
  const std::uint64_t log_bytes_min_;  ///< between two snapshots
  std::uint64_t log_bytes_ = 0;        ///< since the last one began
  const double stretch_;               ///< of that, so that the members do not all pause at the same command
  clock::duration replay_time_{}, pause_{};
  clock::time_point retry_at_{}, syncs_at_{};
  position_t history_start_ = 0;
  std::string first_state_;  ///< its fingerprint, if this member has begun without a snapshot
  // The thread that writes sets these.
  std::atomic<position_t> saved_{0};
  std::atomic<std::uint64_t> saved_bytes_{0};
  std::atomic<bool> is_owed_{true}, is_writing_{false}, has_saved_{false};
  std::atomic<clock::duration> took_{};
  mutable std::mutex account_mutex_;
  account account_;
  bool has_system_failed_ = false;  ///< the last time, and not the program
  reading_progress progress_;
  std::future<void> synced_;
  std::jthread writing_, giving_, syncing_;
};

}  // namespace hauberk::machine
