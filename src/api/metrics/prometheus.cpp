// A node's metrics for Prometheus.
#include <array>
#include <charconv>
#include <string_view>
#include <utility>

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
    if (row.type == metric_type::histogram) return add_histogram(row, std::get<histogram>(value));
    const auto number = std::get<std::uint64_t>(value);
    if (row.type == metric_type::date && number == 0) return;
    begin(row);
    if (row.type == metric_type::refusal_counter) {
      for (const refusal_reason& reason : refusal_reasons())
        sample(row.name, label("reason", reason.label), std::to_string(common_.refused.*reason.cxx));
    } else if (row.type == metric_type::date) {
      sample(row.name, "", std::to_string(static_cast<std::int64_t>(number)));
    } else {
      sample(row.name, "", is_time(row.type) ? digits(seconds_of(number)) : std::to_string(number));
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
    text_ += base::prometheus::heading(row.name, row.help, prometheus_type(row.type));
  }
  void sample(std::string_view name, const std::string& more_labels, std::string_view value) {
    text_ += base::prometheus::sample(name, labels_ + more_labels, value);
  }

  const metrics& common_;
  std::string labels_, text_;
};

}  // namespace

std::string_view prometheus_type(metric_type type) {
  if (type == metric_type::histogram) return "histogram";
  return type == metric_type::gauge || type == metric_type::time_gauge || type == metric_type::date
             ? "gauge"
             : "counter";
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
