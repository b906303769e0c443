#include "tls/files/file_text.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <optional>
#include <system_error>

#include "base/format.hpp"
#include "tls/files/whole_io.hpp"

namespace hauberk::tls {
namespace {

error wrong(const std::string& what) { return {errc::bad_file, what}; }

error failed(const std::string& what, int reason) {
  return wrong("cannot " + what + " the file: " + std::generic_category().message(reason) +
               (reason == ENOENT ? ": check the path"
                : reason == EACCES
                    ? ": use sudo for a command of the tool; a node's own user needs the right to read it"
                    : ""));
}

std::optional<error> read_from(int file, file_text& into) {
  struct stat about {};
  if (::fstat(file, &about) != 0 || !S_ISREG(about.st_mode))
    return wrong("this is not a regular file: give the path of a PEM file");
  if (about.st_size > static_cast<off_t>(file_bytes_max))
    return wrong("the file has " + std::to_string(about.st_size) +
                 " bytes, expected at most 4 MiB: is it the right file?");
  into.mode = about.st_mode;
  std::string& text = into.is.text;
  text.resize(static_cast<std::size_t>(about.st_size));
  const auto count = read_all(file, std::as_writable_bytes(std::span(text)), 0);
  if (!count) return failed("read", errno);
  text.resize(*count);
  return std::nullopt;
}

}  // namespace

result<file_text> read_whole(const std::string& path) {
  // Non-blocking, or a FIFO in this place would hang us.
  const int file = ::open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK | O_NOCTTY);
  if (file < 0) return failed("open", errno);
  file_text made;
  const auto trouble = read_from(file, made);
  ::close(file);
  if (trouble) return *trouble;
  return made;
}

std::string shell_word(std::string_view path) {
  constexpr std::string_view plain =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_./-+,:@%";
  if (!path.empty() && path.find_first_not_of(plain) == std::string_view::npos) return std::string(path);
  std::string made = "'";
  for (const char one : path) one == '\'' ? made += "'\\''" : made += one;
  return made + "'";
}

std::string octal(mode_t mode) { return fmt::format("{:04o}", mode & 07777U); }

}  // namespace hauberk::tls
