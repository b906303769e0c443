// Formatting of text with libfmt: `fmt::format`, and lists, hexadecimal and dates. Include this header in
// place of libfmt's own. It reads only the small part of libfmt; format.cpp compiles the rest, once.
#pragma once

// Our copy has a namespace of its own, so that a program or a server may use any other version of libfmt.
#define FMT_BEGIN_NAMESPACE \
  namespace fmt {           \
  inline namespace hauberk_copy {
#define FMT_END_NAMESPACE \
  }                       \
  }
#include <fmt/core.h>
#if FMT_VERSION >= 110000
#include <fmt/format.h>  // has fmt::format
#endif

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace hauberk::base {

/// The texts with `separator` between them: "a, b, c".
[[nodiscard]] std::string join(std::span<const std::string> texts, std::string_view separator);

/// The same for any range. `text_of` is a function or a pointer to a member, such as `&member::name`.
template <class Range, class TextOf = std::identity>
[[nodiscard]] std::string join(const Range& items, std::string_view separator, TextOf text_of = {}) {
  std::vector<std::string> texts;
  if constexpr (requires { items.size(); }) texts.reserve(items.size());
  for (const auto& item : items) texts.emplace_back(std::invoke(text_of, item));
  return join(std::span<const std::string>(texts), separator);
}

/// The parts of `text` between the separators. A separator at its end is followed by no empty part.
[[nodiscard]] std::vector<std::string_view> split(std::string_view text, char separator);

/// Two lower-case digits for each byte, with `separator` between the bytes.
[[nodiscard]] std::string hex(std::span<const std::byte> bytes, std::string_view separator = {});
/// The same with upper-case digits.
[[nodiscard]] std::string upper_hex(std::span<const std::byte> bytes, std::string_view separator = {});

/// "1.5 MiB", in the largest unit from KiB to TiB that fits.
[[nodiscard]] std::string size_text(std::uint64_t bytes);
/// "512.0 MiB in 12 s, 42.7 MiB/s".
[[nodiscard]] std::string progress_text(std::uint64_t bytes, std::chrono::nanoseconds took);

/// A time in seconds since 1970 as a date in UTC, with a pattern such as "%Y-%m-%d %H:%M:%S". The result is
/// empty if the calendar does not reach that far.
[[nodiscard]] std::string utc_text(std::int64_t seconds, std::string_view pattern);

}  // namespace hauberk::base
