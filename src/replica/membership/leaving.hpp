// Leaving at one's own wish (PROTOCOL 6, 10, 17): ask the leader, hand over if this member leads, and stay
// until the others can do without it.
#pragma once

#include "replica/output.hpp"

namespace hauberk::replica {

class evictions;
class placement;
class primacy;
class reforming;
class seats;
class tickets;

class leaving {
 public:
  leaving(member_state& my, output& out, seats& seats, tickets& tickets, primacy& primacy,
          evictions& evictions, placement& placement, reforming& reforming)
      : my_(my),
        out_(out),
        seats_(seats),
        tickets_(tickets),
        primacy_(primacy),
        evictions_(evictions),
        placement_(placement),
        reforming_(reforming) {}

  void handle(peer& from, const leave& m);

  void begin();
  /// Does the next step if it is time, also for a member that was removed or evicted.
  void consider();
  /// There is a new leader: it has to be asked, too.
  void ask_again() { asked_at_ = time_point{}; }

  /// As leader: another member is about to lead, so nothing is ordered.
  [[nodiscard]] bool is_handing_over() const;
  /// As leader: a member that has just left does not know it yet.
  [[nodiscard]] bool is_awaited_by_leaver() const;
  /// The others no longer need the vote of this member, which is out.
  [[nodiscard]] bool is_released() const;

 private:
  [[nodiscard]] bool is_eligible(const member& m) const;
  [[nodiscard]] bool is_last_with_data() const;
  void hand_over();

  member_state& my_;
  output& out_;
  seats& seats_;
  tickets& tickets_;
  primacy& primacy_;
  evictions& evictions_;
  placement& placement_;
  reforming& reforming_;

  time_point asked_at_{};  ///< last
};

}  // namespace hauberk::replica
