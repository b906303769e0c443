// A disk in memory whose power can be cut at any write or sync. Each sector that was changed since the last
// sync then has any of the contents that it has had since, a mix of two of them, or noise.
#pragma once

#include <algorithm>
#include <array>
#include <cstring>
#include <map>
#include <vector>

#include "base/random.hpp"
#include "history/disk.hpp"
#include "history/format.hpp"

namespace hauberk::history::testing {

class power_cut_disk final : public disk {
 public:
  explicit power_cut_disk(std::uint64_t seed) : dice_(seed) {}

  result<void> read(std::uint64_t at, std::span<std::byte> into) override {
    const std::size_t count = at < bytes.size() ? std::min<std::size_t>(into.size(), bytes.size() - at) : 0;
    if (count > 0) std::memcpy(into.data(), &bytes[at], count);
    std::ranges::fill(into.subspan(count), std::byte{0});
    return {};
  }
  result<void> write(std::uint64_t at, byte_pieces pieces) override {
    if (!step()) return error(errc::bad_file, "the power is gone");
    std::uint64_t end = at;
    for (const auto& piece : pieces) end += piece.size();
    if (end > std::max<std::uint64_t>(room, bytes.size())) return error(errc::bad_file, "the volume is full");
    if (end > bytes.size()) bytes.resize(round_up(end, sector_bytes));
    for (std::uint64_t begin = at - at % sector_bytes; begin < end; begin += sector_bytes)
      std::memcpy(earlier_[begin].emplace_back().data(), &bytes[begin], sector_bytes);
    for (const auto& piece : pieces) {
      if (!piece.empty()) std::memcpy(&bytes[at], piece.data(), piece.size());
      at += piece.size();
    }
    return {};
  }
  result<void> sync() override {
    if (!step()) return error(errc::bad_file, "the power is gone");
    earlier_.clear();
    ++syncs;
    if (std::exchange(synced_size_, bytes.size()) != bytes.size()) ++syncs_of_new_size;
    return {};
  }
  [[nodiscard]] std::uint64_t size() const override { return bytes.size(); }
  [[nodiscard]] std::uint64_t easy_size() const override { return easy_room; }
  result<void> shorten(std::uint64_t size) override {
    if (!step()) return error(errc::bad_file, "the power is gone");
    bytes.resize(size);
    earlier_.erase(earlier_.lower_bound(size), earlier_.end());
    return {};
  }
  [[nodiscard]] std::uint64_t segment_bytes() const override { return segment_bytes_; }
  result<void> upgrade(std::uint64_t segment_bytes) override {
    if (step()) segment_bytes_ = segment_bytes;
    return sync();
  }
  [[nodiscard]] bool may_have_tail() const override { return may_have_tail_; }
  result<void> allow_tail(bool is_allowed) override {
    if (step()) may_have_tail_ = is_allowed;
    return sync();
  }
  [[nodiscard]] std::uint64_t seed() override { return dice_.next(); }
  [[nodiscard]] cipher* encryption() override { return nullptr; }

  [[nodiscard]] bool is_off() const { return steps_left == 0; }
  /// Only the process has died: what it wrote is still to be synced.
  void restart() { steps_left = UINT64_MAX; }
  void cut_power() {
    const std::uint64_t lost_percent = std::array{0U, 2U, 20U, 50U, 100U}[dice_.below(5)];
    for (const auto& [at, contents] : earlier_) {
      if (!dice_.percent(lost_percent)) continue;
      const std::uint64_t fate = dice_.below(10);
      const std::size_t from = fate == 0 ? dice_.below(sector_bytes) : 0;
      std::memcpy(&bytes[at + from], &contents[dice_.below(contents.size())][from], sector_bytes - from);
      if (fate == 1 && segment_bytes_ != 0) std::memset(&bytes[at], 0xA5, sector_bytes);
    }
    if (bytes.size() > synced_size_ && dice_.percent(20)) bytes.resize(synced_size_);
    earlier_.clear();
    synced_size_ = bytes.size();
    restart();
  }

  std::vector<std::byte> bytes;
  std::uint64_t steps_left = UINT64_MAX;  ///< writes and syncs until the power is gone
  std::uint64_t room = UINT64_MAX, easy_room = UINT64_MAX;
  std::uint64_t syncs = 0, syncs_of_new_size = 0;

 private:
  bool may_have_tail_ = false;
  bool step() { return steps_left > 0 && --steps_left > 0; }

  base::random dice_;
  std::map<std::uint64_t, std::vector<std::array<std::byte, sector_bytes>>> earlier_;
  std::uint64_t segment_bytes_ = 0, synced_size_ = 0;
};

}  // namespace hauberk::history::testing
