// Held and committed (PROTOCOL 2, 4).
#include "replica/ordering/commits.hpp"

#include <algorithm>
#include <utility>

#include "base/limits.hpp"
#include "replica/lookup.hpp"
#include "replica/write_ahead.hpp"

namespace hauberk::replica {

bool commits::handle(const peer& from, const held& m) {
  const seat_id seat{from.process, from.seat};
  if (m.committed > m.upto || m.stable > m.committed ||
      (my_.is_leader() && m.epoch == my_.epoch() && m.upto > my_.log.end())) {
    out_.refuse(from.process, "holds position " + std::to_string(m.upto) + " and knows " +
                                  std::to_string(m.committed) + " committed; the log ends at " +
                                  std::to_string(my_.log.end()));
    return false;
  }
  heard_committed_ = std::max(heard_committed_, m.committed);
  if (my_.history.holdings.size() >= base::limits::seats_max && !my_.is_in_newest(seat)) return false;
  holding& h = history_.holdings[seat];
  if (m.epoch > h.epoch) h = {m.epoch, 0, h.committed};
  if (m.epoch == h.epoch) h.upto = std::max(h.upto, m.upto);
  h.committed = std::max(h.committed, m.committed);
  // From somebody who is in no view that I know it would be hearsay; should one come that he is in, it
  // counts.
  if (m.epoch <= my_.matched() && my_.is_in_current_views(seat)) {
    log_.commit_upto(m.committed);
    history_.stable_heard = std::max(history_.stable_heard, m.stable);
  }
  if (my_.is_leader() && my_.now >= h.marked_at + my_.settings.suspect_timeout / 4) {
    h.earlier = h.marked_at == time_point{} ? h.upto : h.marked;
    h.marked = h.upto;
    h.marked_at = my_.now;
  }
  return true;
}

void commits::note_ordered(const peer& leader, position_t upto) {
  holding& h = history_.holdings[{leader.process, leader.seat}];
  if (h.epoch < my_.epoch()) h = {my_.epoch(), 0, h.committed};
  // A leader holds what it orders; unless it has gone on to another epoch, and may have cut it.
  if (h.epoch == my_.epoch()) h.upto = std::max(h.upto, upto);
}

void commits::note_matched() {
  announce_again();
  for (const auto& [seat, h] : my_.history.holdings) {
    if (h.epoch <= my_.matched() && my_.is_in_current_views(seat)) log_.commit_upto(h.committed);
  }
}

// Passes every entry whose payload is here, also during an election: a member that has voted has already cut
// its log to what counted.
void commits::advance_held() {
  if (my_.is_joiner()) return;
  while (my_.progress.held() < my_.log.end()) {
    const position_t at = my_.progress.held() + 1;
    const entry& e = my_.log.at(at);
    if (e.what == kind::message) {
      if (!log_.take_payload(at)) break;
    } else if (e.what == kind::view) {
      if (hold_gate(at) > my_.now) break;
      recorder_.hold_view(at);
    }
    log_.hold_upto(at);
    if (my_.log.epoch_at(at) > recorder_.known().epoch) recorder_.keep_epoch(at);
  }
}

// Only an entry of the current epoch commits by count. Older entries commit with it.
void commits::count() {
  const bool is_founding =
      my_.history.founded_at > my_.progress.applied();  // nobody before that view has a say in it
  const view_ptr in_force = is_founding ? nullptr : my_.committed_view(), pending = my_.pending_view();
  // A joiner knows no view before the one that admits it. So it cannot judge, and has to be told.
  if (in_force || (pending && (is_founding || pending->number == 1))) {
    position_t upto = my_.progress.held();
    if (in_force) upto = std::min(upto, agreed(*in_force));
    if (pending) upto = std::min(upto, agreed(*pending));
    if (!my_.views.newest->keepers.is_on()) upto = std::min(upto, my_.held_by_holders());
    if (upto > my_.progress.commit_known() && my_.log.epoch_at(upto) == my_.matched()) log_.commit_upto(upto);
  }
}

// What my application brought is committed, but I do not know who else has it.
held commits::holding_now() const {
  const bool is_stable_known = my_.progress.stable() > my_.progress.brought();
  const position_t upto = my_.vouched(),
                   committed = std::min({upto, my_.progress.applied(), my_.disk.commits_upto});
  return {my_.matched(), upto, committed, is_stable_known ? std::min(committed, my_.progress.stable()) : 0};
}

// Members that wait for it are told at once, or with their batch. All others are told with my next beat,
// while a view is pending, or when much was committed since. If all were told at once, n members would send
// n² messages about each broadcast.
void commits::announce_held(batching& batches, bool awaits_sync) {
  if (!my_.in_history() || my_.is_joiner() || my_.matched() == 0) return;
  const bool is_turn = std::exchange(said_.is_turn, false);
  const held now = holding_now();
  if (now == said_.to_all) return;
  constexpr std::uint64_t unsaid_part = 32;  // of a window: more is not committed before everybody is told
  const bool is_for_all = is_turn || now.epoch != said_.to_all.epoch || !my_.views.newest ||
                          my_.views.newest_at > said_.to_all.committed ||
                          said_.bytes > my_.settings.window_bytes / unsaid_part;
  if (is_for_all) {
    said_ = {now, now};
    return out_.send_to_all(now);
  }
  // The other files write only so far beyond what their members know to be committed.
  if (awaits_sync && now.upto <= said_.to_some.upto + tail_entries_max / 2) return;
  std::vector<uuid> to;
  for (const member& m : my_.views.newest->members) {
    const peer* p = m.seat == my_.self ? nullptr : my_.find_peer(m.seat.process);
    if (p == nullptr || !my_.is_reachable(*p)) continue;
    bool& is_owed = is_owed_[*p];
    if (!is_owed && !waits_for(*p, m, now)) continue;
    is_owed = batches.defer_commit(*p);
    if (!is_owed) to.push_back(p->process);
  }
  said_.to_some = now;
  if (!to.empty()) out_.send_many(std::move(to), now, 0);
}

// A view that removes a member without its consent is held only when my echoes no longer let that member
// believe that it is primary (PROTOCOL 4).
time_point commits::hold_gate(position_t at) const {
  time_point gate{};
  if (my_.log.at(at).what != kind::view) return gate;
  const view& next = *my_.log.view_at(at);
  if (next.history != my_.history.id) return gate;  // decided long ago, and that seat may be heard again
  for (const member& m : next.lost) {
    if (!contains(next.dead, m.seat)) gate = std::max(gate, my_.removal_gate(m.seat));
  }
  return gate;
}

// What was heard about the old history does not apply to the new one: the others may have committed and held
// more than both share.
void commits::enter_history(const uuid& id, position_t founded_at) {
  log_.forget_commits_beyond_held();
  history_ = {id, founded_at};
}

// The highest position that a quorum of `v` holds in the epoch that I am matched with.
position_t commits::agreed(const view& v) const {
  const auto held_by = [&](const member& m) {
    return m.seat == my_.self ? my_.vouched() : my_.held_in(my_.matched(), m.seat);
  };
  return reached_by_quorum(v, my_.epoch_dead, held_by);
}

std::optional<position_t> commits::apply_until_view() {
  while (my_.progress.applied() < my_.committed()) {
    const position_t at = log_.apply_next();
    const entry& e = my_.log.at(at);
    said_.bytes += my_.log.bytes_at(at);
    if (e.what == kind::view) return at;
    if (e.what == kind::message && my_.senders[e.sender].seat == my_.self)
      outbox_.note_committed(e.sequence, e.payload.size());
  }
  return std::nullopt;
}

// The leader has to know what each member holds. So does a member that lacks a link to a sender, to fetch
// payloads here. An order says that the leader holds it, so a member that makes a quorum with the leader
// needs no other message. The others learn from the leader what is committed. For its own broadcasts a member
// learns it from all that hold them, which saves one hop. Read leases add members whose word is needed.
bool commits::waits_for(const peer& p, const member& m, const held& now) const {
  const bool is_more_held = now.upto > said_.to_some.upto;
  if (m.seat.process == my_.leader()) return is_more_held;
  if (p.lacks_a_link && is_more_held) return true;
  if (is_more_held && std::ranges::count(my_.holders.seats, my_.self) != 0) {
    const sender* s = my_.senders.find(m.seat);
    if (s != nullptr && s->ordered_at > said_.to_some.upto) return true;
  }
  const bool lacks_holders = my_.holders.named_upto > said_.to_some.committed && !my_.progress.is_durable();
  const member* leading = my_.views.newest->find_process(my_.leader());
  if (!lacks_holders && leading != nullptr &&
      2U * (leading->weight + m.weight) > my_.views.newest->total_weight())
    return false;
  if (my_.is_leader()) return now.committed > said_.to_some.committed;
  const sender* s = my_.senders.find(m.seat);
  return is_more_held && s != nullptr && s->ordered_at > now.committed;
}

}  // namespace hauberk::replica
