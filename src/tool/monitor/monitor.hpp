// `hauberk monitor`: asks all members of a group again and again, and serves a page, JSON and metrics.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "tool/monitor/model/snapshot.hpp"

namespace hauberk::tool {

struct monitor_request {
  std::vector<std::string> options;
  std::string config_file;
  std::vector<std::string> peers;  ///< asked in place of the node of these options and its gmcast.peers
  std::string listen = "127.0.0.1:9568";
  std::size_t members = 0;  ///< how many the group should have; 0 = all that were seen
  double interval_seconds = 2;
  int warn_days = monitor::usual_warn_days;  ///< before a certificate expires
  std::string tls_cert, tls_key, tls_ca, tls_crl;
};

/// Returns an exit code if it cannot start. Otherwise it runs until TERM or INT ends the process.
int run_monitor(const monitor_request& request);

}  // namespace hauberk::tool
