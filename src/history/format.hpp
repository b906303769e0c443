// The bytes of a ring: the headers of its segments, and the blocks of version 2. README.md has the layout.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "base/ids.hpp"
#include "hauberk/types.hpp"
#include "history/disk.hpp"

namespace hauberk::history {

using byte_pieces = std::span<const std::span<const std::byte>>;

/// A power cut may leave anything in a sector that was being changed, but it leaves the others alone.
inline constexpr std::uint64_t sector_bytes = 512;
[[nodiscard]] constexpr std::uint64_t round_up(std::uint64_t value, std::uint64_t unit) {
  return (value + unit - 1) / unit * unit;
}

/// Of version 1. A header of version 2 has a sector for itself.
inline constexpr std::size_t header_bytes = 72;

struct segment {
  std::uint64_t number = 0;
  std::uint64_t begins_at = 0;  ///< its first record; the size of a segment when none begins in it
  position_t first = 0;         ///< of that record, or of the next one; 0 = it marks an empty ring
  base::epoch_t epoch = 0;      ///< of the entry before it; 0 = not known
  uuid history;
  std::uint64_t id = 0;  ///< random; 0 = it is of version 1
  /// The segment before it, and where the records end in that one. Number 0 = there is none.
  std::uint64_t previous_number = 0, previous_id = 0, previous_end = 0;
  std::size_t slot = 0;
  std::optional<std::uint64_t> spooled_at{};  ///< it is in the spool, and has no slot any more
};

struct header {
  segment is;
  std::uint64_t segment_bytes = 0;
};

/// Nothing: no sound header is there. Errors: of the disk.
[[nodiscard]] result<std::optional<header>> read_header(disk& from, std::uint64_t at);
result<void> write_header(disk& to, const segment& what, std::uint64_t segment_bytes);
result<void> write_zeros(disk& to, std::uint64_t at, std::uint64_t bytes);

/// What stands in front of each write of version 2.
struct block_head {
  static constexpr std::size_t bytes = 36;

  std::uint64_t segment_id = 0;
  std::uint64_t previous = 0;  ///< the stamp of the block before it, or the id of the segment
  std::uint64_t stamp = 0;     ///< random
  bool follows_sync = false;   ///< all blocks before it were synced when it was written
  std::uint32_t body_bytes = 0, body_sum = 0;
};

/// Where blocks are read from. Offsets count from the beginning of a segment.
struct block_source {
  std::function<result<void>(std::uint64_t at, std::span<std::byte> into)> read;
  std::uint64_t segment_id = 0;
  std::uint64_t end = 0;       ///< no block goes beyond it
  cipher* decrypts = nullptr;  ///< null: bodies are given as they are stored
};

/// How many bytes a block on this disk takes besides its content.
[[nodiscard]] std::uint64_t block_overhead(disk& on);
/// Writes a block at offset `at` of the segment that begins at `base`, and returns the offset of its end. The
/// rest of its last page becomes zeros, so that the system need not read that page first.
result<std::uint64_t> write_block(disk& to, std::uint64_t base, std::uint64_t at, block_head head,
                                  byte_pieces content);
/// The head at `at`, if it is sound and of this segment.
[[nodiscard]] std::optional<block_head> parse_block_head(std::span<const std::byte> bytes, std::uint64_t at,
                                                         std::uint64_t segment_id);
/// The block at `at` with its content, if it is whole and follows the stamp `previous`. Errors: of the disk.
[[nodiscard]] result<std::optional<block_head>> read_block(const block_source& from, std::uint64_t at,
                                                           std::optional<std::uint64_t> previous,
                                                           std::vector<std::byte>& content);
/// The block that follows the one that ends at `at` and has `stamp`: right there, or in the next sector. Both
/// are moved on to it. False: there is none. Errors: of the disk.
[[nodiscard]] result<bool> read_next_block(const block_source& from, std::uint64_t& at, std::uint64_t& stamp,
                                           std::vector<std::byte>& content);

/// What a sync has put on the disk. It is written behind that sync, and far from the entries: so a ring that
/// ends before it was damaged, and not torn.
struct sync_proof {
  std::uint64_t segment = 0, segment_id = 0,
                slot = 0;            ///< of the newest segment; number 0 = there is no proof
  std::uint64_t end = 0, stamp = 0;  ///< of the last block in it
  position_t last = 0;
  position_t lost_upto = 0;  ///< see `durable_store::lost_upto`
  position_t delivered = 0;  ///< see `ring::note_delivered`

  [[nodiscard]] std::string bytes() const;
  [[nodiscard]] static sync_proof from(std::string bytes);
  bool operator==(const sync_proof&) const = default;
};

/// Takes bytes from the front of some pieces.
class piece_cutter {
 public:
  explicit piece_cutter(byte_pieces all) : rest_(all) {}
  /// Valid until the next call.
  [[nodiscard]] byte_pieces take(std::uint64_t bytes);

 private:
  byte_pieces rest_;
  std::size_t taken_ = 0;  ///< of the first piece
  std::vector<std::span<const std::byte>> given_;
};

}  // namespace hauberk::history
