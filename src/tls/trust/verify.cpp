#include "tls/trust/verify.hpp"

#include <openssl/x509v3.h>

#include <algorithm>
#include <array>

#include "base/assert.hpp"
#include "tls/diagnosis/cause.hpp"
#include "tls/trust/revocation.hpp"

namespace hauberk::tls {
namespace {

constexpr std::size_t names_max = 256;

/// A name that can be shown and compared: no NUL and no control character inside.
void add_name(std::vector<std::string>& names, const ASN1_STRING* from) {
  unsigned char* bytes = nullptr;
  const int size = ASN1_STRING_to_UTF8(&bytes, from);
  if (size > 0 && std::none_of(bytes, bytes + size, [](unsigned char c) { return c < ' ' || c == 127; }) &&
      names.size() < names_max) {
    names.emplace_back(bytes, bytes + size);
  }
  OPENSSL_free(bytes);
}

std::vector<std::string> names_of(const X509* from) {
  std::vector<std::string> names;
  auto* alternatives =
      static_cast<GENERAL_NAMES*>(X509_get_ext_d2i(from, NID_subject_alt_name, nullptr, nullptr));
  bool of_our_kinds = false;
  for (int i = 0; i < sk_GENERAL_NAME_num(alternatives); ++i) {
    const GENERAL_NAME* name = sk_GENERAL_NAME_value(alternatives, i);
    if (name->type != GEN_DNS && name->type != GEN_URI) continue;
    of_our_kinds = true;
    add_name(names, name->d.ia5);
  }
  GENERAL_NAMES_free(alternatives);
  ERR_clear_error();
  if (of_our_kinds) return names;
  const X509_NAME* subject = X509_get_subject_name(from);
  for (int at = -1; (at = X509_NAME_get_index_by_NID(subject, NID_commonName, at)) >= 0;) {
    names.clear();  // the last one is the most specific
    add_name(names, X509_NAME_ENTRY_get_data(X509_NAME_get_entry(subject, at)));
  }
  return names;
}

std::string key_digest_of(const X509* from) {
  std::array<unsigned char, EVP_MAX_MD_SIZE> digest{};
  unsigned size = 0;
  return X509_pubkey_digest(from, EVP_sha256(), digest.data(), &size) == 1 ? hex(digest.data(), size) : "";
}

bool has_member_mark(const X509* from) {
  const std::unique_ptr<ASN1_IA5STRING, freer<ASN1_IA5STRING_free>> comment(
      static_cast<ASN1_IA5STRING*>(X509_get_ext_d2i(from, NID_netscape_comment, nullptr, nullptr)));
  std::vector<std::string> texts;
  if (comment != nullptr) add_name(texts, comment.get());
  ERR_clear_error();
  return !texts.empty() && texts.front() == member_mark;
}

/// Once for each certificate of a chain, as OpenSSL asks; 1 = go on.
int judge_one(int good, X509_STORE_CTX* about, findings& found) {
  X509* at = X509_STORE_CTX_get_current_cert(about);
  if (good == 1 && X509_STORE_CTX_get_error_depth(about) == 0 && at != nullptr) {
    const std::string why = objection(at, found.ours->shared_pair, found.ours->rules);
    if (why.empty()) return 1;
    X509_STORE_CTX_set_error(about, X509_V_ERR_INVALID_PURPOSE);
    found.code = X509_V_ERR_INVALID_PURPOSE;
    found.words = "certificate " + short_name(X509_get_subject_name(at)) + " cannot be used: " + why;
    return 0;
  }
  if (good == 1) return 1;
  const int code = X509_STORE_CTX_get_error(about);
  if (is_forgiven(about, found.ours->needs_lists)) {
    X509_STORE_CTX_set_error(about, X509_V_OK);
    return 1;
  }
  found.code = code;
  found.words = cause_words(
      about, {.is_own = false, .anchors = found.ours->anchors, .issuers = found.ours->own.issuers});
  X509_STORE_CTX_set_error(about, code_to_tell(code));
  return 0;
}

}  // namespace

check check_of(int code) {
  if (code == X509_V_ERR_CERT_HAS_EXPIRED || code == X509_V_ERR_CERT_NOT_YET_VALID) return check::date;
  return code == X509_V_ERR_CERT_REVOKED ? check::revoked : check::chain;
}

certificate describe(const X509* from) {
  certificate made;
  made.subject = name_text(X509_get_subject_name(from));
  made.issuer = name_text(X509_get_issuer_name(from));
  made.names = names_of(from);
  made.serial = hex(X509_get0_serialNumber(from));
  made.fingerprint = fingerprint_of(from);
  made.not_before = seconds_of(X509_get0_notBefore(from));
  made.not_after = seconds_of(X509_get0_notAfter(from));
  made.key_digest = key_digest_of(from);
  made.has_member_mark = has_member_mark(from);
  return made;
}

certificate describe_leaf(const STACK_OF(X509) * chain) {
  certificate made = describe(sk_X509_value(chain, 0));
  for (int i = 1; i < sk_X509_num(chain) - 1; ++i) made.issuers.push_back(describe(sk_X509_value(chain, i)));
  return made;
}

std::string objection(X509* leaf, bool shared_pair, profile rules) {
  if (!shared_pair && X509_check_ca(leaf) != 0) {
    if (has_name_of_its_ca(leaf)) return std::string(words_name_of_its_ca);
    return "it is a CA certificate, expected a node's: have the CA sign one for the node";
  }
  if (rules == profile::standard) return {};
  const std::uint32_t both = XKU_SSL_SERVER | XKU_SSL_CLIENT;
  if ((X509_get_extension_flags(leaf) & EXFLAG_XKUSAGE) == 0 ||
      (X509_get_extended_key_usage(leaf) & both) != both) {
    return "socket.ssl_profile=strict expects the extended key usages serverAuth and clientAuth";
  }
  if (X509_get_ext_by_NID(leaf, NID_subject_alt_name, -1) < 0) {
    return "socket.ssl_profile=strict expects a subject alternative name";
  }
  if (const std::string key = key_words(X509_get0_pubkey(leaf)); key != "EC P-256" && key != "EC P-384") {
    return "socket.ssl_profile=strict expects a key on P-256 or P-384, this one is " + key +
           ": have a certificate made with a new key (hauberk certs makes such)";
  }
  return {};
}

int judge(int good, X509_STORE_CTX* about) noexcept {
  auto* connection =
      static_cast<SSL*>(X509_STORE_CTX_get_ex_data(about, SSL_get_ex_data_X509_STORE_CTX_idx()));
  auto* found = connection == nullptr ? nullptr : static_cast<findings*>(SSL_get_app_data(connection));
  return found == nullptr ? 0 : judge_one(good, about, *found);  // never trust without a witness
}

// The list: two bytes of length, then each name behind a byte of length. One that does not add up has no tag:
// OpenSSL refuses it a little later, in its own words.
int read_tag(SSL* server, int*, void*) noexcept {
  auto* found = static_cast<findings*>(SSL_get_app_data(server));
  if (found == nullptr || !found->wants_tag) return SSL_CLIENT_HELLO_SUCCESS;
  found->wants_tag = false;
  constexpr std::string_view tag_prefix = "hauberk/";  // what else a ClientHello lists is nothing to us
  const unsigned char* bytes = nullptr;
  std::size_t size = 0;
  if (SSL_client_hello_get0_ext(server, TLSEXT_TYPE_application_layer_protocol_negotiation, &bytes, &size) ==
          1 &&
      size >= 2) {
    const std::string_view list(reinterpret_cast<const char*>(bytes) + 2, size - 2);
    for (std::size_t at = 0; at < list.size();) {
      const auto count = static_cast<std::size_t>(static_cast<unsigned char>(list[at]));
      const std::string_view name = list.substr(at + 1, count);
      at += 1 + count;
      if (name.size() != count || !name.starts_with(tag_prefix)) continue;
      found->tag = name;
      break;
    }
  }
  return SSL_CLIENT_HELLO_RETRY;
}

verdict judge_again(const context::state& ours, X509* leaf, STACK_OF(X509) * chain, bool of_server) {
  SSL_CTX* const ctx = (of_server ? ours.client : ours.server).get();
  const std::unique_ptr<X509_STORE_CTX, freer<X509_STORE_CTX_free>> check(X509_STORE_CTX_new());
  HAUBERK_ASSERT(
      check != nullptr && X509_STORE_CTX_init(check.get(), SSL_CTX_get_cert_store(ctx), leaf, chain) == 1,
      "out of memory");
  findings found;
  found.ours = &ours;
  X509_STORE_CTX_set_app_data(check.get(), &found);
  X509_STORE_CTX_set_verify_cb(check.get(), [](int good, X509_STORE_CTX* about) {
    return judge_one(good, about, *static_cast<findings*>(X509_STORE_CTX_get_app_data(about)));
  });
  X509_STORE_CTX_set_default(check.get(), of_server ? "ssl_server" : "ssl_client");
  X509_VERIFY_PARAM_set1(X509_STORE_CTX_get0_param(check.get()), SSL_CTX_get0_param(ctx));
  const bool good = X509_verify_cert(check.get()) == 1;
  ERR_clear_error();
  if (good) return {};
  return {found.words.empty() ? "the certificate was refused" : found.words, check_of(found.code)};
}

std::string identity_mismatch(const context& ours, const certificate& peer, const std::string& name,
                              std::string_view who) {
  return mismatch(ours.inside().who, ours.checks_names(), peer, name, who);
}

}  // namespace hauberk::tls
