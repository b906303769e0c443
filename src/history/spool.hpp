// Room on a disk beyond the size of the ring, for as long as the process runs.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "hauberk/result.hpp"

namespace hauberk::history {

/// Bytes are added at one end and released at the other. For one thread at a time.
class spool {
 public:
  static constexpr std::uint64_t everything = ~std::uint64_t{0};

  spool() = default;
  spool(const spool&) = delete;
  spool& operator=(const spool&) = delete;
  virtual ~spool() = default;

  /// Adds all `pieces` or none, right behind the bytes that were added last, and returns their offset.
  /// Errors: bad_file (no room, or the disk has failed).
  virtual result<std::uint64_t> append(std::span<const std::span<const std::byte>> pieces) = 0;
  /// Errors: bad_file.
  virtual result<void> read(std::uint64_t at, std::span<std::byte> into) = 0;
  /// The bytes before this offset are not needed any more. Once none is left, offsets may begin anew.
  virtual void release(std::uint64_t upto) = 0;
};

}  // namespace hauberk::history
