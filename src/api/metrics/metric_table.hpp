// The table of metrics. The Prometheus text, `group::metric`, the structs for C++ and C and
// docs/reference/metrics.md follow from it. src/extending.md says how to add a metric.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>
#include <variant>

#include "engine/status/numbers.hpp"
#include "hauberk/hauberk.h"
#include "hauberk/metrics.hpp"

namespace hauberk {

enum class metric_unit {
  plain,        ///< a number that is shown as it is, or a histogram of durations
  nanoseconds,  ///< shown in seconds
  date,         ///< Unix time; 0 = not known, and left out of the Prometheus text
  refusals,     ///< the Prometheus text has a sample for each of `refusal_reasons`
};

/// Where the value comes from: a member of the snapshot or of the replica's status in it, or a function.
using metric_source = std::variant<std::uint64_t engine::snapshot::*, std::int64_t engine::snapshot::*,
                                   histogram engine::snapshot::*, std::uint64_t replica::status::*,
                                   std::uint64_t (*)(const engine::snapshot&)>;

/// The place of a metric in the public structs.
struct metric_member {
  std::string_view name;  ///< in C++; empty = the structs do not have this metric
  std::variant<std::uint64_t metrics::*, std::int64_t metrics::*, bool metrics::*, histogram metrics::*> cxx;
  std::variant<std::uint64_t hauberk_metrics::*, std::int64_t hauberk_metrics::*,
               hauberk_histogram hauberk_metrics::*>
      c;
};

struct metric_row {
  std::string_view name;  ///< for Prometheus; the ending `_total` makes it a counter
  metric_source source;
  metric_unit unit = metric_unit::plain;
  std::string_view help;            ///< one line of Markdown, for the manual and for Prometheus
  bool needs_history_file = false;  ///< left out of the Prometheus text while that file is missing or empty
  metric_member member = {};        ///< a new metric has none, so that the ABI stays as it is
};

struct metric_section {
  std::string_view heading;  ///< in docs/reference/metrics.md
  std::span<const metric_row> rows;
};

[[nodiscard]] std::span<const metric_section> metric_sections();

/// Why a link did not come up.
struct refusal_reason {
  std::string_view label;
  tls::check check;
  std::uint64_t refusals::*cxx;
  std::uint64_t hauberk_metrics::*c;
  std::string_view manual;
};

[[nodiscard]] std::span<const refusal_reason> refusal_reasons();

}  // namespace hauberk
