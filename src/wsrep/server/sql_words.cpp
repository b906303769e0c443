#include "wsrep/server/sql_words.hpp"

#include <algorithm>

namespace hauberk::wsrep {
namespace {

constexpr std::size_t keyword_bytes_max = 32;

bool is_of_word(char one) {
  const bool is_letter = (one >= 'a' && one <= 'z') || (one >= 'A' && one <= 'Z');
  const bool is_beyond_ascii = static_cast<unsigned char>(one) >= 0x80U;
  return is_letter || is_beyond_ascii || (one >= '0' && one <= '9') || one == '_' || one == '$';
}

}  // namespace

bool is_ascii(std::string_view text) {
  return std::ranges::all_of(text, [](unsigned char one) { return one < 0x80U; });
}

sql_words sql_words::behind_settings(const sql_text& statement) {
  sql_words words(statement);
  for (sql_words next = words; next.take({"SET"}) && next.take({"STATEMENT"}) && next.take_through({"FOR"});)
    words = next;
  return words;
}

void sql_words::advance() {
  if (word_ == "(") ++depth_;
  if (word_ == ")") --depth_;
  while (skip_space_or_comment()) {
  }
  const std::size_t length = rest_.empty() ? 0 : length_of_word();
  as_written_ = rest_.substr(0, length);
  word_ = as_written_.substr(0, keyword_bytes_max);
  for (char& one : word_)
    if (one >= 'a' && one <= 'z') one = static_cast<char>(one - 'a' + 'A');
  rest_.remove_prefix(length);
}

bool sql_words::is(choice any) const { return std::ranges::find(any, word_) != any.end(); }

bool sql_words::take(choice any) {
  const bool is_there = is(any);
  if (is_there) advance();
  return is_there;
}

bool sql_words::seek(choice any) {
  for (const int outside = depth_; !is_at_end(); advance())
    if (depth_ == outside && is(any)) return true;
  return false;
}

std::string_view sql_words::take_name() {
  const std::string_view first = as_written_;
  advance();
  if (!take({"."})) return first;
  const std::string_view both(first.begin(), as_written_.end());
  advance();
  return both;
}

std::string sql_words::take_identifier() {
  const std::string_view written = as_written_;
  advance();
  if (written.empty() || is_of_word(written.front())) return std::string(written);
  if (written.size() < 2 || !quotes_names(written.front())) return {};
  std::string name;
  for (std::size_t at = 1; at + 1 < written.size(); ++at) {
    name += written[at];
    if (written[at] == written.front()) ++at;  // it is doubled
  }
  return name;
}

bool sql_words::has(choice any) const {
  sql_words words = *this;
  while (!words.is_at_end() && !words.is(any)) words.advance();
  return !words.is_at_end();
}

bool sql_words::quotes_names(char sign) const {
  return sign == '`' || (sign == '"' && (mode_ & sql_text::ansi_quotes) != 0);
}

std::size_t sql_words::length_of_word() const {
  const char first = rest_.front();
  if (is_of_word(first))
    return static_cast<std::size_t>(std::ranges::find_if_not(rest_, is_of_word) - rest_.begin());
  if (first != '`' && first != '\'' && first != '"') return 1;
  const bool has_escapes = !quotes_names(first) && (mode_ & sql_text::no_backslash_escapes) == 0;
  for (std::size_t at = 1; at < rest_.size(); ++at) {
    const bool is_doubled_quote = rest_[at] == first && at + 1 < rest_.size() && rest_[at + 1] == first;
    if (is_doubled_quote || (has_escapes && rest_[at] == '\\'))
      ++at;
    else if (rest_[at] == first)
      return at + 1;
  }
  return rest_.size();
}

void sql_words::skip_through(std::string_view end) {
  const std::size_t at = rest_.find(end);
  rest_.remove_prefix(at == std::string_view::npos ? rest_.size() : at + end.size());
}

// The server runs what stands in a comment like /*!50700 … */, so only its marks are skipped.
bool sql_words::skip_space_or_comment() {
  const auto is_space = [](char one) { return static_cast<unsigned char>(one) <= ' '; };
  if (rest_.empty()) return false;
  if (is_space(rest_.front())) {
    rest_.remove_prefix(1);
  } else if (rest_.starts_with("/*!") || rest_.starts_with("/*M!")) {
    skip_through("!");
    rest_.remove_prefix(std::min(rest_.size(), rest_.find_first_not_of("0123456789")));
  } else if (rest_.starts_with("*/")) {
    rest_.remove_prefix(2);
  } else if (rest_.starts_with("/*")) {
    rest_.remove_prefix(2);
    skip_through("*/");
  } else if (rest_.starts_with('#') || (rest_.starts_with("--") && rest_.size() > 2 && is_space(rest_[2]))) {
    skip_through("\n");
  } else {
    return false;
  }
  return true;
}

}  // namespace hauberk::wsrep
