#include "tool/monitor/model/group_model.hpp"

#include <algorithm>
#include <set>
#include <tuple>

#include "base/limits.hpp"
#include "engine/status/matrix.hpp"

namespace hauberk::tool::monitor {
namespace {

constexpr std::size_t remembered_max = 2 * base::limits::members_max;

bool has_name(const std::vector<std::string>& names, const std::string& name) {
  return std::ranges::find(names, name) != names.end();
}

/// One answer for each member, those that know most first: primary, newest view, leader.
std::vector<reading_ptr> readings_of(const std::vector<contact>& contacts) {
  std::map<std::string, const contact*> newest;
  for (const contact& each : contacts) {
    if (!each.last) continue;
    const contact*& kept = newest[each.last->said.name];
    if (kept == nullptr || kept->last->received < each.last->received) kept = &each;
  }
  std::multimap<std::tuple<bool, std::uint64_t, bool, bool>, reading_ptr, std::greater<>> ranked;
  for (const auto& [name, each] : newest) {
    const auto& group = each->last->said.last.group;
    const mesh::member_report* self = each->last->find(name);
    const bool leads = self != nullptr && self->state && self->state->is_leader;
    ranked.emplace(
        std::tuple(each->last->is_primary(), group ? group->view_number : 0, each->is_fresh, leads),
        each->last);
  }
  std::vector<reading_ptr> readings;
  readings.reserve(ranked.size());
  for (const auto& [rank, each] : ranked) readings.push_back(each);
  return readings;
}

// The answers are not from the same instant. A primary with an older view of the same history is therefore no
// second primary, and neither is a process that the other view has, too.
bool belongs_to(const side& existing, const reading& other) {
  const reading& speaker = *existing.speaker;
  if (speaker.is_primary() != other.is_primary()) return false;
  if (!other.is_primary()) return has_name(existing.members, other.said.name);
  const mesh::member_report* listed = speaker.find(other.said.name);
  return speaker.said.last.group->history == other.said.last.group->history ||
         (listed != nullptr && listed->process == other.said.process);
}

std::vector<side> sides_of(const std::vector<reading_ptr>& readings) {
  std::vector<side> sides;
  for (const reading_ptr& each : readings) {
    if (!each->said.last.group) continue;
    if (std::ranges::any_of(sides, [&](const side& existing) { return belongs_to(existing, *each); }))
      continue;
    side added{each, {}};
    for (const mesh::member_report& member : each->said.members) {
      if (!member.state) continue;
      added.view_weight += member.state->weight;
      const auto is_elsewhere = [&](const side& other) { return has_name(other.members, member.name); };
      if (member.state->is_silent) continue;
      if (member.name != each->said.name && std::ranges::any_of(sides, is_elsewhere)) continue;
      added.weight += member.state->weight;
      added.members.push_back(member.name);
    }
    std::ranges::sort(added.members);
    sides.push_back(std::move(added));
  }
  return sides;
}

/// A member's own word on its quorum counts first, and then that of the first side that knows it.
void place(member_status& member, const std::vector<side>& sides) {
  const auto take = [&](standing is, const mesh::member_report* from) {
    member.is = is;
    if (from == nullptr) return;
    member.report.state = from->state;
    member.report.process = from->process;
  };
  if (member.own && !member.own->is_primary())
    return take(member.own->said.last.group ? standing::no_quorum : standing::waiting,
                member.own->find(member.name));
  for (const side& each : sides) {
    const mesh::member_report* listed = each.speaker->find(member.name);
    if (each.speaker->is_primary() && listed != nullptr) return take(standing::member, listed);
    if (has_name(each.members, member.name)) return take(standing::no_quorum, listed);
  }
  const bool has_primary = !sides.empty() && sides.front().speaker->is_primary();
  member.is = has_primary ? standing::missing : standing::unreachable;
}

void add_contact(member_status& member, const std::vector<contact>& contacts) {
  for (const contact& each : contacts) {
    if (each.name != member.name) continue;
    if (member.address.empty()) member.address = each.address;
    if (!member.own && member.problem.empty() && !each.problem.empty())
      member.problem = each.address + ": " + each.problem;
  }
}

void add_task(const member_status& member, std::vector<shared_task>& tasks) {
  const wire::task_report* told = member.task();
  if (told == nullptr) return;
  auto same = std::ranges::find(tasks, told->text, &shared_task::text);
  if (same == tasks.end()) same = tasks.insert(same, shared_task{told->text});
  (told->is_finished ? same->finished : same->running).push_back(member.name);
}

// Positions are compared within one answer, because under load two answers always differ.
void add_lags(snapshot& now) {
  if (now.primaries() == 0) return;
  const reading& speaker = *now.sides.front().speaker;
  position_t newest = 0;
  for (const mesh::member_report& member : speaker.said.members)
    if (member.state) newest = std::max(newest, member.state->position);
  now.position = newest;
  for (member_status& member : now.members) {
    const auto& state = member.report.state;
    if (!state || state->position == 0) continue;
    const bool has_same_history = member.own && member.own->said.last.group &&
                                  member.own->said.last.group->history == speaker.said.last.group->history;
    if (has_same_history || speaker.find(member.name) != nullptr)
      member.behind = newest - std::min(newest, state->position);
  }
}

/// A member's own row of links, or else the row that another member has heard from it.
const mesh::link_report* row_of(const member_status& member, const std::vector<reading_ptr>& readings) {
  if (member.own) {
    const mesh::member_report* self = member.own->find(member.name);
    return self == nullptr ? nullptr : &self->links;
  }
  if (!member.report.state || member.report.state->is_silent) return nullptr;
  for (const reading_ptr& each : readings)
    if (const auto* listed = each->find(member.name); listed != nullptr && !listed->links.mine.empty())
      return &listed->links;
  return nullptr;
}

bool finds_silent(const member_status& listener, const member_status& peer) {
  const mesh::member_report* listed = listener.own ? listener.own->find(peer.name) : nullptr;
  return listed != nullptr && listed->state && listed->state->is_silent;
}

void add_round_trip(link_status& link, const member_status& at, const member_status& peer) {
  if (at.numbers() == nullptr) return;
  for (const wire::round_trip& trip : at.numbers()->round_trips)
    if (trip.process == peer.report.process &&
        (!link.round_trip || trip.least_us < link.round_trip->least_us))
      link.round_trip = trip;
}

// TCP's round trip ends at a proxy, so it counts only where the members have measured none themselves.
void add_measurements(link_status& link, const mesh::told_link* there, const mesh::told_link* back) {
  if (there == nullptr || back == nullptr) return;
  if (there->sent_bytes != 0) link.sent_bytes = there->sent_bytes;
  if (back->sent_bytes != 0) link.returned_bytes = back->sent_bytes;
  const std::uint32_t least_us = shorter_round_trip(there->round_trip_us, back->round_trip_us);
  if (least_us == 0) return;
  const std::uint32_t smoothed_us = link.round_trip ? link.round_trip->smoothed_us : 0;
  link.round_trip = {there->process, least_us, std::max(least_us, smoothed_us)};
}

void add_links(snapshot& now, const std::vector<reading_ptr>& readings) {
  const std::vector<member_status>& members = now.members;
  std::vector<mesh::member_report> reports;
  engine::link_knowledge rows;
  std::vector<uuid> processes;
  std::vector<bool> has_row;
  for (const member_status& member : members) {
    const mesh::link_report* row = row_of(member, readings);
    processes.push_back(member.report.process);
    has_row.push_back(row != nullptr);
    if (row == nullptr) continue;
    rows.told[member.report.process] = std::make_shared<const mesh::link_report>(*row);
    reports.emplace_back(member.report).links = *row;
  }
  now.between_segments = segment_lines(reports);
  for (const engine::link_cell& there : engine::cells_of(rows, processes)) {
    if (there.from > there.to) continue;
    link_status& link = now.links.emplace_back();
    link.from = there.from;
    link.to = there.to;
    const mesh::told_link* told = there.is != nullptr ? there.is : there.back;
    if (told == nullptr) {
      link.state = has_row[link.from] || has_row[link.to] ? link_state::down : link_state::unknown;
      continue;
    }
    link.protection = *told;
    link.state = link_state::silent;
    const member_status &from = members[link.from], &to = members[link.to];
    if (finds_silent(from, to) || finds_silent(to, from)) continue;
    link.state = there.how == engine::agreement::agreed     ? link_state::up
                 : there.how == engine::agreement::disputed ? link_state::disputed
                                                            : link_state::one_sided;
    add_round_trip(link, from, to);
    add_round_trip(link, to, from);
    add_measurements(link, there.is, there.back);
  }
}

// The others take a moment to suspect a member that has died. Its lost links are no network fault meanwhile.
void mark_dead_members(snapshot& now) {
  std::vector<bool> is_linked(now.members.size());
  for (const link_status& link : now.links)
    if (link.protection) is_linked[link.from] = is_linked[link.to] = true;
  for (std::size_t i = 0; i < now.members.size(); ++i) {
    member_status& member = now.members[i];
    if (!is_linked[i] && !member.problem.empty() && member.report.state)
      member.report.state->is_silent = true;
  }
}

}  // namespace

void group_model::remember(const snapshot& now, const std::vector<reading_ptr>& readings) {
  const auto note = [&](const mesh::member_report& report, bool is_own_word) {
    remembered& entry = known_[report.name];
    entry.seen_ms = now.time_ms;
    entry.report.process = report.process;
    if (!report.address.empty()) entry.report.address = report.address;
    if (report.links.segment || is_own_word) entry.report.links.segment = report.links.segment;
    if (report.fingerprint.empty() && !is_own_word) return;
    entry.report.subject = report.subject;
    entry.report.fingerprint = report.fingerprint;
    entry.report.not_after = report.not_after;
  };
  // The best source comes last, and overwrites the others.
  for (auto each = now.sides.rbegin(); each != now.sides.rend(); ++each)
    for (const mesh::member_report& report : each->speaker->said.members)
      if (each->speaker->is_primary() || now.primaries() == 0 || has_name(each->members, report.name))
        note(report, false);
  for (const reading_ptr& each : readings) {
    const mesh::member_report* self = each->find(each->said.name);
    if (self != nullptr) note(*self, true);
    known_[each->said.name].seen_ms = now.time_ms;
    known_[each->said.name].report.process = each->said.process;
  }
  // A member may have gone before the monitor started. One that has left counts only if the group lacks one.
  const std::size_t wanted = std::max(expected_.members, now.size() + expected_.absent_peers);
  std::set<std::string> seen;
  for (const wire::membership_change& change : now.changes) {
    const bool has_left = change.kind == wire::change_kind::left || change.kind == wire::change_kind::evicted;
    if (seen.insert(change.member).second && (is_loss(change.kind) || (has_left && known_.size() < wanted)))
      known_.try_emplace(change.member);
  }
}

// A keeper counts for durable commits until it is replaced, however many members there are.
void group_model::forget(const snapshot& now) {
  if (expected_.members != 0 && now.size() >= expected_.members)
    std::erase_if(known_, [&](const auto& entry) { return entry.second.seen_ms != now.time_ms; });
  if (const wire::node_report* report = now.best_report())
    for (const wire::keeper_report& keeper : report->keepers) known_.try_emplace(keeper.name);
  while (known_.size() > remembered_max)
    known_.erase(
        std::ranges::min_element(known_, {}, [](const auto& entry) { return entry.second.seen_ms; }));
}

snapshot group_model::update(std::vector<contact> contacts, std::int64_t now_ms) {
  snapshot now;
  now.expected = expected_;
  now.time_ms = now_ms;
  now.contacts = std::move(contacts);
  const std::vector<reading_ptr> readings = readings_of(now.contacts);
  now.sides = sides_of(readings);
  timeline_.add(readings, now_ms);
  now.changes = timeline_.changes();
  now.samples = timeline_.samples();
  remember(now, readings);
  forget(now);

  for (const auto& [name, entry] : known_) {
    member_status& member = now.members.emplace_back();
    member.name = name;
    member.report = entry.report;
    member.address = entry.report.address;
    for (const reading_ptr& each : readings)
      if (each->said.name == name) member.own = each;
    place(member, now.sides);
    add_contact(member, now.contacts);
    add_task(member, now.tasks);
  }
  for (const reading_ptr& each : readings) {
    answered_ms_ = std::max(answered_ms_, each->time_ms);
    const std::int64_t ends = each->said.report ? each->said.report->anchors_end : 0;
    if (ends != 0 && (now.ca_ends == 0 || ends < now.ca_ends)) now.ca_ends = ends;
  }
  now.answered_ms = answered_ms_;
  add_lags(now);
  add_links(now, readings);
  mark_dead_members(now);
  return now;
}

}  // namespace hauberk::tool::monitor
