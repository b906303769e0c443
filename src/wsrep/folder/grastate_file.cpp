#include "wsrep/folder/grastate_file.hpp"

#include <algorithm>
#include <cctype>
#include <charconv>

#include "base/format.hpp"
#include "wsrep/os/files.hpp"

namespace hauberk::wsrep {
namespace {

constexpr const char* own_comment = "# written by Hauberk";
constexpr const char* last_comment = "# stopped last";
constexpr const char* consent_key = "safe_to_bootstrap";

std::string_view trimmed(std::string_view text) {
  constexpr const char* blanks = " \t\r";
  const std::size_t begin = text.find_first_not_of(blanks);
  return begin == text.npos ? "" : text.substr(begin, text.find_last_not_of(blanks) + 1 - begin);
}

// An editor may put a byte order mark first, and `echo >>` appends to a last line that has no end.
std::string repaired(std::string text) {
  constexpr std::string_view byte_order_mark = "\xef\xbb\xbf";
  if (text.starts_with(byte_order_mark)) text.erase(0, byte_order_mark.size());
  const std::size_t consent = text.rfind(consent_key);
  const bool is_appended = consent != text.npos && consent != 0 &&
                           std::isxdigit(static_cast<unsigned char>(text[consent - 1])) != 0;
  if (is_appended) text.insert(consent, "\n");
  return text;
}

}  // namespace

std::optional<position_t> parse_seqno(std::string_view text) {
  position_t seqno = 0;
  const auto [end, problem] = std::from_chars(text.data(), text.data() + text.size(), seqno);
  return problem == std::errc() && end == text.data() + text.size() ? std::optional(seqno) : std::nullopt;
}

std::multimap<std::string, std::string> grastate_file::lines() const {
  std::multimap<std::string, std::string> values;
  const std::string text = repaired(os::read_file(path_).value_or(""));
  for (const std::string_view line : base::split(text, '\n')) {
    const std::size_t colon = line.find(':');
    values.emplace(trimmed(line.substr(0, colon)), colon == line.npos ? "" : trimmed(line.substr(colon + 1)));
  }
  return values;
}

std::optional<grastate> grastate_file::load() const {
  if (os::is_missing(path_)) return std::nullopt;
  grastate state{.is_own = false};
  for (const auto& [key, value] : lines()) {
    if (key == "uuid") state.history = parse_uuid(value);
    if (key == "seqno") state.seqno = parse_seqno(value);
    if (key == consent_key) state.is_safe_to_bootstrap = value == "1";
    if (key == own_comment) state.is_own = true;
    if (key == last_comment) state.has_stopped_last = true;
  }
  return state;
}

bool grastate_file::has_overruled_consent() const {
  const auto is_consent = [](const auto& line) { return line.first == consent_key && line.second == "1"; };
  return std::ranges::any_of(lines(), is_consent) && !load().value_or(grastate()).is_safe_to_bootstrap;
}

// In place, since the text fits one sector.
bool grastate_file::save(const grastate& state) const {
  return os::write_file(
      path_,
      fmt::format("# GALERA saved state\nversion: 2.1\nuuid:    {}\nseqno:   {}\n{}: {:d}\n{}\n{}",
                  to_string(state.history.value_or(uuid())),
                  state.seqno ? std::to_string(*state.seqno) : "-1", consent_key, state.is_safe_to_bootstrap,
                  own_comment, state.has_stopped_last ? last_comment + std::string("\n") : ""));
}

}  // namespace hauberk::wsrep
