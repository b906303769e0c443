// From what the engine counts to what the public interface returns, by the table of metrics.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <variant>

#include "api/metrics/metric_table.hpp"
#include "hauberk/result.hpp"

namespace hauberk {

using metric_value = std::variant<std::uint64_t, histogram>;

[[nodiscard]] metric_value value_of(const metric_row& row, const engine::snapshot& from);
/// Only for a row that has a `member`.
[[nodiscard]] metric_value value_of(const metric_row& row, const metrics& from);

[[nodiscard]] constexpr double seconds_of(std::uint64_t nanoseconds) {
  return static_cast<double>(nanoseconds) / 1e9;
}

/// "counter", "gauge" or "histogram".
[[nodiscard]] std::string_view prometheus_type(const metric_row& row);

/// See `group::metrics`.
[[nodiscard]] metrics metrics_of(const engine::snapshot& from, std::string group, std::string node);
/// See `group::metric`.
[[nodiscard]] result<double> metric_named(std::string_view name, const engine::snapshot& from);
/// See `group::prometheus`.
[[nodiscard]] std::string prometheus_of(const engine::snapshot& from, std::string group, std::string node);

}  // namespace hauberk
