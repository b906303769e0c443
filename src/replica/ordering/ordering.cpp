#include "replica/ordering/ordering.hpp"

#include <algorithm>
#include <utility>

#include "replica/ordering/announcement.hpp"
#include "replica/past.hpp"

namespace hauberk::replica {

std::optional<position_t> ordering::handle(const peer& from, const order& m) {
  if (!my_.follows(from.process) || m.epoch != my_.epoch() || !is_in_place(from, m)) return std::nullopt;
  position_t next = m.first;
  // A leader with a larger window announces more. What is left out here is asked for again.
  const position_t last = my_.progress.held() + 4 * announced_max();
  for (const order_item& item : m.items) {
    if (next > last) break;
    if (!accept(m, item, next, last)) return std::nullopt;
  }
  return next - 1;
}

// It goes on from what is here, or repeats that.
bool ordering::is_in_place(const peer& from, const order& m) {
  if (m.first == 0 || m.entry_epoch > m.epoch || m.entry_epoch == 0) {
    out_.refuse(from.process, "an order for position " + std::to_string(m.first) + ", made in epoch " +
                                  std::to_string(m.entry_epoch) + " of at most " + std::to_string(m.epoch));
    return false;
  }
  if (m.first > my_.log.end() + 1) {
    // The one before it was lost, or is late, on its way over another member.
    if (my_.now < asked_again_at_ + my_.settings.keepalive_period / 2) return false;
    asked_again_at_ = my_.now;
    spread_.send_resume(from, asks::order);
    return false;
  }
  const epoch_t before = m.first < my_.log.start() ? 0 : my_.log.epoch_at(m.first - 1);
  if (before != 0 && m.previous_epoch != 0 && before != m.previous_epoch) {
    out_.refuse(from.process, "an order that follows an entry of epoch " + std::to_string(m.previous_epoch) +
                                  ", here it is of epoch " + std::to_string(before));
    return false;
  }
  if (before == m.epoch && m.entry_epoch < before) {
    out_.refuse(from.process, "an order that puts entries of an earlier epoch behind its leader's own");
    return false;
  }
  return true;
}

bool ordering::accept(const order& m, const order_item& item, position_t& next, position_t last) {
  if (const auto* run = std::get_if<order_run>(&item)) {
    const auto count = static_cast<std::uint32_t>(std::min<position_t>(run->count, last - next + 1));
    return accept_run(m, {run->sender, run->first, count}, next);
  }
  const position_t at = next++;
  if (at < my_.log.start()) return true;  // delivered here and trimmed
  if (at <= my_.log.end()) {
    if (my_.log.at(at).epoch == m.entry_epoch) return true;
    out_.refuse(my_.leader(), "an order that contradicts the last");
    return false;
  }
  if (const auto* noop = std::get_if<order_noop>(&item)) {
    // What one member knows to be proven dead is so for all. A lease may rest on it, and the successor has
    // told others.
    for (const seat_id& seat : noop->dead) deaths_.prove(seat);
    log_.append_noop(m.entry_epoch, noop->dead);
  } else {
    log_.append_view(m.entry_epoch, std::get<order_view>(item).what);
  }
  return true;
}

// The leader holds more than it has announced here, and nothing has come since.
void ordering::notice_missed_order() {
  const peer* p = my_.is_matched() ? my_.find_peer(my_.leader()) : nullptr;
  const position_t end = my_.log.end();
  const bool is_still = std::exchange(end_seen_, end) == end;
  if (p == nullptr || !is_still || !my_.is_reachable(*p)) return;
  if (my_.held_here({p->process, p->seat}) > end) spread_.send_resume(*p, asks::order);
}

void ordering::order_all() {
  const view_ptr senders = my_.views.newest;
  for (const member& m : senders->members) {
    const std::uint32_t index = log_.index_of(m.seat);
    const sender& s = my_.senders[index];
    while (true) {
      // An entry in the log holds up everything behind it. So my own large payloads wait until they have
      // travelled.
      if (m.seat == my_.self && !spread_.is_spread(s.ordered + 1)) break;
      // Beside the window there is room for one larger payload. The next one waits until all members with
      // weight have it.
      if (s.received.next_bytes(s.ordered + 1) > my_.settings.window_bytes && my_.large_pinned() != 0) break;
      if (!log_.append_next(index)) break;
    }
    spread_.close_hole(index);
  }
  log_.hold_all();
}

void ordering::pump() {
  if (!my_.is_leader()) return;
  while (true) {
    std::vector<const peer*> group;
    position_t first = 0, last = 0;
    for (const auto& [process, p] : my_.peers) {
      const position_t next = followers_.next_order(p);
      if (!my_.is_reachable(p) || batching_.is_deferred(p) || next == 0 || p.history != my_.history.id)
        continue;
      if (next < my_.log.start()) {  // trimmed: it must be told
        followers_.repeat_epoch_start(p);
        continue;
      }
      const position_t limit = order_limit(p);
      if (next > limit || (!group.empty() && next > first)) continue;
      if (group.empty() || next < first) {
        group.clear();
        first = next;
        last = limit;
      }
      if (!group.empty() && batching_.is_spare(p) != batching_.is_spare(*group.front())) continue;
      last = std::min(last, limit);
      group.push_back(&p);
    }
    if (group.empty()) return;
    constexpr position_t order_entries_max = 64 * 1024;  // in one frame
    order m = make_order(my_, first, std::min(last, first + order_entries_max - 1));
    m.holders = my_.holders.seats;
    m.is_spare = batching_.is_spare(*group.front());
    position_t next = first;
    for (const order_item& item : m.items) next += count_of(item);
    std::vector<uuid> to;
    for (const peer* p : group) {
      followers_.note_announced(*p, next);
      to.push_back(p->process);
    }
    out_.send_many(std::move(to), std::move(m), 0);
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
  } else if (my_.views.newest_at > my_.progress.commit_known()) {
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
  const holding* h = my_.find_holding(seat);
  return std::min({limit, my_.vouched(), (h == nullptr ? 0 : h->upto) + announced_max()});
}

// How many entries are announced to a follower beyond what it holds. They are metadata with a bound of their
// own.
position_t ordering::announced_max() const {
  return std::clamp<position_t>(my_.settings.window_bytes / 8 / log::entry_bytes, 1024, 256 * 1024);
}

bool ordering::accept_run(const order& m, const order_run& run, position_t& next) {
  std::uint32_t skip = 0;
  while (skip < run.count && next <= my_.log.end()) {
    const entry* known =
        next < my_.log.start() ? nullptr : &my_.log.at(next);  // null: delivered here and trimmed
    if (known != nullptr && (known->epoch != m.entry_epoch || known->what != kind::message ||
                             known->sequence != run.first + skip)) {
      out_.refuse(my_.leader(), "an order that contradicts the last");
      return false;
    }
    ++skip;
    ++next;
  }
  if (skip == run.count) return true;
  const std::uint32_t index = log_.index_of(run.sender);
  const sender& s = my_.senders[index];
  if (run.first == 0 || (s.ordered != 0 && run.first + skip != s.ordered + 1)) {
    out_.refuse(my_.leader(), "broadcast " + std::to_string(run.first + skip) + " of " +
                                  my_.name_of(run.sender) + " ordered after " + std::to_string(s.ordered));
    return false;
  }
  log_.append_announced(m.entry_epoch, index, run.first + skip, run.count - skip);
  next += run.count - skip;
  return true;
}

}  // namespace hauberk::replica
