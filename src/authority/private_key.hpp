// The private keys that an authority signs with or hands out, and their passphrases.
#pragma once

#include <string>

#include "tls/files/pem_file.hpp"

namespace hauberk::tls {

/// The first line of a file, 1 to 1023 bytes; nothing for no file. Errors: bad_file.
[[nodiscard]] result<secret_text> read_passphrase(const std::string& path);
/// A private key, locked or not; nobody is asked for a passphrase. Errors: bad_file.
[[nodiscard]] result<key_ptr> read_private_key(const std::string& path, const secret_text& passphrase = {});
/// PKCS #8, locked with AES-256 where there is a passphrase.
[[nodiscard]] secret_text pem_of(const EVP_PKEY* key, const secret_text& passphrase = {});

}  // namespace hauberk::tls
