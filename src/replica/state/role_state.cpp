#include "replica/state/role_state.hpp"

#include "base/assert.hpp"

namespace hauberk::replica {

void role_state::become_joiner() {
  HAUBERK_ASSERT(!is_gone(), "a member that is gone stays gone");
  *this = {};
  role_ = role::joiner;
}

void role_state::become_leaderless(epoch_t later) {
  HAUBERK_ASSERT(!is_idle() && !is_gone(), "only a running member has an epoch");
  HAUBERK_ASSERT(later > epoch_, "epochs only rise");
  if (!is_joiner()) role_ = role::follower;
  epoch_ = later;
  leader_ = uuid{};
}

void role_state::become_follower(const uuid& leader) {
  HAUBERK_ASSERT(is_joiner() || is_follower() || is_candidate(),
                 "a leader leaves its epoch before it follows");
  HAUBERK_ASSERT(leader_.is_nil() || leader_ == leader, "an epoch has one leader");
  role_ = role::follower;
  leader_ = leader;
  matched_ = epoch_;
}

void role_state::become_candidate() {
  HAUBERK_ASSERT(is_follower() && leader_.is_nil() && matched_ < epoch_, "a follower stands, in a new epoch");
  role_ = role::candidate;
}

void role_state::become_leader(const uuid& self) {
  HAUBERK_ASSERT(is_candidate(), "only a candidate wins");
  role_ = role::leader;
  leader_ = self;
  matched_ = epoch_;
}

void role_state::become_founder(const uuid& self, epoch_t later) {
  HAUBERK_ASSERT(!is_gone(), "a member that is gone stays gone");
  HAUBERK_ASSERT(later > epoch_, "epochs only rise");
  role_ = role::leader;
  leader_ = self;
  epoch_ = matched_ = later;
  is_frozen_ = false;
}

void role_state::become_gone() {
  HAUBERK_ASSERT(!is_gone(), "there is one farewell");
  role_ = role::gone;
}

void role_state::freeze() {
  HAUBERK_ASSERT(is_follower() || is_candidate() || is_leader(), "only a member freezes");
  if (is_candidate()) role_ = role::follower;
  is_frozen_ = true;
}

}  // namespace hauberk::replica
