#include "tls/openssl.hpp"

#include <openssl/asn1.h>
#include <openssl/conf.h>
#include <openssl/objects.h>

#include <openssl/sha.h>
#include <array>

#include "base/assert.hpp"
#include "base/format.hpp"

namespace hauberk::tls {

std::string take_openssl_reason() {
  const unsigned long code = ERR_peek_error();
  const char* words = code == 0 ? nullptr : ERR_reason_error_string(code);
  std::string text = words != nullptr ? words
                     : code == 0      ? "no reason given"
                                      : "reason " + std::to_string(code);
  ERR_clear_error();
  return text;
}

error step_failed(const std::string& step) {
  return {errc::internal, step + " failed: OpenSSL says \"" + take_openssl_reason() + "\""};
}

std::string openssl_configuration() {
  char* const path = CONF_get1_default_config_file();
  std::string made = path == nullptr ? "openssl.cnf" : path;
  OPENSSL_free(path);
  return made;
}

result<void> check_library() {
  const std::unique_ptr<EVP_MD, freer<EVP_MD_free>> digest(EVP_MD_fetch(nullptr, "SHA256", nullptr));
  ERR_clear_error();
  if (digest != nullptr) return {};
  return error(errc::bad_option, std::string(OpenSSL_version(OPENSSL_VERSION)) +
                                     " has no SHA-256 here: its configuration, " + openssl_configuration() +
                                     ", forbids it, or names no provider that has it");
}

std::string text_in(BIO* memory) {
  char* bytes = nullptr;
  const long size = BIO_get_mem_data(memory, &bytes);
  return size > 0 ? std::string(bytes, static_cast<std::size_t>(size)) : std::string();
}

std::string name_text(const X509_NAME* name) {
  const bio_ptr out(BIO_new(BIO_s_mem()));
  HAUBERK_ASSERT(out != nullptr, "out of memory");
  X509_NAME_print_ex(out.get(), name, 0, XN_FLAG_RFC2253 & ~static_cast<unsigned long>(ASN1_STRFLGS_ESC_MSB));
  const std::string text = text_in(out.get());
  return text.empty() ? "(empty name)" : text;
}

std::string short_name(const X509_NAME* name) {
  constexpr std::size_t most = 255;
  std::string text = name_text(name);
  if (text.size() <= most) return text;
  std::size_t end = most - 3;
  while (end > 0 && (static_cast<unsigned char>(text[end]) & 0xc0U) == 0x80U) --end;  // a whole character
  return text.substr(0, end) + "...";
}

std::int64_t seconds_of(const ASN1_TIME* time) {
  const time_ptr epoch(ASN1_TIME_set(nullptr, 0));
  int days = 0;
  int rest = 0;
  if (epoch == nullptr || ASN1_TIME_diff(&days, &rest, epoch.get(), time) != 1) {
    ERR_clear_error();
    return 0;
  }
  return std::int64_t{days} * 86400 + rest;
}

std::int64_t clock_seconds() {
  const time_ptr now(X509_gmtime_adj(nullptr, 0));
  return now == nullptr ? 0 : seconds_of(now.get());
}

std::int64_t judged_at(X509_STORE_CTX* about) {
  X509_VERIFY_PARAM* const rules = X509_STORE_CTX_get0_param(about);
  const bool has_time = (X509_VERIFY_PARAM_get_flags(rules) & X509_V_FLAG_USE_CHECK_TIME) != 0;
  return has_time ? std::int64_t{X509_VERIFY_PARAM_get_time(rules)} : clock_seconds();
}

std::string hex(const unsigned char* bytes, std::size_t count) {
  return base::hex(std::as_bytes(std::span(bytes, count)));
}

std::string hex(const ASN1_INTEGER* serial) {
  return hex(ASN1_STRING_get0_data(serial), static_cast<std::size_t>(ASN1_STRING_length(serial)));
}

std::string sha256(std::string_view bytes) {
  std::string digest(SHA256_DIGEST_LENGTH, '\0');
  auto* const into = reinterpret_cast<unsigned char*>(digest.data());
  HAUBERK_ASSERT(EVP_Digest(bytes.data(), bytes.size(), into, nullptr, EVP_sha256(), nullptr) == 1,
                 "SHA-256 must work");
  return digest;
}

std::string key_words(const EVP_PKEY* key) {
  if (key == nullptr) return "unknown";
  const char* type = EVP_PKEY_get0_type_name(key);
  std::array<char, 64> group{};
  std::size_t size = 0;
  if (EVP_PKEY_is_a(key, "EC") == 1 && EVP_PKEY_get_group_name(key, group.data(), group.size(), &size) == 1) {
    const char* nist = EC_curve_nid2nist(OBJ_txt2nid(group.data()));
    return "EC " + std::string(nist == nullptr ? group.data() : nist);
  }
  const std::string name = type == nullptr ? "unknown" : type;
  return name.starts_with("RSA") ? name + " " + std::to_string(EVP_PKEY_get_bits(key)) : name;
}

std::string fingerprint_of(const X509* certificate) {
  std::array<unsigned char, EVP_MAX_MD_SIZE> digest{};
  unsigned size = 0;
  HAUBERK_ASSERT(X509_digest(certificate, EVP_sha256(), digest.data(), &size) == 1, "SHA-256 must work");
  return hex(digest.data(), size);
}

}  // namespace hauberk::tls
