// A seat ends when a committed view removes it, and never comes back.
#include "replica/membership/seats.hpp"

#include <algorithm>
#include <utility>

#include "replica/lookup.hpp"
#include "replica/recovery/advice.hpp"

namespace hauberk::replica {

next_step seats::handle(const peer& from, const removed& m) {
  if (m.what.seat != my_.self || my_.is_idle()) return {};
  if (my_.is_joiner()) return step::take_new_seat{};  // admitted and removed without ever hearing of it
  if (m.known) removed_at_ = std::max(removed_at_, m.at);
  const std::uint64_t known = my_.views.committed ? my_.views.committed->number : 0;
  if (m.history != my_.history.id) {
    if (is_being_admitted()) return {};
    // The group was re-formed without this member. Its history is over, unless a quorum of it is still alive;
    // and even then, if an operator forced the other one. The views here may have gone on for a while.
    const bool is_forced = m.what.view_number >= known + forced_step / 2;
    const bool goes_on =
        my_.primary.is_primary() && !my_.is_frozen();  // a late proof of death frees nobody of a promise
    if ((goes_on && !is_forced) || std::max(m.what.view_number, from.view_number) <= known) return {};
    out_.say(
        base::level::warning,
        from.name + " is in history " + to_string(m.history) +
            (is_forced ? ", which was forced without this member: commits on this side since then are void"
                       : ", which continues this member's history") +
            "; this member asks to join it");
    if (is_forced) forced_ = m.history;
    return step::end_seat{m.what.last, m.known && !m.is_unstored};  // AHEAD 5
  }
  // A process that does not remember me may not know the view that admitted me, and then its message means
  // nothing. But if that view is of an older epoch than the process is in, it would know the view if it had
  // been committed.
  const bool is_cut = !my_.seat.is_admitted && my_.views.newest && my_.views.newest_at > my_.committed() &&
                      from.echo_epoch > my_.log.epoch_at(my_.views.newest_at);
  if (!m.known && my_.is_member() && m.what.view_number < my_.views.newest->number && !is_cut) return {};
  const bool is_news = my_.seat.is_removed ? from.view_number > known : m.what.view_number > known;
  // Or only my log has the view that admits me: it was cut with its leader's last entries.
  const bool is_lost = !my_.seat.is_admitted && !m.known;
  // There could be a later view only once the one that removed me was known to be committed.
  if (my_.seat.has_left() && from.view_number > known) seat_.is_let_go = true;
  if (my_.seat.has_left() || (!is_news && !is_lost)) return {};
  out_.say(base::level::info, from.name + " says that view " + std::to_string(m.what.view_number) +
                                  " removed this member; it asks to join again");
  return step::end_seat{m.what.last, m.known && !m.is_unstored};  // AHEAD 5
}

// Its log is too short to show which of two groups is the later one. Its leader gives way if it has to.
bool seats::is_being_admitted() const {
  const peer* leader = my_.is_follower() ? my_.find_peer(my_.leader()) : nullptr;
  return !my_.seat.is_admitted && leader != nullptr && leader->is_up && leader->history == my_.history.id;
}

// A durable group may be re-formed twice at once, and then neither history goes on from the other.
next_step seats::notice(const peer& other) const {
  const bool is_later = !other.history.is_nil() && other.history != my_.history.id && my_.views.newest &&
                        other.view_number > my_.views.newest->number;
  if (!is_later || !my_.progress.is_durable() || my_.primary.is_primary() || is_being_admitted()) return {};
  out_.say(base::level::warning, other.name + " is in the later history " + to_string(other.history) +
                                     ": this member asks to join it");
  return step::end_seat{};
}

// A seat ends in many ways, and may have ended before the two sides meet.
void seats::notice_force(const peer& other) {
  if (seated_in_ != 0 && !other.history.is_nil() && other.view_number >= seated_in_ + forced_step / 2)
    forced_ = other.history;
}

// The group may have admitted this seat and died before this node heard of it. The founder need not know of
// that view, and admits the seat again.
next_step seats::consider_earlier_admission() const {
  const auto had_it = [&](const auto& one) {
    const view& v = *one.second;
    return v.history != my_.history.id &&
           (v.find(my_.self) != nullptr || v.find_removal(my_.self) != nullptr);
  };
  if (my_.seat.is_admitted || !my_.is_follower() || std::ranges::none_of(my_.log.views(), had_it)) return {};
  return step::end_seat{0, true};
}

void seats::end() {
  const bool is_witness = my_.identity.arbitrator && seat_.is_admitted && !my_.progress.is_durable();
  if (is_witness && my_.last_message != 0) witnessed_ = {my_.history.id, my_.last_message};
  seat_ = {};
}

// The members with data may have come back with less, by a crash or from a snapshot of their disks. In memory
// nothing but this arbitrator shows that.
void seats::report_lost_messages(const view& admitting) {
  const recovered_position had = std::exchange(witnessed_, {});
  if (had.position == 0 || admitting.continues(had)) return;
  out_.say(base::level::error,
           "this arbitrator has seen commits that no member with data has brought back, after a crash or "
           "a restore: " +
               words_for_loss(admitting.shares(had), had));
}

bool seats::note_committed(const view& v) {
  if (v.find(my_.self) != nullptr) {
    report_lost_messages(v);
    seat_.is_admitted = true;
    seated_in_ = v.number;
    forced_ = {};
    return true;
  }
  if (!seat_.is_admitted) return false;  // a view from before my own
  if (!member_state::is_parting(v, my_.self)) {
    seat_.is_removed = true;
    return true;
  }
  const bool has_asked = contains(v.left, my_.self, &member::seat);
  seat_.parted = has_asked ? seat_state::parting::left : seat_state::parting::evicted;
  return false;
}

// While I am not primary I deliver nothing. If the window is full of what the application has not taken, I
// hold nothing more either, and never reach the view that would make me primary again. So I join anew: a
// joiner delivers while it catches up (PROTOCOL 5).
next_step seats::consider_starting_over() {
  // All that I hold is known to be committed by then, so nothing is lost with the seat.
  const bool is_full = !my_.primary.is_primary() && my_.seat.is_admitted && !my_.is_frozen() &&
                       my_.progress.held() == my_.committed() &&
                       my_.progress.backlog_bytes() > my_.settings.window_bytes;
  const bool is_behind = std::any_of(my_.peers.begin(), my_.peers.end(), [&](const auto& one) {
    const peer& p = one.second;
    return p.is_up && p.history == my_.history.id && my_.views.newest &&
           p.view_number > my_.views.newest->number;
  });
  if (!is_full || !is_behind) {
    stuck_since_ = time_point{};
  } else if (stuck_since_ == time_point{}) {
    stuck_since_ = my_.now;
  } else if (my_.now > stuck_since_ + my_.settings.inactive_timeout) {
    stuck_since_ = time_point{};
    out_.say(base::level::warning,
             "the application lags by a whole window (gcache.size), and the group has gone on: this member "
             "asks to join again");
    return step::end_seat{};
  }
  return {};
}

// A database comes back with less than it had received, and an arbitrator has nothing to fill that gap with.
// Without its seat the group is dead, and is re-formed from the newest data.
next_step seats::consider_ending_group() {
  if (!my_.identity.arbitrator || !my_.seat.is_admitted || my_.is_frozen() || my_.is_leaving) return {};
  const auto may_live = [&](const member& m) { return m.is_weighted_data() && !my_.is_proven_dead(m.seat); };
  if (std::ranges::any_of(my_.views.newest->members, may_live)) return {};
  out_.say(base::level::warning,
           "all members with data have ended: this arbitrator lets them re-form the group");
  return step::end_seat{};
}

}  // namespace hauberk::replica
