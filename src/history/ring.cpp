#include "history/ring.hpp"

#include <algorithm>
#include <array>
#include <bit>
#include <cstring>
#include <utility>
#include <vector>

#include "base/assert.hpp"
#include "wire/checksum.hpp"

namespace hauberk::history {
namespace {

constexpr std::uint64_t version = 1;
constexpr std::array<char, 8> magic{'H', 'B', 'K', 'H', 'I', 'S', 'T', '1'};
constexpr std::size_t header_bytes = 72, summed_at = magic.size() + 4;
constexpr std::size_t slots_least = 64, slots_most = 1024;
/// Of a large file: one segment is read when it is opened.
constexpr std::uint64_t segment_bytes_usual = 32U << 20U;
/// Each takes some memory. A ring has 128 segments at most, unless it is larger than 4 GiB.
constexpr std::size_t spooled_most = 256U << 10U;

/// Numbers one behind the other.
class fields {
 public:
  explicit fields(std::span<std::byte> in) : rest_(in) {}
  void put(std::uint64_t value, std::size_t bytes = 8) {
    for (std::size_t i = 0; i < bytes; ++i, value >>= 8U) rest_[i] = static_cast<std::byte>(value);
    rest_ = rest_.subspan(bytes);
  }
  std::uint64_t take(std::size_t bytes = 8) {
    std::uint64_t value = 0;
    for (std::size_t i = bytes; i-- > 0;) value = value << 8U | std::to_integer<std::uint64_t>(rest_[i]);
    rest_ = rest_.subspan(bytes);
    return value;
  }

