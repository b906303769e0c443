// The blocks of a PEM file, as people and other programs leave them: with a byte-order mark, in UTF-16,
// indented, on one line, without a line break between two. Each comes out as every program writes it, for
// OpenSSL to read. OpenSSL alone would pass over most of these without a word.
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
  secret_text text;      ///< the block alone, in the usual form; empty where there is a fault
  std::string remark;    ///< other programs do not read it; why, in words that follow "the block "
  std::string fault;     ///< why it cannot be read, in the same form
  /// Its BEGIN line is none for other programs: they pass over the block, and read the others.
  bool is_hidden = false;
};

/// In order. A block that is commented out with # is none.
[[nodiscard]] std::vector<pem_block> read_blocks(std::string_view file);

}  // namespace hauberk::tls
