// What survives a restart, in the state file if there is one: the newest views that this node knew, and
// what its application had when it left. For the strand only. The worker's thread writes the file: a slow
// disk must not hold up the strand.
#pragma once

#include <algorithm>
#include <deque>
#include <functional>
#include <mutex>
#include <optional>
#include <string>
#include <utility>

#include "engine/state_file/state_file.hpp"
#include "engine/strand.hpp"

namespace hauberk::engine {

class kept_state : engine_part {
 public:
  /// On the strand: the records up to this number are on the disk, and the last one took so long; or why they
  /// are not.
  using recorded_t = std::function<void(std::uint64_t number, base::duration took, const result<void>& how)>;

  kept_state(strand& strand, recorded_t recorded) : engine_part(strand), recorded_(std::move(recorded)) {}
  /// Writes what still waits. The worker has stopped by then.
  ~kept_state();

  /// Before anything else. Errors: bad_file.
  result<void> open();
  [[nodiscard]] const saved_state& saved() const { return saved_; }
  /// What the file said of the group when this node started.
  [[nodiscard]] const replica::record& begun_with() const { return begun_with_; }
  /// By then this node was a member, and had not left.
  [[nodiscard]] bool has_crashed() const { return has_crashed_; }
  [[nodiscard]] bool has_file() const { return file_.has_value(); }
  [[nodiscard]] const std::string& path() const { return file_->path(); }

  [[nodiscard]] startup::past past() const {
    return {saved_.known, saved_.is_safe, saved_.left_at, saved_.last_message};
  }

  /// What the history file has behind this position may be of another line than the state file, as when only
  /// that was restored. Nothing: the state file does not tell.
  [[nodiscard]] std::optional<position_t> history_end() const;

  /// The history file of the last run, if it is still there and the options now name another; else empty.
  [[nodiscard]] std::string former_history_file() const;
  /// Before the replica begins: the file is an older copy. It proves as little about the group as none.
  void disregard();

  /// The policy as the options have it takes the place of the one that this returns.
  std::string exchange_configured(std::string policy) {
    return std::exchange(saved_.configured, std::move(policy));
  }
  /// They are written with the next views. A node that is new to the group always brings one.
  void keep_roster(std::string secret, std::vector<mesh::admitted_node> roster) {
    saved_.secret = std::move(secret);
    saved_.roster = std::move(roster);
  }
  /// With what the guard knows of trust anchors. `recorded` tells when: from here, where that is awaited.
  void save_views(replica::persist what);
  /// The trust anchors alone, where they have changed.
  void save_anchors();
  /// Sets `saved_state::keeps_position`.
  void save_keeps_position();
  /// A clean leave with all up to `delivered`: on the disk when this returns. Errors: bad_file.
  result<void> save_departure(const uuid& process, const recovered_position& delivered, position_t applied);
  /// The disk has had so much time for one write, and a little more: this process may just have woken.
  [[nodiscard]] bool is_stuck(base::duration patience);
  /// When that may be so.
  [[nodiscard]] base::time_point looks_at(base::duration patience) const {
    return writes_.empty() ? base::never : std::max(writes_.front().began + patience, again_at_);
  }
  void note_message(position_t at) { last_message_ = at; }
  void note_view(position_t at) {
    if (last_message_ == 0) last_message_ = at;  // the beginning
  }

 private:
  struct save_of {
    std::uint64_t number;
    saved_state what;
  };
  void forget_departure();
  void note_generation();
  void keep_anchors();
  /// Of several that wait the newest alone is written: each says all that those before it say.
  void save_soon();
  /// On the disk when this returns. Errors: see `state_file::save`.
  result<void> save_now();
  [[nodiscard]] std::optional<save_of> take_next();
  void write_next();
  void handle_saved(std::uint64_t number, const result<void>& how);

  const recorded_t recorded_;
  std::mutex disk_;  ///< for as long as a write lasts; before `queue_`
  std::optional<state_file> file_;
  std::mutex queue_;
  std::optional<save_of> next_;
  struct write {
    std::uint64_t number;
    base::time_point began;  ///< or when the one before it ended
  };
  std::deque<write> writes_;  // under way
  std::uint64_t newest_ = 0;  // number of the last
  base::time_point again_at_{};
  saved_state saved_;  // what the file says
  bool has_crashed_ = false;
  replica::record begun_with_;
  std::string history_file_;     // as the state file names it
  position_t last_message_ = 0;  // of those that were delivered
};

}  // namespace hauberk::engine
