#include "api/options/option_file.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <iterator>
#include <utility>

namespace hauberk::options {
namespace {

namespace fs = std::filesystem;
namespace grammar = base::options;
using assignments = std::vector<grammar::assignment>;

constexpr std::size_t bytes_max = 1U << 20U;  // of all files together
constexpr std::size_t files_max = 1000;
constexpr std::size_t depth_max = 10;

class reader {
 public:
  explicit reader(grammar::server_lines wanted) : wanted_(wanted) {}

  result<assignments> read(const std::string& path) {
    const auto text = read_text(path);
    if (!text) return text.error();
    return parse(path, *text);
  }

 private:
  result<std::string> read_text(const std::string& path) {
    const int file = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
    if (file < 0)
      return error{errc::bad_file, "cannot open the option file '" + path + "': " + std::strerror(errno)};
    struct stat about {};
    bool fits = ::fstat(file, &about) != 0 || !S_ISREG(about.st_mode) ||
                static_cast<std::size_t>(about.st_size) <= bytes_max - bytes_;
    std::string text;
    std::array<char, 65536> piece{};
    ssize_t got = 0;
    while (fits && (got = ::read(file, piece.data(), piece.size())) > 0) {
      text.append(piece.data(), static_cast<std::size_t>(got));
      fits = text.size() <= bytes_max - bytes_;
    }
    const int failure = errno;
    ::close(file);
    if (got < 0)
      return error{errc::bad_file, "cannot read the option file '" + path + "': " + std::strerror(failure)};
    if (!fits || ++files_ > files_max)
      return error{errc::bad_option, path +
                                         ": more than 1 MiB, or more than 1000 files with those included: is "
                                         "this an option file?"};
    bytes_ += text.size();
    return text;
  }

  result<assignments> parse(const std::string& path, const std::string& text) {
    const fs::path folder = fs::path(path).parent_path();
    auto read = grammar::parse_file(
        text, [&](const std::string& line) { return include(line, folder); }, wanted_);
    if (!read) return error{read.error().code, path + ": " + read.error().text};
    for (grammar::assignment& one : *read)
      if (one.file.empty()) one.file = path;
    return read;
  }

  result<assignments> include(const std::string& line, const fs::path& from) {
    constexpr std::string_view file = "!include", folder = "!includedir";
    const bool is_folder = line.starts_with(folder);
    std::string_view name = grammar::trim(std::string_view(line).substr((is_folder ? folder : file).size()));
    if (name.size() > 1 && (name.front() == '"' || name.front() == '\'') && name.front() == name.back())
      name = name.substr(1, name.size() - 2);
    const fs::path path = from / name;

    std::vector<std::string> paths = {path.string()};
    if (is_folder) {
      std::error_code failure;
      paths.clear();
      for (fs::directory_iterator at(path, failure), end; !failure && at != end; at.increment(failure))
        if (at->path().extension() == ".cnf") paths.push_back(at->path().string());
      std::ranges::sort(paths);
      if (failure) return assignments{{line, failure.message(), 1, true}};
    }

    if (++depth_ > depth_max)
      return error{errc::bad_option, "'" + line + "': files include each other without an end"};
    assignments all;
    for (const std::string& one : paths) {
      auto read = this->read(one);
      if (!read && read.error().code != errc::bad_file) return read.error();
      if (!read) read = assignments{{line, read.error().text, 1, true}};
      std::ranges::move(*read, std::back_inserter(all));
    }
    --depth_;
    return all;
  }

  grammar::server_lines wanted_;
  std::size_t bytes_ = 0, files_ = 0, depth_ = 0;
};

}  // namespace

result<assignments> read_option_file(const std::string& path, grammar::server_lines wanted) {
  return reader(wanted).read(path);
}

}  // namespace hauberk::options
