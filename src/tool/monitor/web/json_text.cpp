// A snapshot as JSON.
#include <cmath>
#include <nlohmann/json.hpp>

#include "tool/admin/reports.hpp"
#include "tool/monitor/model/findings.hpp"
#include "tool/monitor/model/timeline.hpp"
#include "tool/monitor/web/documents.hpp"

namespace hauberk::tool::monitor {
namespace {

using nlohmann::json;

/// A JSON object under construction. A value that is not known becomes null.
struct object {
  json fields = json::object();

  template <typename Value>
  object& set(const char* key, const Value& value, bool is_known = true) {
    fields[key] = is_known ? json(value) : json();
    return *this;
  }
  template <typename Value>
  object& set(const char* key, const std::optional<Value>& value) {
    return set(key, value.value_or(Value()), value.has_value());
  }
  object& text(const char* key, const std::string& value) { return set(key, value, !value.empty()); }
};

template <typename Item, typename Describe>
json array_of(const std::vector<Item>& items, Describe describe) {
  json all = json::array();
  for (const Item& item : items) all.push_back(describe(item).fields);
  return all;
}

std::optional<double> rounded(const std::optional<double>& value, double steps) {
  return value ? std::optional(std::round(*value * steps) / steps) : std::nullopt;
}

object certificate_object(const std::string& subject, std::int64_t ends, const snapshot& from) {
  const auto urgency = urgency_of(ends, from);
  return object()
      .text("subject", subject)
      .set("not_after", ends)
      .text("urgency", urgency ? name_of(*urgency) : "");
}

object side_object(const side& described) {
  const mesh::group_state& group = *described.speaker->said.last.group;
  return object()
      .set("primary", group.is_primary)
      .set("view", group.view_number)
      .text("history", to_string(group.history))
      .set("members", described.members)
      .set("weight", described.weight)
      .set("view_weight", described.view_weight)
      .text("reported_by", described.speaker->said.name);
}

object member_object(const member_status& member, const snapshot& from) {
  const bool is_known = member.report.state.has_value();
  const mesh::member_state state = member.report.state.value_or(mesh::member_state());
  const char* role = state.is_arbitrator                                ? "arbitrator"
                     : state.is_leader && member.is == standing::member ? "leader"
                     : state.weight_wanted == 0                         ? "observer"
                                                                        : "follower";
  const json certificate = certificate_object(member.report.subject, member.report.not_after, from)
                               .text("sha256", member.report.fingerprint)
                               .fields;
  const wire::task_report* task = member.task();
  return object()
      .text("name", member.name)
      .text("address", member.address)
      .text("standing", name_of(member.is))
      .set("answers", member.own != nullptr)
      .text("problem", member.problem)
      .text("role", is_known ? role : "")
      .set("leader", state.is_leader && member.is == standing::member, is_known)
      .set("segment", member.report.links.segment)
      .set("weight", state.weight, is_known)
      .set("weight_wanted", state.weight_wanted, is_known)
      .set("silent", state.is_silent, is_known)
      .set("catching_up", state.is_catching_up, is_known)
      .set("application_behind", state.is_behind, is_known)
      .set("lagging", state.is_lagging, is_known)
      .set("lag_ms", state.lag_ms, is_known)
      .set("desynced", member.is_desynced(), member.numbers() != nullptr)
      .text("server_state", from.is_mariadb() ? member.server_state() : "")
      .text("task", task != nullptr ? task->text : "")
      .set("task_finished", task != nullptr && task->is_finished, task != nullptr)
      .set("position", state.position, state.position != 0)
      .set("behind", member.behind)
      .set("backlog_bytes", state.backlog_bytes, is_known)
      .set("certificate", certificate, member.report.not_after != 0);
}

object link_object(const link_status& link, const snapshot& from) {
  const mesh::told_link told = link.protection.value_or(mesh::told_link());
  const wire::round_trip trip = link.round_trip.value_or(wire::round_trip());
  return object()
      .text("from", from.members[link.from].name)
      .text("to", from.members[link.to].name)
      .text("state", name_of(link.state))
      .set("encrypted", !told.version.empty(), link.protection.has_value())
      .text("protection", link.protection ? protection_of(told) : "")
      .text("version", told.version)
      .text("cipher", told.cipher)
      .text("key_exchange", told.group)
      .set("since", told.since, link.protection.has_value())
      .set("sent_bytes", link.sent_bytes)
      .set("returned_bytes", link.returned_bytes)
      .set("round_trip_seconds", trip.least_us / 1e6, link.round_trip.has_value())
      .set("smoothed_round_trip_seconds", trip.smoothed_us / 1e6, link.round_trip.has_value());
}

object change_object(const wire::membership_change& change) {
  constexpr std::array kinds{"unknown", "joined",  "left",        "lost",
                             "lost",    "evicted", "quorum_lost", "quorum_regained"};
  return object()
      .set("time_ms", change.time_ms)
      .set("view", change.view_number)
      .text("kind", kinds[static_cast<std::size_t>(change.kind)])
      .text("member", change.member)
      .text("reason", explanation_of(change));
}

object sample_object(const sample& taken) {
  return object()
      .set("time_ms", taken.time_ms)
      .set("commits_per_second", rounded(taken.commits_per_second, 10))
      .set("latency_median_seconds", rounded(taken.latency_median, 1e6))
      .set("latency_99_seconds", rounded(taken.latency_99, 1e6));
}

}  // namespace

std::string json_of(const snapshot& from, std::int64_t now_ms) {
  const wire::node_report* report = from.best_report();
  const bool is_well = from.findings.empty() || from.findings.front().level == severity::notice;
  return object()
             .text("group", from.expected.group)
             .text("version", HAUBERK_VERSION)
             .set("now_ms", now_ms)
             .set("time_ms", from.time_ms)
             .set("answered_ms", from.answered_ms, from.answered_ms != 0)
             .set("interval_ms", from.expected.interval_ms)
             .text("health", is_well ? "well" : name_of(from.findings.front().level))
             .set("primary", from.primaries() > 0, from.answering() > 0)
             .set("size", from.size(), from.primaries() > 0)
             .set("expected_size", from.expected.members, from.expected.members != 0)
             .set("durable", report != nullptr && report->is_durable, report != nullptr)
             .set("position", from.position)
             .set("ca", certificate_object("", from.ca_ends, from).fields, from.ca_ends != 0)
             .set("findings", from.findings)
             .set("tasks", from.tasks)
             .set("sides", array_of(from.sides, side_object))
             .set("members",
                  array_of(from.members, [&](const auto& each) { return member_object(each, from); }))
             .set("links", array_of(from.links, [&](const auto& each) { return link_object(each, from); }))
             .set("between_segments", from.between_segments)
             .set("changes", array_of(from.changes, change_object))
             .set("samples", array_of(from.samples, sample_object))
             .fields.dump(-1, ' ', false, json::error_handler_t::replace) +
         '\n';
}

}  // namespace hauberk::tool::monitor
