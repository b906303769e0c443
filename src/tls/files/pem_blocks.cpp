#include "tls/files/pem_blocks.hpp"

#include <openssl/pem.h>

#include <algorithm>

#include "base/options.hpp"
#include "tls/openssl.hpp"

namespace hauberk::tls {
namespace {

/// The label in a line that is meant to begin a block. Empty for any other line.
std::string label_in(std::string_view line) {
  constexpr std::string_view mark = "BEGIN ";
  const std::size_t at = line.find(mark);
  const bool is_comment = line.starts_with('#') || line.starts_with(';') || line.starts_with("//");
  if (at == line.npos || is_comment) return {};
  line.remove_prefix(at + mark.size());
  return std::string(
      base::options::trim(line.substr(0, line.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789 "))));
}

void decode_block(pem_block& block) {
  const std::string& text = block.text.text;
  const std::string begin = "-----BEGIN " + block.label + "-----", end = "-----END " + block.label + "-----";
  const bio_ptr from(BIO_new_mem_buf(text.data(), static_cast<int>(text.size())));
  char *name = nullptr, *headers = nullptr;
  unsigned char* data = nullptr;
  long size = 0;
  ERR_clear_error();
  if (PEM_read_bio(from.get(), &name, &headers, &data, &size) == 1) {
    if (*headers == '\0')
      block.der.text.assign(reinterpret_cast<char*>(data), static_cast<std::size_t>(size));
  } else if (!text.starts_with(begin + '\n')) {
    block.fault = "has a damaged BEGIN line: expected " + begin + " in a line of its own";
  } else if (text.find('\n' + end + '\n') == std::string::npos) {
    block.fault = "has no END line: expected " + end + " in a line of its own";
  } else {
    block.fault = "is damaged: " + take_openssl_reason();
  }
  ERR_clear_error();
  OPENSSL_free(name);
  OPENSSL_free(headers);
  OPENSSL_clear_free(data, static_cast<std::size_t>(std::max(0L, size)));
}

}  // namespace

std::vector<pem_block> read_blocks(std::string_view file) {
  std::vector<pem_block> all;
  for (std::size_t number = 1; !file.empty(); ++number) {
    const std::size_t end = std::min(file.find_first_of("\r\n"), file.size() - 1);
    const std::string_view line = base::options::trim(file.substr(0, end + 1));
    if (std::string label = label_in(line); !label.empty()) {
      all.push_back({std::move(label), number});
      // A text that grows would leave copies of a key in freed memory.
      if (all.back().label.ends_with("PRIVATE KEY"))
        all.back().text.text.reserve(std::min(file.find("BEGIN ", end), file.size()) + 2);
    }
    // An empty line ends the headers of an encrypted key. OpenSSL takes it nowhere else.
    if (!all.empty() && !line.empty())
      all.back().text.text.append(line).append(line.starts_with("DEK-Info:") ? "\n\n" : "\n");
    file.remove_prefix(end + (file.substr(end).starts_with("\r\n") ? 2 : 1));
  }
  for (pem_block& block : all) decode_block(block);
  return all;
}

}  // namespace hauberk::tls
