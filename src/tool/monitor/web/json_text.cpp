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

// A value that is not known becomes null.
json or_null(const json& value, bool is_known) { return is_known ? value : json(); }
json or_null(const std::string& text) { return or_null(text, !text.empty()); }
template <typename Value>
json or_null(const std::optional<Value>& value) {
  return value ? json(*value) : json();
}

template <typename Item, typename Describe>
json array_of(const std::vector<Item>& items, Describe describe) {
  json all = json::array();
  for (const Item& item : items) all.push_back(describe(item));
  return all;
}

json rounded(const std::optional<double>& value, double steps) {
  return value ? json(std::round(*value * steps) / steps) : json();
}

json certificate_object(const std::string& subject, std::int64_t ends, const snapshot& from) {
  const auto urgency = urgency_of(ends, from);
  return {{"subject", or_null(subject)},
          {"not_after", ends},
          {"urgency", urgency ? json(name_of(*urgency)) : json()}};
}

json side_object(const side& described) {
  const mesh::group_state& group = *described.speaker->said.last.group;
  return {{"primary", group.is_primary},
          {"view", group.view_number},
          {"history", to_string(group.history)},
          {"members", described.members},
          {"weight", described.weight},
          {"view_weight", described.view_weight},
          {"reported_by", or_null(described.speaker->said.name)}};
}

json member_object(const member_status& member, const snapshot& from) {
  const bool is_known = member.report.state.has_value();
  const mesh::member_state state = member.report.state.value_or(mesh::member_state());
  const char* role = state.is_arbitrator                                ? "arbitrator"
                     : state.is_leader && member.is == standing::member ? "leader"
                     : state.weight_wanted == 0                         ? "observer"
                                                                        : "follower";
  json certificate = certificate_object(member.report.subject, member.report.not_after, from);
  certificate["sha256"] = or_null(member.report.fingerprint);
  const wire::task_report* task = member.task();
  return {{"name", or_null(member.name)},
          {"address", or_null(member.address)},
          {"standing", name_of(member.is)},
          {"answers", member.own != nullptr},
          {"problem", or_null(member.problem)},
          {"role", or_null(role, is_known)},
          {"leader", or_null(state.is_leader && member.is == standing::member, is_known)},
          {"segment", or_null(member.report.links.segment)},
          {"weight", or_null(state.weight, is_known)},
          {"weight_wanted", or_null(state.weight_wanted, is_known)},
          {"silent", or_null(state.is_silent, is_known)},
          {"catching_up", or_null(state.is_catching_up, is_known)},
          {"application_behind", or_null(state.is_behind, is_known)},
          {"lagging", or_null(state.is_lagging, is_known)},
          {"lag_ms", or_null(state.lag_ms, is_known)},
          {"desynced", or_null(member.is_desynced(), member.numbers() != nullptr)},
          {"server_state", or_null(from.is_mariadb() ? member.server_state() : "")},
          {"task", or_null(task != nullptr ? task->text : "")},
          {"task_finished", or_null(task != nullptr && task->is_finished, task != nullptr)},
          {"position", or_null(state.position, state.position != 0)},
          {"behind", or_null(member.behind)},
          {"backlog_bytes", or_null(state.backlog_bytes, is_known)},
          {"certificate", or_null(certificate, member.report.not_after != 0)}};
}

json link_object(const link_status& link, const snapshot& from) {
  const mesh::told_link told = link.protection.value_or(mesh::told_link());
  const wire::round_trip trip = link.round_trip.value_or(wire::round_trip());
  return {{"from", or_null(from.members[link.from].name)},
          {"to", or_null(from.members[link.to].name)},
          {"state", name_of(link.state)},
          {"encrypted", or_null(!told.version.empty(), link.protection.has_value())},
          {"protection", or_null(link.protection ? protection_of(told) : "")},
          {"version", or_null(told.version)},
          {"cipher", or_null(told.cipher)},
          {"key_exchange", or_null(told.group)},
          {"since", or_null(told.since, link.protection.has_value())},
          {"sent_bytes", or_null(link.sent_bytes)},
          {"returned_bytes", or_null(link.returned_bytes)},
          {"round_trip_seconds", or_null(trip.least_us / 1e6, link.round_trip.has_value())},
          {"smoothed_round_trip_seconds", or_null(trip.smoothed_us / 1e6, link.round_trip.has_value())}};
}

json change_object(const wire::membership_change& change) {
  constexpr std::array kinds{"unknown", "joined",  "left",        "lost",
                             "lost",    "evicted", "quorum_lost", "quorum_regained"};
  return {{"time_ms", change.time_ms},
          {"view", change.view_number},
          {"kind", kinds[static_cast<std::size_t>(change.kind)]},
          {"member", or_null(change.member)},
          {"reason", or_null(explanation_of(change))}};
}

json sample_object(const sample& taken) {
  return {{"time_ms", taken.time_ms},
          {"commits_per_second", rounded(taken.commits_per_second, 10)},
          {"latency_median_seconds", rounded(taken.latency_median, 1e6)},
          {"latency_99_seconds", rounded(taken.latency_99, 1e6)}};
}

}  // namespace

std::string json_of(const snapshot& from, std::int64_t now_ms) {
  const wire::node_report* report = from.best_report();
  const bool is_well = from.findings.empty() || from.findings.front().level == severity::notice;
  const json all = {
      {"group", or_null(from.expected.group)},
      {"version", HAUBERK_VERSION},
      {"now_ms", now_ms},
      {"time_ms", from.time_ms},
      {"answered_ms", or_null(from.answered_ms, from.answered_ms != 0)},
      {"interval_ms", from.expected.interval_ms},
      {"health", is_well ? "well" : name_of(from.findings.front().level)},
      {"primary", or_null(from.primaries() > 0, from.answering() > 0)},
      {"size", or_null(from.size(), from.primaries() > 0)},
      {"expected_size", or_null(from.expected.members, from.expected.members != 0)},
      {"durable", or_null(report != nullptr && report->is_durable, report != nullptr)},
      {"position", or_null(from.position)},
      {"ca", or_null(certificate_object("", from.ca_ends, from), from.ca_ends != 0)},
      {"findings", from.findings},
      {"tasks", from.tasks},
      {"sides", array_of(from.sides, side_object)},
      {"members", array_of(from.members, [&](const auto& each) { return member_object(each, from); })},
      {"links", array_of(from.links, [&](const auto& each) { return link_object(each, from); })},
      {"between_segments", from.between_segments},
      {"changes", array_of(from.changes, change_object)},
      {"samples", array_of(from.samples, sample_object)}};
  return all.dump(-1, ' ', false, json::error_handler_t::replace) + '\n';
}

}  // namespace hauberk::tool::monitor
