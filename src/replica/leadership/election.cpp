// Elections (PROTOCOL 1, 16, 17). A pre-vote keeps a member that was cut off from disturbing a living leader.
// While a view is pending, every quorum here is one of the old view *and* of the new one.
#include "replica/leadership/election.hpp"

#include <algorithm>
#include <utility>

#include "replica/leadership/fences.hpp"
#include "replica/leadership/matching.hpp"
#include "replica/leadership/pledges.hpp"
#include "replica/membership/changes.hpp"
#include "replica/membership/leaving.hpp"
#include "replica/membership/rollout.hpp"
#include "replica/ordering/fetching.hpp"
#include "replica/ordering/spread.hpp"
#include "replica/recovery/recorder.hpp"

namespace hauberk::replica {

void election::handle(peer& from, const vote_request& m) {
  // The candidate may have been admitted while I was cut off, and may be the only one that can lead. It
  // counts the votes by its own views. The same holds for a candidate that an undecided view removes.
  const seat_id seat{from.process, from.seat};
  const bool is_removed = !my_.views.newest || my_.views.newest->find_removal(seat) != nullptr;
  const bool is_out = !my_.is_in_current_views(seat) && is_removed;
  if (is_out || my_.role == role::joiner) return;
  if (!m.handover && pledges_.is_given_to_another(from.process)) {  // it need not ask again
    pledges_.answer_later(seat, m);
    return;
  }
  // Entries that I have not vouched for did not count for anybody, and must not count after my vote.
  const position_t counted = std::max(my_.vouched(), my_.committed());
  const bool is_complete =
      std::pair(m.last_epoch, m.last_position) >= std::pair(my_.log.epoch_at(counted), counted);
  const bool is_led = !m.handover && my_.leader != from.process && my_.is_led_by_live();
  if (m.pre) {
    const bool granted = m.epoch > my_.epoch && is_complete && !is_led;
    if (granted) give_way(from, m);
    out_.send_to(from.process, vote{granted ? m.epoch : my_.epoch, true, granted});
    return;
  }
  if (is_led) return;
  if (m.epoch > my_.epoch) enter_epoch(m.epoch);
  const bool granted = m.epoch == my_.epoch && is_complete && my_.leader.is_nil() &&
                       (ballot_.voted_for.is_nil() || ballot_.voted_for == from.process);
  if (granted) {
    matching_.cut(counted);
    recorder_.forget_cut();
    ballot_.voted_for = from.process;
    stands_at_ = my_.now + my_.settings.suspect_timeout + random_.below(my_.settings.suspect_timeout / 2);
  }
  out_.send_to(from.process, vote{my_.epoch, false, granted});
}

void election::handle(peer& from, const vote& m) {
  const seat_id seat{from.process, from.seat};
  if ((my_.role != role::follower && my_.role != role::candidate) || !my_.is_in_current_views(seat)) return;
  if (!m.granted) {
    if (m.epoch > my_.epoch && !my_.is_led_by_live()) enter_epoch(m.epoch);
    return;
  }
  const bool counts = m.pre ? m.epoch == asking_.epoch && m.epoch == my_.epoch + 1
                            : my_.role == role::candidate && m.epoch == my_.epoch;
  if (!counts) return;
  std::vector<seat_id>& votes = m.pre ? asking_.votes : ballot_.votes;
  if (std::find(votes.begin(), votes.end(), seat) == votes.end()) votes.push_back(seat);
  count_votes(m.pre);
}

void election::handle(peer& from, const handover& m) {
  if (my_.is_leaving) return;  // two that leave would hand over to each other for ever
  if (my_.role != role::follower || from.process != my_.leader || m.epoch != my_.epoch ||
      my_.matched != my_.epoch)
    return;
  if (my_.progress.held < m.log_end || !may_stand()) return;
  if (!my_.views.newest || my_.views.newest->number != m.view_number) return;
  stand(false, true);
}

void election::consider() {
  yield_for_disk();
  if (my_.role != role::follower && my_.role != role::candidate) return;
  if (my_.is_frozen || my_.is_led_by_live() || !may_stand()) {
    stands_at_ = base::never;
    asking_.epoch = 0;
    return;
  }
  if (stands_at_ == base::never) {
    const auto p = my_.peers.find(my_.leader);
    const bool is_dead = p != my_.peers.end() && p->second.is_refused;
    schedule(is_dead ? my_.settings.keepalive_period / 4 : my_.settings.suspect_timeout / 5);
  }
  if (my_.now < stands_at_) return;
  if (pledges_.is_given_to_another(my_.self.process))
    stands_at_ = pledges_.until();
  else
    stand(true, false);
}

// No member gets a view from me before it is in my state file. So another member leads meanwhile, if one can.
// If all disks are slow that one does no better, so each time the leaders wait longer.
void election::yield_for_disk() {
  if (my_.role != role::leader) return;
  if (!recorder_.is_writing() && recorder_.took() < my_.settings.suspect_timeout) yields_ = 0;
  if (my_.vouched() == my_.log.end() || !recorder_.is_slow(disk_patience())) return;
  const auto may_lead = [&](const member& m) {
    return m.seat != my_.self && m.weight > 0 && !m.catching_up && !my_.is_suspected(m.seat) &&
           (my_.identity.arbitrator || !m.arbitrator);
  };
  if (!my_.views.committed || std::ranges::none_of(my_.views.committed->members, may_lead)) return;
  ++yields_;
  step_down("its disk is slow, and others wait for its state file");
}

duration election::disk_patience() const {
  return my_.settings.suspect_timeout * (1U << std::min(yields_, 6U));
}

void election::schedule(duration within) {
  // An arbitrator waits longer than the others: it leads only if no member with data can (PROTOCOL 18).
  const duration patience = my_.identity.arbitrator ? my_.settings.suspect_timeout / 2 : duration{};
  stands_at_ = std::min(stands_at_, my_.now + patience + random_.below(within));
}

// Also leaves its epoch. As long as it seems to lead that, no other member stands, though this one may never
// stand again.
void election::step_down(const char* why) {
  if (my_.role != role::leader) return;
  out_.say(base::level::info, "steps down as leader of epoch " + std::to_string(my_.epoch) + ": " + why);
  enter_epoch(my_.epoch + 1);
}

void election::enter_epoch(epoch_t epoch) {
  if (epoch <= my_.epoch) return;
  if (my_.role == role::leader || my_.role == role::candidate) my_.role = role::follower;
  my_.epoch = epoch;
  my_.leader = uuid{};
  ballot_ = {};
  asking_.epoch = 0;
  my_.lead.reset();
  my_.leavers.clear();  // who still wishes to go says so to the next leader: it may have been primary since
  leaving_.ask_again();
  rollout_.tell_again();
  fences_.ask_again();
  changes_.ask_again();
  for (auto& [process, p] : my_.peers) p.serves.next = 0;  // fetches belong to their epoch
}

void election::lead() {
  my_.role = role::leader;
  my_.leader = my_.self.process;
  my_.matched = my_.epoch;
  recorder_.keep_epoch(my_.log.end() + 1);
  stands_at_ = base::never;
  my_.lead.emplace();
  my_.lead->badly_linked_since = my_.lead->measured_since = my_.now;
  for (sender& s : my_.senders) s.ordered_bytes = 0;
  fetching_.forget_donor();
  my_.epoch_dead = ballot_.dead;
  for (sender& s : my_.senders) {
    // The order goes on at ordered + 1; what lies beyond a hole is asked for again.
    const sequence_t next = s.ordered + 1;
    const bool has_hole = s.received.have() + 1 < next || (!s.received.empty() && s.received.first() > next);
    s.is_gapped = s.is_gapped || has_hole || s.received.begun_now() > s.received.have() + 1;
    if (has_hole) s.received.restart(next);
    if (s.received.begun_now() > s.received.have() + 1) s.received.drop_partial();
  }
  my_.log.append_noop(my_.epoch, my_.epoch_dead);
  my_.progress.held = my_.log.end();
  for (auto& [process, p] : my_.peers) {
    p.echoed_at = std::max(p.echoed_at, p.rival_view_echo_at);  // who wins has every view that was committed
    p.next_order = 0;
    p.is_started = false;
    if (!my_.is_reachable(p) || p.history != my_.history) continue;
    matching_.send_epoch_start(p);
    spread_.send_resume(p, asks::payloads);
  }
}

void election::stop_standing() {
  stands_at_ = base::never;
  asking_.epoch = 0;
}

void election::forget_votes() {
  stop_standing();
  ballot_ = {};
}

void election::stand(bool pre, bool is_handover) {
  if (pre) {
    if (asking_.epoch != my_.epoch + 1) asking_.votes = {my_.self};
    asking_.epoch = my_.epoch + 1;
    stands_at_ = my_.now + my_.settings.suspect_timeout / 8 + random_.below(my_.settings.suspect_timeout / 4);
  } else {
    enter_epoch(my_.epoch + 1);
    my_.role = role::candidate;
    ballot_.voted_for = my_.self.process;
    ballot_.votes = {my_.self};
    ballot_.dead = my_.dead;
    // A split vote is tried again soon: where a bare quorum is left, all of it must agree on one.
    stands_at_ = my_.now + my_.settings.suspect_timeout / 3 + random_.below(my_.settings.suspect_timeout / 2);
  }
  vote_request ask;
  ask.epoch = pre ? asking_.epoch : my_.epoch;
  ask.pre = pre;
  ask.handover = is_handover;
  ask.last_epoch = my_.log.epoch_at(my_.progress.held);
  ask.last_position = my_.progress.held;
  out_.send_to_all(ask);
  count_votes(pre);
}

// A candidate may ask for the next epoch while votes for this one are still on their way. The two are never
// mixed.
void election::count_votes(bool pre) {
  if (!my_.wins(pre ? asking_.votes : ballot_.votes, pre ? my_.dead : ballot_.dead)) return;
  if (pre && pledges_.is_given_to_another(my_.self.process)) return;
  pre ? stand(false, false) : win();
}

// Two candidates at the same time would split the votes, and a bare quorum could then elect neither. So one
// of the two gives way, but only once in an epoch, since the other may be unable to win.
void election::give_way(const peer& to, const vote_request& m) {
  const bool is_asking = asking_.epoch == my_.epoch + 1;
  const auto mine = std::pair(my_.log.epoch_at(my_.progress.held), my_.progress.held),
             its = std::pair(m.last_epoch, m.last_position);
  const bool is_better = its > mine || (its == mine && to.process < my_.self.process);
  if (!is_asking || !is_better || gave_way_in_ == my_.epoch) return;
  gave_way_in_ = my_.epoch;
  asking_.epoch = 0;
  stands_at_ = my_.now + my_.settings.suspect_timeout / 4 + random_.below(my_.settings.suspect_timeout / 4);
}

void election::win() {
  matching_.cut(my_.progress.held);  // what was ordered but is not here cannot be offered to anyone
  ++won_;
  out_.say(base::level::info, "leads epoch " + std::to_string(my_.epoch));
  lead();
}

bool election::may_stand() const {
  if (my_.role != role::follower && my_.role != role::candidate) return false;
  if (!my_.seat.is_admitted || !my_.views.committed || !my_.views.newest ||
      recorder_.is_slow(my_.settings.suspect_timeout))
    return false;
  // A pending view may take the weight of this member. A leader that stepped down with such a view in its log
  // has to stand again if nobody can be elected without it. It hands over once the view is committed.
  const auto counts = [&](const view_ptr& in) {
    const member* me = in->find(my_.self);
    return me != nullptr && me->weight > 0 && !me->catching_up;
  };
  return counts(my_.views.newest) || counts(my_.views.committed);
}

}  // namespace hauberk::replica
