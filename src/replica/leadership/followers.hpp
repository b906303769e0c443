// As leader: how far each follower has been told about this epoch and its log.
#pragma once

#include "replica/basic_part.hpp"
#include "replica/state/peer_data.hpp"

namespace hauberk::replica {

class followers : private basic_part {
 public:
  followers(const member_state& my, output& out) : basic_part(my, out) {}

  /// Tells `to` about this epoch. It gets entries once it has said what it holds in it.
  void send_epoch_start(const peer& to);
  /// The same, but not as often as it asks.
  void repeat_epoch_start(const peer& to);
  /// Sends the epoch starts that waited for the state file.
  void send_due_starts();

  void handle(const peer& from, const held& m);
  void handle(const peer& from, const resume& m);

  /// The entry to announce next; 0 = it is not matched yet.
  [[nodiscard]] position_t next_order(const peer& p) const { return cursors_[p].next_order; }
  void note_announced(const peer& p, position_t next) { cursors_[p].next_order = next; }
  /// It has been told nothing: its link is down, or it has a new seat, or this is a new epoch.
  void restart(const peer& p);

 private:
  struct cursor {
    bool is_started = false;     ///< told about this epoch over this link
    time_point start_told_at{};  ///< last
    bool is_start_due = false;   ///< as soon as the view that admits it is on file
    position_t next_order = 0;
  };

  per_link<cursor> cursors_;
};

}  // namespace hauberk::replica
