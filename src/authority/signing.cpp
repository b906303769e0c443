#include "authority/signing.hpp"

#include <openssl/pem.h>
#include <openssl/x509v3.h>

#include "tls/trust/validity.hpp"

namespace hauberk::tls {

result<secret_text> read_passphrase(const std::string& path) {
  secret_text line;
  if (path.empty()) return line;
  auto text = read_text(path);
  if (!text) return text.error();
  const secret_text all(std::move(*text));
  line.text = all.text.substr(0, all.text.find('\n'));
  if (!line.text.empty() && line.text.back() == '\r') line.text.pop_back();
  if (!line.text.empty() && line.text.size() < PEM_BUFSIZE) return line;
  return error(errc::bad_file, path + ": expected a passphrase of 1 to 1023 bytes in the first line");
}

result<key_ptr> read_private_key(const std::string& path, const secret_text& passphrase) {
  auto text = read_text(path);
  if (!text) return text.error();
  const secret_text all(std::move(*text));
  auto key = key_of(all.text, path, {[&] { return secret_text(passphrase.text); }});
  if (!key) return error(errc::bad_file, path + ": " + key.error().text);
  if (key->is != nullptr) return std::move(key->is);
  return error(errc::bad_file,
               path + (key->by == lock::wrong_passphrase
                           ? ": the passphrase does not open this key"
                           : ": the key is locked: give the file with its passphrase (--ca-password-file)"));
}

secret_text pem_of(const EVP_PKEY* key, const secret_text& passphrase) {
  const EVP_CIPHER* lock = passphrase.text.empty() ? nullptr : EVP_aes_256_cbc();
  const bio_ptr out(BIO_new(BIO_s_mem()));
  if (out == nullptr ||
      PEM_write_bio_PKCS8PrivateKey(out.get(), key, lock, passphrase.text.data(),
                                    static_cast<int>(passphrase.text.size()), nullptr, nullptr) != 1)
    return {};
  return secret_text(text_in(out.get()));
}

result<signer> read_signer(const pair_files& ca, std::int64_t now) {
  auto certificate = read_certificate(ca.cert);
  if (!certificate) return certificate.error();
  const auto passphrase = read_passphrase(ca.password_file);
  if (!passphrase) return passphrase.error();
  auto key = read_private_key(ca.key, *passphrase);
  if (!key) return key.error();
  if (X509_check_private_key(certificate->get(), key->get()) != 1) {
    ERR_clear_error();
    return error(errc::bad_file, ca.key + ": this key does not belong to the CA certificate " + ca.cert);
  }
  if (X509_check_ca(certificate->get()) == 0) {
    return error(errc::bad_file, ca.cert + ": " + name_text(X509_get_subject_name(certificate->get())) +
                                     " is not a CA certificate: it may sign nothing");
  }
  const std::int64_t end = seconds_of(X509_get0_notAfter(certificate->get()));
  if (end <= now) {
    return error(errc::bad_certificate, ca.cert + ": the authority expired on " + date_words(end) +
                                            ": make a new one (hauberk certs rotate-ca begin)");
  }
  return signer{std::move(*certificate), std::move(*key)};
}

const EVP_MD* digest_for(const EVP_PKEY* key) {
  if (EVP_PKEY_is_a(key, "ED25519") == 1 || EVP_PKEY_is_a(key, "ED448") == 1) return nullptr;
  return EVP_PKEY_is_a(key, "EC") == 1 && EVP_PKEY_get_bits(key) > 256 ? EVP_sha384() : EVP_sha256();
}

}  // namespace hauberk::tls
