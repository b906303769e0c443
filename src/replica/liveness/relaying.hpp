// The way around a broken link, over a third member (PROTOCOL 13).
#pragma once

#include <cstdint>
#include <deque>
#include <vector>

#include "replica/basic_part.hpp"
#include "replica/ordering/outbox.hpp"
#include "replica/state/peer_data.hpp"
#include "replica/state/peers.hpp"

namespace hauberk::replica {

class relaying : private basic_part {
 public:
  relaying(const member_state& my, output& out, peer_table& peers, const outbox& outbox)
      : basic_part(my, out), peers_(peers), outbox_(outbox) {}

  /// Takes a relayed message. Passes it on, or returns its origin if it is for me and counts.
  [[nodiscard]] peer* take(const peer& by, const envelope& message);

  void note_link_up(const peer& p) { routes_[p].way = p.process; }
  /// Here or elsewhere.
  void note_links_changed() { are_routes_due_ = true; }
  [[nodiscard]] bool are_routes_due() const { return are_routes_due_; }
  struct new_routes {
    std::vector<peer*> new_middle;  ///< are reached over another third member now
    std::vector<peer*> new_way;  ///< are reached in another way: the last frames on the old one may be lost
  };
  [[nodiscard]] new_routes choose_routes();
  /// With this member's beats: each origin has its full share of relayed frames again.
  void begin_turn();

  /// Sends my payloads to a leader that I have no link with, as far as its receipts allow.
  void pump();
  /// The leader says how far it has my broadcasts.
  void take_receipt(const resume& m);

 private:
  struct route {
    time_point via_since{};
    uuid way;  ///< the last way to it: itself, a member that relays, or nil if none works
    std::uint64_t relayed_frames = 0;  ///< passed on for it since my last beats
  };

  [[nodiscard]] uuid choose_middle(const uuid& target, const peer* known) const;
  void pass_on(const peer& by, const envelope& message);

  peer_table& peers_;
  const outbox& outbox_;

  per_link<route> routes_;
  bool are_routes_due_ = false;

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
};

}  // namespace hauberk::replica
