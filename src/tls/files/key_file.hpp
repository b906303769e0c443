// A file with a key for data on disk: at least 16 random bytes, as they are, in hex or in base64.
#pragma once

#include <string>

#include "hauberk/result.hpp"
#include "tls/sealing.hpp"

namespace hauberk::tls {

struct key_file {
  secret_key key;
  std::string warning;  ///< in words that follow the file's name; empty = none
};

/// The same bytes are the same key in each notation. Errors: bad_file, in words that follow the file's name.
[[nodiscard]] result<key_file> read_key_file(const std::string& path);

}  // namespace hauberk::tls
