// Authenticated encryption for data on disk: AES-256-GCM with a random nonce for each message. No counter is
// kept, so a crash or a restored folder cannot make a nonce repeat.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>

#include "hauberk/result.hpp"

namespace hauberk::tls {

/// It is wiped when it goes.
struct secret_key {
  std::array<std::byte, 32> bytes{};

  secret_key() = default;
  secret_key(const secret_key&) = default;
  secret_key& operator=(const secret_key&) = default;
  ~secret_key();

  /// Errors: bad_file (OpenSSL has failed), as everywhere in this file.
  [[nodiscard]] static result<secret_key> draw();
  /// From random bytes of any length: the extraction step of HKDF with SHA-256.
  [[nodiscard]] static result<secret_key> extract(std::span<const std::byte> material);
};

/// Each `key_id` stands for a key that is derived from the given one, and must seal fewer than 2^32 messages.
/// A sealed message is the encrypted bytes, the nonce and the tag. For one thread at a time.
class sealer {
 public:
  static constexpr std::size_t nonce_bytes = 12, tag_bytes = 16, added_bytes = nonce_bytes + tag_bytes;

  explicit sealer(const secret_key& key);
  sealer(const sealer&) = delete;
  sealer& operator=(const sealer&) = delete;
  ~sealer();

  /// `sealed` has room for exactly all `pieces` and `added_bytes`. `context` is only authenticated.
  result<void> seal(std::uint64_t key_id, std::span<const std::byte> context,
                    std::span<const std::span<const std::byte>> pieces, std::span<std::byte> sealed);
  /// Leaves the clear bytes at the front of `sealed`. False: they were changed, or sealed with another key.
  [[nodiscard]] bool unseal(std::uint64_t key_id, std::span<const std::byte> context,
                            std::span<std::byte> sealed);

 private:
  class direction;
  std::unique_ptr<direction> sealing_, unsealing_;
};

}  // namespace hauberk::tls
