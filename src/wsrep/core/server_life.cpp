#include "wsrep/core/server_life.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "base/assert.hpp"

namespace hauberk::wsrep {

// The only place where the phase changes. Each may be left for `out`.
void server_life::become(phase next) {
  constexpr auto allowed = std::to_array<std::pair<phase, phase>>({
      {phase::out, phase::joiner},     // it asks for a copy
      {phase::out, phase::joined},     // the history continues its data, or the quorum is back
      {phase::joiner, phase::joined},  // it has the copy
      {phase::joiner, phase::synced},  // it has got none, and the group begins again with it
      {phase::joined, phase::joiner},  // the history does not continue its data after all
      {phase::joined, phase::synced},  // it has caught up
      {phase::synced, phase::joined},  // it is behind after a hiccup, a desync or a copy that it gave
  });
  const phase now = phase_;
  HAUBERK_ASSERT(next == now || next == phase::out || std::ranges::count(allowed, std::pair(now, next)) != 0,
                 "the server's state cannot change so");
  phase_ = next;
  if (next != phase::out) is_at_rest_ = false;
}

void server_life::check() const {
  HAUBERK_ASSERT(!is_leaving() || phase_ == phase::out, "a server that leaves has a state");
  HAUBERK_ASSERT(phase_ != phase::synced || (is_primary_ && !is(quorum::lost)),
                 "a server without a quorum is synced");
}

local_state server_life::state() const {
  if (phase_ == phase::out) return local_state::undefined;
  if (phase_ == phase::joiner) return local_state::joiner;
  if (holders() != 0) return local_state::donor;
  return phase_ == phase::joined ? local_state::joined : local_state::synced;
}

// ---- by the server ----

void server_life::connect() {
  health_ = health::sound;
  plan_ = plan::stays;
}

void server_life::leave() {
  plan_ = plan::leaves;
  become(phase::out);  // load balancers send nobody here any more
}

bool server_life::resync(bool is_behind) {
  if (desyncs_ == 0) return false;
  --desyncs_;
  if (is_behind) fall_behind();
  return true;
}

// ---- by the reader of the group's events ----

bool server_life::gain_quorum() {
  const bool is_back = !counts_on_quorum();
  quorum_ = quorum::held;
  if (is_back) catch_up();
  return is_back;
}

void server_life::begin_hiccup() {
  HAUBERK_ASSERT(is(quorum::held), "a hiccup begins without a quorum");
  quorum_ = quorum::hiccup;
}

void server_life::lose_quorum(bool is_awaited) {
  quorum_ = is_awaited ? quorum::lost : quorum::none;
  desyncs_ = 0;
  become(phase::out);
}

void server_life::catch_up() {
  if (phase_ == phase::out && !is_ending()) become(phase::joined);
}

void server_life::fall_behind() {
  if (phase_ == phase::synced) become(phase::joined);
}

void server_life::part() {
  HAUBERK_ASSERT(is(quorum::held), "a server parts without a quorum");
  quorum_ = quorum::parted;
}

// ---- by the appliers ----

// The quorum may be back by the time that its loss is shown.
void server_life::show_view(bool is_primary) {
  is_primary_ = is_primary;
  if (!is_primary) fall_behind();
}

void server_life::show_last_view() {
  is_primary_ = false;
  become(phase::out);
}

bool server_life::may_sync() const {
  return phase_ != phase::out && !is_ending() && holders() == 0 && is_primary_ && is(quorum::held);
}

void server_life::sync() {
  HAUBERK_ASSERT(may_sync(), "a server is synced against an obstacle");
  become(phase::synced);
}

// ---- copies of the state ----

void server_life::begin_taking() {
  if (!is_ending()) become(phase::joiner);
}

void server_life::end_taking() {
  if (!is_ending()) become(phase::joined);
}

void server_life::end_giving() {
  HAUBERK_ASSERT(givers_ != 0, "a copy ends that has not begun");
  --givers_;
  fall_behind();
}

// ---- failures ----

bool server_life::fail(bool is_inconsistent) {
  const bool is_first = !has_failed();
  if (is_first || is_inconsistent) health_ = is_inconsistent ? health::inconsistent : health::failed;
  return is_first;
}

void server_life::need_restart() {
  if (!is_leaving()) plan_ = plan::restarts;
}

}  // namespace hauberk::wsrep
