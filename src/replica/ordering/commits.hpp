// What this member holds, and what a quorum holds. Every member computes by itself what is committed.
#pragma once

#include <algorithm>
#include <cstdint>

#include "replica/output.hpp"

namespace hauberk::replica {

class flow;
class matching;
class membership;
class recorder;

class commits {
 public:
  commits(member_state& my, output& out, recorder& recorder, membership& membership, matching& matching,
          flow& flow)
      : my_(my), out_(out), recorder_(recorder), membership_(membership), matching_(matching), flow_(flow) {}

  void handle(peer& from, const held& m);

  /// Goes over every entry whose payload is here.
  void advance_held();
  /// Computes what is committed from what quorums hold, and acts on it.
  void advance_commit();
  void learn_committed(position_t upto);

  [[nodiscard]] held holding_now() const;
  /// Tells the members that wait for it what is held here; with this member's beat, all members.
  void announce_held();
  void announce_in_turn() { said_.is_turn = true; }
  /// Says it again to all, since the epoch has changed, or the last message may be lost.
  void announce_again() { said_ = {}; }

  /// When the view at `at` may be held, if it removes somebody (PROTOCOL 4).
  [[nodiscard]] time_point hold_gate(position_t at) const;
  /// The newest position that all weighted members hold, as others say.
  [[nodiscard]] position_t stable_known() const { return stable_known_; }
  void forget_old_history();

 private:
  [[nodiscard]] position_t agreed(const view& v) const;
  void apply_committed();
  [[nodiscard]] bool waits_for(const peer& p, const member& m, const held& now) const;

  member_state& my_;
  output& out_;
  recorder& recorder_;
  membership& membership_;
  matching& matching_;
  flow& flow_;

  struct {
    held to_all, to_some;     ///< said last: to all members, and to those that waited for it
    std::uint64_t bytes = 0;  ///< committed here since everybody was told
    bool is_turn = false;     ///< it is time for my beat, and all hear this with it
  } said_;
  position_t stable_known_ = 0;
};

}  // namespace hauberk::replica
