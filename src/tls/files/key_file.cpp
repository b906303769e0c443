#include "tls/files/key_file.hpp"

#include <openssl/evp.h>
#include <sys/stat.h>

#include <algorithm>
#include <string_view>

#include "base/format.hpp"
#include "base/options.hpp"
#include "tls/files/file_text.hpp"

namespace hauberk::tls {
namespace {

constexpr std::size_t key_bytes_least = 16;

error no_key(const std::string& why) {
  return {errc::bad_file, why + ". 'openssl rand -hex 32' prints a new key"};
}

bool is_key_text(std::string_view text) {
  return std::ranges::all_of(
      text, [](char one) { return (one >= ' ' && one <= '~') || one == '\n' || one == '\r' || one == '\t'; });
}

/// Without line ends, and without blanks around the lines.
secret_text joined_lines(std::string_view text) {
  secret_text joined;
  joined.text.reserve(text.size() + 3);  // with the padding of base64, so that no copy is left behind
  for (const std::string_view line : base::split(text, '\n')) joined.text += base::options::trim(line);
  return joined;
}

result<secret_text> from_hex(std::string_view digits) {
  if (digits.size() % 2 != 0)
    return no_key("the key has an odd number of hex digits (" + std::to_string(digits.size()) + ")");
  secret_text bytes(std::string(digits.size() / 2, '\0'));
  const auto value = [&](std::size_t at) {
    return OPENSSL_hexchar2int(static_cast<unsigned char>(digits[at]));
  };
  for (std::size_t i = 0; i < bytes.text.size(); ++i)
    bytes.text[i] = static_cast<char>(value(2 * i) * 16 + value(2 * i + 1));
  return bytes;
}

/// Also in the alphabet for URLs, and without its padding.
result<secret_text> from_base64(std::string& text) {
  text.resize(text.find_last_not_of('=') + 1);
  std::ranges::replace(text, '-', '+');
  std::ranges::replace(text, '_', '/');
  const std::size_t count = text.size() * 3 / 4;
  const bool is_possible = text.size() % 4 != 1 && text.find('=') == text.npos;
  text.append((4 - text.size() % 4) % 4, '=');
  secret_text bytes(std::string(text.size(), '\0'));
  if (!is_possible ||
      EVP_DecodeBlock(reinterpret_cast<unsigned char*>(bytes.text.data()),
                      reinterpret_cast<const unsigned char*>(text.data()), static_cast<int>(text.size())) < 0)
    return no_key("the text in the file is neither hex nor base64, and a password is no key");
  bytes.text.resize(count);
  return bytes;
}

result<secret_text> key_bytes_in(std::string_view content) {
  std::string_view text = content;
  if (text.starts_with("\xEF\xBB\xBF")) text.remove_prefix(3);  // the byte order mark of some editors
  if (!is_key_text(text)) return secret_text(std::string(content));
  if (text.find("-----BEGIN") != text.npos) return no_key("this is a PEM file, not a key of random bytes");
  if (text.find(';') != text.npos)
    return no_key(
        "this looks like the list of keys for MariaDB's file_key_management, not like a single key");
  secret_text joined = joined_lines(text);
  if (joined.text.empty()) return no_key("the file is empty");
  const bool is_hex = joined.text.find_first_not_of("0123456789abcdefABCDEF") == text.npos;
  return is_hex ? from_hex(joined.text) : from_base64(joined.text);
}

}  // namespace

result<key_file> read_key_file(const std::string& path) {
  if (struct stat about{}; ::stat(path.c_str(), &about) == 0 && !S_ISREG(about.st_mode))
    return error(errc::bad_file, "this is not a regular file: give the path of the file with the key");
  const auto file = read_whole(path);
  if (!file) return file.error();
  const auto bytes = key_bytes_in(file->is.text);
  if (!bytes) return bytes.error();
  if (bytes->text.size() < key_bytes_least)
    return no_key("the key has " + std::to_string(bytes->text.size()) + " bytes, expected at least " +
                  std::to_string(key_bytes_least));
  const auto key = secret_key::extract(std::as_bytes(std::span(bytes->text)));
  if (!key) return key.error();
  key_file made{*key, {}};
  if ((file->mode & 0077U) != 0)
    made.warning = "the key is open to other users (mode " + octal(file->mode) + "): run chmod 600 on it";
  return made;
}

}  // namespace hauberk::tls
