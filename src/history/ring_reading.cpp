// How the records of a ring are found and read, in segments of either version.
#include <algorithm>
#include <memory>
#include <variant>

#include "base/assert.hpp"
#include "history/ring.hpp"

namespace hauberk::history {

std::size_t ring::index_of(std::uint64_t number) const {
  const auto found = std::ranges::lower_bound(segments_, number, {}, &segment::number);
  if (found == segments_.end() || found->number != number) return segments_.size();
  return static_cast<std::size_t>(found - segments_.begin());
}

result<void> ring::read_segment(const segment& in, std::uint64_t at, std::span<std::byte> into) const {
  return in.spooled_at ? spool_->read(*in.spooled_at + at, into)
                       : disk_.read(in.slot * segment_bytes_ + at, into);
}

block_source ring::blocks_of(const segment& in, std::uint64_t end) const {
  return {[this, &in](std::uint64_t at, std::span<std::byte> into) { return read_segment(in, at, into); },
          in.id, end, disk_.encryption()};
}

ring::place ring::behind(place from, std::uint64_t bytes) const {
  while (bytes > segment_bytes_ - from.at) {
    bytes -= segment_bytes_ - from.at;
    from = {from.segment + 1, header_bytes};
  }
  return {from.segment, from.at + bytes};
}

ring::cursor ring::read(position_t from) const {
  HAUBERK_ASSERT(first() != 0 && from >= first() && from <= last_, "what is read is in the ring");
  const auto after =
      std::ranges::partition_point(segments_, [&](const segment& one) { return one.first <= from; });
  auto begin = std::prev(after);
  while (begin->begins_at == segment_bytes_) --begin;  // there is one, since `first` is in the ring
  return {*this, begin->number, from};
}

result<std::vector<replica::boundary>> ring::epochs_from(position_t first) const {
  std::vector<replica::boundary> found;
  for (cursor records = read(first);;) {
    const auto one = records.next();
    if (!one) return one.error();
    const std::optional<past>& record = *one;
    if (!record) return found.empty() ? damaged_ring() : result<std::vector<replica::boundary>>(found);
    const base::epoch_t epoch = record->what.entry_epoch;
    if (found.empty() || found.back().epoch != epoch) found.push_back({epoch, record->first()});
  }
}

result<past> ring::entry_at(position_t position) const {
  const auto one = read(position).next();
  if (!one) return one.error();
  const std::optional<past>& record = *one;
  if (!record) return damaged_ring();
  return record->from(position).until(position);
}

replica::view_ptr ring::line_after(position_t position) const {
  if (first() == 0 || position + 1 < first() || position >= last_) return nullptr;
  const auto line = std::make_shared<replica::view>();
  line->history = history_;
  for (cursor records = read(position + 1); const auto record = records.next_sound();) {
    for (const replica::order_item& item : record->what.items) {
      const auto* const view = std::get_if<replica::order_view>(&item);
      if (view == nullptr || view->what->history != history_) continue;
      line->root = view->what->root;
      line->forks = view->what->forks;
    }
  }
  return line;
}

// Records are read forwards only. So it looks at ever longer ends, and not at all of a large file.
replica::view_ptr ring::newest_view() const {
  replica::view_ptr newest;
  constexpr position_t shortest_end = 1024;
  for (position_t from = last_ + 1, span = shortest_end; first() != 0 && from > first() && !newest;
       span *= 2) {
    from -= std::min(span, from - first());
    for (cursor records = read(from); const auto record = records.next_sound();) {
      for (const replica::order_item& item : record->what.items)
        if (const auto* const view = std::get_if<replica::order_view>(&item)) newest = view->what;
    }
  }
  return newest;
}

bool ring::has_voter_after(position_t position, const std::string& name) const {
  if (first() == 0 || position >= last_) return false;
  for (cursor records = read(std::max(position + 1, first())); const auto record = records.next_sound();) {
    position_t at = record->first();
    for (const replica::order_item& item : record->what.items) {
      const auto* const view = std::get_if<replica::order_view>(&item);
      const replica::member* const voter =
          view != nullptr && at > position ? view->what->find_name(name) : nullptr;
      if (voter != nullptr && voter->weight > 0) return true;
      at += replica::count_of(item);
    }
  }
  return false;
}

position_t ring::first_in_later_segment(position_t position) const {
  const auto later = std::ranges::upper_bound(segments_, position, {}, &segment::first);
  return later == segments_.end() ? 0 : later->first;
}

ring::cursor::cursor(const ring& of, std::uint64_t number, position_t wanted)
    : of_(&of), begun_in_(number), wanted_(wanted) {
  const segment& from = of.segments_[of.index_of(number)];
  enter(from);
  if (from.id == 0) at_ = from.begins_at;
  is_within_record_ = at_ != from.begins_at;
  next_ = from.first;
  epoch_ = from.epoch;
  history_ = from.history;
}

void ring::cursor::enter(const segment& next) {
  segment_ = next.number;
  at_ = next.id == 0 ? header_bytes : sector_bytes;
  stamp_ = next.id;
}

result<void> ring::cursor::read_block(const segment& in, std::uint64_t end) {
  const auto is_found = read_next_block(of_->blocks_of(in, end), at_, stamp_, block_);
  const bool is_passed_over = std::exchange(is_within_record_, false);
  block_given_ = 0;
  if (!is_found || !*is_found || is_passed_over) block_.clear();
  if (!is_found || !*is_found) of_->damaged_segment_ = in.number;
  if (!is_found) return is_found.error();
  return *is_found ? result<void>() : damaged_ring();
}

result<bool> ring::cursor::fill() {
  const std::size_t index = of_->index_of(segment_);
  if (index == of_->segments_.size()) return damaged_ring();
  const segment& in = of_->segments_[index];
  const bool is_newest = index + 1 == of_->segments_.size();
  const std::uint64_t end = is_newest ? of_->used_ : of_->segments_[index + 1].previous_end;
  if (at_ > end && !is_newest) return damaged_ring();  // it was cut meanwhile
  if (block_given_ == block_.size()) {
    if (at_ >= end) {
      if (!is_newest) enter(of_->segments_[index + 1]);
      return !is_newest;
    }
    if (in.id != 0) {
      if (auto done = read_block(in, end); !done) return done.error();
      return true;
    }
  }
  std::span<std::byte> into = read_.space();
  if (in.id != 0) {
    into = into.first(std::min(into.size(), block_.size() - block_given_));
    std::ranges::copy(std::span(block_).subspan(block_given_, into.size()), into.begin());
    block_given_ += into.size();
  } else {
    into = into.first(std::min<std::uint64_t>(into.size(), end - at_));
    if (auto done = of_->read_segment(in, at_, into); !done) return done.error();
    at_ += into.size();
  }
  read_.filled(into.size());
  filled_bytes_ += into.size();
  return true;
}

result<std::optional<past>> ring::cursor::next() {
  for (;;) {
    auto one = read_.next();
    if (!one) return one.error();
    if (!*one) {
      const auto more = fill();
      if (!more) return more.error();
      if (!*more) return std::optional<past>();
      continue;
    }
    past& record = **one;
    const base::epoch_t before = record.what.previous_epoch;
    if (record.first() != next_ || (epoch_ != 0 && before != 0 && before != epoch_)) return damaged_ring();
    // A cut of version 2 leaves the bytes of the record that it crosses.
    if (const std::size_t after = of_->index_of(segment_) + 1; after < of_->segments_.size()) {
      const position_t end = of_->segments_[after].first;
      if (end <= record.first()) return damaged_ring();
      if (end <= record.last()) record = record.until(end - 1);
    }
    earlier_bytes_ = std::exchange(passed_bytes_, read_.seen_bytes());
    next_ = record.last() + 1;
    epoch_ = record.what.entry_epoch;
    if (record.last() >= wanted_) return one;
    history_ = record.history_after(history_);
  }
}

}  // namespace hauberk::history
