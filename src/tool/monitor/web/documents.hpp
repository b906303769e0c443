// What the monitor serves.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>

#include "tool/monitor/model/snapshot.hpp"

namespace hauberk::tool::monitor {

/// For the page and for scripts. Keys may be added, but never changed.
[[nodiscard]] std::string json_of(const snapshot& from, std::int64_t now_ms);

/// In the text format of Prometheus. A value that is not known has no sample.
[[nodiscard]] std::string prometheus_of(const snapshot& from);

struct page_file {
  std::string_view path, type, content;
};
/// The files of the folder `page`, which the build puts into the program.
[[nodiscard]] std::span<const page_file> page_files();

}  // namespace hauberk::tool::monitor
