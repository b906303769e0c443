#include "engine/policy/durability_proposal.hpp"

#include <algorithm>
#include <utility>

#include "base/format.hpp"
#include "base/limits.hpp"
#include "startup/facts.hpp"

namespace hauberk::engine {

void durability_proposal::begin(const replica::record& known) {
  absent_ = startup::former_peers(known, settings_.name);
  for (std::string& name : known.departed()) absent_.insert(std::move(name));
}

void durability_proposal::note_members(const replica::view& now) {
  for (const auto* gone : {&now.left, &now.lost})
    for (const replica::member& one : *gone)
      if (absent_.size() < base::limits::members_max) absent_.insert(one.name);
  for (const replica::member& one : now.members) absent_.erase(one.name);
}

void durability_proposal::ask(matrix& reports, bool is_able) {
  constexpr base::duration proposal_period = std::chrono::minutes(1);
  const replica::view_ptr now = strand_.is_primary ? strand_.replica->current_view() : nullptr;
  was_durable_ = was_durable_ || (now && replica::wants_durability(now->policy.text));
  const bool is_wanted = is_able && now && !was_durable_;
  if (std::exchange(is_wanted_here_, is_wanted) != is_wanted) reports.report_again();
  const bool is_leader = is_wanted && strand_.replica->current().as == replica::role::leader;
  if (!is_leader || !is_wanted_by_others(*now, *reports.known())) {
    due_ = base::never;
    return;
  }
  // Nodes that start together join one after the other, and a new one may object.
  if (due_ == base::never) due_ = strand_.now + settings_.replication.inactive_timeout;
  if (strand_.now < due_ || !now->policy.prepared.empty()) return;
  due_ = strand_.now + proposal_period;
  propose(*now);
}

bool durability_proposal::is_wanted_by_others(const replica::view& now, const link_knowledge& reports) const {
  return std::ranges::all_of(now.members, [&](const replica::member& one) {
    const auto report = reports.told.find(one.seat.process);
    const bool is_ready =
        report != reports.told.end() && report->second->wants_durability && !one.catching_up;
    return is_ready || one.seat.process == settings_.meshing.self;
  });
}

// A member that is away may have an earlier release or `pc.durable=no`, and could not come back.
void durability_proposal::propose(const replica::view& now) {
  std::erase_if(absent_, [&](const std::string& name) { return now.find_ban(name) != nullptr; });
  if (!absent_.empty())
    return settings_.log(
        base::level::warning,
        fmt::format(
            "commits are not durable yet, since these nodes are away: {}. Start them. If they are gone "
            "for good, run: hauberk rotate pc.durable=yes",
            base::join(absent_, ", ")));
  settings_.log(base::level::info,
                "all members are ready for durable commits, so the group switches them on");
  changes_.ask(
      replica::policy_change{with_durability(now.policy.text, "pc.durable=yes\n"), now.policy.number, false},
      [this](const result<std::string>& answer) {
        if (!answer && answer.error().code != errc::closed)
          settings_.log(base::level::warning, "commits are not durable yet: " + answer.error().text);
      });
}

}  // namespace hauberk::engine
