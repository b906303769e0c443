// A double-ended queue for what every message passes through. `std::deque` allocates for every 512 bytes and
// divides to find an element; this allocates for every 256 elements and masks.
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <memory>
#include <utility>
#include <vector>

namespace hauberk::base {

/// Elements keep their address. An element that was moved from must own nothing.
template <typename Element>
class queue {
 public:
  queue() = default;
  queue(queue&& other) noexcept { swap(other); }
  queue& operator=(queue&& other) noexcept {
    queue(std::move(other)).swap(*this);
    return *this;
  }
  ~queue() = default;

  [[nodiscard]] std::size_t size() const { return size_; }
  [[nodiscard]] bool empty() const { return size_ == 0; }
  Element& operator[](std::size_t index) { return element(head_ + index); }
  const Element& operator[](std::size_t index) const { return element(head_ + index); }
  [[nodiscard]] const Element& front() const { return element(head_); }
  [[nodiscard]] const Element& back() const { return element(head_ + size_ - 1); }

  [[gnu::always_inline]] void push_back(Element&& one) {
    const std::size_t at = head_ + size_;
    if (empty() || at % chunk_size == 0) add_chunk(at);
    element(at) = std::move(one);
    ++size_;
  }
  void push_front(Element&& one) {
    if (empty() || head_ % chunk_size == 0) add_chunk(head_ - 1);
    element(--head_) = std::move(one);
    ++size_;
  }
  [[gnu::always_inline]] Element pop_front() { return pop(head_++, chunk_size - 1); }
  Element pop_back() { return pop(head_ + size_ - 1, 0); }

 private:
  static constexpr std::size_t chunk_size = 256;
  using chunk = std::array<Element, chunk_size>;

  [[nodiscard]] std::size_t slot(std::size_t at) const { return at / chunk_size & (ring_.size() - 1); }
  [[nodiscard]] Element& element(std::size_t at) const { return (*ring_[slot(at)])[at % chunk_size]; }

  [[gnu::noinline]] void add_chunk(std::size_t at) {
    if (ring_.empty() || ring_[slot(at)] != nullptr) grow();
    ring_[slot(at)] = spare_ != nullptr ? std::move(spare_) : std::make_unique<chunk>();
  }
  void grow() {
    std::vector<std::unique_ptr<chunk>> larger(std::max<std::size_t>(2 * ring_.size(), 2));
    for (std::size_t i = 0, at = head_; i < ring_.size(); ++i, at += chunk_size)
      larger[at / chunk_size & (larger.size() - 1)] = std::move(ring_[slot(at)]);
    ring_.swap(larger);
  }
  /// `last`: the place in a chunk that is emptied last from this end.
  [[gnu::always_inline]] Element pop(std::size_t at, std::size_t last) {
    Element out = std::move(element(at));
    if (--size_ == 0 || at % chunk_size == last) remove_chunk(at);
    return out;
  }
  [[gnu::noinline]] void remove_chunk(std::size_t at) {
    spare_ = std::move(ring_[slot(at)]);
    if (empty()) head_ = 0;  // a queue that is mostly empty stays in one line of the cache
  }
  void swap(queue& other) noexcept {
    ring_.swap(other.ring_);
    spare_.swap(other.spare_);
    std::swap(head_, other.head_);
    std::swap(size_, other.size_);
  }

  std::vector<std::unique_ptr<chunk>> ring_;  ///< a power of two; null where no element is
  std::unique_ptr<chunk> spare_;
  std::size_t head_ = 0, size_ = 0;  ///< places wrap around
};

}  // namespace hauberk::base
