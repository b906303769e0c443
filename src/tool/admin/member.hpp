// `hauberk member`: a running member is asked to have the group evict a member, let it in again, weigh it, or
// make it the leader.
#pragma once

#include <string>
#include <vector>

namespace hauberk::tool {

struct member_request {
  std::vector<std::string> options;
  std::string config_file;
  std::string peer;    ///< host:port of the one that is asked; empty = the node that these options are of
  std::string action;  ///< evict, allow, weight or lead
  std::string name;
  std::string value;  ///< evict: why; weight: the number
};

/// The exit code.
int run_member(const member_request& what);

}  // namespace hauberk::tool
