// OpenSSL's objects with owners, and the few conversions that every file of this room needs. Stays inside
// the room: its public headers name no OpenSSL type.
#pragma once

#include <openssl/bio.h>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/ssl.h>
#include <openssl/x509.h>

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

#include "hauberk/result.hpp"

namespace hauberk::tls {

template <auto Free>
struct freer {
  template <typename Object>
  void operator()(Object* object) const {
    Free(object);
  }
};

using bio_ptr = std::unique_ptr<BIO, freer<BIO_free>>;
using integer_ptr = std::unique_ptr<ASN1_INTEGER, freer<ASN1_INTEGER_free>>;
using time_ptr = std::unique_ptr<ASN1_TIME, freer<ASN1_TIME_free>>;
using key_ptr = std::unique_ptr<EVP_PKEY, freer<EVP_PKEY_free>>;
using x509_ptr = std::unique_ptr<X509, freer<X509_free>>;
using x509_store_ptr = std::unique_ptr<X509_STORE, freer<X509_STORE_free>>;
using ssl_ctx_ptr = std::unique_ptr<SSL_CTX, freer<SSL_CTX_free>>;
using ssl_ptr = std::unique_ptr<SSL, freer<SSL_free>>;

/// Null if `der` does not begin with such an object. Then OpenSSL's error queue has the reason.
template <typename Pointer, auto Decode>
[[nodiscard]] Pointer decode(std::string_view der) {
  const auto* at = reinterpret_cast<const unsigned char*>(der.data());
  return Pointer(Decode(nullptr, &at, static_cast<long>(der.size())));
}

/// The oldest reason in OpenSSL's error queue in words, and an empty queue behind it.
[[nodiscard]] std::string take_openssl_reason();
/// `step` is what OpenSSL did not do; its queue has the reason.
[[nodiscard]] error step_failed(const std::string& step);

/// The file with this machine's rules for all programs that use OpenSSL.
[[nodiscard]] std::string openssl_configuration();
/// What nothing here can do without is there: it is not where that file forbids it. Errors: bad_option.
[[nodiscard]] result<void> check_library();

/// One line, RFC 2253, control characters escaped.
[[nodiscard]] std::string name_text(const X509_NAME* name);
/// The same for lines of the log: at most 255 bytes of it.
[[nodiscard]] std::string short_name(const X509_NAME* name);

/// Seconds since 1970 (UTC), also far beyond 2038.
[[nodiscard]] std::int64_t seconds_of(const ASN1_TIME* time);
/// Now, by the clock that OpenSSL judges certificates by: seconds since 1970 (UTC).
[[nodiscard]] std::int64_t clock_seconds();
/// The moment that this verification judges dates by: the one that it was given, or else now.
[[nodiscard]] std::int64_t judged_at(X509_STORE_CTX* about);

[[nodiscard]] std::string hex(const unsigned char* bytes, std::size_t count);
[[nodiscard]] std::string hex(const ASN1_INTEGER* serial);
/// The 32 bytes themselves.
[[nodiscard]] std::string sha256(std::string_view bytes);

/// What was written to a BIO in memory.
[[nodiscard]] std::string text_in(BIO* memory);

/// "EC P-256", "RSA 2048", "ED25519".
[[nodiscard]] std::string key_words(const EVP_PKEY* key);
/// SHA-256 of the DER form, lower-case hex.
[[nodiscard]] std::string fingerprint_of(const X509* certificate);

}  // namespace hauberk::tls
