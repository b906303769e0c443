// Under load small messages reach those in batches that nobody waits for, since to wake a thread costs more
// than what it then does with one message. A leader sends at once only to a quorum and to members that are
// active; an active keeper outside that quorum syncs in batches; a follower that is not active delivers in
// batches. Also without batches, the news that entries are stored then waits for the next order.
#pragma once

#include <algorithm>

#include "replica/durable/storing.hpp"
#include "replica/leadership/followers.hpp"
#include "replica/ordering/forwarding.hpp"
#include "replica/state/member_state.hpp"
#include "replica/state/peer_data.hpp"

namespace hauberk::replica {

class batching {
 public:
  batching(const member_state& my, const followers& followers, const storing& storing,
           const forwarding& forwarding)
      : my_(my), followers_(followers), storing_(storing), forwarding_(forwarding) {}

  /// Nothing waits, until `choose` says so again.
  void release();
  /// Once it is known what is ordered and committed, and before any of that is sent. `is_interrupted`: this
  /// leader is about to propose a view, or to hand over.
  void choose(bool is_interrupted);
  /// For a while the application gets each message at once: it has broadcast or fenced, or a link is down.
  void note_active() { active_at_ = my_.now; }
  /// The same for that member.
  void note_active(const peer& p) { listeners_[p].active_at = my_.now; }
  /// It has fenced, so it also waits to hear what is stored.
  void note_reader(const peer& p) { listeners_[p].active_at = listeners_[p].read_at = my_.now; }
  /// As leader: it has held `upto` before that was committed; in a durable group, synced it before it was
  /// stored.
  void note_helped(const peer& p, position_t upto) { listeners_[p].helped_upto = upto; }
  /// As follower: the leader counts on this file for all that it has ordered so far.
  void note_sync_awaited() { awaited_upto_ = my_.log.end(); }

  /// As leader: whether the broadcasts that are here wait for the next order.
  [[nodiscard]] bool defer_order();
  [[nodiscard]] bool is_order_deferred() const { return is_order_deferred_; }
  /// As leader: it is sent nothing now.
  [[nodiscard]] bool is_deferred(const peer& p) const { return listeners_[p].is_deferred; }
  /// As leader: it is sent the order now, but need not sync it at once.
  [[nodiscard]] bool is_spare(const peer& p) const {
    return is_on_ && has_batches() && listeners_[p].is_spare;
  }
  /// As follower: the history file gets nothing now.
  [[nodiscard]] bool is_sync_deferred() const { return is_sync_deferred_; }
  /// As leader: it hears what is stored together with its next entries.
  [[nodiscard]] bool is_news_deferred(const peer& p) const { return listeners_[p].is_news_deferred; }
  /// As leader, after `choose`: whether it hears of a commit only with its next entries, or at the deadline.
  [[nodiscard]] bool defer_commit(const peer& p);
  /// Up to here the application may have what is committed.
  [[nodiscard]] position_t deliverable() const {
    return is_deferred_ ? std::min(delivered_upto_, my_.progress.released()) : my_.progress.released();
  }
  [[nodiscard]] time_point next_deadline() const { return due_; }

 private:
  struct listener {
    bool is_deferred = false, is_news_deferred = false, is_spare = false;
    bool is_awaited_keeper = false;  ///< it writes to its file only what it knows to be committed
    time_point batch_at{};           ///< when it was last sent some
    time_point active_at{};          ///< when it last broadcast or fenced
    time_point read_at{};            ///< when it last fenced
    position_t helped_upto = 0;
    position_t watched = 0;  ///< one of its own entries
    bool is_slow = false;    ///< the last such entry was released without its help
  };

  [[nodiscard]] bool has_batches() const { return my_.settings.batch_delay != duration{}; }
  [[nodiscard]] duration delay() const;
  [[nodiscard]] bool is_busy();
  [[nodiscard]] bool is_steady() const;
  void choose_followers();
  void release_forwarders();
  void choose_news();
  [[nodiscard]] bool may_sync_wait();
  [[nodiscard]] bool may_delivery_wait();
  [[nodiscard]] bool is_little(position_t first, position_t last) const;
  /// Whether what has gathered since the batch at `batch_at` waits on. If not, that is now.
  bool defer(bool may_wait, time_point& batch_at, time_point active_at);

  const member_state& my_;
  const followers& followers_;
  const storing& storing_;
  const forwarding& forwarding_;

  per_link<listener> listeners_;
  bool is_on_ = false;
  time_point due_ = base::never;
  struct {
    time_point since{};
    position_t from = 0;   ///< what was committed then
    bool is_high = false;  ///< before that
  } load_;

  // Of this leader's orders.
  bool is_order_deferred_ = false;
  position_t ordered_upto_ = 0;
  time_point ordered_at_{};

  // Of this follower's history file.
  bool is_sync_deferred_ = false;
  position_t awaited_upto_ = 0;
  time_point synced_at_{};

  // Of this member's application.
  bool is_deferred_ = false;
  position_t delivered_upto_ = 0;  ///< the end of its last batch
  time_point batch_at_{}, active_at_{};
};

}  // namespace hauberk::replica
