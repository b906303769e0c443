// From text to assignments: strings, and option files in Hauberk's grammar.
#include <algorithm>
#include <iterator>

#include "base/characters.hpp"
#include "base/options.hpp"

namespace hauberk::base::options {
namespace {

constexpr std::size_t text_bytes_max = 1U << 20U;  // a whole configuration; more is a mistake

/// Text from a person, safe to repeat in one line.
std::string shown(std::string_view text) {
  std::string safe;
  for (const char c : text.substr(0, 60)) safe += is_control(c) ? '?' : c;
  return text.size() > 60 ? safe + "..." : safe;
}

/// Bytes of the white space that `text` begins with; 0 = none. Web pages and word processors leave no-break,
/// wide and zero-width spaces, editors a byte-order mark.
std::size_t space_at(std::string_view text) {
  if (text.empty()) return 0;
  if (static_cast<unsigned char>(text.front()) < 0x80)
    return std::string_view(" \t\r\n\f\v").find(text.front()) == std::string_view::npos ? 0 : 1;
  if (text.starts_with("\xc2\xa0")) return 2;
  if (text.starts_with("\xe2\x80") && text.size() > 2) {
    const auto last = static_cast<unsigned char>(text[2]);
    return (last >= 0x80 && last <= 0x8b) || last == 0xaf ? 3 : 0;
  }
  for (const char* one : {"\xe2\x81\x9f", "\xe2\x81\xa0", "\xe3\x80\x80", "\xef\xbb\xbf"})
    if (text.starts_with(one)) return 3;
  return 0;
}

/// What a text is, which decides what a `;` at the beginning of a line means.
enum class kind { string, file, provider_options };

class scanner {
 public:
  scanner(std::string_view text, kind of, std::size_t line = 1, includer files = {})
      : text_(text), kind_(of), first_line_(line), line_(line), files_(std::move(files)) {}

  result<std::vector<assignment>> run() {
    for (;;) {
      const auto more = find_assignment();
      if (!more) return more.error();
      if (!*more) return std::move(found_);
      auto one = read_assignment();
      if (!one) return one.error();
      found_.push_back(std::move(*one));
    }
  }

 private:
  [[nodiscard]] bool at_end() const { return at_ == text_.size(); }
  [[nodiscard]] char peek() const { return text_[at_]; }
  [[nodiscard]] std::string_view rest() const { return text_.substr(at_); }
  [[nodiscard]] std::string_view rest_of_line() const { return rest().substr(0, rest().find('\n')); }
  char take() {
    const char c = text_[at_++];
    if (c == '\n') {
      ++line_;
      blank_until_ = at_;
    }
    return c;
  }
  void skip_line() { at_ = std::min(text_.find('\n', at_), text_.size()); }
  void skip_space(std::size_t size) {
    const bool is_blank = is_first_letter();
    while (size-- > 0) take();
    if (is_blank) blank_until_ = at_;
  }
  [[nodiscard]] bool is_first_letter() const { return blank_until_ == at_; }

  /// A `\` that joins this line with the next.
  [[nodiscard]] bool is_join() const { return rest().starts_with("\\\n") || rest().starts_with("\\\r\n"); }
  void skip_join() {
    while (take() != '\n') continue;
  }

  [[nodiscard]] static error problem(std::size_t line, const std::string& words) {
    return {errc::bad_option, "options, line " + std::to_string(line) + ": " + words};
  }

  /// In a file also a line that begins with `;`, and words without a `=` behind a value and ` ;`.
  [[nodiscard]] bool is_comment() const {
    if (peek() == '#') return true;
    if (peek() != ';' || kind_ != kind::file) return false;
    if (is_first_letter()) return true;
    const std::size_t next = text_.find_first_of("=\n", at_);
    return space_at(text_.substr(at_ - 1)) == 1 && (next == text_.npos || text_[next] == '\n');
  }

