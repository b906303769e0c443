#include "tool/monitor/model/timeline.hpp"

#include <algorithm>
#include <tuple>

#include "hauberk/metrics.hpp"

namespace hauberk::tool::monitor {
namespace {

using wire::change_kind;

constexpr std::size_t samples_max = 600, changes_max = 50;

/// The messages that the member has delivered, if it keeps up with its group. Positions would also count
/// views and fillers.
std::optional<std::uint64_t> messages_of(const reading& from) {
  const mesh::member_report* self = from.find(from.said.name);
  if (!from.is_primary() || self == nullptr || !self->state || !from.said.report) return std::nullopt;
  const bool keeps_up = !self->state->is_catching_up && self->state->backlog_bytes == 0;
  return keeps_up && !self->state->is_arbitrator ? std::optional(from.said.report->delivered_messages)
                                                 : std::nullopt;
}

std::optional<double> rate_between(const reading& before, const reading& after) {
  const auto first = messages_of(before), last = messages_of(after);
  const double seconds = std::chrono::duration<double>(after.received - before.received).count();
  if (!first || !last || *last < *first || seconds <= 0) return std::nullopt;
  return static_cast<double>(*last - *first) / seconds;
}

void add_latencies(histogram& sum, const reading& before, const reading& after) {
  if (!before.said.report || !after.said.report) return;
  const auto &first = before.said.report->commit_buckets, &last = after.said.report->commit_buckets;
  if (first.size() != sum.counts.size() || last.size() != sum.counts.size()) return;
  for (std::size_t i = 0; i < sum.counts.size(); ++i) sum.counts[i] += last[i] - std::min(first[i], last[i]);
}

/// All members report the same change of a view, each with its own time and its own idea of a loss.
bool is_same_change(const wire::membership_change& a, const wire::membership_change& b) {
  if (a.history != b.history || a.view_number != b.view_number || a.member != b.member) return false;
  if (a.kind == change_kind::quorum_lost || a.kind == change_kind::quorum_regained) return a == b;
  return a.kind == b.kind || (is_loss(a.kind) && is_loss(b.kind));
}

}  // namespace

bool is_loss(change_kind kind) {
  return kind == change_kind::lost_silent || kind == change_kind::lost_disconnected;
}

std::string explanation_of(const wire::membership_change& change) {
  switch (change.kind) {
    case change_kind::left:
      return "It was stopped, or its own log says why.";
    case change_kind::lost_silent:
      return "It was connected, but silent for too long: it froze, was overloaded, or the network failed.";
    case change_kind::lost_disconnected:
      return "Its connection ended: it crashed, or was killed, cut off or refused.";
    case change_kind::evicted:
      return change.reason.empty() ? "" : "It was evicted " + change.reason + ".";
    case change_kind::quorum_lost:
      return "It reached too few of the other members.";
    case change_kind::unknown:
    case change_kind::joined:
    case change_kind::quorum_regained:
      break;
  }
  return {};
}

void timeline::add(const std::vector<reading_ptr>& readings, std::int64_t now_ms) {
  add_sample(readings, now_ms);
  for (const reading_ptr& each : readings) {
    if (!each->said.report) continue;
    for (const wire::membership_change& change : each->said.report->changes) add_change(change);
  }
  std::ranges::stable_sort(changes_, std::greater<>(), [](const wire::membership_change& change) {
    return std::tuple(change.time_ms, change.view_number);
  });
  if (changes_.size() > changes_max) changes_.resize(changes_max);
}

void timeline::add_sample(const std::vector<reading_ptr>& readings, std::int64_t now_ms) {
  sample added{now_ms, {}, {}, {}};
  histogram latencies;
  std::map<uuid, reading_ptr> current;
  bool has_news = readings.empty();
  for (const reading_ptr& each : readings) {
    current[each->said.process] = each;
    const auto before = previous_.find(each->said.process);
    if (before != previous_.end() && before->second == each) continue;
    has_news = true;
    if (before == previous_.end()) continue;
    if (!added.commits_per_second) added.commits_per_second = rate_between(*before->second, *each);
    add_latencies(latencies, *before->second, *each);
  }
  previous_ = std::move(current);
  if (latencies.count() != 0) {
    added.latency_median = latencies.quantile(0.5);
    added.latency_99 = latencies.quantile(0.99);
  }
  std::erase_if(samples_, [&](const sample& old) {  // the clock may also have been set back
    return old.time_ms < now_ms - samples_span_ms || old.time_ms >= now_ms;
  });
  if (!has_news) return;
  if (samples_.size() == samples_max) samples_.erase(samples_.begin());
  samples_.push_back(added);
}

// A member that catches up reports old changes with a late time, so the earliest report counts.
void timeline::add_change(const wire::membership_change& change) {
  if (change.kind == change_kind::unknown) return;  // of a newer version
  const auto known =
      std::ranges::find_if(changes_, [&](const auto& each) { return is_same_change(each, change); });
  if (known == changes_.end())
    changes_.push_back(change);
  else if (change.time_ms < known->time_ms)
    *known = change;
}

}  // namespace hauberk::tool::monitor
