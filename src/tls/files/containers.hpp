// Formats that hold several things at once: PKCS #12 (.p12, .pfx), as Windows, Java and `openssl pkcs12`
// write it, and PKCS #7 (.p7b).
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "hauberk/result.hpp"
#include "tls/files/file_objects.hpp"

namespace hauberk::tls {

struct container {
  std::vector<x509_ptr> certificates;  ///< that of the key first, if there is one
  key_ptr key;
};

[[nodiscard]] bool is_pkcs12(std::string_view der);
/// Errors: bad_file, in words that follow the file's name.
[[nodiscard]] result<container> read_pkcs12(std::string_view der, const std::string& path,
                                            const passphrase_source& passphrase);

/// The certificates of a PKCS #7 message; none for what is no such.
[[nodiscard]] std::vector<x509_ptr> read_pkcs7(std::string_view der);

}  // namespace hauberk::tls
