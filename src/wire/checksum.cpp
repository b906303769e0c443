#include "wire/checksum.hpp"

#include <isa-l/crc.h>

#include <algorithm>

namespace hauberk::wire {

std::uint32_t crc32c(std::span<const std::byte> bytes, std::uint32_t before) {
  constexpr std::size_t piece_bytes_max = 1U << 30U;  // ISA-L takes the size as an int
  std::uint32_t sum = ~before;
  while (!bytes.empty()) {
    const std::size_t size = std::min(bytes.size(), piece_bytes_max);
    // NOLINTNEXTLINE(cppcoreguidelines-pro-type-const-cast): ISA-L only reads the bytes
    auto* const piece = reinterpret_cast<unsigned char*>(const_cast<std::byte*>(bytes.data()));
    sum = ::crc32_iscsi(piece, static_cast<int>(size), sum);
    bytes = bytes.subspan(size);
  }
  return ~sum;
}

}  // namespace hauberk::wire
