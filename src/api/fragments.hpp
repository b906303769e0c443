// Payloads that are read from a source travel as fragments: messages with a head of ours in front of the
// bytes (`proto/README.md`). The application sees neither heads nor marks.
#pragma once

#include <chrono>
#include <cstddef>
#include <optional>
#include <span>
#include <vector>

#include "engine/engine.hpp"
#include "hauberk/group.hpp"

namespace hauberk {

/// What a payload is to the application.
struct unwrapped {
  std::span<const std::byte> bytes;
  std::optional<fragment> part;
};
[[nodiscard]] unwrapped unwrap(std::span<const std::byte> payload) noexcept;

/// An application's own payload that begins as ours do gets a head, and no other one.
[[nodiscard]] bool needs_head(std::span<const std::byte> payload) noexcept;
/// The same for one that consists of parts.
[[nodiscard]] bool needs_head(std::span<const std::span<const std::byte>> parts) noexcept;
[[nodiscard]] std::vector<std::byte> with_head(std::span<const std::byte> payload);

/// See `group::broadcast_from`.
result<position_t> send_fragments(engine::engine& to, const payload_source& source,
                                  std::chrono::milliseconds timeout);

}  // namespace hauberk
