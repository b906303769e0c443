// The order in which the parts do their work. While a member is calm, only those work that a commit needs.
#include "replica/core.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

#include "base/assert.hpp"
#include "replica/write_ahead.hpp"

namespace hauberk::replica {

core& core::advance_for_commit(time_point now) {
  if (now <= my_.now) return *this;  // one reading of the clock serves a whole batch of inputs
  my_.now = now;
  pledges_.date();
  grants_.expire();
  flow_.begin_moment();
  if (!is_calm()) consider_time();
  return *this;
}

void core::flush() {
  batching_.release();
  const bool was_calm = is_calm();
  if (!was_calm && !look_around()) return;
  std::pair<position_t, position_t> views;
  do {  // what waits for a view goes on at once: no message may come that would wake it
    views = {my_.views.newest_at, my_.views.committed_at};
    if (!was_calm) {
      storing_.advance();
      consider_changes();
      consider_view();
    }
    order_broadcasts();
    commits_.advance_held();
    commit();
    storing_.advance();
    if (!is_calm()) consider_view();
  } while (views != std::pair(my_.views.newest_at, my_.views.committed_at));
  batching_.choose(membership_.is_draining() || placement_.has_heir());
  spread_.pump(membership_.is_draining() || batching_.is_order_deferred());
  if (my_.is_leader() && !my_.senders.find(my_.self)->received.empty()) {
    order_broadcasts();  // a large one may have travelled by now
    commit();
  }
  if (!was_calm) relay();
  if (my_.is_leader()) grants_.consider(membership_.is_draining() || placement_.is_handing_over());
  ordering_.pump();
  carry_out(fetching_.consider());
  serving_.pump();
  commits_.announce_held(batching_, may_acknowledge_with_sync());
  announce_stored();
  lag_.measure(outbox_.in_flight() != 0 || is_throttled(), outbox_.first_uncommitted());
  if (flow_.measure(lag_.paced_by())) {
    heartbeats_.beat_soon();
    end_calm();
  }
  read_lease_.consider();
  pledges_.fit_to_lines(read_lease_.is_wanted());
  fences_.ask_leader();
  heartbeats_.beat_what_is_due();
  fences_.answer_rounds();
  fences_.answer_confirmed();
  if (!was_calm) consider_leaving();
  spread_.ask_again();
  trimming_.trim();
  if (!was_calm && is_steady()) calm_until_ = next_change();
}

// ---- calm ----

// These two conditions are all that steps of commits can break by themselves.
bool core::is_calm() const {
  return my_.now < calm_until_ && my_.views.newest_at <= my_.progress.delivered() &&
         my_.pinned_bytes() <= my_.settings.window_bytes / 2;
}

// Nothing but commits is under way.
bool core::is_steady() const {
  const bool is_primary = my_.primary.is_primary() && my_.primary.is_told && my_.seat.is_admitted;
  const bool is_going = my_.is_leaving || my_.seat.is_removed || my_.is_frozen() || claims_.mine().is_open;
  const bool is_led = my_.is_leader() || (my_.is_follower() && my_.is_led_by_live());
  if (!is_primary || is_going || !is_led || election_.next_deadline() != base::never) return false;
  const view& now = *my_.views.newest;
  const bool is_in_force = my_.views.newest_at <= my_.progress.delivered() && !recorder_.is_writing() &&
                           my_.log.epoch_at(my_.progress.applied()) == my_.epoch();
  if (!is_in_force || !primacy_.is_current() || !now.policy.prepared.empty() || !requests_.is_idle() ||
      !keeper_changes_.is_settled())
    return false;
  const auto is_relayed = [](const auto& one) { return !one.second.via.is_nil(); };
  if (std::ranges::any_of(my_.peers, is_relayed) || flow_.is_behind()) return false;
  return !my_.is_leader() ||
         !(membership_.is_draining() || placement_.has_heir() || membership_.is_view_due());
}

// When time alone may give work to the steps that a calm member skips.
time_point core::next_change() const {
  time_point next = std::min({heartbeats_.next_turn(), joining_.next_deadline(), primacy_.next_deadline()});
  for (const member& m : my_.views.newest->members) {
    if (const peer* p = my_.find_peer(m.seat.process))
      next = std::min(next, p->alive_at + my_.settings.suspect_timeout);
  }
  return next;
}

void core::check_calm() {
  if (!is_calm()) return;
  const auto output = [this] {
    return std::tuple(out_.effects(), out_.events(), my_.log.end(), my_.progress.released());
  };
  const auto times = [this] { return std::pair(my_.primary.backed_until, next_deadline()); };
  const auto output_before = output();
  const auto times_before = times();
  const time_point until = calm_until_;
  consider_time();
  (void)look_around();
  storing_.advance();
  consider_changes();
  consider_view();
  relay();
  heartbeats_.beat_what_is_due();
  consider_leaving();
  HAUBERK_ASSERT(output() == output_before, "the steps that a calm member skips would bring nothing out");
  HAUBERK_ASSERT(times() == times_before, "the steps that a calm member skips would move no deadline");
  HAUBERK_ASSERT(is_steady(), "a calm member is steady");
  calm_until_ = until;
}

// ---- what a calm member skips ----

void core::consider_time() {
  end_calm();
  if (my_.is_gone() || my_.is_idle()) return;
  judge_primacy();
  carry_out(joining_.handle_time());
  for (const auto& [seat, asked] : election_.take_late_requests()) {
    const peer* p = my_.find_seated(seat);
    if (p != nullptr && my_.is_reachable(*p)) take(*p, asked);
  }
  if (election_.yields_for_disk()) step_down("its disk is slow, and others wait for its state file");
  carry_out(election_.consider());
}

// False: this member takes no further step.
bool core::look_around() {
  end_calm();
  if (my_.is_gone()) return false;
  if (my_.now >= heartbeats_.next_turn()) take_turn();
  if (my_.is_gone()) return false;
  if (relaying_.are_routes_due()) choose_routes();
  if (forwarding_.is_choice_due()) choose_forwarders();
  consider_reforming();
  if (my_.is_frozen()) return false;
  keeper_changes_.note_absent();
  if (my_.is_leader()) roll_call_.age(membership_.is_draining());
  return true;
}

void core::relay() {
  relaying_.pump();
  if (my_.is_leader()) spread_.send_receipts();
}

void core::consider_leaving() {
  placement_.ask_heir();
  carry_out(leaving_.consider());
  placement_.ask_heir_to_leave();
}

void core::consider_changes() {
  if (my_.is_gone() || my_.is_joiner() || !my_.in_history()) return;
  requests_.send_due();
  if (my_.is_leader()) {
    changes_.evict_laggards();
    changes_.conclude_settled();
    changes_.ask_for_consent();
  }
  rollout_.consider();
}

// ---- the steps of a commit ----

void core::order_broadcasts() {
  if (!my_.is_leader() || membership_.is_draining() || placement_.is_handing_over()) return;
  if (my_.pinned_bytes() > trimming_.unstable_max() || founding_.is_holding_back()) return;
  // DURABLE 3.
  if (my_.progress.unstored_bytes() > my_.settings.window_bytes / 4 || keeper_changes_.holds_messages())
    return;
  if (!batching_.defer_order()) ordering_.order_all();
}

// A view that commits brings other quorums, by which more may be committed.
void core::commit() {
  if (!my_.in_history() || my_.is_joiner()) return;
  apply_committed();
  while (my_.progress.held() > my_.progress.commit_known()) {  // else nothing here could be news
    const position_t before = my_.progress.applied();
    commits_.count();
    apply_committed();
    if (my_.progress.applied() == before) return;
  }
}

void core::apply_committed() {
  while (const std::optional<position_t> view_at = commits_.apply_until_view()) put_in_force(*view_at);
}

// AHEAD 8. Nothing is released before a quorum has synced it, so nobody gains by hearing earlier that it is
// held. That is otherwise at the holder of a lease, whose word alone is awaited.
bool core::may_acknowledge_with_sync() const {
  if (!my_.is_follower() || !my_.progress.is_durable() || !storing_.awaits_sync()) return false;
  if (read_lease_.is_wanted() || std::ranges::count(my_.holders.seats, my_.self) != 0) return false;
  const view& now = *my_.views.committed;
  return lets_write_ahead(now) && are_keepers_the_voters(now) &&
         history_feed_.writable() == my_.progress.held();
}

void core::announce_stored() {
  storing_.announce();
  if (!my_.is_leader() || !my_.progress.is_durable()) return;
  for (const auto& [process, p] : my_.peers) {
    if (!batching_.is_news_deferred(p)) storing_.tell_stored(p);
  }
}

}  // namespace hauberk::replica
