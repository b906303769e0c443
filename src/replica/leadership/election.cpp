// Elections (PROTOCOL 1, 16, 17). A pre-vote keeps a member that was cut off from disturbing a living leader.
// While a view is pending, every quorum here is one of the old view *and* of the new one.
#include "replica/leadership/election.hpp"

#include <algorithm>
#include <utility>
#include "base/limits.hpp"
#include "replica/lookup.hpp"

namespace hauberk::replica {

bool election::screen(const peer& from, const vote_request& m) {
  // The candidate may have been admitted while I was cut off, and may be the only one that can lead. It
  // counts the votes by its own views. The same holds for a candidate that an undecided view removes.
  const seat_id seat{from.process, from.seat};
  const bool is_removed = !my_.views.newest || my_.views.newest->find_removal(seat) != nullptr;
  const bool is_out = !my_.is_in_current_views(seat) && is_removed;
  if (is_out || my_.is_joiner() || my_.is_gone()) return false;
  if (!m.handover && pledges_.is_given_to_another(from.process)) {  // it need not ask again
    if (late_requests_.size() < base::limits::members_max) late_requests_[seat] = m;
    return false;
  }
  const bool is_led = !m.handover && my_.leader() != from.process && my_.is_led_by_live();
  if (!m.pre) return !is_led;
  const bool granted = m.epoch > my_.epoch() && is_complete(m) && !is_led;
  if (granted) give_way(from, m);
  out_.send_to(from.process, vote{granted ? m.epoch : my_.epoch(), true, granted});
  return false;
}

bool election::is_complete(const vote_request& m) const {
  return std::pair(m.last_epoch, m.last_position) >= std::pair(my_.log.epoch_at(counted()), counted());
}

vote election::decide(const peer& from, const vote_request& m) {
  const bool granted = m.epoch == my_.epoch() && is_complete(m) && my_.leader().is_nil() &&
                       (ballot_.voted_for.is_nil() || ballot_.voted_for == from.process);
  if (granted) {
    ballot_.voted_for = from.process;
    stands_at_ = my_.now + my_.settings.suspect_timeout + random_.below(my_.settings.suspect_timeout / 2);
  }
  return {my_.epoch(), false, granted};
}

std::map<seat_id, vote_request> election::take_late_requests() {
  if (late_requests_.empty() || my_.now < pledges_.until()) return {};
  return std::exchange(late_requests_, {});
}

next_step election::handle(const peer& from, const vote& m) {
  const seat_id seat{from.process, from.seat};
  if ((!my_.is_follower() && !my_.is_candidate()) || !my_.is_in_current_views(seat)) return {};
  if (!m.granted) {
    if (m.epoch > my_.epoch() && !my_.is_led_by_live()) return step::enter_epoch{m.epoch};
    return {};
  }
  const bool counts = m.pre ? m.epoch == asking_.epoch && m.epoch == my_.epoch() + 1
                            : my_.is_candidate() && m.epoch == my_.epoch();
  if (!counts) return {};
  std::vector<seat_id>& votes = m.pre ? asking_.votes : ballot_.votes;
  if (!contains(votes, seat)) votes.push_back(seat);
  if (m.pre) return count_pre_votes();
  return has_won() ? step::win{} : next_step{};
}

next_step election::handle(const peer& from, const handover& m) const {
  if (my_.is_leaving) return {};  // two that leave would hand over to each other for ever
  if (!my_.follows(from.process) || m.epoch != my_.epoch()) return {};
  if (my_.progress.held() < m.log_end || !may_stand()) return {};
  if (my_.log.end() > m.log_end) return {};  // the leader has gone on, and may have its lease again
  if (!my_.views.newest || my_.views.newest->number != m.view_number) return {};
  return step::stand{.is_handover = true};
}

next_step election::consider() {
  if (!my_.is_follower() && !my_.is_candidate()) return {};
  if (my_.is_frozen() || my_.is_led_by_live() || !may_stand()) {
    stop_standing();
    return {};
  }
  if (stands_at_ == base::never) {
    const peer* p = my_.find_peer(my_.leader());
    const bool is_dead = p != nullptr && p->is_refused;
    schedule(is_dead ? my_.settings.keepalive_period / 4 : my_.settings.suspect_timeout / 5);
  }
  if (my_.now < stands_at_) return {};
  if (!pledges_.is_given_to_another(my_.self.process)) return ask_for_pre_votes();
  stands_at_ = pledges_.until();
  return {};
}

// No member gets a view from me before it is in my state file. So another member leads meanwhile, if one can.
// If all disks are slow that one does no better, so each time the leaders wait longer.
bool election::yields_for_disk() {
  if (!my_.is_leader()) return false;
  if (!recorder_.is_writing() && recorder_.took() < my_.settings.suspect_timeout) yields_ = 0;
  const duration patience = my_.settings.suspect_timeout * (1U << std::min(yields_, 6U));
  if (my_.vouched() == my_.log.end() || !recorder_.is_slow(patience)) return false;
  const auto may_lead = [&](const member& m) {
    return m.seat != my_.self && m.weight > 0 && !m.catching_up && !my_.is_suspected(m.seat) &&
           (my_.identity.arbitrator || !m.arbitrator);
  };
  if (!my_.views.committed || std::ranges::none_of(my_.views.committed->members, may_lead)) return false;
  ++yields_;
  return true;
}

void election::schedule(duration within) {
  // An arbitrator waits longer than the others: it leads only if no member with data can (PROTOCOL 18).
  const duration patience = my_.identity.arbitrator ? my_.settings.suspect_timeout / 2 : duration{};
  stands_at_ = std::min(stands_at_, my_.now + patience + random_.below(within));
}

void election::stop_standing() {
  stands_at_ = base::never;
  asking_.epoch = 0;
}

void election::forget_epoch() {
  ballot_ = {};
  asking_.epoch = 0;
}

time_point election::next_deadline() const {
  return late_requests_.empty() ? stands_at_ : std::min(stands_at_, pledges_.until());
}

next_step election::ask_for_pre_votes() {
  if (asking_.epoch != my_.epoch() + 1) asking_.votes = {my_.self};
  asking_.epoch = my_.epoch() + 1;
  stands_at_ = my_.now + my_.settings.suspect_timeout / 8 + random_.below(my_.settings.suspect_timeout / 4);
  out_.send_to_all(request(true));
  return count_pre_votes();
}

bool election::ask_for_votes(bool is_handover) {
  ballot_.voted_for = my_.self.process;
  ballot_.votes = {my_.self};
  ballot_.dead = my_.dead;
  ballot_.is_handover = is_handover;
  // A split vote is tried again soon: where a bare quorum is left, all of it must agree on one.
  stands_at_ = my_.now + my_.settings.suspect_timeout / 3 + random_.below(my_.settings.suspect_timeout / 2);
  out_.send_to_all(request(false));
  return has_won();
}

void election::note_link_up(const peer& with) {
  if (my_.is_candidate() && my_.is_in_current_views({with.process, with.seat}))
    out_.send_to(with.process, request(false));
}

vote_request election::request(bool pre) const {
  return {.epoch = pre ? asking_.epoch : my_.epoch(),
          .pre = pre,
          .handover = !pre && ballot_.is_handover,
          .last_epoch = my_.log.epoch_at(my_.progress.held()),
          .last_position = my_.progress.held()};
}

// A candidate may ask for the next epoch while votes for this one are still on their way. The two are never
// mixed.
next_step election::count_pre_votes() const {
  if (!my_.wins(asking_.votes, my_.dead) || pledges_.is_given_to_another(my_.self.process)) return {};
  return step::stand{};
}

// Two candidates at the same time would split the votes, and a bare quorum could then elect neither. So one
// of the two gives way, but only once in an epoch, since the other may be unable to win.
void election::give_way(const peer& to, const vote_request& m) {
  const bool is_asking = asking_.epoch == my_.epoch() + 1;
  const auto mine = std::pair(my_.log.epoch_at(my_.progress.held()), my_.progress.held()),
             its = std::pair(m.last_epoch, m.last_position);
  const bool is_better = its > mine || (its == mine && to.process < my_.self.process);
  if (!is_asking || !is_better || gave_way_in_ == my_.epoch()) return;
  gave_way_in_ = my_.epoch();
  asking_.epoch = 0;
  stands_at_ = my_.now + my_.settings.suspect_timeout / 4 + random_.below(my_.settings.suspect_timeout / 4);
}

bool election::may_stand() const {
  if (!my_.is_follower() && !my_.is_candidate()) return false;
  if (!my_.seat.is_admitted || !my_.views.committed || !my_.views.newest ||
      recorder_.is_slow(my_.settings.suspect_timeout))
    return false;
  // A pending view may take the weight of this member. A leader that stepped down with such a view in its log
  // has to stand again if nobody can be elected without it. It hands over once the view is committed.
  const auto counts = [&](const view_ptr& in) {
    const member* me = in->find(my_.self);
    return me != nullptr && me->weight > 0 && !me->catching_up;
  };
  return counts(my_.views.newest) || counts(my_.views.committed);
}

}  // namespace hauberk::replica
