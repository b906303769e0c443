// A ring gives back what was put into it, however it was closed, cut or damaged; and never anything else.
#include "history/ring.hpp"

#include <gtest/gtest.h>

#include <map>
#include <string>

#include "base/random.hpp"
#include "memory_disk.hpp"

namespace hauberk::history {
namespace {

using testing::memory_disk;

constexpr std::uint64_t small = ring::bytes_min;

uuid named(std::uint8_t name) {
  uuid made;
  made.bytes[0] = name;
  return made;
}

/// A history as its members agree on it: what stands where.
class story {
 public:
  explicit story(std::uint64_t seed) : dice_(seed) {}

  /// The next record of it.
  past next(std::size_t payload_bytes_max) {
    past made;
    made.what.first = last_ + 1;
    made.what.previous_epoch = last_epoch_;
    if (dice_.percent(10)) ++epoch_;
    made.what.entry_epoch = last_epoch_ = epoch_;
    if (dice_.percent(5)) {
      replica::view seen;
      seen.history = history_;
      seen.number = ++views_;
      made.what.items.emplace_back(replica::order_view{std::make_shared<const replica::view>(seen)});
      texts_[++last_] = "view " + std::to_string(views_);
      return made;
    }
    const auto count = static_cast<std::uint32_t>(1 + dice_.below(payload_bytes_max > 1000 ? 2 : 200));
    made.what.items.emplace_back(replica::order_run{{named(7), 1}, sequence_ + 1, count});
    sequence_ += count;
    for (std::uint32_t i = 0; i < count; ++i) {
      std::string text = std::to_string(++last_) + " in epoch " + std::to_string(epoch_) + " ";
      text.resize(text.size() + dice_.below(payload_bytes_max), static_cast<char>('a' + last_ % 26));
      made.payloads.push_back(base::buffer::copy(text));
      texts_[last_] = std::move(text);
    }
    return made;
  }
  /// It went on from there in another way.
  void fork(position_t upto, const uuid& history) {
    texts_.erase(texts_.upper_bound(upto), texts_.end());
    last_ = upto;
    last_epoch_ = 0;  // as if it were not known
    ++epoch_;
    history_ = history;
  }
  [[nodiscard]] position_t last() const { return last_; }
  [[nodiscard]] const std::string& at(position_t position) const { return texts_.at(position); }

 private:
  base::random dice_;
  std::map<position_t, std::string> texts_;
  uuid history_ = named(1);
  position_t last_ = 0;
  std::uint64_t views_ = 0;
  replica::sequence_t sequence_ = 0;
  base::epoch_t epoch_ = 1, last_epoch_ = 0;
};

/// What the ring says stands from `from` on; an error ends it.
std::map<position_t, std::string> read_all(const ring& from, position_t first) {
  std::map<position_t, std::string> found;
  ring::cursor at = from.read(first);
  for (auto one = at.next(); one && *one; one = at.next()) {
    position_t next = (*one)->first();
    std::size_t payload = 0;
    for (const auto& item : (*one)->what.items) {
      if (const auto* view = std::get_if<replica::order_view>(&item)) {
        found[next++] = "view " + std::to_string(view->what->number);
      } else {
        for (std::uint32_t i = 0; i < std::get<replica::order_run>(item).count; ++i)
          found[next++] = (*one)->payloads[payload++].text();
      }
    }
  }
  return found;
}

void expect_whole(const ring& kept, const story& told) {
  ASSERT_NE(kept.first(), 0U);
  const auto found = read_all(kept, kept.first());
  ASSERT_FALSE(found.empty());
  EXPECT_EQ(found.begin()->first, kept.first());
  EXPECT_EQ(found.rbegin()->first, kept.last());
  EXPECT_EQ(found.size(), kept.last() - kept.first() + 1);
  for (const auto& [position, text] : found) ASSERT_TRUE(text == told.at(position)) << position;
}

/// In memory, for so many bytes.
class memory_spool final : public spool {
 public:
  explicit memory_spool(std::size_t room) : room_(room) {}
  result<std::uint64_t> append(std::span<const std::span<const std::byte>> pieces) override {
    const std::uint64_t at = bytes_.size();
    for (const auto& piece : pieces) bytes_.insert(bytes_.end(), piece.begin(), piece.end());
    if (used() <= room_) return at;
    bytes_.resize(at);
    return error(errc::bad_file, "it is full");
  }
  result<void> read(std::uint64_t at, std::span<std::byte> into) override {
    if (at < released_ || at + into.size() > bytes_.size()) return error(errc::bad_file, "it is not there");
    std::ranges::copy(std::span(bytes_).subspan(at, into.size()), into.begin());
    return {};
  }
  void release(std::uint64_t upto) override { released_ = std::min<std::uint64_t>(upto, bytes_.size()); }
  [[nodiscard]] std::uint64_t used() const { return bytes_.size() - released_; }

