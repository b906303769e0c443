// A follower's log becomes that of its leader. The leader says where the epochs begin in its log, and the
// follower cuts what it does not share.
#pragma once

#include "replica/output.hpp"

namespace hauberk::replica {

class catch_up;
class commits;
class election;
class fetching;
class flow;
class heartbeats;
class joining;
class membership;
class recorder;
class reforming;
class seats;
class spread;

class matching {
 public:
  matching(member_state& my, output& out, election& election, commits& commits, recorder& recorder,
           spread& spread, fetching& fetching, membership& membership, joining& joining, seats& seats,
           catch_up& catch_up, reforming& reforming, heartbeats& heartbeats, flow& flow)
      : my_(my),
        out_(out),
        election_(election),
        commits_(commits),
        recorder_(recorder),
        spread_(spread),
        fetching_(fetching),
        membership_(membership),
        joining_(joining),
        seats_(seats),
        catch_up_(catch_up),
        reforming_(reforming),
        heartbeats_(heartbeats),
        flow_(flow) {}

  void handle(peer& from, const epoch_start& m);

  /// As leader: tells `to` about this epoch.
  void send_epoch_start(peer& to);
  /// Sends the epoch starts that waited for the state file.
  void send_due_starts();
  /// Removes everything behind `upto` from the log. Payloads go back to the pools.
  void cut(position_t upto);

 private:
  void follow(peer& from, const epoch_start& m, position_t prefix);
  [[nodiscard]] position_t common_prefix(const epoch_start& m) const;
  position_t skip_to(position_t start);
  bool is_left_behind();
  void find_newest_view();

  member_state& my_;
  output& out_;
  election& election_;
  commits& commits_;
  recorder& recorder_;
  spread& spread_;
  fetching& fetching_;
  membership& membership_;
  joining& joining_;
  seats& seats_;
  catch_up& catch_up_;
  reforming& reforming_;
  heartbeats& heartbeats_;
  flow& flow_;

  // For an arbitrator that lacks what has left the leader's window.
  position_t left_behind_at_ = 0;
  time_point left_behind_since_{};
};

}  // namespace hauberk::replica
