// A member that leaves stays until the others can do without it. When all leave, the leader is the last.
#include "replica/membership/leaving.hpp"

#include <algorithm>

#include "replica/delivery/tickets.hpp"
#include "replica/leadership/placement.hpp"
#include "replica/liveness/primacy.hpp"
#include "replica/membership/evictions.hpp"
#include "replica/membership/seats.hpp"
#include "replica/recovery/reforming.hpp"

namespace hauberk::replica {

void leaving::handle(peer& from, const leave& m) {
  const seat_id seat{from.process, from.seat};
  if (my_.is_in_newest(seat)) my_.leavers[seat] = m.last;
}

void leaving::begin() {
  if (my_.is_leaving || my_.is_gone()) return;
  my_.is_leaving = true;
  if (my_.role == role::joiner || my_.role == role::idle)
    seats_.farewell(errc::ok, "left before being admitted");
}

void leaving::consider() {
  if (my_.seat.is_removed && is_released()) {
    const removal* mine = my_.views.committed->find_removal(my_.self);
    return seats_.leave_old(mine == nullptr ? 0 : mine->last, mine != nullptr);
  }
  evictions_.take_back_consent();
  if (my_.seat.is_evicted) {
    if (my_.progress.delivered == my_.progress.applied && (my_.seat.is_let_go || is_released()))
      evictions_.part();
    return;
  }
  if (!my_.is_leaving || !my_.in_history() || my_.is_gone() || my_.role == role::joiner || !my_.views.newest)
    return;
  const bool is_delivered = my_.progress.delivered == my_.progress.applied;
  if (my_.seat.has_left) {
    if (is_delivered && (my_.seat.is_let_go || is_released())) seats_.farewell(errc::ok, "left the group");
    return;
  }
  if (my_.role == role::leader) {
    if (is_last_with_data()) {
      const bool is_done = is_delivered && my_.progress.applied == my_.log.end() && my_.seat.in_flight() == 0;
      if (reforming_.is_holding_back()) return;  // who promised to follow counts on what this founder holds
      if (is_done && !is_awaited_by_leaver()) seats_.farewell(errc::ok, "left the group");
      return;
    }
    if (is_handing_over() && my_.now >= my_.lead->handed_over_at + my_.settings.suspect_timeout) hand_over();
  } else if (is_last_with_data() && my_.seat.has_consented) {  // an arbitrator leads
    if (is_delivered && my_.progress.applied == my_.log.end() && my_.seat.in_flight() == 0)
      seats_.farewell(errc::ok, "left the group");
  } else if (!my_.leader.is_nil() && my_.now >= asked_at_ + my_.settings.repeat_after()) {
    asked_at_ = my_.now;
    my_.seat.has_consented = true;
    my_.seat.consented_in = my_.epoch;
    primacy_.judge();
    out_.send_to(my_.leader, leave{tickets_.newest()});
  }
}

bool leaving::is_handing_over() const {
  if (my_.role == role::leader && !my_.lead->heir.is_nil()) return true;
  // When all leave, the leader is the last (PROTOCOL 10). A member that has no weight yet or is suspected
  // cannot lead, so the leader goes on until a view has changed that.
  const auto is_heir = [&](const member& m) {
    const bool is_fit = m.weight > 0 && !my_.is_suspected(m.seat);
    return m.seat != my_.self && !my_.leavers.contains(m.seat) && is_fit && is_eligible(m);
  };
  return my_.is_leaving && my_.role == role::leader && !is_last_with_data() &&
         std::any_of(my_.views.newest->members.begin(), my_.views.newest->members.end(), is_heir) &&
         my_.senders.find(my_.self)->received.empty();
}

// A member that has just left learns it from those that stay, and then closes its links. Until then the
// leader neither proposes the next view nor leaves.
bool leaving::is_awaited_by_leaver() const {
  if (my_.now >= my_.views.committed_since + my_.settings.suspect_timeout) return false;
  const auto is_waiting = [&](const member& m) {
    const auto p = my_.peers.find(m.seat.process);
    return p != my_.peers.end() && p->second.is_up && p->second.seat == m.seat.number;
  };
  const auto& v = *my_.views.committed;
  return std::any_of(v.left.begin(), v.left.end(), is_waiting) ||
         std::any_of(v.evicted.begin(), v.evicted.end(), is_waiting);
}

// A removed member still votes for the old view until the others can do without it. That is so when enough
// members of the new view, or all that are not proven dead, know that it is committed. It is also so when
// there is a view two numbers further on: the one between was committed by a quorum of this one, and tells
// each member that holds it that this one was committed.
bool leaving::is_released() const {
  for (const auto& [process, p] : my_.peers) {
    if (p.history == my_.history && p.view_number >= my_.views.committed->number + 2) return true;
  }
  std::vector<seat_id> knowing;
  if (my_.recorded_commits >= my_.views.committed_at) knowing.push_back(my_.self);
  for (const member& m : my_.views.committed->members) {
    const auto h = my_.holdings.find(m.seat);
    if (h != my_.holdings.end() && h->second.committed >= my_.views.committed_at) knowing.push_back(m.seat);
  }
  return is_quorum(*my_.views.committed, knowing, my_.dead);
}

// An arbitrator takes over from a leader that leaves only if no member with data will: one that catches up
// needs a leader that has what it lacks. A member with a slow disk would not stand either. So the leader goes
// on until some member can.
bool leaving::is_eligible(const member& m) const {
  const auto p = my_.peers.find(m.seat.process);
  if (p != my_.peers.end() && p->second.is_disk_slow) return false;
  const auto will_count = [&](const member& other) {
    return other.seat != my_.self && !other.arbitrator && other.weight_wanted > 0 &&
           !my_.leavers.contains(other.seat) && !my_.is_suspected(other.seat);
  };
  const auto& all = my_.views.newest->members;
  return !m.arbitrator || std::none_of(all.begin(), all.end(), will_count);
}

// The others would be observers or arbitrators only, and they have no quorum without me. Then I need no view
// to leave, like the last member of all (PROTOCOL 10).
bool leaving::is_last_with_data() const {
  std::vector<seat_id> others;
  for (const member& m : my_.views.newest->members) {
    if (m.seat == my_.self) continue;
    if (!m.arbitrator && m.weight_wanted > 0) return false;
    others.push_back(m.seat);
  }
  return !is_quorum(*my_.views.newest, others, {});
}

// A leader that leaves asks a member that holds the whole log to take its place (PROTOCOL 17).
void leaving::hand_over() {
  const member* heir = nullptr;
  const auto alive_at = [&](const member& m) { return my_.peers.at(m.seat.process).alive_at; };
  for (const member& m : my_.views.newest->members) {
    const auto h = my_.holdings.find(m.seat);
    const bool is_fit = placement_.is_fit_to_lead(m) && is_eligible(m) && h != my_.holdings.end() &&
                        h->second.epoch == my_.epoch && h->second.upto == my_.log.end();
    if (is_fit && (heir == nullptr || alive_at(m) > alive_at(*heir))) heir = &m;  // one may have just frozen
  }
  if (heir == nullptr) return;
  my_.lead->handed_over_at = my_.now;
  my_.lead->has_offered = true;
  out_.send_to(heir->seat.process, handover{my_.epoch, my_.views.newest->number, my_.log.end()});
}

}  // namespace hauberk::replica
