#include "engine/status/self_report.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

namespace hauberk::engine {

void self_report::note(const replica::view_event& event) {
  using wire::change_kind;
  const replica::view& view = *event.what;
  const auto since_1970 = std::chrono::system_clock::now().time_since_epoch();
  const auto add = [&](change_kind kind, const std::string& member, std::string reason = {}) {
    if (changes_.size() == wire::membership_changes_max) changes_.pop_front();
    changes_.push_back({std::chrono::duration_cast<std::chrono::milliseconds>(since_1970).count(),
                        view.history, view.number, kind, member, std::move(reason)});
  };
  if (event.resumed) return add(change_kind::quorum_regained, settings_.name);
  if (!event.primary) return add(change_kind::quorum_lost, settings_.name);
  for (const replica::member& member : view.left) add(change_kind::left, member.name);
  for (const replica::member& member : view.lost)
    add(links_.connection_of(member.seat.process) ? change_kind::lost_silent : change_kind::lost_disconnected,
        member.name);
  const auto add_eviction = [&](const std::string& name) {
    const replica::ban* ban = view.find_ban(name);
    add(change_kind::evicted, name, ban == nullptr ? "" : "by " + ban->by + ": " + ban->text);
  };
  for (const replica::member& member : view.evicted) add_eviction(member.name);
  // A member that had gone before its eviction shows only as a new ban.
  const replica::view_ptr before = std::exchange(last_view_, event.what);
  for (const replica::ban& ban : view.bans) {
    const bool is_new = before && before->find_ban(ban.name) == nullptr;
    const bool was_member = std::ranges::count(view.evicted, ban.name, &replica::member::name) != 0;
    if (is_new && !was_member) add_eviction(ban.name);
  }
  for (const replica::seat_id& seat : view.joined)
    if (const replica::member* member = view.find(seat)) add(change_kind::joined, member->name);
}

wire::node_report self_report::make() const {
  const snapshot& counted = numbers_.count;
  wire::node_report report;
  report.committed = counted.group.committed;
  report.delivered = counted.group.delivered;
  report.delivered_messages = counted.delivered_messages;
  report.delivered_bytes = counted.delivered_bytes;
  report.commit_buckets.assign(counted.commit_time.counts.begin(), counted.commit_time.counts.end());
  report.commit_sum_ns = counted.commit_time.sum_ns;
  report.is_throttled = counted.group.is_throttled;
  report.waits_for = counted.waits_for;
  report.throttled_ns = static_cast<std::uint64_t>(std::chrono::nanoseconds(counted.throttled_time).count());
  report.anchors_end = counted.anchors_end;
  report.is_desynced = spool_.is_desynced();
  report.problem = problem.empty() ? risk_ : problem;
  report.task = task;
  report.activity = activity_.words();
  report.is_open = roster_.is_open();
  const replica::status& status = counted.group;
  report.takes_clients = !settings_.arbitrator && !status.delays.takes_no_clients && !status.steps_back;
  report.is_mariadb = settings_.reader == replica::reader::mariadb;
  report.changes.assign(changes_.begin(), changes_.end());
  report.is_durable = counted.group.durable == replica::durability::on;
  for (const replica::keeper_status& keeper : strand_.replica->keeper_statuses())
    report.keepers.push_back({keeper.name, keeper.is_present});
  const replica::view_ptr view = strand_.replica->current_view();
  if (!view) return report;
  for (const replica::member& member : view->members) {
    const auto link = links_.connection_of(member.seat.process);
    if (const auto times = link ? strand_.transport->round_trip(*link) : std::nullopt)
      report.round_trips.push_back({member.seat.process, times->least_us, times->smoothed_us});
  }
  return report;
}

}  // namespace hauberk::engine
