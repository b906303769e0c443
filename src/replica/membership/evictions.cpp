// The evicted member may be alive and believe that it is primary. So the leader tells it first. The member
// gives up being primary for as long as the epoch lasts, and says so. Then the leader proposes the view
// without it, and the others hold that view at once. A member that does not answer is removed like a dead
// one, when its lease has run out.
#include "replica/membership/evictions.hpp"

#include <algorithm>
#include <chrono>

#include "base/limits.hpp"

namespace hauberk::replica {

void evictions::handle(const peer& from, const evict_consent& m) {
  if (my_.is_leader() && m.epoch == my_.epoch() && notice_.to == seat_id{from.process, from.seat})
    notice_.has_consent = true;
}

// With the policy `evict`: evicts a member that has been behind for so long, and bans its name.
// Otherwise it would be back at once.
void evictions::evict_laggards() {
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

void evictions::consider() {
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

std::optional<error> evictions::objection(const eviction& c) const {
  const member* m = my_.views.newest->find(c.seat);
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
  if (my_.views.newest->find_ban(c.name) == nullptr &&
      my_.views.newest->bans.size() >= base::limits::bans_max) {
    return error(errc::refused,
                 std::to_string(base::limits::bans_max) +
                     " names are banned, and a group can have no more: allow one of them first");
  }
  return std::nullopt;
}

bool evictions::is_done(const eviction& c, const view& in) const {
  return in.find(c.seat) == nullptr && in.find_ban(c.name) != nullptr;
}

bool evictions::is_done(const permission& c, const view& in) const { return in.find_ban(c.name) == nullptr; }

void evictions::apply(const eviction& c, view& next) {
  const auto at = std::find_if(next.members.begin(), next.members.end(),
                               [&](const member& m) { return m.seat == c.seat; });
  if (at != next.members.end()) {
    if (c.seat == my_.self) return;  // another leads first
    const peer* p = my_.find_peer(c.seat.process);
    const bool is_mute = my_.is_suspected(c.seat) || my_.now >= notice_.since + my_.settings.inactive_timeout;
    if (notice_.to == c.seat && notice_.has_consent) {
      next.evicted.push_back(*at);
    } else if (notice_.to == c.seat && is_mute) {
      if (p != nullptr && p->seat == c.seat.number) heartbeats_.condemn(*p, true);
      if (my_.proposal_gate(c.seat) > my_.now) return;
      next.lost.push_back(*at);
    } else {
      return;
    }
    next.members.erase(at);
  }
  if (next.find_ban(c.name) == nullptr) next.bans.push_back({c.name, requests_.changes().front().by, c.text});
}

void evictions::apply(const permission& c, view& next) const {
  std::erase_if(next.bans, [&](const ban& b) { return b.name == c.name; });
}

}  // namespace hauberk::replica
