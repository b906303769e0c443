// What issuing and revoking have in common: private keys and their passphrases, an authority that may sign,
// and with which digest.
#pragma once

#include <cstdint>
#include <string>

#include "authority/issuer.hpp"
#include "tls/files/pem_file.hpp"

namespace hauberk::tls {

/// What is signed is valid from so long ago: a node whose clock is a little behind takes it at once.
inline constexpr std::int64_t clock_skew_seconds = 300;

/// The first line of a file, 1 to 1023 bytes; nothing for no file. Errors: bad_file.
[[nodiscard]] result<secret_text> read_passphrase(const std::string& path);
/// A private key, locked or not; nobody is asked for a passphrase. Errors: bad_file.
[[nodiscard]] result<key_ptr> read_private_key(const std::string& path, const secret_text& passphrase = {});
/// PKCS #8, locked with AES-256 where there is a passphrase.
[[nodiscard]] secret_text pem_of(const EVP_PKEY* key, const secret_text& passphrase = {});

/// An authority that may sign.
struct signer {
  x509_ptr certificate;
  key_ptr key;
};

/// Certificate and key of an authority that has not expired. Errors: bad_file, bad_certificate.
[[nodiscard]] result<signer> read_signer(const pair_files& ca, std::int64_t now);

/// As strong as the signing key; nothing for kinds of keys that bring their own.
[[nodiscard]] const EVP_MD* digest_for(const EVP_PKEY* key);

}  // namespace hauberk::tls
