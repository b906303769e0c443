// Beats say who has a working link with whom, in both directions. If the link between two members does not
// work, control frames go over a third member, one hop; so do payloads that a sender cannot bring to the
// leader. Everything else is fetched from a member that has it. Relayed frames may be lost, late or repeated.
// So every handler accepts them in any order, and what matters is repeated with every beat.
#include "replica/liveness/relaying.hpp"

#include <algorithm>
#include <utility>

#include "replica/leadership/matching.hpp"
#include "replica/liveness/heartbeats.hpp"
#include "replica/ordering/commits.hpp"
#include "replica/ordering/fetching.hpp"
#include "replica/ordering/spread.hpp"
#include "replica/recovery/reforming.hpp"

namespace hauberk::replica {

namespace {

constexpr std::uint32_t piece_bytes = 64 * 1024;    ///< of a payload in one relayed frame
constexpr std::uint64_t window_bytes = 256 * 1024;  ///< relayed and not yet receipted
constexpr std::uint64_t passed_on_max = 4096;       ///< control frames for one origin between two beats

bool contains(const std::vector<uuid>& set, const uuid& one) {
  return std::find(set.begin(), set.end(), one) != set.end();
}

std::uint64_t bytes_of(const data& m) {
  std::uint64_t bytes = 64;  // of the frame around them
  for (const base::buffer& payload : m.payloads) bytes += payload.size();
  return bytes;
}

/// A frame's share of what a member relays for one origin. Large orders count for more.
std::uint64_t share_of(const body& what) {
  const auto* m = std::get_if<order>(&what);
  return m == nullptr ? 1 : 1 + m->items.size() / 16;
}

}  // namespace

peer* relaying::take(peer& by, const envelope& message) {
  const auto& [origin, target] = message.by;
  if (!is_relayed_kind(message.what) || origin == my_.identity.process || origin == target)
    return out_.refuse(by.process, "it relays what is not for relay"), nullptr;
  if (target != my_.identity.process) return pass_on(by, message), nullptr;
  if (my_.role == role::joiner || by.history != my_.history) return nullptr;
  const std::vector<uuid> who = my_.relayable();
  if (!contains(who, by.process) || !contains(who, origin)) return nullptr;  // it may know another view
  peer* from = my_.find_peer(origin);
  if (from == nullptr) {
    my_.is_route_due = true;  // a member that I have no link with: there is a way to it, as it seems
    return nullptr;
  }
  // A member that says over our own link that the link works needs no other to speak for it. So nobody can do
  // so falsely. If the link has just broken, the frame comes again.
  if (my_.is_direct(*from) && contains(from->links, my_.identity.process)) return nullptr;
  return from;
}

void relaying::choose_routes() {
  my_.is_route_due = false;
  const std::vector<uuid> who = my_.role == role::joiner ? std::vector<uuid>() : my_.relayable();
  for (auto& [process, p] : my_.peers) {
    if (!p.via.is_nil() && (my_.is_direct(p) || !contains(who, process))) p.via = uuid{};
  }
  for (const uuid& process : who) {
    peer* p = my_.find_peer(process);
    if (p != nullptr && my_.is_direct(*p)) continue;
    const uuid via = choose_middle(process, p);
    if (p == nullptr) {
      if (via.is_nil()) continue;
      p = &my_.peers[process];  // a member that never had a link with me
      p->process = process;
      for (const view_ptr& v : {my_.views.committed, my_.views.newest}) {
        const member* m = v ? v->find_process(process) : nullptr;
        if (m != nullptr) p->name = m->name;
      }
    }
    if (p->via == via) continue;
    p->via = via;
    p->via_since = my_.now;
    if (via.is_nil()) continue;
    fetching_.forget_donor(process);  // bulk needs a link of its own
    heartbeats_.beat_to(*p);
  }
  for (auto& one : my_.peers) {
    one.second.lacks_a_link = std::any_of(who.begin(), who.end(), [&](const uuid& other) {
      const peer* to = other == one.first ? nullptr : my_.find_peer(other);
      return to != nullptr && my_.is_direct(*to) && !contains(one.second.links, other);
    });
  }
  // The last frames on the old way may be lost.
  for (auto& [process, p] : my_.peers) {
    const uuid way = my_.is_direct(p) ? process : p.via;
    if (std::exchange(p.way, way) == way || way.is_nil()) continue;
    repeat_to(p);
  }
}

void relaying::repeat_relayed() {
  for (auto& [process, p] : my_.peers) {
    p.relayed_frames = 0;
    if (!p.via.is_nil()) repeat_to(p);
  }
  notice_missed_order();
}

// Sends my payloads to a leader with which I have no link. They have a window, no larger than what the member
// between us passes on at once. It goes back to what the leader has if a quarter of a suspect timeout brings
// no receipt.
void relaying::pump() {
  const sequence_t end = my_.seat.sent_first + my_.seat.sent.size();
  const sender* mine = my_.senders.find(my_.self);
  const sequence_t ordered = mine == nullptr ? 0 : mine->ordered;
  if (ordered != data_.ordered || ordered + 1 >= end) {
    data_.ordered = ordered;
    data_.moved_at = my_.now;
  }
  peer* to = my_.role == role::follower && my_.is_member() && !my_.leader.is_nil() ? my_.find_peer(my_.leader)
                                                                                   : nullptr;
  if (to == nullptr || to->via.is_nil() || to->history != my_.history) {
    data_.epoch = 0;
    return;
  }
  const bool is_stuck = my_.now >= data_.moved_at + my_.settings.repeat_after();
  if (data_.epoch != my_.epoch) {
    if (!is_stuck) return;
    data_.have = data_.partial = 0;
  }
  const sequence_t from = std::max({ordered, data_.have, my_.seat.sent_first - 1}) + 1;
  if (data_.epoch != my_.epoch || is_stuck || data_.next < from) {
    data_.epoch = my_.epoch;
    data_.next = from;
    const std::uint64_t size = from < end ? my_.seat.sent[from - my_.seat.sent_first].size() : 0;
    data_.offset = data_.have + 1 == from && data_.partial < size ? data_.partial : 0;
    data_.under_way.clear();
    data_.bytes = 0;
    data_.moved_at = my_.now;
  }
  const peer* middle = my_.find_peer(to->via);
  const std::uint64_t window = std::min(window_bytes, my_.settings.credit_bytes / 2);
  while (middle != nullptr && my_.has_credit(*middle) && data_.next < end && data_.bytes < window) {
    data m = spread_.make_data(data_.next, data_.offset, std::min(my_.settings.chunk_bytes, piece_bytes),
                               piece_bytes);
    const std::uint64_t bytes = bytes_of(m);
    data_.under_way.push_back({data_.next, data_.offset, bytes});
    data_.bytes += bytes;
    out_.send_relayed(*to, std::move(m), bytes);
  }
}

// The leader says how far it has my broadcasts.
void relaying::take_receipt(const resume& m) {
  if (m.have >= my_.seat.sent_first + my_.seat.sent.size()) return;  // more than I ever sent
  data_.have = m.have;
  data_.partial = m.partial;
  const auto has = std::pair(m.have + 1, m.partial);
  while (!data_.under_way.empty()) {
    const auto& front = data_.under_way.front();
    if (std::pair(front.next, front.offset) > has) return;
    data_.bytes -= front.bytes;
    data_.under_way.pop_front();
    data_.moved_at = my_.now;
  }
}

void relaying::send_receipts() {
  for (sender& s : my_.senders) {
    if (!std::exchange(s.is_receipt_due, false)) continue;
    peer* p = my_.find_peer(s.seat.process);
    if (p != nullptr && my_.is_reachable(*p) && p->seat == s.seat.number)
      spread_.send_resume(*p, asks::nothing);
  }
}

// A member with a working link to me and, by its own words, to `target`. If nothing comes back through it,
// the next one is chosen.
uuid relaying::choose_middle(const uuid& target, const peer* known) const {
  uuid first, next;
  bool is_valid = false;
  const uuid current = known == nullptr ? uuid{} : known->via;
  for (const auto& [process, p] : my_.peers) {
    if (process == target || !my_.is_direct(p) || p.history != my_.history || !contains(p.links, target))
      continue;
    const seat_id seat{process, p.seat};
    if (!my_.is_in_current_views(seat)) continue;
    if (first.is_nil()) first = process;
    if (next.is_nil() && current < process) next = process;
    is_valid = is_valid || process == current;
  }
  if (is_valid &&
      (my_.now - known->alive_at < my_.stale_after() || my_.now - known->via_since < my_.stale_after()))
    return current;
  return next.is_nil() ? first : next;
}

// No relayed frame is certain to arrive. So what the other must know is repeated with every beat.
void relaying::repeat_to(peer& p) {
  if (p.history != my_.history || !my_.in_history()) return;
  spread_.send_resume(p, asks::nothing);
  if (my_.matched != 0) out_.send_to(p.process, commits_.holding_now());
  reforming_.repeat_to(p);
  if (my_.role != role::leader) return;
  const auto h = my_.holdings.find({p.process, p.seat});
  if (h == my_.holdings.end() || h->second.epoch != my_.epoch) matching_.send_epoch_start(p);
}

// The leader holds more than it has announced here, and nothing has come since.
void relaying::notice_missed_order() {
  peer* p = my_.role == role::follower && my_.matched == my_.epoch ? my_.find_peer(my_.leader) : nullptr;
  const position_t end = my_.log.end();
  const bool is_still = std::exchange(order_seen_, end) == end;
  if (p == nullptr || !is_still || !my_.is_reachable(*p)) return;
  const auto h = my_.holdings.find({p->process, p->seat});
  if (h != my_.holdings.end() && h->second.epoch == my_.epoch && h->second.upto > end)
    spread_.send_resume(*p, asks::order);
}

// I relay for two others. What cannot be sent on at once is dropped, and its origin repeats it.
void relaying::pass_on(peer& by, const envelope& message) {
  const auto& [origin, target] = message.by;
  if (origin != by.process) return out_.refuse(by.process, "it relays for another than itself");
  const std::vector<uuid> who = my_.relayable();
  peer* to = my_.find_peer(target);
  const bool is_known = contains(who, origin) && contains(who, target) && message.seat == by.seat;
  if (my_.role == role::joiner || !is_known || to == nullptr || !my_.is_direct(*to) ||
      to->history != my_.history)
    return;
  std::uint64_t credit = 0;
  if (const auto* m = std::get_if<data>(&message.what)) {
    if (!my_.may_lend(*to)) return;
    credit = bytes_of(*m);
    to->credit_used += credit;
    to->lent_used += credit;
  } else {
    by.relayed_frames += share_of(message.what);
    const bool is_beat = std::holds_alternative<beat>(message.what);  // without them the two lose each other
    if (by.relayed_frames > passed_on_max * (is_beat ? 2 : 1)) return;
  }
  out_.emit(send{{target}, std::make_shared<const envelope>(message), credit});
}

}  // namespace hauberk::replica
