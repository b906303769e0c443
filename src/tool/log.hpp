// Lines on standard error: from the group with time and level, and the one line that says why we end.
#pragma once

#include <string_view>

#include "hauberk/group.hpp"

namespace hauberk::tool {

class logger {
 public:
  /// `most` is the least important level that is shown: error, warning, info or debug. `as_json`: one object
  /// a line, with `time`, `level`, `text` and the fields of the line.
  explicit logger(std::string_view most, bool as_json = false);

  void operator()(log_level level, std::string_view text) const { (*this)({level, text, {}}); }
  void operator()(const log_line& line) const;
  /// `hauberk: line`, and the code, for `return`.
  int said(int code, std::string_view line) const;
  /// The same with the code for that error.
  int said(const error& why) const;

 private:
  log_level most_ = log_level::info;
  bool as_json_;
};

}  // namespace hauberk::tool
