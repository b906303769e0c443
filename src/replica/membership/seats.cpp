// A seat ends when a committed view removes it, and never comes back.
#include "replica/membership/seats.hpp"

#include <algorithm>
#include <utility>

#include "replica/delivery/flow.hpp"
#include "replica/delivery/tickets.hpp"
#include "replica/leadership/election.hpp"
#include "replica/leadership/matching.hpp"
#include "replica/liveness/heartbeats.hpp"
#include "replica/liveness/primacy.hpp"
#include "replica/membership/admission.hpp"
#include "replica/membership/joining.hpp"
#include "replica/membership/leaving.hpp"
#include "replica/ordering/spread.hpp"
#include "replica/recovery/reforming.hpp"

namespace hauberk::replica {

void seats::handle(peer& from, const removed& m) {
  if (m.what.seat != my_.self) return;
  if (my_.role == role::joiner) return take_new();  // admitted and removed without ever hearing of it
  if (m.known) my_.heard_committed = std::max(my_.heard_committed, m.at);
  const std::uint64_t known = my_.views.committed ? my_.views.committed->number : 0;
  if (m.history != my_.history) {
    // The group was re-formed without this member. Its history is over, unless a quorum of it is still alive;
    // and even then, if an operator forced the other one. The views here may have gone on for a while.
    const bool is_forced = m.what.view_number >= known + forced_step / 2;
    const bool goes_on = my_.is_primary && !my_.is_frozen;  // a late proof of death frees nobody of a promise
    if ((goes_on && !is_forced) || std::max(m.what.view_number, from.view_number) <= known) return;
    out_.say(base::level::warning,
             from.name + " is in history " + to_string(m.history) +
                 (is_forced ? ", which an operator forced (pc.bootstrap) beside the one here: "
                              "what was committed here since then is void"
                            : ", which went on from the one here") +
                 "; this member asks to join it");
    if (is_forced) overruled_ = my_.history;
    return leave_old(m.what.last, m.known);
  }
  // A process that does not remember me may not know the view that admitted me, and then its message means
  // nothing. But if that view is of an older epoch than the process is in, it would know the view if it had
  // been committed.
  const bool is_cut = !my_.seat.is_admitted && my_.views.newest && my_.views.newest_at > my_.committed() &&
                      from.echo_epoch > my_.log.epoch_at(my_.views.newest_at);
  if (!m.known && my_.is_member() && m.what.view_number < my_.views.newest->number && !is_cut) return;
  const bool is_news = my_.seat.is_removed ? from.view_number > known : m.what.view_number > known;
  // Or only my log has the view that admits me: it was cut with its leader's last entries.
  const bool is_lost = !my_.seat.is_admitted && !m.known;
  // There could be a later view only once the one that removed me was known to be committed.
  if (my_.seat.has_left && from.view_number > known) my_.seat.is_let_go = true;
  if (my_.seat.has_left || (!is_news && !is_lost)) return;
  out_.say(base::level::info, from.name + " says that view " + std::to_string(m.what.view_number) +
                                  " removed this member; it asks to join again");
  leave_old(m.what.last, m.known);
}

void seats::farewell(errc reason, std::string text) {
  if (my_.is_gone()) return;
  tickets_.end_all();
  end_ = farewell_event{reason, std::move(text), !overruled_.is_nil() && overruled_ == my_.history};
  out_.tell(*end_);
  my_.role = role::gone;
  my_.is_primary = false;
}

// This stay has ended. What was not ordered never will be. A new seat asks for admission, with the log up to
// what is committed. Broadcasts that were ordered come back while this member catches up.
void seats::leave_old(sequence_t last, bool known) {
  // Nobody may remember where this seat ended: what does not come back before the next view of mine is
  // unknown.
  if (known) tickets_.end_above(last);
  tickets_.end_stay(known);
  my_.seat = {};
  reforming_.take_back_promise();
  primacy_.judge();
  my_.told_primary = false;  // the next view tells
  matching_.cut(my_.committed());
  my_.senders.of(my_.self).received.clear();
  joining_.begin_again({my_.history, my_.progress.held});
  my_.role = role::joiner;
  my_.epoch = my_.matched = 0;  // votes and holdings were the old seat's
  my_.leader = uuid{};
  election_.forget_votes();
  my_.lead.reset();
  admission_.forget_all();
  my_.leavers.clear();
  if (my_.is_leaving) return farewell(errc::ok, "left the group");
  take_new();
}

// A seat never comes back, so every attempt to join after a removal has a new one.
void seats::take_new() {
  ++my_.self.number;
  tickets_.begin_stay();
  joining_.ask_now();
  for (auto& [process, p] : my_.peers) {
    if (p.is_up) spread_.send_resume(p, asks::payloads);
  }
  heartbeats_.beat_all();
}

// While I am not primary I deliver nothing. If the window is full of what the application has not taken, I
// hold nothing more either, and never reach the view that would make me primary again. So I join anew: a
// joiner delivers while it catches up (PROTOCOL 5).
void seats::consider_starting_over() {
  // All that I hold is known to be committed by then, so nothing is lost with the seat.
  const bool is_full = !my_.is_primary && my_.seat.is_admitted && !my_.is_frozen &&
                       my_.progress.held == my_.committed() && flow_.bytes() > my_.settings.window_bytes;
  const bool is_behind = std::any_of(my_.peers.begin(), my_.peers.end(), [&](const auto& one) {
    const peer& p = one.second;
    return p.is_up && p.history == my_.history && my_.views.newest &&
           p.view_number > my_.views.newest->number;
  });
  if (!is_full || !is_behind) {
    stuck_since_ = time_point{};
  } else if (stuck_since_ == time_point{}) {
    stuck_since_ = my_.now;
  } else if (my_.now > stuck_since_ + my_.settings.inactive_timeout) {
    stuck_since_ = time_point{};
    out_.say(
        base::level::warning,
        "the application lags by a whole window (gcache.size), and the group has gone on: this member asks "
        "to join again");
    leave_old(0, false);
  }
}

// A database comes back with less than it had received, and an arbitrator has nothing to fill that gap with.
// Without its seat the group is dead, and is re-formed from the newest data.
void seats::consider_ending_group() {
  if (!my_.identity.arbitrator || !my_.seat.is_admitted || my_.is_frozen || my_.is_leaving) return;
  const auto may_live = [&](const member& m) { return m.is_weighted_data() && !my_.is_proven_dead(m.seat); };
  if (std::ranges::any_of(my_.views.newest->members, may_live)) return;
  out_.say(base::level::warning,
           "all members with data have ended: this arbitrator lets them re-form the group");
  leave_old(0, false);
}

void seats::notice(peer& p) {
  if (p.history == my_.history)
    notice_stranger(p);
  else
    notice_ancestor(p);
}

// Tells a process of this history that its seat is over. Otherwise it would wait for ever.
void seats::notice_stranger(peer& p) {
  if (!my_.views.committed || !my_.seat.is_admitted) return;
  const seat_id seat{p.process, p.seat};
  const view_ptr known = my_.views.committed;
  if (const removal* gone = known->find_removal(seat)) {
    // A member that left learns it from the log, and from us only if it seems to have missed that.
    const bool is_leaving = my_.now < my_.views.committed_since + my_.settings.suspect_timeout &&
                            my_.is_parting(*my_.views.committed, seat);
    // Nor one who may still be needed: it gives up its vote when it hears this.
    const bool is_needed = gone->view_number == my_.views.committed->number && !leaving_.is_released();
    if (!is_leaving && !is_needed)
      out_.send_to(p.process, removed{my_.history, *gone, true, my_.views.newest_at});
    return;
  }
  if (my_.views.committed->find(seat) != nullptr || my_.is_in_newest(seat)) {
    strangers_.erase(p.process);
    return;
  }
  if (!my_.is_primary) {  // it may be in a view that I have not heard of
    strangers_.erase(p.process);
    return;
  }
  const time_point since = strangers_.try_emplace(p.process, my_.now).first->second;
  if (my_.now < since + 2 * my_.settings.inactive_timeout) return;
  strangers_.erase(p.process);
  out_.send_to(p.process, removed{my_.history, {seat, 0, my_.views.committed->number}, false, 0});
}

// For a member of a history that this one continues: its own is over.
void seats::notice_ancestor(const peer& p) {
  if (!my_.is_primary || !my_.views.committed) return;
  const auto& forks = my_.views.committed->forks;
  const bool is_ancestor = std::any_of(
      forks.begin(), forks.end(), [&](const recovered_position& fork) { return fork.history == p.history; });
  if (!is_ancestor) return notice_rival(p);
  if (p.seat == 0) return;
  const seat_id seat{p.process, p.seat};
  const removal* gone = my_.views.committed->find_removal(seat);
  out_.send_to(p.process,
               removed{my_.history, gone != nullptr ? *gone : removal{seat, 0, my_.views.committed->number},
                       gone != nullptr, my_.views.committed_at});
}

// Both sides of a cut were forced. A node that merely brings a state of such a history is soon gone again.
void seats::notice_rival(const peer& p) {
  if (std::min(p.view_number, my_.views.committed->number) < forced_step / 2) return;
  if (rival_ != p.history || my_.now > rival_seen_ + my_.settings.inactive_timeout) rival_since_ = my_.now;
  rival_ = p.history;
  rival_seen_ = my_.now;
  if (my_.now < rival_since_ + 2 * my_.settings.suspect_timeout) return;
  out_.say_often("split brain: both sides of a cut went on, here as history " + to_string(my_.history) +
                 " and at the other side as " + to_string(p.history) +
                 ". They are two groups now, and neither is merged or overwritten. Send clients to one side "
                 "only, save what the other has in addition, and let its members take a copy");
}

}  // namespace hauberk::replica
