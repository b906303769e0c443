// A line of the log, as `host::log` and `host::write` get it.
#pragma once

#include <span>
#include <string_view>

namespace hauberk {

/// How serious a line of the log is.
enum class log_level { error, warning, info, debug };

/// What a line is about, for programs that read the log. The keys and their meaning do not change:
///   peer      name of the member that the line is about
///   address   host:port of that member, as this node sees it
///   check     the check that a link did not pass: the `reason` of `hauberk_links_refused_total`
///   view      number of a view. The line then also has `members` (names) and `primary` (yes or no)
///   position  a position in the ordered stream
///   policy    number of the group's policy in force
///   farewell  this node's stay has ended: `left` as it was told, or `out` for another reason
///   dial      why there is no link to `address`: `unreachable`, or `rejected` by either side
///   cause     the same in words
struct log_field {
  std::string_view key;    ///< one of the keys above
  std::string_view value;  ///< as text
};

/// Valid only until the function that gets it returns.
struct log_line {
  log_level level = log_level::info;  ///< how serious it is
  std::string_view text;              ///< the whole line; it repeats what the fields say
  std::span<const log_field> fields;  ///< may be empty
};

}  // namespace hauberk
