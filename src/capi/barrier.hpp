// What stands between C and the C++ face: no exception gets through, and every end becomes a code and a
// sentence in the caller's own memory. Nothing is kept for a "last error", so that neither a thread that ends
// nor one that a runtime exchanges can lose or mix them up.
#pragma once

#include <cstddef>
#include <cstdint>
#include <exception>
#include <new>
#include <span>
#include <string>
#include <string_view>
#include <system_error>
#include <type_traits>
#include <utility>

#include "hauberk/hauberk.h"
#include "hauberk/result.hpp"

namespace hauberk::capi {

/// A mistake of the caller, or another failure with its code, thrown to the barrier.
struct misuse {
  std::string words;
  int code = HAUBERK_MISUSE;
};

[[nodiscard]] int code_of(const std::error_code& from) noexcept;
/// Writes both, as much of `words` as there is room for, and returns `code`.
int report(hauberk_error* into, int code, std::string_view words) noexcept;

inline int report(hauberk_error* into, const error& why) noexcept {
  return report(into, code_of(why.code), why.text);
}
inline int report(hauberk_error* into, const result<void>& end) noexcept {
  return end ? report(into, HAUBERK_OK, {}) : report(into, end.error());
}
/// The value goes to `to`, if the caller wants it.
template <typename Value, typename Place>
int report(hauberk_error* into, const result<Value>& end, Place* to) noexcept {
  if (!end) return report(into, end.error());
  if (to != nullptr) *to = *end;
  return report(into, HAUBERK_OK, {});
}

/// Runs `call`, and reports its end. It returns a `result<void>`, or nothing, or a code that it has reported.
template <typename Call>
int guarded(hauberk_error* into, Call call) noexcept {
  try {
    if constexpr (std::is_void_v<decltype(call())>) {
      call();
      return report(into, HAUBERK_OK, {});
    } else if constexpr (std::is_same_v<decltype(call()), result<void>>) {
      return report(into, call());
    } else {
      return call();
    }
  } catch (const misuse& mistake) {
    return report(into, mistake.code, mistake.words);
  } catch (const std::bad_alloc&) {
    return report(into, HAUBERK_INTERNAL, "out of memory");
  } catch (const std::exception& what) {
    return report(into, HAUBERK_INTERNAL, what.what());
  } catch (...) {
    return report(into, HAUBERK_INTERNAL, "an exception without words");
  }
}

/// The value; an error is thrown to the barrier.
template <typename Value>
Value must(result<Value> end) {
  if (!end) throw misuse{end.error().text, code_of(end.error().code)};
  return std::move(*end);
}

/// Where a call writes to; zero until it has something.
template <typename Place>
Place& place(Place* to, const char* name) {
  if (to == nullptr) throw misuse{std::string(name) + " is NULL: say where to write it"};
  return *to = Place();
}

/// Memory of the caller's. No object is larger than PTRDIFF_MAX: such a size is a number gone wrong.
template <typename Byte, typename Memory>
std::span<Byte> bytes_at(Memory* at, std::size_t size, const char* name) {
  if (at == nullptr && size != 0)
    throw misuse{std::string(name) + " is NULL, but its size is " + std::to_string(size)};
  if (size > PTRDIFF_MAX)
    throw misuse{"the size of " + std::string(name) + " is " + std::to_string(size) +
                 ", and nothing is so large: pass what there is"};
  return {static_cast<Byte*>(at), size};
}

/// A string that the caller has to give.
inline std::string_view text(const char* from, const char* name) {
  if (from == nullptr) throw misuse{std::string(name) + " is NULL: a string is expected"};
  return from;
}

}  // namespace hauberk::capi
