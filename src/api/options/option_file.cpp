#include "api/options/option_file.hpp"

#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdint>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <utility>

#include "base/characters.hpp"
#include "base/format.hpp"

namespace hauberk::options {
namespace {

namespace fs = std::filesystem;
namespace grammar = base::options;
using assignments = std::vector<grammar::assignment>;

constexpr std::size_t bytes_max = 1U << 20U;  ///< of all files together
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
  const std::string start = grammar::lower(name.substr(0, 6));
  return start == "loose-" || start == "loose_";
}

/// The server trusts a file on a read-only mount, or an immutable one, whatever its mode says.
bool is_writable_by_all(const std::string& path) {
  std::error_code unknown;
  if ((fs::status(path, unknown).permissions() & fs::perms::others_write) == fs::perms::none) return false;
  return ::access(path.c_str(), W_OK) == 0 || (errno != EROFS && errno != EPERM);
}

/// Whether the text has a group of a server, or of a program that shares its file.
bool is_my_cnf(std::string_view text) {
  constexpr std::array starts{"[aria",  "[client", "[galera]", "[garb", "[isam",
                              "[maria", "[my",     "[server]", "[sst",  "[xtrabackup"};
  return std::ranges::any_of(base::split(text, '\n'), [&](std::string_view whole) {
    const std::string line = grammar::lower(grammar::trim(whole));
    return std::ranges::any_of(starts, [&](const char* start) { return line.starts_with(start); });
  });
}

/// The files *.cnf of a folder, in the order of their names.
std::vector<std::string> cnf_files_in(const fs::path& folder, std::error_code& failure) {
  std::vector<std::string> files;
  for (fs::directory_iterator at(folder, failure), end; !failure && at != end; at.increment(failure))
    if (at->path().filename().string().ends_with(".cnf")) files.push_back(at->path());
  std::ranges::sort(files);
  return files;
}

/// Lines that follow each other in a file are one text, in which each keeps its number.
result<void> add_own_lines(const std::vector<my_cnf::line>& own, assignments& options) {
  for (auto one = own.begin(); one != own.end();) {
    const std::string& path = one->file;
    std::string text;
    for (std::size_t number = 0; one != own.end() && one->file == path && one->number > number; ++one)
      text += std::string(one->number - 1 - std::exchange(number, one->number), '\n') + one->text + '\n';
    auto read = grammar::parse_file(std::move(text), {});
    if (!read) return error(read.error().code, path + ": " + read.error().text);
    for (grammar::assignment& line : *read) options.emplace_back(std::move(line)).file = path;
  }
  return {};
}

result<assignments> options_of(const my_cnf& file) {
  assignments options = file.variables();
  std::erase_if(options, [](const grammar::assignment& one) {
    return !one.key.starts_with("wsrep_") && !one.key.starts_with("base_") &&
           one.key != grammar::data_folder && one.key.find('.') == std::string::npos;
  });
  if (auto added = add_own_lines(file.own_lines, options); !added) return added.error();
  for (const my_cnf::flaw& flaw : file.flaws) options.push_back(grammar::note(flaw.problem));
  return options;
}

// NOLINTBEGIN(misc-no-recursion): it ends at `depth_max`
class reader {
 public:
  explicit reader(const group_filter& is_read) : is_read_(is_read) {}

  result<assignments> read_options(const std::string& path, std::size_t depth) {
    auto text = read_text(path);
    if (!text) return text.error();
    if (text->find('\n') == std::string::npos) std::ranges::replace(*text, '\r', '\n');  // old line ends
    if (is_my_cnf(*text)) {
      take(path, *text, 0);
      if (is_too_much()) return too_much(path);
      return options_of(std::exchange(made_, {}));
    }
    auto read = grammar::parse_file(
        *text, [&](const std::string& line) { return include_options(line, path, depth + 1); });
    if (!read) return error{read.error().code, path + ": " + read.error().text};
    for (grammar::assignment& one : *read)
      if (one.file.empty()) one.file = path;
    return read;
  }

  std::optional<my_cnf> read_my_cnf(const std::string& path) {
    if (!take_file(path, 0) || is_too_much()) return std::nullopt;
    return std::move(made_);
  }

 private:
  enum class group : std::uint8_t { none, server, own, other };

