// No string of the library or the provider puts a word into a server's log that means nothing there.
#include "wsrep/server/server_words.hpp"

#include <gmock/gmock.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <regex>
#include <set>
#include <vector>

#include "replica/recovery/advice.hpp"

namespace hauberk::wsrep {
namespace {

struct source_string {
  std::string file, text;
};

/// Whether `code` ends with a field of an option's row that only `hauberk options` or the manual shows.
bool ends_with_description_field(std::string_view code) {
  code = code.substr(0, code.find_last_not_of(" \n") + 1);
  return code.ends_with(" .manual =");
}

/// The string literals of `code`, but for descriptions; those that follow one another are one.
std::vector<std::string> strings_of(std::string_view code) {
  std::vector<std::string> all;
  bool is_adjacent = false, is_description = false;
  for (std::size_t at = 0; at < code.size(); ++at) {
    const char first = code[at];
    const bool separates_digits = at > 0 && std::isalnum(static_cast<unsigned char>(code[at - 1])) != 0;
    if (code.substr(at).starts_with("//") || code.substr(at).starts_with("#include")) {
      at = std::min(code.find('\n', at), code.size());
    } else if (first == '"' || (first == '\'' && !separates_digits)) {
      if (!is_adjacent) is_description = ends_with_description_field(code.substr(0, at));
      std::string text;
      for (++at; at < code.size() && code[at] != first; ++at) text += code[code[at] == '\\' ? ++at : at];
      if (first == '"' && !is_description) (is_adjacent ? all.back() : all.emplace_back()) += text;
      is_adjacent = first == '"';
    } else if (first != ' ' && first != '\n') {
      is_adjacent = false;
    }
  }
  return all;
}

/// Of all code that a server runs.
const std::vector<source_string>& all_strings() {
  static const std::vector<source_string> all = [] {
    std::vector<source_string> found;
    for (const auto& entry : std::filesystem::recursive_directory_iterator(SOURCE_FOLDER)) {
      const std::string file = entry.path().lexically_relative(SOURCE_FOLDER).string();
      const bool is_elsewhere = file.starts_with("tool/") || file.starts_with("capi/") ||
                                file.starts_with("authority/") || file.starts_with("inspection/") ||
                                file.starts_with("machine/") || file.starts_with("bench/") ||
                                file == "api/metrics/metric_table.cpp" ||  // descriptions, never logged
                                file == "replica/recovery/advice.cpp" ||   // it has words for each reader
                                file == "base/mutants.hpp" ||  // tests/mutants adds it to its copy
                                file == "wsrep/server/server_words.cpp";
      if (is_elsewhere || !file.ends_with("pp")) continue;
      std::ifstream in(entry.path());
      for (std::string& text : strings_of(std::string(std::istreambuf_iterator<char>(in), {})))
        found.push_back({file, std::move(text)});
    }
    return found;
  }();
  return all;
}

/// Options that a server sets by other means, calls of a program, signals for `hauberk node`, and advice to
/// empty a folder. Empty if `text` has none.
std::string library_word_in(const std::string& text) {
  static const std::regex words(
      R"(node\.(name|address|state_dir|state_file)|group\.name|gmcast\.peers|\b[a-z_]{2,}::[a-z_]{2,})"
      R"(|wait_writable|\bHUP\b|USR[12]|hauberk node --bootstrap|[:,] (then )?join again|and reload\b)"
      R"(|\b(empty|wipe|clear) (its|the|this|that) [a-z. ]*(folder|dir)|(^|[^'])pc\.bootstrap(?! is refused|_expect))");
  std::smatch match;
  return std::regex_search(text, match, words) ? match.str() : "";
}

/// A key, or options for `config::parse`.
bool is_option_text(const std::string& text) { return text.find(' ') == std::string::npos; }

/// Beginnings of the strings that cannot reach a server's log, each with the reason.
constexpr auto never_logged = std::to_array<std::string_view>({
    "option group.name is missing",                        // a server has a default
    ": it names no peers. To begin a new group",           // not said to a server
    "node.state_dir is not set",                           // the provider sets it
    "option node.state_dir is missing",                    // likewise
    "option pc.arbitrator=yes is not allowed with",        // a server is no arbitrator
    ". A service that began with an empty state",          // not said to a server
    "host::card has more than",                            // the provider's is shorter
    " was copied, but host::take_state returned another",  // the provider returns an error instead
    ": wait_writable, then try again",                     // the provider waits
});

TEST(ServerWords, no_string_keeps_a_word_of_the_library) {
  ASSERT_GT(all_strings().size(), 2000U);
  std::set<std::string_view> exceptions_used;
  for (const auto& [file, text] : all_strings()) {
    const std::string word = is_option_text(text) ? "" : library_word_in(in_server_words(text));
    if (word.empty()) continue;
    const auto known =
        std::ranges::find_if(never_logged, [&, &all = text](auto one) { return all.starts_with(one); });
    if (known != never_logged.end())
      exceptions_used.insert(*known);
    else
      ADD_FAILURE()
          << "src/" << file << ": '" << word << "' in \"" << text
          << "\": add the passage to src/wsrep/server/server_words.cpp, with a step that works at a server";
  }
  EXPECT_THAT(exceptions_used, testing::UnorderedElementsAreArray(never_logged));
}

TEST(ServerWords, each_passage_is_in_the_library_and_is_more_than_a_name) {
  for (const passage& one : passages()) {
    EXPECT_TRUE(std::ranges::any_of(
        all_strings(),
        [&](const source_string& each) { return each.text.find(one.of_library) != std::string::npos; }))
        << "the library no longer says: " << one.of_library;
    EXPECT_GE(std::ranges::count(one.of_library, ' '), 2) << one.of_library;
    std::string expected(one.of_server);
    if (expected.find("SET GLOBAL wsrep_provider_options") != std::string::npos)
      expected +=
          " (after error 1210, set each option as its own variable, such as wsrep_provider_pc_bootstrap)";
    EXPECT_EQ(in_server_words(one.of_library), expected) << "another passage hides it";
  }
}

TEST(ServerWords, advice_for_a_server_has_no_word_of_the_library) {
  using replica::advice;
  for (int step = 0; step <= static_cast<int>(advice::forget_all); ++step)
    EXPECT_EQ(library_word_in(replica::words_for(static_cast<advice>(step), replica::reader::mariadb)), "")
        << step;
  EXPECT_EQ(library_word_in(replica::bootstrap_is_refused(replica::reader::mariadb)), "");
}

TEST(ServerWords, advice_to_set_options_also_works_where_each_is_a_variable) {
  EXPECT_THAT(in_server_words(replica::words_for(replica::advice::force_running, replica::reader::mariadb)),
              testing::HasSubstr("wsrep_provider_pc_bootstrap"));
}

TEST(ServerWords, the_check_finds_new_lines) {
  const auto found =
      strings_of("log(\"set node.\"\n  \"name\" + a + \"x\"); // \"group.name\"\n f('\"', 1'000);");
  EXPECT_THAT(found, testing::ElementsAre("set node.name", "x"));
  EXPECT_THAT(strings_of(R"({.key = "k", .manual = "a" "b", .allowed = "c"})"),
              testing::ElementsAre("k", "c"));
  for (const char* line : {"set node.name", "call group::leave", "send it a HUP", "use pc.bootstrap=force",
                           "stop it and empty its data folder"})
    EXPECT_NE(library_word_in(in_server_words(line)), "") << line;
  EXPECT_EQ(library_word_in("SET GLOBAL wsrep_provider_options='pc.bootstrap=yes' at [fe80::1]"), "");
}

TEST(ServerWords, names_and_texts_of_users_stay) {
  EXPECT_EQ(
      in_server_words("the name node.name belongs to a live member of the group (group.name:4567): give "
                      "this node another node.name, or stop that one first"),
      "the name node.name belongs to a live member of the group (group.name:4567): give this server "
      "another wsrep_node_name, or stop that one first");
  const std::string evicted =
      "db2 is evicted: HUP failed; check node.state_dir=/srv/pc.bootstrap and gmcast.peers";
  EXPECT_EQ(in_server_words(evicted), evicted);
}

}  // namespace
}  // namespace hauberk::wsrep
