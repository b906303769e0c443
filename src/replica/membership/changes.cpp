#include "replica/membership/changes.hpp"

namespace hauberk::replica {

// Judged only when the newest view is committed: a pending one may still be cut.
void changes::conclude_settled() {
  while (!requests_.changes().empty() && my_.views.newest_at <= my_.progress.released()) {
    const change& first = requests_.changes().front().what;
    const auto* lead = std::get_if<lead_change>(&first);
    const std::optional<error> end = lead != nullptr ? placement_.transfer_to(lead->seat) : end_of(first);
    if (!end) break;
    requests_.conclude_change(*end);
  }
}

void changes::apply_first(view& next) {
  if (requests_.changes().empty()) return;
  const change& first = requests_.changes().front().what;
  if (const auto* weight = std::get_if<weight_change>(&first)) apply(*weight, next);
  if (const auto* gone = std::get_if<eviction>(&first)) evictions_.apply(*gone, next);
  if (const auto* allowed = std::get_if<permission>(&first)) evictions_.apply(*allowed, next);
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
  if (leaving_.is_survivable(with) || (c.weight > 0 && with.has_weighted_data())) return std::nullopt;
  return error(errc::refused,
               "weight " + std::to_string(c.weight) + " for " + m->name +
                   " would leave no member that has data and a vote: give another member a weight first");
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
