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

/// Writes the rows of the table, one after the other.
class page {
 public:
  /// `common` has what concerns more than one row: the labels, the reasons and the state of the history file.
  explicit page(const metrics& common)
      : common_(common), labels_(label("group", common.group) + label("node", common.node)) {}

  void add(const metric_row& row, const metric_value& value) {
    if (row.needs_history_file && common_.history_file_start == 0) return;
    if (const auto* times = std::get_if<histogram>(&value)) return add_histogram(row, *times);
    const auto number = std::get<std::uint64_t>(value);
    if (row.unit == metric_unit::date && number == 0) return;
    begin(row);
    switch (row.unit) {
      case metric_unit::plain:
        return sample(row.name, "", std::to_string(number));
      case metric_unit::nanoseconds:
        return sample(row.name, "", digits(seconds_of(number)));
      case metric_unit::date:
        return sample(row.name, "", std::to_string(static_cast<std::int64_t>(number)));
      case metric_unit::refusals:
        for (const refusal_reason& reason : refusal_reasons())
          sample(row.name, label("reason", reason.label), std::to_string(common_.refused.*reason.cxx));
    }
  }

  std::string take() { return std::move(text_); }

 private:
  void add_histogram(const metric_row& row, const histogram& times) {
    begin(row);
    const std::string name(row.name);
    std::uint64_t so_far = 0;
    for (std::size_t i = 0; i < times.counts.size(); ++i) {
      so_far += times.counts[i];
      const std::string bound = i < histogram::bounds_count ? digits(histogram::bound(i)) : "+Inf";
      sample(name + "_bucket", label("le", bound), std::to_string(so_far));
    }
    sample(name + "_sum", "", digits(seconds_of(times.sum_ns)));
    sample(name + "_count", "", std::to_string(so_far));
  }
  void begin(const metric_row& row) {
    text_ += base::prometheus::heading(row.name, without_markup(row.help), prometheus_type(row));
  }
  void sample(std::string_view name, const std::string& more_labels, std::string_view value) {
    text_ += base::prometheus::sample(name, labels_ + more_labels, value);
  }

  const metrics& common_;
  std::string labels_, text_;
};

}  // namespace

std::string_view prometheus_type(const metric_row& row) {
  if (std::holds_alternative<histogram engine::snapshot::*>(row.source)) return "histogram";
  return row.name.ends_with("_total") ? "counter" : "gauge";
}

std::string prometheus_of(const engine::snapshot& from, std::string group, std::string node) {
  const metrics common = metrics_of(from, std::move(group), std::move(node));
  page text(common);
  for (const metric_section& section : metric_sections())
    for (const metric_row& row : section.rows) text.add(row, value_of(row, from));
  return text.take();
}

std::string metrics::prometheus() const {
  page text(*this);
  for (const metric_section& section : metric_sections())
    for (const metric_row& row : section.rows)
      if (!row.member.name.empty()) text.add(row, value_of(row, *this));
  return text.take();
}

}  // namespace hauberk
