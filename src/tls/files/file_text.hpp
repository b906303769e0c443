// Reading a whole file of certificates, keys or lists: bounded, and judged by what was opened, so that a
// symlink that moves meanwhile (secret mounts do) cannot show one mode and give another key.
#pragma once

#include <openssl/crypto.h>
#include <sys/types.h>

#include <cstddef>
#include <string>
#include <string_view>

#include "hauberk/result.hpp"

namespace hauberk::tls {

inline constexpr std::size_t file_bytes_max = 4 * 1024 * 1024;

/// Text that is wiped when it goes.
struct secret_text {
  std::string text;
  secret_text() = default;
  explicit secret_text(std::string from) : text(std::move(from)) {}
  secret_text(secret_text&&) = default;
  secret_text& operator=(secret_text&&) = default;
  ~secret_text() { OPENSSL_cleanse(text.data(), text.size()); }
};

struct file_text {
  secret_text is;
  mode_t mode = 0;
};

/// The whole of a regular file of at most 4 MiB; nothing of a larger one is read, and a FIFO or a device does
/// not keep anybody waiting. Errors: bad_file, in words that follow the file's name.
[[nodiscard]] result<file_text> read_whole(const std::string& path);

/// A mode as `chmod` takes it.
[[nodiscard]] std::string octal(mode_t mode);

/// `path` as a shell takes it for one word.
[[nodiscard]] std::string shell_word(std::string_view path);

}  // namespace hauberk::tls
