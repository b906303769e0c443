#include "wsrep/server/ddl_kind.hpp"

#include <algorithm>
#include <cctype>
#include <cstddef>
#include <initializer_list>
#include <string>
#include <utility>

namespace hauberk::wsrep {
namespace {

/// Reads a statement from its beginning: words in capitals, quoted texts, and single signs.
class sql_words {
 public:
  explicit sql_words(std::string_view statement) : rest_(statement) { advance(); }

  [[nodiscard]] bool is_at_end() const { return word_.empty() || word_ == ";"; }
  [[nodiscard]] bool is(std::initializer_list<std::string_view> any) const {
    return std::ranges::find(any, word_) != any.end();
  }
  /// Passes the word if it is one of these.
  bool take(std::initializer_list<std::string_view> any) {
    const bool is_there = is(any);
    if (is_there) advance();
    return is_there;
  }
  /// A name, perhaps behind that of its database.
  void take_name() {
    advance();
    if (take({"."})) advance();
  }
  /// Passes a name, and returns it without its quotes. Empty if it is none, or has a sign that needs
  /// escaping.
  std::string take_identifier() {
    std::string_view name = as_written_;
    advance();
    if (name.empty() || is_of_word(name.front())) return std::string(name);
    const bool is_quoted = name.size() > 2 && name.front() != '\'' && name.back() == name.front();
    name = is_quoted ? name.substr(1, name.size() - 2) : "";
    return name.find_first_of("`\"\\") == std::string_view::npos ? std::string(name) : "";
  }
  /// Passes all up to that word outside of brackets, and the word. False if there is none.
  bool take_through(std::string_view wanted) {
    for (int depth = 0; !is_at_end(); advance()) {
      if (depth == 0 && take({wanted})) return true;
      if (is({"("})) ++depth;
      if (is({")"})) --depth;
    }
    return false;
  }

  void advance() {
    while (skip_space_or_comment()) {
    }
    const std::size_t length = rest_.empty() ? 0 : length_of_word();
    as_written_ = rest_.substr(0, length);
    word_ = as_written_.substr(0, keyword_bytes_max);
    for (char& one : word_)
      if (one >= 'a' && one <= 'z') one = static_cast<char>(one - 'a' + 'A');
    rest_.remove_prefix(length);
  }

 private:
  static constexpr std::size_t keyword_bytes_max = 16;

  static bool is_of_word(char one) {
    const bool is_letter = (one >= 'a' && one <= 'z') || (one >= 'A' && one <= 'Z');
    const bool is_beyond_ascii = static_cast<unsigned char>(one) >= 0x80U;
    return is_letter || is_beyond_ascii || (one >= '0' && one <= '9') || one == '_' || one == '$';
  }

  [[nodiscard]] std::size_t length_of_word() const {
    const char first = rest_.front();
    if (is_of_word(first))
      return static_cast<std::size_t>(std::ranges::find_if_not(rest_, is_of_word) - rest_.begin());
    if (first != '`' && first != '\'' && first != '"') return 1;
    for (std::size_t at = 1; at < rest_.size(); ++at) {
      const bool is_doubled_quote = rest_[at] == first && at + 1 < rest_.size() && rest_[at + 1] == first;
      const bool is_escape = rest_[at] == '\\' && first != '`';
      if (is_doubled_quote || is_escape)
        ++at;
      else if (rest_[at] == first)
        return at + 1;
    }
    return rest_.size();
  }

  void skip_through(std::string_view end) {
    const std::size_t at = rest_.find(end);
    rest_.remove_prefix(at == std::string_view::npos ? rest_.size() : at + end.size());
  }

  // The server runs what stands in a comment like /*!50700 … */, so only its marks are skipped.
  bool skip_space_or_comment() {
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
    } else if (rest_.starts_with('#') ||
               (rest_.starts_with("--") && rest_.size() > 2 && is_space(rest_[2]))) {
      skip_through("\n");
    } else {
      return false;
    }
    return true;
  }

