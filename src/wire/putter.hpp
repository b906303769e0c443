// The way from the members of structs to the fields of frames (fields.hpp).
#pragma once

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <optional>
#include <string>

#include "base/assert.hpp"
#include "wire/bounds.hpp"
#include "wire/fields.hpp"

namespace hauberk::wire {

/// `taker` explains the functions.
class putter {
 public:
  static constexpr bool is_taking = false;

  static bool has(bool in_struct, bool /*in_frame*/) { return in_struct; }
  template <typename Value>
  static const Value* optional(const std::optional<Value>& what, bool /*in_frame*/) {
    return what ? &*what : nullptr;
  }

  template <typename Message, typename Number>
  static void number(Number what, Message* in, getter<Message, Number>, setter<Message, Number> set) {
    (in->*set)(what);
  }
  static void small(auto what, auto* in, auto, auto set, const bound&) {
    (in->*set)(static_cast<std::uint32_t>(what));
  }
  static void date(std::int64_t what, auto* in, auto, auto set, std::int64_t /*last*/ = last_second) {
    (in->*set)(what);
  }

  static void copy(const auto& what, auto* in) { *in = what; }
  static void id(const uuid& what, std::string* in) {
    in->assign(reinterpret_cast<const char*>(what.bytes.data()), what.is_nil() ? 0 : what.bytes.size());
  }
  static void text(const std::string& what, std::string* in, const bound& limit) {
    in->assign(what, 0, size_to_send(what.size(), limit));
  }
  static void word(const std::string& what, std::string* in, const char*) {
    in->assign(what, 0, word_bytes_max);
  }
  static void sha256(const std::string& what, std::string* in, const char*) { *in = what; }
  static void digest(const std::string& hex, std::string* in) {
    in->clear();
    if (hex.size() != 2 * limits::sha256_bytes) return;
    for (const char* at = hex.data(); at != hex.data() + hex.size(); at += 2) {
      std::uint8_t byte = 0;
      const auto [end, problem] = std::from_chars(at, at + 2, byte, 16);
      if (problem != std::errc() || end != at + 2) return in->clear();
      *in += static_cast<char>(byte);
    }
  }

  static void list(const auto& what, auto* in, const bound& limit, const auto& convert_one) {
    const std::size_t count = size_to_send(what.size(), limit);
    for (std::size_t i = 0; i < count; ++i) convert_one(what[i], in->Add());
  }
  void list(const auto& what, auto* in, const bound& limit) {
    list(what, in, limit, [this](const auto& one, auto* field) { convert(*this, one, field); });
  }

 private:
  static std::size_t size_to_send(std::size_t size, const bound& limit) {
    HAUBERK_ASSERT(size <= limit.most || limit.beyond != excess::aborts, limit.what);
    return limit.beyond == excess::is_cut ? std::min(size, limit.most) : size;
  }
};

}  // namespace hauberk::wire
