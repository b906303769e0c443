// Works through the text from one "BEGIN " to the next. Text between blocks means nothing.
#include "tls/files/pem_blocks.hpp"

#include <algorithm>
#include <array>
#include <optional>

namespace hauberk::tls {
namespace {

constexpr std::string_view begin_mark = "BEGIN ", end_mark = "-----END ", dashes = "-----";
constexpr std::string_view blanks = " \t\n\f\v";
constexpr std::size_t line_bytes = 64;

/// What editors and web pages put in the place of a blank, and of a dash.
constexpr std::string_view byte_order_mark = "\ufeff";
constexpr std::array<std::string_view, 3> odd_blanks{"\u00a0", "\u200b", byte_order_mark};
constexpr std::array<std::string_view, 4> odd_dashes{"\u2010", "\u2013", "\u2014", "\u2212"};

bool is_blank(std::string_view text) { return text.find_first_not_of(blanks) == std::string_view::npos; }

bool is_base64(char one) {
  return (one >= 'A' && one <= 'Z') || (one >= 'a' && one <= 'z') || (one >= '0' && one <= '9') ||
         one == '+' || one == '/' || one == '=';
}

/// Bytes of ASCII text in UTF-16; nothing for what is in no such encoding.
std::optional<secret_text> from_utf16(std::string_view file) {
  const bool has_mark = file.starts_with("\xff\xfe") || file.starts_with("\xfe\xff");
  const bool looks_so =
      file.size() > 3 && (file[0] == '\0') != (file[1] == '\0') && (file[0] == '\0') == (file[2] == '\0');
  if (!has_mark && !looks_so) return std::nullopt;
  const bool is_little = has_mark ? file[0] == '\xff' : file[1] == '\0';
  secret_text made;
  made.text.reserve(file.size() / 2);
  for (std::size_t at = has_mark ? 2 : 0; at + 1 < file.size(); at += 2) {
    const char low = file[at + (is_little ? 0 : 1)], high = file[at + (is_little ? 1 : 0)];
    made.text += high == '\0' ? low : '?';
  }
  return made;
}

class scanner {
 public:
  explicit scanner(std::string_view text) : text_(text) {}

  std::vector<pem_block> run() {
    for (std::size_t at = 0; (at = text_.find(begin_mark, at)) != std::string_view::npos;) {
      auto block = block_at(at);
      at = std::max(at + begin_mark.size(), done_);
      if (block) all_.push_back(std::move(*block));
    }
    return std::move(all_);
  }

 private:
  std::optional<pem_block> block_at(std::size_t mark);
  void read_body(std::size_t begin, pem_block& into);
  static void write(std::string_view body, std::size_t first_line, pem_block& into);
  /// Why what stands before the dashes is no beginning of a line; nothing for a comment.
  [[nodiscard]] bool judge_prefix(std::string_view before, bool is_joined, pem_block& into) const;

  std::size_t line_of(std::size_t at) {
    line_ += static_cast<std::size_t>(std::count(text_.begin() + static_cast<std::ptrdiff_t>(counted_),
                                                 text_.begin() + static_cast<std::ptrdiff_t>(at), '\n'));
    counted_ = at;
    return line_;
  }