  std::string_view rest_, as_written_;
  std::string word_;
};

/// Behind DROP in an ALTER TABLE.
void take_dropped_part(sql_words& words) {
  if (words.take({"PRIMARY"})) return void(words.take({"KEY"}));
  words.take({"FOREIGN"});
  words.take({"COLUMN", "INDEX", "KEY", "CONSTRAINT", "PARTITION"});
  words.take_name();
  words.take({"RESTRICT", "CASCADE"});
}

/// Behind ALTER TABLE. If one clause finds nothing to drop, the others are not carried out either.
bool is_single_drop(sql_words words) {
  if (words.take({"IF"})) words.take({"EXISTS"});
  words.take_name();
  if (words.take({"WAIT"})) words.advance();
  words.take({"NOWAIT"});
  int drops = 0;
  for (bool has_clause = true; has_clause; has_clause = words.take({","})) {
    if (words.take({"ALGORITHM", "LOCK"})) {
      words.take({"="});
      words.advance();
    } else if (words.take({"DROP"})) {
      take_dropped_part(words);
      ++drops;
    } else {
      return false;
    }
  }
  return drops == 1 && words.is_at_end();
}

bool has_list(sql_words words) { return words.take_through(","); }

/// Passes all before the name of the table. False for another kind of statement.
bool take_up_to_table(sql_words& words) {
  if (words.take({"ALTER"})) {
    while (words.take({"ONLINE", "IGNORE"})) {
    }
    return words.take({"TABLE"}) && (!words.take({"IF"}) || words.take({"EXISTS"}));
  }
  if (words.take({"CREATE", "DROP"})) {
    while (words.take({"OR", "REPLACE", "UNIQUE", "FULLTEXT", "SPATIAL", "VECTOR"})) {
    }
    return words.take({"INDEX"}) && words.take_through("ON");
  }
  return words.take({"OPTIMIZE"}) && words.take({"TABLE", "TABLES"}) && !has_list(words);
}

/// Other letters depend on the session's character set.
bool is_ascii_name(std::string_view name) {
  return !name.empty() && std::ranges::all_of(name, [](char one) { return one >= ' ' && one <= '~'; });
}

/// In any case, and also within a name or a text.
bool mentions(std::string_view statement, std::string_view capitals) {
  const auto is_same = [](char one, char capital) {
    return std::toupper(static_cast<unsigned char>(one)) == capital;
  };
  return std::search(statement.begin(), statement.end(), capitals.begin(), capitals.end(), is_same) !=
         statement.end();
}

}  // namespace

// Whether the server runs a comment depends on its version. IMPORT TABLESPACE leaves the definition as it is.
std::optional<table_statement> table_statement::of(std::string_view statement,
                                                   std::string_view default_database) {
  sql_words words(statement);
  if (!take_up_to_table(words)) return std::nullopt;
  if (mentions(statement, "/*!") || mentions(statement, "/*M!") || mentions(statement, "TABLESPACE"))
    return std::nullopt;
  table_statement made{std::string(default_database), words.take_identifier()};
  if (words.take({"."})) made.database = std::exchange(made.table, words.take_identifier());
  if (!is_ascii_name(made.database) || !is_ascii_name(made.table)) return std::nullopt;
  return made;
}

bool may_rebuild_table(std::string_view statement) {
  sql_words words(statement);
  if (words.take({"SET"})) words.take_through("FOR");
  return words.is({"OPTIMIZE"}) || take_up_to_table(words);
}

std::string_view far_reaching_clause(std::string_view statement) {
  for (sql_words words(statement); !words.is_at_end();) {
    if (words.is({"PARTITION", "PARTITIONING"})) return "PARTITION";
    if (words.is({"REFERENCES"})) return "REFERENCES";
    if (words.is({"NEXTVAL", "LASTVAL", "SETVAL"})) return "a sequence";
    if (words.take({"NEXT", "PREVIOUS"})) {
      if (words.is({"VALUE"})) return "a sequence";
    } else if (words.take({"RENAME"})) {
      if (!words.is({"COLUMN", "INDEX", "KEY"})) return "RENAME";
    } else if (words.take({"ENGINE"})) {
      words.take({"="});
      if (!words.is({"INNODB", "'INNODB'", "`INNODB`", "\"INNODB\""})) return "ENGINE";
    } else {
      words.advance();
    }
  }
  return {};
}

// A statement for several accounts, tables or views deals with one after the other, and so does DROP
// DATABASE. CREATE OR REPLACE drops first.
ddl_kind ddl_kind::of(std::string_view statement) {
  sql_words words(statement);
  if (words.take({"SET"})) {
    if (!words.take({"STATEMENT"})) return {.is_atomic = words.is({"PASSWORD", "DEFAULT"})};
    words.take_through("FOR");
  }
  if (words.is({"INSERT", "REPLACE", "UPDATE", "DELETE", "LOAD"})) return {.changes_rows = true};
  if (words.take({"ANALYZE", "OPTIMIZE", "FLUSH"})) return {.changes_nothing = true, .is_atomic = true};
  if (words.take({"DROP", "REVOKE", "UNINSTALL"}))
    return {.only_drops = true, .is_atomic = !words.is({"DATABASE", "SCHEMA"}) && !has_list(words)};
  if (words.take({"GRANT"})) return {.is_atomic = words.take_through("TO") && !has_list(words)};
  const bool alters = words.is({"ALTER"}), renames = words.is({"RENAME"});
  if (!words.take({"ALTER", "CREATE", "RENAME", "TRUNCATE"}) || words.is({"OR"})) return {};
  if (words.is({"USER", "ROLE"})) return {.is_atomic = !has_list(words)};
  if (renames) return {.is_atomic = true, .renames_one_table = !has_list(words)};
  while (words.take({"ONLINE", "IGNORE"})) {
  }
  return {.only_drops = alters && words.take({"TABLE"}) && is_single_drop(words), .is_atomic = true};
}

table_locks table_locks_of(std::string_view statement) {
  sql_words words(statement);
  if (!words.take({"LOCK"}) || !words.take({"TABLE", "TABLES"})) return table_locks::none;
  return words.take_through("READ") ? table_locks::some_to_read : table_locks::to_write;
}

}  // namespace hauberk::wsrep
