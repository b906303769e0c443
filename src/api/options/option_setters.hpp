// The kinds of values that an option can have, as functions that make setters: how to read the text, which
// range is allowed, and where the value goes.
#pragma once

#include <cstdint>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

#include "api/options/option_table.hpp"
#include "base/options.hpp"

namespace hauberk::options {

constexpr std::uint64_t size_max = std::uint64_t{1} << 50U;

// The sections of the table, in its order.
[[nodiscard]] section identity_options();
[[nodiscard]] section membership_options();
[[nodiscard]] section timeout_options();
[[nodiscard]] section flow_options();
[[nodiscard]] section history_options();
[[nodiscard]] section tls_options();
[[nodiscard]] section service_options();
[[nodiscard]] section unsupported_options();

inline verdict good() { return {}; }
inline verdict not_allowed() { return {verdict::kind::not_allowed}; }
inline verdict refused(std::string words) { return {verdict::kind::refused, std::move(words)}; }
inline verdict no_effect(std::string words = {}) { return {verdict::kind::no_effect, std::move(words)}; }
/// It asks for what is not offered. The start warns and keeps the default; a running node refuses it.
inline verdict withheld(std::string words) { return {verdict::kind::withheld, std::move(words)}; }
/// Taken as it is, with a warning; nothing to say = good.
inline verdict doubtful(std::string words) {
  return {words.empty() ? verdict::kind::good : verdict::kind::doubtful, std::move(words)};
}

/// `parse` reads the text, and `where(draft)` points to the variable that the option sets.
template <typename Parse, typename Value, typename Where>
setter range_at(Parse parse, Value least, Value most, Where where) {
  return [=](draft& to, const std::string& text) {
    using variable = std::remove_reference_t<decltype(*where(to))>;
    const auto read = parse(text);
    if (!read || *read < least || *read > most) return not_allowed();
    *where(to) = static_cast<variable>(*read);  // the range of every row fits its variable
    return good();
  };
}

template <typename Where>
setter duration_at(base::duration least, base::duration most, Where where) {
  return range_at(base::options::parse_duration, least, most, where);
}

template <typename Where>
setter size_at(std::uint64_t least, std::uint64_t most, Where where) {
  return range_at(base::options::parse_size, least, most, where);
}

template <typename Where>
setter number_at(std::uint64_t least, std::uint64_t most, Where where) {
  return range_at(base::options::parse_number, least, most, where);
}

template <typename Where>
setter boolean_at(Where where) {
  return range_at(base::options::parse_boolean, false, true, where);
}

/// Of a list of names: what nobody can be called, in words; empty when all are good.
[[nodiscard]] std::string doubts_about(const std::vector<std::string>& names);

template <typename Where>
setter text_at(Where where) {
  return [=](draft& to, const std::string& text) {
    *where(to) = text;
    return good();
  };
}

/// Nothing to check.
inline setter ignored(std::string why) {
  return [=](draft&, const std::string&) { return no_effect(why); };
}

}  // namespace hauberk::options
