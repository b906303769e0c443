// Takes snapshots when they are due, restores the state from them, and exchanges them with other members
// (README.md, "Snapshots"). For the service's thread.
#pragma once

#include <atomic>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <future>
#include <memory>
#include <optional>
#include <string>
#include <thread>

#include "hauberk/config.hpp"
#include "hauberk/service.hpp"
#include "hauberk/stream.hpp"
#include "machine/sessions.hpp"
#include "machine/snapshot_file.hpp"
#include "machine/surroundings.hpp"

namespace hauberk::machine {

class snapshots {
 public:
  using written_file = result<std::shared_ptr<const snapshot_file>>;

  snapshots(const config& options, state_machine& state, sessions& known, const surroundings& around);

  /// Restores the state from the disk, and returns its position. Nothing without a sound snapshot. Throws if
  /// the state is left half restored, as does `take_copy`.
  result<std::optional<recovered_position>> load();
  /// Without a snapshot: the state is the program's new object and the whole history, since this member has
  /// never been able to write one. Otherwise it is lost, or this member is new.
  [[nodiscard]] bool has_never_saved() const { return !has_saved_ && !first_state_.empty(); }
  /// Before the first command of a member without a snapshot. Errors: bad_file.
  result<void> note_never_saved();
  /// The same for one that has begun its group with what the program had.
  result<void> save_first(const recovered_position& at);
  /// See `host::take_state`. Nothing: the donor has never saved, so the history has all.
  result<std::optional<recovered_position>> take_copy(stream& from, const recovered_position& at);
  void give_copy(state_request asked);

  /// After damage the history file may no longer reach back to the snapshot, and a crash would lose the
  /// state.
  void note_history_from(position_t first) { history_start_ = first; }
  /// Counts an event of that size, which has brought the state to that position.
  [[nodiscard]] bool is_due_after(const recovered_position& at, std::size_t bytes);
  /// Returns once the state may change again. `told` gets the file, or why there is none.
  void begin(const recovered_position& at, const std::shared_ptr<std::promise<written_file>>& told = {},
             bool may_freeze = true);
  /// Waits for all that runs, and saves the state at that position.
  result<void> save(const recovered_position& at);
  /// Waits for all that runs.
  void finish();
  /// The position of the snapshot on the disk; 0 without one.
  [[nodiscard]] position_t saved() const { return saved_; }

 private:
  using clock = std::chrono::steady_clock;

  result<std::optional<recovered_position>> load_mark();
  result<std::optional<recovered_position>> compare_first_states(stream& donor) const;
  [[nodiscard]] std::string fingerprint() const;
  void note_saved(position_t at, std::uint64_t bytes);
  written_file write(const recovered_position& at, const std::string& known,
                     const state_machine::frozen_state& write_state);
  void restore(const snapshot_file& from, const snapshot_file::head& head);
  result<void> send(stream& to, const std::shared_future<written_file>& written) const;

  state_machine& state_;
  sessions& sessions_;
  const surroundings& around_;
  const std::string path_;  ///< empty without `node.state_dir`
  const bool founds_;
  const std::uint64_t log_bytes_min_;  ///< between two snapshots
  std::uint64_t log_bytes_ = 0;        ///< since the last one began
  const double stretch_;               ///< of that, so that the members do not all pause at the same command
  clock::time_point retry_at_{};
  position_t history_start_ = 0;
  std::string first_state_;  ///< its fingerprint, if this member has begun without a snapshot
  // The thread that writes sets these.
  std::atomic<position_t> saved_{0};
  std::atomic<std::uint64_t> saved_bytes_{0};
  std::atomic<bool> is_owed_{true}, is_writing_{false}, has_saved_{false};
  std::string told_failure_;        ///< an idle service that keeps trying says so once
  bool has_system_failed_ = false;  ///< that time, and not the program
  std::jthread writing_, giving_;
};

}  // namespace hauberk::machine
