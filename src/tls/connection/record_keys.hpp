// The keys of one direction of a TLS 1.3 connection (RFC 8446 sections 5.2, 5.3, 7.2 and 7.3). OpenSSL's
// handshake agrees on the secrets, and OpenSSL derives, encrypts and checks. This counts the records.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>

#include "tls/openssl.hpp"

namespace hauberk::tls {

/// Wiped when it ends.
struct secret {
  std::array<unsigned char, EVP_MAX_MD_SIZE> bytes{};
  std::size_t size = 0;

  secret() = default;
  secret(const secret&) = default;
  secret& operator=(const secret&) = default;
  ~secret() { OPENSSL_cleanse(bytes.data(), bytes.size()); }
};

/// The first secrets for application data, of one handshake.
struct traffic_secrets {
  secret client, server;
};
/// Connections of `context` can tell their secrets: those that `ask_for_secrets`.
void offer_secrets(SSL_CTX* context);
/// `into` has to outlive the handshake.
void ask_for_secrets(SSL* connection, traffic_secrets& into);

class record_keys {
 public:
  static constexpr std::size_t head_bytes = 5, tag_bytes = 16;
  enum class use { open, seal };

  /// Nothing for a suite other than AES-GCM and ChaCha20-Poly1305 of TLS 1.3, and without a secret.
  static std::optional<record_keys> make(const SSL_CIPHER* suite, const secret& first, use to);
  /// Goes on to the next secret, and forgets this one.
  [[nodiscard]] bool update();

  [[nodiscard]] static constexpr std::size_t sealed_bytes(std::size_t content_bytes) {
    return head_bytes + content_bytes + 1 + tag_bytes;
  }
  /// Writes the next record, of `sealed_bytes`, to `into`.
  [[nodiscard]] bool seal(unsigned char type, std::span<const std::byte> content, std::byte* into);
  /// Decrypts the next record, head and tag included, to `into`: content, type and padding. `into` is the
  /// place behind the record's head, or lies outside the record. False: the record is not authentic, and
  /// `into` is wiped.
  [[nodiscard]] bool open(std::span<const std::byte> record, std::byte* into);

 private:
  static constexpr std::size_t nonce_bytes = 12;

  record_keys() = default;
  [[nodiscard]] bool expand(const char* label, std::size_t size, secret& into) const;
  [[nodiscard]] bool use_secret();
  [[nodiscard]] bool begin_record(const std::byte* head);

  std::unique_ptr<EVP_CIPHER_CTX, freer<EVP_CIPHER_CTX_free>> cipher_;
  const char* digest_ = nullptr;  ///< its name
  secret secret_, iv_;
  std::uint64_t sequence_ = 0;
};

}  // namespace hauberk::tls
