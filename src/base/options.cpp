#include "base/options.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <limits>
#include <numeric>

#include "base/characters.hpp"
#include "base/format.hpp"

namespace hauberk::base::options {
namespace {

/// A decimal number with a fraction in exact nanoseconds: `digits[.digits]`, times `unit`. Consumes it.
std::optional<duration> take_quantity(std::string_view& text, duration unit) {
  constexpr auto most = std::numeric_limits<duration::rep>::max();
  duration::rep total = 0, scale = unit.count();
  std::size_t at = 0;
  for (; at < text.size() && is_digit(text[at]); ++at) {
    const duration::rep digit = text[at] - '0';
    if (total > (most - digit) / 10) return std::nullopt;
    total = total * 10 + digit;
  }
  if (at == 0 || total > most / scale) return std::nullopt;
  total *= scale;
  if (at < text.size() && (text[at] == '.' || text[at] == ',')) {
    const std::size_t first = ++at;
    for (; at < text.size() && is_digit(text[at]); ++at) {
      scale /= 10;  // what is finer than a nanosecond is dropped
      const duration::rep part = scale * (text[at] - '0');
      if (total > most - part) return std::nullopt;
      total += part;
    }
    if (at == first) return std::nullopt;
  }
  text.remove_prefix(at);
  return duration(total);
}

struct unit {
  std::string_view name;
  duration length;
};

using namespace std::chrono_literals;

/// Reads `quantity unit` for units in the given order, each at most once.
std::optional<duration> take_parts(std::string_view& text, std::initializer_list<unit> units) {
  duration total{0};
  for (const unit& one : units) {
    const std::size_t digits = std::min(text.find_first_not_of("0123456789.,"), text.size());
    if (digits == 0 || text.substr(digits, 1) != one.name) continue;
    const auto part = take_quantity(text, one.length);
    if (!part || !text.starts_with(one.name) || *part > duration::max() - total) return std::nullopt;
    total += *part;
    text.remove_prefix(1);
  }
  return total;
}

std::optional<duration> parse_iso_duration(std::string_view text) {
  text.remove_prefix(1);  // the P
  if (text.empty()) return std::nullopt;
  const auto days = take_parts(text, {{"w", 168h}, {"d", 24h}});
  if (!days) return std::nullopt;
  if (text.empty()) return days;
  const bool has_mark = text.front() == 't';
  if (has_mark) text.remove_prefix(1);
  if (text.empty()) return std::nullopt;
  // Without the T, M is a month.
  const auto rest = has_mark ? take_parts(text, {{"h", 1h}, {"m", 1min}, {"s", 1s}})
                             : take_parts(text, {{"h", 1h}, {"s", 1s}});
  if (!rest || !text.empty() || *rest > duration::max() - *days) return std::nullopt;
  return *days + *rest;
}

std::optional<std::string> percent_decoded(std::string_view text) {
  std::string plain;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] != '%') {
      plain += text[i];
      continue;
    }
    if (i + 2 >= text.size()) return std::nullopt;
    unsigned char code = 0;
    const char* const end = text.data() + i + 3;
    if (std::from_chars(end - 2, end, code, 16).ptr != end || is_control(static_cast<char>(code)))
      return std::nullopt;
    plain += static_cast<char>(code);
    i += 2;
  }
  return plain;
}

}  // namespace

std::string text_of(duration span) {
  constexpr duration::rep whole = 1000000000;
  std::string text = "PT" + std::to_string(span.count() / whole);
  if (const duration::rep part = span.count() % whole; part != 0) {
    const std::string digits = std::to_string(whole + part);  // a 1, and all nine of them
    text += '.' + digits.substr(1, digits.find_last_not_of('0'));
  }
  return text + 'S';
}

std::string lower(std::string_view text) {
  std::string small(text);
  for (char& c : small)
    if (c >= 'A' && c <= 'Z') c = static_cast<char>(c - 'A' + 'a');
  return small;
}

std::optional<cluster_url> parse_cluster_url(std::string_view text) {
  constexpr std::string_view scheme = "gcomm://";
  if (!lower(text.substr(0, scheme.size())).starts_with(scheme)) return std::nullopt;
  text.remove_prefix(scheme.size());
  cluster_url url;
  const std::size_t question = std::min(text.find('?'), text.size());
  url.hosts = trim(text.substr(0, question));
  text.remove_prefix(std::min(question + 1, text.size()));
  for (const std::string_view pair : split(text, '&')) {
    if (pair.empty()) continue;
    const std::size_t equals = pair.find('=');
    if (equals == std::string_view::npos || equals == 0) return std::nullopt;
    auto key = percent_decoded(pair.substr(0, equals)), value = percent_decoded(pair.substr(equals + 1));
    if (!key || !value || !std::all_of(key->begin(), key->end(), is_key_character)) return std::nullopt;
    url.options.push_back({std::move(*key), std::string(trim(*value)), 1});
  }
  return url;
}

