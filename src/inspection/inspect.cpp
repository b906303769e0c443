#include "inspection/inspect.hpp"

#include <openssl/core_names.h>
#include <openssl/objects.h>
#include <openssl/x509v3.h>

#include <algorithm>

#include "base/format.hpp"
#include "inspection/cards.hpp"
#include "tls/files/pem_file.hpp"
#include "tls/trust/verify.hpp"

namespace hauberk::tls {
namespace {

/// "10.0.0.1" or "fd00:0:0:0:0:0:0:1"; empty for what is neither.
std::string address_words(const ASN1_OCTET_STRING* from) {
  const unsigned char* bytes = ASN1_STRING_get0_data(from);
  const auto size = static_cast<std::size_t>(ASN1_STRING_length(from));
  if (size == 4) return fmt::format("{}.{}.{}.{}", bytes[0], bytes[1], bytes[2], bytes[3]);
  if (size != 16) return {};
  std::vector<std::string> groups;
  for (std::size_t i = 0; i < size; i += 2)
    groups.push_back(fmt::format("{:x}", bytes[i] * 256 + bytes[i + 1]));
  return base::join(groups, ":");
}

std::string number_words(const ASN1_INTEGER* from) {
  BIGNUM* number = from == nullptr ? nullptr : ASN1_INTEGER_to_BN(from, nullptr);
  char* text = number == nullptr ? nullptr : BN_bn2dec(number);
  const std::string made = text == nullptr ? std::string() : text;
  OPENSSL_free(text);
  BN_free(number);
  return made;
}

}  // namespace

certificate_card card_of(X509* from) {
  certificate_card made;
  made.is = describe(from);
  made.key = key_words(X509_get0_pubkey(from));
  const EVP_PKEY* key = X509_get0_pubkey(from);
  made.security_bits = key == nullptr ? 0 : EVP_PKEY_get_security_bits(key);
  const char* signature = OBJ_nid2ln(X509_get_signature_nid(from));
  made.signature = signature == nullptr ? "unknown" : signature;
  made.is_ca = X509_check_ca(from) != 0;
  made.is_self_signed = X509_self_signed(from, 1) == 1;
  made.has_san = X509_get_ext_by_NID(from, NID_subject_alt_name, -1) >= 0;
  made.has_usages = (X509_get_extension_flags(from) & EXFLAG_XKUSAGE) != 0;
  const std::uint32_t usages = X509_get_extended_key_usage(from);  // all of them when there is no extension
  made.serves = (usages & (XKU_SSL_SERVER | XKU_ANYEKU)) != 0;
  made.dials = (usages & (XKU_SSL_CLIENT | XKU_ANYEKU)) != 0;
  auto* names = static_cast<GENERAL_NAMES*>(X509_get_ext_d2i(from, NID_subject_alt_name, nullptr, nullptr));
  for (int i = 0; i < sk_GENERAL_NAME_num(names); ++i) {
    const GENERAL_NAME* name = sk_GENERAL_NAME_value(names, i);
    std::string text = name->type == GEN_IPADD ? address_words(name->d.ip) : "";
    if (!text.empty()) made.addresses.push_back(std::move(text));
  }
  GENERAL_NAMES_free(names);
  ERR_clear_error();
  return made;
}

crl_card card_of(X509_CRL* from) {
  crl_card made;
  made.issuer = name_text(X509_CRL_get_issuer(from));
  auto* number = static_cast<ASN1_INTEGER*>(X509_CRL_get_ext_d2i(from, NID_crl_number, nullptr, nullptr));
  made.number = number_words(number);
  ASN1_INTEGER_free(number);
  made.this_update = seconds_of(X509_CRL_get0_lastUpdate(from));
  const ASN1_TIME* next = X509_CRL_get0_nextUpdate(from);
  made.next_update = next == nullptr ? 0 : seconds_of(next);
  const STACK_OF(X509_REVOKED)* all = X509_CRL_get_REVOKED(from);
  for (int i = 0; i < sk_X509_REVOKED_num(all); ++i) {
    const X509_REVOKED* each = sk_X509_REVOKED_value(all, i);
    made.revoked.push_back(
        {hex(X509_REVOKED_get0_serialNumber(each)), seconds_of(X509_REVOKED_get0_revocationDate(each))});
  }
  ERR_clear_error();
  return made;
}

result<file_cards> inspect_file(const std::string& path) {
  const auto text = read_text(path);
  if (!text) return text.error();
  file_cards made;
  made.has_key = text->find("PRIVATE KEY-----") != std::string::npos;
  const auto certificates = certificates_in(*text, path);
  if (!certificates) return certificates.error();
  for (const x509_ptr& one : *certificates) made.certificates.push_back(card_of(one.get()));
  const auto lists = crls_in(*text, path);
  if (!lists) return lists.error();
  for (const crl_ptr& one : *lists) made.crls.push_back(card_of(one.get()));
  return made;
}

result<bool> is_issued_by(const std::string& cert_file, const std::string& ca_file) {
  const auto certificate = read_certificate(cert_file);
  if (!certificate) return certificate.error();
  const auto ca = read_certificate(ca_file);
  if (!ca) return ca.error();
  const bool yes = X509_verify(certificate->get(), X509_get0_pubkey(ca->get())) == 1;
  ERR_clear_error();
  return yes;
}

bool share_serial(const certificate& a, const certificate& b) {
  return a.serial == b.serial && a.issuer == b.issuer && a.fingerprint != b.fingerprint;
}

const revoked_card* find_revoked(const crl_card& list, const certificate_card& of) {
  if (list.issuer != of.is.issuer) return nullptr;
  const auto at = std::ranges::find(list.revoked, of.is.serial, &revoked_card::serial);
  return at == list.revoked.end() ? nullptr : &*at;
}

}  // namespace hauberk::tls