  result<std::string> read_text(const std::string& path) {
    if (is_too_much()) return too_much(path);
    std::ifstream file(path, std::ios::binary);
    std::string text;
    std::array<char, 4096> piece{};
    while (file && bytes_ + text.size() <= bytes_max)
      text.append(piece.data(), static_cast<std::size_t>(file.read(piece.data(), piece.size()).gcount()));
    if (!file.is_open() || file.bad())
      return error{errc::bad_file, "cannot read the option file '" + path + "': " + std::strerror(errno)};
    bytes_ += text.size();
    ++files_;
    if (is_too_much()) return too_much(path);
    return text;
  }

  [[nodiscard]] bool is_too_much() const { return bytes_ > bytes_max || files_ > files_max; }
  static error too_much(const std::string& path) {
    return {errc::bad_option,
            path + ": more than 1 MiB, or more than 1000 files with those included: is this an option file?"};
  }

  /// For a line `!include FILE` or `!includedir FOLDER` of the file `from`, which has Hauberk's grammar.
  result<assignments> include_options(const std::string& line, const fs::path& from, std::size_t depth) {
    if (depth > depth_max)
      return error{errc::bad_option, "'" + line + "': files include each other without an end"};
    constexpr std::string_view file = "!include", folder = "!includedir";
    const bool is_folder = line.starts_with(folder);
    const std::string name = value_of(grammar::trim(line.substr((is_folder ? folder : file).size())));
    const std::string path = from.parent_path() / name;
    const auto ignored = [&](const std::string& why) {
      return assignments{grammar::note("'" + line + "' is ignored: " + why)};
    };
    std::error_code failure;
    assignments all;
    for (const std::string& one : is_folder ? cnf_files_in(path, failure) : std::vector{path}) {
      auto read = read_options(one, depth);
      if (!read && read.error().code != errc::bad_file) return read.error();
      if (!read) read = ignored(read.error().text);
      std::ranges::move(*read, std::back_inserter(all));
    }
    return failure ? ignored(failure.message()) : all;
  }

  // ---- the server's rules ----

