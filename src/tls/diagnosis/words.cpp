#include "tls/diagnosis/words.hpp"

#include <openssl/err.h>
#include <openssl/ssl.h>

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

#include "base/format.hpp"
#include "tls/openssl.hpp"
#include "tls/trust/verify.hpp"

namespace hauberk::tls {
namespace {

constexpr std::size_t shown_bytes_max = 8;
constexpr unsigned char record_alert = 0x15, record_handshake = 0x16, record_version_major = 0x03;
constexpr unsigned char hauberk_frame = 0x0a;  // the first tag of a stream: proto/README.md

struct token {
  std::string_view starts, means;
};
constexpr std::array<token, 12> tokens{{{"GET ", "an HTTP request"},
                                        {"POST ", "an HTTP request"},
                                        {"HEAD ", "an HTTP request"},
                                        {"PUT ", "an HTTP request"},
                                        {"OPTIONS ", "an HTTP request"},
                                        {"CONNECT ", "an HTTP request"},
                                        {"DELETE ", "an HTTP request"},
                                        {"PATCH ", "an HTTP request"},
                                        {"TRACE ", "an HTTP request"},
                                        {"PRI * HTTP", "an HTTP/2 request"},
                                        {"HTTP/", "an HTTP answer"},
                                        {"SSH-", "SSH"}}};

unsigned char at(std::span<const std::byte> bytes, std::size_t i) {
  return static_cast<unsigned char>(bytes[i]);
}

/// Another protocol's greeting; `undecided` while it may still become one, `otherwise` when it cannot.
first_bytes recognise_text(std::span<const std::byte> bytes, const first_bytes& otherwise) {
  const std::string_view text(reinterpret_cast<const char*>(bytes.data()), bytes.size());
  bool possible = false;
  for (const auto& [starts, means] : tokens) {
    if (text.starts_with(starts)) return first_bytes{guess::foreign, std::string(means)};
    possible = possible || starts.starts_with(text);
  }
  return possible ? first_bytes{} : otherwise;
}

/// Why OpenSSL has refused a record; `said` is its own text for `reason`.
std::string record_words(int reason, const std::string& said) {
  const std::string cause = ": bytes were changed on the way, or the peer is broken";
  switch (reason) {
    case SSL_R_DECRYPTION_FAILED_OR_BAD_RECORD_MAC:
      return "a record could not be authenticated" + cause;
    case SSL_R_PACKET_LENGTH_TOO_LONG:
    case SSL_R_ENCRYPTED_LENGTH_TOO_LONG:
    case SSL_R_DATA_LENGTH_TOO_LONG:
      return "a record is longer than TLS allows" + cause;
    case SSL_R_RECORD_TOO_SMALL:
    case SSL_R_TOO_MANY_WARN_ALERTS:
      return "the peer sent a record without data too many times in a row";
    default:
      return "a record is of a kind that TLS does not allow here (OpenSSL says \"" + said + "\")" + cause;
  }
}

/// Our side's reasons, in words that lead to an option.
std::string reason_words(int reason) {
  switch (reason) {
    case SSL_R_PEER_DID_NOT_RETURN_A_CERTIFICATE:
      return "the peer presented no certificate: expected one signed by our trust anchor; set "
             "socket.ssl_cert and socket.ssl_key there, with a key of a kind that socket.ssl_sigalgs has "
             "here";
    case SSL_R_UNSUPPORTED_PROTOCOL:
    case SSL_R_WRONG_SSL_VERSION:
    case SSL_R_WRONG_VERSION_NUMBER:
    case SSL_R_VERSION_TOO_LOW:
    case SSL_R_VERSION_TOO_HIGH:
    case SSL_R_INAPPROPRIATE_FALLBACK:
      return "no TLS version in common: make socket.ssl_min_version, socket.ssl_max_version and "
             "socket.ssl_cipher the "
             "same on both sides";
    case SSL_R_NO_SHARED_CIPHER:
    case SSL_R_NO_CIPHERS_AVAILABLE:
    case SSL_R_WRONG_CIPHER_RETURNED:
    case SSL_R_UNKNOWN_CIPHER_RETURNED:
      return "no cipher in common: make socket.ssl_cipher the same on both sides, and fit for the kind of "
             "both keys";
    case SSL_R_NO_SUITABLE_KEY_SHARE:
    case SSL_R_NO_SUITABLE_GROUPS:
    case SSL_R_BAD_KEY_SHARE:
    case SSL_R_NO_SHARED_GROUPS:
      return "no key exchange group in common: make socket.ssl_groups the same on both sides";
    case SSL_R_NO_SUITABLE_SIGNATURE_ALGORITHM:
    case SSL_R_NO_SHARED_SIGNATURE_ALGORITHMS:
      return "no signature algorithm in common: the kind or size of one certificate's key does not fit the "
             "other side's socket.ssl_sigalgs";
    case SSL_R_EXCESSIVE_MESSAGE_SIZE:
      return "the peer's handshake message is too large: expected a certificate chain of at most 64 KiB";
    case SSL_R_DECRYPTION_FAILED_OR_BAD_RECORD_MAC:
      return record_words(reason, {});
    default:
      return {};
  }
}

/// The reason (else 0) and the words of the first error of TLS itself, and an empty queue behind it. Those
/// ahead of it were met in trying, as when a signature is checked with the key of another CA.
std::pair<int, std::string> take_tls_error() {
  unsigned long first = 0, of_tls = 0;
  while (const unsigned long code = ERR_get_error()) {
    if (first == 0) first = code;
    if (of_tls == 0 && ERR_GET_LIB(code) == ERR_LIB_SSL) of_tls = code;
  }
  const unsigned long chosen = of_tls != 0 ? of_tls : first;
  const char* const words = ERR_reason_error_string(chosen);
  return {ERR_GET_REASON(of_tls), words != nullptr ? words : "reason " + std::to_string(chosen)};
}

}  // namespace

first_bytes recognise_tls(std::span<const std::byte> bytes) {
  if (bytes.empty()) return {};
  const unsigned char first = at(bytes, 0);
  if (first == record_handshake || first == record_alert) {
    if (bytes.size() < 2) return {};
    if (at(bytes, 1) == record_version_major) return {guess::expected, {}};
  }
  if (first == hauberk_frame) return {guess::foreign, "a plaintext Hauberk node"};
  const auto shown = bytes.first(std::min(bytes.size(), shown_bytes_max));
  return recognise_text(bytes, {guess::foreign, base::hex(shown, " ")});
}

first_bytes recognise_plain(std::span<const std::byte> bytes) {
  if (bytes.empty()) return {};
  const unsigned char first = at(bytes, 0);
  if (first == record_handshake || first == record_alert) {
    if (bytes.size() < 2) return {};
    if (at(bytes, 1) != record_version_major) return {guess::expected, {}};
    return {guess::foreign, first == record_handshake ? "TLS" : "a TLS alert"};
  }
  return recognise_text(bytes, {guess::expected, {}});
}

failure openssl_failure(const std::string& during, const findings& found) {
  const auto [reason, said] = take_tls_error();
  // Judging ends a handshake at once, so no other error can be the cause.
  if (!found.words.empty())
    return {{errc::bad_certificate, during + ": we refused the peer's certificate: " + found.words},
            check_of(found.code)};
  if (reason >= SSL_AD_REASON_OFFSET)
    return {{errc::refused, during + ": " + alert_words(reason - SSL_AD_REASON_OFFSET, *found.ours)},
            check::by_peer};
  std::string words = reason_words(reason);
  if (words.empty()) words = "the peer's bytes were refused: OpenSSL says \"" + said + "\"";
  if (reason == SSL_R_PEER_DID_NOT_RETURN_A_CERTIFICATE)
    return {{errc::bad_certificate, during + ": " + words}, check::no_certificate};
  return {{errc::refused, during + ": " + words}, check::parameters};
}

failure receiving_failure(const findings& found) {
  const auto [reason, said] = take_tls_error();
  const bool is_alert = reason >= SSL_AD_REASON_OFFSET;
  const std::string words =
      is_alert ? alert_words(reason - SSL_AD_REASON_OFFSET, *found.ours) : record_words(reason, said);
  return {{errc::refused, "TLS receiving: " + words}, is_alert ? check::by_peer : check::frames};
}

}  // namespace hauberk::tls
