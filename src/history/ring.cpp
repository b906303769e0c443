#include "history/ring.hpp"

#include <algorithm>
#include <array>
#include <bit>
#include <utility>
#include <vector>

#include "base/assert.hpp"

namespace hauberk::history {
namespace {

constexpr std::size_t slots_least = 64, slots_most = 1024;
/// Of a large file: one segment is read when it is opened.
constexpr std::uint64_t segment_bytes_usual = 32U << 20U;
/// Each takes some memory. A ring has 128 segments at most, unless it is larger than 4 GiB.
constexpr std::size_t spooled_most = 256U << 10U;

}  // namespace

error ring::damaged_ring() {
  return {errc::refused, "the history file is damaged there, or was overwritten while it was read"};
}

position_t ring::first() const {
  return segments_.empty() || segments_.front().first > last_ ? 0 : segments_.front().first;
}

// ---- writing ----

result<void> ring::append(past what) {
  if (failure_) return *failure_;
  if (has_partial_record_) {
    if (auto done = drop_partial_record(); !done) return done;
  }
  if (first() != 0) what.what.previous_epoch = epoch_;  // by which older bytes behind it are known
  const auto frames = frames_of({what.what, std::move(what.payloads)});
  std::vector<std::span<const std::byte>> pieces;
  std::uint64_t bytes = 0;
  for (const auto& frame : frames) {
    bytes += frame->bytes;
    pieces.push_back(frame->head.bytes());
    for (const base::buffer& piece : frame->payload) pieces.push_back(piece.bytes());
  }
  const uuid history = what.history_after(history_);
  const std::uint64_t room =
      is_version_2_ ? (usable_slots() - 1) * (segment_bytes_ - 2 * sector_bytes - block_overhead(disk_))
                    : (slots_ - 2) * (segment_bytes_ - header_bytes);
  if (kept_from_ == 0 && (retained_from_ == 0 || !is_version_2_) && bytes > room) {
    clear(history);
    last_ = what.last();
    return failure_ ? *failure_ : result<void>();
  }
  if (first() != 0) HAUBERK_ASSERT(what.first() == last_ + 1, "the history has no gap");
  const segment before{0, is_version_2_ ? sector_bytes : header_bytes, what.first(), what.what.previous_epoch,
                       history_};
  const segment after{0, 0, what.last() + 1, what.what.entry_epoch, history};
  auto done = is_version_2_ ? put_blocks(pieces, bytes, before, after) : put(pieces, bytes, before, after);
  has_partial_record_ = is_version_2_ && !done;
  if (done) note(what);
  return done;
}

/// `before` and `after`: what the header of a segment says that begins with these bytes, or within them.
result<void> ring::put(byte_pieces pieces, std::uint64_t bytes, const segment& before, const segment& after) {
  if (segments_.empty() || used_ == segment_bytes_) {
    if (auto begun = begin_segment(before); !begun) return begun;
  }
  piece_cutter rest(pieces);
  while (bytes > 0) {
    if (used_ == segment_bytes_) {
      segment next = after;
      next.begins_at = std::min(header_bytes + bytes, segment_bytes_);
      if (auto begun = begin_segment(next); !begun) return begun;
    }
    const std::uint64_t room = std::min(segment_bytes_ - used_, bytes);
    const std::uint64_t at = segments_.back().slot * segment_bytes_ + used_;
    used_ += room;
    bytes -= room;
    if (auto written = disk_.write(at, rest.take(room)); !written) return written;
  }
  return {};
}

/// In the place of the oldest one, if there is no other.
result<void> ring::begin_segment(segment made) {
  made.number = segments_.empty() ? 1 : segments_.back().number + 1;
  made.slot = segments_.size() - spooled_ == slots_ ? vacate_slot() : free_slot();
  made.previous_end = segment_bytes_;
  if (auto synced = sync_disk(); !synced) return synced;
  segments_.push_back(made);
  used_ = header_bytes;
  return write_header(disk_, made, segment_bytes_);
}

std::size_t ring::free_slot() const {
  std::vector<bool> is_taken(label_slots(), true);
  is_taken.resize(label_slots() + segments_.size() - spooled_ + 1);
  for (std::size_t i = spooled_; i < segments_.size(); ++i)
    if (segments_[i].slot < is_taken.size()) is_taken[segments_[i].slot] = true;
  return static_cast<std::size_t>(std::ranges::find(is_taken, false) - is_taken.begin());
}

void ring::note(const past& what) {
  last_ = what.last();
  if (const position_t last = what.last_message(); last != 0) last_message_ = last;
  epoch_ = what.what.entry_epoch;
  history_ = what.history_after(history_);
}

result<void> ring::cut(position_t upto) {
  if (upto >= last_) return {};
  if (failure_) return *failure_;
  drop_spooled(spooled_);
  if (first() == 0 || upto < first()) {
    clear(history_);
    return failure_ ? *failure_ : result<void>();
  }
  if (is_version_2_) return branch_behind(upto);
  cursor from = read(upto + 1);
  const auto crossed = from.next();
  if (!crossed) return crossed.error();
  if (!*crossed) return damaged_ring();
  const past& record = **crossed;
  const segment* begun = &segments_[index_of(from.begun_in_)];
  end_at(behind({begun->number, begun->begins_at}, from.earlier_bytes_));
  last_ = record.first() - 1;
  last_message_ = 0;
  epoch_ = record.what.previous_epoch;
  history_ = from.history_;
  // What stood there before is no record any more.
  const std::uint64_t zeros = std::min<std::uint64_t>(16, segment_bytes_ - used_);
  if (auto done = write_zeros(disk_, segments_.back().slot * segment_bytes_ + used_, zeros); !done)
    return done;
  return record.first() > upto ? result<void>() : append(record.until(upto));
}

void ring::clear(const uuid& history) {
  drop_spooled(spooled_);
  history_ = history;
  last_ = last_message_ = delivered_ = 0;
  epoch_ = 0;
  if (is_version_2_) {
    const bool is_marked_empty = !segments_.empty() && segments_.back().first == 0;
    if (!failure_ && !is_marked_empty) (void)or_fail(drop_partial_record());
  } else if (!segments_.empty()) {
    end_at({segments_.front().number - 1, 0});
  }
}

// The newest go first: what is left after a crash is a ring at any time. A header that cannot be written has
// the disk to blame, and what it says is found to be void when its history is compared.
void ring::end_at(const place& end) {
  while (!segments_.empty() && segments_.back().number > end.segment) {
    void_header(segments_.back().slot);
    segments_.pop_back();
  }
  used_ = end.at;
}

void ring::void_header(std::size_t slot) { (void)write_zeros(disk_, slot * segment_bytes_, header_bytes); }

// ---- beyond its size ----

void ring::keep_from(position_t first, spool& room) {
  spool_ = &room;
  kept_from_ = first;
  std::size_t count = 0;
  while (count < spooled_ && !is_kept(count)) ++count;
  drop_spooled(count);
}

// A cursor may stand at the very end of the segment before the one in which its next record begins.
bool ring::is_kept(std::size_t index) const {
  return kept_from_ != 0 && segments_[index + 1].first >= kept_from_;
}

std::size_t ring::vacate_slot() {
  const segment oldest = segments_[spooled_];
  if (is_kept(spooled_)) {
    auto at = copy_to_spool(oldest);
    if (!at) {
      loss_ = at.error();
      drop_spooled(std::min<std::size_t>(spooled_, 2));  // two, since the failed copy may have left a part
      at = copy_to_spool(oldest);
    }
    if (at) {
      segments_[spooled_++].spooled_at = *at;
      return oldest.slot;
    }
    spool_->release(spool::everything);
  }
  drop_spooled(spooled_);
  segments_.pop_front();
  return oldest.slot;
}

result<std::uint64_t> ring::copy_to_spool(const segment& from) {
  constexpr std::uint64_t piece_bytes_max = 1U << 20U;
  if (spooled_ == spooled_most)
    return error(errc::bad_file, "the spool has reached its limit of " + std::to_string(spooled_most) +
                                     " segments, whose size follows gcache.size");
  std::vector<std::byte> piece(std::min(segment_bytes_, piece_bytes_max));
  const std::array<std::span<const std::byte>, 1> pieces{piece};
  std::uint64_t begin = 0;
  for (std::uint64_t copied = 0; copied < segment_bytes_; copied += piece.size()) {
    if (auto done = disk_.read(from.slot * segment_bytes_ + copied, piece); !done) return done.error();
    const auto at = spool_->append(pieces);
    if (!at) return at.error();
    if (copied == 0) begin = *at;
  }
  return begin;
}

void ring::drop_spooled(std::size_t count) {
  if (count == 0) return;
  segments_.erase(segments_.begin(), segments_.begin() + static_cast<std::ptrdiff_t>(count));
  spooled_ -= count;
  spool_->release(segments_.front().spooled_at.value_or(spool::everything));
}

// ---- opening ----

ring::ring(disk& on, std::uint64_t bytes) : disk_(on) {
  HAUBERK_ASSERT(bytes >= bytes_min, "a ring has room for some segments");
  if (disk_.segment_bytes() == 0) {
    open(bytes);
    if (disk_.encryption() != nullptr) (void)or_fail(upgrade());
    return;
  }
  const auto labels = load(bytes);
  (void)or_fail(labels ? resume(*labels) : labels.error());
}

ring::ring(disk& on) : disk_(on) {
  constexpr std::uint64_t bytes_most = std::uint64_t{1} << 50U;
  if (disk_.segment_bytes() != 0) {
    if (const auto labels = load(bytes_min); !labels) failure_ = labels.error();
    return;
  }
  const std::uint64_t known = find_segment_bytes(bytes_most);
  open(known == 0 ? bytes_min : known * slots_most);
}

std::uint64_t ring::segment_bytes_for(std::uint64_t bytes, std::uint64_t known) {
  if (known != 0 && bytes / known >= slots_least / 4 && bytes / known <= slots_most) return known;
  return std::bit_floor(std::max(std::min(bytes / slots_least, segment_bytes_usual), bytes / slots_most * 2));
}

// A file that was made larger or smaller keeps the size of its segments, as far as that makes a ring. What
// lies behind the end of a smaller one is lost; when that was the newest part, so is the rest.
void ring::open(std::uint64_t bytes) {
  segment_bytes_ = segment_bytes_for(bytes, find_segment_bytes(bytes));
  slots_ = static_cast<std::size_t>(bytes / segment_bytes_);
  std::vector<segment> found;
  for (std::size_t slot = 0; slot < slots_most; ++slot) {
    auto one = header_at(slot * segment_bytes_);
    if (!one) continue;
    if (one->segment_bytes != segment_bytes_) {
      void_header(slot);
      continue;
    }
    one->is.slot = slot;
    found.push_back(one->is);
  }
  std::ranges::sort(found, {}, &segment::number);
  const bool is_cut = !found.empty() && found.back().slot >= slots_;
  for (; !found.empty(); found.pop_back()) {
    const segment& newest = found.back();
    const bool goes_before = segments_.empty() || newest.number + 1 == segments_.front().number;
    if (is_cut || newest.slot >= slots_ || !goes_before)
      void_header(newest.slot);  // else a file that grows again would have it between newer ones
    else
      segments_.push_front(newest);
  }
  find_tail();
}

// By the first header; when that segment was among the newest and is void, by the first one that is not.
std::uint64_t ring::find_segment_bytes(std::uint64_t bytes) {
  if (const auto first = header_at(0)) return first->segment_bytes;
  for (std::uint64_t size = std::bit_floor(bytes); size >= bytes_min / slots_least; size /= 2) {
    for (std::size_t slot = 1; slot < slots_least; ++slot) {
      const auto one = header_at(slot * size);
      if (one && one->segment_bytes == size) return size;
    }
  }
  return 0;
}

// In the newest segment in which a whole record begins; the last one may run on into the next.
void ring::find_tail() {
  used_ = segment_bytes_;  // it may be full
  for (std::size_t i = segments_.size(); i-- > 0;) {
    const segment from = segments_[i];
    if (from.begins_at == segment_bytes_) continue;
    cursor scan(*this, from.number, 0);
    history_ = from.history;
    while (const auto record = scan.next_sound()) note(*record);
    if (last_ == 0) continue;
    end_at(behind({from.number, from.begins_at}, scan.passed_bytes_));
    return find_last_message();
  }
  clear({});
}

// Views alone may fill the newest segment in which a record begins.
void ring::find_last_message() {
  for (std::size_t i = segments_.size(); i-- > 0 && last_message_ == 0;) {
    const segment& from = segments_[i];
    if (from.begins_at == segment_bytes_) continue;
    const position_t end = i + 1 < segments_.size() ? segments_[i + 1].first : last_ + 1;
    cursor scan(*this, from.number, 0);
    for (auto one = scan.next(); one && *one && (*one)->first() < end; one = scan.next())
      if (!(*one)->payloads.empty()) last_message_ = (*one)->last_message();
  }
}

std::optional<header> ring::header_at(std::uint64_t at) {
  const auto read = read_header(disk_, at);
  const std::optional<header> found = read ? *read : std::nullopt;
  return found && found->is.id == 0 ? found : std::nullopt;
}

}  // namespace hauberk::history
