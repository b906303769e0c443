// How a ring of version 2 finds damage before its entries are needed, and what it gives up then.
#include <algorithm>
#include <vector>

#include "history/ring.hpp"

namespace hauberk::history {

// A block that cannot be read counts as damaged.
void ring::scrub(std::uint64_t bytes) {
  if (label_.empty() || failure_ || damaged_segment_) return;
  auto in = std::ranges::lower_bound(segments_, scrubbed_.segment, {}, &segment::number);
  std::vector<std::byte> block;
  for (std::uint64_t left = bytes; left > 0 && in != segments_.end();) {
    const bool is_skipped = in->id == 0 || in->spooled_at;
    if (!is_skipped && in->number != scrubbed_.segment && !scrub_header(*in)) return;
    const std::uint64_t end = std::next(in) == segments_.end() ? used_ : std::next(in)->previous_end;
    if (is_skipped || scrubbed_.at >= end) {
      ++in;
      continue;
    }
    disk_.forget_cached(in->slot * segment_bytes_ + scrubbed_.at, left);
    block_source from = blocks_of(*in, end);
    from.decrypts = nullptr;  // the checksums will do
    while (left > 0 && scrubbed_.at < end) {
      const std::uint64_t before = scrubbed_.at;
      if (const auto is_found = read_next_block(from, scrubbed_.at, scrubbed_.stamp, block);
          !is_found || !*is_found)
        return void(damaged_segment_ = in->number);
      left -= std::min(left, scrubbed_.at - before);
    }
  }
  if (in != segments_.end()) return;
  scrubbed_ = {};
  if (!has_sound_copies()) damaged_segment_ = 0;
}

bool ring::scrub_header(const segment& of) {
  scrubbed_ = {of.number, sector_bytes, of.id};
  disk_.forget_cached(of.slot * segment_bytes_, sector_bytes);
  const auto read = read_header(disk_, of.slot * segment_bytes_);
  const std::optional<header> found = read ? *read : std::nullopt;
  if (!found || found->is.id != of.id) damaged_segment_ = of.number;
  return !damaged_segment_;
}

bool ring::has_sound_copies() const {
  disk_.forget_cached(0, two_copies::of_proof.end());
  const auto labels = two_copies(disk_, two_copies::of_label).read();
  const auto proofs = two_copies(disk_, two_copies::of_proof).read();
  return labels && labels->sound_copies == 2 && proofs && sync_proof::from(proofs->content) == proof_;
}

position_t ring::readable_upto(position_t from) const {
  position_t reached = from - 1;
  for (cursor records = read(from); const auto record = records.next_sound();) reached = record->last();
  return reached;
}

void ring::pass_over_damage(position_t from) {
  for (; readable_upto(from) < last_ && damaged_segment_ && spooled_ == 0; from = std::max(from, first())) {
    const std::size_t next = index_of(*damaged_segment_) + 1;
    const bool has_entries_after = next < segments_.size() && segments_[next].first <= last_;
    if (!has_entries_after) return;
    segments_.erase(segments_.begin(), segments_.begin() + static_cast<std::ptrdiff_t>(next));
    damaged_segment_.reset();
  }
}

// The copies are written again from memory. A segment without its header ends the chain.
result<void> ring::give_up_damaged() {
  if (auto done = sync(); !done) return done;
  if (auto done = save_label(); !done) return done;
  for (int copy = 0; copy < 2; ++copy) {
    proof_ = {};
    if (auto done = sync_the_proof(); !done) return done;
  }
  const std::size_t index = index_of(damaged_segment_.value_or(0));
  if (index >= spooled_ && index + 1 < segments_.size()) {
    if (auto done = write_zeros(disk_, segments_[index].slot * segment_bytes_, sector_bytes); !done)
      return done;
  }
  return sync_disk();
}

}  // namespace hauberk::history
