#include "replica/membership/changes.hpp"

#include <algorithm>
#include <chrono>

#include "base/limits.hpp"

namespace hauberk::replica {

// Judged only when the newest view is committed: a pending one may still be cut.
void changes::conclude_settled() {
  while (!requests_.changes().empty() && my_.views.newest_at <= my_.progress.released()) {
    const std::optional<error> end = work_on(requests_.changes().front().what);
    if (!end) break;
    requests_.conclude_change(*end);
  }
}

std::optional<error> changes::work_on(const change& what) {
  if (const auto* lead = std::get_if<lead_change>(&what)) return placement_.transfer_to(lead->seat);
  if (const auto* weight = std::get_if<weight_change>(&what)) return end_of(*weight);
  if (const auto* gone = std::get_if<eviction>(&what)) return end_of(*gone);
  const auto& allowed = std::get<permission>(what);  // policies have steps of their own
  if (my_.views.newest->find_ban(allowed.name) != nullptr) return std::nullopt;
  return error(errc::ok, {});
}

void changes::apply_first(view& next) {
  if (requests_.changes().empty()) return;
  const change& first = requests_.changes().front().what;
  if (const auto* weight = std::get_if<weight_change>(&first)) apply(*weight, next);
  if (const auto* gone = std::get_if<eviction>(&first)) apply(*gone, next);
  if (const auto* allowed = std::get_if<permission>(&first))
    std::erase_if(next.bans, [&](const ban& b) { return b.name == allowed->name; });
}

// ---- weights ----

std::optional<error> changes::end_of(const weight_change& c) const {
  const member* m = my_.views.newest->find(c.seat);
  if (m == nullptr) {
    return error(errc::refused, "member " + to_string(c.seat) +
                                    " is not in the group any more: its weight cannot be changed");
  }
  if (m->weight_wanted == c.weight) return error(errc::ok, {});
  view with = *my_.views.newest;
  apply(c, with);
  // Still allowed is more weight, which a group may need if its only member with data is dead.
  if (leaving_.is_survivable(with) || (c.weight > 0 && with.has_weighted_data())) return std::nullopt;
  return error(errc::refused,
               "weight " + std::to_string(c.weight) + " for " + m->name +
                   " would leave no member that has data and a vote: give another member a weight first");
}

// Weight that rises from 0 comes by a second view, once the member has caught up (PROTOCOL 5).
void changes::apply(const weight_change& c, view& next) const {
  for (member& m : next.members) {
    if (m.seat != c.seat) continue;
    m.weight_wanted = c.weight;
    if (m.weight == 0 && c.weight > 0 && m.seat != my_.self) m.catching_up = true;
    if (!m.catching_up) m.weight = c.weight;
  }
}

// ---- evictions ----

// The evicted member may be alive and believe that it is primary. So the leader tells it first. The member
// gives up being primary for as long as the epoch lasts, and says so. Then the leader proposes the view
// without it, and the others hold that view at once. A member that does not answer is removed like a dead
// one, when its lease has run out.
void changes::ask_for_consent() {
  const eviction* c = requests_.next_eviction();
  if (c == nullptr || c->seat == my_.self || !my_.is_in_newest(c->seat)) {
    notice_ = {};
    return;
  }
  if (notice_.to != c->seat) {
    view without = *my_.views.newest;
    const auto gone = std::ranges::find(without.members, c->seat, &member::seat);
    without.evicted = {*gone};
    without.members.erase(gone);
    if (!roll_call_.is_answered(without)) return;  // it goes on until it can be let go
    notice_ = {c->seat, my_.now};
  }
  if (notice_.has_consent ||
      (notice_.repeated_at != time_point{} && my_.now < notice_.repeated_at + my_.settings.repeat_after()))
    return;
  notice_.repeated_at = my_.now;
  out_.send_to(notice_.to.process, evict_notice{my_.epoch()});
}

void changes::handle(const peer& from, const evict_consent& m) {
  if (my_.is_leader() && m.epoch == my_.epoch() && notice_.to == seat_id{from.process, from.seat})
    notice_.has_consent = true;
}

// With the policy `evict`: evicts a member that has been behind for so long, and bans its name.
// Otherwise it would be back at once.
void changes::evict_laggards() {
  if (my_.settings.policy != flow_policy::evict || !requests_.changes().empty()) return;
  if (my_.views.newest != my_.views.committed) return;  // only who counts has kept the others waiting
  if (my_.views.newest->bans.size() >= base::limits::bans_max) return;  // all wait for it, as by `throttle`
  for (const member& m : my_.views.newest->members) {
    if (m.seat == my_.self || m.weight == 0 || !flow_.is_behind(m.seat) ||
        !flow_.is_spared_by(*my_.views.newest, m))
      continue;
    if (my_.now < flow_.changed_at(my_.peers.at(m.seat.process)) + my_.settings.inactive_timeout) continue;
    const std::string why = "its application was further behind than gcs.fc_limit allows for " +
                            std::to_string(my_.settings.inactive_timeout / std::chrono::milliseconds(1)) +
                            " ms (gcs.fc_policy=evict)";
    out_.say(base::level::warning, "evicts " + m.name + ": " + why);
    requests_.add_own(eviction{m.seat, m.name, why});
    return;
  }
}

std::optional<error> changes::end_of(const eviction& c) const {
  const member* m = my_.views.newest->find(c.seat);
  const bool is_banned = my_.views.newest->find_ban(c.name) != nullptr;
  if (m == nullptr && is_banned) return error(errc::ok, {});
  if (m != nullptr && m->name != c.name) {
    return error(errc::refused, "member " + to_string(c.seat) + " is called " + m->name + ", not " + c.name);
  }
  if (m == nullptr && my_.views.newest->find_name(c.name) != nullptr) {
    return error(errc::refused, c.name + " has rejoined meanwhile: ask again if you still want to evict it");
  }
  view without = *my_.views.newest;
  std::erase_if(without.members, [&](const member& one) { return one.seat == c.seat; });
  if (!leaving_.is_survivable(without)) {
    return error(errc::refused, "without " + c.name + " no member that has data and a vote would be left");
  }
  if (!is_banned && my_.views.newest->bans.size() >= base::limits::bans_max) {
    return error(errc::refused,
                 std::to_string(base::limits::bans_max) +
                     " names are banned, and a group can have no more: allow one of them first");
  }
  return std::nullopt;
}

void changes::apply(const eviction& c, view& next) {
  const auto at = std::ranges::find(next.members, c.seat, &member::seat);
  if (at != next.members.end()) {
    if (c.seat == my_.self) return;  // another leads first
    const bool is_mute = my_.is_suspected(c.seat) || my_.now >= notice_.since + my_.settings.inactive_timeout;
    if (notice_.to == c.seat && notice_.has_consent) {
      next.evicted.push_back(*at);
    } else if (notice_.to == c.seat && is_mute) {
      if (const peer* p = my_.find_seated(c.seat)) heartbeats_.condemn(*p, true);
      if (my_.proposal_gate(c.seat) > my_.now) return;
      next.lost.push_back(*at);
    } else {
      return;
    }
    next.members.erase(at);
  }
  if (next.find_ban(c.name) == nullptr) next.bans.push_back({c.name, requests_.changes().front().by, c.text});
}

}  // namespace hauberk::replica
