// Authenticated encryption for what lies on disk. The engine implements it (engine/history_file/file_cipher).
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "hauberk/result.hpp"

namespace hauberk::history {

/// Each `key_id` stands for a key of its own. `context` is authenticated, but not stored. For one thread at a
/// time.
class cipher {
 public:
  /// By so many bytes the sealed form is longer.
  static constexpr std::size_t added_bytes = 28;

  cipher() = default;
  cipher(const cipher&) = delete;
  cipher& operator=(const cipher&) = delete;
  virtual ~cipher() = default;

  /// `sealed` has room for exactly all `pieces` and `added_bytes`. Errors: bad_file.
  virtual result<void> seal(std::uint64_t key_id, std::span<const std::byte> context,
                            std::span<const std::span<const std::byte>> pieces,
                            std::span<std::byte> sealed) = 0;
  /// Leaves the clear bytes at the front of `sealed`. False: they were changed, or sealed with another key.
  [[nodiscard]] virtual bool unseal(std::uint64_t key_id, std::span<const std::byte> context,
                                    std::span<std::byte> sealed) = 0;
};

}  // namespace hauberk::history
