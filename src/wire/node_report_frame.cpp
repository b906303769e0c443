#include "wire/node_report_frame.hpp"

#include <algorithm>

#include "base/assert.hpp"
#include "wire/putter.hpp"

namespace hauberk::wire {
namespace {

constexpr std::size_t keeper_reports_max = 2 * limits::members_max;
constexpr std::int64_t last_second_of_9999 = 253402300799;

membership_change take_change(taker& with, const MembershipChange& from) {
  const bool is_known = from.kind() <= static_cast<std::uint32_t>(change_kind::quorum_regained);
  return {std::clamp<std::int64_t>(from.time_ms(), 0, last_second_of_9999 * 1000),
          with.id(from.history()),
          from.view_number(),
          is_known ? static_cast<change_kind>(from.kind()) : change_kind::unknown,
          with.name(from.member()),
          with.reason(from.reason())};
}

}  // namespace

void put(Frame& frame, const node_report& report) {
  HAUBERK_ASSERT(report.commit_buckets.size() <= latency_buckets_max &&
                     report.round_trips.size() <= limits::members_max &&
                     report.changes.size() <= membership_changes_max &&
                     report.keepers.size() <= keeper_reports_max && report.settings.size() <= settings_max,
                 "a node's report is bounded");
  NodeReport& into = *frame.mutable_node_report();
  into.set_committed(report.committed);
  into.set_delivered(report.delivered);
  into.set_delivered_messages(report.delivered_messages);
  into.set_delivered_bytes(report.delivered_bytes);
  for (const std::uint64_t count : report.commit_buckets) into.add_commit_buckets(count);
  into.set_commit_sum_ns(report.commit_sum_ns);
  into.set_is_throttled(report.is_throttled);
  put_name(into.mutable_waits_for(), report.waits_for);
  into.set_throttled_ns(report.throttled_ns);
  into.set_is_desynced(report.is_desynced);
  into.set_anchors_end(report.anchors_end);
  for (const round_trip& trip : report.round_trips) {
    RoundTrip& added = *into.add_round_trips();
    put(added.mutable_process(), trip.process);
    added.set_least_us(trip.least_us);
    added.set_smoothed_us(trip.smoothed_us);
  }
  for (const membership_change& change : report.changes) {
    MembershipChange& added = *into.add_changes();
    added.set_time_ms(change.time_ms);
    put(added.mutable_history(), change.history);
    added.set_view_number(change.view_number);
    added.set_kind(static_cast<std::uint32_t>(change.kind));
    put_name(added.mutable_member(), change.member);
    put_text(added.mutable_reason(), change.reason);
  }
  if (!report.problem.empty()) put_text(into.mutable_problem(), report.problem);
  if (report.takes_clients) into.set_takes_clients(*report.takes_clients);
  into.set_is_mariadb(report.is_mariadb);
  if (!report.task.text.empty()) put_text(into.mutable_task(), report.task.text);
  into.set_is_task_finished(report.task.is_finished);
  into.set_is_open(report.is_open);
  if (!report.activity.empty()) put_text(into.mutable_activity(), report.activity);
  into.set_is_durable(report.is_durable);
  for (const keeper_report& keeper : report.keepers) {
    KeeperReport& added = *into.add_keepers();
    put_name(added.mutable_name(), keeper.name);
    added.set_is_present(keeper.is_present);
  }
  for (const setting& one : report.settings) {
    Setting& added = *into.add_settings();
    put_name(added.mutable_key(), one.key);
    put_text(added.mutable_value(), one.value);
  }
}

node_report take(taker& with, const NodeReport& from) {
  return {from.committed(),
          from.delivered(),
          from.delivered_messages(),
          from.delivered_bytes(),
          with.list("the number of latency buckets", from.commit_buckets(), latency_buckets_max,
                    [](std::uint64_t count) { return count; }),
          from.commit_sum_ns(),
          from.is_throttled(),
          with.name(from.waits_for()),
          from.throttled_ns(),
          std::clamp<std::int64_t>(from.anchors_end(), 0, last_second_of_9999),
          with.list("the number of round trips", from.round_trips(), limits::members_max,
                    [&](const RoundTrip& trip) {
                      return round_trip{with.id(trip.process()), trip.least_us(), trip.smoothed_us()};
                    }),
          with.list("the number of membership changes", from.changes(), membership_changes_max,
                    [&](const MembershipChange& change) { return take_change(with, change); }),
          from.is_desynced(),
          from.is_durable(),
          with.list("the number of keepers", from.keepers(), keeper_reports_max,
                    [&](const KeeperReport& keeper) {
                      return keeper_report{with.name(keeper.name()), keeper.is_present()};
                    }),
          with.list("the number of settings", from.settings(), settings_max,
                    [&](const Setting& one) {
                      return setting{with.name(one.key()), with.reason(one.value())};
                    }),
          with.reason(from.problem()),
          from.has_takes_clients() ? std::optional(from.takes_clients()) : std::nullopt,
          from.is_mariadb(),
          {with.reason(from.task()), from.is_task_finished()},
          from.is_open(),
          with.reason(from.activity())};
}

}  // namespace hauberk::wire
