#include "replica/state/log_writer.hpp"

#include <algorithm>
#include <utility>

#include "base/assert.hpp"

namespace hauberk::replica {

void log_writer::restart(position_t position, position_t noops, epoch_t epoch) {
  own_.log.reset(position - noops + 1);
  while (own_.log.end() < position) own_.log.append_noop(epoch, {});
  own_.progress.restart(position);
  own_.last_message = own_.retired = own_.retired_bytes = 0;
}

// An arbitrator never needs what it missed, and continues like one that has just joined. The view with which
// it begins says how far each sender was ordered; in another history that may be less.
void log_writer::skip_to(position_t start) {
  restart(start - 1);
  for (sender& s : senders_) {
    s.ordered = 0;
    s.received.restart(1);
  }
  own_.views.committed = own_.views.newest = nullptr;
  own_.views.committed_at = own_.views.newest_at = 0;
}

bool log_writer::append_next(std::uint32_t index) {
  sender& s = senders_[index];
  base::buffer payload;
  if (!s.received.take(s.ordered + 1, payload)) return false;
  s.ordered_bytes += payload.size();
  own_.log.append_message(my_.epoch(), index, ++s.ordered, std::move(payload));
  s.ordered_at = own_.log.end();
  return true;
}

void log_writer::append_announced(epoch_t epoch, std::uint32_t index, sequence_t first, std::uint32_t count) {
  for (std::uint32_t i = 0; i < count; ++i) own_.log.append_message(epoch, index, first + i);
  senders_[index].ordered = first + count - 1;
  senders_[index].ordered_at = own_.log.end();
}

void log_writer::open_epoch(const std::vector<seat_id>& dead) {
  own_.epoch_dead = dead;
  append_noop(my_.epoch(), dead);
}

void log_writer::append_noop(epoch_t epoch, std::vector<seat_id> dead) {
  // Only the first no-op of an epoch names any, and not the padding behind it.
  if (epoch == my_.matched() && !dead.empty()) own_.epoch_dead = dead;
  own_.log.append_noop(epoch, std::move(dead));
}

void log_writer::append_view(epoch_t epoch, view_ptr what) {
  own_.log.append_view(epoch, what);
  own_.views.newest = std::move(what);
  own_.views.newest_at = own_.log.end();
  // A leader appends a view only when everything before it is committed (PROTOCOL 1).
  commit_upto(my_.views.newest_at - 1);
  for (const member& m : my_.views.newest->members) {
    sender& s = senders_.of(m.seat);
    s.ordered = std::max(s.ordered, m.last);
    const holding* h = my_.find_holding(m.seat);  // what it said before it was known
    if (h != nullptr && h->epoch <= my_.matched()) commit_upto(h->committed);
  }
}

void log_writer::append_past(epoch_t epoch, const order_run& run, const base::buffer* payloads) {
  const std::uint32_t index = senders_.index_of(run.sender);
  const position_t first = own_.log.end() + 1;
  append_announced(epoch, index, run.first, run.count);
  for (std::uint32_t i = 0; i < run.count; ++i) fill(first + i, payloads[i]);
  senders_[index].received.pass(senders_[index].ordered);
}

void log_writer::append_past(epoch_t epoch, view_ptr what) {
  append_view(epoch, std::move(what));
  own_.views.committed = my_.views.newest;
  own_.views.committed_at = my_.views.newest_at;
}

void log_writer::cut(position_t upto) {
  own_.progress.cut_to(upto);
  bool is_view_cut = false;
  while (own_.log.end() > upto) {
    entry e = own_.log.pop_back();
    if (e.what == kind::view) is_view_cut = true;
    if (e.what != kind::message) continue;
    sender& s = senders_[e.sender];
    s.ordered = e.sequence - 1;
    if (e.has_payload) s.received.put_back(e.sequence, std::move(e.payload));
  }
  if (is_view_cut) find_newest_view();
}

void log_writer::note_matched(const epoch_start& m) {
  // Entries from the application have no epoch here, but the followers of a later leader will ask for it.
  epoch_t base = 0;
  for (const boundary& b : m.boundaries) {
    if (b.first <= my_.log.end()) base = b.epoch;
  }
  if (my_.log.epoch_at(my_.log.end()) == 0) set_base(base);
  if (!my_.views.committed) set_durable(m.is_durable);
  own_.epoch_dead.clear();
  if (my_.log.end() < my_.log.start()) return;
  for (const boundary& b : my_.log.boundaries()) {
    if (b.epoch == my_.matched() && my_.log.holds(b.first) && my_.log.at(b.first).what == kind::noop)
      own_.epoch_dead = my_.log.dead_at(b.first);
  }
}

bool log_writer::take_payload(position_t at) {
  const entry& e = my_.log.at(at);
  pool& received = senders_[e.sender].received;
  if (e.has_payload) {
    received.pass(e.sequence);
    return true;
  }
  base::buffer payload;
  if (!received.take(e.sequence, payload)) return false;
  fill(at, std::move(payload));
  return true;
}

void log_writer::hold_upto(position_t at) {
  HAUBERK_ASSERT(at <= own_.log.end(), "what is held lies in the log");
  own_.progress.hold_upto(at);
}

position_t log_writer::apply_next() {
  const position_t at = own_.progress.apply_next(own_.log.bytes_at(own_.progress.applied() + 1));
  if (own_.log.at(at).what == kind::message) own_.last_message = at;
  if (own_.log.at(at).what == kind::view) own_.progress.set_durable(own_.log.view_at(at)->keepers.is_on());
  release();
  return at;
}

void log_writer::store_upto(position_t at) {
  own_.progress.store_upto(at);
  release();
}

void log_writer::set_durable(bool is_durable) {
  own_.progress.set_durable(is_durable);
  release();
}

void log_writer::release() {
  while (own_.progress.can_release())
    own_.progress.release_next(own_.log.bytes_at(own_.progress.released() + 1));
}

void log_writer::put_in_force(position_t at) {
  const view_ptr v = my_.log.view_at(at);
  own_.views.committed = v;
  own_.views.committed_at = at;
  own_.views.committed_since = my_.now;
  if (v->policy.step != policy_step::none && my_.views.shown != 0) return;
  own_.views.shown = v->number;
  own_.views.shown_since = my_.now;
}

void log_writer::apply_past() {
  hold_all();
  commit_upto(my_.log.end());
  forget_commits_beyond_held();
  while (my_.progress.applied() < my_.log.end()) apply_next();
}

void log_writer::retire_upto(position_t at) {
  own_.retired = std::max(my_.retired, my_.log.start() - 1);
  while (my_.retired > at && my_.retired >= my_.log.start())
    own_.retired_bytes -= my_.log.bytes_at(own_.retired--);
  while (my_.retired < at) own_.retired_bytes += my_.log.bytes_at(++own_.retired);
}

base::buffer log_writer::trim_front() {
  HAUBERK_ASSERT(my_.log.start() <= my_.progress.delivered(), "nothing is trimmed before it is delivered");
  if (my_.log.start() <= my_.retired) own_.retired_bytes -= my_.log.bytes_at(my_.log.start());
  return own_.log.trim_front();
}

void log_writer::forget_senders() {
  senders_.forget([&](const sender& s) {
    return s.seat != my_.self && !my_.is_in_current_views(s.seat) && s.ordered_at < my_.log.start();
  });
}

void log_writer::find_newest_view() {
  const auto& views = my_.log.views();
  if (views.empty()) {
    own_.views.newest = my_.views.committed;
    own_.views.newest_at = my_.views.committed_at;
  } else {
    own_.views.newest = views.rbegin()->second;
    own_.views.newest_at = views.rbegin()->first;
  }
}

}  // namespace hauberk::replica
