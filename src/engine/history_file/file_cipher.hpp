// The cipher of an encrypted history file. Its random key is stored in the first page of the file, sealed
// with the key from the user's key file. So that key can be changed without writing the entries again.
#pragma once

#include <array>
#include <cstddef>
#include <cstring>
#include <optional>
#include <span>

#include "history/cipher.hpp"
#include "tls/sealing.hpp"

namespace hauberk::engine {

/// The sealed key of a file, and its CRC-32C.
struct key_slot {
  std::array<std::byte, sizeof(tls::secret_key::bytes) + tls::sealer::added_bytes + 4> bytes{};

  [[nodiscard]] static result<key_slot> of(const tls::secret_key& file_key, const tls::secret_key& user_key);
  [[nodiscard]] bool is_empty() const {
    return std::memcmp(bytes.data(), key_slot().bytes.data(), bytes.size()) == 0;
  }
  [[nodiscard]] bool is_sound() const;
  /// Nothing: it was sealed with another key.
  [[nodiscard]] std::optional<tls::secret_key> open(const tls::secret_key& user_key) const;
};

class file_cipher final : public history::cipher {
 public:
  static_assert(added_bytes == tls::sealer::added_bytes);

  explicit file_cipher(const tls::secret_key& key) : key_(key), sealer_(key) {}

  [[nodiscard]] const tls::secret_key& key() const { return key_; }
  result<void> seal(std::uint64_t key_id, std::span<const std::byte> context,
                    std::span<const std::span<const std::byte>> pieces,
                    std::span<std::byte> sealed) override {
    return sealer_.seal(key_id, context, pieces, sealed);
  }
  [[nodiscard]] bool unseal(std::uint64_t key_id, std::span<const std::byte> context,
                            std::span<std::byte> sealed) override {
    return sealer_.unseal(key_id, context, sealed);
  }

 private:
  const tls::secret_key key_;
  tls::sealer sealer_;
};

}  // namespace hauberk::engine
