// The way around a broken link, over a third member (PROTOCOL 13).
#pragma once

#include <cstdint>
#include <deque>

#include "replica/output.hpp"

namespace hauberk::replica {

class commits;
class fetching;
class heartbeats;
class matching;
class reforming;
class spread;

class relaying {
 public:
  relaying(member_state& my, output& out, heartbeats& heartbeats, matching& matching, commits& commits,
           spread& spread, fetching& fetching, reforming& reforming)
      : my_(my),
        out_(out),
        heartbeats_(heartbeats),
        matching_(matching),
        commits_(commits),
        spread_(spread),
        fetching_(fetching),
        reforming_(reforming) {}

  /// Takes a relayed message. Passes it on, or returns its origin if it is for me and counts.
  [[nodiscard]] peer* take(peer& by, const envelope& message);

  void choose_routes();
  /// Repeats what members have to know that are reached over a third one, since it may have been lost.
  void repeat_relayed();

  /// Sends my payloads to a leader that I have no link with, as far as its receipts allow.
  void pump();
  /// The leader says how far it has my broadcasts.
  void take_receipt(const resume& m);
  /// As leader: sends these receipts to the members whose payloads were relayed.
  void send_receipts();

 private:
  [[nodiscard]] uuid choose_middle(const uuid& target, const peer* known) const;
  void repeat_to(peer& p);
  void notice_missed_order();
  void pass_on(peer& by, const envelope& message);

  member_state& my_;
  output& out_;
  heartbeats& heartbeats_;
  matching& matching_;
  commits& commits_;
  spread& spread_;
  fetching& fetching_;
  reforming& reforming_;

  struct piece {
    sequence_t next;       ///< the leader has it once it has everything before this broadcast …
    std::uint64_t offset;  ///< … and so much of this one
    std::uint64_t bytes;
  };
  /// My payloads on their way to the leader.
  struct {
    epoch_t epoch = 0;  ///< 0 = the leader is not sent to by relay
    sequence_t next = 0, have = 0;
    std::uint64_t offset = 0, partial = 0;
    std::deque<piece> under_way;
    std::uint64_t bytes = 0;
    sequence_t ordered = 0;  ///< of mine, and when that last changed
    time_point moved_at{};
  } data_;
  position_t order_seen_ = 0;  ///< end of my log at my last beats
};

}  // namespace hauberk::replica
