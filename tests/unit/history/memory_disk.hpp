// A disk in memory that can fail.
#pragma once

#include <algorithm>
#include <cstring>
#include <span>
#include <vector>

#include "history/disk.hpp"

namespace hauberk::history::testing {

class memory_disk : public disk {
 public:
  result<void> read(std::uint64_t at, std::span<std::byte> into) override {
    if (fails_) return error(errc::bad_file, "the disk is gone");
    std::ranges::fill(into, std::byte{0});
    if (at >= bytes.size()) return {};
    const std::size_t count = std::min<std::size_t>(into.size(), bytes.size() - at);
    std::copy_n(bytes.begin() + static_cast<std::ptrdiff_t>(at), count, into.begin());
    return {};
  }
  result<void> write(std::uint64_t at, std::span<const std::span<const std::byte>> pieces) override {
    if (fails_) return error(errc::bad_file, "the disk is full");
    for (const auto& piece : pieces) {
      if (bytes.size() < at + piece.size()) bytes.resize(at + piece.size());
      std::ranges::copy(piece, bytes.begin() + static_cast<std::ptrdiff_t>(at));
      at += piece.size();
      written += piece.size();
      if (written >= dies_after) fails_ = true;
    }
    return {};
  }
  result<void> sync() override { return {}; }
  [[nodiscard]] std::uint64_t size() const override { return bytes.size(); }
  result<void> shorten(std::uint64_t size) override {
    bytes.resize(size);
    return {};
  }
  [[nodiscard]] std::uint64_t segment_bytes() const override { return segment_bytes_; }
  result<void> upgrade(std::uint64_t segment_bytes) override {
    segment_bytes_ = segment_bytes;
    return {};
  }
  [[nodiscard]] bool may_have_tail() const override { return may_have_tail_; }
  result<void> allow_tail(bool is_allowed) override {
    may_have_tail_ = is_allowed;
    return {};
  }
  [[nodiscard]] std::uint64_t seed() override { return ++seeds_; }
  [[nodiscard]] cipher* encryption() override { return nullptr; }
  void heal() {
    fails_ = false;
    dies_after = UINT64_MAX;
  }

  std::vector<std::byte> bytes;
  std::uint64_t written = 0, dies_after = UINT64_MAX;

 private:
  bool may_have_tail_ = false;
  bool fails_ = false;
  std::uint64_t segment_bytes_ = 0, seeds_ = 0;
};

}  // namespace hauberk::history::testing
