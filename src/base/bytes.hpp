// Counted bytes. A `buffer` is an immutable slice of a block that lives as long as any slice of it: a
// payload is copied once when it is broadcast, and handed from socket to application without a copy.
#pragma once

#include <atomic>
#include <cstddef>
#include <span>
#include <string_view>
#include <utility>

#include "base/assert.hpp"

namespace hauberk::base {

/// The memory behind buffers: one allocation, an intrusive count in front of the bytes.
class block {
 public:
  /// For what is received, and for small payloads side by side: a full frame of them, head included. Blocks
  /// of this size are used again, since memory that is new to the process costs a page fault for every 4 KiB.
  static constexpr std::size_t usual_bytes = 272 * 1024;

  block(const block&) = delete;
  block& operator=(const block&) = delete;

  [[nodiscard]] static block* allocate(std::size_t size);
  [[nodiscard]] std::byte* data() { return reinterpret_cast<std::byte*>(this + 1); }
  [[nodiscard]] std::size_t size() const { return size_; }

  void retain(std::size_t count = 1) { count_.fetch_add(count, std::memory_order_relaxed); }
  void release(std::size_t count = 1) {
    if (count_.fetch_sub(count, std::memory_order_acq_rel) == count) destroy();
  }
  /// True when the caller's is the only reference: the bytes may be written.
  [[nodiscard]] bool is_unique() const { return count_.load(std::memory_order_acquire) == 1; }

 private:
  explicit block(std::size_t size) : size_(size) {}
  ~block() = default;
  void destroy();

  std::atomic<std::size_t> count_{1};
  std::size_t size_;
};

/// A shared, read-only slice. Copies are cheap (one atomic increment) and safe across threads.
class buffer {
 public:
  buffer() = default;
  buffer(const buffer& other) : block_(other.block_), data_(other.data_), size_(other.size_) {
    if (block_ != nullptr) block_->retain();
  }
  buffer(buffer&& other) noexcept
      : block_(std::exchange(other.block_, nullptr)),
        data_(std::exchange(other.data_, nullptr)),
        size_(std::exchange(other.size_, 0)) {}
  buffer& operator=(const buffer& other) { return *this = buffer(other); }
  buffer& operator=(buffer&& other) noexcept {
    block* const before = std::exchange(block_, std::exchange(other.block_, nullptr));
    data_ = std::exchange(other.data_, nullptr);
    size_ = std::exchange(other.size_, 0);
    if (before != nullptr) before->release();
    return *this;
  }
  ~buffer() {
    if (block_ != nullptr) block_->release();
  }

  [[nodiscard]] static buffer copy(std::span<const std::byte> bytes);
  [[nodiscard]] static buffer copy(std::string_view text) { return copy(std::as_bytes(std::span(text))); }
  /// Takes over one reference to `owner`; `bytes` lies within it.
  [[nodiscard]] static buffer adopt(block* owner, std::span<const std::byte> bytes) {
    buffer made;
    made.block_ = owner;
    made.data_ = bytes.data();
    made.size_ = bytes.size();
    return made;
  }

  [[nodiscard]] const std::byte* data() const { return data_; }
  [[nodiscard]] std::size_t size() const { return size_; }
  [[nodiscard]] bool empty() const { return size_ == 0; }
  [[nodiscard]] std::span<const std::byte> bytes() const { return {data_, size_}; }
  [[nodiscard]] std::string_view text() const { return {reinterpret_cast<const char*>(data_), size_}; }
  /// The `count` bytes from `offset` on; both must lie within this slice.
  [[nodiscard]] buffer slice(std::size_t offset, std::size_t count) const;

  /// Of a payload that is written once, front to back: the stretches (pages.hpp) that are whole with `filled`
  /// bytes, and were not with `before`. Empty for any but a very large one.
  [[nodiscard]] buffer finished_stretches(std::size_t before, std::size_t filled) const;

  /// Makes this slice longer by `next`, if that begins where this one ends.
  [[nodiscard]] bool extend(const buffer& next) {
    if (next.block_ != block_ || next.data_ != data_ + size_) return false;
    size_ += next.size_;
    return true;
  }

 private:
  friend class sharer;
  block* block_ = nullptr;
  const std::byte* data_ = nullptr;
  std::size_t size_ = 0;
};

/// Copies and drops many buffers with two atomic operations for each block, not one for each buffer. It holds
/// spare references to the block that it saw last, until it ends or is settled. For one thread.
class sharer {
 public:
  sharer() = default;
  sharer(const sharer&) = delete;
  sharer& operator=(const sharer&) = delete;
  ~sharer() { settle(); }

  [[nodiscard]] buffer copy(const buffer& of) { return slice(of, 0, of.size_); }
  /// See `buffer::slice`.
  [[nodiscard]] buffer slice(const buffer& of, std::size_t offset, std::size_t count) {
    HAUBERK_ASSERT(offset <= of.size_ && count <= of.size_ - offset, "a slice lies within its buffer");
    if (of.block_ == nullptr) return {};
    if (of.block_ != block_) turn_to(of.block_);
    if (spare_ == 0) block_->retain(spare_ = in_advance);
    --spare_;
    return buffer::adopt(block_, {of.data_ + offset, count});
  }
  void drop(buffer done) {
    if (done.block_ == nullptr) return;
    if (done.block_ != block_) turn_to(done.block_);
    done.block_ = nullptr;
    ++spare_;
  }
  void settle() { turn_to(nullptr); }

 private:
  static constexpr std::size_t in_advance = 1024;

  void turn_to(block* next) {
    if (spare_ != 0) block_->release(std::exchange(spare_, 0));
    block_ = next;
  }

  block* block_ = nullptr;
  std::size_t spare_ = 0;
};

/// Equal when the bytes are.
[[nodiscard]] inline bool operator==(const buffer& a, const buffer& b) { return a.text() == b.text(); }

}  // namespace hauberk::base
