// What the files with the calls have in common.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <utility>

#include "capi/barrier.hpp"
#include "capi/ledger.hpp"
#include "hauberk/service.hpp"

namespace hauberk::capi {

inline std::span<const std::byte> bytes(const void* data, std::size_t size) {
  if (data == nullptr && size != 0)
    throw misuse{"the payload is NULL, but its size is " + std::to_string(size)};
  return {static_cast<const std::byte*>(data), size};
}

/// Milliseconds; a negative number is HAUBERK_FOREVER. At most a year, so that no clock overflows.
inline std::chrono::milliseconds patience(std::int64_t timeout) {
  constexpr std::chrono::milliseconds year = std::chrono::hours(24 * 365);
  return timeout < 0 || timeout > year.count() ? year : std::chrono::milliseconds(timeout);
}

inline config config_of(const char* options) { return must(config::parse(text(options, "options"))); }

/// Copies `from`. Throws `misuse` if a function is missing.
[[nodiscard]] std::unique_ptr<state_machine> state_of(const hauberk_state_machine* from);

/// A function that the caller has to give.
template <typename Function>
void expect_function(Function* given, const char* name) {
  if (given == nullptr) throw misuse{std::string(name) + " is NULL: a function is expected"};
}

/// Gives the end of a call to `then`, which the caller has to give.
inline auto completion_of(void (*then)(void*, const hauberk_error*), void* context) {
  expect_function(then, "then");
  return [then, context](const result<void>& end) {
    hauberk_error why{};
    report(&why, end);
    then(context, &why);
  };
}
/// The same with a number. That is 0 after an error.
inline auto completion_of(void (*then)(void*, std::uint64_t, const hauberk_error*), void* context) {
  expect_function(then, "then");
  return [then, context](const result<std::uint64_t>& end) {
    hauberk_error why{};
    std::uint64_t number = 0;
    report(&why, end, &number);
    then(context, number, &why);
  };
}

/// `ask(group)` for a call that only succeeds or fails.
template <typename Ask>
int on_group(const hauberk_group* group, hauberk_error* error, Ask ask) noexcept {
  return guarded(error, [&] { return ask(*ledger::here().find(group)); });
}

/// The same for one that also gives a number at `to`, if the caller wants it. That is 0 after an error.
template <typename Ask>
int on_group(const hauberk_group* group, std::uint64_t* to, hauberk_error* error, Ask ask) noexcept {
  if (to != nullptr) *to = 0;
  return guarded(error, [&] { return report(error, ask(*ledger::here().find(group)), to); });
}

/// For a call that has to give `ask()` to the caller, at its argument `name`. That is 0 after an error.
template <typename Place, typename Ask>
int give(Place* to, const char* name, hauberk_error* error, Ask ask) noexcept {
  return guarded(error, [&] {
    Place& cleared = place(to, name);
    cleared = ask();
  });
}

/// A result that the caller has to free.
template <typename Told, typename From>
auto lend(From from) {
  const auto made = std::make_shared<const Told>(std::move(from));
  return ledger::here().lend(made->face(), made);
}
inline const char* lend(std::string words) {
  const auto made = std::make_shared<const std::string>(std::move(words));
  return ledger::here().lend(made->c_str(), made);
}

/// `give` for a text.
template <typename Ask>
int lend_text(const char** to, const char* name, hauberk_error* error, Ask ask) noexcept {
  return give(to, name, error, [&] { return lend(ask()); });
}

}  // namespace hauberk::capi
