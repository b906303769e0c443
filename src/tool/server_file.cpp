#include "tool/server_file.hpp"

#include <algorithm>
#include <array>
#include <cstdio>
#include <filesystem>
#include <optional>
#include <utility>

#include "api/options/server_profile.hpp"
#include "api/options/values.hpp"

namespace hauberk::tool {
namespace {

namespace fs = std::filesystem;
using file_line = base::options::assignment;

std::string last_value(const std::vector<file_line>& lines, std::string_view key) {
  const auto last = std::find_if(lines.rbegin(), lines.rend(), [&](auto& one) { return one.key == key; });
  return last == lines.rend() ? "" : last->value;
}

/// Ours may have any file name. A program's file that still names Galera's keeps the program's defaults.
bool loads_our_provider(const std::vector<file_line>& lines) {
  const std::string named = last_value(lines, "wsrep_provider");
  return !named.empty() && base::options::lower(named) != "none" && !loads_galera(lines);
}

std::string data_folder_of(const std::vector<file_line>& lines) {
  for (const char* key : {"wsrep_data_home_dir", "datadir"})
    if (std::string folder = last_value(lines, key); !folder.empty()) return folder;
  return "/var/lib/mysql";
}

/// The provider gets the server's variables first, and then wsrep_provider_options. Lines that only the tool
/// reads come last.
int rank_of(const file_line& line) {
  return line.key == base::options::provider_options ? 1 : line.key.starts_with("wsrep_") ? 0 : 2;
}

/// An empty variable has its default, and a line such as wsrep_provider_gcache_size reaches no provider.
bool is_void(const file_line& line) {
  return rank_of(line) == 0 && (line.value.empty() || line.key.starts_with("wsrep_provider_"));
}

bool holds_database(const std::string& folder) {
  std::error_code unknown;
  const auto has = [&](const char* name) { return fs::exists(fs::path(folder) / name, unknown); };
  return !folder.empty() && (has("grastate.dat") || has("ibdata1") || has("aria_log_control"));
}

/// The "10.11" of this machine's server, or nothing. Debian gives ordinary users no /usr/sbin in their PATH.
std::string installed_version() {
  std::FILE* const pipe = ::popen("PATH=$PATH:/usr/sbin mariadbd --no-defaults --version 2>/dev/null", "r");
  if (pipe == nullptr) return {};
  std::array<char, 1024> bytes{};
  const std::string_view said(bytes.data(), std::fread(bytes.data(), 1, bytes.size(), pipe));
  ::pclose(pipe);
  constexpr std::string_view mark = " Ver ";
  const std::size_t at = said.find(mark);
  if (at == said.npos) return {};
  const std::string_view version = said.substr(at + mark.size());
  return std::string(version.substr(0, version.find('.', version.find('.') + 1)));
}

my_cnf as_local_server_reads(const std::string& path) {
  return read_my_cnf(path, options::server_groups(installed_version)).value_or(my_cnf());
}

}  // namespace

// An arbitrator may have the file of a server at another machine.
result<std::vector<file_line>> read_config_file(const std::string& path, purpose use) {
  return options::read_option_file(
      path, use == purpose::look ? options::server_groups(installed_version) : options::server_groups());
}

std::vector<my_cnf::flaw> flaws_of(const std::string& path) { return as_local_server_reads(path).flaws; }

std::vector<file_line> all_server_lines(const std::string& path) {
  return as_local_server_reads(path).variables();
}

std::vector<file_line> sst_script_lines(const std::string& path) {
  const my_cnf file =
      read_my_cnf(path, [](std::string_view group) { return group == "sst"; }).value_or(my_cnf());
  std::vector<file_line> lines;
  lines.reserve(file.settings.size());
  for (const my_cnf::setting& one : file.settings)
    lines.push_back({variable_of(one.name), one.value.value_or("")});
  return lines;
}

// Debian's comes first, and then Red Hat's. A file with a mistake counts, so that `doctor` names that.
std::optional<std::string> file_of_local_server() {
  for (const char* path : {"/etc/mysql/my.cnf", "/etc/my.cnf"})
    if (loads_our_provider(all_server_lines(path))) return path;
  return std::nullopt;
}

bool loads_galera(const std::vector<file_line>& lines) {
  const fs::path named = last_value(lines, "wsrep_provider");
  std::error_code missing;
  const fs::path target = fs::canonical(named, missing);
  return (missing ? named : target).filename().string().find("galera_smm") != std::string::npos;
}

void adapt_server_file(std::vector<file_line>& lines, purpose use) {
  const bool arbitrates = use == purpose::arbitrate && !last_value(lines, "wsrep_cluster_address").empty();
  if (!arbitrates && !loads_our_provider(lines)) return;
  const std::string data_folder = data_folder_of(lines);
  std::erase_if(lines, is_void);
  if (use == purpose::look)  // notes about the file: `doctor` has them as flaws
    std::erase_if(lines, [](const file_line& line) { return line.key.starts_with('!'); });
  std::ranges::stable_sort(lines, {}, rank_of);
  if (use != purpose::look)
    lines.insert(
        std::ranges::find(lines, 2, rank_of),
        {{"node.state_dir", use == purpose::arbitrate ? arbitrator_folder : ""}, {"gcache.dir", ""}});
  else
    lines.insert(lines.begin(), {"node.state_dir", data_folder});
  lines.insert(lines.begin(), {std::string(options::profile_key), std::string(options::server_profile)});
}

result<void> check_beside_server(const config& options) {
  const config::values& node = options.inside();
  if (node.is_server && !node.arbitrator)
    return error(errc::bad_option,
                 "these options are a MariaDB server's, and this command has no database: it can only be an "
                 "arbitrator of such a cluster. Add --options pc.arbitrator=yes");
  for (const auto& [key, folder] :
       {std::pair{"node.state_dir", node.state_dir}, {"gcache.dir", node.history_dir}})
    if (holds_database(folder))
      return error(errc::bad_option, "option " + std::string(key) + "=" + folder +
                                         " is not allowed: that is the data folder of a database server. "
                                         "Give this node a folder of its own");
  return {};
}

}  // namespace hauberk::tool
