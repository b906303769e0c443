#include "tls/files/containers.hpp"

#include <openssl/pkcs12.h>
#include <openssl/pkcs7.h>
#include <openssl/provider.h>

#include <algorithm>

namespace hauberk::tls {
namespace {

using pkcs12_ptr = std::unique_ptr<PKCS12, freer<PKCS12_free>>;
using provider_ptr = std::unique_ptr<OSSL_PROVIDER, freer<OSSL_PROVIDER_unload>>;

/// Nothing for what is no PKCS #12.
pkcs12_ptr parse_pkcs12(std::string_view der, OSSL_LIB_CTX* by) {
  const bio_ptr from(BIO_new_mem_buf(der.data(), static_cast<int>(der.size())));
  PKCS12* into = PKCS12_init_ex(NID_pkcs7_data, by, nullptr);
  PKCS12* const read = into == nullptr ? nullptr : d2i_PKCS12_bio(from.get(), &into);
  ERR_clear_error();
  return pkcs12_ptr(read);  // where it fails it has freed `into`
}

/// The same object for everybody's OpenSSL.
x509_ptr at_home(const X509* one) {
  unsigned char* der = nullptr;
  const int size = i2d_X509(one, &der);
  const unsigned char* at = der;
  x509_ptr made(size > 0 ? d2i_X509(nullptr, &at, size) : nullptr);
  OPENSSL_free(der);
  return made;
}

key_ptr at_home(const EVP_PKEY* one) {
  const std::unique_ptr<PKCS8_PRIV_KEY_INFO, freer<PKCS8_PRIV_KEY_INFO_free>> plain(EVP_PKEY2PKCS8(one));
  return key_ptr(plain == nullptr ? nullptr : EVP_PKCS82PKEY(plain.get()));
}

/// False: not with this passphrase, or not by this OpenSSL.
bool open_with(PKCS12* store, const char* passphrase, container& into) {
  EVP_PKEY* key = nullptr;
  X509* own = nullptr;
  STACK_OF(X509)* rest = nullptr;
  const bool is_open = PKCS12_parse(store, passphrase, &key, &own, &rest) == 1;
  const key_ptr keeps_key(key);
  const x509_ptr keeps_own(own);
  if (is_open && key != nullptr) into.key = at_home(key);
  if (is_open && own != nullptr) into.certificates.push_back(at_home(own));
  for (int i = 0; is_open && i < sk_X509_num(rest); ++i)
    into.certificates.push_back(at_home(sk_X509_value(rest, i)));
  sk_X509_pop_free(rest, X509_free);
  std::erase(into.certificates, nullptr);
  ERR_clear_error();
  return is_open;
}

bool has_passphrase(PKCS12* store, const std::string& text) {
  const bool yes = PKCS12_mac_present(store) == 0 ||
                   PKCS12_verify_mac(store, text.data(), static_cast<int>(text.size())) == 1;
  ERR_clear_error();
  return yes;
}

}  // namespace

bool is_pkcs12(std::string_view der) { return parse_pkcs12(der, nullptr) != nullptr; }

result<container> read_pkcs12(std::string_view der, const std::string& path,
                              const passphrase_source& passphrase) {
  // Windows and older programs lock such files with old ciphers (RC2, 3DES). These get a context of their
  // own, where only this reading meets them.
  const std::unique_ptr<OSSL_LIB_CTX, freer<OSSL_LIB_CTX_free>> old(OSSL_LIB_CTX_new());
  const provider_ptr usual(old == nullptr ? nullptr : OSSL_PROVIDER_load(old.get(), "default"));
  const provider_ptr legacy(old == nullptr ? nullptr : OSSL_PROVIDER_load(old.get(), "legacy"));
  const pkcs12_ptr store = parse_pkcs12(der, usual != nullptr && legacy != nullptr ? old.get() : nullptr);
  container made;
  if (store == nullptr) return error(errc::bad_file, "is no PKCS #12 (.p12, .pfx): copy the file again");
  if (open_with(store.get(), "", made)) return made;
  const secret_text word = passphrase.ask ? passphrase.ask() : secret_text();
  if (word.text.empty() || !has_passphrase(store.get(), word.text))
    return error(errc::bad_file,
                 std::string("is PKCS #12 (.p12, .pfx) and locked, and ") +
                     (word.text.empty() ? "no passphrase is given" : "the passphrase is another one") +
                     ": give it in socket.ssl_password_file, or convert the file: " +
                     conversion("openssl pkcs12 -nodes", path, ".pem", {}));
  if (open_with(store.get(), word.text.c_str(), made)) return made;
  return error(
      errc::bad_file,
      "is PKCS #12 (.p12, .pfx) that this OpenSSL cannot open, by an old cipher most likely: convert "
      "it where OpenSSL has its legacy provider: " +
          conversion("openssl pkcs12 -legacy -nodes", path, ".pem", passphrase));
}

std::vector<x509_ptr> read_pkcs7(std::string_view der) {
  const auto message = decode<std::unique_ptr<PKCS7, freer<PKCS7_free>>, d2i_PKCS7>(der);
  std::vector<x509_ptr> made;
  const bool has_some =
      message != nullptr && PKCS7_type_is_signed(message.get()) && message->d.sign != nullptr;
  const STACK_OF(X509)* all = has_some ? message->d.sign->cert : nullptr;
  made.reserve(static_cast<std::size_t>(std::max(sk_X509_num(all), 0)));
  for (int i = 0; i < sk_X509_num(all); ++i) made.push_back(at_home(sk_X509_value(all, i)));
  std::erase(made, nullptr);
  ERR_clear_error();
  return made;
}

}  // namespace hauberk::tls
