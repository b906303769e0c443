// Where a ring lies: a file, or what the simulator has in its place.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "base/pager.hpp"
#include "hauberk/result.hpp"
#include "history/cipher.hpp"

namespace hauberk::history {

/// Places that were never written read as zeros. Errors: bad_file.
class disk {
 public:
  disk() = default;
  disk(const disk&) = delete;
  disk& operator=(const disk&) = delete;
  virtual ~disk() = default;

  virtual result<void> read(std::uint64_t at, std::span<std::byte> into) = 0;
  /// All `pieces`, one behind the other.
  virtual result<void> write(std::uint64_t at, std::span<const std::span<const std::byte>> pieces) = 0;
  /// What was written before is there also after a power failure.
  virtual result<void> sync() = 0;
  /// Nothing was written behind it.
  [[nodiscard]] virtual std::uint64_t size() const = 0;
  virtual result<void> shorten(std::uint64_t bytes) = 0;
  /// Up to this size it can grow without taking the last room of its volume.
  [[nodiscard]] virtual std::uint64_t easy_size() const { return ~std::uint64_t{0}; }
  /// The next read of that range comes from the device, as far as it is synced.
  virtual void forget_cached(std::uint64_t /*at*/, std::uint64_t /*bytes*/) {}
  /// For large payloads that are read from it. Empty: they stay in memory.
  [[nodiscard]] virtual base::pager pager() const { return {}; }

  /// Of a ring of version 2: a power of two, of at least 64 KiB. 0 = it is of version 1.
  [[nodiscard]] virtual std::uint64_t segment_bytes() const = 0;
  /// Marks it as version 2, which older releases refuse. That is synced, and a power cut cannot tear it.
  virtual result<void> upgrade(std::uint64_t segment_bytes) = 0;
  /// It is of version 3, which older releases refuse. That is version 2 with entries that may never have been
  /// committed.
  [[nodiscard]] virtual bool may_have_tail() const = 0;
  /// Changes between these two, as `upgrade` does.
  virtual result<void> allow_tail(bool is_allowed) = 0;
  /// A number that it has never given before, also not as a copy of itself.
  [[nodiscard]] virtual std::uint64_t seed() = 0;
  /// Null: it is not encrypted. An encrypted disk has never had a ring in clear.
  [[nodiscard]] virtual cipher* encryption() = 0;
};

}  // namespace hauberk::history
