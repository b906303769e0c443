// The one part that changes the log, the positions in it (`progress`) and the views that are known from it.
// It keeps them in step with each other and with the senders. When to do so is decided by its callers.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

#include "replica/state/member_state.hpp"

namespace hauberk::replica {

class log_writer {
 public:
  log_writer(const member_state& my, log_state& own, senders& senders)
      : my_(my), own_(own), senders_(senders) {}

  /// A log that ends where the application is. It is empty, or has so many no-ops of that epoch.
  void restart(position_t position, position_t noops = 0, epoch_t epoch = 0);
  /// Drops all that it has, and goes on at `start`.
  void skip_to(position_t start);
  /// See `log::set_base`.
  void set_base(epoch_t epoch) { own_.log.set_base(epoch); }

  // ---- appending ----
  /// The number by which entries refer to that sender.
  std::uint32_t index_of(const seat_id& seat) { return senders_.index_of(seat); }
  /// As leader: the next broadcast of that sender. False if its payload is not here.
  bool append_next(std::uint32_t index);
  /// Broadcasts whose payloads come on another way.
  void append_announced(epoch_t epoch, std::uint32_t index, sequence_t first, std::uint32_t count);
  /// As leader: the first no-op, which names the members that are proven dead.
  void open_epoch(const std::vector<seat_id>& dead);
  void append_noop(epoch_t epoch, std::vector<seat_id> dead);
  void append_view(epoch_t epoch, view_ptr what);
  /// Out of a history file, with one payload for each.
  void append_past(epoch_t epoch, const order_run& run, const base::buffer* payloads);
  /// A view out of a history file is in force at once.
  void append_past(epoch_t epoch, view_ptr what);
  /// Removes everything behind `upto`. Payloads go back to the pools.
  void cut(position_t upto);
  /// This log is a prefix of the one of the leader that has sent `m`.
  void note_matched(const epoch_start& m);

  // ---- holding and committing ----
  /// Moves the payload of the message at `at` from its sender's pool into the log. False if it is in neither.
  bool take_payload(position_t at);
  void fill(position_t at, base::buffer payload) { own_.log.fill(at, std::move(payload)); }
  void hold_upto(position_t at);
  void hold_all() { hold_upto(own_.log.end()); }
  void commit_upto(position_t at) { own_.progress.commit_upto(at); }
  void forget_commits_beyond_held() { own_.progress.forget_commits_beyond_held(); }
  /// Returns the position of that entry.
  position_t apply_next();
  /// A quorum of keepers has synced this much.
  void store_upto(position_t at);
  /// Whether entries wait until they are stored, up to the next view that is applied.
  void set_durable(bool is_durable);
  /// The view at `at` was applied.
  void put_in_force(position_t at);
  /// What came out of a history file was committed long ago, so all is held, committed and applied at once.
  void apply_past();
  /// `bytes`: of these entries.
  void deliver_upto(position_t at, std::uint64_t bytes) { own_.progress.deliver_upto(at, bytes); }

  // ---- trimming ----
  void stabilize_upto(position_t at) { own_.progress.stabilize_upto(at); }
  /// Sets `log_state::retired`, which may also fall.
  void retire_upto(position_t at);
  /// Returns the payload of that entry.
  base::buffer trim_front();
  /// Nothing more of that seat is ordered.
  void drop_pool(const seat_id& seat) { senders_.of(seat).received.clear(); }
  /// Forgets senders from which nothing can come any more.
  void forget_senders();

 private:
  void find_newest_view();
  void release();

  const member_state& my_;
  log_state& own_;
  senders& senders_;
};

}  // namespace hauberk::replica
