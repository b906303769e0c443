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

constexpr std::size_t garb_bytes_max = 1U << 20U;  ///< of the file, and of all values together
constexpr std::string_view name_characters =
    "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_";

class shell_reader {
 public:
  using variables = std::map<std::string, base::options::assignment, std::less<>>;

  shell_reader(std::string_view text, std::string path) : rest_(text), path_(std::move(path)) {}

  result<variables> run() {
    skip("\xef\xbb\xbf");
    while (!rest_.empty()) {
      if (rest_.front() == '#') {
        rest_.remove_prefix(std::min(rest_.find('\n'), rest_.size()));
      } else if (is_separator()) {
        take();
      } else if (!skip("export ")) {
        if (const auto good = read_assignment(); !good) return good.error();
      }
    }
    return std::move(found_);
  }

 private:
  [[nodiscard]] bool is_separator() const {
    return std::string_view(" \t\r\n;").find(rest_.front()) != std::string_view::npos;
  }
  char take() {
    const char next = rest_.front();
    rest_.remove_prefix(1);
    if (next == '\n') ++line_;
    return next;
  }
  bool skip(std::string_view text) {
    if (!rest_.starts_with(text)) return false;
    for (std::size_t i = 0; i < text.size(); ++i) take();
    return true;
  }
  std::string take_name() {
    const std::string_view name = rest_.substr(0, rest_.find_first_not_of(name_characters));
    rest_.remove_prefix(name.size());
    return std::string(name);
  }
  [[nodiscard]] error problem(std::size_t line, std::string_view words) const {
    return {errc::bad_option, fmt::format("{}, line {}: {}", path_, line, words)};
  }

  result<void> read_assignment() {
    base::options::assignment one{take_name(), "", line_, false, path_};
    if (one.key.empty() || !skip("="))
      return problem(line_,
                     "expected NAME=\"value\", with no blank at the '=' and the whole value in quotes");
    char quote = 0;
    while (!rest_.empty() && (quote != 0 || !is_separator())) {
      if (rest_.front() == quote) {
        take();
        quote = 0;
      } else if (quote == 0 && (rest_.front() == '"' || rest_.front() == '\'')) {
        quote = take();
      } else if (quote == '\'') {
        one.value += take();
      } else if (auto good = read_piece(one.value, quote == '"'); !good) {
        return good;
      }
    }
    if (quote != 0) return problem(one.line, "the quote in the value of " + one.key + " is not closed");
    found_[one.key] = one;
    return {};
  }

  /// A character, or the value of a variable.
  result<void> read_piece(std::string& value, bool is_quoted) {
    if (skip("\\\n") || skip("\\\r\n")) return {};
    const char next = take();
    if (next == '$' || next == '`') return expand(value, next == '$');
    const bool escapes =
        next == '\\' && !rest_.empty() &&
        (!is_quoted || std::string_view("$`\"\\").find(rest_.front()) != std::string_view::npos);
    value += escapes ? take() : next;
    return {};
  }

  result<void> expand(std::string& value, bool may_be_name) {
    const bool has_braces = skip("{");
    const auto known = found_.find(take_name());
    if (!may_be_name || known == found_.end() || (has_braces && !skip("}")))
      return problem(
          line_,
          "no shell reads this file, so only variables of earlier lines can be used: write the value "
          "itself");
    expanded_ += known->second.value.size();
    if (expanded_ > garb_bytes_max) return problem(line_, "the values have more than 1 MiB");
    value += known->second.value;
    return {};
  }

  std::string_view rest_;
  std::string path_;
  std::size_t line_ = 1, expanded_ = 0;
  variables found_;
};

}  // namespace

std::optional<std::string> garb_text_of(const std::string& path) {
  std::error_code no_plain_file;  // a pipe could not be read a second time
  if (std::filesystem::file_size(path, no_plain_file) > garb_bytes_max || no_plain_file) return std::nullopt;
  std::stringstream text;
  text << std::ifstream(path).rdbuf();
  for (std::string whole; std::getline(text, whole);) {
    std::string_view line = base::options::trim(whole);
    if (line.starts_with("export ")) line = base::options::trim(line.substr(line.find(' ')));
    for (const char* name : {"GALERA_NODES", "GALERA_GROUP", "GALERA_OPTIONS"})
      if (line.starts_with(name)) return text.str();
  }
  return std::nullopt;
}

result<std::vector<base::options::assignment>> read_garb(std::string_view text, const std::string& path) {
  auto set = shell_reader(text, path).run();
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
