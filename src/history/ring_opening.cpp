// How a ring of version 2 is opened, and how one of version 1 becomes such a ring.
#include <algorithm>
#include <array>
#include <map>
#include <utility>
#include <vector>

#include "base/limits.hpp"
#include "history/ring.hpp"

namespace hauberk::history {
namespace {

constexpr std::uint64_t scanned_bytes = 1U << 20U;

}  // namespace

void ring::use_version_2() {
  is_version_2_ = true;
  slots_ = std::clamp(slots_, label_slots() + usable_slots_least + 1, grown_slots_most);
}

/// Errors: of the disk.
result<two_copies::found> ring::load(std::uint64_t bytes) {
  segment_bytes_ = disk_.segment_bytes();
  slots_ = static_cast<std::size_t>(bytes / segment_bytes_);
  use_version_2();
  auto labels = labels_.read();
  if (!labels) return labels;
  if (auto done = load_segments(labels->sound_copies > 0); !done) return done.error();
  auto proofs = labels->sound_copies > 0 ? proofs_.read() : result<two_copies::found>(two_copies::found());
  if (!proofs) return proofs;
  proof_ = sync_proof::from(proofs->content);
  is_end_damaged_ = newest_number_ < std::max(labels_.synced_segment(), proof_.segment);
  newest_number_ = std::max({newest_number_, labels_.synced_segment(), proof_.segment});
  if (auto done = find_last_block(); !done) return done.error();
  if (auto done = find_last_record(); !done) return done.error();
  // A later segment than that of the proof may have begun with a cut.
  const bool is_proof_newest = proof_.segment != 0 && proof_.segment == newest_number_;
  is_end_damaged_ = is_end_damaged_ || (is_proof_newest && last_ < proof_.last);
  if (is_end_damaged_ && (!is_proof_newest || segments_.empty())) return labels;
  const auto had = is_end_damaged_ ? last_behind_proof() : result<position_t>(position_t{0});
  if (!had) return had.error();
  // A segment that is gone may have begun with a cut, and what was cut is back then.
  const bool is_segment_gone = is_end_damaged_ && segments_.back().number < proof_.segment;
  if (is_segment_gone && *had < last_) return labels;
  lost_upto_ = std::max(proof_.lost_upto, is_segment_gone || *had > last_ ? *had : 0);
  if (is_proof_newest) delivered_ = proof_.delivered;
  label_ = labels->content;
  return labels;
}

// The last sync before a power cut may have no proof.
result<position_t> ring::last_behind_proof() const {
  const segment in{.history = {}, .id = proof_.segment_id, .slot = static_cast<std::size_t>(proof_.slot)};
  const block_source from = blocks_of(in, segment_bytes_);
  past_reader records(base::limits::payload_bytes_max);
  position_t last = proof_.last;
  std::vector<std::byte> block;
  for (std::uint64_t at = proof_.end, stamp = proof_.stamp;;) {
    const auto is_found = read_next_block(from, at, stamp, block);
    if (!is_found) return is_found.error();
    if (!*is_found) return last;
    for (std::span<const std::byte> rest = block; !rest.empty();) {
      const std::span<std::byte> into = records.space();
      const std::size_t count = std::min(into.size(), rest.size());
      std::ranges::copy(rest.first(count), into.begin());
      records.filled(count);
      rest = rest.subspan(count);
      for (;;) {
        const auto one = records.next();
        if (!one) return last;
        const std::optional<past>& record = *one;
        if (!record) break;
        last = record->last();
      }
    }
  }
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
  damaged_segment_.reset();  // the ring ends before that
  if (last_ != 0) find_last_message();
  return {};
}

/// Makes what was found the truth on disk, so that nothing else can turn up later.
result<void> ring::resume(const two_copies::found& labels) {
  if (auto done = sync_disk(); !done) return done;  // the last process may have left unsynced writes
  for (int copy = 0; lost_upto_ != proof_.lost_upto && copy < 2; ++copy) {
    sync_proof noted = proof_;
    noted.lost_upto = lost_upto_;
    if (auto done = proofs_.write(noted.bytes(), noted.segment); !done) return done;
    if (auto done = sync_disk(); !done) return done;
  }
  if (labels.sound_copies > 0 && (label_ != labels.content || !labels.are_equal)) {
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
  if (at == segment_bytes_) return {};
  const block_head head{segments_.back().id, stamp_, dice_.next(), true};
  const auto end = write_block(disk_, segments_.back().slot * segment_bytes_, at, head, {});
  if (!end) return end.error();
  used_ = *end;
  stamp_ = head.stamp;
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
