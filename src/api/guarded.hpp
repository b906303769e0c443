// No exception crosses the public face.
#pragma once

#include <exception>
#include <memory>
#include <new>

#include "hauberk/error.hpp"

namespace hauberk {

/// Runs `call`; what the standard library throws becomes an error.
template <typename Call>
auto guarded(Call call) -> decltype(call()) {
  try {
    return call();
  } catch (const std::bad_alloc&) {
    return error(errc::internal, "out of memory");
  } catch (const std::exception& what) {
    return error(errc::internal, what.what());
  }
}

/// Whether a handle takes calls: what it holds may belong to a process that this one was forked from, or the
/// process ends.
template <typename Inside>
bool is_usable(const std::unique_ptr<Inside>& of) noexcept {
  return of != nullptr && of->is_here();
}
template <typename Inside>
error closed_handle(const std::unique_ptr<Inside>& of) {
  return {errc::closed,
          of == nullptr
              ? "this handle is empty: it was moved from"
              : "this process was forked and the handle belongs to its parent, or this process is ending: "
                "a child process has to join by itself"};
}

/// Runs `call` as above, if the handle takes calls.
template <typename Inside, typename Call>
auto guarded(const std::unique_ptr<Inside>& of, Call call) -> decltype(call()) {
  if (!is_usable(of)) return closed_handle(of);
  return guarded(std::move(call));
}

}  // namespace hauberk
