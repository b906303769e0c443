// Where our words go. A `logger` is a copyable handle to the host's sink; without one nothing is said.
#pragma once

#include <functional>
#include <initializer_list>
#include <memory>
#include <string_view>

#include "hauberk/log.hpp"

namespace hauberk::base {

using level = log_level;

class logger {
 public:
  using sink = std::function<void(const log_line&)>;

  logger() = default;
  /// `words` is called from any of our threads, one line at a time, up to and including `most`.
  explicit logger(sink words, level most = level::info)
      : sink_(std::make_shared<const sink>(std::move(words))), most_(most) {}
  /// The same for who takes the text alone.
  explicit logger(std::function<void(level, std::string_view)> words, level most = level::info)
      : logger([words = std::move(words)](const log_line& line) { words(line.level, line.text); }, most) {}

  [[nodiscard]] bool enabled(level at) const { return sink_ && at <= most_; }
  void operator()(level at, std::string_view text, std::initializer_list<log_field> fields = {}) const {
    if (enabled(at)) (*sink_)({at, text, {fields.begin(), fields.size()}});
  }

 private:
  std::shared_ptr<const sink> sink_;
  level most_ = level::info;
};

}  // namespace hauberk::base
