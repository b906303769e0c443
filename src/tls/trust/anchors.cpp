#include "tls/trust/anchors.hpp"

#include <openssl/x509v3.h>

#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include "base/format.hpp"
#include "tls/files/material.hpp"
#include "tls/files/pem_file.hpp"
#include "tls/trust/told_list.hpp"

namespace hauberk::tls {
namespace {

/// As `openssl x509 -text` shows it; of a certificate without one what it would be by RFC 5280.
std::string key_identifier(const X509* anchor) {
  std::array<unsigned char, EVP_MAX_MD_SIZE> digest{};
  unsigned size = 0;
  const unsigned char* bytes = digest.data();
  if (const auto* const own = X509_get0_subject_key_id(const_cast<X509*>(anchor)); own != nullptr) {
    bytes = ASN1_STRING_get0_data(own);
    size = static_cast<unsigned>(std::clamp(ASN1_STRING_length(own), 0, 32));
  } else if (X509_pubkey_digest(anchor, EVP_sha1(), digest.data(), &size) != 1) {
    return "unknown";
  }
  return base::upper_hex(std::as_bytes(std::span(bytes, size)), ":");
}

std::vector<base::anchor_id> ids_of(const std::vector<x509_ptr>& all) {
  std::vector<base::anchor_id> made;
  made.reserve(all.size());
  for (const x509_ptr& one : all) {
    const X509* const anchor = one.get();
    const std::string identity = issuer_id(anchor);
    made.push_back(
        {fingerprint_of(anchor), base::hex(std::as_bytes(std::span(identity))),
         short_name(X509_get_subject_name(anchor)) + " (key identifier " + key_identifier(anchor) + ")"});
  }
  return made;
}

error missing(const settings& from, const base::anchor_id& wanted) {
  const bool with_ca = !from.ca_file.empty();
  return {
      errc::bad_certificate,
      (with_ca ? "socket.ssl_ca: " + from.ca_file : "socket.ssl_cert: " + from.cert_file) +
          ": the trust anchor " + (wanted.words.empty() ? "" : wanted.words + ", ") +
          "with the SHA-256 fingerprint " + wanted.fingerprint +
          " is not there, which the group's policy has: put the bundle with all its anchors at this node"};
}

/// Whether `a` is the better issuer of two with the same name and key.
bool is_better(const X509* a, const X509* b, X509_STORE_CTX* about) {
  const auto is_valid = [about](const X509* one) {
    return X509_cmp_timeframe(X509_STORE_CTX_get0_param(about), X509_get0_notBefore(one),
                              X509_get0_notAfter(one)) == 0;
  };
  if (is_valid(a) != is_valid(b)) return is_valid(a);
  return seconds_of(X509_get0_notAfter(a)) > seconds_of(X509_get0_notAfter(b));
}

/// 1 = found. Where nobody has signed it OpenSSL's own choice stands, so that its verdict does.
int find_issuer(X509** found, X509_STORE_CTX* about, X509* of) noexcept {
  STACK_OF(X509)* const named = X509_STORE_CTX_get1_certs(about, X509_get_issuer_name(of));
  X509* best = nullptr;
  ERR_set_mark();
  for (int i = 0; sk_X509_num(named) > 1 && i < sk_X509_num(named); ++i) {
    X509* const one = sk_X509_value(named, i);
    if (X509_check_issued(one, of) != X509_V_OK || X509_verify(of, X509_get0_pubkey(one)) != 1) continue;
    if (best == nullptr || is_better(one, best, about)) best = one;
  }
  ERR_pop_to_mark();
  if (best != nullptr) X509_up_ref(best);
  sk_X509_pop_free(named, X509_free);
  if (best == nullptr) return X509_STORE_CTX_get1_issuer(found, about, of);
  *found = best;
  return 1;
}

}  // namespace

// A renewed certificate stands for the one that the policy has, and what is on file for what was before.
result<void> choose_anchors(const settings& from, material& read) {
  read.on_file = ids_of(read.anchors);
  read.in_policy = read.on_file;
  if (from.anchors.empty()) return {};
  const auto read_kept = certificates_in(from.anchors_kept, "the trust anchors in force");
  if (!read_kept) return read_kept.error();
  const std::vector<x509_ptr>& kept = *read_kept;
  const std::vector<base::anchor_id> kept_ids = ids_of(kept);
  read.in_policy.clear();
  std::vector<x509_ptr> chosen;
  std::set<std::string> taken;
  const auto take = [&](const std::vector<x509_ptr>& all, const std::vector<base::anchor_id>& ids,
                        const base::anchor_id& wanted) {
    bool is_there = false;
    for (std::size_t i = 0; i < all.size(); ++i) {
      if (ids[i].fingerprint != wanted.fingerprint && ids[i].identity != wanted.identity) continue;
      is_there = true;
      if (!taken.insert(ids[i].fingerprint).second) continue;
      X509_up_ref(all[i].get());
      chosen.emplace_back(all[i].get());
    }
    return is_there;
  };
  for (const std::string& wanted : from.anchors) {
    base::anchor_id& id = read.in_policy.emplace_back(base::anchor_id{wanted, {}, {}});
    for (const auto* ids : {&std::as_const(read.on_file), &kept_ids, &from.anchors_known}) {
      const auto at = std::ranges::find(*ids, wanted, &base::anchor_id::fingerprint);
      if (at != ids->end() && !at->identity.empty()) {
        id = *at;
        break;
      }
    }
    const bool may_lack = std::ranges::find(from.anchors_optional, wanted) != from.anchors_optional.end();
    if (!take(read.anchors, read.on_file, id) && !take(kept, kept_ids, id) && !may_lack)
      return missing(from, id);
  }
  if (chosen.empty()) return missing(from, read.in_policy.front());
  read.anchors = std::move(chosen);
  return {};
}

void find_issuers_by_signature(X509_STORE* store) { X509_STORE_set_get_issuer(store, find_issuer); }

}  // namespace hauberk::tls
