#include "tool/my_cnf.hpp"

#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <utility>

#include "base/characters.hpp"
#include "base/format.hpp"
#include "base/options.hpp"

namespace hauberk::tool {
namespace {

namespace fs = std::filesystem;

constexpr std::uintmax_t bytes_max = 1U << 20U;
constexpr std::size_t files_max = 1000;
constexpr std::size_t depth_max = 10;                   ///< the server passes over deeper includes
constexpr std::size_t line_bytes_max = 4094;            ///< it takes the rest for another line
constexpr std::string_view blanks = " \t\r\n\v\f\xa0";  ///< of Latin-1

std::string_view without_last_blanks(std::string_view text) {
  return text.substr(0, text.find_last_not_of(blanks) + 1);
}

std::string_view without_blanks(std::string_view text) {
  return without_last_blanks(text.substr(std::min(text.find_first_not_of(blanks), text.size())));
}

bool is_quote(char c) { return c == '"' || c == '\''; }

/// A quote that is not closed lasts to the end of the line.
std::string_view without_comment(std::string_view text) {
  char open = 0;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const char c = text[at];
    if (open == 0 && c == '#') return text.substr(0, at);
    if (open == 0 && is_quote(c))
      open = c;
    else if (open != 0 && c == '\\')
      ++at;
    else if (c == open)
      open = 0;
  }
  return text;
}

std::string value_of(std::string_view text) {
  constexpr std::string_view escaped = "ntrbs\"'\\", meant = "\n\t\r\b \"'\\";
  if (text.size() > 1 && is_quote(text.front()) && text.back() == text.front())
    text = text.substr(1, text.size() - 2);
  std::string value;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const std::size_t which =
        text[at] == '\\' && at + 1 < text.size() ? escaped.find(text[at + 1]) : text.npos;
    value += which == text.npos ? text[at] : meant[which];
    if (which != text.npos) ++at;
  }
  return value;
}

/// What follows `word` and a blank.
std::optional<std::string> argument_of(std::string_view word, std::string_view directive) {
  const bool is_it = directive.starts_with(word) && directive.size() > word.size() &&
                     blanks.find(directive[word.size()]) != blanks.npos;
  return is_it ? std::optional(std::string(without_blanks(directive.substr(word.size())))) : std::nullopt;
}

bool is_loose(std::string_view name) {
  const std::string start = base::options::lower(name.substr(0, 6));
  return start == "loose-" || start == "loose_";
}

/// The server trusts a file on a read-only mount, or an immutable one, whatever its mode says.
bool is_writable_by_all(const std::string& path, const fs::file_status& about) {
  if ((about.permissions() & fs::perms::others_write) == fs::perms::none) return false;
  return ::access(path.c_str(), W_OK) == 0 || (errno != EROFS && errno != EPERM);
}

class cnf_reader {
 public:
  explicit cnf_reader(const group_filter& is_read) : is_read_(is_read) {}

  std::optional<my_cnf> run(const std::string& path) {
    const bool is_read = read(path, 0);
    return is_read && !is_too_much_ ? std::optional(std::move(made_)) : std::nullopt;
  }

 private:
  enum class group : std::uint8_t { none, server, own, other };

  // NOLINTBEGIN(misc-no-recursion): it ends at `depth_max`
  bool read(const std::string& path, std::size_t depth) {
    std::error_code unknown;
    const fs::file_status about = fs::status(path, unknown);
    std::ifstream file;
    if (fs::is_regular_file(about)) file.open(path);
    if (!file.is_open()) return false;
    bytes_ += fs::file_size(path, unknown);
    is_too_much_ = is_too_much_ || bytes_ > bytes_max || ++files_ > files_max;
    if (is_too_much_) return false;
    if (is_writable_by_all(path, about))
      made_.flaws.push_back({path + ", which all can write", "run `chmod o-w " + path + "`",
                             "the server ignores " + path + ", because every user can write it"});
    else
      take(path, std::string(std::istreambuf_iterator<char>(file), {}), depth);
    return true;
  }

  void take(const std::string& path, std::string_view rest, std::size_t depth) {
    if (rest.starts_with("\xef\xbb\xbf"))
      return stop(path + ", which has a byte-order mark", "save it as UTF-8 without BOM", depth);
    group in = group::none;
    for (std::size_t number = 1; !rest.empty(); ++number) {
      const std::string_view whole = rest.substr(0, std::min(rest.find('\n'), line_bytes_max - 1) + 1);
      rest.remove_prefix(whole.size());
      const std::string_view text = without_blanks(whole.substr(0, whole.find('\0')));
      if (text.empty() || text.front() == '#' || text.front() == ';') continue;
      const my_cnf::line one{path, number, std::string(text)};
      if (text.front() == '!' || text.starts_with("?includedir")) {
        if (!include(one, depth)) return;
      } else if (text.front() == '[') {
        if (text.find(']') == text.npos) return stop(shown(one), "end the name of the group with ]", depth);
        in = group_of(text);
      } else if (in == group::none) {
        return stop(shown(one), "put it below a group, such as [mysqld]", depth);
      } else if (in == group::own) {
        made_.own_lines.push_back(one);
      } else if (in == group::server) {
        take_setting(one);
      }
    }
  }

