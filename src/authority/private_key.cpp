#include "authority/private_key.hpp"

#include <openssl/pem.h>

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

}  // namespace hauberk::tls
