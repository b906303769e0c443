#include "engine/reminders.hpp"

#include <algorithm>
#include <vector>

#include "link/greeting.hpp"

namespace hauberk::engine {
namespace {

constexpr base::duration look_period = std::chrono::seconds(1);
constexpr std::size_t reasons_max = 9;  // in one line

std::string how_to_force(replica::reader of) {
  return ". If the others are gone for good, " + replica::words_for(replica::advice::force_running, of) +
         ". Commits that only they have are then lost";
}

std::string listed(const std::vector<std::string>& all, const std::string& between) {
  std::string text;
  for (std::size_t i = 0; i < std::min(all.size(), reasons_max); ++i)
    text += (i == 0 ? "" : between) + link::printable(all[i]);
  if (all.size() > reasons_max) text += between + "and " + std::to_string(all.size() - reasons_max) + " more";
  return text;
}

}  // namespace

void reminders::handle_time(bool is_catching_up) {
  if (strand_.now < looks_at_) return;
  looks_at_ = strand_.now + look_period;
  const replica::role role = strand_.replica->current().as;
  const bool is_outside = role == replica::role::idle || role == replica::role::joiner;
  const std::string missing = is_outside ? "" : missing_members();
  had_quorum_ = !is_outside && (had_quorum_ || strand_.is_primary);
  const bool lacks_quorum = had_quorum_ && !strand_.is_primary;
  const bool waits = is_outside ? !is_catching_up : lacks_quorum || !missing.empty();
  if (!waits || settings_.is_guest) {  // `state_copies` speaks for a guest
    since_ = says_at_ = base::never;
    return;
  }
  if (since_ == base::never) {
    since_ = strand_.now;
    says_at_ = since_ + period;
  }
  if (strand_.now < says_at_) return;
  says_at_ = strand_.now + period;
  const std::string waited =
      "has waited " + std::to_string((strand_.now - since_) / std::chrono::seconds(1)) + " s for ";
  if (is_outside)
    return settings_.log(base::level::warning, waited + "group " + settings_.group + ": " + why_no_group());
  if (const std::string failed = lacks_quorum && missing.empty() ? failed_keepers() : ""; !failed.empty())
    return settings_.log(
        base::level::warning,
        waited + "the history files of " + failed +
            ", which do not count: see their logs. The group goes on by itself once their disks have room "
            "and work. If those files are lost, force a primary at the member with the newest data");
  // The loss itself has been a warning.
  settings_.log(base::level::info,
                waited + (lacks_quorum ? "a quorum" : "links with all members") + ": " +
                    (missing.empty() ? "all members are linked, but too few of them answer. See their logs"
                                     : missing + ". Start those that do not run. For the others check the "
                                                 "firewall, and their gmcast.listen_addr and node.address") +
                    (lacks_quorum && !settings_.arbitrator ? how_to_force(settings_.reader) : ""));
}

// Those that are members, and do not count.
std::string reminders::failed_keepers() const {
  const replica::view_ptr view = strand_.replica->current_view();
  if (!view || !strand_.replica->current().is_committing) return {};
  std::vector<std::string> names;
  for (const replica::keeper_status& one : strand_.replica->keeper_statuses())
    if (!one.is_present && view->find_name(one.name) != nullptr) names.push_back(one.name);
  return listed(names, ", ");
}

std::string reminders::why_no_group() const {
  if (strand_.transport->is_isolated()) return "this node is cut off. Set gmcast.isolate=0";
  const std::vector<std::string> linked = strand_.mesh->names(), troubles = strand_.mesh->troubles();
  std::string text = linked.empty()
                         ? "it has no link with another node"
                         : "it has links with " + listed(linked, ", ") + ", and is not admitted yet";
  if (!troubles.empty()) text += "; " + listed(troubles, "; ");
  text += troubles.empty() && !linked.empty()
              ? ". Earlier lines of this log or of theirs say why"
              : ". Check that the other nodes run, that gmcast.peers has the addresses at which they listen "
                "(gmcast.listen_addr), and that no firewall is in the way";
  return text;
}

std::string reminders::missing_members() const {
  const replica::view_ptr view = strand_.replica->newest_view();
  if (!view) return {};
  std::vector<std::string> all;
  for (const replica::member& one : view->members) {
    if (one.seat.process == settings_.meshing.self || strand_.mesh->connection_of(one.seat.process)) continue;
    if (std::ranges::count(strand_.mesh->names(), one.name) != 0) {
      all.push_back(one.name + " has restarted, and its own log says why it does not count yet");
      continue;
    }
    const std::string why = strand_.mesh->trouble_with(one.seat.process);
    all.push_back("no link with " + one.name + (why.empty() ? "" : " (" + why + ")"));
  }
  return listed(all, "; ");
}

}  // namespace hauberk::engine
