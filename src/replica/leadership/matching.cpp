// Matching of logs (PROTOCOL 2).
#include "replica/leadership/matching.hpp"

#include <algorithm>
#include <utility>

#include "base/limits.hpp"
#include "replica/delivery/flow.hpp"
#include "replica/leadership/election.hpp"
#include "replica/liveness/heartbeats.hpp"
#include "replica/membership/joining.hpp"
#include "replica/membership/membership.hpp"
#include "replica/membership/seats.hpp"
#include "replica/ordering/commits.hpp"
#include "replica/ordering/fetching.hpp"
#include "replica/ordering/spread.hpp"
#include "replica/recovery/catch_up.hpp"
#include "replica/recovery/recorder.hpp"
#include "replica/recovery/reforming.hpp"

namespace hauberk::replica {

void matching::handle(peer& from, const epoch_start& m) {
  if (m.seat_number != my_.self.number || my_.is_gone()) return;
  if (m.epoch < my_.epoch) return;
  if (my_.role != role::joiner && m.history != my_.history) return;
  if (my_.role == role::leader && m.epoch == my_.epoch) {
    out_.refuse(from.process,
                "it claims to lead epoch " + std::to_string(m.epoch) + ", which this member leads");
    return;
  }
  if (m.epoch == my_.epoch && !my_.leader.is_nil() && my_.leader != from.process) return;
  // Said once more, as by relay things get lost and overtaken: what was matched is not cut again.
  const bool is_again = my_.role == role::follower && m.epoch == my_.matched && my_.leader == from.process;
  const bool may_skip = my_.identity.arbitrator && my_.role == role::joiner;
  position_t prefix = is_again ? my_.progress.held : common_prefix(m);
  // What an arbitrator has of another history is void: its last position may be this one's, too, and stand
  // for something else.
  if (may_skip && m.history != my_.history) prefix = skip_to(m.window_start);
  if (prefix < my_.committed()) {
    out_.refuse(from.process,
                "its log contradicts position " + std::to_string(prefix + 1) + ", which is committed here");
    return;
  }
  if (m.window_start > prefix + 1 && may_skip) prefix = skip_to(m.window_start);
  if (m.window_start > prefix + 1 && !(is_again && my_.identity.arbitrator)) {
    // An arbitrator keeps no history. The next leader may have it.
    const member* leading = my_.views.newest ? my_.views.newest->find_process(from.process) : nullptr;
    if (leading != nullptr && leading->arbitrator) return;
    if (my_.identity.arbitrator)
      return seats_.leave_old(0, false);  // it needs nothing of what it missed: it begins anew
    catch_up_.begin(transfer_words("this member has", prefix, from.name, m.window_start));
    return;
  }
  if (is_again && m.window_start > prefix + 1 && is_left_behind()) return;
  if (is_again) {
    commits_.announce_again();
    return spread_.send_resume(from, asks::order);
  }
  follow(from, m, prefix);
}

void matching::send_epoch_start(peer& to) {
  if (!my_.views.newest || my_.role != role::leader) return;
  const seat_id seat{to.process, to.seat};
  // Who is being let go may not have the view that says so, and would ask a leader that has no time for it.
  if (!my_.is_in_current_views(seat) && !my_.is_parting(*my_.views.newest, seat)) return;
  const member* joining = my_.views.newest->find(seat);
  if (joining != nullptr && membership_.lacks_its_view(*joining)) return;  // there is a new one soon
  // Another member may lead before it has that view, and would not know that this one waits.
  const bool is_only_in_newest = !my_.views.committed || my_.views.committed->find(seat) == nullptr;
  to.is_start_due = is_only_in_newest && joining != nullptr && my_.vouched() < my_.views.newest_at;
  if (to.is_start_due) return;
  to.next_order = 0;
  to.is_started = true;
  to.start_told_at = my_.now;
  epoch_start m;
  m.history = my_.history;
  m.epoch = my_.epoch;
  m.seat_number = to.seat;
  m.window_start = my_.log.start();
  m.log_end = my_.log.end();
  m.boundaries = my_.log.boundaries();
  if (m.boundaries.size() > base::limits::boundaries_max) {  // very many epochs: only the newest can be told
    m.boundaries.erase(m.boundaries.begin(), m.boundaries.end() - base::limits::boundaries_max);
    m.window_start = std::max(m.window_start, m.boundaries.front().first + 1);
  }
  // An arbitrator that joins needs nothing from before this view: all that is committed.
  if (joining != nullptr && joining->arbitrator && joining->catching_up)
    m.window_start = std::max(m.window_start, my_.views.newest_at);
  out_.send_to(to.process, std::move(m));
}

void matching::send_due_starts() {
  for (auto& [process, p] : my_.peers)
    if (p.is_start_due) send_epoch_start(p);
}

void matching::cut(position_t upto) {
  bool is_view_cut = false;
  while (my_.log.end() > upto) {
    entry e = my_.log.pop_back();
    if (e.what == kind::view) is_view_cut = true;
    if (e.what != kind::message) continue;
    sender& s = my_.senders[e.sender];
    s.ordered = e.sequence - 1;
    if (e.has_payload) s.received.put_back(e.sequence, std::move(e.payload));
  }
  my_.progress.held = std::min(my_.progress.held, upto);
  fetching_.note_cut();
  for (auto& [process, p] : my_.peers) {
    if (p.serves.last > upto) p.serves.next = 0;
  }
  if (is_view_cut) find_newest_view();
}

// The leader's log and mine are the same up to `prefix`.
void matching::follow(peer& from, const epoch_start& m, position_t prefix) {
  const bool is_admission = my_.role == role::joiner;
  const bool is_new_history = my_.history != m.history;
  election_.enter_epoch(m.epoch);
  my_.history = from.history = m.history;
  my_.role = role::follower;
  my_.leader = from.process;
  election_.stop_standing();
  cut(prefix);
  if (is_new_history) commits_.forget_old_history();
  // Entries from the application have no epoch here, but the followers of a later leader will ask for it.
  epoch_t base = 0;
  for (const boundary& b : m.boundaries) {
    if (b.first <= my_.log.end()) base = b.epoch;
  }
  my_.log.know_base(base);
  my_.matched = my_.epoch;
  recorder_.forget_pending(m);
  my_.epoch_dead.clear();
  if (my_.log.end() >= my_.log.start()) {
    for (const boundary& b : my_.log.boundaries()) {
      if (b.epoch == my_.matched && my_.log.holds(b.first) && my_.log.at(b.first).what == kind::noop) {
        my_.epoch_dead = my_.log.dead_at(b.first);
      }
    }
  }
  fetching_.begin_anew();
  commits_.announce_again();
  for (const auto& [seat, h] : my_.holdings) {
    if (h.epoch <= my_.matched && my_.is_in_current_views(seat)) commits_.learn_committed(h.committed);
  }
  if (is_admission) {
    joining_.note_matched();
    reforming_.note_admission();
    for (auto& [process, p] : my_.peers) {
      p.next_data = 1;  // a new seat: nobody has anything of mine
      p.next_offset = 0;
      if (p.is_up) spread_.send_resume(p, asks::payloads);
    }
    heartbeats_.beat_all();
  } else {
    spread_.send_resume(from, asks::payloads);
  }
}

position_t matching::common_prefix(const epoch_start& m) const {
  position_t at = std::min(my_.progress.held, m.log_end);
  const position_t base = my_.log.start() - 1;
  auto next = m.boundaries.rbegin();
  for (; at > base; --at) {
    while (next != m.boundaries.rend() && next->first > at) ++next;
    // Below the leader's window nothing can be compared, nor can entries that came from its application
    // (epoch 0). Only what is committed is certain to be the same.
    if (next == m.boundaries.rend() || next->epoch == 0) return std::min(at, my_.committed());
    if (next->epoch == my_.log.epoch_at(at)) return at;
  }
  return at;  // the base was delivered (or came from the application): it is committed
}

// An arbitrator never needs what it missed, and continues like one that has just joined. The view with which
// it begins says how far each sender was ordered; in another history that may be less.
position_t matching::skip_to(position_t start) {
  my_.log.reset(start, 0);
  for (sender& s : my_.senders) {
    s.ordered = 0;
    s.received.restart(1);
  }
  my_.founded_at = 0;
  my_.progress = progress(start - 1);
  flow_.forget();
  my_.views.committed = my_.views.newest = nullptr;
  my_.views.committed_at = my_.views.newest_at = 0;
  return my_.progress.held;
}

// An arbitrator that the window has left behind asks to join again: it needs nothing of what it missed.
bool matching::is_left_behind() {
  if (left_behind_at_ != my_.progress.held) {
    left_behind_at_ = my_.progress.held;
    left_behind_since_ = my_.now;
  }
  if (my_.now < left_behind_since_ + my_.settings.suspect_timeout) return false;
  out_.say(base::level::warning,
           "the group's history has moved on past this arbitrator: it asks to join again");
  seats_.leave_old(0, false);
  return true;
}

void matching::find_newest_view() {
  const auto& views = my_.log.views();
  if (views.empty()) {
    my_.views.newest = my_.views.committed;
    my_.views.newest_at = my_.views.committed_at;
  } else {
    my_.views.newest = views.rbegin()->second;
    my_.views.newest_at = views.rbegin()->first;
  }
}

}  // namespace hauberk::replica
