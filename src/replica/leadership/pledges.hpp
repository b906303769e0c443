// A pledge to the leader: to elect nobody else for a short while. The leader's lease on fences rests on it.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>

#include "replica/state/member_state.hpp"
#include "replica/state/peer_data.hpp"

namespace hauberk::replica {

/// How long a pledge has to be, so that a lease can be renewed over a line with that round trip.
[[nodiscard]] duration pledge_for(const settings& how, duration round_trip, duration least);
/// A round trip without the moments at which somebody was busy. It follows a line that has become longer.
[[nodiscard]] duration least_of_late(duration so_far, duration measured);
[[nodiscard]] std::uint32_t micros_of(duration span);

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
  /// It has granted read leases, and until their end it elects nobody, not even itself.
  void abstain_until(time_point end) { abstains_until_ = end; }

  // As leader.
  [[nodiscard]] fence_lease lease() const;
  /// No application has anything behind this position, as long as nobody else leads.
  [[nodiscard]] position_t fence_position() const;
  /// Asks for a new pledge, unless it has just done so. True if a beat has to carry that.
  [[nodiscard]] bool ask();
  /// Number of the pledge that a beat asks for; 0 = none.
  [[nodiscard]] std::uint64_t to_ask_for() const;
  /// The length of that pledge, if it is not the usual one.
  [[nodiscard]] std::uint32_t length_to_ask_for() const;
  /// A member needs pledges of that length for its read lease.
  void lengthen(duration to);
  /// Whether the pledges shall be long enough for the lines to a quorum, even without a holder.
  void fit_to_lines(bool is_wanted) { is_fitted_ = is_wanted; }
  /// Of the next pledge.
  [[nodiscard]] duration span() const;
  /// To a quorum; 0 = not measured.
  [[nodiscard]] duration round_trip() const { return epoch_.round_trip; }
  /// It has offered its place, and its successor is elected in spite of pledges.
  void waive() { epoch_.offered_upto = my_.log.end(); }
  void note_new_seat(const peer& p) { pledged_[p] = 0; }
  void forget_epoch() { epoch_ = {}; }

 private:
  /// When it first asked for this pledge.
  struct question {
    std::uint64_t number = 0;
    time_point at{};
    duration span{};
  };

  [[nodiscard]] time_point pledged_until() const;
  [[nodiscard]] bool is_waived() const;
  [[nodiscard]] bool is_answered(const question& ask) const;
  /// How long the leader relies on that pledge.
  [[nodiscard]] duration lease_span(const question& ask) const;
  void measure();

  const member_state& my_;

  uuid to_;
  std::uint64_t number_ = 0;
  time_point since_{};
  duration span_{};
  time_point earlier_until_{};  ///< the pledge before may have been longer
  time_point abstains_until_{};
  bool is_fresh_ = false;  ///< `since_` is when the beat was handled: the clock was read before that

  bool is_fitted_ = false;
  std::uint64_t asked_ = 0;
  per_link<std::uint64_t> pledged_;  ///< the newest question that it has answered
  struct epoch_state {
    std::deque<question> asks;               ///< the newest last
    std::optional<position_t> offered_upto;  ///< the end of the log at its last offer
    duration wanted{};                       ///< by the holder with the longest line
    time_point wanted_until{};
    duration round_trip{};
    std::uint64_t measured = 0;  ///< the newest question by which that was
  } epoch_;
};

}  // namespace hauberk::replica
