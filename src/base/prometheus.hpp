// Metrics as a Prometheus server reads them: text exposition format 0.0.4.
#pragma once

#include <string>
#include <string_view>

#include "base/format.hpp"
#include "base/utf8.hpp"

namespace hauberk::base::prometheus {

/// `,name="value"`. Labels are joined with `+`.
[[nodiscard]] inline std::string label(std::string_view name, std::string_view value) {
  std::string text = fmt::format(",{}=\"", name);
  for (const char c : as_utf8(value)) {
    if (c == '"' || c == '\\' || c == '\n') text += '\\';
    text += c == '\n' ? 'n' : c;
  }
  return text + '"';
}

/// The lines before the samples of a metric. Without a `type`, the name tells a counter from a gauge.
[[nodiscard]] inline std::string heading(std::string_view name, std::string_view help,
                                         std::string_view type = {}) {
  if (type.empty()) type = name.ends_with("_total") ? "counter" : "gauge";
  return fmt::format("# HELP {0} {1}\n# TYPE {0} {2}\n", name, help, type);
}

/// `labels` has at least one.
template <typename Value>
[[nodiscard]] std::string sample(std::string_view name, std::string_view labels, const Value& value) {
  return fmt::format("{}{{{}}} {}\n", name, labels.substr(1), value);
}

}  // namespace hauberk::base::prometheus
