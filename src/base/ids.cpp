#include "base/ids.hpp"

#include <charconv>

#include "base/format.hpp"
#include "hauberk/export.hpp"

namespace hauberk {

HAUBERK_API std::string to_string(const uuid& id) {
  const auto bytes = std::as_bytes(std::span(id.bytes));
  const auto part = [&](std::size_t first, std::size_t count) {
    return base::hex(bytes.subspan(first, count));
  };
  return fmt::format("{}-{}-{}-{}-{}", part(0, 4), part(4, 2), part(6, 2), part(8, 2), part(10, 6));
}

HAUBERK_API std::optional<uuid> parse_uuid(std::string_view text) {
  if (text.size() != 36) return std::nullopt;
  uuid id;
  std::size_t at = 0;
  for (std::size_t i = 0; i < id.bytes.size(); ++i) {
    if (i == 4 || i == 6 || i == 8 || i == 10) {
      if (text[at++] != '-') return std::nullopt;
    }
    const char* end = text.data() + at + 2;
    const auto [stop, problem] = std::from_chars(text.data() + at, end, id.bytes[i], 16);
    if (problem != std::errc{} || stop != end) return std::nullopt;
    at += 2;
  }
  return id;
}

namespace base {

std::string to_string(const seat_id& seat) {
  return hauberk::to_string(seat.process).substr(0, 8) + "." + std::to_string(seat.number);
}

}  // namespace base
}  // namespace hauberk