std::optional<duration> parse_duration(std::string_view text) {
  const std::string small = lower(trim(text));
  std::string_view rest = small;
  if (rest.starts_with('p')) return parse_iso_duration(rest);
  const std::size_t digits = std::min(rest.find_first_not_of("0123456789.,"), rest.size());
  const std::string_view name = trim(rest.substr(digits));
  for (const unit& one : {unit{"", 1s}, unit{"ns", 1ns}, unit{"us", 1us}, unit{"ms", 1ms}, unit{"s", 1s},
                          unit{"m", 1min}, unit{"h", 1h}, unit{"d", 24h}}) {
    if (one.name != name) continue;
    std::string_view quantity = rest.substr(0, digits);
    const auto length = take_quantity(quantity, one.length);
    return quantity.empty() ? length : std::nullopt;
  }
  return std::nullopt;
}

std::optional<std::uint64_t> parse_number(std::string_view text) {
  std::uint64_t number = 0;
  const char* const end = text.data() + text.size();
  const auto [stopped, failed] = std::from_chars(text.data(), end, number);
  if (failed != std::errc{} || stopped != end) return std::nullopt;
  return number;
}

std::optional<std::uint64_t> parse_size(std::string_view text) {
  if (text.empty()) return std::nullopt;
  const std::size_t power = std::string_view("kmgt").find(lower(text).back());
  if (power == std::string_view::npos) return parse_number(text);
  const std::size_t shift = 10 * (power + 1);
  const auto number = parse_number(text.substr(0, text.size() - 1));
  if (!number || *number > (std::numeric_limits<std::uint64_t>::max() >> shift)) return std::nullopt;
  return *number << shift;
}

std::optional<bool> parse_boolean(std::string_view text) {
  const std::string small = lower(text);
  for (const char* yes : {"yes", "true", "on", "1"})
    if (small == yes) return true;
  for (const char* no : {"no", "false", "off", "0"})
    if (small == no) return false;
  return std::nullopt;
}

std::optional<address> parse_address(std::string_view text) {
  address made;
  text = trim(text);
  if (const std::size_t scheme = text.find("://"); scheme != std::string_view::npos) {
    made.scheme = lower(text.substr(0, scheme));
    if (made.scheme != "ssl" && made.scheme != "tcp") return std::nullopt;
    text.remove_prefix(scheme + 3);
  }
  const bool bracketed = text.starts_with('[');
  std::string_view rest;
  if (bracketed) {
    const std::size_t close = text.find(']');
    if (close == std::string_view::npos || close == 1) return std::nullopt;
    made.host = text.substr(1, close - 1);
    rest = text.substr(close + 1);
    if (!rest.empty() && rest.front() != ':') return std::nullopt;
    if (made.host.find(':') == std::string::npos) return std::nullopt;
  } else {
    const std::size_t colon = std::min(text.find(':'), text.size());
    made.host = text.substr(0, colon);
    rest = text.substr(colon);
  }
  for (const char c : made.host) {
    // A zone (fe80::1%eth0) may only stand in brackets.
    const bool also = bracketed ? c == ':' || c == '%' : c == '*' && made.host.size() == 1;
    if (!is_key_character(c) && !also) return std::nullopt;
  }
  if (rest.empty()) return made.host.empty() ? std::nullopt : std::optional(made);
  const auto port = parse_number(rest.substr(1));
  if (!port || *port > 65535) return std::nullopt;
  made.port = static_cast<std::uint16_t>(*port);
  return made;
}

std::string join_address(std::string_view host, std::uint16_t port) {
  std::string text(host);
  if (text.find(':') != std::string::npos) text = '[' + text + ']';
  return text + ':' + std::to_string(port);
}

std::vector<std::string> split_list(std::string_view text) {
  std::vector<std::string> parts;
  for (const std::string_view part : split(text, ','))
    if (!trim(part).empty()) parts.emplace_back(trim(part));
  return parts;
}

std::size_t distance(std::string_view a, std::string_view b, std::size_t most) {
  a = a.substr(0, distance_max);
  b = b.substr(0, distance_max);
  if (std::max(a.size(), b.size()) - std::min(a.size(), b.size()) > most) return most + 1;
  std::array<std::array<std::size_t, distance_max + 1>, 3> rows{};  // the newest, and the two before it
  std::iota(rows[0].begin(), rows[0].end(), std::size_t{0});
  for (std::size_t i = 1; i <= a.size(); ++i) {
    auto &now = rows[i % 3], &before = rows[(i + 2) % 3], &earlier = rows[(i + 1) % 3];
    std::size_t least = now[0] = i;
    for (std::size_t j = 1; j <= b.size(); ++j) {
      now[j] = std::min({before[j] + 1, now[j - 1] + 1, before[j - 1] + (a[i - 1] == b[j - 1] ? 0 : 1)});
      if (i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1])
        now[j] = std::min(now[j], earlier[j - 2] + 1);
      least = std::min(least, now[j]);
    }
    if (least > most + 1) return most + 1;  // one more: a swap reaches back two rows, for 1
  }
  return std::min(rows[a.size() % 3][b.size()], most + 1);
}

}  // namespace hauberk::base::options
