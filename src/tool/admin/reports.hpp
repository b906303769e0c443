// What the members' reports say: what is wrong with a member, how a link is protected, and what passes
// between segments. `status`, `links`, `doctor` and `monitor` share these.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "mesh/messages.hpp"

namespace hauberk::tool {

struct member_trouble {
  enum class kind : std::uint8_t {
    certificate_ended,
    silent,
    catching_up,
    arbitrator_without_vote,
    application_behind,
    lagging,
    stalled
  };
  kind what;
  std::string words;  ///< they follow the member's name
};

/// Usually empty. `now` is in seconds since 1970.
[[nodiscard]] std::vector<member_trouble> troubles_of(const mesh::member_report& member, std::int64_t now);

/// "TLSv1.3, TLS_AES_128_GCM_SHA256, X25519", or "plaintext".
[[nodiscard]] std::string protection_of(const mesh::told_link& link);

/// Whether the members are known to be in more than one segment.
[[nodiscard]] bool has_segments(std::span<const mesh::member_report> members);

/// All current links between two segments.
struct segment_line {
  unsigned from = 0, to = 0;                         ///< from < to
  std::uint32_t round_trip_us = 0;                   ///< of the fastest link; 0 = not known
  std::uint64_t sent_bytes = 0, returned_bytes = 0;  ///< by `from`, and by `to`
};
[[nodiscard]] std::vector<segment_line> segment_lines(std::span<const mesh::member_report> members);

/// nlohmann-json calls this, for `status` and for the monitor.
template <typename Json>
void to_json(Json& to, const segment_line& line) {
  to = {{"from", line.from},
        {"to", line.to},
        {"round_trip_seconds", line.round_trip_us == 0 ? Json() : Json(line.round_trip_us / 1e6)},
        {"sent_bytes", line.sent_bytes},
        {"returned_bytes", line.returned_bytes}};
}

/// The shorter of two round trips, where 0 means not known.
[[nodiscard]] std::uint32_t shorter_round_trip(std::uint32_t first_us, std::uint32_t second_us);
/// "80.3 ms", or "not known" for 0.
[[nodiscard]] std::string round_trip_text(std::uint32_t microseconds);
/// "round trip 80.3 ms, 1.5 MiB there, 12.0 KiB back"
[[nodiscard]] std::string traffic_text(std::uint32_t round_trip_us, std::uint64_t sent_bytes,
                                       std::uint64_t returned_bytes);
/// A line of text for each of `segment_lines`.
[[nodiscard]] std::string segment_lines_text(std::span<const mesh::member_report> members);

}  // namespace hauberk::tool