  /// False: the server gives this file up.
  bool include(const my_cnf::line& one, std::size_t depth) {
    if (depth >= depth_max) return true;
    const std::string_view directive = without_blanks(std::string_view(one.text).substr(1));
    if (const auto file = argument_of("include", directive); file && !read(*file, depth + 1))
      made_.flaws.push_back({shown(one), "name an existing file by its full path",
                             "the server skips " + shown(one) + ", because it cannot read that file", false,
                             true});
    const auto folder = argument_of("includedir", directive);
    if (!folder) return true;
    std::error_code failure;
    std::vector<std::string> files;
    for (fs::directory_iterator at(*folder, failure), end; !failure && at != end; at.increment(failure))
      if (at->path().filename().string().ends_with(".cnf")) files.push_back(at->path());
    if (failure && one.text.front() == '?')
      return true;  // since 11.4.10 and 11.8.6: a folder that may be missing
    if (failure) stop(shown(one), "name an existing folder by its full path", depth);
    std::ranges::sort(files);
    for (const std::string& file : files) read(file, depth + 1);
    return !failure;
  }
  // NOLINTEND(misc-no-recursion)

  [[nodiscard]] group group_of(std::string_view heading) const {
    const std::string name =
        base::options::lower(without_last_blanks(heading.substr(1, heading.find(']') - 1)));
    if (name.starts_with("hauberk")) return group::own;
    return is_read_(name) ? group::server : group::other;
  }

  void take_setting(const my_cnf::line& one) {
    const std::string_view text = without_comment(one.text);
    const std::size_t equals = text.find('=');
    my_cnf::setting& made = made_.settings.emplace_back();
    made.at = one;
    made.name = without_last_blanks(text.substr(0, equals));
    if (equals != text.npos) made.value = value_of(without_blanks(text.substr(equals + 1)));
    // A dot is right only behind the name of a key cache or of a connection to a source.
    const std::string name = variable_of(made.name), last = name.substr(name.rfind('.') + 1);
    const bool may_be_known = std::ranges::all_of(name, base::is_key_character) &&
                              (last == name || last.starts_with("key_") || last.starts_with("replicate_"));
    if (!may_be_known && !is_loose(made.name))
      stop(shown(one),
           "it has no such variable. Keep each value in one line, and put the provider's options into "
           "wsrep_provider_options",
           0);
  }

  static std::string shown(const my_cnf::line& one) {
    std::string start = one.text.substr(0, std::min(one.text.find('='), std::size_t{60}));  // no password
    std::ranges::replace_if(start, base::is_control, '?');
    return fmt::format("'{}' in {}, line {}", start, one.file, one.number);
  }

  void stop(const std::string& what, const std::string& change, std::size_t depth) {
    const bool stops = depth == 0;
    made_.flaws.push_back({what, change,
                           (stops ? "the server does not start because of "
                                  : "the server skips the rest of a file because of ") +
                               what,
                           stops});
  }

  const group_filter& is_read_;
  my_cnf made_;
  std::uintmax_t bytes_ = 0;
  std::size_t files_ = 0;
  bool is_too_much_ = false;
};

}  // namespace

std::optional<my_cnf> read_my_cnf(const std::string& path, const group_filter& is_read) {
  return cnf_reader(is_read).run(path);
}

std::string variable_of(std::string_view name) {
  // Each with the shortest beginning that no other variable of the server has.
  constexpr auto completed = std::to_array<std::pair<std::string_view, std::string_view>>({
      {"data", "datadir"},
      {"wsrep_cluster_a", "wsrep_cluster_address"},
      {"wsrep_cluster_n", "wsrep_cluster_name"},
      {"wsrep_da", "wsrep_data_home_dir"},
      {"wsrep_node_a", "wsrep_node_address"},
      {"wsrep_node_n", "wsrep_node_name"},
      {"wsrep_provider_o", "wsrep_provider_options"},
  });
  while (is_loose(name)) name.remove_prefix(6);
  std::string plain = base::options::lower(name);
  std::ranges::replace(plain, '-', '_');
  for (const auto& [shortest, whole] : completed)
    if (plain.starts_with(shortest) && whole.starts_with(plain)) return std::string(whole);
  return plain;
}

}  // namespace hauberk::tool
