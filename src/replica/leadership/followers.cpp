#include "replica/leadership/followers.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include "base/limits.hpp"

namespace hauberk::replica {

void followers::send_epoch_start(const peer& to) {
  if (!my_.views.newest || !my_.is_leader()) return;
  const seat_id seat{to.process, to.seat};
  // Who is being let go may not have the view that says so, and would ask a leader that has no time for it.
  if (!my_.is_in_current_views(seat) && !my_.is_parting(*my_.views.newest, seat)) return;
  const member* joining = my_.views.newest->find(seat);
  if (joining != nullptr && my_.lacks_its_view(*joining)) return;  // there is a new one soon
  // Another member may lead before it has that view, and would not know that this one waits.
  const bool is_only_in_newest = !my_.views.committed || my_.views.committed->find(seat) == nullptr;
  cursor& its = cursors_[to];
  its.is_start_due = is_only_in_newest && joining != nullptr && my_.vouched() < my_.views.newest_at;
  if (its.is_start_due) return;
  its.next_order = 0;
  its.is_started = true;
  its.start_told_at = my_.now;
  epoch_start m;
  m.history = my_.history.id;
  m.epoch = my_.epoch();
  m.seat_number = to.seat;
  m.window_start = my_.log.start();
  m.log_end = my_.log.end();
  m.boundaries = my_.log.boundaries();
  if (m.boundaries.size() > base::limits::boundaries_max) {  // very many epochs: only the newest can be told
    m.boundaries.erase(m.boundaries.begin(), m.boundaries.end() - base::limits::boundaries_max);
    m.window_start = std::max(m.window_start, m.boundaries.front().first + 1);
  }
  m.is_durable = my_.progress.is_durable() || my_.views.newest->keepers.is_on();
  // An arbitrator that joins needs nothing from before this view: all that is committed. But its history file
  // must get what is not stored yet.
  const position_t needed = m.is_durable ? my_.progress.released() + 1 : my_.views.newest_at;
  if (joining != nullptr && joining->arbitrator && joining->catching_up)
    m.window_start = std::max(m.window_start, std::min(needed, my_.views.newest_at));
  out_.send_to(to.process, std::move(m));
}

void followers::repeat_epoch_start(const peer& to) {
  if (my_.now >= cursors_[to].start_told_at + my_.settings.keepalive_period / 2) send_epoch_start(to);
}

void followers::send_due_starts() {
  for (const auto& [process, p] : my_.peers)
    if (cursors_[p].is_start_due) send_epoch_start(p);
}

void followers::handle(const peer& from, const held& m) {
  cursor& its = cursors_[from];
  if (m.epoch == my_.epoch() && its.next_order == 0) its.next_order = m.upto + 1;
  if (m.epoch < my_.epoch() && !its.is_started) send_epoch_start(from);
}

void followers::handle(const peer& from, const resume& m) {
  if (m.epoch < my_.epoch() && !cursors_[from].is_started) send_epoch_start(from);
  const holding* h = my_.find_holding({from.process, from.seat});
  if (m.next == 0 || m.epoch != my_.epoch() || h == nullptr || h->epoch != my_.epoch()) return;
  if (m.next > my_.log.end() + 1) {
    return out_.refuse(from.process, "it misses position " + std::to_string(m.next) + ", the log ends at " +
                                         std::to_string(my_.log.end()));
  }
  cursors_[from].next_order = m.next;
}

void followers::restart(const peer& p) {
  cursors_[p].next_order = 0;
  cursors_[p].is_started = false;
}

}  // namespace hauberk::replica
