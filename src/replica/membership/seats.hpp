// The end of a seat, and the next one: which process is told that it is out, what a member does that hears
// so, and the farewell.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "replica/output.hpp"

namespace hauberk::replica {

class admission;
class election;
class flow;
class heartbeats;
class joining;
class leaving;
class matching;
class primacy;
class reforming;
class spread;
class tickets;

class seats {
 public:
  seats(member_state& my, output& out, tickets& tickets, joining& joining, admission& admission,
        leaving& leaving, election& election, matching& matching, heartbeats& heartbeats, primacy& primacy,
        spread& spread, reforming& reforming, flow& flow)
      : my_(my),
        out_(out),
        tickets_(tickets),
        joining_(joining),
        admission_(admission),
        leaving_(leaving),
        election_(election),
        matching_(matching),
        heartbeats_(heartbeats),
        primacy_(primacy),
        spread_(spread),
        reforming_(reforming),
        flow_(flow) {}

  void handle(peer& from, const removed& m);

  /// This process is out of the group for good.
  void farewell(errc reason, std::string text);
  /// Nothing as long as it is not.
  [[nodiscard]] const std::optional<farewell_event>& end() const { return end_; }
  /// This stay has ended, and another one begins. Broadcasts above `last` were never ordered, if that is
  /// `known`.
  void leave_old(sequence_t last, bool known);
  void take_new();
  /// Joins anew if the application is so far behind that this member never reaches the newest view.
  void consider_starting_over();
  /// A database asks to join: an arbitrator may be left without members that have data.
  void consider_ending_group();

  /// Called with each beat of `p`: tells it if its seat or its history is over.
  void notice(peer& p);

 private:
  void notice_stranger(peer& p);
  void notice_ancestor(const peer& p);
  void notice_rival(const peer& p);

  member_state& my_;
  output& out_;
  tickets& tickets_;
  joining& joining_;
  admission& admission_;
  leaving& leaving_;
  election& election_;
  matching& matching_;
  heartbeats& heartbeats_;
  primacy& primacy_;
  spread& spread_;
  reforming& reforming_;
  flow& flow_;

  std::optional<farewell_event> end_;
  std::map<uuid, time_point> strangers_;  ///< of this history, but in no view that I know: since when
  uuid overruled_;                        ///< a history of mine beside which another one was forced
  uuid rival_;                            ///< a forced history of others that does not go on from mine
  time_point rival_since_{}, rival_seen_{};
  time_point stuck_since_{};  ///< since when my application keeps me from the newest view
};

}  // namespace hauberk::replica
