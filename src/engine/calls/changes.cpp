#include "engine/calls/changes.hpp"

#include <utility>

namespace hauberk::engine {

void changes::ask(replica::change what, answer_t then) {
  const std::uint64_t id = ++newest_;
  open_[id] = {std::holds_alternative<replica::policy_change>(what), std::move(then)};
  strand_.replica->ask(strand_.now, id, std::move(what));
}

void changes::ask(const maker_t& make, const answer_t& then) {
  if (strand_.is_out) return then(error(errc::closed, "this node has left the group"));
  const auto view = strand_.replica->current_view();
  if (!strand_.is_primary || !view)
    return then(error(errc::not_primary, "the quorum was lost before the change was asked for"));
  auto made = make(*view);
  if (!made) return then(made.error());
  ask(std::move(*made), then);
}

void changes::deliver(replica::change_event& one) {
  const auto asked = open_.extract(one.id);
  if (!asked || !asked.mapped().then) return;
  if (one.reason != errc::ok) return asked.mapped().then(error(one.reason, std::move(one.text)));
  if (one.text.empty() && asked.mapped().is_of_policy) {
    const auto view = strand_.replica->current_view();
    one.text = "policy number " + std::to_string(view->policy.number) + " is in force at all " +
               std::to_string(view->members.size()) + " members";
  }
  asked.mapped().then(std::move(one.text));
}

void changes::fail(const error& why) {
  for (const auto& [id, one] : std::exchange(open_, {}))
    if (one.then) one.then(why);
}

}  // namespace hauberk::engine
