// FIFO per link. What travels is decided by one cursor per peer into my unresolved broadcasts, so a silent
// peer costs no copies; peers whose cursors agree share one frame.
#include "replica/ordering/spread.hpp"

#include <algorithm>
#include <utility>

#include "base/limits.hpp"
#include "replica/delivery/flow.hpp"
#include "replica/leadership/election.hpp"
#include "replica/leadership/matching.hpp"
#include "replica/liveness/relaying.hpp"
#include "replica/ordering/commits.hpp"

namespace hauberk::replica {

void spread::handle(peer& from, const data& m) {
  const seat_id seat{from.process, from.seat};
  if (m.first == 0 || m.payloads.empty() ||
      (my_.views.newest && my_.views.newest->find_removal(seat) != nullptr))
    return;
  const std::uint64_t last_bytes = m.total != 0 ? m.total : m.payloads.back().size();
  if (last_bytes > my_.settings.payload_bytes_max || (m.total != 0 && m.offset >= m.total)) {
    return out_.refuse(from.process, "a payload of " + std::to_string(last_bytes) + " bytes (allowed: " +
                                         std::to_string(my_.settings.payload_bytes_max) +
                                         ", repl.max_ws_size)");
  }
  if (my_.senders.count() >= base::limits::seats_max && !my_.is_in_newest(seat)) return;
  sender& s = my_.senders.of(seat);
  s.brought_at = from.active_at = my_.now;
  const sequence_t next = s.received.have() + 1;
  // The answer to an ask begins at the place that this member has named.
  const bool goes_on = m.first < next || (m.first == next && m.offset <= s.received.partial());
  if (goes_on && !my_.is_relayed && std::exchange(s.is_answer_due, false)) s.is_gapped = false;
  // A leader orders without holes, so it takes nothing from behind one: what fills it goes on from what is
  // here, a begun payload included.
  if (my_.role == role::leader && m.first > next) {
    s.is_gapped = s.is_gapped || !my_.is_relayed;
    return;
  }
  if (is_full_for(s, m)) {
    s.is_gapped = true;  // what is dropped here is asked for again, or fetched, when there is room
    return;
  }
  auto verdict = pool::verdict::taken;
  if (m.total != 0) {
    verdict = s.received.put_chunk(m.first, m.total, m.offset, m.payloads.front());
    if (verdict == pool::verdict::no_memory)
      return out_.refuse(from.process, "no memory for a payload of " + std::to_string(m.total) + " bytes");
  } else {
    sequence_t sequence = m.first;
    base::sharer shares;
    for (const base::buffer& payload : m.payloads) {
      verdict = s.received.put(sequence++, shares.copy(payload));
      if (verdict == pool::verdict::gap) break;
    }
  }
  if (verdict == pool::verdict::gap) s.is_gapped = true;
  if (my_.is_relayed) s.is_receipt_due = true;
}

void spread::handle(peer& from, const resume& m) {
  const bool is_met = std::exchange(from.history, m.history) != m.history;
  if (!my_.in_history() || my_.role == role::joiner || m.history != my_.history) return;
  // What is committed was told to all who were of this history by then: where nobody speaks and stable stands
  // still, a newcomer would never hear that its admission was.
  if (is_met) out_.send_to(from.process, commits_.holding_now());
  if (from.process == my_.leader && m.of == my_.self) relaying_.take_receipt(m);
  // Our own link has its own place to go on from. What is on its way there arrives: sent again with every
  // word about something else, it would fill a slow link for ever.
  if (!my_.is_relayed && (m.asks_payloads || from.next_data == 0)) {
    from.next_data = std::max(m.of == my_.self ? m.have + 1 : 1, my_.seat.sent_first);
    from.next_offset = 0;
    const sequence_t at = from.next_data - my_.seat.sent_first;
    if (m.of == my_.self && from.next_data == m.have + 1 && at < my_.seat.sent.size()) {
      const std::uint64_t bytes = my_.seat.sent[at].size();
      if (bytes > my_.settings.chunk_bytes && m.partial < bytes) from.next_offset = m.partial;
    }
    const auto begun = my_.seat.begun.find(m.have + 1);
    if (m.of == my_.self && m.partial != 0 && begun != my_.seat.begun.end() &&
        m.partial < begun->second.size()) {
      from.next_data = begun->first;
      from.next_offset = m.partial;
    }
  }
  if (my_.role != role::leader) return;
  const seat_id seat{from.process, from.seat};
  if (m.epoch > my_.epoch && my_.is_in_current_views(seat)) {
    election_.step_down("a member has joined a later epoch");
    election_.enter_epoch(m.epoch);
    return;
  }
  if (m.epoch < my_.epoch && !from.is_started) matching_.send_epoch_start(from);
  const auto h = my_.holdings.find(seat);
  if (m.next == 0 || m.epoch != my_.epoch || h == my_.holdings.end() || h->second.epoch != my_.epoch) return;
  if (m.next > my_.log.end() + 1) {
    return out_.refuse(from.process, "it misses position " + std::to_string(m.next) + ", the log ends at " +
                                         std::to_string(my_.log.end()));
  }
  from.next_order = m.next;
}

void spread::send_resume(peer& to, asks what) {
  resume m;
  m.asks_payloads = what == asks::payloads;
  m.history = my_.spoken_history();
  m.epoch = my_.epoch;
  if (to.seat != 0) {
    m.of = {to.process, to.seat};
    if (sender* s = my_.senders.find(m.of)) {
      m.have = s->received.have();
      m.partial = s->received.partial();
      // Over a middle it does not move our own link's place, and nothing is relayed any more once that link
      // works: what was dropped here is then to be asked for again.
      if (m.asks_payloads && !to.via.is_nil()) s->is_gapped = true;
    }
  }
  const bool is_led = my_.role == role::follower && to.process == my_.leader && my_.matched == my_.epoch;
  if (what == asks::order && is_led) m.next = my_.log.end() + 1;
  out_.send_to(to.process, m);
}

void spread::pump() {
  if ((my_.seat.sent.empty() && my_.seat.begun.empty()) || !my_.is_member()) return;
  // What cannot be ordered before the next view would only stand in its way.
  const bool is_held_back = my_.role == role::leader && my_.lead->is_paused;
  const sequence_t end =
      is_held_back ? my_.senders.of(my_.self).ordered + 1 : my_.seat.sent_first + my_.seat.sent.size();
  while (true) {
    std::vector<peer*> group;
    for (auto& [process, p] : my_.peers) {
      if (p.next_data >= end || p.is_deferred || !my_.has_credit(p) || !my_.takes_data(p)) continue;
      const bool is_midway = p.next_offset != 0 && my_.seat.begun.contains(p.next_data);
      if (p.next_data < my_.seat.sent_first && !is_midway) {  // committed long ago: it must fetch
        p.next_data = my_.seat.sent_first;
        p.next_offset = 0;
        if (p.next_data >= end) continue;
      }
      const auto at = std::pair(p.next_data, p.next_offset);
      if (!group.empty() && at > std::pair(group[0]->next_data, group[0]->next_offset)) continue;
      if (!group.empty() && at < std::pair(group[0]->next_data, group[0]->next_offset)) group.clear();
      group.push_back(&p);
    }
    if (group.empty()) break;
    pump_to(group);
  }
  release_sent();
}

void spread::ask_again() {
  for (sender& s : my_.senders) {
    // Behind a hole more of the same kind is still on its way, and says nothing new until the answer is here.
    const duration apart = s.is_answer_due ? my_.settings.suspect_timeout : my_.settings.keepalive_period;
    if (!s.is_gapped || my_.now < s.asked_at + apart) continue;
    peer* p = my_.find_peer(s.seat.process);
    if (p == nullptr || !my_.is_reachable(*p) || p->seat != s.seat.number) continue;
    const std::uint64_t waiting = s.received.footprint() - s.received.begun_bytes();
    const bool has_room =
        my_.role == role::leader
            ? waiting <= my_.settings.window_bytes && has_room_for(s, s.received.have() + 1)
            : s.received.empty() && flow_.bytes() + my_.pooled_bytes() < my_.settings.window_bytes / 2;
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
  if (mine < my_.seat.sent_first || mine - my_.seat.sent_first >= my_.seat.sent.size() ||
      my_.seat.sent[mine - my_.seat.sent_first].size() <= my_.settings.chunk_bytes)
    return true;
  std::vector<seat_id> who{my_.self};
  bool is_under_way = false;
  for (const auto& [process, p] : my_.peers) {
    if (!my_.takes_data(p)) continue;
    if (p.next_data > mine) who.push_back({process, p.seat});
    // Who is reached over a middle gets nothing over our own link: it fetches.
    const bool is_on_its_way = p.next_data <= mine && p.via.is_nil();
    is_under_way = is_under_way || is_on_its_way;
  }
  return !is_under_way || is_quorum(*my_.views.newest, who, my_.epoch_dead);
}

// A chunk, or a run of whole payloads, from this point of my broadcasts on; moves the point behind it.
data spread::make_data(sequence_t& next, std::uint64_t& offset, std::uint32_t chunk_bytes,
                       std::uint32_t run_bytes) const {
  data m;
  m.first = next;
  std::uint64_t bytes = 0;
  const base::buffer& front = payload_of(next);
  if (front.size() > chunk_bytes || offset != 0) {  // it was begun when the chunks were smaller
    m.total = front.size();
    m.offset = offset;
    bytes = std::min<std::uint64_t>(chunk_bytes, front.size() - offset);
    m.payloads.push_back(front.slice(offset, bytes));
    offset += bytes;
    if (offset < front.size()) return m;
    offset = 0;
    ++next;
    return m;
  }
  base::sharer shares;
  const std::size_t left = my_.seat.sent_first + my_.seat.sent.size() - next;
  m.payloads.reserve(std::min({left, base::limits::run_payloads_max, run_bytes / (front.size() + 1) + 16}));
  while (next - my_.seat.sent_first < my_.seat.sent.size() &&
         m.payloads.size() < base::limits::run_payloads_max) {
    const base::buffer& payload = my_.seat.sent[next - my_.seat.sent_first];
    if (payload.size() > chunk_bytes || (bytes > 0 && bytes + payload.size() > run_bytes)) break;
    bytes += payload.size();
    m.payloads.push_back(shares.copy(payload));
    ++next;
  }
  return m;
}

void spread::pump_to(const std::vector<peer*>& group) {
  sequence_t next = group[0]->next_data;
  std::uint64_t offset = group[0]->next_offset;
  data m = make_data(next, offset, my_.settings.chunk_bytes, my_.settings.run_bytes);
  std::uint64_t bytes = frame_overhead_bytes;
  for (const base::buffer& payload : m.payloads) bytes += payload.size();
  std::vector<uuid> to;
  for (peer* p : group) {
    p->next_data = next;
    p->next_offset = offset;
    p->credit_used += bytes;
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
    std::uint64_t bytes = m.total + m.payloads.size() * sizeof(base::buffer);
    for (const base::buffer& payload : m.payloads) bytes += payload.size();
    for (const sender& one : my_.senders) bytes += my_.is_in_newest(one.seat) ? 0 : one.received.footprint();
    if (bytes > my_.settings.window_bytes / 8) return true;
  }
  // Sent again, now as a whole, it takes the place of what came in chunks.
  if (m.total == 0 && s.received.begun(m.first) > 0) return false;
  if (my_.role == role::leader && m.total == 0) return s.received.footprint() > my_.settings.window_bytes;
  return !has_room_for(s, m.first);
}

bool spread::has_room_for(const sender& s, sequence_t next) const {
  std::uint64_t most = 0;
  for (const sender& one : my_.senders) {
    most = std::max(most, one.received.begun_bytes());
    const std::uint64_t waiting = my_.role == role::leader ? one.received.next_bytes(one.ordered + 1) : 0;
    if (waiting > my_.settings.window_bytes && one.seat != my_.self && my_.is_in_newest(one.seat))
      most = std::max(most, waiting);
  }
  if (s.received.begun(next) > 0 && s.received.begun_bytes() == most) return true;
  const std::uint64_t lag = my_.role == role::leader ? 0 : flow_.bytes();
  return lag + my_.pooled_bytes() - most <= my_.settings.window_bytes;
}

// A broadcast is kept for its receivers until it is committed and they have it, or the space runs out:
// what is committed can be fetched from others. Whoever has begun with a large one gets the rest of it here.
void spread::release_sent() {
  std::erase_if(my_.seat.begun, [&](const auto& one) {
    return std::ranges::none_of(my_.peers, [&](const auto& each) {
      const peer& p = each.second;
      return p.next_data == one.first && p.next_offset != 0 && my_.takes_data(p);
    });
  });
  if (my_.seat.sent_first >= my_.seat.uncommitted_first) return;
  sequence_t wanted = my_.seat.uncommitted_first;
  for (const auto& [process, p] : my_.peers) {
    if (my_.takes_data(p)) wanted = std::min(wanted, p.next_data);
  }
  base::sharer shares;
  while (!my_.seat.sent.empty() && my_.seat.sent_first < my_.seat.uncommitted_first) {
    const bool is_wanted = my_.seat.sent_first >= wanted;
    if (is_wanted && my_.seat.sent_bytes <= my_.settings.window_bytes / 4) break;
    const bool is_begun =
        is_wanted && std::ranges::any_of(my_.peers, [&](const auto& each) {
          const peer& p = each.second;
          return p.next_data == my_.seat.sent_first && p.next_offset != 0 && my_.takes_data(p);
        });
    if (is_begun) my_.seat.begun.emplace(my_.seat.sent_first, my_.seat.sent.front());
    my_.seat.sent_bytes -= my_.seat.sent.front().size();
    shares.drop(my_.seat.sent.pop_front());
    ++my_.seat.sent_first;
  }
}

const base::buffer& spread::payload_of(sequence_t mine) const {
  return mine < my_.seat.sent_first ? my_.seat.begun.at(mine) : my_.seat.sent[mine - my_.seat.sent_first];
}

}  // namespace hauberk::replica
