// The committed entries of one node on disk, the newest that a file of given size has room for: a ring of
// segments. Records run on from segment to segment. Each segment begins with a header that says where its
// first record begins, and at which position, so a ring of any size is opened by its headers and its tail;
// the rest is looked at when it is read.
//
//   header (72 bytes, lowest byte first): "HBKHIST1" · CRC-32C of the rest · version · number · bytes of a
//   segment · where the first record begins · its position · epoch of the entry before it · history at that
//   point
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
#include <span>
#include <utility>

#include "base/ids.hpp"
#include "hauberk/types.hpp"
#include "history/disk.hpp"
#include "history/past.hpp"
#include "history/spool.hpp"
#include "history/store.hpp"

namespace hauberk::history {

/// For one thread at a time.
class ring final : public store {
 public:
  static constexpr std::uint64_t bytes_min = 4U << 20U;

  /// Goes on with what `on` has. `bytes`: of the whole file, at least `bytes_min`.
  ring(disk& on, std::uint64_t bytes);
  /// As it is, whatever its size: to look at it.
  explicit ring(disk& on);

  [[nodiscard]] position_t first() const override;
  [[nodiscard]] position_t last() const override { return last_; }
  [[nodiscard]] const uuid& history() const override { return history_; }
  /// The newest message, when it was opened or since; 0 = none, or not known.
  [[nodiscard]] position_t last_message() const { return last_message_; }
  result<void> append(past what) override;
  result<void> cut(position_t upto) override;
  void clear(const uuid& history) override;

  /// Keeps the entries from `first` on, also beyond the size of the ring: their segments move to `room`
  /// before they are overwritten, and are read from there. If that is full, the oldest are lost all the same.
  /// `first` 0 keeps nothing. `room` is always the same one.
  void keep_from(position_t first, spool& room);
  /// Why entries were lost that were to be kept, once.
  [[nodiscard]] std::optional<error> take_loss() { return std::exchange(loss_, std::nullopt); }

  /// Reads records one after the other.
  class cursor {
   public:
    /// The next record; nothing at the end. Errors: of the disk; refused: damaged, or overwritten meanwhile.
    [[nodiscard]] result<std::optional<past>> next();

   private:
    friend class ring;
    cursor(const ring& of, std::uint64_t segment, position_t wanted);
    /// More bytes; false at the end.
    [[nodiscard]] result<bool> fill();

    const ring* of_;
    std::uint64_t begun_in_, segment_;  ///< numbers
    std::uint64_t at_;                  ///< bytes read of `segment_`
    position_t wanted_;                 ///< what ends before it is passed over
    position_t next_;                   ///< there the next record begins …
    std::uint64_t passed_bytes_ = 0;    ///< of records that belong there, the newest included
    base::epoch_t epoch_;               ///< … behind an entry of this epoch; 0 = not known
    uuid history_;                      ///< before the first record that was given
    past_reader read_{base::limits::payload_bytes_max};
  };
  /// From the record on that has `from`, which lies between `first` and `last`. It ends with the ring.
  [[nodiscard]] cursor read(position_t from) const;

 private:
  struct segment {
    std::uint64_t number = 0;
    std::uint64_t begins_at = 0;  ///< its first record; the size of a segment when none begins in it
    position_t first = 0;         ///< of that record, or of the next one
    base::epoch_t epoch = 0;      ///< of the entry before it; 0 = not known
    uuid history;
    std::size_t slot = 0;
    std::optional<std::uint64_t> spooled_at{};  ///< it is in the spool, and has no slot any more
  };
  struct header {
    segment is;
    std::uint64_t segment_bytes = 0;
  };
  /// A byte of a record: in which segment, and where in it.
  struct place {
    std::uint64_t segment, at;
  };

  void open(std::uint64_t bytes);
  [[nodiscard]] std::uint64_t find_segment_bytes(std::uint64_t bytes);
  void find_tail();
  void find_last_message();
  [[nodiscard]] std::optional<header> read_header(std::uint64_t at);
  result<void> write_header(const segment& what);
  result<void> begin_segment(segment made);
  /// Of the oldest segment that has one.
  [[nodiscard]] std::size_t vacate_slot();
  [[nodiscard]] result<std::uint64_t> copy_to_spool(const segment& from);
  [[nodiscard]] bool is_kept(std::size_t index) const;
  void drop_spooled(std::size_t count);
  result<void> put(std::span<const std::span<const std::byte>> pieces, std::uint64_t bytes,
                   const segment& after);
  /// Everything from there on is void.
  void end_at(const place& end);
  void void_header(std::size_t slot);
  result<void> end_records();
  void note(const past& what);
  [[nodiscard]] const segment* find(std::uint64_t number) const;
  /// So many bytes of records behind `from`.
  [[nodiscard]] place behind(place from, std::uint64_t bytes) const;
  [[nodiscard]] std::size_t free_slot() const;

  disk& disk_;
  std::uint64_t segment_bytes_ = 0;  ///< header included
  std::size_t slots_ = 0;
  std::deque<segment> segments_;  ///< the oldest first; their numbers rise by one
  std::uint64_t used_ = 0;        ///< bytes of the newest one, header included
  position_t last_ = 0, last_message_ = 0;
  base::epoch_t epoch_ = 0;
  uuid history_;

  spool* spool_ = nullptr;
  position_t kept_from_ = 0;
  std::size_t spooled_ = 0;  ///< so many of the oldest segments are in the spool
  std::optional<error> loss_;
};

}  // namespace hauberk::history
