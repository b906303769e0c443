#include "replica/membership/leaving.hpp"

#include <algorithm>

namespace hauberk::replica {

void leaving::handle(const peer& from, const leave& m) {
  const seat_id seat{from.process, from.seat};
  if (my_.is_in_newest(seat)) leavers_[seat] = m.last;
}

bool leaving::is_ready(const seat_id& seat) const {
  const auto leaver = leavers_.find(seat);
  return leaver != leavers_.end() && my_.senders.ordered(seat) >= leaver->second;
}

// A silent member may be dead. A change that needs it would block the view that removes it for ever.
bool leaving::is_survivable(view next) const {
  std::erase_if(next.members, [&](const member& m) {
    const bool is_going = is_leaver(m.seat) || (m.seat == my_.self && my_.is_leaving);
    return my_.is_suspected(m.seat) || is_going;
  });
  return next.has_weighted_data();
}

void leaving::handle(const peer& from, const evict_notice& m) {
  if (!my_.follows(from.process) || m.epoch != my_.epoch()) return;
  if (!my_.seat.is_admitted || !my_.is_member()) return;
  primacy_.consent_to_eviction();
  out_.send_to(from.process, evict_consent{my_.epoch()});
}

next_step leaving::consider() {
  if (my_.is_gone()) return {};
  if (my_.seat.is_removed && is_released()) {
    const removal* mine = final_removal();
    return step::end_seat{mine == nullptr ? 0 : mine->last, mine != nullptr};
  }
  take_back_consent();
  // A member that is out may never hear that its last entries are stored.
  const bool is_late =
      my_.seat.has_left() && my_.now >= my_.views.committed_since + my_.settings.inactive_timeout;
  const bool is_delivered =
      my_.progress.delivered() == (is_late ? my_.progress.released() : my_.progress.applied());
  const bool may_part = my_.is_leaving || my_.seat.parted == seat_state::parting::evicted;
  if (my_.seat.has_left())
    return may_part && is_delivered && (my_.seat.is_let_go || is_released()) ? part() : next_step{};
  if (!my_.is_leaving || !my_.in_history() || my_.is_joiner() || !my_.views.newest) return {};
  // The last of three keepers can neither store nor deliver what is left. The next quorum finds it in the
  // files.
  const bool lacks_keepers = my_.views.newest->keepers.is_binding() && !my_.primary.is_backed &&
                             !my_.identity.lets_last_member_go_on;
  const bool is_done =
      lacks_keepers || (is_delivered && my_.progress.applied() == my_.log.end() && outbox_.in_flight() == 0);
  if (my_.is_leader()) {
    // Who promised to follow counts on what this founder holds.
    if (is_last_with_data() && is_done && !founding_.is_holding_back() && !is_awaited_by_leaver())
      return part();
  } else if (is_last_with_data() && my_.primary.is_given_up()) {  // an arbitrator leads
    if (is_done) return part();
  } else if (!my_.leader().is_nil() && my_.now >= asked_at_ + my_.settings.repeat_after()) {
    asked_at_ = my_.now;
    primacy_.consent_to_leave();
    out_.send_to(my_.leader(), leave{tickets_.newest()});
  }
  return {};
}

// Takes the consent back once an entry of a later epoch is committed and I am in the newest view up to it.
// Then the leader that I told is gone, and what it had appended is cut. Not earlier, even if I lead the later
// epoch: the old leader may come back with the view that removes me, and members that hold that view do not
// wait for my lease. A member that leaves asks the next leader again, unless it leads itself.
void leaving::take_back_consent() {
  if (!my_.primary.is_given_up() || my_.seat.has_left() || !my_.is_member() ||
      my_.log.epoch_at(my_.committed()) <= my_.primary.consent.epoch)
    return;
  if (my_.is_leaving && !my_.is_leader()) return;
  primacy_.forget_consent();
  primacy_.judge();
}

// Everything that was ordered has been delivered. The rest never will be.
next_step leaving::part() {
  if (my_.seat.parted != seat_state::parting::evicted) return step::say_farewell{errc::ok, "left the group"};
  const removal* gone = final_removal();
  const ban* why = my_.views.committed->find_ban(my_.identity.name);
  if (gone != nullptr) tickets_.end_above(gone->last);
  return step::say_farewell{errc::evicted, why == nullptr
                                               ? std::string("evicted")
                                               : "evicted by " + why->by + ": " + why->text +
                                                     "; it may come back once that name is allowed again"};
}

// AHEAD 5. Until the view is stored, a founder may still find in a tail what this removal denies.
const removal* leaving::final_removal() const {
  return my_.is_view_unstored() ? nullptr : my_.views.committed->find_removal(my_.self);
}

// A member that has just left learns it from those that stay, and then closes its links. Until then the
// leader neither proposes the next view nor leaves.
bool leaving::is_awaited_by_leaver() const {
  if (my_.now >= my_.views.committed_since + my_.settings.suspect_timeout) return false;
  const auto is_waiting = [&](const member& m) {
    const peer* p = my_.find_seated(m.seat);
    return p != nullptr && p->is_up;
  };
  const view& v = *my_.views.committed;
  return std::ranges::any_of(v.left, is_waiting) || std::ranges::any_of(v.evicted, is_waiting);
}

// A removed member still votes for the old view until the others can do without it. That is so when enough
// members of the new view, or all that are not proven dead, know that it is committed. It is also so when
// there is a view two numbers further on: the one between was committed by a quorum of this one, and tells
// each member that holds it that this one was committed.
bool leaving::is_released() const {
  for (const auto& [process, p] : my_.peers) {
    if (p.history == my_.history.id && p.view_number >= my_.views.committed->number + 2) return true;
  }
  std::vector<seat_id> knowing;
  if (my_.disk.commits_upto >= my_.views.committed_at) knowing.push_back(my_.self);
  for (const member& m : my_.views.committed->members) {
    const holding* h = my_.find_holding(m.seat);
    if (h != nullptr && h->committed >= my_.views.committed_at) knowing.push_back(m.seat);
  }
  return is_quorum(*my_.views.committed, knowing, my_.dead);
}

// The others would be observers or arbitrators only, and they have no quorum without me. Then I need no view
// to leave, like the last member of all (PROTOCOL 10). In a durable group their quorum is of no use to them
// (DURABLE 4).
bool leaving::is_last_with_data() const {
  std::vector<seat_id> others;
  for (const member& m : my_.views.newest->members) {
    if (m.seat == my_.self) continue;
    if (!m.arbitrator && m.weight_wanted > 0) return false;
    others.push_back(m.seat);
  }
  return my_.views.newest->keepers.is_binding() || !is_quorum(*my_.views.newest, others, {});
}

}  // namespace hauberk::replica
