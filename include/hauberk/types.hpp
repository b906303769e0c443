// Types that all other headers use: ids and positions.
#pragma once

#include <array>
#include <bit>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

namespace hauberk {

/// Names a history or a process. All zero means "none".
struct uuid {
  std::array<std::uint8_t, 16> bytes{};  ///< in the order of its text

  // Compares byte by byte, from the first. Two 64-bit words make that fast.
  bool operator==(const uuid& other) const noexcept {
    return half(0) == other.half(0) && half(8) == other.half(8);
  }
  std::strong_ordering operator<=>(const uuid& other) const noexcept {
    const auto first = half(0) <=> other.half(0);
    return first != 0 ? first : half(8) <=> other.half(8);
  }
  [[nodiscard]] bool is_nil() const noexcept { return *this == uuid{}; }  ///< names nothing

 private:
  [[nodiscard]] std::uint64_t half(std::size_t from) const noexcept {
    std::uint64_t word = 0;
    std::memcpy(&word, bytes.data() + from, sizeof word);
    return std::endian::native == std::endian::little ? __builtin_bswap64(word) : word;
  }
};

/// Lower-case 8-4-4-4-12 form (RFC 9562 §4).
[[nodiscard]] std::string to_string(const uuid& id);
/// The inverse of `to_string`. Nothing if `text` does not have that form.
[[nodiscard]] std::optional<uuid> parse_uuid(std::string_view text);

/// The number of an event in its history. The first is 1; 0 means "before the first".
using position_t = std::uint64_t;

/// Says which events are in an application's state: all of `history` up to `position`.
struct recovered_position {
  uuid history;             ///< `view::history`
  position_t position = 0;  ///< of the last event that was applied; views and fillers count, too

  auto operator<=>(const recovered_position&) const = default;
};

/// How far a program has come with the events that it has received: see `group::watch_progress`.
struct application_progress {
  position_t applied = 0;     ///< all events up to here
  bool takes_clients = true;  ///< a member that lags may leave its clients to this one
  /// With `gcs.fc_policy=throttle` and a number as `gcs.fc_limit`, senders wait for `applied`. Whatever
  /// applying itself waits for then needs `group::broadcast_urgent`.
  bool paces_senders = false;
};

}  // namespace hauberk

template <>
struct std::hash<hauberk::uuid> {
  std::size_t operator()(const hauberk::uuid& id) const noexcept {
    std::size_t mixed = 0;  // the ids are random: any eight of their bytes are a hash
    for (std::size_t i = 0; i < sizeof mixed; ++i) mixed = mixed << 8 | id.bytes[i];
    return mixed;
  }
};
