// The monitor's own certificates: the node's, which it shows to the members, and that of its web server.
// Both are loaded again when their files change. Files that cannot be used leave the old ones in force.
#pragma once

#include <chrono>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "tool/client/request.hpp"
#include "tool/commands.hpp"
#include "tool/log.hpp"
#include "tool/monitor/model/snapshot.hpp"

namespace hauberk::tool::monitor {

class credentials {
 public:
  credentials(config options, const monitor_request& request);

  /// Call this first. Errors: bad_file, bad_certificate, bad_option.
  result<void> load();
  /// Loads the files if they have changed. True if the monitor has another certificate or policy now.
  bool refresh(const logger& log);

  [[nodiscard]] const asking& identity() const { return identity_; }
  [[nodiscard]] own_certificates files() const;
  /// From any thread. Nothing if the page is served without TLS.
  [[nodiscard]] std::optional<tls::context> web_context() const;

 private:
  result<void> load_web();
  [[nodiscard]] std::string fingerprints() const;

  const config options_;
  tls::settings web_settings_;
  std::vector<std::string> paths_;
  std::string state_of_files_, problem_;
  std::chrono::steady_clock::time_point loaded_at_;
  asking identity_;
  mutable std::mutex mutex_;
  std::optional<tls::context> web_;
};

}  // namespace hauberk::tool::monitor
