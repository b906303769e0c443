// A request is repeated, also to the next leader, until it is answered (PROTOCOL 20). It says what shall be,
// never by how much, so a repetition does no harm.
#include "replica/membership/changes.hpp"

#include <algorithm>
#include <utility>

#include "base/limits.hpp"
#include "replica/delivery/flow.hpp"
#include "replica/membership/evictions.hpp"
#include "replica/membership/rollout.hpp"

namespace hauberk::replica {

namespace {
constexpr std::size_t answers_max = 256;  ///< remembered, for those who did not get theirs
}  // namespace

void changes::handle(peer& from, const change_request& m) {
  if (my_.role == role::leader && my_.is_in_newest({from.process, from.seat})) note_change(from.process, m);
}

void changes::handle(peer& from, const change_answer& m) {
  if (from.process != my_.leader || asked_.erase(m.id) == 0) return;
  out_.tell(change_event{m.id, static_cast<errc>(m.reason), m.text});
}

void changes::ask(std::uint64_t id, change what) {
  if (my_.is_gone()) {
    out_.tell(change_event{id, errc::closed, "this member has left the group"});
  } else if (asked_.size() >= base::limits::changes_max) {
    out_.tell(change_event{id, errc::window_full, "too many changes are under way: ask again later"});
  } else if (const auto* policy = std::get_if<policy_change>(&what);
             policy != nullptr && rollout_.objection(*policy)) {
    out_.tell(change_event{id, errc::refused, rollout_.objection(*policy)->text});
  } else {
    asked_[id] = {std::move(what), time_point{}};
  }
}

void changes::ask_again() {
  for (auto& [id, one] : asked_) one.asked_at = time_point{};
}

void changes::consider() {
  if (my_.is_gone() || my_.role == role::joiner || !my_.in_history()) return;
  for (auto& [id, one] : asked_) {
    if (one.asked_at != time_point{} && my_.now < one.asked_at + my_.settings.ask_again_after()) continue;
    if (my_.role == role::leader) {
      one.asked_at = my_.now;
      note_change(my_.self.process, {id, one.what});
    } else if (const peer* p = my_.find_peer(my_.leader); p != nullptr && my_.is_reachable(*p)) {
      one.asked_at = my_.now;
      out_.send_to(my_.leader, change_request{id, one.what});
    }
  }
  flow_.evict_laggards();
  // Judged only when the newest view is committed: a pending one may still be cut.
  while (my_.role == role::leader && !my_.lead->wanted.empty() &&
         my_.views.newest_at <= my_.progress.applied) {
    wanted_change& first = my_.lead->wanted.front();
    const std::optional<error> end = end_of(first.what);
    if (!end) break;
    conclude(std::move(first), static_cast<errc>(end->code.value()), end->text);
    my_.lead->wanted.pop_front();
  }
  evictions_.consider();
  rollout_.consider();
}

void changes::apply_first(view& next) {
  if (my_.lead->wanted.empty()) return;
  const change& first = my_.lead->wanted.front().what;
  if (const auto* weight = std::get_if<weight_change>(&first)) apply(*weight, next);
  if (const auto* gone = std::get_if<eviction>(&first)) evictions_.apply(*gone, next);
  if (const auto* allowed = std::get_if<permission>(&first)) evictions_.apply(*allowed, next);
}

void changes::conclude(wanted_change what, errc end, std::string text) {
  what.end = end;
  what.text = std::move(text);
  answer(what);
  answered_.push_back(std::move(what));
  if (answered_.size() > answers_max) answered_.pop_front();
}

// A live member that stays would still have weight and data. A silent member may be dead. A change that needs
// it could never be made, and would block the view that removes it.
bool changes::is_survivable(view next) const {
  std::erase_if(next.members, [&](const member& m) {
    const bool is_going = my_.leavers.contains(m.seat) || (m.seat == my_.self && my_.is_leaving);
    return my_.is_suspected(m.seat) || is_going;
  });
  return next.has_weighted_data();
}

void changes::note_change(const uuid& requester, const change_request& m) {
  const auto is_it = [&](const wanted_change& one) { return one.requester == requester && one.id == m.id; };
  auto& queue = std::holds_alternative<policy_change>(m.what) ? my_.lead->policy.proposals : my_.lead->wanted;
  if (queue.size() >= base::limits::changes_max || std::any_of(queue.begin(), queue.end(), is_it)) return;
  // A request that was answered is not carried out again: another member may have changed the same since.
  const auto known = std::find_if(answered_.begin(), answered_.end(), is_it);
  if (known == answered_.end()) {
    const member* by = my_.views.newest->find_process(requester);
    queue.push_back({requester, m.id, m.what, by != nullptr ? by->name : std::string(), errc::ok, {}});
  } else {
    answer(*known);
  }
}

void changes::answer(const wanted_change& what) {
  if (what.requester.is_nil()) return;  // this leader's own idea
  if (what.requester != my_.self.process) {
    out_.send_to(what.requester, change_answer{what.id, static_cast<std::uint32_t>(what.end), what.text});
  } else if (asked_.erase(what.id) != 0) {
    out_.tell(change_event{what.id, what.end, what.text});
  }
}

std::optional<error> changes::objection(const weight_change& c) const {
  const member* m = my_.views.newest->find(c.seat);
  if (m == nullptr) {
    return error(errc::refused, "member " + to_string(c.seat) +
                                    " is not in the group any more: its weight cannot be changed");
  }
  view with = *my_.views.newest;
  apply(c, with);
  // Still allowed is more weight, which a group may need if its only member with data is dead.
  if (is_survivable(with) || (c.weight > 0 && with.has_weighted_data())) return std::nullopt;
  return error(errc::refused,
               "weight " + std::to_string(c.weight) + " for " + m->name +
                   " would leave no member that has data and a vote: give another one a weight "
                   "first");
}

bool changes::is_done(const weight_change& c, const view& in) const {
  const member* m = in.find(c.seat);
  return m != nullptr && m->weight_wanted == c.weight;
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

// The end of a request that is done or impossible; nothing while a view may still carry it out.
std::optional<error> changes::end_of(const change& what) const {
  const auto judge = [&](const auto& by, const auto& c) {
    return by.is_done(c, *my_.views.newest) ? std::optional(error(errc::ok, {})) : by.objection(c);
  };
  if (const auto* weight = std::get_if<weight_change>(&what)) return judge(*this, *weight);
  if (const auto* gone = std::get_if<eviction>(&what)) return judge(evictions_, *gone);
  return judge(evictions_, std::get<permission>(what));  // policies have steps of their own
}

}  // namespace hauberk::replica
