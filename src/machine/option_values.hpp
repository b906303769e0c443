// `config` gives its values as they were typed, and has checked them.
#pragma once

#include <algorithm>
#include <cctype>
#include <cstdint>
#include <string>
#include <string_view>

#include "hauberk/config.hpp"

namespace hauberk::machine {

inline std::string lower_case(std::string text) {
  std::ranges::transform(text, text.begin(), [](unsigned char one) { return std::tolower(one); });
  return text;
}

inline std::string lower_value(const config& options, std::string_view key) {
  return lower_case(*options.get(key));
}

inline bool is_on(const config& options, std::string_view key) {
  const std::string text = lower_value(options, key);
  return !text.empty() && text != "no" && text != "false" && text != "off" && text != "0";
}

inline std::uint64_t bytes_of(const config& options, std::string_view key) {
  const std::string text = lower_value(options, key);
  return std::stoull(text) << (10 * (std::string_view("kmgt").find(text.back()) + 1));
}

}  // namespace hauberk::machine