 private:
  std::span<std::byte> rest_;
};

error damaged() {
  return {errc::refused, "the history file is damaged there, or was overwritten while it was read"};
}

}  // namespace

ring::ring(disk& on, std::uint64_t bytes) : disk_(on) {
  HAUBERK_ASSERT(bytes >= bytes_min, "a ring has room for some segments");
  open(bytes);
}

position_t ring::first() const {
  return segments_.empty() || segments_.front().first > last_ ? 0 : segments_.front().first;
}

// ---- writing ----

result<void> ring::append(past what) {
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
  if (kept_from_ == 0 && bytes > (slots_ - 2) * (segment_bytes_ - header_bytes)) {
    clear(history);
    last_ = what.last();
    return {};
  }
  if (first() != 0) HAUBERK_ASSERT(what.first() == last_ + 1, "the history has no gap");
  if (segments_.empty() || used_ == segment_bytes_) {
    auto begun = begin_segment({0, header_bytes, what.first(), what.what.previous_epoch, history_});
    if (!begun) return begun;
  }
  if (auto done = put(pieces, bytes, {0, 0, what.last() + 1, what.what.entry_epoch, history}); !done)
    return done;
  note(what);
  return {};
}

/// `after`: what the header of a segment says that these bytes run on into.
result<void> ring::put(std::span<const std::span<const std::byte>> pieces, std::uint64_t bytes,
                       const segment& after) {
  std::size_t taken = 0;  // of the first piece
  std::vector<std::span<const std::byte>> now;
  while (bytes > 0) {
    if (used_ == segment_bytes_) {
      segment next = after;
      next.begins_at = std::min(header_bytes + bytes, segment_bytes_);
      if (auto begun = begin_segment(next); !begun) return begun;
    }
    now.clear();
    std::uint64_t room = std::min(segment_bytes_ - used_, bytes);
    const std::uint64_t at = segments_.back().slot * segment_bytes_ + used_;
    used_ += room;
    bytes -= room;
    while (room > 0) {
      const std::size_t count = std::min<std::uint64_t>(pieces.front().size() - taken, room);
      if (count > 0) now.push_back(pieces.front().subspan(taken, count));
      room -= count;
      taken += count;
      if (taken < pieces.front().size()) continue;
      pieces = pieces.subspan(1);
      taken = 0;
    }
    if (auto written = disk_.write(at, now); !written) return written;
  }
  return {};
}

/// In the place of the oldest one, if there is no other.
result<void> ring::begin_segment(segment made) {
  made.number = segments_.empty() ? 1 : segments_.back().number + 1;
  made.slot = segments_.size() - spooled_ == slots_ ? vacate_slot() : free_slot();
  if (auto synced = disk_.sync(); !synced) return synced;
  segments_.push_back(made);
  used_ = header_bytes;
  return write_header(made);
}

std::size_t ring::free_slot() const {
  std::vector<bool> is_taken(slots_);
  for (std::size_t i = spooled_; i < segments_.size(); ++i) is_taken[segments_[i].slot] = true;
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
  drop_spooled(spooled_);
  if (first() == 0 || upto < first()) {
    clear(history_);
    return {};
  }
  cursor from = read(upto + 1);
  const auto crossed = from.next();
  if (!crossed) return crossed.error();
  if (!*crossed) return damaged();
  const past& record = **crossed;
  const segment* begun = find(from.begun_in_);
  end_at(behind({begun->number, begun->begins_at}, from.read_.given_bytes() - from.read_.newest_bytes()));
  last_ = record.first() - 1;
  last_message_ = 0;
  epoch_ = record.what.previous_epoch;
  history_ = from.history_;
  if (auto ended = end_records(); !ended) return ended;
  return record.first() > upto ? result<void>() : append(record.until(upto));
}

void ring::clear(const uuid& history) {
  drop_spooled(spooled_);
  if (!segments_.empty()) end_at({segments_.front().number - 1, 0});
  history_ = history;
  last_ = last_message_ = 0;
  epoch_ = 0;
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

void ring::void_header(std::size_t slot) {
  const std::array<std::byte, header_bytes> none{};
  const std::array<std::span<const std::byte>, 1> zeros{none};
  (void)disk_.write(slot * segment_bytes_, zeros);
}

/// What stood there before is no record any more.
result<void> ring::end_records() {
  const std::array<std::byte, 16> none{};
  const std::array<std::span<const std::byte>, 1> zeros{
      std::span(none).first(std::min<std::uint64_t>(none.size(), segment_bytes_ - used_))};
  return disk_.write(segments_.back().slot * segment_bytes_ + used_, zeros);
}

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

ring::ring(disk& on) : disk_(on) {
  constexpr std::uint64_t bytes_most = std::uint64_t{1} << 50U;
  const std::uint64_t known = find_segment_bytes(bytes_most);
  open(known == 0 ? bytes_min : known * slots_most);
}

// A file that was made larger or smaller keeps the size of its segments, as far as that makes a ring. What
// lies behind the end of a smaller one is lost; when that was the newest part, so is the rest.
void ring::open(std::uint64_t bytes) {
  segment_bytes_ =
      std::bit_floor(std::max(std::min(bytes / slots_least, segment_bytes_usual), bytes / slots_most * 2));
  if (const std::uint64_t known = find_segment_bytes(bytes); known != 0) {
    const std::uint64_t slots = bytes / known;
    if (slots >= slots_least / 4 && slots <= slots_most) segment_bytes_ = known;
  }
  slots_ = static_cast<std::size_t>(bytes / segment_bytes_);
  std::vector<segment> found;
  for (std::size_t slot = 0; slot < slots_most; ++slot) {
    auto one = read_header(slot * segment_bytes_);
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
  if (const auto first = read_header(0)) return first->segment_bytes;
  for (std::uint64_t size = std::bit_floor(bytes); size >= bytes_min / slots_least; size /= 2) {
    for (std::size_t slot = 1; slot < slots_least; ++slot) {
      const auto one = read_header(slot * size);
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
    bool is_any = false;
    for (auto one = scan.next(); one && *one; one = scan.next(), is_any = true) note(**one);
    if (!is_any) continue;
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

std::optional<ring::header> ring::read_header(std::uint64_t at) {
  std::array<std::byte, header_bytes> bytes{};
  if (!disk_.read(at, bytes) || std::memcmp(bytes.data(), magic.data(), magic.size()) != 0)
    return std::nullopt;
  fields from{std::span(bytes).subspan(magic.size())};
  if (from.take(4) != wire::crc32c(std::span(bytes).subspan(summed_at)) || from.take(4) != version)
    return std::nullopt;
  header made;
  made.is.number = from.take();
  made.segment_bytes = from.take();
  made.is.begins_at = from.take();
  made.is.first = from.take();
  made.is.epoch = from.take();
  std::memcpy(made.is.history.bytes.data(), bytes.data() + header_bytes - 16, 16);
  const bool is_sound = made.is.number != 0 && std::has_single_bit(made.segment_bytes) &&
                        made.is.begins_at >= header_bytes && made.is.begins_at <= made.segment_bytes &&
                        made.is.first != 0;
  return is_sound ? std::optional(made) : std::nullopt;
}

result<void> ring::write_header(const segment& what) {
  std::array<std::byte, header_bytes> bytes{};
  std::memcpy(bytes.data(), magic.data(), magic.size());
  fields into{std::span(bytes).subspan(summed_at)};
  into.put(version, 4);
  into.put(what.number);
  into.put(segment_bytes_);
  into.put(what.begins_at);
  into.put(what.first);
  into.put(what.epoch);
  std::memcpy(bytes.data() + header_bytes - 16, what.history.bytes.data(), 16);
  fields{std::span(bytes).subspan(magic.size())}.put(wire::crc32c(std::span(bytes).subspan(summed_at)), 4);
  const std::array<std::span<const std::byte>, 1> whole{bytes};
  return disk_.write(what.slot * segment_bytes_, whole);
}

// ---- reading ----

const ring::segment* ring::find(std::uint64_t number) const {
  if (segments_.empty() || number < segments_.front().number || number > segments_.back().number)
    return nullptr;
  return &segments_[number - segments_.front().number];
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

ring::cursor::cursor(const ring& of, std::uint64_t segment, position_t wanted)
    : of_(&of), begun_in_(segment), segment_(segment), wanted_(wanted) {
  const ring::segment& from = *of.find(segment);
  at_ = from.begins_at;
  next_ = from.first;
  epoch_ = from.epoch;
  history_ = from.history;
}

result<bool> ring::cursor::fill() {
  const ring::segment* in = of_->find(segment_);
  if (in == nullptr) return damaged();
  const bool is_newest = in == &of_->segments_.back();
  const std::uint64_t end = is_newest ? of_->used_ : of_->segment_bytes_;
  if (at_ >= end) {
    if (is_newest) return false;
    ++segment_;
    at_ = header_bytes;
    return fill();
  }
  std::span<std::byte> into = read_.space();
  into = into.first(std::min<std::uint64_t>(into.size(), end - at_));
  const auto done = in->spooled_at ? of_->spool_->read(*in->spooled_at + at_, into)
                                   : of_->disk_.read(in->slot * of_->segment_bytes_ + at_, into);
  if (!done) return done.error();
  at_ += into.size();
  read_.filled(into.size());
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
    const past& record = **one;
    const base::epoch_t before = record.what.previous_epoch;
    if (record.first() != next_ || (epoch_ != 0 && before != 0 && before != epoch_)) return damaged();
    passed_bytes_ = read_.given_bytes();
    next_ = record.last() + 1;
    epoch_ = record.what.entry_epoch;
    if (record.last() >= wanted_) return one;
    history_ = record.history_after(history_);
  }
}

}  // namespace hauberk::history
