// The way from the fields of a parsed frame to the members of structs (fields.hpp). It checks each against
// its bound, and keeps the first thing that is wrong with them.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <utility>

#include "base/format.hpp"
#include "wire/bounds.hpp"
#include "wire/fields.hpp"

namespace hauberk::wire {

class taker {
 public:
  static constexpr bool is_taking = true;

  std::string problem;

  bool fail(std::string words) {
    if (problem.empty()) problem = std::move(words);
    return false;
  }
  /// True when `got` is at most `most`.
  bool check(const char* what, std::uint64_t got, std::uint64_t most) {
    return got <= most || fail(fmt::format("{} is at most {}, got {}", what, most, got));
  }
  bool check_list(const char* what, int got, std::size_t most) {
    return check(what, static_cast<std::uint64_t>(got), most);
  }
  /// True when `count` numbers from `first` on fit in 64 bits.
  bool check_range(const char* what, std::uint64_t first, std::uint64_t count) {
    return count <= UINT64_MAX - first ||
           fail(fmt::format("{} from {} on do not fit in 64 bits, got {} of them", what, first, count));
  }

  /// Whether a part that may be left out is there. Ask before taking its address, which adds it to the frame.
  static bool has(bool /*in_struct*/, bool in_frame) { return in_frame; }
  /// The same for an optional member: its value, or null.
  template <typename Value>
  static Value* optional(std::optional<Value>& what, bool in_frame) {
    return in_frame ? &what.emplace() : nullptr;
  }

  template <typename Message, typename Number>
  static void number(Number& what, Message* in, getter<Message, Number> get, setter<Message, Number>) {
    what = (in->*get)();
  }
  /// A byte or an enum, which has 32 bits in the frame.
  template <typename Small>
  void small(Small& what, auto* in, auto get, auto, const bound& limit) {
    if (check(limit.what, (in->*get)(), limit.most)) what = static_cast<Small>((in->*get)());
  }
  static void date(std::int64_t& what, auto* in, auto get, auto, std::int64_t last = last_second) {
    what = std::clamp<std::int64_t>((in->*get)(), 0, last);
  }

  static void copy(auto& what, const auto* in) { what = *in; }
  /// A nil id is left out.
  void id(uuid& what, const std::string* in) {
    if (in->size() == what.bytes.size()) {
      std::copy(in->begin(), in->end(), what.bytes.begin());
    } else if (!in->empty()) {
      fail(fmt::format("an id has 16 bytes or none, got {}", in->size()));
    }
  }
  void text(std::string& what, const std::string* in, const bound& limit) {
    if (check(limit.what, in->size(), limit.most)) what = *in;
  }
  /// A name that OpenSSL has for something: it goes to logs and terminals as it is.
  void word(std::string& what, const std::string* in, const char* name) {
    if (std::ranges::any_of(*in, [](char c) { return c < '!' || c > '~'; }))
      fail(fmt::format("{} has only letters, digits and signs", name));
    text(what, in, {name, word_bytes_max});
  }
  void sha256(std::string& what, const std::string* in, const char* name) {
    if (in->size() == limits::sha256_bytes) {
      what = *in;
    } else {
      fail(fmt::format("{} has 32 bytes, got {}", name, in->size()));
    }
  }
  /// A SHA-256 or nothing: hexadecimal digits in memory, bytes on the wire.
  void digest(std::string& hex, const std::string* in) {
    if (in->empty() || in->size() == limits::sha256_bytes) {
      hex = base::hex(std::as_bytes(std::span(*in)));
    } else {
      fail(fmt::format("a digest has 32 bytes or none, got {}", in->size()));
    }
  }

  void list(auto& what, auto* in, const bound& limit, const auto& convert_one) {
    if (!check_list(limit.what, in->size(), limit.most)) return;
    what.reserve(static_cast<std::size_t>(in->size()));
    for (auto& field : *in) convert_one(what.emplace_back(), &field);
  }
  /// Of structs that have a `convert`.
  void list(auto& what, auto* in, const bound& limit) {
    list(what, in, limit, [this](auto& one, auto* field) { convert(*this, one, field); });
  }
};

}  // namespace hauberk::wire
