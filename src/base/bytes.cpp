#include "base/bytes.hpp"

#include <algorithm>
#include <cstring>
#include <new>

#include "base/pages.hpp"

namespace hauberk::base {

static_assert(sizeof(block) + block::usual_bytes <= pages::slot_bytes);

block* block::allocate(std::size_t size) {
  void* memory = size == usual_bytes          ? pages::take_slot()
                 : size >= pages::large_bytes ? pages::take_large(sizeof(block) + size)
                                              : ::operator new(sizeof(block) + size);
  return ::new (memory) block(size);
}

void block::destroy() {
  const std::size_t size = size_;
  this->~block();
  if (size == usual_bytes) return pages::give_slot(this);
  if (size >= pages::large_bytes) return pages::give_large(this, sizeof(block) + size);
  ::operator delete(this);
}

buffer buffer::copy(std::span<const std::byte> bytes) {
  block* owner = block::allocate(bytes.size());
  if (!bytes.empty()) std::memcpy(owner->data(), bytes.data(), bytes.size());
  return adopt(owner, {owner->data(), bytes.size()});
}

buffer buffer::slice(std::size_t offset, std::size_t count) const {
  HAUBERK_ASSERT(offset <= size_ && count <= size_ - offset, "a slice lies within its buffer");
  if (block_ != nullptr) block_->retain();
  return adopt(block_, {data_ + offset, count});
}

// The first stretch has the block's count, which changes.
buffer buffer::finished_stretches(std::size_t before, std::size_t filled) const {
  if (size_ < pages::mapped_bytes) return {};
  HAUBERK_ASSERT(data_ == block_->data(), "such a payload has a block of its own");
  const auto end_of_stretches = [](std::size_t bytes) {
    return std::max<std::size_t>((sizeof(block) + bytes) / pages::stretch_bytes, 1) * pages::stretch_bytes -
           sizeof(block);
  };
  const std::size_t begin = end_of_stretches(before), end = end_of_stretches(filled);
  return begin == end ? buffer() : slice(begin, end - begin);
}

}  // namespace hauberk::base