  std::string_view text_;
  std::size_t done_ = 0;  // end of the last block
  std::size_t line_ = 1, counted_ = 0;
  std::vector<pem_block> all_;
};

bool scanner::judge_prefix(std::string_view before, bool is_joined, pem_block& into) const {
  const std::size_t first = before.find_first_not_of(blanks);
  if (first == std::string_view::npos) {
    if (is_joined)
      into.remark = "has no line break before it: give its BEGIN a line of its own";
    else if (!before.empty())
      into.remark = "is indented: take away what is before its lines";
    return true;
  }
  if (before[first] == '#' || before[first] == ';' || before.substr(first).starts_with("//")) return false;
  into.fault = "has other text before its BEGIN: give that a line of its own";
  into.is_hidden = true;
  return true;
}

std::optional<pem_block> scanner::block_at(std::size_t mark) {
  std::size_t first = mark;
  while (first > done_ && text_[first - 1] == ' ') --first;
  const std::size_t dash = first;
  while (first > done_ && text_[first - 1] == '-') --first;
  const std::size_t stop = std::min(text_.find_first_of("-\n\\", mark), text_.size());
  pem_block made;
  made.label = text_.substr(mark + begin_mark.size(), stop - mark - begin_mark.size());
  while (made.label.ends_with(' ')) made.label.pop_back();
  const bool is_prose = std::any_of(made.label.begin(), made.label.end(), [](char one) {
    return one != ' ' && !(one >= 'A' && one <= 'Z') && !(one >= '0' && one <= '9');
  });
  if (first == dash || is_prose || made.label.empty()) return std::nullopt;
  made.line = line_of(first);
  const std::size_t line_begin = text_.substr(0, first).rfind('\n') + 1;  // npos + 1 is 0
  const bool is_joined = done_ > line_begin;
  const std::size_t begin = std::max(done_, line_begin);
  if (!judge_prefix(text_.substr(begin, first - begin), is_joined, made)) return std::nullopt;
  if (made.fault.empty() && (mark - first != dashes.size() || text_.substr(stop, 5) != dashes)) {
    made.fault = "has a damaged BEGIN line: expected -----BEGIN " + made.label + "-----";
    made.is_hidden = true;
  }
  if (made.fault.empty()) {
    read_body(stop + dashes.size(), made);
    made.is_hidden = !made.remark.empty();
  }
  return made;
}

void scanner::read_body(std::size_t begin, pem_block& into) {
  const std::size_t line_end = std::min(text_.find('\n', begin), text_.size());
  if (into.remark.empty() && !is_blank(text_.substr(begin, line_end - begin)))
    into.remark = "stands on one line: give its BEGIN, its END and each 64 characters a line of their own";
  const std::size_t next = text_.find("-----BEGIN ", begin);
  const std::size_t end = text_.substr(0, next).find(end_mark, begin);
  if (end == std::string_view::npos) {
    into.fault = "has no END line: a part of it is missing";
    done_ = std::min(next, text_.size());
    return;
  }
  const std::string_view expected = into.label;
  const std::size_t label = end + end_mark.size();
  done_ = label;
  if (text_.substr(label, expected.size()) != expected ||
      text_.substr(label + expected.size(), dashes.size()) != dashes) {
    into.fault = "has a damaged END line: expected -----END " + into.label + "-----";
    return;
  }
  done_ = label + expected.size() + dashes.size();
  const std::string_view body = text_.substr(begin, end - begin);
  write(body, into.line, into);
}

/// Lines with a colon are headers, up to an empty one; the rest is base64.
void scanner::write(std::string_view body, std::size_t first_line, pem_block& into) {
  std::string headers, data;
  data.reserve(body.size());
  std::size_t line = first_line;
  for (std::size_t at = 0; at < body.size();) {
    const std::size_t end = std::min(body.find('\n', at), body.size());
    std::string_view rest = body.substr(at, end - at);
    at = end + 1;
    while (!rest.empty() && blanks.find(rest.front()) != std::string_view::npos) rest.remove_prefix(1);
    while (!rest.empty() && blanks.find(rest.back()) != std::string_view::npos) rest.remove_suffix(1);
    if (data.empty() && rest.find(": ") != std::string_view::npos) {
      headers.append(rest).append("\n");
    } else {
      for (std::size_t i = 0; i < rest.size(); ++i) {
        const char one = rest[i];
        if (is_base64(one)) {
          data += one;
        } else if (one == '\\' && i + 1 < rest.size() && (rest[i + 1] == 'n' || rest[i + 1] == 'r')) {
          ++i;  // a line break as it stands in a quoted string
        } else if (blanks.find(one) == std::string_view::npos) {
          into.fault = "is damaged: line " + std::to_string(line) + " has characters that are no base64";
          OPENSSL_cleanse(data.data(), data.size());
          return;
        }
      }
    }
    ++line;
  }
  std::string& text = into.text.text;
  text.reserve(headers.size() + data.size() + data.size() / line_bytes + 2 * into.label.size() + 64);
  text.append("-----BEGIN ").append(into.label).append("-----\n");
  if (!headers.empty()) text.append(headers).append("\n");
  for (std::size_t at = 0; at < data.size(); at += line_bytes) text.append(data, at, line_bytes).append("\n");
  text.append("-----END ").append(into.label).append("-----\n");
  OPENSSL_cleanse(data.data(), data.size());
}

/// The text with plain blanks, dashes and line breaks.
secret_text plain(std::string_view file) {
  secret_text made;
  made.text.reserve(file.size());
  for (std::size_t at = 0; at < file.size();) {
    const std::string_view rest = file.substr(at);
    const auto is_here = [&](std::string_view odd) { return rest.starts_with(odd); };
    if (rest.front() == '\r') {
      made.text += '\n';
      at += rest.starts_with("\r\n") ? std::size_t{2} : std::size_t{1};
    } else if (static_cast<unsigned char>(rest.front()) < 0x80) {
      made.text += rest.front();
      ++at;
    } else if (const auto blank = std::ranges::find_if(odd_blanks, is_here); blank != odd_blanks.end()) {
      if (at > 0 || *blank != byte_order_mark) made.text += ' ';
      at += blank->size();
    } else if (const auto dash = std::ranges::find_if(odd_dashes, is_here); dash != odd_dashes.end()) {
      made.text += '-';
      at += dash->size();
    } else {
      made.text += '?';
      ++at;
    }
  }
  return made;
}

}  // namespace

std::vector<pem_block> read_blocks(std::string_view file) {
  const std::optional<secret_text> narrow = from_utf16(file);
  const secret_text text = plain(narrow ? std::string_view(narrow->text) : file);
  std::vector<pem_block> all = scanner(text.text).run();
  for (pem_block& one : all) {
    if (!narrow || !one.fault.empty()) continue;
    one.remark = "is in UTF-16, as PowerShell writes text: save it as ASCII or UTF-8";
    one.is_hidden = true;
  }
  return all;
}

}  // namespace hauberk::tls
