// The commands that ask a running member: `status`, `links`, `member` and `rotate`.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

namespace hauberk::tool {

/// Who asks, and whom.
struct question {
  std::vector<std::string> options;
  std::string config_file;
  std::string peer;  ///< host:port of the member to ask; empty = the node that these options are of
};

struct status_request : question {
  std::size_t members = 0;  ///< fewer than so many are not all well
  int watch_seconds = 0;    ///< ask again after so long, until somebody ends it; 0 = ask once
  bool json = false;
};

struct links_request : question {
  bool json = false;
};

struct member_request : question {
  std::string action;  ///< evict, allow, weight or lead
  std::string name;
  std::string value;  ///< evict: why; weight: the number
};

struct rotate_request : question {
  std::vector<std::string> changes;  ///< KEY=VALUE
  bool anchors = false;              ///< those that the asked member has on file
  bool leaves = false;               ///< no policy: every member loads its certificate files again
  bool is_trial = false;
  bool json = false;
};

// Each returns the exit code.
int run_status(const status_request& what);
int run_links(const links_request& what);
int run_member(const member_request& what);
int run_rotate(const rotate_request& what);

}  // namespace hauberk::tool
