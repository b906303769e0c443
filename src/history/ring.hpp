// The committed entries of one node on disk, the newest that a file of given size has room for: a ring of
// segments. Records run on from segment to segment. Each segment begins with a header that says where its
// first record begins, and at which position, so a ring of any size is opened by its headers and its tail;
// the rest is looked at when it is read.
//
// A ring is of version 1 until it gets a label or has to retain entries, or unless it is encrypted. Only
// version 2 retains entries, and is safe against a power cut. README.md has both formats.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/ids.hpp"
#include "base/random.hpp"
#include "hauberk/types.hpp"
#include "history/disk.hpp"
#include "history/durable_store.hpp"
#include "history/format.hpp"
#include "history/past.hpp"
#include "history/spool.hpp"
#include "history/two_copies.hpp"

namespace hauberk::history {

/// For one thread at a time.
class ring final : public durable_store {
 public:
  static constexpr std::uint64_t bytes_min = 4U << 20U;

  /// Goes on with what `on` has. `bytes`: of the whole file, at least `bytes_min`. A ring of version 2
  /// that is larger loses nothing by that. It shrinks as entries are appended, unless they are retained.
  ring(disk& on, std::uint64_t bytes);
  /// As it is, whatever its size: to look at it.
  explicit ring(disk& on);
  /// The size of the segments in a ring of `bytes`: `known`, if that suits it.
  [[nodiscard]] static std::uint64_t segment_bytes_for(std::uint64_t bytes, std::uint64_t known);

  [[nodiscard]] position_t first() const override;
  [[nodiscard]] position_t last() const override { return last_; }
  [[nodiscard]] const uuid& history() const override { return history_; }
  [[nodiscard]] base::epoch_t last_epoch() const override { return epoch_; }
  [[nodiscard]] result<std::vector<replica::boundary>> epochs_from(position_t first) const override;
  [[nodiscard]] result<past> entry_at(position_t position) const override;
  [[nodiscard]] bool may_have_tail() const override { return disk_.may_have_tail(); }
  result<void> allow_tail(bool is_allowed) override;
  /// The newest message, when it was opened or since; 0 = none, or not known.
  [[nodiscard]] position_t last_message() const { return last_message_; }
  result<void> append(past what) override;
  result<void> cut(position_t upto) override;
  void clear(const uuid& history) override;

  /// A new label reaches the disk after the entries that were appended before this call.
  result<void> sync() override;
  [[nodiscard]] const std::string& label() const override { return label_; }
  [[nodiscard]] position_t lost_upto() const override { return lost_upto_; }
  result<void> relabel(std::string_view bytes) override;
  result<void> amend_label(std::string_view bytes) override;
  void retain_from(position_t first) override { retained_from_ = first; }
  /// For a ring that has no label yet.
  result<void> allow_retaining() { return is_version_2_ ? result<void>() : or_fail(upgrade()); }
  /// The proof of the last `sync` reaches the disk with the next one. This is for when none follows.
  result<void> sync_the_proof();
  /// An application may have had the entries up to here. It is kept with the proofs, and never falls but by a
  /// cut.
  void note_delivered(position_t upto) { delivered_ = std::max(delivered_, std::min(upto, last_)); }
  [[nodiscard]] position_t delivered() const { return std::min(delivered_, last_); }

