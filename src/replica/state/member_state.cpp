#include "replica/state/member_state.hpp"

#include <algorithm>

#include "replica/lookup.hpp"

namespace hauberk::replica {

bool member_state::is_in_newest(const seat_id& whose) const {
  return views.newest && views.newest->find(whose) != nullptr;
}

bool member_state::is_in_current_views(const seat_id& whose) const {
  return is_in_newest(whose) || (views.committed && views.committed->find(whose) != nullptr);
}

const member* member_state::find_member(const uuid& process) const {
  const member* found = views.newest ? views.newest->find_process(process) : nullptr;
  return found == nullptr && views.committed ? views.committed->find_process(process) : found;
}

bool member_state::is_parting(const view& v, const seat_id& whose) {
  return contains(v.left, whose, &member::seat) || contains(v.evicted, whose, &member::seat);
}

view_ptr member_state::committed_view() const {
  const auto next = log.views().upper_bound(committed());
  if (next == log.views().begin() || std::prev(next)->first <= views.committed_at) return views.committed;
  return std::prev(next)->second;
}

view_ptr member_state::decided_view() const {
  if (views.newest_at <= progress.commit_known()) return views.newest;
  const auto at = log.views().find(views.newest_at);
  return at == log.views().end() || at == log.views().begin() ? views.committed : std::prev(at)->second;
}

view_ptr member_state::pending_view() const {
  const auto at = log.views().upper_bound(committed());
  return at == log.views().end() || at->first > progress.held() ? nullptr : at->second;
}

bool member_state::wins(const std::vector<seat_id>& who, const std::vector<seat_id>& proven_dead) const {
  const view_ptr in_force = committed_view(), pending = pending_view();
  if (!in_force || !is_quorum(*in_force, who, proven_dead)) return false;
  return !pending || is_quorum(*pending, who, proven_dead);
}

// Its own working links, as its beats tell, make a quorum.
bool member_state::is_linked_with_quorum(const member& m) const {
  std::vector<seat_id> near{m.seat};
  const peer* from = find_peer(m.seat.process);
  for (const view_ptr& v : {views.committed, views.newest}) {
    for (const member& other : v->members) {
      const peer* to = find_peer(other.seat.process);
      const bool is_near = m.seat == self ? to != nullptr && is_direct(*to)
                                          : from != nullptr && contains(from->links, other.seat.process);
      if (is_near && !contains(near, other.seat)) near.push_back(other.seat);
    }
  }
  return wins(near, epoch_dead);
}

// An arbitrator begins with the view that admits it, and has that on file before it votes. If that view has
// left the window before the arbitrator fetched it, the leader makes another one with the same members.
bool member_state::lacks_its_view(const member& m) const {
  return m.arbitrator && m.catching_up && views.newest_at < log.start() && !history.holdings.contains(m.seat);
}

const peer* member_state::find_seated(const seat_id& whose) const {
  const peer* p = find_peer(whose.process);
  return p != nullptr && p->seat == whose.number ? p : nullptr;
}

bool member_state::is_leader_in_reach() const {
  const peer* p = leader().is_nil() ? nullptr : find_peer(leader());
  return p != nullptr && is_reachable(*p);
}

const std::string& member_state::name_of(const seat_id& whose) const {
  static const std::string stranger = "a stranger";
  if (views.newest) {
    if (const member* m = views.newest->find(whose)) return m->name;
  }
  const peer* p = find_peer(whose.process);
  return p == nullptr ? stranger : p->name;
}

bool member_state::is_suspected(const seat_id& whose) const {
  if (whose == self) return false;
  const peer* p = find_seated(whose);
  return p == nullptr || is_silent(*p, settings.suspect_timeout) || (p->is_refused && !p->is_up) ||
         contains(dead, whose);
}

bool member_state::is_silent(const seat_id& whose, duration span) const {
  if (whose == self) return false;
  const peer* p = find_seated(whose);
  return p == nullptr || is_silent(*p, span);
}

bool member_state::is_silent(const peer& p, duration span) const { return now - p.alive_at >= span; }

bool member_state::is_proven_dead(const seat_id& whose) const {
  return contains(dead, whose) || contains(epoch_dead, whose);
}

std::vector<seat_id> member_state::live_seats() const {
  std::vector<seat_id> seats;
  for (const view_ptr& v : {views.committed, views.newest}) {
    if (!v) continue;
    for (const member& m : v->members) {
      if (!is_suspected(m.seat) && !contains(seats, m.seat)) seats.push_back(m.seat);
    }
  }
  return seats;
}

// A leader that has entered a later epoch no longer leads this one.
bool member_state::is_led_by_live() const {
  const member* led_by = views.newest && !leader().is_nil() ? views.newest->find_process(leader()) : nullptr;
  if (led_by == nullptr || is_suspected(led_by->seat)) return false;
  const peer* p = find_peer(leader());
  return p == nullptr || p->echo_epoch <= epoch();
}

time_point member_state::removal_gate(const seat_id& whose) const {
  const peer* p = find_seated(whose);
  if (is_proven_dead(whose) || p == nullptr || p->last_counted_beat_at == time_point{}) return time_point{};
  return p->last_counted_beat_at + settings.lease_max();
}

// Every lease from a view with other members or weights must have run out, whoever granted it. The steps of a
// policy repeat both, so they delay no removal.
time_point member_state::proposal_gate(const seat_id& whose) const {
  return std::max(removal_gate(whose), views.shown_since + settings.lease_max());
}

// A link whose beats do not come back for this long is replaced by a way over a third member. It is tried
// again with every beat. Beats and echoes wait for the next turn at each end, hence several periods.
duration member_state::stale_after() const {
  return std::min(4 * settings.keepalive_period, settings.suspect_timeout * 3 / 5);
}

// Members that I know of, and those that were just removed and must learn that.
std::vector<uuid> member_state::relayable() const {
  std::vector<uuid> who;
  for (const view_ptr& v : {views.newest, views.committed}) {
    if (!v) continue;
    for (const auto* some : {&v->members, &v->left, &v->evicted}) {
      for (const member& m : *some) {
        if (m.seat.process != identity.process && !contains(who, m.seat.process))
          who.push_back(m.seat.process);
      }
    }
  }
  return who;
}

const holding* member_state::find_holding(const seat_id& whose) const {
  const auto at = history.holdings.find(whose);
  return at == history.holdings.end() ? nullptr : &at->second;
}

// If it held this in another epoch than mine, it may have had to cut what was not committed.
position_t member_state::surely_held(const holding& h) const {
  return h.epoch == matched() ? h.upto : std::min(h.upto, h.committed);
}

position_t member_state::held_by_holders() const {
  position_t least = std::numeric_limits<position_t>::max();
  for (const seat_id& holder : holders.seats) {
    if (holder != self) least = std::min(least, held_in(matched(), holder));
  }
  return least;
}

position_t member_state::held_in(epoch_t which, const seat_id& whose) const {
  const holding* h = find_holding(whose);
  return h != nullptr && h->epoch == which ? h->upto : 0;
}

// A payload larger than a window would push itself out, and others who wait for nobody: what is counted is
// what stands beside it.
std::uint64_t member_state::large_pinned() const { return log.large_from(retired + 1); }

std::uint64_t member_state::pooled_bytes() const {
  std::uint64_t bytes = 0;
  for (const sender& s : senders) bytes += s.received.footprint();
  return bytes;
}

}  // namespace hauberk::replica
