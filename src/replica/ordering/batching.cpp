// To the protocol a batch that waits is a link or an application that is slow for a moment, so no invariant
// rests on this.
#include "replica/ordering/batching.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <span>
#include <utility>

#include "base/limits.hpp"

namespace hauberk::replica {

namespace {
/// A member that has broadcast or fenced will probably do so again, and then waits for all before it.
constexpr duration active_for = std::chrono::seconds(1);
/// A larger batch saves nothing more.
constexpr position_t batch_entries_max = 64;
constexpr std::uint64_t batch_bytes_max = 32U << 10U;
/// The load is measured over so many messages, or the time of so many batches. So a few in a row never wait.
constexpr position_t measured_batches = 20;
/// How long the news that entries are stored may wait, in a group without batches.
constexpr duration news_delay = std::chrono::milliseconds(5);
/// How long an order may wait for the sync of the one before.
constexpr duration order_delay = std::chrono::milliseconds(2);
}  // namespace

void batching::release() {
  if (due_ == base::never) return;
  due_ = base::never;
  is_deferred_ = is_order_deferred_ = is_sync_deferred_ = false;
  for (const auto& [process, p] : my_.peers)
    listeners_[p].is_deferred = listeners_[p].is_news_deferred = false;
}

void batching::choose(bool is_interrupted) {
  if (std::exchange(ordered_upto_, my_.log.end()) != my_.log.end()) ordered_at_ = my_.now;
  is_on_ = is_busy() && is_steady() && !is_interrupted;
  if (is_on_ && my_.is_leader()) {
    if (has_batches()) choose_followers();
    choose_news();
  }
  const bool follows_in_batches = is_on_ && has_batches() && my_.is_follower();
  is_sync_deferred_ = follows_in_batches && my_.progress.is_durable() && may_sync_wait();
  is_deferred_ = follows_in_batches && may_delivery_wait();
  if (!is_deferred_) delivered_upto_ = my_.progress.released();
}

duration batching::delay() const {
  const bool tells_what_is_stored = my_.is_leader() && my_.progress.is_durable();
  return has_batches() || !tells_what_is_stored ? my_.settings.batch_delay : news_delay;
}

// With fewer messages a batch would mostly be one, and only wait for its timer.
bool batching::is_busy() {
  const duration apart = delay() / 2;
  if (apart == duration{}) return false;
  const auto batches = static_cast<position_t>((my_.now - load_.since) / apart);
  const position_t applied = my_.progress.applied();
  if (batches >= measured_batches || applied >= load_.from + measured_batches)
    load_ = {my_.now, applied, applied >= load_.from + batches};
  return load_.is_high;
}

bool batching::is_steady() const {
  if (!my_.primary.is_held || my_.is_leaving || !my_.views.newest) return false;
  if (my_.views.newest_at > my_.progress.released() ||
      my_.log.epoch_at(my_.progress.applied()) != my_.epoch())
    return false;
  return my_.is_follower() || my_.is_leader();
}

// The quorum is made of the senders, which sync at once anyway, and then of those whose word came first last
// time. Each batch has the newest entry, too, so one that has become quicker takes the place of a slower one.
void batching::choose_followers() {
  struct follower {
    listener* is;
    const member* as;
    position_t next;
    bool is_sender;  ///< of an entry in its next order
  };
  std::array<follower, base::limits::members_max> all;
  std::size_t count = 0;
  tally quick(*my_.views.newest, my_.epoch_dead);
  for (const member& m : my_.views.newest->members) {
    if (m.seat == my_.self) quick.count(m);
    const peer* p = my_.find_peer(m.seat.process);
    const position_t next = p != nullptr ? followers_.next_order(*p) : 0;
    if (next == 0 || p->seat != m.seat.number || !p->is_up || !p->via.is_nil()) continue;
    const sender* s = my_.senders.find(m.seat);
    const position_t own = s != nullptr ? s->ordered_at : 0;
    listener& its = listeners_[*p];
    if (its.watched <= my_.progress.released())
      its.is_slow = its.helped_upto < std::exchange(its.watched, own);
    all[count++] = {&its, &m, next, own >= next};
  }
  const std::span followers = std::span(all).first(count);
  const auto rank = [](const follower& f) {
    return std::pair(f.is_sender && !f.is->is_slow, f.is->helped_upto);
  };
  std::ranges::sort(followers, [&](const follower& a, const follower& b) {
    return rank(a) != rank(b) ? rank(a) > rank(b) : a.as < b.as;
  });
  const keeper_set& keepers = my_.views.newest->keepers;
  std::size_t chosen = 0;
  const auto is_quick = [&](const keeper& one) {
    if (one.name == my_.identity.name) return storing_.keeps_up();
    return std::ranges::any_of(followers.first(chosen),
                               [&](const follower& f) { return f.as->name == one.name; });
  };
  for (const auto& [p, as, next, is_sender] : followers) {
    const bool is_needed =
        (as->weight != 0 && !quick.is_quorum()) || (keepers.names(as->name) && !keepers.agreed(is_quick));
    quick.count(*as);
    ++chosen;
    p->is_awaited_keeper = is_needed && keepers.is_on();
    p->is_spare = !is_needed && !is_sender && keepers.is_on() && my_.now < p->active_at + active_for;
    if (next <= my_.log.end())
      p->is_deferred = defer(!is_needed && is_little(next, my_.log.end()), p->batch_at, p->active_at);
  }
  release_forwarders();
}

// It goes with the next order. A writer may be waiting to answer what it gets, so it is told at once, unless
// more news is to follow, or its own entry is the last: it counts by itself when that is stored.
void batching::choose_news() {
  for (const auto& [process, p] : my_.peers) {
    const position_t next = followers_.next_order(p);
    if (next == 0 || !p.is_up || !p.via.is_nil()) continue;
    listener& its = listeners_[p];
    if (next <= my_.log.end()) {
      its.is_news_deferred = its.is_deferred;
      if (!has_batches()) its.batch_at = my_.now;
    } else if (storing_.has_news_for(p)) {
      const sender* s = my_.senders.find({process, p.seat});
      const bool is_last_own = s != nullptr && s->ordered_at == my_.log.end();
      const bool may_writer_wait =
          !p.lacks_a_link && (is_last_own || my_.progress.released() < my_.log.end());
      its.is_news_deferred = defer(true, its.batch_at, may_writer_wait ? its.read_at : its.active_at);
    }
  }
}

// A member that gets the order now needs the payloads, too.
void batching::release_forwarders() {
  for (const auto& [process, p] : my_.peers) {
    if (!my_.is_far(p) || is_deferred(p) || followers_.next_order(p) > my_.log.end()) continue;
    if (const peer* forwarder = my_.find_peer(forwarding_.forwarder_to(p)))
      listeners_[*forwarder].is_deferred = false;
  }
}

// The files are syncing the last order, and could begin with the next only after that. So it waits, and
// takes along what comes meanwhile, until this leader's file or a quorum is done.
bool batching::defer_order() {
  if (!is_on_ || !my_.progress.is_durable()) return false;
  const position_t first = my_.progress.released() + 1;
  const bool is_syncing = first <= my_.log.end() && storing_.awaits_sync();
  const bool is_sent = ordered_upto_ == my_.log.end() && ordered_at_ != my_.now;
  const std::uint64_t waiting = my_.pooled_bytes();
  is_order_deferred_ = is_syncing && is_sent && my_.now < ordered_at_ + order_delay && waiting != 0 &&
                       waiting < batch_bytes_max && is_little(first, my_.log.end());
  if (is_order_deferred_) due_ = std::min(due_, ordered_at_ + order_delay);
  return is_order_deferred_;
}

bool batching::defer_commit(const peer& p) {
  listener& its = listeners_[p];
  const bool gets_batch = its.batch_at == my_.now;
  return is_on_ && has_batches() && my_.is_leader() && !its.is_awaited_keeper && !gets_batch &&
         !p.lacks_a_link && defer(true, its.batch_at, its.active_at);
}

bool batching::may_sync_wait() {
  const position_t first = storing_.synced_upto() + 1, last = my_.progress.held();
  return first <= last && defer(awaited_upto_ < first && is_little(first, last), synced_at_, {});
}

// What waits here must not look like a slow application.
bool batching::may_delivery_wait() {
  const position_t first = std::max(delivered_upto_, my_.progress.delivered()) + 1,
                   last = my_.progress.released();
  const bool is_limit_far = my_.settings.backlog_bytes_max >= 4 * batch_bytes_max &&
                            (my_.settings.backlog_entries_max == 0 ||
                             my_.settings.backlog_entries_max > 4 * (last - my_.progress.delivered()));
  return first <= last && defer(is_limit_far && is_little(first, last), batch_at_, active_at_);
}

// From half of the delay on a batch leaves with whatever comes next, so a steady load does not wait for a
// timer.
bool batching::defer(bool may_wait, time_point& batch_at, time_point active_at) {
  if (!may_wait || my_.now >= batch_at + delay() / 2 || my_.now < active_at + active_for) {
    batch_at = my_.now;
    return false;
  }
  due_ = std::min(due_, batch_at + delay());
  return true;
}

/// A few small messages, and nothing else.
bool batching::is_little(position_t first, position_t last) const {
  if (first < my_.log.start() || last - first >= batch_entries_max) return false;
  std::uint64_t bytes = 0;
  for (position_t at = first; at <= last; ++at) {
    if (my_.log.at(at).what != kind::message) return false;
    bytes += my_.log.bytes_at(at);
  }
  return bytes < batch_bytes_max;
}

}  // namespace hauberk::replica
