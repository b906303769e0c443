// How a ring of version 2 is opened, and how one of version 1 becomes such a ring.
#include <algorithm>
#include <array>
#include <map>
#include <utility>
#include <vector>

#include "history/ring.hpp"

namespace hauberk::history {
namespace {

/// For records, also where a file with large segments is given a small size.
constexpr std::size_t usable_slots_least = 4;
constexpr std::uint64_t scanned_bytes = 1U << 20U;

}  // namespace

void ring::use_version_2() {
  is_version_2_ = true;
  slots_ = std::clamp(slots_, label_slots() + usable_slots_least + 1, grown_slots_most);
}

/// Errors: of the disk.
result<label_copies::found> ring::load(std::uint64_t bytes) {
  segment_bytes_ = disk_.segment_bytes();
  slots_ = static_cast<std::size_t>(bytes / segment_bytes_);
  use_version_2();
  auto labels = labels_.read();
  if (!labels) return labels;
  if (auto done = load_segments(labels->sound_copies > 0); !done) return done.error();
  is_end_damaged_ = newest_number_ < labels_.synced_segment();
  newest_number_ = std::max(newest_number_, labels_.synced_segment());
  if (auto done = find_last_block(); !done) return done.error();
  if (auto done = find_last_record(); !done) return done.error();
  if (!is_end_damaged_) label_ = labels->label;
  return labels;
}

// From the newest header back, as far as the segments are there. Before the first label is written, segments
// of version 1 may still be in its slots. If one was already copied, the copy counts.
result<void> ring::load_segments(bool has_labels) {
  using name = std::pair<std::uint64_t, std::uint64_t>;  // number and id
  std::map<name, segment> found;
  const std::uint64_t slots = std::min<std::uint64_t>(disk_.size() / segment_bytes_ + 1, grown_slots_most);
  for (std::size_t slot = has_labels ? label_slots() : 0; slot < slots; ++slot) {
    auto read = read_header(disk_, slot * segment_bytes_);
    if (!read) return read.error();
    std::optional<header>& one = *read;
    if (!one || one->segment_bytes != segment_bytes_) continue;
    if (one->is.id == 0 ? disk_.encryption() != nullptr : slot < label_slots()) continue;
    one->is.slot = slot;
    found[{one->is.number, one->is.id}] = one->is;
  }
  if (found.empty()) return {};
  newest_number_ = found.rbegin()->second.number;
  for (auto one = std::prev(found.end()); one != found.end();
       one = found.find({one->second.previous_number, one->second.previous_id})) {
    segment is = one->second;
    if (!segments_.empty()) is.first = std::min(is.first, segments_.front().first);  // as in `link`
    segments_.push_front(is);
  }
  return {};
}

// The newest segment ends where its chain of blocks does. That is damage if a block behind it says that all
// before it was synced.
result<void> ring::find_last_block() {
  used_ = segment_bytes_;
  if (segments_.empty() || segments_.back().id == 0) return {};
  const segment& newest = segments_.back();
  block_source from = blocks_of(newest, segment_bytes_);
  from.decrypts = nullptr;  // the checksums will do
  used_ = sector_bytes;
  stamp_ = newest.id;
  std::vector<std::byte> bytes;
  for (;;) {
    const auto is_found = read_next_block(from, used_, stamp_, bytes);
    if (!is_found) return is_found.error();
    if (!*is_found) break;
  }
  for (std::uint64_t at = round_up(used_, sector_bytes); at < segment_bytes_; at += bytes.size()) {
    bytes.resize(std::min(scanned_bytes, segment_bytes_ - at));
    if (auto done = from.read(at, bytes); !done) return done;
    for (std::size_t i = 0; i < bytes.size(); i += sector_bytes) {
      const auto head = parse_block_head(std::span(bytes).subspan(i), at + i, newest.id);
      if (head && head->follows_sync && head->previous != stamp_) is_end_damaged_ = true;
    }
  }
  return {};
}

// In the newest segment in which a whole record begins. All that is read here is synced, or has whole blocks.
result<void> ring::find_last_record() {
  for (std::size_t i = segments_.size(); i-- > 0 && last_ == 0;) {
    const segment& from = segments_[i];
    if (from.begins_at == segment_bytes_) continue;
    cursor scan(*this, from.number, 0);
    history_ = from.history;
    for (;;) {
      const auto one = scan.next();
      if (!one && one.error().code == errc::bad_file) return one.error();
      if (!one && segments_.back().id != 0) is_end_damaged_ = true;
      if (!one) break;
      const std::optional<past>& record = *one;
      if (!record) break;
      note(*record);
    }
    has_partial_record_ = scan.filled_bytes_ != scan.passed_bytes_;
  }
  if (last_ == 0) history_ = {};
  if (last_ != 0) find_last_message();
  return {};
}

/// Makes what was found the truth on disk, so that nothing else can turn up later.
result<void> ring::resume(const label_copies::found& labels) {
  if (auto done = sync_disk(); !done) return done;  // the last process may have left unsynced writes
  if (labels.sound_copies > 0 && (is_end_damaged_ || !labels.are_equal)) {
    // Otherwise sectors of the next label could complete a torn one.
    if (auto done = labels_.erase_older(); !done) return done;
    if (auto done = sync_disk(); !done) return done;
    if (auto done = save_label(); !done) return done;
  }
  const bool is_sound = !segments_.empty() && segments_.back().id != 0 && !is_end_damaged_;
  if (auto done = is_sound && !has_partial_record_ ? close_end() : drop_partial_record(); !done) return done;
  if (labels.sound_copies > 0) return {};
  for (std::size_t i = spooled_; i < segments_.size(); ++i) {
    if (segments_[i].slot >= label_slots()) continue;
    if (auto done = move_to_free_slot(segments_[i]); !done) return done;
  }
  return save_label();
}

// An empty block that stays. It breaks a torn block for good, which sectors of a later one could complete.
result<void> ring::close_end() {
  const std::uint64_t at = next_block_at();
  is_end_marked_ = true;
  if (at == segment_bytes_) return {};
  const auto head = write_empty_block();
  if (!head) return head.error();
  used_ = at + block_head::bytes;
  stamp_ = head->stamp;
  return sync_disk();
}

// ---- from version 1 ----

// Its segments stay as they are until they are overwritten. Once the disk says version 2, the rest is what
// `resume` does after any power cut.
result<void> ring::upgrade() {
  if (auto done = sync_disk(); !done) return done;
  if (auto done = disk_.upgrade(segment_bytes_); !done) return done;
  use_version_2();
  newest_number_ = segments_.empty() ? 0 : segments_.back().number;
  return resume({});
}

result<void> ring::move_to_free_slot(segment& moved) {
  segment copy = moved;
  copy.slot = free_slot();
  std::vector<std::byte> bytes;
  for (std::uint64_t at = header_bytes; at < segment_bytes_; at += bytes.size()) {
    bytes.resize(std::min(scanned_bytes, segment_bytes_ - at));
    const std::array<std::span<const std::byte>, 1> pieces{bytes};
    if (auto done = disk_.read(moved.slot * segment_bytes_ + at, bytes); !done) return done;
    if (auto done = disk_.write(copy.slot * segment_bytes_ + at, pieces); !done) return done;
  }
  if (auto done = sync_disk(); !done) return done;
  if (auto done = write_header(disk_, copy, segment_bytes_); !done) return done;
  moved = copy;
  return sync_disk();
}

}  // namespace hauberk::history
