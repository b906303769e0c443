// Options and metrics are described once, in Markdown for docs/reference.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace hauberk {

/// For a terminal or Prometheus: without backticks, and with only the words of each link.
[[nodiscard]] inline std::string without_markup(std::string_view markdown) {
  std::string text(markdown);
  for (std::size_t at = text.find("]("); at != text.npos; at = text.find("](", at))
    text.erase(at, text.find(')', at) + 1 - at);
  std::erase_if(text, [](char c) { return c == '`' || c == '['; });
  return text;
}

}  // namespace hauberk