  void take(const std::string& path, std::string_view rest, std::size_t depth) {
    std::error_code unknown;
    if (fs::is_regular_file(path, unknown) && is_writable_by_all(path)) {
      made_.flaws.push_back({path + ", which all can write", "run `chmod o-w " + path + "`",
                             "the server ignores " + path + ", because every user can write it"});
      if (depth > 0) return;
    }
    if (constexpr std::string_view mark = "\xef\xbb\xbf"; rest.starts_with(mark)) {
      if (gives_up(path + ", which has a byte-order mark", "save it as UTF-8 without BOM", depth)) return;
      rest.remove_prefix(mark.size());
    }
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
        if (text.find(']') == text.npos && gives_up(shown(one), "end the name of the group with ]", depth))
          return;
        in = group_of(text);
      } else if (in == group::server) {
        take_setting(one);
      } else if (in != group::other) {
        if (in == group::none && gives_up(shown(one), "put it below a group, such as [mysqld]", depth))
          return;
        in = group::own;
        made_.own_lines.push_back(one);
      }
    }
  }

  bool take_file(const std::string& path, std::size_t depth) {
    std::error_code unknown;
    if (!fs::is_regular_file(path, unknown)) return false;
    const auto text = read_text(path);
    if (text) take(path, *text, depth);
    return static_cast<bool>(text);
  }

  /// False: the server gives this file up. It seeks a relative path in its working directory, which nobody
  /// knows here. So that is a flaw, and the path counts from the folder of the file.
  bool include(const my_cnf::line& one, std::size_t depth) {
    if (depth >= depth_max) return true;
    const std::string_view directive = without_blanks(std::string_view(one.text).substr(1));
    const fs::path from = fs::path(one.file).parent_path();
    if (const auto file = argument_of("include", directive);
        file && (!take_file(from / *file, depth + 1) || !file->starts_with('/')))
      made_.flaws.push_back({shown(one), "name an existing file by its full path",
                             "the server skips " + shown(one) + ", because it cannot read that file", true});
    const auto folder = argument_of("includedir", directive);
    if (!folder) return true;
    std::error_code failure;
    for (const std::string& file : cnf_files_in(from / *folder, failure)) take_file(file, depth + 1);
    const bool is_found = !failure && folder->starts_with('/');
    const bool may_be_missing = one.text.front() == '?';  // since 11.4.10 and 11.8.6
    return is_found || may_be_missing ||
           !gives_up(shown(one), "name an existing folder by its full path", depth);
  }

  [[nodiscard]] group group_of(std::string_view heading) const {
    const std::string name = grammar::lower(without_last_blanks(heading.substr(1, heading.find(']') - 1)));
    if (name.starts_with("hauberk")) return group::own;
    return is_read_(name) ? group::server : group::other;
  }

  void take_setting(const my_cnf::line& one) {
    const std::string_view text = without_comment(one.text);
    const std::size_t equals = text.find('=');
    my_cnf::setting made{one, std::string(without_last_blanks(text.substr(0, equals))), std::nullopt};
    if (equals != text.npos) made.value = value_of(without_blanks(text.substr(equals + 1)));
    // A dot is right only behind the name of a key cache or of a connection to a source.
    const std::string name = variable_of(made.name), last = name.substr(name.rfind('.') + 1);
    const bool may_be_known = std::ranges::all_of(name, base::is_key_character) &&
                              (last == name || last.starts_with("key_") || last.starts_with("replicate_"));
    if (!may_be_known && !is_loose(made.name)) {
      gives_up(shown(one),
               "it has no such variable. Keep each value in one line, and put the provider's options into "
               "wsrep_provider_options",
               0);
      if (continue_open_quote(one.text)) return;
    }
    made_.settings.push_back(std::move(made));
  }

  /// Adds a line to the provider's options, if the line before has left their quote open.
  bool continue_open_quote(const std::string& line) {
    if (made_.settings.empty() || variable_of(made_.settings.back().name) != grammar::provider_options)
      return false;
    std::optional<std::string>& value = made_.settings.back().value;
    if (!value || value->empty() || !is_quote(value->front())) return false;
    value = value_of(without_blanks(without_comment(*value + '\n' + line)));
    return true;
  }

  static std::string shown(const my_cnf::line& one) {
    std::string start = one.text.substr(0, std::min(one.text.find('='), std::size_t{60}));  // no password
    std::ranges::replace_if(start, base::is_control, '?');
    return fmt::format("'{}' in {}, line {}", start, one.file, one.number);
  }

  /// Notes a flaw. Returns whether the server goes on without the rest of this file.
  bool gives_up(const std::string& what, const std::string& change, std::size_t depth) {
    const bool stops = depth == 0;
    const char* const outcome =
        stops ? "the server does not start because of " : "the server skips the rest of a file because of ";
    made_.flaws.push_back({what, change, outcome + what});
    return !stops;
  }

  const group_filter& is_read_;
  my_cnf made_;
  std::size_t bytes_ = 0, files_ = 0;
};
// NOLINTEND(misc-no-recursion)

}  // namespace

assignments my_cnf::variables() const {
  assignments all;
  all.reserve(settings.size());
  for (const setting& one : settings)
    all.push_back({variable_of(one.name), one.value.value_or("on"), one.at.number, true, one.at.file});
  return all;
}

group_filter server_groups(std::function<std::string()> version) {
  return [version = std::move(version)](std::string_view name) {
    constexpr std::array names{"mysqld", "mariadb", "mariadbd", "server", "client-server", "galera"};
    if (std::ranges::find(names, name) != names.end()) return true;
    const std::size_t dash = name.find('-');
    const std::string_view program = name.substr(0, dash), number = name.substr(dash + 1);
    if (program != "mysqld" && program != "mariadb" && program != "mariadbd") return false;
    if (number.find_first_not_of("0123456789.") != number.npos) return false;
    // 10.11 has no group for its major version.
    const bool is_major = program != "mysqld" && number.size() == 2 && number >= "11";
    if (!is_major && std::ranges::count(number, '.') != 1) return false;
    const std::string installed = version ? version() : "";
    return installed.empty() || (installed + ".").starts_with(std::string(number) + ".");
  };
}

result<assignments> read_option_file(const std::string& path, const group_filter& is_read) {
  return reader(is_read).read_options(path, 0);
}

std::optional<my_cnf> read_my_cnf(const std::string& path, const group_filter& is_read) {
  return reader(is_read).read_my_cnf(path);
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
  std::string plain = grammar::lower(name);
  std::ranges::replace(plain, '-', '_');
  for (const auto& [shortest, whole] : completed)
    if (plain.starts_with(shortest) && whole.starts_with(plain)) return std::string(whole);
  return plain;
}

}  // namespace hauberk::options
