// Views (PROTOCOL 1, 5, 6, 9, 19). Only the leader proposes one, and only when everything in its log is
// committed. So it first stops ordering.
#include "replica/membership/membership.hpp"

#include <algorithm>
#include <chrono>
#include <functional>
#include <utility>

#include "base/limits.hpp"

namespace hauberk::replica {

namespace {
/// A joiner that is this close to the end gets the rest while the log drains before the view. What it still
/// lacks then, nobody commits without it.
constexpr position_t caught_up_entries = 4096;
constexpr std::uint64_t caught_up_bytes = 1U << 20U;
constexpr std::uint64_t little_bytes = 16U << 10U;
/// A member that leaves may have to wait until a silent one is removed, but programs give it only ten
/// seconds.
constexpr duration leaver_patience = std::chrono::seconds(5);
}  // namespace

std::optional<view> membership::consider() {
  const bool is_settled = my_.views.newest_at <= my_.progress.applied();
  if (!my_.is_leader() || !is_settled || my_.log.epoch_at(my_.progress.applied()) != my_.epoch())
    return std::nullopt;
  const bool is_drained = my_.progress.applied() == my_.log.end() && my_.holders.seats.empty();  // LEASE 4
  if (is_draining_ ? !is_drained : !is_view_due()) return std::nullopt;
  is_draining_ = false;
  if (placement_.is_handing_over() || leaving_.is_awaited_by_leaver() || placement_.is_only_standing_in())
    return std::nullopt;
  std::optional<view> next = wanted_view();
  if (!next || !is_committable(*next)) return std::nullopt;
  if (is_drained) return next;
  is_draining_ = true;
  return std::nullopt;
}

// A cheap check first: nearly always nothing has to change.
bool membership::is_view_due() const {
  if (leaving_.has_leavers() || admission_.waiting() != 0 || !requests_.changes().empty() ||
      rollout_.is_due() || keeper_changes_.next_step())
    return true;
  if (my_.pinned_bytes() > my_.settings.window_bytes / 2) return true;
  return std::any_of(
      my_.views.newest->members.begin(), my_.views.newest->members.end(),
      [&](const member& m) { return m.catching_up || my_.is_suspected(m.seat) || flow_.is_behind(m.seat); });
}

std::optional<view> membership::wanted_view() {
  rollout_.forget_step();
  view next = next_view();
  for (const member& m : my_.views.newest->members) judge_member(m, next);
  for (const member& m : my_.views.newest->members) let_go(m, next);
  // Who alone has all the data stays until somebody else does.
  if (!is_data_among(next.members) && is_data_among(next.left)) {
    next.members.insert(next.members.end(), next.left.begin(), next.left.end());
    next.members.back().last = my_.senders.ordered(next.members.back().seat);
    next.left.clear();
  }
  admission_.admit(next);
  if (!requests_.changes().empty() && !keeper_changes_.holds_eviction())
    attempt(next, [&](view& with) { changes_.apply_first(with); });
  demote_laggards(next);
  if (auto keepers = keeper_changes_.next_step()) next.keepers = std::move(*keepers);
  next.protocol = next.common_protocol();
  std::ranges::sort(next.members, {}, &member::seat);
  for (const member& m : next.lost) {
    if (my_.is_proven_dead(m.seat)) next.dead.push_back(m.seat);
  }
  for (auto* gone : {&next.left, &next.lost, &next.evicted}) {
    for (member& m : *gone) {
      forget_words(m);
      next.removed.push_back({m.seat, my_.senders.ordered(m.seat), next.number});
    }
  }
  if (next.removed.size() > base::limits::removed_max) {
    next.removed.erase(next.removed.begin(), next.removed.end() - base::limits::removed_max);
  }
  const bool is_view_awaited = std::ranges::any_of(my_.views.newest->members, [&](const member& m) {
    return my_.lacks_its_view(m) && !my_.is_suspected(m.seat);
  });
  const auto same = [](const member& a, const member& b) {
    return a.seat == b.seat && a.weight == b.weight && a.weight_wanted == b.weight_wanted &&
           a.catching_up == b.catching_up;
  };
  if (std::ranges::equal(next.members, my_.views.newest->members, same) &&
      next.bans == my_.views.newest->bans && next.keepers == my_.views.newest->keepers && !is_view_awaited) {
    next = next_view();
    return rollout_.take_step(next) ? std::optional(std::move(next)) : std::nullopt;
  }
  if (const member* m = rollout_.gone_unproved(next)) {
    next = next_view();
    rollout_.abort_for(*m, next);
  }
  return next;
}

// The newest one with nothing changed.
view membership::next_view() {
  view next = *my_.views.newest;
  ++next.number;
  next.forget_changes();
  for (member& m : next.members) m.last = my_.senders.ordered(m.seat);
  if (next.policy.prepared.empty()) {
    next.policy.by.clear();
    next.policy.is_trial = false;
  }
  return next;
}

// Applies one change, unless it has to wait for answers. The other changes go on without it.
void membership::attempt(view& next, const std::function<void(view&)>& step) {
  view with = next;
  step(with);
  if (roll_call_.is_answered(with)) next = std::move(with);
}

bool membership::is_committable(const view& next) const {
  // Arbitrators never go on without a member that has the data.
  if (!is_data_among(next.members)) return false;
  std::vector<seat_id> who = my_.live_seats();
  // Not before the members of `next` echo my beats: my own lease must hold in that view, too.
  return is_quorum(*my_.views.newest, who, my_.epoch_dead) && is_quorum(next, who, my_.epoch_dead) &&
         primacy_.lease_of(next) > my_.now;
}

// One of them has all the data. If all members that had them are dead, it is enough that one may get them.
bool membership::is_data_among(const std::vector<member>& who) const {
  const auto may_return = [&](const member& m) {
    return m.is_weighted_data() && !my_.is_proven_dead(m.seat);
  };
  const bool is_there_data = std::ranges::any_of(my_.views.newest->members, may_return);
  return std::ranges::any_of(who, [&](const member& m) {
    const bool has_all =
        m.seat == my_.self || m.weight > 0 || my_.held_here(m.seat) >= my_.progress.applied();
    return m.weight_wanted > 0 && !m.arbitrator && (has_all || !is_there_data);
  });
}

void membership::judge_member(const member& m, view& next) {
  if (m.seat == my_.self) return;
  const auto at = std::ranges::find(next.members, m.seat, &member::seat);
  if (leaving_.is_ready(m.seat)) return;
  const bool is_leaving = leaving_.is_leaver(m.seat);
  const peer* p = my_.find_peer(m.seat.process);
  const bool is_refused = p != nullptr && p->is_refused && !p->is_up;
  const duration shortest = my_.settings.surely_silent_after();
  const duration longest =
      leaving_.has_leavers() ? std::max(shortest, leaver_patience) : my_.settings.inactive_timeout;
  const duration patience = is_refused ? shortest : std::min(my_.settings.inactive_timeout, longest);
  // Who dies before all that it had sent is here goes like any other that dies.
  const bool is_lost = my_.is_silent(m.seat, patience);
  if (p != nullptr && p->seat == m.seat.number) heartbeats_.condemn(*p, is_lost);  // one-sided is down, too
  if (is_lost) {
    const time_point gate = my_.proposal_gate(m.seat);
    if (gate > my_.now) return;
    next.lost.push_back(m);
    next.members.erase(at);
    return;
  }
  if (m.catching_up && !is_leaving) {
    const position_t upto = my_.held_here(m.seat);
    // Ready is a joiner that holds the view that admitted it, so that its state file can prove its death
    // (PROTOCOL 5, 7a). What it still lacks is in my window, and stays there until it has it (PROTOCOL 9).
    // Under load every follower lags, so it is enough to have what all members with weight have.
    const bool is_near =
        (upto >= my_.progress.stable() || is_nearly_here(m.seat, upto)) && is_kept_from(upto + 1);
    const bool has_view = upto >= my_.views.newest_at;
    const bool is_ready = !my_.is_suspected(m.seat) && has_view && is_near && reaches_back(m.seat);
    const bool stays_demoted = flow_.is_demoted_for_backlog(*my_.views.newest, m) && !flow_.keeps_up(m.seat);
    if (is_ready && !stays_demoted && !(p != nullptr && flow_.applies_first(m, *p))) {
      attempt(next, [&](view& with) {
        member& one = with.members[static_cast<std::size_t>(at - next.members.begin())];
        one.catching_up = false;
        one.weight = one.weight_wanted;
      });
    }
  }
}

// One member leaves with each view, and after the silent ones are removed, since it helps with that.
void membership::let_go(const member& m, view& next) {
  if (!leaving_.is_ready(m.seat) || !next.left.empty() || keeper_changes_.holds_leavers()) return;
  attempt(next, [&](view& without) {
    without.left.push_back(m);
    std::erase_if(without.members, [&](const member& one) { return one.seat == m.seat; });
  });
}

// Comes last, when it is known which members go: two with weight and data have to stay. A member that blocks
// the senders is demoted at once, without the round trip for answers. Under such load every live member has
// sent something recently.
void membership::demote_laggards(view& next) {
  const auto speaks = [&](const member& m) {
    const peer* p = my_.find_peer(m.seat.process);
    return m.seat == my_.self || (p != nullptr && my_.is_speaking(*p));
  };
  for (std::size_t i = 0; i < next.members.size(); ++i) {
    const member& m = next.members[i];
    const member* before = my_.views.newest->find(m.seat);
    if (m.seat == my_.self || before == nullptr || m.weight == 0 || before->weight == 0) continue;
    const bool is_slow = flow_.is_behind(m.seat) && flow_.is_demoted_for_backlog(next, m);
    if (!is_slow && !(flow_.is_spared_by(next, m) && is_laggard(m, my_.held_here(m.seat)))) continue;
    view with = next;
    with.members[i].weight = 0;
    with.members[i].catching_up = true;
    std::vector<seat_id> speaking;
    for (const member& one : with.members) {
      if (speaks(one)) speaking.push_back(one.seat);
    }
    if (is_slow ? roll_call_.is_answered(with) : is_quorum(with, speaking, my_.epoch_dead))
      next = std::move(with);
  }
}

// A silent member whose gap fills half of the window is demoted, so that the window moves on before the
// senders have to wait (PROTOCOL 9). A live member sends in every period, and under load all the time. This
// is no suspicion yet: the member gets its weight back by the next view but one.
bool membership::is_laggard(const member& m, position_t upto) const {
  const bool is_own = my_.retired < my_.progress.stable() &&
                      my_.retired >= my_.progress.delivered();  // my application is in the way
  const bool is_in_the_way =
      my_.pinned_bytes() > my_.settings.window_bytes / 2 && upto <= my_.retired && !is_own;
  if (!is_in_the_way) return false;
  if (const peer* p = my_.find_peer(m.seat.process); p != nullptr && my_.is_far(*p)) {
    if (m.arbitrator && upto < my_.committed())
      return true;  // its line is too thin, and it has no data to lose
    // A long line delays echoes while TCP gains speed. Once demoted, the member would never catch up.
    return my_.is_suspected(m.seat) || my_.now - p->last_frame_at >= my_.settings.suspect_timeout / 2;
  }
  if (my_.is_suspected(m.seat) || my_.is_silent(m.seat, my_.settings.suspect_timeout / 2)) return true;
  const sender* s = my_.senders.find(m.seat);
  if (s != nullptr && s->received.partial() > 0) return false;  // its own large payload fills its link
  return !my_.is_speaking(my_.peers.at(m.seat.process));
}

// The member lacks little, in entries and in bytes, and no more than it received recently. Over a slow link
// even a little could keep the group from committing for long.
bool membership::is_nearly_here(const seat_id& seat, position_t upto) const {
  if (upto + caught_up_entries < my_.log.end()) return false;
  std::uint64_t lacked = 0;
  for (position_t at = my_.log.end(); at > upto && my_.log.holds(at) && lacked <= caught_up_bytes; --at)
    lacked += my_.log.bytes_at(at);
  const holding* h = my_.find_holding(seat);
  std::uint64_t got = little_bytes;
  for (position_t at = upto; h != nullptr && at > h->earlier && my_.log.holds(at) && got < lacked; --at)
    got += my_.log.bytes_at(at);
  return lacked <= std::min(got, caught_up_bytes);
}

// It is in my window and in that of every other member. What I keep beyond a window they may have trimmed
// when they hear of the view, and a member with weight must be able to get what it lacks from any of them.
bool membership::is_kept_from(position_t first) const {
  if (first < my_.log.start()) return false;
  std::uint64_t older = 0;  // than that, which is mostly the lesser part
  if (my_.log.memory() <= my_.settings.window_bytes) return true;
  for (position_t at = my_.log.start(); at < first && my_.log.memory() - older > my_.settings.window_bytes;
       ++at)
    older += my_.log.memory_at(at);
  return my_.log.memory() - older <= my_.settings.window_bytes;
}

// A joiner cannot send others the entries that its application brought, and with weight it may lead. Members
// that lack these entries could then never get them. So all members with weight must have them first
// (PROTOCOL 9). If its request was not heard here, it brought no more than there was when it was admitted.
bool membership::reaches_back(const seat_id& seat) const {
  return trimming_.held_by_weighted() >= admission_.brought_by(seat).value_or(my_.views.newest_at);
}

}  // namespace hauberk::replica
