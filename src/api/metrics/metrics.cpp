#include "api/metrics/metrics.hpp"

#include <algorithm>
#include <functional>
#include <numeric>
#include <type_traits>
#include <utility>

#include "base/format.hpp"

namespace hauberk {
namespace {

metric_value as_value(const histogram& from) { return from; }
template <typename Number>
metric_value as_value(Number from) {
  return static_cast<std::uint64_t>(from);
}

void store(const metric_value& value, histogram& to) { to = std::get<histogram>(value); }
void store(const metric_value& value, hauberk_histogram& to) {
  const auto& from = std::get<histogram>(value);
  static_assert(sizeof to.counts == sizeof from.counts);
  std::ranges::copy(from.counts, std::begin(to.counts));
  to.sum_ns = from.sum_ns;
}
template <typename Number>
void store(const metric_value& value, Number& to) {
  to = static_cast<Number>(std::get<std::uint64_t>(value));
}

}  // namespace

std::uint64_t histogram::count() const noexcept {
  return std::accumulate(counts.begin(), counts.end(), std::uint64_t{0});
}

double histogram::quantile(double share) const noexcept {
  const double wanted = std::clamp(share, 0.0, 1.0) * static_cast<double>(count());
  double before = 0;
  for (std::size_t i = 0; i < bounds_count; ++i) {
    const auto here = static_cast<double>(counts[i]);
    if (here > 0 && before + here >= wanted) {
      const double from = i == 0 ? 0 : bound(i - 1);
      return from + (bound(i) - from) * std::max(0.0, wanted - before) / here;
    }
    before += here;
  }
  return counts[bounds_count] > 0 ? bound(bounds_count - 1) : 0;
}

metric_value value_of(const metric_row& row, const engine::snapshot& from) {
  const auto read = [&](auto source) {
    if constexpr (std::is_invocable_v<decltype(source), const replica::status&>)
      return as_value(std::invoke(source, from.group));
    else
      return as_value(std::invoke(source, from));
  };
  return std::visit(read, row.source);
}

metric_value value_of(const metric_row& row, const metrics& from) {
  return std::visit([&](auto member) { return as_value(from.*member); }, row.member.cxx);
}

metrics metrics_of(const engine::snapshot& from, std::string group, std::string node) {
  metrics to;
  to.group = std::move(group);
  to.node = std::move(node);
  to.waits_for = from.waits_for;
  for (const metric_section& section : metric_sections())
    for (const metric_row& row : section.rows)
      if (!row.member.name.empty())
        std::visit([&](auto member) { store(value_of(row, from), to.*member); }, row.member.cxx);
  for (const refusal_reason& reason : refusal_reasons())
    to.refused.*reason.cxx = from.refused_by[static_cast<std::size_t>(reason.check)];
  return to;
}

void fill_c_struct(const metrics& from, hauberk_metrics& to) {
  for (const metric_section& section : metric_sections())
    for (const metric_row& row : section.rows)
      if (!row.member.name.empty())
        std::visit([&](auto member) { store(value_of(row, from), to.*member); }, row.member.c);
  for (const refusal_reason& reason : refusal_reasons()) to.*reason.c = from.refused.*reason.cxx;
}

result<double> metric_named(std::string_view name, const engine::snapshot& from) {
  for (const metric_section& section : metric_sections())
    for (const metric_row& row : section.rows) {
      if (!name.starts_with(row.name)) continue;
      const std::string_view suffix = name.substr(row.name.size());
      const metric_value value = value_of(row, from);
      if (const auto* times = std::get_if<histogram>(&value)) {
        if (suffix == "_count") return static_cast<double>(times->count());
        if (suffix == "_sum") return seconds_of(times->sum_ns);
        if (suffix.empty())
          return error(errc::bad_option,
                       fmt::format("{0} is a histogram: ask for {0}_count or {0}_sum", name));
      } else if (suffix.empty()) {
        const auto number = std::get<std::uint64_t>(value);
        return row.unit == metric_unit::nanoseconds ? seconds_of(number) : static_cast<double>(number);
      }
    }
  return error(
      errc::bad_option,
      fmt::format("unknown metric '{}': expected a name for Prometheus, such as hauberk_members", name));
}

}  // namespace hauberk