  /// False at the end of the text.
  result<bool> find_assignment() {
    while (!at_end()) {
      if (is_comment()) {
        skip_line();
      } else if (const std::size_t space = space_at(rest()); space != 0) {
        begins_line_ = begins_line_ || peek() == '\n';
        skip_space(space);
      } else if (peek() == ';') {
        if (kind_ == kind::provider_options && line_ > first_line_ && is_first_letter())
          return problem(
              line_,
              "a ';' begins a line within the quotes of wsrep_provider_options: end the line before "
              "with it, or begin a comment with '#'");
        take();
        begins_line_ = false;
      } else if (is_join()) {
        skip_join();
        begins_line_ = false;
      } else if (begins_line_ && (peek() == '[' || peek() == '!')) {
        if (auto done = peek() == '[' ? skip_heading() : include(); !done) return done.error();
      } else {
        begins_line_ = false;
        return true;
      }
    }
    return false;
  }

  result<void> skip_heading() {
    const std::size_t close = text_.find_first_of("]\n", at_);
    if (close == text_.npos || text_[close] == '\n')
      return problem(line_, "'" + shown(rest_of_line()) + "' begins a section, but has no ']'");
    at_ = close + 1;
    return {};
  }

  result<void> include() {
    const std::string line(trim(rest_of_line()));
    if (!line.starts_with("!include") || std::ranges::any_of(line, is_control))
      return problem(line_, "'" + shown(line) + "' is unknown: expected !include FILE or !includedir FOLDER");
    if (!files_) {
      found_.push_back(note("'" + shown(line) + "' is ignored: only an option file can include others"));
    } else {
      auto read = files_(line);
      if (!read) return read.error();
      std::ranges::move(*read, std::back_inserter(found_));
    }
    skip_line();
    return {};
  }

  result<assignment> read_assignment() {
    assignment one;
    one.line = line_;
    const std::size_t end = std::min(rest().find_first_of("=;\n"), rest().size());
    const std::string_view key = trim(rest().substr(0, end));
    if (end == rest().size() || rest()[end] != '=')
      return problem(line_, "'" + shown(key) + "' has no value: write key=value, pairs separated by ';'");
    if (key.empty()) return problem(line_, "a value without a key: write key=value");
    if (!std::all_of(key.begin(), key.end(), is_key_character))
      return problem(line_, "'" + shown(key) + "' is not a key (letters, digits, '.', '_' and '-')");
    one.key = plain_key(key);
    one.is_shared = one.key.size() < key.size();  // without its loose-
    at_ += end + 1;
    const bool is_nested = one.key == provider_options;
    if (auto read = is_nested ? read_options(one) : read_value(one); !read) return read.error();
    if (!is_nested && std::any_of(one.value.begin(), one.value.end(), is_control))
      return problem(one.line, "the value of '" + one.key + "' contains a control character");
    return one;
  }

  /// Reads up to the separator. White space at the ends is dropped, but not what was quoted or escaped.
  result<void> read_value(assignment& one) {
    std::size_t keep = 0;  // what trimming at the end must leave
    bool after_space = true, is_first = true;
    while (!at_end() && peek() != ';' && peek() != '\n') {
      if (peek() == '#' && after_space) {
        skip_line();
        break;
      }
      const std::size_t space = space_at(rest());
      after_space = space != 0;
      if (after_space) {
        if (!one.value.empty()) one.value += rest().substr(0, space);
        at_ += space;
      } else if (is_join()) {
        skip_join();
      } else {
        const bool is_quoted = peek() == '"' || (is_first && is_in_single_quotes());
        if (auto read = is_quoted ? read_quoted(one) : read_character(one); !read) return read.error();
        keep = one.value.size();
        is_first = false;
      }
    }
    one.value.resize(keep);
    return {};
  }

  /// Single quotes count where they enclose the whole value: an apostrophe stays one.
  [[nodiscard]] bool is_in_single_quotes() const {
    if (peek() != '\'') return false;
    std::size_t at = at_ + 1;
    while (at < text_.size() && text_[at] != '\'' && text_[at] != '\n') at += text_[at] == '\\' ? 2U : 1U;
    if (at >= text_.size() || text_[at] != '\'') return false;
    const std::size_t close = ++at;
    while (at < text_.size() && text_[at] != '\n' && space_at(text_.substr(at)) != 0)
      at += space_at(text_.substr(at));
    return at >= text_.size() || text_[at] == '\n' || text_[at] == ';' || (text_[at] == '#' && at > close);
  }

