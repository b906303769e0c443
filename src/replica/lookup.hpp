// Searches in a container that give a `bool` or a pointer, where those of the standard give an iterator.
#pragma once

#include <algorithm>
#include <functional>

namespace hauberk::replica {

/// `key` is a pointer to the member that is compared, such as `&member::name`.
template <typename Range, typename Value, typename Key = std::identity>
[[nodiscard]] bool contains(const Range& all, const Value& wanted, Key key = {}) {
  return std::ranges::find(all, wanted, key) != all.end();
}

/// The first that fits; null if there is none.
template <typename Range, typename Fits>
[[nodiscard]] const auto* find_where(const Range& all, const Fits& fits) {
  const auto at = std::ranges::find_if(all, fits);
  return at == all.end() ? nullptr : &*at;
}

/// The same by a member.
template <typename Range, typename Value, typename Key>
[[nodiscard]] const auto* find_by(const Range& all, const Value& wanted, Key key) {
  return find_where(all, [&](const auto& one) { return one.*key == wanted; });
}

}  // namespace hauberk::replica
