// A new identifier, for a process or a history, and a seed for random numbers.
#pragma once

#include <cstdint>
#include <random>

#include "hauberk/types.hpp"

namespace hauberk::engine {

// Random (version 4) so that it is a well-formed uuid to everybody who looks.
[[nodiscard]] inline uuid draw_uuid() {
  std::random_device chance;
  uuid made;
  for (auto& byte : made.bytes) byte = static_cast<std::uint8_t>(chance());
  made.bytes[6] = static_cast<std::uint8_t>((made.bytes[6] & 0x0f) | 0x40);
  made.bytes[8] = static_cast<std::uint8_t>((made.bytes[8] & 0x3f) | 0x80);
  return made;
}

[[nodiscard]] inline std::uint64_t draw_seed() {
  std::random_device chance;
  return static_cast<std::uint64_t>(chance()) << 32U | chance();
}

}  // namespace hauberk::engine
