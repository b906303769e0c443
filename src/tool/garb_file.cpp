#include "tool/garb_file.hpp"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <map>
#include <sstream>

#include "api/options/server_profile.hpp"
#include "base/characters.hpp"
#include "base/format.hpp"
#include "tool/server_file.hpp"

namespace hauberk::tool {
namespace {

constexpr std::size_t garb_bytes_max = 1U << 20U;

using garb_variables = std::map<std::string, base::options::assignment, std::less<>>;

/// A line without the blanks around it, and without `export`.
std::string_view statement_in(std::string_view line) {
  line = base::options::trim(line);
  return line.starts_with("export ") ? base::options::trim(line.substr(line.find(' '))) : line;
}

result<garb_variables> read_variables(std::string_view text, const std::string& path) {
  garb_variables all;
  std::istringstream lines{std::string(text)};
  std::size_t number = 0;
  for (std::string whole; std::getline(lines, whole);) {
    const std::size_t first_line = ++number;
    const auto problem = [&](const std::string& words) {
      return error(errc::bad_option, fmt::format("{}, line {}: {}", path, first_line, words));
    };
    const std::string_view line = statement_in(whole);
    if (line.empty() || line.starts_with('#')) continue;
    const std::string name(line.substr(0, line.find('=')));
    constexpr const char* expected =
        "expected NAME=\"value\" alone in its line, with no blank at the '=' and the whole value in quotes";
    if (name == line || name.empty() || !std::ranges::all_of(name, base::is_key_character))
      return problem(expected);

    std::string rest(line.substr(name.size() + 1));
    const std::string quote = rest.starts_with('"') || rest.starts_with('\'') ? rest.substr(0, 1) : "";
    for (std::string more = rest.substr(quote.size()); more.find(quote) == std::string::npos; ++number) {
      if (!std::getline(lines, more)) return problem("the quote in the value of " + name + " is not closed");
      if (rest.ends_with('\r')) rest.pop_back();
      if (rest.ends_with('\\'))
        rest.pop_back();  // it joins the lines
      else
        rest += '\n';
      rest += more;
    }
    const std::size_t end =
        quote.empty() ? std::min(rest.find_first_of(" \t;\"'"), rest.size()) : rest.find(quote, 1);
    const std::string value = rest.substr(quote.size(), end - quote.size());
    if (quote != "'" && value.find_first_of("$`\\") != std::string::npos)
      return problem("no shell reads this file, so " + name +
                     " cannot have $, ` or \\: write the value itself");
    const std::string_view after = base::options::trim(std::string_view(rest).substr(end + quote.size()));
    if (!after.empty() && after != ";" && !after.starts_with('#')) return problem(expected);
    all[name] = {name, value, first_line, false, path};
  }
  return all;
}

}  // namespace

std::optional<std::string> garb_text_of(const std::string& path) {
  std::error_code no_plain_file;  // a pipe could not be read a second time
  if (std::filesystem::file_size(path, no_plain_file) > garb_bytes_max || no_plain_file) return std::nullopt;
  std::stringstream text;
  text << std::ifstream(path).rdbuf();
  for (std::string line; std::getline(text, line);)
    for (const char* name : {"GALERA_NODES", "GALERA_GROUP", "GALERA_OPTIONS"})
      if (statement_in(line).starts_with(name)) return text.str();
  return std::nullopt;
}

result<std::vector<base::options::assignment>> read_garb(std::string_view text, const std::string& path) {
  auto set = read_variables(text, path);
  if (!set) return set.error();
  for (const char* needed : {"GALERA_NODES", "GALERA_GROUP"})
    if (base::options::trim((*set)[needed].value).empty())
      return error(errc::bad_option, path + ": " + needed + " is not set");
  auto nodes = (*set)["GALERA_NODES"], group = (*set)["GALERA_GROUP"], more = (*set)["GALERA_OPTIONS"];
  if (std::ranges::any_of(group.value, base::is_control))
    return error(errc::bad_option, path + ": GALERA_GROUP contains a control character");
  std::ranges::replace_if(
      nodes.value, [](char one) { return one == ' ' || base::is_control(one); }, ',');
  if (!nodes.value.starts_with("gcomm://")) nodes.value.insert(0, "gcomm://");
  nodes.key = "gmcast.peers";
  group.key = "group.name";
  more.key = base::options::provider_options;
  std::string folder = arbitrator_folder;  // not Galera's base_dir, where the service may not write
  if (const auto given = base::options::parse_provider_options(more))
    for (const base::options::assignment& one : *given)
      if (one.key == "node.state_dir") folder = one.value;
  return std::vector<base::options::assignment>{
      {std::string(options::profile_key), std::string(options::server_profile)},
      nodes,
      group,
      more,
      {"pc.arbitrator", "yes"},
      {"node.state_dir", folder},
      {"gcache.dir", ""}};
}

}  // namespace hauberk::tool
