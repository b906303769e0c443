// Beats say who has a working link with whom, in both directions. If the link between two members does not
// work, control frames go over a third member, one hop; so do payloads that a sender cannot bring to the
// leader. Everything else is fetched from a member that has it. Relayed frames may be lost, late or repeated.
// So every handler accepts them in any order, and what matters is repeated with every beat.
#include "replica/liveness/relaying.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include "replica/lookup.hpp"

namespace hauberk::replica {

namespace {

constexpr std::uint32_t piece_bytes = 64 * 1024;    ///< of a payload in one relayed frame
constexpr std::uint64_t window_bytes = 256 * 1024;  ///< relayed and not yet receipted
constexpr std::uint64_t passed_on_max = 4096;       ///< control frames for one origin between two beats

/// A frame's share of what a member relays for one origin. Large orders count for more.
std::uint64_t share_of(const body& what) {
  const auto* m = std::get_if<order>(&what);
  return m == nullptr ? 1 : 1 + m->items.size() / 16;
}

}  // namespace

peer* relaying::take(const peer& by, const envelope& message) {
  const auto& [origin, target] = message.by;
  if (!is_relayed_kind(message.what) || origin == my_.identity.process || origin == target)
    return out_.refuse(by.process, "it relays what is not for relay"), nullptr;
  if (target != my_.identity.process) return pass_on(by, message), nullptr;
  if (my_.is_joiner() || by.history != my_.history.id) return nullptr;
  const std::vector<uuid> who = my_.relayable();
  if (!contains(who, by.process) || !contains(who, origin)) return nullptr;  // it may know another view
  peer* from = peers_.edit(origin);
  if (from == nullptr) {
    are_routes_due_ = true;  // a member that I have no link with: there is a way to it, as it seems
    return nullptr;
  }
  // A member that says over our own link that the link works needs no other to speak for it. So nobody can do
  // so falsely. If the link has just broken, the frame comes again.
  if (my_.is_direct(*from) && contains(from->links, my_.identity.process)) return nullptr;
  return from;
}

relaying::new_routes relaying::choose_routes() {
  new_routes made;
  are_routes_due_ = false;
  const std::vector<uuid> who = my_.is_joiner() ? std::vector<uuid>() : my_.relayable();
  for (auto& [process, p] : peers_) {
    if (!p.via.is_nil() && (my_.is_direct(p) || !contains(who, process))) p.via = uuid{};
  }
  for (const uuid& process : who) {
    peer* p = peers_.edit(process);
    if (p != nullptr && my_.is_direct(*p)) continue;
    const uuid via = choose_middle(process, p);
    if (p == nullptr) {
      if (via.is_nil()) continue;
      const member* m = my_.find_member(process);
      p = &peers_.add(process, m != nullptr ? m->name : std::string());
    }
    if (p->via == via) continue;
    p->via = via;
    routes_[*p].via_since = my_.now;
    if (!via.is_nil()) made.new_middle.push_back(p);
  }
  for (auto& one : peers_) {
    one.second.lacks_a_link = std::any_of(who.begin(), who.end(), [&](const uuid& other) {
      const peer* to = other == one.first ? nullptr : my_.find_peer(other);
      return to != nullptr && my_.is_direct(*to) && !contains(one.second.links, other);
    });
  }
  for (auto& [process, p] : peers_) {
    const uuid way = my_.is_direct(p) ? process : p.via;
    if (std::exchange(routes_[p].way, way) == way || way.is_nil()) continue;
    made.new_way.push_back(&p);
  }
  return made;
}

void relaying::begin_turn() {
  for (const auto& [process, p] : my_.peers) routes_[p].relayed_frames = 0;
}

// Sends my payloads to a leader with which I have no link. They have a window, no larger than what the member
// between us passes on at once. It goes back to what the leader has if a quarter of a suspect timeout brings
// no receipt.
void relaying::pump() {
  const sequence_t end = outbox_.end();
  const sequence_t ordered = my_.senders.ordered(my_.self);
  if (ordered != data_.ordered || ordered + 1 >= end) {
    data_.ordered = ordered;
    data_.moved_at = my_.now;
  }
  const peer* to =
      my_.is_follower() && my_.is_member() && !my_.leader().is_nil() ? my_.find_peer(my_.leader()) : nullptr;
  if (to == nullptr || to->via.is_nil() || to->history != my_.history.id) {
    data_.epoch = 0;
    return;
  }
  const bool is_stuck = my_.now >= data_.moved_at + my_.settings.repeat_after();
  if (data_.epoch != my_.epoch()) {
    if (!is_stuck) return;
    data_.have = data_.partial = 0;
  }
  const sequence_t from = std::max({ordered, data_.have, outbox_.first() - 1}) + 1;
  if (data_.epoch != my_.epoch() || is_stuck || data_.next < from) {
    data_.epoch = my_.epoch();
    data_.next = from;
    const std::uint64_t size = from < end ? outbox_.payload_of(from).size() : 0;
    data_.offset = data_.have + 1 == from && data_.partial < size ? data_.partial : 0;
    data_.under_way.clear();
    data_.bytes = 0;
    data_.moved_at = my_.now;
  }
  const peer* middle = my_.find_peer(to->via);
  const std::uint64_t window = std::min(window_bytes, my_.settings.credit_bytes / 2);
  while (middle != nullptr && out_.has_credit(*middle) && data_.next < end && data_.bytes < window) {
    data m = outbox_.make_data(data_.next, data_.offset, std::min(my_.settings.chunk_bytes, piece_bytes),
                               piece_bytes);
    const std::uint64_t bytes = frame_overhead_bytes + m.bytes();
    data_.under_way.push_back({data_.next, data_.offset, bytes});
    data_.bytes += bytes;
    out_.send_relayed(*to, std::move(m), bytes);
  }
}

void relaying::take_receipt(const resume& m) {
  if (m.have >= outbox_.end()) return;  // more than I ever sent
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

// A member with a working link to me and, by its own words, to `target`. If nothing comes back through it,
// the next one is chosen.
uuid relaying::choose_middle(const uuid& target, const peer* known) const {
  uuid first, next;
  bool is_valid = false;
  const uuid current = known == nullptr ? uuid{} : known->via;
  for (const auto& [process, p] : my_.peers) {
    if (process == target || !my_.is_direct(p) || p.history != my_.history.id || !contains(p.links, target))
      continue;
    const seat_id seat{process, p.seat};
    if (!my_.is_in_current_views(seat)) continue;
    if (first.is_nil()) first = process;
    if (next.is_nil() && current < process) next = process;
    is_valid = is_valid || process == current;
  }
  if (is_valid && (my_.now - known->alive_at < my_.stale_after() ||
                   my_.now - routes_[*known].via_since < my_.stale_after()))
    return current;
  return next.is_nil() ? first : next;
}

// I relay for two others. What cannot be sent on at once is dropped, and its origin repeats it.
void relaying::pass_on(const peer& by, const envelope& message) {
  const auto& [origin, target] = message.by;
  if (origin != by.process) return out_.refuse(by.process, "it relays for another than itself");
  const std::vector<uuid> who = my_.relayable();
  const peer* to = my_.find_peer(target);
  const bool is_known = contains(who, origin) && contains(who, target) && message.seat == by.seat;
  if (my_.is_joiner() || !is_known || to == nullptr || !my_.is_direct(*to) || to->history != my_.history.id)
    return;
  std::uint64_t credit = 0;
  if (const auto* m = std::get_if<data>(&message.what)) {
    if (!out_.may_lend(*to)) return;
    credit = frame_overhead_bytes + m->bytes();
    out_.lend_credit(*to, credit);
  } else {
    routes_[by].relayed_frames += share_of(message.what);
    const bool is_beat = std::holds_alternative<beat>(message.what);  // without them the two lose each other
    if (routes_[by].relayed_frames > passed_on_max * (is_beat ? 2 : 1)) return;
  }
  out_.emit(send{{target}, std::make_shared<const envelope>(message), credit});
}

}  // namespace hauberk::replica
