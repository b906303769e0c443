#include "tool/server_groups.hpp"

#include <algorithm>
#include <array>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <map>
#include <optional>
#include <string>

namespace hauberk::tool {
namespace {

/// The "10.11" that `text` begins with, or nothing.
std::string version_at(std::string_view text) {
  constexpr const char* digits = "0123456789";
  const std::size_t dot = text.find_first_not_of(digits);
  if (dot == 0 || dot == text.npos || text[dot] != '.') return {};
  return std::string(text.substr(0, text.find_first_not_of(digits, dot + 1)));
}

/// Empty if there is no server. Debian gives ordinary users no /usr/sbin in their PATH.
std::string installed_version() {
  std::FILE* const pipe = ::popen("PATH=$PATH:/usr/sbin mariadbd --no-defaults --version 2>/dev/null", "r");
  if (pipe == nullptr) return {};
  std::array<char, 1024> bytes{};
  const std::string_view said(bytes.data(), std::fread(bytes.data(), 1, bytes.size(), pipe));
  ::pclose(pipe);
  constexpr std::string_view mark = " Ver ";
  const std::size_t at = said.find(mark);
  return at == said.npos ? "" : version_at(said.substr(at + mark.size()));
}

/// For the line of each group's heading, the version in its name. Most have none.
using headings = std::map<std::size_t, std::string>;

headings headings_of(const std::string& path) {
  headings found;
  std::error_code unknown;
  if (!std::filesystem::is_regular_file(path, unknown)) return found;  // a pipe cannot be read again
  std::ifstream file(path);
  std::size_t number = 1;
  for (std::string whole; std::getline(file, whole); ++number) {
    const std::string line = base::options::lower(base::options::trim(whole));
    if (!line.starts_with('[')) continue;
    std::string& version = found[number];
    for (const std::string_view group : {"[mysqld-", "[mariadb-", "[mariadbd-"})
      if (line.starts_with(group)) version = version_at(line.substr(group.size()));
  }
  return found;
}

}  // namespace

group_filter server_groups(bool has_all_versions) {
  return [has_all_versions, installed = std::optional<std::string>()](std::string_view name) mutable {
    for (const std::string_view program : {"mysqld-", "mariadb-", "mariadbd-"}) {
      const std::string version = name.starts_with(program) ? version_at(name.substr(program.size())) : "";
      if (version.empty() || name.size() != program.size() + version.size()) continue;
      if (!installed) installed = has_all_versions ? "" : installed_version();
      return installed->empty() || version == *installed;
    }
    for (const std::string_view program : {"mariadb-", "mariadbd-"}) {
      const std::string major(name.starts_with(program) ? name.substr(program.size()) : "");
      const bool is_number = major.size() == 2 && major.find_first_not_of("0123456789") == std::string::npos;
      if (!is_number || major < "11") continue;  // 10.11 has no group for its major version
      if (!installed) installed = has_all_versions ? "" : installed_version();
      return installed->empty() || installed->starts_with(major + ".");
    }
    constexpr std::array names{"mysqld", "mariadb", "mariadbd", "server", "client-server", "galera"};
    return std::ranges::find(names, name) != names.end();
  };
}

void drop_other_versions(std::vector<base::options::assignment>& lines) {
  std::map<std::string, headings> files;
  std::optional<std::string> installed;
  std::erase_if(lines, [&](const base::options::assignment& line) {
    const auto [file, is_new] = files.try_emplace(line.file);
    if (is_new) file->second = headings_of(line.file);
    const auto next = file->second.lower_bound(line.line);
    if (next == file->second.begin()) return false;
    const std::string& version = std::prev(next)->second;
    if (version.empty()) return false;
    if (!installed) installed = installed_version();
    return !installed->empty() && version != *installed;
  });
}

}  // namespace hauberk::tool
