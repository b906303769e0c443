// Reads a statement as the server does: words in capitals, quoted texts, and single signs.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>

namespace hauberk::wsrep {

/// A statement, with what its session adds to its meaning.
struct sql_text {
  /// Flags of `sql_mode`.
  static constexpr std::uint64_t ansi_quotes = 1U << 2U, no_backslash_escapes = 1U << 20U,
                                 no_auto_create_user = 1U << 29U;

  std::string_view text;
  std::string_view database{};  ///< the default one; empty if there is none
  std::uint64_t mode = no_auto_create_user;

  /// Where that part of `text` begins.
  [[nodiscard]] std::size_t offset_of(std::string_view part) const {
    return static_cast<std::size_t>(part.data() - text.data());
  }
};

class sql_words {
 public:
  using choice = std::initializer_list<std::string_view>;

  /// At the first word.
  explicit sql_words(const sql_text& statement) : rest_(statement.text), mode_(statement.mode) { advance(); }
  /// At the first word behind any `SET STATEMENT … FOR`.
  [[nodiscard]] static sql_words behind_settings(const sql_text& statement);

  void advance();
  [[nodiscard]] bool is_at_end() const { return word_.empty() || word_ == ";"; }
  [[nodiscard]] bool is(choice any) const;
  [[nodiscard]] bool is_number() const { return !word_.empty() && word_[0] >= '0' && word_[0] <= '9'; }
  /// Within the statement's text.
  [[nodiscard]] std::string_view as_written() const { return as_written_; }
  /// How many brackets are open before this word.
  [[nodiscard]] int depth() const { return depth_; }

  /// Passes the word if it is one of these.
  bool take(choice any);
  /// Passes all up to one of these words outside of brackets. False if there is none.
  bool seek(choice any);
  /// The same, and passes that word.
  bool take_through(choice any) { return seek(any) && take(any); }
  /// Passes a name, perhaps behind that of its database, and returns it as it is written.
  std::string_view take_name();
  /// Passes a word, and returns it without its quotes. Empty if it is a text or a sign.
  std::string take_identifier();

  /// One of these words is here or follows, at any depth.
  [[nodiscard]] bool has(choice any) const;
  /// A comma follows outside of brackets.
  [[nodiscard]] bool has_list() const { return sql_words(*this).seek({","}); }

 private:
  [[nodiscard]] bool quotes_names(char sign) const;
  [[nodiscard]] std::size_t length_of_word() const;
  void skip_through(std::string_view end);
  bool skip_space_or_comment();

  std::string_view rest_, as_written_;
  std::uint64_t mode_;
  std::string word_;
  int depth_ = 0;
};

/// Other letters depend on the session's character set.
[[nodiscard]] bool is_ascii(std::string_view text);

}  // namespace hauberk::wsrep
