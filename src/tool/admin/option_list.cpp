// `hauberk options`: what can be set, out of the table that the options are read by.
#include <algorithm>
#include <iostream>

#include "api/options/option_change.hpp"
#include "api/options/option_table.hpp"
#include "base/format.hpp"
#include "tool/commands.hpp"
#include "tool/exit_codes.hpp"
#include "tool/json_line.hpp"
#include "tool/log.hpp"

namespace hauberk::tool {
namespace {

constexpr const char* option_row = "{:<25}  {:<13}  {:<13}  {}\n";

std::string_view first_sentence(std::string_view text) {
  const std::size_t stop = text.find(". ");
  return stop == text.npos ? text : text.substr(0, stop + 1);
}

std::string line_of(const options::row& one, const options_request& what) {
  const std::string_view scope = options::scope_of(one.change);
  if (what.json)
    return json_line({{"key", one.key},
                      {"default", one.fallback},
                      {"allowed", one.allowed},
                      {"changes", scope},
                      {"meaning", one.meaning}});
  const std::string_view meaning =
      what.keys.empty() ? first_sentence(one.meaning) : std::string_view(one.meaning);
  std::string text =
      fmt::format(option_row, one.key, one.fallback.empty() ? "-" : one.fallback, scope, meaning);
  if (!what.keys.empty() && !one.allowed.empty()) text += "  allowed: " + std::string(one.allowed) + '\n';
  return text;
}

}  // namespace

int run_options(const options_request& what) {
  for (const std::string& key : what.keys)
    if (const auto row = options::known(key); !row) return logger("info").said(bad_usage, row.error().text);
  if (!what.json) std::cout << fmt::format(option_row, "KEY", "DEFAULT", "CHANGES", "MEANING");
  for (const options::row& one : options::rows()) {
    const auto is_it = [&](const std::string& key) { return options::find(key) == &one; };
    if (what.keys.empty() || std::ranges::any_of(what.keys, is_it)) std::cout << line_of(one, what);
  }
  return done;
}

}  // namespace hauberk::tool
