// Descriptors that a forked child closes at once. Else it would keep the locks, the port and the links of a
// parent that has crashed. Close-on-exec does not help a child that runs on without `exec`.
#pragma once

#include <functional>
#include <utility>

namespace hauberk::net {

/// Marks a descriptor, and does not own it. The mark has to end before the descriptor is closed.
class parent_only {
 public:
  parent_only() = default;
  /// A negative number is none.
  explicit parent_only(int descriptor);
  parent_only(parent_only&& other) noexcept : descriptor_(std::exchange(other.descriptor_, -1)) {}
  parent_only& operator=(parent_only&& other) noexcept;
  ~parent_only() { end(); }

  /// Marks what `make` returns instead, and returns that. No fork comes between the two.
  int open(const std::function<int()>& make);
  /// The same for a `make` that never blocks. It does not wait behind an `open` on a disk that hangs.
  int open_socket(const std::function<int()>& make);
  /// A descriptor may have two marks while it changes hands. This ends only one.
  void end() noexcept;

 private:
  int descriptor_ = -1;
};

}  // namespace hauberk::net
