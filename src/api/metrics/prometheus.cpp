// A node's metrics for Prometheus.
#include <array>
#include <charconv>
#include <string_view>
#include <utility>
#include <variant>

#include "api/markup.hpp"
#include "api/metrics/metrics.hpp"
#include "base/prometheus.hpp"

namespace hauberk {
namespace {

using base::prometheus::label;

std::string digits(double value) {
  std::array<char, 32> text{};
  return {text.data(), std::to_chars(text.data(), text.data() + text.size(), value).ptr};
}

/// `common` has what concerns more than one row: the labels, the reasons and the state of the history file.
std::string lines_of(const metric_row& row, const metric_value& value, const metrics& common) {
  if (row.needs_history_file && common.history_file_start == 0) return {};
  const std::string labels = label("group", common.group) + label("node", common.node);
  const auto sample = [&](const char* suffix, const std::string& number, const std::string& more = "") {
    return base::prometheus::sample(std::string(row.name) + suffix, labels + more, number);
  };
  std::string text = base::prometheus::heading(row.name, without_markup(row.help), prometheus_type(row));
  if (const auto* times = std::get_if<histogram>(&value)) {
    std::uint64_t so_far = 0;
    for (std::size_t i = 0; i < times->counts.size(); ++i) {
      so_far += times->counts[i];
      const std::string bound = i < histogram::bounds_count ? digits(histogram::bound(i)) : "+Inf";
      text += sample("_bucket", std::to_string(so_far), label("le", bound));
    }
    text += sample("_sum", digits(seconds_of(times->sum_ns)));
    return text + sample("_count", std::to_string(so_far));
  }
  const auto number = std::get<std::uint64_t>(value);
  switch (row.unit) {
    case metric_unit::plain:
      return text + sample("", std::to_string(number));
    case metric_unit::nanoseconds:
      return text + sample("", digits(seconds_of(number)));
    case metric_unit::date:
      return number == 0 ? "" : text + sample("", std::to_string(static_cast<std::int64_t>(number)));
    case metric_unit::refusals:
      for (const refusal_reason& reason : refusal_reasons())
        text += sample("", std::to_string(common.refused.*reason.cxx), label("reason", reason.label));
  }
  return text;
}

}  // namespace

std::string_view prometheus_type(const metric_row& row) {
  if (std::holds_alternative<histogram engine::snapshot::*>(row.source)) return "histogram";
  return row.name.ends_with("_total") ? "counter" : "gauge";
}

std::string prometheus_of(const engine::snapshot& from, std::string group, std::string node) {
  const metrics common = metrics_of(from, std::move(group), std::move(node));
  std::string text;
  for (const metric_section& section : metric_sections())
    for (const metric_row& row : section.rows) text += lines_of(row, value_of(row, from), common);
  return text;
}

std::string metrics::prometheus() const {
  std::string text;
  for (const metric_section& section : metric_sections())
    for (const metric_row& row : section.rows)
      if (!row.member.name.empty()) text += lines_of(row, value_of(row, *this), *this);
  return text;
}

}  // namespace hauberk
