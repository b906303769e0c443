// What this member holds, and what a quorum holds. Every member computes by itself what is committed.
#pragma once

#include <cstdint>
#include <optional>

#include "replica/basic_part.hpp"
#include "replica/ordering/batching.hpp"
#include "replica/ordering/outbox.hpp"
#include "replica/recovery/recorder.hpp"
#include "replica/state/log_writer.hpp"

namespace hauberk::replica {

class commits : private basic_part {
 public:
  commits(const member_state& my, output& out, history_state& history, log_writer& log, recorder& recorder,
          outbox& outbox)
      : basic_part(my, out), history_(history), log_(log), recorder_(recorder), outbox_(outbox) {}

  // What others hold.
  /// False if it was refused or passed over.
  [[nodiscard]] bool handle(const peer& from, const held& m);
  /// The leader has ordered the log up to there.
  void note_ordered(const peer& leader, position_t upto);
  /// This member is matched with a new leader, so more of what was said counts.
  void note_matched();
  void forget(const seat_id& seat) { history_.holdings.erase(seat); }
  /// The log goes on in that history. `founded_at`: see `history_state`.
  void enter_history(const uuid& id, position_t founded_at = 0);
  /// The newest position that a peer has said is committed, in whatever history.
  [[nodiscard]] position_t heard_committed() const { return heard_committed_; }

  /// Goes over every entry whose payload is here.
  void advance_held();
  /// Computes what is committed from what quorums hold, as far as the views in force allow.
  void count();
  /// Applies what is committed, and stops behind a view. Returns the position of that; nothing if there is
  /// none.
  [[nodiscard]] std::optional<position_t> apply_until_view();

  [[nodiscard]] held holding_now() const;
  /// Tells the members that wait for it what is held here; with this member's beat, all members.
  /// `awaits_sync`: a few entries need not be told before this member's file has them.
  void announce_held(batching& batches, bool awaits_sync);
  void announce_in_turn() { said_.is_turn = true; }
  /// Says it again to all, since the epoch has changed, or the last message may be lost.
  void announce_again() { said_ = {}; }

  /// When the view at `at` may be held, if it removes somebody (PROTOCOL 4).
  [[nodiscard]] time_point hold_gate(position_t at) const;

 private:
  [[nodiscard]] position_t agreed(const view& v) const;
  [[nodiscard]] bool waits_for(const peer& p, const member& m, const held& now) const;

  history_state& history_;
  log_writer& log_;
  recorder& recorder_;
  outbox& outbox_;

  struct {
    held to_all, to_some;     ///< said last: to all members, and to those that waited for it
    std::uint64_t bytes = 0;  ///< committed here since everybody was told
    bool is_turn = false;     ///< it is time for my beat, and all hear this with it
  } said_;
  per_link<bool> is_owed_;  ///< it has not heard `to_some`, which waits for its batch
  position_t heard_committed_ = 0;
};

}  // namespace hauberk::replica
