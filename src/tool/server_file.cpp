#include "tool/server_file.hpp"

#include <algorithm>
#include <filesystem>
#include <optional>
#include <utility>

#include "api/options/option_file.hpp"
#include "api/options/server_profile.hpp"
#include "api/options/values.hpp"
#include "tool/server_groups.hpp"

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
  return !folder.empty() &&
         std::ranges::any_of(
             std::initializer_list<const char*>{"grastate.dat", "ibdata1", "aria_log_control"},
             [&](const char* name) { return fs::exists(fs::path(folder) / name, unknown); });
}

std::vector<file_line> variables_of(const my_cnf& file) {
  std::vector<file_line> lines;
  lines.reserve(file.settings.size());
  for (const my_cnf::setting& one : file.settings)
    lines.push_back({variable_of(one.name), one.value.value_or("on"), one.at.number, true, one.at.file});
  return lines;
}

/// Nothing unless a server starts from this file, and loads our provider.
std::optional<my_cnf> file_of_our_server(const std::string& path, purpose use) {
  // An arbitrator may have the file of a server at another machine.
  auto file = read_my_cnf(path, server_groups(use != purpose::look));
  const bool is_it = file && std::ranges::none_of(file->flaws, &my_cnf::flaw::stops_server) &&
                     loads_our_provider(variables_of(*file));
  return is_it ? std::move(file) : std::nullopt;
}

/// Lines that follow each other in a file are one text, in which each keeps its number.
result<void> add_own_lines(const std::vector<my_cnf::line>& own, std::vector<file_line>& lines) {
  for (auto one = own.begin(); one != own.end();) {
    const std::string& path = one->file;
    std::string text;
    for (std::size_t number = 0; one != own.end() && one->file == path && one->number > number; ++one)
      text += std::string(one->number - 1 - std::exchange(number, one->number), '\n') + one->text + '\n';
    auto read = base::options::parse_file(
        std::move(text), [](const std::string& /*line*/) { return std::vector<file_line>(); });
    if (!read) return error(read.error().code, path + ": " + read.error().text);
    for (file_line& line : *read) lines.emplace_back(std::move(line)).file = path;
  }
  return {};
}

}  // namespace

result<std::vector<file_line>> read_config_file(const std::string& path, purpose use) {
  const auto file = file_of_our_server(path, use);
  if (!file) {
    auto lines = options::read_option_file(path);
    if (lines && use == purpose::look) drop_other_versions(*lines);
    return lines;
  }
  std::vector<file_line> lines = variables_of(*file);
  std::erase_if(lines, [](const file_line& one) {
    return !one.key.starts_with("wsrep_") && !one.key.starts_with("base_") &&
           one.key != base::options::data_folder && one.key.find('.') == std::string::npos;
  });
  if (auto added = add_own_lines(file->own_lines, lines); !added) return added.error();
  return lines;
}

std::vector<my_cnf::flaw> flaws_of(const std::string& path) {
  return read_my_cnf(path, server_groups(false)).value_or(my_cnf()).flaws;
}

std::vector<file_line> all_server_lines(const std::string& path) {
  if (const auto file = file_of_our_server(path, purpose::look)) return variables_of(*file);
  std::error_code unknown;
  if (!fs::is_regular_file(path, unknown)) return {};
  auto lines = options::read_option_file(path, base::options::server_lines::all);
  if (!lines) return {};
  drop_other_versions(*lines);
  return std::move(*lines);
}

// Debian's comes first, and then Red Hat's. A file with a mistake counts, so that `doctor` names that.
std::optional<std::string> file_of_local_server() {
  for (const char* path : {"/etc/mysql/my.cnf", "/etc/my.cnf"})
    if (const auto file = read_my_cnf(path, server_groups(false));
        file && loads_our_provider(variables_of(*file)))
      return path;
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