 private:
  const std::size_t room_;
  std::vector<std::byte> bytes_;
  std::uint64_t released_ = 0;
};

void go_round(ring& kept, const memory_disk& disk, story& told, std::uint64_t times) {
  for (const std::uint64_t end = disk.written + times * small; disk.written < end;)
    ASSERT_TRUE(kept.append(told.next(100'000)));
}

TEST(ring_with_spool, keeps_what_it_is_told_to_and_stays_a_ring_of_its_size) {
  memory_disk disk;
  memory_spool room(10 * small);
  story told(1);
  ring kept(disk, small);
  go_round(kept, disk, told, 2);
  const position_t wanted = kept.last();
  kept.keep_from(wanted, room);
  go_round(kept, disk, told, 3);
  EXPECT_LE(kept.first(), wanted);
  EXPECT_FALSE(kept.take_loss());
  expect_whole(kept, told);
  EXPECT_LE(disk.bytes.size(), small);
  const ring after_crash(disk, small);
  EXPECT_EQ(after_crash.last(), told.last());
  expect_whole(after_crash, told);

  const std::uint64_t before = room.used();
  kept.keep_from((wanted + kept.last()) / 2, room);
  EXPECT_LT(room.used(), before / 2);
  expect_whole(kept, told);
  kept.keep_from(0, room);
  EXPECT_EQ(room.used(), 0U);
  EXPECT_EQ(kept.first(), after_crash.first());
}

TEST(ring_with_spool, loses_the_oldest_when_that_is_full_and_can_be_cut) {
  for (const std::size_t bytes : {std::size_t{0}, std::size_t{small}}) {
    memory_disk disk;
    memory_spool room(bytes);
    story told(2);
    ring kept(disk, small);
    kept.keep_from(1, room);
    go_round(kept, disk, told, 3);
    EXPECT_GT(kept.first(), 1U);
    EXPECT_TRUE(kept.take_loss());
    EXPECT_GE(room.used(), bytes / 4 * 3);
    expect_whole(kept, told);
    told.fork(told.last() - 5, named(2));
    ASSERT_TRUE(kept.cut(told.last()));
    go_round(kept, disk, told, 1);
    expect_whole(kept, told);
  }
}

class rings : public ::testing::TestWithParam<std::size_t> {};  // bytes of a payload, at most

TEST_P(rings, keep_the_newest_and_open_again) {
  for (std::uint64_t seed = 1; seed <= 2; ++seed) {
    memory_disk disk;
    story told(seed);
    std::uint64_t bytes = 0;
    while (bytes < 2 * small) {  // it goes round
      ring kept(disk, small);
      if (told.last() != 0) {
        ASSERT_EQ(kept.last(), told.last());
        expect_whole(kept, told);
      }
      for (int i = 0; i < 150; ++i) {
        const past one = told.next(GetParam());
        for (const auto& payload : one.payloads) bytes += payload.size();
        bytes += 100;
        ASSERT_TRUE(kept.append(one));
      }
      expect_whole(kept, told);
      const position_t middle = kept.first() + (kept.last() - kept.first()) / 2;
      const auto rest = read_all(kept, middle);
      EXPECT_LE(rest.begin()->first, middle);
      EXPECT_EQ(rest.rbegin()->first, kept.last());
    }
    EXPECT_LE(disk.bytes.size(), small);
  }
}

TEST_P(rings, lose_no_more_than_their_tail_when_the_process_dies) {
  base::random dice(5);
  for (int round = 0; round < 30; ++round) {
    memory_disk disk;
    story told(static_cast<std::uint64_t>(round));
    disk.dies_after = 1000 + dice.below(2 * small);
    position_t safe = 0;
    {
      ring kept(disk, small);
      for (;;) {
        const past one = told.next(GetParam());
        if (!kept.append(one)) break;
        safe = kept.last();
      }
    }
    disk.heal();
    ring again(disk, small);
    if (safe == 0) continue;
    EXPECT_GE(again.last(), safe);
    expect_whole(again, told);
    ASSERT_EQ(again.last() + 1, again.last() == safe ? safe + 1 : told.last() + 1);
  }
}

TEST_P(rings, forget_what_is_void) {
  base::random dice(9);
  memory_disk disk;
  story told(3);
  auto kept = std::make_unique<ring>(disk, small);
  for (int round = 0; round < 40; ++round) {
    for (std::uint64_t i = dice.below(60) + 5; i > 0; --i) ASSERT_TRUE(kept->append(told.next(GetParam())));
    if (dice.percent(50)) kept = std::make_unique<ring>(disk, small);
    const position_t upto = kept->last() - dice.below(kept->last() - kept->first() + 1);
    ASSERT_TRUE(kept->cut(upto)) << upto;
    told.fork(upto, named(static_cast<std::uint8_t>(round + 2)));
    ASSERT_EQ(kept->last(), upto);
    expect_whole(*kept, told);
    if (dice.percent(50)) kept = std::make_unique<ring>(disk, small);
    ASSERT_EQ(kept->last(), upto);
  }
}

TEST_P(rings, say_so_when_they_are_damaged) {
  base::random dice(11);
  for (int round = 0; round < 20; ++round) {
    memory_disk disk;
    story told(4);
    {
      ring kept(disk, small);
      for (int i = 0; i < 120; ++i) ASSERT_TRUE(kept.append(told.next(GetParam())));
    }
    for (int i = 0; i < 3; ++i) disk.bytes[dice.below(disk.bytes.size())] ^= std::byte{0x10};
    const ring again(disk, small);
    if (again.first() == 0) continue;
    for (const auto& [position, text] : read_all(again, again.first()))
      ASSERT_TRUE(text == told.at(position));
  }
}

INSTANTIATE_TEST_SUITE_P(of, rings, ::testing::Values(100, 5000, 400'000));

TEST(ring, takes_a_payload_of_any_size) {
  memory_disk disk;
  story told(1);
  ring kept(disk, small);
  for (const std::size_t bytes : {100UL, 3'000'000UL, 100UL}) {
    past one = told.next(100);
    while (one.payloads.empty()) {
      ASSERT_TRUE(kept.append(one));
      one = told.next(100);
    }
    one = one.until(one.first());
    told.fork(one.last(), named(1));
    one.payloads.front() = base::buffer::copy(std::string(bytes, 'x'));
    ASSERT_TRUE(kept.append(one));
    const auto found = read_all(kept, one.first());
    EXPECT_EQ(found.at(one.first()).size(), bytes);
  }
  past huge = told.next(100);
  while (huge.payloads.empty()) {
    ASSERT_TRUE(kept.append(huge));
    huge = told.next(100);
  }
  huge = huge.until(huge.first());
  huge.payloads.front() = base::buffer::copy(std::string(small, 'x'));
  ASSERT_TRUE(kept.append(huge)) << "it fits nowhere: the ring begins anew behind it";
  EXPECT_EQ(kept.first(), 0U);
  EXPECT_EQ(kept.last(), huge.last()) << "and is not brought it again";
  told.fork(huge.last(), named(1));
  ASSERT_TRUE(kept.append(told.next(100)));
  EXPECT_EQ(kept.first(), huge.last() + 1);
}

TEST(ring, goes_on_in_a_larger_and_in_a_smaller_file) {
  memory_disk disk;
  story told(2);
  for (const std::uint64_t size : {small, 2 * small, 3 * small, small}) {
    ring kept(disk, size);
    if (size > small) {
      EXPECT_EQ(kept.last(), told.last());
      expect_whole(kept, told);
    } else {
      EXPECT_EQ(kept.last(), 0U) << "what was cut off was the newest";
    }
    for (int i = 0; i < 400; ++i) ASSERT_TRUE(kept.append(told.next(5000)));
    expect_whole(kept, told);
  }
}

TEST(ring, opens_after_its_first_segment_was_void_and_the_file_grew) {
  memory_disk disk;
  story told(6);
  position_t upto = 0;
  {
    ring kept(disk, small);
    while (disk.written < small + small / 128)
      ASSERT_TRUE(kept.append(told.next(5000)));  // round, in the first
    upto = kept.last() - 100;
    ASSERT_TRUE(kept.cut(upto));
    told.fork(upto, named(2));
  }
  ring again(disk, 4 * small);
  EXPECT_EQ(again.last(), upto);
  expect_whole(again, told);
}

TEST(ring, has_nothing_of_what_was_cut_off_when_it_grows_again) {
  memory_disk disk;
  story told(7);
  for (const std::uint64_t size : {2 * small, small, 2 * small, small, 2 * small}) {
    ring kept(disk, size);
    if (kept.last() != told.last()) {
      EXPECT_EQ(kept.last(), 0U);
    }
    if (kept.last() != 0) expect_whole(kept, told);
    for (int i = 0; i < 90; ++i) ASSERT_TRUE(kept.append(told.next(5000)));
  }
  const ring again(disk, 2 * small);
  expect_whole(again, told);
}

}  // namespace
}  // namespace hauberk::history
