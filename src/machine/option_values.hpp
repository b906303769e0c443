// `config` gives its values as they were typed, and has checked them.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "base/options.hpp"
#include "hauberk/config.hpp"

namespace hauberk::machine {

inline std::string lower_value(const config& options, std::string_view key) {
  return base::options::lower(*options.get(key));
}

inline bool is_on(const config& options, std::string_view key) {
  const std::string text = *options.get(key);
  return !text.empty() && base::options::parse_boolean(text) != false;
}

inline std::uint64_t bytes_of(const config& options, std::string_view key) {
  return base::options::parse_size(*options.get(key)).value();
}

}  // namespace hauberk::machine
