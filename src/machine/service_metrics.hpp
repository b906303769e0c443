// The metrics that a service adds to those of its group.
#pragma once

#include <chrono>
#include <string>
#include <string_view>

#include "base/prometheus.hpp"
#include "machine/colleagues.hpp"
#include "machine/snapshots.hpp"

namespace hauberk::machine {

/// `page` is the group's text for Prometheus, whose labels they get.
inline void add_metrics(std::string& page, const snapshots::account& written, const colleagues& others) {
  const std::size_t begin = page.find('{', page.find("\nhauberk_primary{"));
  if (begin == std::string::npos) return;
  const std::string labels =
      ',' + page.substr(begin + 1, page.rfind('}', page.find('\n', begin)) - begin - 1);
  const auto add = [&](std::string_view name, std::string_view help, auto value) {
    page += base::prometheus::heading(name, help) + base::prometheus::sample(name, labels, value);
  };
  if (written.at) {
    add("hauberk_service_snapshot_age_seconds", "The age of the newest snapshot or backup.",
        (std::chrono::system_clock::now() - *written.at) / std::chrono::seconds(1));
    add("hauberk_service_snapshot_bytes", "The size of the newest snapshot or backup.", written.bytes);
  }
  add("hauberk_service_snapshot_failures_total", "Snapshots and backups that failed.", written.failures);
  add("hauberk_service_members_differing", "Members whose results or state differ from this one's.",
      others.differing());
  add("hauberk_service_outvoted", "1 if this member differs from most others.", others.is_outvoted() ? 1 : 0);
}

}  // namespace hauberk::machine
