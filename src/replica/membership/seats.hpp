// This member's seat: what views and others say about it, and when it is over.
#pragma once

#include "replica/basic_part.hpp"
#include "replica/next_step.hpp"

namespace hauberk::replica {

class seats : private basic_part {
 public:
  seats(const member_state& my, output& out, seat_state& seat, seat_id& self)
      : basic_part(my, out), seat_(seat), self_(self) {}

  [[nodiscard]] next_step handle(const peer& from, const removed& m);
  /// A beat of that process has come.
  [[nodiscard]] next_step notice(const peer& other) const;
  /// The same, also while this process has no seat.
  void notice_force(const peer& other);
  /// True if that may change whether this member is primary.
  [[nodiscard]] bool note_committed(const view& v);
  /// Joins anew if the application is so far behind that this member never reaches the newest view.
  [[nodiscard]] next_step consider_starting_over();
  /// A database asks to join: an arbitrator may be left without members that have data.
  [[nodiscard]] next_step consider_ending_group();
  /// Before new entries are held: a seat that an earlier history had is over.
  [[nodiscard]] next_step consider_earlier_admission() const;

  void end();
  /// A seat never comes back, so every attempt to join after a removal has a new one.
  void take_new() { ++self_.number; }

  /// Another history was forced beside the one of this member.
  [[nodiscard]] bool is_overruled() const { return !forced_.is_nil() && forced_ != my_.history.id; }
  /// The newest position at which it was told that a seat of this process was removed.
  [[nodiscard]] position_t removed_at() const { return removed_at_; }

 private:
  [[nodiscard]] bool is_being_admitted() const;
  void report_lost_messages(const view& admitting);

  seat_state& seat_;

  seat_id& self_;
  position_t removed_at_ = 0;
  std::uint64_t seated_in_ = 0;   ///< the newest committed view that had a seat of this process
  uuid forced_;                   ///< a history that was forced since then
  recovered_position witnessed_;  ///< as arbitrator: the last message that an earlier seat saw committed
  time_point stuck_since_{};      ///< since when my application keeps me from the newest view
};

}  // namespace hauberk::replica
