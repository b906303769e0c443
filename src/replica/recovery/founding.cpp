#include "replica/recovery/founding.hpp"

#include <algorithm>
#include <utility>

#include "base/format.hpp"
#include "base/limits.hpp"

namespace hauberk::replica {

// Continues the history in the state file if `from` lies on it: the same one if it is named, else a new one
// that follows it.
view founding::by_bootstrap(const uuid& history, const recovered_position& from) {
  view first;
  first.history = from.history;
  first.joined = {my_.self};
  const record& past = recorder_.known();
  const view* last = past.newest().get();
  if (last != nullptr && last->continues(from)) {
    first.history = last->history;
    first.root = last->root;
    first.forks = last->forks;
    first.bans = last->bans;
  }
  first.number = (last == nullptr ? 0 : last->number) + 1;
  first.is_resumed = !my_.identity.overrules;
  first.policy = newest_policy({past.decided, past.pending});
  if (first.history != history) first.fork(history, from.position);
  first.launches = past.line.launches;
  if (past.given_up && from.position > *past.given_up)
    first.launches.clear();  // its state is of another line
  first.add_launch({my_.identity.process, from.position});
  return begin_alone(std::move(first));
}

view founding::by_force(base::level told) {
  view next;
  next.history = my_.views.newest->history;
  next.root = my_.views.newest->root;
  next.forks = my_.views.newest->forks;
  next.launches = my_.views.newest->launches;
  next.bans = my_.views.newest->bans;
  next.policy = newest_policy({my_.views.newest});
  next.number = my_.views.newest->number + 1 + forced_step;
  next.is_resumed = !my_.identity.overrules;
  lose_others(next);
  awaited_.clear();
  for (const member& m : my_.views.newest->members) {
    if (m.seat == my_.self || m.weight_wanted == 0 || my_.is_suspected(m.seat)) continue;
    awaited_.push_back(m.name);
  }
  next.fork(fresh_history(), my_.committed());
  out_.say(told, "forced primary: view " + std::to_string(my_.views.newest->number) + " of history " +
                     to_string(my_.history.id) + " goes on as history " + to_string(next.history) +
                     ", which shares everything up to position " + std::to_string(my_.committed()) +
                     (awaited_.empty() ? ", alone" : ", together with " + base::join(awaited_, ", ")) +
                     "; a node with later positions of the old history needs a full state transfer");
  return begin_alone(std::move(next));
}

position_t founding::kept_by(const reform_plan& plan) const {
  const position_t shared = std::min(my_.progress.held(), plan.fork);
  const bool would_remove_me = my_.views.newest_at > my_.committed() && !my_.is_member();
  return would_remove_me ? std::min(shared, my_.views.newest_at - 1) : shared;
}

view founding::by_plan(const reform_plan& plan) {
  view next;
  next.history = plan.base->history;
  next.root = plan.base->root;
  next.forks = plan.base->forks;
  next.launches = plan.launches;
  if (my_.is_joiner() &&
      !plan.base->continues(joining_.recovered())) {  // what its application has is not of it
    next.return_to(joining_.recovered().history);
    next.launches = recorder_.known().line.launches;
  }
  next.number = plan.number + 1;
  next.is_resumed = !plan.is_forced || !my_.identity.overrules;
  if (!my_.is_joiner() && my_.is_member()) {
    lose_others(next);
  } else {
    next.joined = {my_.self};
  }
  // If the view that changed a ban had not committed, that was asked for all the same.
  const view_ptr& last = plan.perhaps_committed ? plan.perhaps_committed : plan.base;
  next.bans =
      my_.is_member() && my_.views.newest->number > plan.base->number ? my_.views.newest->bans : last->bans;
  next.policy = newest_policy(plan.policies);
  awaited_.clear();
  for (const claim_id& one : plan.upon) {
    const peer* p = my_.find_peer(one.process);
    const claim* said = p == nullptr ? nullptr : claims_.of(*p);
    if (said != nullptr && said->weight > 0) awaited_.push_back(p->name);
  }
  next.fork(fresh_history(), my_.log.end());
  for (const auto& [process, p] : my_.peers) {  // until they are in, nothing else says what they may have
    const claim* said = claims_.of(p);
    if (said == nullptr || !said->needs_copy) continue;
    const bool is_new = is_bereft(*said) && said->recovered.history.is_nil() && !said->has_unplaced_state;
    if (!is_new) recorder_.note_departure(p.name, plan.number, next.history);
    // In memory a database acknowledges what only its own tables have.
    const bool has_no_data = said->recovered.history.is_nil() && !said->has_unplaced_state && !said->is_alive;
    const member* const was = plan.base->find_name(p.name);
    const bool had_data = was != nullptr && !was->arbitrator;
    if (had_data && (has_no_data || !said->known.has(was->seat)) && !plan.base->keepers.is_on())
      out_.say(base::level::warning,
               p.name +
                   " was a member when the group died, and is back without its data or its state file. "
                   "If its data were replaced, commits that only it had saved are lost");
  }
  out_.say(base::level::warning,
           fmt::format("re-forms view {} of history {} as history {}, from position {}", plan.base->number,
                       to_string(plan.base->history), to_string(next.history), my_.log.end()));
  return begin_alone(std::move(next));
}

// The first view of a history has this member alone. So it decides by itself, and what it holds is committed.
view founding::begin_alone(view first) {
  member me;
  me.seat = my_.self;
  me.name = my_.identity.name;
  me.address = my_.identity.address;
  me.weight = me.weight_wanted = my_.identity.weight == 0 ? std::uint8_t{1} : my_.identity.weight;
  me.last = my_.senders.ordered(my_.self);
  me.speaks = my_.identity.speaks;
  me.card = my_.identity.card;
  first.members = {me};
  first.protocol = my_.identity.speaks.max;
  founded_since_ = my_.now;
  return first;
}

// The newest policy that may be in force. A prepared one is dropped, since
// it was not decided.
group_policy founding::newest_policy(const std::vector<view_ptr>& known) const {
  group_policy made;
  made.number = my_.identity.policy.number;
  made.text = my_.identity.policy.text;
  for (const view_ptr& v : known) {
    if (!v || v->policy.number <= made.number) continue;
    made.number = v->policy.number;
    made.text = v->policy.text;
  }
  // My last entries may have an activation that the others have gone on without. Its number is not used
  // again.
  if (my_.views.newest && my_.views.newest->policy.number > made.number)
    made.number = my_.views.newest->policy.number + 1;
  return made;
}

// What a founder commits before the others have their weight, it alone would hold. So it gives them some
// time. Until then it orders nothing, and its application does not hear of the new history.
bool founding::is_holding_back() const {
  return my_.is_leader() && !awaited_.empty() && my_.now < founded_since_ + my_.settings.inactive_timeout;
}

// A view that was pending when this member founded is committed with the first one. It has the old seats.
void founding::note_committed(const view& v) {
  if (v.history != my_.history.id) return;
  std::erase_if(awaited_, [&](const std::string& name) {
    const member* m = v.find_name(name);
    return m != nullptr && !m->catching_up;
  });
}

// Records which seats end with this history, and where.
void founding::lose_others(view& next) const {
  next.removed = my_.views.newest->removed;
  for (const member& m : my_.views.newest->members) {
    if (m.seat == my_.self) continue;
    next.lost.push_back(m);
    forget_words(next.lost.back());
    next.removed.push_back({m.seat, my_.senders.ordered(m.seat), next.number});
  }
  if (next.removed.size() > base::limits::removed_max) {
    next.removed.erase(next.removed.begin(), next.removed.end() - base::limits::removed_max);
  }
}

uuid founding::fresh_history() {
  uuid made = my_.identity.process;  // as random as that, from which nothing else is derived
  const std::uint32_t mark = ~foundings_++;
  for (std::size_t i = 0; i < 4; ++i) made.bytes[i] ^= static_cast<std::uint8_t>(mark >> (8 * i));
  return made;
}

}  // namespace hauberk::replica