  /// What wsrep_provider_options has, as it is: in quotes over several lines, else up to the end of the line,
  /// or in a string up to the `;`.
  result<void> read_options(assignment& one) {
    while (!at_end() && peek() != '\n' && space_at(rest()) != 0) at_ += space_at(rest());
    if (!at_end() && (peek() == '"' || peek() == '\'')) return read_quoted(one);
    bool after_space = true;
    while (!at_end() && peek() != '\n' && (peek() != ';' || kind_ == kind::file)) {
      if (peek() == '#' && after_space) {
        skip_line();
        break;
      }
      after_space = space_at(rest()) != 0;
      if (is_join())
        keep_join(one);
      else
        one.value += take();
    }
    return {};
  }

  /// For whoever reads the value: comments in it end with their line.
  void keep_join(assignment& one) {
    skip_join();
    one.value += "\\\n";
  }

  result<void> read_quoted(assignment& one) {
    const std::size_t opened = line_;
    const char quote = take();
    while (!at_end() && peek() != quote) {
      if (one.key == provider_options && is_join())
        keep_join(one);
      else if (auto read = read_character(one); !read)
        return read.error();
    }
    if (at_end()) return problem(opened, "the quote opened in the value of '" + one.key + "' is not closed");
    take();
    return {};
  }

  /// One character; behind a `\` any is an ordinary one.
  result<void> read_character(assignment& one) {
    if (is_join()) {
      skip_join();
      return {};
    }
    if (peek() == '\\') {
      take();
      if (at_end())
        return problem(line_, "the value of '" + one.key + "' ends in a single '\\': write '\\\\' for one");
    }
    one.value += take();
    return {};
  }

  std::string_view text_;
  kind kind_;
  std::size_t first_line_, line_;
  includer files_;
  std::size_t at_ = 0;
  std::size_t blank_until_ = 0;  ///< from the beginning of the line to here there is nothing but white space
  bool begins_line_ = true;      ///< nothing was read from this line, or from one that it is joined to
  std::vector<assignment> found_;
};

result<void> check_text(std::string_view text) {
  if (text.size() > text_bytes_max)
    return error{errc::bad_option, "options: " + std::to_string(text.size()) +
                                       " bytes are too many (at most " + std::to_string(text_bytes_max) +
                                       "): is this an option file?"};
  const bool has_mark = text.starts_with("\xff\xfe") || text.starts_with("\xfe\xff");
  if (has_mark || (text.size() > 1 && (text[0] == '\0') != (text[1] == '\0')))
    return error{errc::bad_option,
                 "options: this text is in UTF-16: save it as UTF-8 (iconv -f UTF-16 -t UTF-8 does so)"};
  return {};
}

}  // namespace

std::string quoted(std::string_view value) {
  if (value.find_first_of(";#\"\\") == std::string_view::npos && trim(value) == value &&
      !value.starts_with('\''))
    return std::string(value);
  std::string text = "\"";
  for (const char c : value) {
    if (c == '"' || c == '\\') text += '\\';
    text += c;
  }
  return text + '"';
}

std::string_view trim(std::string_view text) {
  while (const std::size_t size = space_at(text)) text.remove_prefix(size);
  for (std::size_t size = 1; size <= std::min<std::size_t>(3, text.size());) {
    const bool is_space = space_at(text.substr(text.size() - size)) == size;
    if (is_space) text.remove_suffix(size);
    size = is_space ? 1 : size + 1;
  }
  return text;
}

std::string plain_key(std::string_view key) {
  while (key.starts_with("loose-") || key.starts_with("loose_")) key.remove_prefix(6);
  std::string plain(key);
  if (key.starts_with("wsrep-") || key.starts_with("wsrep_")) std::ranges::replace(plain, '-', '_');
  return plain;
}

result<std::vector<assignment>> parse(std::string_view text) {
  if (auto good = check_text(text); !good) return good.error();
  return scanner(text, kind::string).run();
}

result<std::vector<assignment>> parse_file(std::string text, const includer& files) {
  if (auto good = check_text(text); !good) return good.error();
  if (text.find('\n') == std::string::npos) std::ranges::replace(text, '\r', '\n');  // old line ends
  return scanner(text, kind::file, 1, files).run();
}

result<std::vector<assignment>> parse_provider_options(const assignment& from) {
  if (auto good = check_text(from.value); !good) return good.error();
  return scanner(from.value, kind::provider_options, from.line).run();
}

}  // namespace hauberk::base::options
