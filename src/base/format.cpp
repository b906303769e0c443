#include "base/format.hpp"

#include <fmt/chrono.h>
#include <fmt/format-inl.h>  // what libfmt.so would hold: nobody who links Hauberk needs that library
#if FMT_VERSION >= 110000
#include <fmt/ranges.h>  // has fmt::join
#endif

// The templates that libfmt's headers expect to find in the library.
namespace fmt::detail {
template thousands_sep_result<char> thousands_sep_impl<char>(locale_ref);
template char decimal_point_impl<char>(locale_ref);
#if FMT_VERSION < 110100
template void vformat_to<char>(buffer<char>&, string_view, format_args, locale_ref);
#endif
}  // namespace fmt::detail

#include <algorithm>
#include <array>

namespace hauberk::base {
namespace {

auto as_numbers(std::span<const std::byte> bytes, std::string_view separator) {
  const auto* first = reinterpret_cast<const unsigned char*>(bytes.data());
  return fmt::join(first, first + bytes.size(), separator);
}

}  // namespace

std::string join(std::span<const std::string> texts, std::string_view separator) {
  return fmt::format("{}", fmt::join(texts, separator));
}

std::vector<std::string_view> split(std::string_view text, char separator) {
  std::vector<std::string_view> parts;
  while (!text.empty()) {
    parts.push_back(text.substr(0, text.find(separator)));
    text.remove_prefix(std::min(parts.back().size() + 1, text.size()));
  }
  return parts;
}

std::string hex(std::span<const std::byte> bytes, std::string_view separator) {
  return fmt::format("{:02x}", as_numbers(bytes, separator));
}

std::string upper_hex(std::span<const std::byte> bytes, std::string_view separator) {
  return fmt::format("{:02X}", as_numbers(bytes, separator));
}

std::string size_text(std::uint64_t bytes) {
  constexpr std::array units{"KiB", "MiB", "GiB", "TiB"};
  std::size_t unit = 0;
  double count = static_cast<double>(bytes) / 1024;
  for (; count >= 1024 && unit + 1 < units.size(); ++unit) count /= 1024;
  return fmt::format("{:.1f} {}", count, units.at(unit));
}

std::string progress_text(std::uint64_t bytes, std::chrono::nanoseconds took) {
  const double seconds = std::max(std::chrono::duration<double>(took).count(), 0.001);
  const auto bytes_per_second = static_cast<std::uint64_t>(static_cast<double>(bytes) / seconds);
  return fmt::format("{} in {:.{}f} s, {}/s", size_text(bytes), seconds, seconds < 10 ? 1 : 0,
                     size_text(bytes_per_second));
}

std::string utc_text(std::int64_t seconds, std::string_view pattern) {
  const std::time_t time = seconds;
  std::tm date{};
  if (::gmtime_r(&time, &date) == nullptr) return {};
  return fmt::format(fmt::runtime(fmt::format("{{:{}}}", pattern)), date);
}

}  // namespace hauberk::base
