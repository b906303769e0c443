// The bytes of a stream that have come and were not read.
#pragma once

#include <cstddef>
#include <deque>
#include <span>
#include <vector>

namespace hauberk::engine {

/// It copies: what came in many small frames must not keep as many blocks.
class byte_queue {
 public:
  void push(std::span<const std::byte> bytes);
  std::size_t pop(std::span<std::byte> into);
  [[nodiscard]] bool empty() const { return parts_.empty(); }

 private:
  std::deque<std::vector<std::byte>> parts_;
  std::size_t begin_ = 0;  // in the first
};

}  // namespace hauberk::engine
