// A pledge to the leader: to elect nobody else for a short while. The leader's lease on fences rests on it.
#pragma once

#include <cstdint>
#include <deque>

#include "replica/state/member_state.hpp"
#include "replica/state/peer_data.hpp"

namespace hauberk::replica {

class pledges {
 public:
  explicit pledges(const member_state& my) : my_(my) {}

  /// Takes what a beat says about pledges. True if it has given a new one, which the leader waits for.
  [[nodiscard]] bool handle(const peer& from, const beat& m);
  /// The clock was read.
  void date();

  // As one who elects.
  /// Number of the newest one that `process` got; 0 = none.
  [[nodiscard]] std::uint64_t given_to(const uuid& process) const { return to_ == process ? number_ : 0; }
  [[nodiscard]] bool is_given_to_another(const uuid& than) const;
  [[nodiscard]] time_point until() const;

  // As leader.
  [[nodiscard]] fence_lease lease() const;
  /// No application has anything behind this position, as long as nobody else leads.
  [[nodiscard]] position_t fence_position() const;
  /// Asks for a new pledge, unless it has just done so. True if a beat has to carry that.
  [[nodiscard]] bool ask();
  /// Number of the pledge that a beat asks for; 0 = none.
  [[nodiscard]] std::uint64_t to_ask_for() const;
  /// It has offered its place, and its successor is elected in spite of pledges.
  void waive() { epoch_.is_waived = true; }
  void note_new_seat(const peer& p) { pledged_[p] = 0; }
  void forget_epoch() { epoch_ = {}; }

 private:
  /// When it first asked for this pledge.
  struct question {
    std::uint64_t number = 0;
    time_point at{};
  };

  const member_state& my_;

  uuid to_;
  std::uint64_t number_ = 0;
  time_point since_{};
  bool is_fresh_ = false;  ///< `since_` is when the beat was handled: the clock was read before that

  std::uint64_t asked_ = 0;
  per_link<std::uint64_t> pledged_;  ///< the newest question that it has answered
  struct epoch_state {
    std::deque<question> asks;  ///< the newest last
    bool is_waived = false;
  } epoch_;
};

}  // namespace hauberk::replica
