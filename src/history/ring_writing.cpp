// How a ring of version 2 is written. README.md says why a power cut cannot harm it.
#include <algorithm>
#include <utility>

#include "history/ring.hpp"

namespace hauberk::history {
namespace {

/// A sync that makes the file longer has to wait for the file system's journal, too. So the file is made
/// longer by this much at once. For larger writes the zeros would cost more than they save.
constexpr std::uint64_t filled_ahead_bytes = 256U << 10U;

}  // namespace

// ---- syncs and labels ----

result<void> ring::sync() {
  if (failure_) return *failure_;
  if (!is_version_2_) return sync_disk();
  const bool is_amended = std::exchange(is_amended_, false) && !is_relabelled_;
  if (is_amended) {
    if (auto done = or_fail(labels_.write(label_, labels_.synced_segment())); !done) return done;
  }
  if (unsynced_bytes_ > 0 || is_amended) {
    fill_ahead();
    if (auto done = sync_disk(); !done) return done;
  }
  if (std::exchange(is_relabelled_, false)) {
    if (auto done = save_label(); !done) return done;
    lost_upto_ = 0;
  }
  if (label_.empty()) return {};
  // Two notes of what is synced, by which damage is told from a torn end. They need no sync of their own.
  if (const std::uint64_t newest = segments_.back().number; labels_.synced_segment() != newest) {
    if (auto done = or_fail(labels_.write(label_, newest)); !done) return done;
  }
  return prove_sync();
}

// A tail that was cut is gone from the disk before the file says that it has none.
result<void> ring::allow_tail(bool is_allowed) {
  if (is_allowed == may_have_tail()) return {};
  if (auto done = sync(); !done) return done;
  return or_fail(disk_.allow_tail(is_allowed));
}

/// All entries are synced.
result<void> ring::prove_sync() {
  const segment& newest = segments_.back();
  const sync_proof now{newest.number, newest.id, newest.slot, used_, stamp_, last_, lost_upto_, delivered()};
  return std::exchange(proof_, now) == now ? result<void>()
                                           : or_fail(proofs_.write(now.bytes(), now.segment));
}

result<void> ring::sync_the_proof() {
  if (auto done = sync(); !done || proofs_.is_synced()) return done;
  return sync_disk();
}

result<void> ring::sync_disk() {
  if (auto done = or_fail(disk_.sync()); !done) return done;
  labels_.note_sync();
  proofs_.note_sync();
  unsynced_bytes_ = 0;
  return {};
}

result<void> ring::or_fail(result<void> done) {
  if (!done && !failure_) failure_ = done.error();
  return done;
}

void ring::fill_ahead() {
  const std::size_t slot = segments_.back().slot;
  const std::uint64_t size = disk_.size(), most = std::max(slots_, slot + 1) * segment_bytes_;
  const bool is_at_end = slot * segment_bytes_ + used_ + 2 * unsynced_bytes_ + 4096 > size;
  if (label_.empty() || !is_at_end || unsynced_bytes_ >= filled_ahead_bytes / 4) return;
  // Linux caches a file in units as large as the write that made them, and each later write and sync walks
  // through a whole unit.
  const std::uint64_t unit = round_up(unsynced_bytes_ + 1, 4096),
                      end = std::min(size + filled_ahead_bytes, most);
  for (std::uint64_t at = size; at < end; at += unit)
    if (!write_zeros(disk_, at, std::min(unit, end - at))) return;  // it works without them
}

result<void> ring::relabel(std::string_view bytes) {
  if (failure_) return *failure_;
  if (bytes.size() > label_bytes_max)
    return error(errc::refused, "the label of the history file is too long");
  if (bytes == label_ && lost_upto_ == 0) return {};
  if (auto done = allow_retaining(); !done) return done;
  label_ = bytes;
  is_relabelled_ = true;
  return {};
}

// Only one copy gets it.
result<void> ring::amend_label(std::string_view bytes) {
  if (failure_ || label_.empty() || bytes.size() > label_bytes_max) return relabel(bytes);
  label_ = bytes;
  is_amended_ = true;
  return {};
}

/// All else is synced.
result<void> ring::save_label() {
  for (int copy = 0; copy < 2; ++copy) {
    if (auto done = or_fail(labels_.write(label_, segments_.empty() ? 0 : segments_.back().number)); !done)
      return done;
    if (auto done = sync_disk(); !done) return done;
  }
  return {};
}

// ---- blocks ----

/// `before` and `after`: what the header of a segment says that begins with this record, or within it.
result<void> ring::put_blocks(byte_pieces pieces, std::uint64_t bytes, const segment& before,
                              const segment& after) {
  const std::uint64_t overhead = block_overhead(disk_);
  const std::uint64_t end = segment_bytes_ - sector_bytes;  // the last sector is for an empty block
  if (first() == 0) {
    drop_spooled(spooled_);
    if (auto done = branch(before, 0, 0); !done) return done;
  }
  make_room(0);
  piece_cutter rest(pieces);
  for (std::uint64_t left = bytes; left > 0;) {
    if (next_block_at() + overhead >= end) {
      segment next = left == bytes ? before : after;
      if (left != bytes) next.begins_at = sector_bytes + overhead + left;
      if (next.begins_at >= end) next.begins_at = segment_bytes_;
      make_room(1);
      if (auto done = link(next, segments_.size(), used_); !done) return done;
      shrink();
    }
    const std::uint64_t at = next_block_at(), count = std::min(left, end - at - overhead);
    const block_head head{segments_.back().id, stamp_, dice_.next(), unsynced_bytes_ == 0};
    const auto written =
        write_block(disk_, segments_.back().slot * segment_bytes_, at, head, rest.take(count));
    if (!written) return written.error();
    used_ = *written;
    stamp_ = head.stamp;
    unsynced_bytes_ += overhead + count;
    left -= count;
  }
  return {};
}

/// A sector that was synced is not written again.
std::uint64_t ring::next_block_at() const {
  return unsynced_bytes_ == 0 ? round_up(used_, sector_bytes) : used_;
}

// ---- segments ----

std::size_t ring::label_slots() const {
  return is_version_2_ ? round_up(two_copies::of_proof.end(), segment_bytes_) / segment_bytes_ : 0;
}

/// One slot stays free for `branch`.
std::size_t ring::usable_slots() const { return slots_ - label_slots() - 1; }

// The last record is retained in any case: it tells how far the ring had come.
void ring::make_room(std::size_t more) {
  const position_t retained = std::min(retained_from_, last_);
  std::size_t usable = usable_slots();
  if (more != 0) {  // on a volume that is nearly full it stays as small as it can
    const std::uint64_t slots = std::max(disk_.size(), disk_.easy_size()) / segment_bytes_;
    usable = std::min(usable, std::max(slots, label_slots() + 1 + usable_slots_least) - label_slots() - 1);
  }
  while (segments_.size() - spooled_ + more > usable &&
         (retained_from_ == 0 || segments_[spooled_ + 1].first <= retained))
    (void)vacate_slot();
}

/// Makes `next` the newest segment. It follows the oldest `kept` ones, whose last one ends at `end`.
result<void> ring::link(segment next, std::size_t kept, std::uint64_t end) {
  next.slot = free_slot();
  if (next.slot >= grown_slots_most)
    return error(errc::bad_file, "the history file cannot grow any more: raise gcache.size");
  // What was in the slot is void, and the segment before is whole, before anything of the new one is written.
  if (auto done = write_zeros(disk_, next.slot * segment_bytes_, sector_bytes); !done) return done;
  if (auto done = sync_disk(); !done) return done;
  next.number = ++newest_number_;
  next.id = dice_.next() | 1U;
  if (kept > 0) {
    next.previous_number = segments_[kept - 1].number;
    next.previous_id = segments_[kept - 1].id;
    next.previous_end = end;
  }
  if (auto done = or_fail(write_header(disk_, next, segment_bytes_)); !done) return done;
  segments_.resize(kept);
  for (auto one = segments_.rbegin(); one != segments_.rend() && one->first > next.first; ++one)
    one->first = next.first;  // a record that ran on into it was cut short
  segments_.push_back(next);
  used_ = unsynced_bytes_ = sector_bytes;
  stamp_ = next.id;
  return {};
}

/// The same where segments are dropped: their slots are free only once the new header is synced.
result<void> ring::branch(const segment& next, std::size_t kept, std::uint64_t end) {
  if (auto done = link(next, kept, end); !done) return done;
  has_partial_record_ = false;
  return sync_disk();
}

/// A new segment follows the entry `upto`, which is in the ring.
result<void> ring::branch_behind(position_t upto) {
  cursor from = read(upto);
  const auto found = from.next();
  if (!found) return found.error();
  const std::optional<past>& whole = *found;
  if (!whole) return damaged_ring();
  const past record = whole->last() > upto ? whole->until(upto) : *whole;
  const uuid history = record.history_after(from.history_);
  const std::size_t index = index_of(from.segment_);
  std::uint64_t end = from.at_;
  if (segments_[index].id == 0)
    end = behind({from.begun_in_, segments_[index_of(from.begun_in_)].begins_at}, from.passed_bytes_).at;
  if (auto done = branch({0, sector_bytes, upto + 1, record.what.entry_epoch, history}, index + 1, end);
      !done)
    return done;
  if (upto < last_) last_message_ = 0;
  last_ = upto;
  delivered_ = delivered();
  epoch_ = record.what.entry_epoch;
  history_ = history;
  return {};
}

result<void> ring::drop_partial_record() {
  if (first() != 0) return branch_behind(last_);
  drop_spooled(spooled_);
  return branch({0, segment_bytes_, 0, 0, history_}, 0, 0);
}

// The lowest free slot is always taken, so those at the end become free within a lap.
void ring::shrink() {
  if (disk_.size() <= slots_ * segment_bytes_) return;
  std::size_t needed = 0;
  for (std::size_t i = spooled_; i < segments_.size(); ++i) needed = std::max(needed, segments_[i].slot + 1);
  const std::uint64_t bytes = (needed <= slots_ ? slots_ : 2 * needed) * segment_bytes_;
  if (bytes < disk_.size()) (void)disk_.shorten(bytes);  // it works without
}

}  // namespace hauberk::history
