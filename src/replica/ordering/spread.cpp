// FIFO per link. What travels is decided by one cursor per peer into my unresolved broadcasts, so a silent
// peer costs no copies; peers whose cursors agree share one frame.
#include "replica/ordering/spread.hpp"

#include <algorithm>
#include <utility>

#include "base/limits.hpp"

namespace hauberk::replica {

void spread::handle(const peer& from, const data& m, bool is_relayed) {
  const seat_id seat{from.process, from.seat};
  if (m.first == 0 || m.payloads.empty() ||
      (my_.views.newest && my_.views.newest->find_removal(seat) != nullptr))
    return;
  if (!is_allowed(from, m)) return;
  if (my_.senders.count() >= base::limits::seats_max && !my_.is_in_newest(seat)) return;
  sender& s = senders_.of(seat);
  s.brought_at = my_.now;
  batching_.note_active(from);
  const sequence_t next = s.received.have() + 1;
  // The answer to an ask begins at the place that this member has named.
  const bool goes_on = m.first < next || (m.first == next && m.offset <= s.received.partial());
  if (goes_on && !is_relayed && std::exchange(s.is_answer_due, false)) s.is_gapped = false;
  // A leader orders without holes, so it takes nothing from behind one: what fills it goes on from what is
  // here, a begun payload included.
  if (my_.is_leader() && m.first > next) {
    s.is_gapped = s.is_gapped || !is_relayed;
    return;
  }
  if (is_full_for(s, m)) {
    s.is_gapped = true;  // what is dropped here is asked for again, or fetched, when there is room
    return;
  }
  const pool::verdict verdict = put(from, s, m);
  if (verdict == pool::verdict::gap) s.is_gapped = true;
  if (is_relayed) s.is_receipt_due = true;
}

// Its sender cannot go back for this member, so what is dropped here is fetched.
void spread::handle_forwarded(const peer& forwarder, const data& m) {
  if (m.first == 0 || m.payloads.empty() || !is_allowed(forwarder, m)) return;
  const peer* origin = my_.find_peer(m.origin.process);
  if (origin == nullptr || forwarding_.forwarder_of(*origin) != forwarder.process || my_.is_leader() ||
      !my_.is_in_newest(m.origin))
    return;
  sender& s = senders_.of(m.origin);
  if (!is_full_for(s, m) && put(forwarder, s, m) != pool::verdict::gap) s.brought_at = my_.now;
}

bool spread::is_allowed(const peer& from, const data& m) {
  const std::uint64_t last_bytes = m.total != 0 ? m.total : m.payloads.back().size();
  if (last_bytes <= my_.settings.payload_bytes_max && (m.total == 0 || m.offset < m.total)) return true;
  out_.refuse(from.process, "a payload of " + std::to_string(last_bytes) + " bytes (allowed: " +
                                std::to_string(my_.settings.payload_bytes_max) + ", repl.max_ws_size)");
  return false;
}

pool::verdict spread::put(const peer& from, sender& s, const data& m) {
  auto verdict = pool::verdict::taken;
  if (m.total != 0) {
    verdict = s.received.put_chunk(m.first, m.total, m.offset, m.payloads.front());
    if (base::buffer done = s.received.take_finished(); !done.empty())
      out_.emit(page_out{std::move(done), m.total, from.process});
    if (verdict == pool::verdict::no_memory)
      out_.refuse(from.process, "no memory for a payload of " + std::to_string(m.total) + " bytes");
  } else {
    sequence_t sequence = m.first;
    base::sharer shares;
    for (const base::buffer& payload : m.payloads) {
      verdict = s.received.put(sequence++, shares.copy(payload));
      if (verdict == pool::verdict::gap) break;
    }
  }
  return verdict;
}

void spread::take(std::vector<base::buffer> payloads) {
  pool& own = senders_.of(my_.self).received;
  base::sharer shares;
  for (base::buffer& payload : payloads) {
    const sequence_t sequence = outbox_.end();
    outbox_.add(shares.copy(payload));
    own.put(sequence, std::move(payload));
  }
}

// Our own link has its own place to go on from. What is on its way there arrives: sent again with every word
// about something else, it would fill a slow link for ever.
void spread::handle(const peer& from, const resume& m, bool is_relayed) {
  cursor& its = cursors_[from];
  if (is_relayed || (!m.asks_payloads && its.next != 0)) return;
  its = {std::max(m.of == my_.self ? m.have + 1 : 1, outbox_.first()), 0};
  milestones_[from] = {};
  if (m.of != my_.self) return;
  if (its.next == m.have + 1 && outbox_.keeps(its.next)) {
    const std::uint64_t bytes = outbox_.payload_of(its.next).size();
    if (bytes > my_.frame_bytes_for(from, my_.settings.chunk_bytes) && m.partial < bytes)
      its.offset = m.partial;
  }
  const auto begun = outbox_.begun().find(m.have + 1);
  if (m.partial != 0 && begun != outbox_.begun().end() && m.partial < begun->second.size())
    its = {begun->first, m.partial};
}

// A member goes on where it was.
void spread::note_link_down(const peer& p) {
  cursors_[p].next = 0;
  if (p.seat == 0 || my_.is_in_newest({p.process, p.seat})) return;
  if (sender* known = senders_.find({p.process, p.seat})) known->received.drop_partial();
}

bool spread::takes_data(const peer& p) const {
  return p.is_up && cursors_[p].next != 0 && p.history == my_.history.id &&
         my_.is_in_newest({p.process, p.seat});
}

void spread::send_resume(const peer& to, asks what) {
  resume m;
  m.asks_payloads = what == asks::payloads;
  m.history = my_.spoken_history();
  m.epoch = my_.epoch();
  if (to.seat != 0) {
    m.of = {to.process, to.seat};
    if (sender* s = senders_.find(m.of)) {
      m.have = s->received.have();
      m.partial = s->received.partial();
      // Over a middle it does not move our own link's place, and nothing is relayed any more once that link
      // works: what was dropped here is then to be asked for again.
      if (m.asks_payloads && !to.via.is_nil()) s->is_gapped = true;
    }
  }
  if (what == asks::order && my_.follows(to.process)) m.next = my_.log.end() + 1;
  out_.send_to(to.process, m);
}

void spread::pump(bool is_draining) {
  if ((outbox_.first() == outbox_.end() && outbox_.begun().empty()) || !my_.is_member()) return;
  // What cannot be ordered before the next view would only stand in its way.
  const sequence_t end = is_draining ? my_.senders.ordered(my_.self) + 1 : outbox_.end();
  while (true) {
    std::vector<const peer*> group;
    for (const auto& [process, p] : my_.peers) {
      if (is_forwarded_to(p)) continue;
      cursor& its = cursors_[p];
      if (its.next >= end || batching_.is_deferred(p) || !out_.has_credit(p) || !takes_data(p)) continue;
      const bool is_begun = its.offset != 0 && outbox_.begun().contains(its.next);
      if (its.next < outbox_.first() && !is_begun) {  // committed long ago: it must fetch
        its = {outbox_.first(), 0};
        if (its.next >= end) continue;
      }
      if (!group.empty() && its > cursors_[*group[0]]) continue;
      if (!group.empty() && its < cursors_[*group[0]]) group.clear();
      group.push_back(&p);
    }
    if (group.empty()) break;
    pump_to(group);
  }
  release_sent();
}

void spread::send_receipts() {
  for (sender& s : senders_) {
    if (!std::exchange(s.is_receipt_due, false)) continue;
    const peer* p = my_.find_seated(s.seat);
    if (p != nullptr && my_.is_reachable(*p)) send_resume(*p, asks::nothing);
  }
}

void spread::close_holes() {
  for (sender& s : senders_) {
    const sequence_t next = s.ordered + 1;
    const bool has_hole = s.received.have() + 1 < next || (!s.received.empty() && s.received.first() > next);
    s.is_gapped = s.is_gapped || has_hole || s.received.begun_now() > s.received.have() + 1;
    if (has_hole) s.received.restart(next);
    if (s.received.begun_now() > s.received.have() + 1) s.received.drop_partial();
  }
}

void spread::close_hole(std::uint32_t index) {
  sender& s = senders_[index];
  if (s.seat == my_.self || s.received.empty() || s.received.first() <= s.ordered + 1) return;
  s.received.restart(s.ordered + 1);
  s.is_gapped = true;
}

void spread::ask_again() {
  for (sender& s : senders_) {
    // Behind a hole more of the same kind is still on its way, and says nothing new until the answer is here.
    const duration apart = s.is_answer_due ? my_.settings.suspect_timeout : my_.settings.keepalive_period;
    if (!s.is_gapped || my_.now < s.asked_at + apart) continue;
    const peer* p = my_.find_seated(s.seat);
    if (p == nullptr || !my_.is_reachable(*p)) continue;
    const std::uint64_t waiting = s.received.footprint() - s.received.begun_bytes();
    const bool has_room = my_.is_leader()
                              ? waiting <= my_.settings.window_bytes && has_room_for(s, s.received.have() + 1)
                              : s.received.empty() && my_.progress.backlog_bytes() + my_.pooled_bytes() <
                                                          my_.settings.window_bytes / 2;
    if (!has_room) continue;
    s.is_gapped = false;
    s.is_answer_due = p->via.is_nil();  // over a third member the sender does not go back
    s.asked_at = my_.now;
    send_resume(*p, asks::payloads);
  }
}

// The chunks of a large broadcast of mine are on their way to a quorum, all of them; or to everybody whom my
// links reach, and the others will fetch it.
bool spread::is_spread(sequence_t mine) const {
  if (!outbox_.keeps(mine) || outbox_.payload_of(mine).size() <= my_.settings.chunk_bytes) return true;
  std::vector<seat_id> who{my_.self};
  bool is_under_way = false;
  for (const auto& [process, p] : my_.peers) {
    if (!takes_data(p)) continue;
    if (is_forwarded_to(p)) {
      const peer* forwarder = my_.find_peer(forwarding_.forwarder_to(p));
      if (forwarder != nullptr && cursors_[*forwarder].next > mine) who.push_back({process, p.seat});
      continue;
    }
    if (cursors_[p].next > mine) who.push_back({process, p.seat});
    // Who is reached over a middle gets nothing over our own link: it fetches.
    const bool is_on_its_way = cursors_[p].next <= mine && p.via.is_nil();
    is_under_way = is_under_way || is_on_its_way;
  }
  return !is_under_way || is_quorum(*my_.views.newest, who, my_.epoch_dead);
}

void spread::pump_to(const std::vector<const peer*>& group) {
  cursor behind = cursors_[*group[0]];
  const peer& farthest = **std::ranges::max_element(group, {}, [&](const peer* p) { return my_.is_far(*p); });
  data m =
      outbox_.make_data(behind.next, behind.offset, my_.frame_bytes_for(farthest, my_.settings.chunk_bytes),
                        my_.frame_bytes_for(farthest, my_.settings.run_bytes));
  const std::uint64_t bytes = frame_overhead_bytes + m.bytes();
  std::vector<uuid> to;
  for (const peer* p : group) {
    cursors_[*p] = behind;
    out_.use_credit(*p, bytes);
    to.push_back(p->process);
  }
  out_.send_many(std::move(to), std::move(m), bytes);
}

// A leader orders what it gets, so there each member may have a window of its own waiting; what others bring,
// who may become members, gets an eighth of one between them. Beside the window there is room for one payload
// that arrives in chunks, the one of which most is here already: so an oversized one passes, alone, and small
// ones pass beside it (PROTOCOL 15). At the leader it keeps that room until it is ordered.
bool spread::is_full_for(const sender& s, const data& m) const {
  if (!my_.is_in_newest(s.seat)) {
    std::uint64_t bytes = m.total + m.payloads.size() * sizeof(base::buffer) + m.bytes();
    for (const sender& one : my_.senders) bytes += my_.is_in_newest(one.seat) ? 0 : one.received.footprint();
    if (bytes > my_.settings.window_bytes / 8) return true;
  }
  // Sent again, now as a whole, it takes the place of what came in chunks.
  if (m.total == 0 && s.received.begun(m.first) > 0) return false;
  if (my_.is_leader() && m.total == 0) return s.received.footprint() > my_.settings.window_bytes;
  return !has_room_for(s, m.first);
}

bool spread::has_room_for(const sender& s, sequence_t next) const {
  std::uint64_t most = 0;
  for (const sender& one : my_.senders) {
    most = std::max(most, one.received.begun_bytes());
    const std::uint64_t waiting = my_.is_leader() ? one.received.next_bytes(one.ordered + 1) : 0;
    if (waiting > my_.settings.window_bytes && one.seat != my_.self && my_.is_in_newest(one.seat))
      most = std::max(most, waiting);
  }
  if (s.received.begun(next) > 0 && s.received.begun_bytes() == most) return true;
  const std::uint64_t lag = my_.is_leader() ? 0 : my_.progress.backlog_bytes();
  return lag + my_.pooled_bytes() - most <= my_.settings.window_bytes;
}

// A broadcast is kept for its receivers until it is committed and they have it, or the space runs out:
// what is committed can be fetched from others. Whoever has begun with a large one gets the rest of it here.
void spread::release_sent() {
  outbox_.release_begun([&](sequence_t mine) { return !is_midway(mine); });
  if (outbox_.first() >= outbox_.first_uncommitted()) return;
  sequence_t wanted = outbox_.first_uncommitted();
  for (const auto& [process, p] : my_.peers) {
    if (is_forwarded_to(p) && takes_data(p)) follow_holding(p);
    if (takes_data(p)) wanted = std::min(wanted, cursors_[p].next);
  }
  const sequence_t owed = first_owed_afar();
  base::sharer shares;
  while (outbox_.first() < std::min(outbox_.end(), outbox_.first_uncommitted())) {
    const bool is_wanted = outbox_.first() >= wanted;
    if (is_wanted && outbox_.bytes() <= my_.settings.window_bytes / 4) break;
    if (outbox_.first() >= owed &&
        outbox_.bytes() <= my_.settings.window_bytes / 2 * 3 + outbox_.in_flight_bytes())
      break;
    shares.drop(outbox_.release_first(is_wanted && is_midway(outbox_.first())));
  }
}

// The log keeps the same buffers for a member with weight. Fetched beside newer ones, some would cross twice.
sequence_t spread::first_owed_afar() const {
  sequence_t first = outbox_.end();
  for (const auto& [process, p] : my_.peers) {
    if (my_.is_far(p) && takes_data(p) && my_.views.newest->find({process, p.seat})->weight != 0)
      first = std::min(first, cursors_[p].next);
  }
  return first;
}

// A member with a forwarder may turn to me at any time. So its cursor passes only what it holds.
void spread::follow_holding(const peer& p) {
  milestone& awaited = milestones_[p];
  if (my_.held_here({p.process, p.seat}) < awaited.at) return;
  cursors_[p] = std::max(cursors_[p], cursor{awaited.next, 0});
  awaited = {my_.progress.applied(), outbox_.first_uncommitted()};
}

// Some link has got a part of it.
bool spread::is_midway(sequence_t mine) const {
  return std::ranges::any_of(my_.peers, [&](const auto& each) {
    const cursor& its = cursors_[each.second];
    return its.next == mine && its.offset != 0 && takes_data(each.second);
  });
}

}  // namespace hauberk::replica
