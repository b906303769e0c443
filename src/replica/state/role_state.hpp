// A member's role and epoch. They change here and nowhere else, and only `core` may ask for that.
//
//   idle ─▶ joiner ─▶ follower ⇄ candidate ─▶ leader ─▶ follower
//
// Every role but `gone` can become `joiner` (the seat has ended), `leader` (by founding a history) and
// `gone`.
#pragma once

#include "base/assert.hpp"
#include "replica/replica.hpp"

namespace hauberk::replica {

class role_state {
 public:
  [[nodiscard]] enum role role() const { return role_; }
  [[nodiscard]] bool is_idle() const { return role_ == role::idle; }
  [[nodiscard]] bool is_joiner() const { return role_ == role::joiner; }
  [[nodiscard]] bool is_follower() const { return role_ == role::follower; }
  [[nodiscard]] bool is_candidate() const { return role_ == role::candidate; }
  [[nodiscard]] bool is_leader() const { return role_ == role::leader; }
  [[nodiscard]] bool is_gone() const { return role_ == role::gone; }
  /// Joined or voted in; nothing below it is accepted any more. It only rises while the seat lasts.
  [[nodiscard]] epoch_t epoch() const { return epoch_; }
  /// The epoch whose leader my log was matched with; at most `epoch`.
  [[nodiscard]] epoch_t matched() const { return matched_; }
  /// Of `epoch`; nil when not known.
  [[nodiscard]] const uuid& leader() const { return leader_; }
  /// It is a follower, and its log is matched with that of the leader of `epoch`.
  [[nodiscard]] bool is_matched() const { return is_follower() && matched_ == epoch_; }
  [[nodiscard]] bool follows(const uuid& process) const { return is_matched() && leader_ == process; }
  /// It takes part in re-forming the group, and nothing moves until that is done.
  [[nodiscard]] bool is_frozen() const { return is_frozen_; }

  /// With a new seat, which has no epoch yet: votes and holdings were the old seat's.
  void become_joiner() {
    HAUBERK_ASSERT(!is_gone(), "a member that is gone stays gone");
    *this = {};
    role_ = role::joiner;
  }
  /// Of nobody so far, in a later epoch. A joiner stays one.
  void become_leaderless(epoch_t later) {
    HAUBERK_ASSERT(!is_idle() && !is_gone(), "only a running member has an epoch");
    HAUBERK_ASSERT(later > epoch_, "epochs only rise");
    if (!is_joiner()) role_ = role::follower;
    epoch_ = later;
    leader_ = uuid{};
  }
  /// Of the leader of this epoch, whose log now begins like mine.
  void become_follower(const uuid& leader) {
    HAUBERK_ASSERT(is_joiner() || is_follower() || is_candidate(),
                   "a leader leaves its epoch before it follows");
    HAUBERK_ASSERT(leader_.is_nil() || leader_ == leader, "an epoch has one leader");
    role_ = role::follower;
    leader_ = leader;
    matched_ = epoch_;
  }
  /// In an epoch that it has just entered.
  void become_candidate() {
    HAUBERK_ASSERT(is_follower() && leader_.is_nil() && matched_ < epoch_,
                   "a follower stands, in a new epoch");
    role_ = role::candidate;
  }
  /// It has won the election.
  void become_leader(const uuid& self) {
    HAUBERK_ASSERT(is_candidate(), "only a candidate wins");
    role_ = role::leader;
    leader_ = self;
    matched_ = epoch_;
  }
  /// The leader of a new history, in which it is alone.
  void become_founder(const uuid& self, epoch_t later) {
    HAUBERK_ASSERT(!is_gone(), "a member that is gone stays gone");
    HAUBERK_ASSERT(later > epoch_, "epochs only rise");
    role_ = role::leader;
    leader_ = self;
    epoch_ = matched_ = later;
    is_frozen_ = false;
  }
  void become_gone() {
    HAUBERK_ASSERT(!is_gone(), "there is one farewell");
    role_ = role::gone;
  }

  /// A candidate gives up.
  void freeze() {
    HAUBERK_ASSERT(is_follower() || is_candidate() || is_leader(), "only a member freezes");
    if (is_candidate()) role_ = role::follower;
    is_frozen_ = true;
  }
  void thaw() { is_frozen_ = false; }

 private:
  enum role role_ = role::idle;
  epoch_t epoch_ = 0, matched_ = 0;
  uuid leader_;
  bool is_frozen_ = false;
};

}  // namespace hauberk::replica