  /// Reads about so many more bytes from the device, round and round, and looks for damage.
  void scrub(std::uint64_t bytes);
  /// `scrub` or a cursor has met some.
  [[nodiscard]] bool is_damaged() const { return damaged_segment_.has_value(); }
  /// Gives up the damaged segment and all before it, unless it is the newest. The ring has to be opened anew
  /// then, which ends it before the damage in that one. Errors: of the disk.
  result<void> give_up_damaged();
  /// Reads from that position on, and returns the last one before any damage.
  [[nodiscard]] position_t readable_upto(position_t from) const;
  /// Begins after the damage that lies beyond that position. What it passes over stays on the disk until the
  /// room is needed.
  void pass_over_damage(position_t from);
  /// When it was opened, a synced part of its end was found damaged.
  [[nodiscard]] bool is_end_damaged() const { return is_end_damaged_; }
  /// Why nothing can be written any more. It may be so from the start.
  [[nodiscard]] const std::optional<error>& failure() const { return failure_; }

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
    /// The same for who takes an error for the end.
    [[nodiscard]] std::optional<past> next_sound() {
      auto one = next();
      return one ? std::move(*one) : std::nullopt;
    }
    /// In which the entry before its first record stands.
    [[nodiscard]] const uuid& history() const { return history_; }

   private:
    friend class ring;
    cursor(const ring& of, std::uint64_t number, position_t wanted);
    /// More bytes; false at the end.
    [[nodiscard]] result<bool> fill();
    void enter(const segment& next);
    [[nodiscard]] result<void> read_block(const segment& in, std::uint64_t end);

    const ring* of_;
    std::uint64_t begun_in_, segment_ = 0;  ///< numbers
    std::uint64_t at_ = 0;                  ///< bytes read of `segment_`
    position_t wanted_;                     ///< what ends before it is passed over
    position_t next_;                       ///< there the next record begins …
    base::epoch_t epoch_;                   ///< … behind an entry of this epoch; 0 = not known
    std::uint64_t passed_bytes_ = 0;        ///< of records that belong there, the newest included
    std::uint64_t earlier_bytes_ = 0;       ///< the same without the newest
    uuid history_;                          ///< before the first record that was given
    past_reader read_{base::limits::payload_bytes_max, of_->disk_.pager()};
    std::uint64_t filled_bytes_ = 0;  ///< that `read_` was given

    // In a segment of version 2.
    std::uint64_t stamp_ = 0;        ///< of the block that ends at `at_`
    std::vector<std::byte> block_;   ///< its content
    std::size_t block_given_ = 0;    ///< bytes of that
    bool is_within_record_ = false;  ///< the next block ends a record that it does not read
  };
  /// From the record on that has `from`, which lies between `first` and `last`. It ends with the ring.
  [[nodiscard]] cursor read(position_t from) const;
  /// The history of its end, with the forks of the newest view after that position: for a node whose state
  /// file no longer tells them.
  [[nodiscard]] replica::view_ptr line_after(position_t position) const;
  /// Null if it has none that can be read.
  [[nodiscard]] replica::view_ptr newest_view() const;
  /// A view after that position gives weight to a member of that name.
  [[nodiscard]] bool has_voter_after(position_t position, const std::string& name) const;
  /// Where reading can go on behind damage at `position`; 0 = nowhere.
  [[nodiscard]] position_t first_in_later_segment(position_t position) const;

 private:
  /// A byte of a record: in which segment, and where in it.
  struct place {
    std::uint64_t segment, at;
  };

  static constexpr std::size_t grown_slots_most = 1U << 20U;
  /// For records, also where a file with large segments is given a small size.
  static constexpr std::size_t usable_slots_least = 4;

  [[nodiscard]] static error damaged_ring();
  void open(std::uint64_t bytes);
  [[nodiscard]] std::uint64_t find_segment_bytes(std::uint64_t bytes);
  void find_tail();
  void find_last_message();
  /// Of version 1.
  [[nodiscard]] std::optional<header> header_at(std::uint64_t at);
  result<void> begin_segment(segment made);
  /// Of the oldest segment that has one.
  [[nodiscard]] std::size_t vacate_slot();
  [[nodiscard]] result<std::uint64_t> copy_to_spool(const segment& from);
  [[nodiscard]] bool is_kept(std::size_t index) const;
  void drop_spooled(std::size_t count);
  result<void> put(byte_pieces pieces, std::uint64_t bytes, const segment& before, const segment& after);
  /// Everything from there on is void.
  void end_at(const place& end);
  void void_header(std::size_t slot);
  void note(const past& what);
  /// In `segments_`; its size if there is no such segment.
  [[nodiscard]] std::size_t index_of(std::uint64_t number) const;
  [[nodiscard]] result<void> read_segment(const segment& in, std::uint64_t at,
                                          std::span<std::byte> into) const;
  [[nodiscard]] block_source blocks_of(const segment& in, std::uint64_t end) const;
  /// So many bytes of records behind `from`.
  [[nodiscard]] place behind(place from, std::uint64_t bytes) const;
  [[nodiscard]] std::size_t free_slot() const;

