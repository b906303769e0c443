// The blocks of a PEM file. OpenSSL alone would pass over a damaged block without a word, so it is given one
// block for each BEGIN line.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "tls/files/file_text.hpp"

namespace hauberk::tls {

struct pem_block {
  std::string label;     ///< "CERTIFICATE"
  std::size_t line = 0;  ///< of its BEGIN, from 1
  secret_text text{};    ///< from there to the next block, without blanks around the lines
  secret_text der{};     ///< empty if there is a fault, or if headers say that it is encrypted
  std::string fault{};   ///< why it cannot be read, in words that follow "the block "
};

/// In order. A block that is commented out with # is none.
[[nodiscard]] std::vector<pem_block> read_blocks(std::string_view file);

}  // namespace hauberk::tls
