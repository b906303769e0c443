// What a member tells of its group as text: a line for each member, and whether all is well.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

#include "tool/admin/absent_peers.hpp"
#include "tool/client/request.hpp"

namespace hauberk::tool {

struct status_table {
  std::string text;
  bool is_well = false;  ///< primary, and there is nothing to say against any member
};

/// `group` is its name, `now` in seconds since 1970; fewer than `members_least` members are not all well.
/// The last line names the `absent` peers, but they do not count for `is_well`: a list may be out of date.
[[nodiscard]] status_table status_of(answer said, const std::string& group, std::int64_t now,
                                     std::size_t members_least, bool as_json,
                                     const absent_peers& absent = {});

}  // namespace hauberk::tool