  // Version 2: ring_writing.cpp.
  result<void> sync_disk();
  /// An error is final.
  result<void> or_fail(result<void> done);
  void fill_ahead();
  result<void> save_label();
  result<void> prove_sync();
  result<void> put_blocks(byte_pieces pieces, std::uint64_t bytes, const segment& before,
                          const segment& after);
  [[nodiscard]] std::uint64_t next_block_at() const;
  [[nodiscard]] std::size_t label_slots() const;
  [[nodiscard]] std::size_t usable_slots() const;
  /// For so many more segments, as far as nothing is retained.
  void make_room(std::size_t more);
  result<void> link(segment next, std::size_t kept, std::uint64_t end);
  result<void> branch(const segment& next, std::size_t kept, std::uint64_t end);
  result<void> branch_behind(position_t upto);
  result<void> drop_partial_record();
  void shrink();

  // Version 2: ring_opening.cpp.
  void use_version_2();
  result<two_copies::found> load(std::uint64_t bytes);
  result<void> load_segments(bool has_labels);
  result<void> find_last_block();
  result<void> find_last_record();
  [[nodiscard]] result<position_t> last_behind_proof() const;
  result<void> resume(const two_copies::found& labels);
  result<void> close_end();
  result<void> upgrade();
  result<void> move_to_free_slot(segment& moved);

  // Version 2: ring_scrubbing.cpp.
  [[nodiscard]] bool has_sound_copies() const;
  [[nodiscard]] bool scrub_header(const segment& of);

  disk& disk_;
  std::uint64_t segment_bytes_ = 0;  ///< header included
  std::size_t slots_ = 0;
  std::deque<segment> segments_;  ///< the oldest first; their numbers rise, in version 1 by one
  std::uint64_t used_ = 0;        ///< bytes of the newest one, header included
  position_t last_ = 0, last_message_ = 0;
  base::epoch_t epoch_ = 0;
  uuid history_;

  spool* spool_ = nullptr;
  position_t kept_from_ = 0;
  std::size_t spooled_ = 0;  ///< so many of the oldest segments are in the spool
  std::optional<error> loss_;

  std::optional<error> failure_;
  bool is_version_2_ = false;
  base::random dice_{disk_.seed()};
  two_copies labels_{disk_, two_copies::of_label}, proofs_{disk_, two_copies::of_proof};
  std::string label_;
  sync_proof proof_;  ///< the newest that was written
  position_t lost_upto_ = 0, delivered_ = 0;
  struct {
    std::uint64_t segment = 0, at = 0, stamp = 0;
  } scrubbed_;
  /// Its number; 0 = a copy of the label or the proof.
  mutable std::optional<std::uint64_t> damaged_segment_;
  position_t retained_from_ = 0;
  std::uint64_t newest_number_ = 0;   ///< no segment has had a higher one
  std::uint64_t stamp_ = 0;           ///< of the last block
  std::uint64_t unsynced_bytes_ = 0;  ///< of the newest segment
  bool is_relabelled_ = false;        ///< since the last sync
  bool is_amended_ = false;           ///< likewise
  bool has_partial_record_ = false;   ///< behind the last one
  bool is_end_damaged_ = false;
};

}  // namespace hauberk::history
