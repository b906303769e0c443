// The leader orders broadcasts whose payloads are complete here, and announces its log. The payloads travel
// from their senders.
#include "replica/ordering/ordering.hpp"

#include <algorithm>
#include <utility>

#include "base/limits.hpp"
#include "replica/leadership/matching.hpp"
#include "replica/membership/leaving.hpp"
#include "replica/ordering/commits.hpp"
#include "replica/ordering/spread.hpp"
#include "replica/ordering/trimming.hpp"
#include "replica/recovery/reforming.hpp"

namespace hauberk::replica {

namespace {
constexpr position_t order_entries_max = 64 * 1024;  ///< in one frame
constexpr std::size_t run_bytes = 48;                ///< of a run, a seat or a fork in a frame, at most

// At most so much of a frame's head; of what is largest, a view, one alone fits.
std::size_t bytes_of(const view& v) {
  std::size_t bytes = run_bytes * (2 + v.joined.size() + v.dead.size() + v.removed.size() + v.forks.size() +
                                   v.launches.size());
  bytes += v.policy.text.size() + v.policy.prepared.size() + v.policy.words.size() + 10 * run_bytes;
  for (const ban& b : v.bans) bytes += run_bytes + b.name.size() + b.by.size() + b.text.size();
  for (const auto* members : {&v.members, &v.left, &v.lost, &v.evicted}) {
    for (const member& m : *members)
      bytes += 2 * run_bytes + m.name.size() + m.address.size() + m.card.size();
  }
  return bytes;
}
}  // namespace

void ordering::handle(peer& from, const order& m) {
  if (my_.role != role::follower || from.process != my_.leader || m.epoch != my_.epoch ||
      my_.matched != my_.epoch)
    return;
  if (m.first == 0 || m.entry_epoch > m.epoch || m.entry_epoch == 0) {
    return out_.refuse(from.process, "an order for position " + std::to_string(m.first) + ", made in epoch " +
                                         std::to_string(m.entry_epoch) + " of at most " +
                                         std::to_string(m.epoch));
  }
  if (m.first >
      my_.log.end() + 1) {  // the one before it was lost, or is late, on its way over another member
    if (my_.now < asked_again_at_ + my_.settings.keepalive_period / 2) return;
    asked_again_at_ = my_.now;
    return spread_.send_resume(from, asks::order);
  }
  const epoch_t before = m.first < my_.log.start() ? 0 : my_.log.epoch_at(m.first - 1);
  if (before != 0 && m.previous_epoch != 0 && before != m.previous_epoch) {
    return out_.refuse(from.process, "an order that follows an entry of epoch " +
                                         std::to_string(m.previous_epoch) + ", here it is of epoch " +
                                         std::to_string(before));
  }
  position_t next = m.first;
  for (const order_item& item : m.items) {
    if (my_.log.end() - my_.progress.held > 4 * announced_max() + order_entries_max)
      return out_.refuse(from.process, "more order than this member can hold");
    if (const auto* run = std::get_if<order_run>(&item)) {
      if (!accept(m, *run, next)) return;
      continue;
    }
    if (next < my_.log.start()) {
      // delivered here and trimmed
    } else if (next <= my_.log.end()) {
      if (my_.log.at(next).epoch != m.entry_epoch)
        return out_.refuse(from.process, "an order that contradicts the last");
    } else if (const auto* noop = std::get_if<order_noop>(&item)) {
      if (m.entry_epoch == my_.matched) my_.epoch_dead = noop->dead;
      // What one member knows to be proven dead is so for all. A lease may rest on it, and the successor has
      // told others.
      for (const seat_id& seat : noop->dead) {
        const bool is_told = std::find(my_.dead.begin(), my_.dead.end(), seat) != my_.dead.end();
        if (seat != my_.self && my_.is_in_current_views(seat) && !is_told) my_.dead.push_back(seat);
      }
      my_.log.append_noop(m.entry_epoch, noop->dead);
    } else {
      append_view(m.entry_epoch, std::get<order_view>(item).what);
    }
    ++next;
  }
  holding& h = my_.holdings[{from.process, from.seat}];
  if (h.epoch < m.epoch) h = {m.epoch, 0, h.committed};
  // A leader holds what it orders; unless it has gone on to another epoch, and may have cut it.
  if (h.epoch == m.epoch) h.upto = std::max(h.upto, next - 1);
}

void ordering::order_all() {
  if (my_.role != role::leader || my_.lead->is_paused || leaving_.is_handing_over()) return;
  if (my_.pinned_bytes() > trimming_.unstable_max() || reforming_.is_holding_back()) return;
  const view_ptr senders = my_.views.newest;
  for (const member& m : senders->members) {
    const std::uint32_t index = my_.senders.index_of(m.seat);
    sender& s = my_.senders[index];
    base::buffer payload;
    while (true) {
      // An entry in the log holds up everything behind it. So my own large payloads wait until they have
      // travelled.
      if (m.seat == my_.self && !spread_.is_spread(s.ordered + 1)) break;
      // Beside the window there is room for one larger payload. The next one waits until all members with
      // weight have it.
      if (s.received.next_bytes(s.ordered + 1) > my_.settings.window_bytes && my_.large_pinned() != 0) break;
      if (!s.received.take(s.ordered + 1, payload)) break;
      s.ordered_bytes += payload.size();
      my_.log.append_message(my_.epoch, index, ++s.ordered, std::move(payload));
      s.ordered_at = my_.log.end();
    }
    if (m.seat == my_.self) continue;                                 // my own have no holes
    if (!s.received.empty() && s.received.first() > s.ordered + 1) {  // it starts beyond a hole
      s.received.restart(s.ordered + 1);
      s.is_gapped = true;
    }
  }
  my_.progress.held = my_.log.end();
}

void ordering::pump() {
  if (my_.role != role::leader) return;
  while (true) {
    std::vector<peer*> group;
    position_t last = 0;
    for (auto& [process, p] : my_.peers) {
      if (!my_.is_reachable(p) || p.is_deferred || p.next_order == 0 || p.history != my_.history) continue;
      if (p.next_order < my_.log.start()) {  // trimmed: it must be told, but not as often as it asks
        if (my_.now >= p.start_told_at + my_.settings.keepalive_period / 2) matching_.send_epoch_start(p);
        continue;
      }
      const position_t limit = order_limit(p);
      if (p.next_order > limit) continue;
      if (!group.empty() && p.next_order > group[0]->next_order) continue;
      if (group.empty() || p.next_order < group[0]->next_order) {
        group.clear();
        last = limit;
      }
      last = std::min(last, limit);
      group.push_back(&p);
    }
    if (group.empty()) return;
    const position_t first = group[0]->next_order;
    order m = make_order(first, std::min(last, first + order_entries_max - 1));
    position_t next = first;
    for (const order_item& item : m.items) {
      const auto* run = std::get_if<order_run>(&item);
      next += run == nullptr ? 1 : run->count;
    }
    std::vector<uuid> to;
    for (peer* p : group) {
      p->next_order = next;
      to.push_back(p->process);
    }
    out_.send_many(std::move(to), std::move(m), 0);
  }
}

void ordering::append_view(epoch_t epoch, view_ptr what) {
  my_.log.append_view(epoch, what);
  my_.views.newest = std::move(what);
  my_.views.newest_at = my_.log.end();
  // A leader appends a view only when everything before it is committed (PROTOCOL 1).
  commits_.learn_committed(my_.views.newest_at - 1);
  for (const member& m : my_.views.newest->members) {
    sender& s = my_.senders.of(m.seat);
    s.ordered = std::max(s.ordered, m.last);
    const auto h = my_.holdings.find(m.seat);  // what it said before it was known
    if (h != my_.holdings.end() && h->second.epoch <= my_.matched)
      commits_.learn_committed(h->second.committed);
  }
}

// How far `p` may get the log. A member of the newest view gets all of it. A member that this view removes
// gets what was before, and more only while its vote is needed. One that left by its own wish also gets the
// view, once it is committed.
position_t ordering::order_limit(const peer& p) const {
  const seat_id seat{p.process, p.seat};
  position_t limit = 0;
  if (my_.is_in_newest(seat)) {
    limit = my_.log.end();
  } else if (my_.views.newest_at > my_.progress.commit_known) {
    if (!my_.views.committed || my_.views.committed->find(seat) == nullptr) return 0;
    std::vector<seat_id> others = my_.live_seats();
    std::erase_if(others, [&](const seat_id& one) { return !my_.is_in_newest(one); });
    const bool is_needed = !is_quorum(*my_.views.committed, others, my_.epoch_dead);
    limit = is_needed ? my_.log.end() : my_.views.newest_at - 1;
  } else {
    return my_.is_parting(*my_.views.newest, seat) ? my_.views.newest_at
                                                   : 0;  // what it holds is forgotten by now
  }
  // What is ordered counts as held by its leader.
  const auto h = my_.holdings.find(seat);
  return std::min({limit, my_.vouched(), (h == my_.holdings.end() ? 0 : h->second.upto) + announced_max()});
}

// How many entries are announced to a follower beyond what it holds. They are metadata with a bound of their
// own.
position_t ordering::announced_max() const {
  return std::clamp<position_t>(my_.settings.window_bytes / 8 / log::entry_bytes, 1024, 256 * 1024);
}

order ordering::make_order(position_t first, position_t last) const {
  order m;
  std::size_t bytes = run_bytes;
  m.epoch = my_.epoch;
  m.first = first;
  m.previous_epoch = my_.log.epoch_at(first - 1);
  m.entry_epoch = my_.log.at(first).epoch;
  const entry* before = nullptr;  // the end of the last run
  for (position_t at = first; at <= last && m.items.size() < base::limits::order_items_max; ++at) {
    const entry& e = my_.log.at(at);
    if (e.epoch != m.entry_epoch) break;
    if (before != nullptr && e.what == kind::message && e.sender == before->sender &&
        e.sequence == before->sequence + 1) {
      ++std::get<order_run>(m.items.back()).count;
      before = &e;
      continue;
    }
    before = e.what == kind::message ? &e : nullptr;
    bytes += e.what == kind::view   ? bytes_of(*my_.log.view_at(at))
             : e.what == kind::noop ? run_bytes * (1 + my_.log.dead_at(at).size())
                                    : run_bytes;
    if (bytes > base::limits::frame_head_bytes_max && !m.items.empty()) break;
    if (e.what == kind::view) {
      m.items.emplace_back(order_view{my_.log.view_at(at)});
    } else if (e.what == kind::noop) {
      m.items.emplace_back(order_noop{my_.log.dead_at(at)});
    } else {
      m.items.emplace_back(order_run{my_.senders[e.sender].seat, e.sequence, 1});
    }
  }
  return m;
}

bool ordering::accept(const order& m, const order_run& run, position_t& next) {
  std::uint32_t skip = 0;
  while (skip < run.count && next <= my_.log.end()) {
    const entry* known =
        next < my_.log.start() ? nullptr : &my_.log.at(next);  // null: delivered here and trimmed
    if (known != nullptr && (known->epoch != m.entry_epoch || known->what != kind::message ||
                             known->sequence != run.first + skip)) {
      out_.refuse(my_.leader, "an order that contradicts the last");
      return false;
    }
    ++skip;
    ++next;
  }
  if (skip == run.count) return true;
  const std::uint32_t index = my_.senders.index_of(run.sender);
  sender& s = my_.senders[index];
  if (run.first == 0 || run.count > order_entries_max ||
      (s.ordered != 0 && run.first + skip != s.ordered + 1)) {
    out_.refuse(my_.leader, "broadcast " + std::to_string(run.first + skip) + " of " +
                                my_.name_of(run.sender) + " ordered after " + std::to_string(s.ordered));
    return false;
  }
  for (; skip < run.count; ++skip, ++next) my_.log.append_message(m.entry_epoch, index, run.first + skip);
  s.ordered = run.first + run.count - 1;
  s.ordered_at = my_.log.end();
  return true;
}

}  // namespace hauberk::replica
