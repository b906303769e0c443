// Certificates, revocation lists and private keys out of a file's bytes, in whatever format a program has
// written them: PEM, DER, PKCS #7 (.p7b), PKCS #12 (.p12, .pfx). What cannot be read is called by its name,
// with the command that converts this very file where there is one. Nobody is ever asked for a passphrase on
// the terminal.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "hauberk/result.hpp"
#include "tls/files/file_text.hpp"
#include "tls/openssl.hpp"

namespace hauberk::tls {

using crl_ptr = std::unique_ptr<X509_CRL, freer<X509_CRL_free>>;

/// A passphrase for what is locked.
struct passphrase_source {
  std::function<secret_text()> ask{};  ///< an empty answer: none is known
  std::string file{};                  ///< that it is in, for commands; empty: another way
};

/// The command that writes `path` anew beside it, with `suffix`.
[[nodiscard]] std::string conversion(const std::string& program, const std::string& path,
                                     const std::string& suffix, const passphrase_source& passphrase);

struct found_certificates {
  std::vector<x509_ptr> all;
  std::vector<std::string> remarks;  ///< about certificates that are left out; each names its line
  bool has_order = true;             ///< else the first one means nothing: the format has a set
};

// Errors of all: bad_file, in words that follow the file's name; `path` is for commands in them. A file with
// none of the kind is no error for the first two: `words_for_none` says what it has instead.
[[nodiscard]] result<found_certificates> certificates_of(const std::string& file, const std::string& path,
                                                         const passphrase_source& passphrase = {});
[[nodiscard]] result<std::vector<crl_ptr>> lists_of(const std::string& file);
/// `expected` is "a certificate", `label` what its blocks are called.
[[nodiscard]] std::string words_for_none(const std::string& file, const std::string& path,
                                         const std::string& expected, const std::string& label);

enum class lock { open, no_passphrase, wrong_passphrase };
struct found_key {
  key_ptr is;  ///< nothing: `by` says why
  lock by = lock::open;
};
[[nodiscard]] result<found_key> key_of(const std::string& file, const std::string& path,
                                       const passphrase_source& passphrase);

/// It begins with a scheme, as `pkcs11:` does, and no file has that name.
[[nodiscard]] bool is_store_uri(const std::string& text);
/// The first private key that OpenSSL's store has under this URI.
[[nodiscard]] result<found_key> stored_key(const std::string& uri, const passphrase_source& passphrase);

}  // namespace hauberk::tls
