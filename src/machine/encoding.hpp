// Numbers in commands and snapshots: eight bytes, the lowest first.
#pragma once

#include <boost/endian/conversion.hpp>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <stdexcept>
#include <string>
#include <string_view>

#include "hauberk/types.hpp"

namespace hauberk::machine {

inline constexpr std::size_t number_bytes = 8;

inline void append_number(std::string& to, std::uint64_t number) {
  boost::endian::native_to_little_inplace(number);
  to.append(reinterpret_cast<const char*>(&number), number_bytes);
}

/// Removes them from the beginning of `from`. Throws if it has fewer.
inline std::string_view take_bytes(std::string_view& from, std::uint64_t count) {
  if (count > from.size()) throw std::runtime_error("it ends too early");
  const std::string_view taken = from.substr(0, count);
  from.remove_prefix(count);
  return taken;
}

inline std::uint64_t take_number(std::string_view& from) {
  return boost::endian::load_little_u64(
      reinterpret_cast<const unsigned char*>(take_bytes(from, number_bytes).data()));
}

inline void append_text(std::string& to, std::string_view text) {
  append_number(to, text.size());
  to += text;
}

inline std::string_view take_text(std::string_view& from) { return take_bytes(from, take_number(from)); }

inline void append_position(std::string& to, const recovered_position& at) {
  to.append(at.history.bytes.begin(), at.history.bytes.end());
  append_number(to, at.position);
}

inline recovered_position take_position(std::string_view& from) {
  recovered_position made;
  std::memcpy(made.history.bytes.data(), take_bytes(from, sizeof(uuid::bytes)).data(), sizeof(uuid::bytes));
  made.position = take_number(from);
  return made;
}

}  // namespace hauberk::machine
