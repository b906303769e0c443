// Under load small messages reach those in batches that nobody waits for, since to wake a thread costs more
// than what it then does with one message. A leader sends at once only to a quorum and to members that are
// active; a follower that is not active delivers in batches.
#pragma once

#include <cstdint>

#include "replica/state/member_state.hpp"

namespace hauberk::replica {

class batching {
 public:
  explicit batching(member_state& my) : my_(my) {}

  /// Nothing waits, until `choose` says so again.
  void release();
  /// Once it is known what is ordered and committed, and before any of that is sent.
  void choose();
  /// For a while the application gets each message at once: it has broadcast or fenced, or a link is down.
  void note_active() { active_at_ = my_.now; }

  /// Up to here the application may have what is committed.
  [[nodiscard]] position_t deliverable() const {
    return is_deferred_ ? delivered_upto_ : my_.progress.applied;
  }
  [[nodiscard]] time_point next_deadline() const { return due_; }

 private:
  [[nodiscard]] bool is_busy();
  [[nodiscard]] bool is_steady() const;
  void choose_followers();
  [[nodiscard]] bool may_delivery_wait();
  [[nodiscard]] bool is_little(position_t first, position_t last) const;
  /// Whether what has gathered since the batch at `batch_at` waits on. If not, that is now.
  bool defer(bool may_wait, time_point& batch_at, time_point active_at);

  member_state& my_;
  time_point due_ = base::never;
  struct {
    time_point since{};
    position_t from = 0;   ///< what was committed then
    bool is_high = false;  ///< before that
  } load_;

  // Of this member's application.
  bool is_deferred_ = false;
  position_t delivered_upto_ = 0;  ///< the end of its last batch
  time_point batch_at_{}, active_at_{};
};

}  // namespace hauberk::replica
