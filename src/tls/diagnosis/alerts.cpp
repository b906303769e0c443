// A TLS alert that the peer sent us, for a person. An alert is a number and little more; what it is about is
// found in our own certificate, in the chain that we have sent, and by our clock.
#include <algorithm>
#include <array>
#include <string_view>

#include "tls/diagnosis/words.hpp"
#include "tls/openssl.hpp"
#include "tls/trust/validity.hpp"
#include "tls/trust/verify.hpp"

namespace hauberk::tls {
namespace {

constexpr std::int64_t young_seconds = 2 * 86400;

struct alert_name {
  int number;
  std::string_view words;
};
constexpr std::array<alert_name, 15> others{{
    {SSL_AD_UNEXPECTED_MESSAGE, "unexpected message"},
    {SSL_AD_BAD_RECORD_MAC, "bad record MAC: were bytes changed on the way?"},
    {SSL_AD_RECORD_OVERFLOW, "record overflow"},
    {SSL_AD_HANDSHAKE_FAILURE,
     "handshake failure: do socket.ssl_cipher, socket.ssl_groups, socket.ssl_sigalgs and the versions agree "
     "with its own?"},
    {SSL_AD_ILLEGAL_PARAMETER, "illegal parameter"},
    {SSL_AD_DECODE_ERROR, "decode error"},
    {SSL_AD_PROTOCOL_VERSION,
     "protocol version: do socket.ssl_min_version and socket.ssl_max_version agree with its own?"},
    {SSL_AD_INSUFFICIENT_SECURITY,
     "insufficient security: do socket.ssl_cipher and socket.ssl_groups agree?"},
    {SSL_AD_INTERNAL_ERROR, "internal error on its side: see its log"},
    {SSL_AD_USER_CANCELLED, "cancelled"},
    {SSL_AD_NO_RENEGOTIATION, "no renegotiation"},
    {SSL_AD_UNRECOGNIZED_NAME, "unrecognised name"},
    {SSL_AD_MISSING_EXTENSION, "missing extension"},
    {SSL_AD_UNSUPPORTED_EXTENSION, "unsupported extension"},
    {SSL_AD_NO_APPLICATION_PROTOCOL, "no application protocol"},
}};

std::string validity(const certificate& of) {
  return "valid from " + date_words(of.not_before) + " until " + date_words(of.not_after);
}

/// The last certificate that we send: an anchor of the peer's has to be its issuer.
const certificate& top_of(const context::state& ours) {
  return ours.own.issuers.empty() ? ours.own : ours.own.issuers.back();
}

std::string unknown_ca(const context::state& ours) {
  const std::string begin = "unknown CA: ";
  if (ours.shared_pair)
    return begin + "is its certificate the same as ours? Without socket.ssl_ca all nodes need the same pair";
  const certificate& top = top_of(ours);
  const auto is_between = [&](const certificate& anchor) {
    return anchor.subject == top.issuer && anchor.issuer != anchor.subject;
  };
  if (std::ranges::any_of(ours.trusted, is_between))
    return begin + "we sent ours without the intermediate CA " + top.issuer +
           ", which is only in socket.ssl_ca here: append its certificate to socket.ssl_cert";
  return begin + "is its socket.ssl_ca the same as ours? It lacks " + top.issuer +
         ", which has signed ours, or has another CA of that name";
}

/// Also: not valid yet.
std::string expired(const context::state& ours) {
  const std::int64_t now = clock_seconds();
  std::vector<const certificate*> all{&ours.own};
  for (const certificate& one : ours.own.issuers) all.push_back(&one);
  for (const certificate& one : ours.trusted)
    if (one.subject == top_of(ours).issuer) all.push_back(&one);
  for (const certificate* one : all) {
    if (now > one->not_after)
      return "certificate expired: " + one->subject + " did, on " + date_words(one->not_after) + ": renew it";
  }
  return "certificate expired, or not valid yet, by its clock. By ours it is " + date_words(now) + ", and " +
         ours.own.subject + " is " + validity(ours.own) +
         ": compare the clocks of the two nodes, and look whether the CA certificate there has expired";
}

/// Older nodes say no more than this of a certificate that is not valid yet.
std::string bad(const context::state& ours) {
  std::string begin = "bad certificate: its log says what is wrong with ours";
  if (clock_seconds() - ours.own.not_before > young_seconds) return begin;
  return begin + ", which is " + validity(ours.own) + ": is the clock there behind?";
}

std::string unsupported(const context::state& ours) {
  X509* const own = SSL_CTX_get0_certificate(ours.client.get());
  std::string why = own == nullptr ? "" : objection(own, false, profile::standard);
  if (why.empty() && own != nullptr && ours.rules != profile::strict) {
    why = objection(own, false, profile::strict);
    if (!why.empty()) why = "is the group's profile another one? " + why;
  }
  return "unsupported certificate: " +
         (why.empty() ? "ours may not be used in this role (key usage, extended key usage)" : why);
}

/// Nothing for an alert that is not about our certificate.
std::string certificate_words(int alert, const context::state& ours) {
  switch (alert) {
    case SSL_AD_BAD_CERTIFICATE:
      return bad(ours);
    case SSL_AD_UNSUPPORTED_CERTIFICATE:
      return unsupported(ours);
    case SSL_AD_CERTIFICATE_REVOKED:
      return "certificate revoked: " + ours.own.subject + ", serial " + ours.own.serial +
             ", is on a revocation list there: have a new one made with a new key";
    case SSL_AD_CERTIFICATE_EXPIRED:
      return expired(ours);
    case SSL_AD_CERTIFICATE_UNKNOWN:
      return "certificate unknown: it cannot judge ours, for a reason that its log has (a revocation list, "
             "most "
             "often)";
    case SSL_AD_UNKNOWN_CA:
      return unknown_ca(ours);
    case SSL_AD_DECRYPT_ERROR:
      return "decrypt error: does its socket.ssl_ca have another CA by the name of " + top_of(ours).issuer +
             "?";
    case SSL_AD_ACCESS_DENIED:
      return "access denied";
    case SSL_AD_CERTIFICATE_REQUIRED:
      return "certificate required: we presented none, since no name in its socket.ssl_sigalgs fits our key";
    default:
      return {};
  }
}

}  // namespace

std::string alert_words(int alert, const context::state& ours) {
  if (const std::string about_ours = certificate_words(alert, ours); !about_ours.empty())
    return "the peer refused our certificate: " + about_ours;
  const auto* const found = std::ranges::find(others, alert, &alert_name::number);
  return "the peer ended TLS: " +
         (found != others.end() ? std::string(found->words) : "alert " + std::to_string(alert));
}

}  // namespace hauberk::tls
