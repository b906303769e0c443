// A ring with a label keeps the contract of `durable_store`, wherever the power is cut.
// HAUBERK_RING_SEEDS=N runs more seeds.
#include <gtest/gtest.h>

#include <cstdlib>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>

#include "history/ring.hpp"
#include "power_cut_disk.hpp"

namespace hauberk::history {
namespace {

using testing::power_cut_disk;

constexpr std::uint64_t ring_bytes = ring::bytes_min, bytes_of_segment = ring_bytes / 64;

/// An entry. Those of one position often differ only in their first bytes, so that sectors of one could
/// complete another.
struct entry {
  std::uint64_t mark = 0;
  std::size_t bytes = 0;

  [[nodiscard]] std::string text() const {
    std::string made(bytes + sizeof mark, 'x');
    std::memcpy(made.data(), &mark, sizeof mark);
    return made;
  }
  bool operator==(const entry&) const = default;
};
using entries = std::map<position_t, entry>;

past record_of(const entries& all) {
  past made;
  made.what.first = all.begin()->first;
  made.what.entry_epoch = 1;
  made.what.items.emplace_back(replica::order_run{{uuid{{7}}, 1}, 1, static_cast<std::uint32_t>(all.size())});
  for (const auto& [position, one] : all) made.payloads.push_back(base::buffer::copy(one.text()));
  return made;
}

entries entries_in(const ring& kept) {
  entries found;
  if (kept.first() == 0) return found;
  ring::cursor from = kept.read(kept.first());
  for (;;) {
    const auto one = from.next();
    EXPECT_TRUE(one) << one.error().text;
    const std::optional<past> record = one ? *one : std::nullopt;
    if (!record) break;
    position_t position = record->first();
    for (const base::buffer& payload : record->payloads) {
      entry& made = found[position++];
      std::memcpy(&made.mark, payload.bytes().data(), sizeof made.mark);
      made.bytes = payload.size() - sizeof made.mark;
      EXPECT_TRUE(payload.text() == made.text());
    }
  }
  EXPECT_EQ(found.size(), kept.last() - kept.first() + 1);
  return found;
}

/// Uses a ring at random, and knows what it has to have and what it may have.
class trial {
 public:
  explicit trial(std::uint64_t seed) : dice_(seed), disk_(seed) {}

  void run() {
    begin_as_version_1();
    for (int life = 0; life < 40 && !::testing::Test::HasFailure(); ++life) {
      SCOPED_TRACE("life " + std::to_string(life));
      disk_.steps_left = 1 + dice_.below(life < 4 ? 12 : std::array{8U, 30U, 300U}[dice_.below(3)]);
      ring kept(disk_, ring_bytes * (life > 4 && dice_.percent(10) ? 2 : 1));
      if (!disk_.is_off()) {
        check(kept);
        while (!disk_.is_off() && !::testing::Test::HasFailure()) act(kept);
      }
      dice_.percent(75) ? disk_.cut_power() : disk_.restart();
    }
  }

 private:
  void begin_as_version_1() {
    ring kept(disk_, ring_bytes);
    for (std::uint64_t count = std::array{0U, 3U, 150U}[dice_.below(3)]; count > 0; --count)
      append(kept, 1, dice_.below(80'000));
    sync(kept);
    retained_ = kept.first();
  }

  void check(ring& kept) {
    ASSERT_FALSE(kept.failure());
    ASSERT_FALSE(kept.is_end_damaged());
    ASSERT_EQ(kept.lost_upto(), 0U);
    kept.scrub(ring_bytes * 4);
    ASSERT_FALSE(kept.is_damaged());
    ASSERT_TRUE(kept.label() == label_ || kept.label() == synced_label_);
    const entries found = entries_in(kept);
    for (const auto& [position, one] : found)
      ASSERT_TRUE(possible_.contains(position) && possible_.at(position) == one) << position << " came back";
    if (synced_ != 0) {
      ASSERT_GE(kept.last(), synced_);
      ASSERT_NE(kept.first(), 0U);
      ASSERT_LE(kept.first(), retained_ == 0 ? synced_ : std::max(retained_, oldest_));
    }
    possible_ = found;
    oldest_ = kept.first();
    synced_ = kept.last();
    label_ = synced_label_ = kept.label();
    kept.retain_from(retained_);
  }

  void act(ring& kept) {
    const std::uint64_t choice = disk_.segment_bytes() == 0 ? 0 : dice_.below(200);
    if (choice < 20) {
      label_ = entry{dice_.next(), std::array<std::size_t, 3>{9, 700, 65'000}[dice_.below(3)]}.text();
      if (choice < 10 ? kept.relabel(label_) : kept.amend_label(label_)) sync(kept);
    } else if (choice < 60) {
      sync(kept);
    } else if (choice < 68 && kept.first() != 0) {
      cut(kept, kept.last() - dice_.below(std::min<position_t>(kept.last() - kept.first() + 1, 12)));
    } else if (choice == 68 && dice_.percent(30)) {
      cut(kept, 0);
    } else if (choice < 74) {
      oldest_ = kept.first();
      retained_ = dice_.percent(30) ? 0 : kept.last() + 1 - dice_.below(kept.last() / 4 + 1);
      kept.retain_from(retained_);
    } else if (choice == 74 && retained_ != 0 && dice_.percent(10)) {
      append(kept, 1, ring_bytes + dice_.below(100'000));
    } else {
      append(kept, 1 + dice_.below(3),
             std::array<std::size_t, 5>{20, 700, 700, 9000, 50'000}[dice_.below(5)]);
    }
  }

  void append(ring& kept, std::size_t count, std::size_t bytes) {
    entries more;
    const position_t first = kept.last() != 0 ? kept.last() + 1 : 1 + dice_.below(50);
    for (std::size_t i = 0; i < count; ++i) more[first + i] = {dice_.next(), bytes};
    if (kept.first() == 0) oldest_ = first;
    possible_.insert(more.begin(), more.end());
    EXPECT_TRUE(kept.append(record_of(more)) || disk_.is_off());
    if (retained_ != 0 && !disk_.is_off()) {
      EXPECT_LE(kept.first(), std::max(retained_, oldest_));
    }
    if (retained_ == 0 && (kept.first() == 0 || kept.first() > synced_)) synced_ = 0;  // it is overwritten
  }

  void sync(ring& kept) {
    if (!(dice_.percent(20) ? kept.sync_the_proof() : kept.sync())) return;
    synced_ = kept.last();
    synced_label_ = label_;
  }

  void cut(ring& kept, position_t upto) {
    synced_ = std::min(synced_, upto);
    if (upto == 0) kept.clear({});
    EXPECT_TRUE(kept.cut(upto) || disk_.is_off());
    if (disk_.is_off()) return;
    EXPECT_EQ(kept.last(), upto);
    possible_.erase(possible_.upper_bound(upto), possible_.end());
  }

  base::random dice_;
  power_cut_disk disk_;
  entries possible_;
  position_t synced_ = 0, retained_ = 0;
  position_t oldest_ = 0;  ///< what it began with when it was told what to retain
  std::string label_, synced_label_;
};

TEST(labelled_ring, keeps_its_contract_through_power_cuts) {
  const char* wanted = std::getenv("HAUBERK_RING_SEEDS");
  const std::uint64_t seeds = wanted != nullptr ? std::strtoull(wanted, nullptr, 10) : 20;
  for (std::uint64_t seed = 1; seed <= seeds && !HasFailure(); ++seed) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    trial(seed).run();
  }
}

void append_synced(ring& kept, int count, std::size_t bytes) {
  for (; count > 0; --count) {
    ASSERT_TRUE(kept.append(record_of({{kept.last() + 1, {kept.last(), bytes}}})));
    ASSERT_TRUE(kept.sync());
  }
}

/// A disk with these bytes, of version 2.
std::unique_ptr<power_cut_disk> disk_with(std::vector<std::byte> bytes) {
  auto disk = std::make_unique<power_cut_disk>(bytes.size());
  EXPECT_TRUE(disk->upgrade(bytes_of_segment));
  disk->bytes = std::move(bytes);
  return disk;
}

// Chance seldom gives a new record the place and the bytes that a torn one lacks.
TEST(labelled_ring, gets_no_torn_record_back_by_the_sectors_of_a_later_one) {
  for (const std::size_t bytes : {3000U, 3000U - 512U}) {
    power_cut_disk disk(1);
    std::optional<ring> kept(std::in_place, disk, ring_bytes);
    ASSERT_TRUE(kept->relabel("promise"));
    ASSERT_TRUE(kept->append(record_of({{1, {}}})) && kept->sync());
    ASSERT_TRUE(kept->append(record_of({{2, {1, 3000}}})) && kept->append(record_of({{3, {1, 3000}}})));
    const std::size_t begin = 4 * bytes_of_segment;  // behind the labels and the mark of the empty ring
    disk.bytes[begin + 2500] = {};
    kept.emplace(disk, ring_bytes);
    ASSERT_EQ(kept->last(), 1U);
    const std::vector<std::byte> synced = disk.bytes;
    ASSERT_TRUE(kept->append(record_of({{2, {2, bytes}}})));
    for (std::size_t lost = begin; lost < begin + 8192; lost += sector_bytes) {
      for (const bool is_front_lost : {false, true}) {
        std::vector<std::byte> mixed = is_front_lost ? disk.bytes : synced;
        std::memcpy(mixed.data(), (is_front_lost ? synced : disk.bytes).data(), lost);
        const auto left = disk_with(std::move(mixed));
        for (const auto& [position, one] : entries_in(ring(*left, ring_bytes))) ASSERT_NE(one.mark, 1U);
      }
    }
  }
}

TEST(labelled_ring, keeps_its_label_when_one_copy_is_damaged) {
  power_cut_disk disk(1);
  ring kept(disk, ring_bytes);
  ASSERT_TRUE(kept.relabel("old") && kept.sync() && kept.relabel("new") && kept.sync());
  for (const std::size_t copy : {0U, 1U}) {
    const auto damaged = disk_with(disk.bytes);
    damaged->bytes[copy * two_copies::of_label.copy_bytes + 20] ^= std::byte{1};
    EXPECT_EQ(ring(*damaged, ring_bytes).label(), "new");
    damaged->bytes[(1 - copy) * two_copies::of_label.copy_bytes + 20] ^= std::byte{1};
    EXPECT_EQ(ring(*damaged, ring_bytes).label(), "new") << "the first one was repaired";
  }
}

TEST(labelled_ring, loses_no_more_than_an_amendment_when_one_copy_is_damaged) {
  power_cut_disk disk(1);
  ring kept(disk, ring_bytes);
  ASSERT_TRUE(kept.relabel("old") && kept.sync());
  ASSERT_TRUE(kept.relabel("new") && kept.amend_label("newer") && kept.sync());
  ASSERT_TRUE(kept.amend_label("newest") && kept.sync());
  std::set<std::string> found;
  for (const std::size_t copy : {0U, 1U}) {
    const auto damaged = disk_with(disk.bytes);
    damaged->bytes[copy * two_copies::of_label.copy_bytes + 20] ^= std::byte{1};
    found.insert(ring(*damaged, ring_bytes).label());
  }
  EXPECT_EQ(found, (std::set<std::string>{"newer", "newest"}));
}

/// Zeros, a flipped bit, bytes that were there earlier, or a short file.
void harm(std::vector<std::byte>& bytes, const std::vector<std::byte>& earlier, std::size_t at,
          base::random& dice) {
  const std::size_t begin = at - at % sector_bytes;
  const std::size_t count =
      std::min(std::array<std::size_t, 3>{512, 4096, 16384}[dice.below(3)], bytes.size() - begin);
  const std::uint64_t how = dice.below(4);
  if (how == 0) bytes[at] ^= std::byte{4};
  if (how == 1) bytes.resize(at);
  for (std::size_t i = begin; how > 1 && i < begin + count; ++i)
    bytes[i] = how == 3 && i < earlier.size() ? earlier[i] : std::byte{0};
}

// Opening or the scrub finds it. What is left is true, and the ring never passes for one that had less.
TEST(labelled_ring, knows_what_it_had_after_damage_anywhere) {
  int lost_ends = 0, lost_beginnings = 0;
  for (std::uint64_t seed = 1; seed <= 25; ++seed) {
    base::random dice(seed);
    power_cut_disk whole(seed);
    ring written(whole, ring_bytes);
    ASSERT_TRUE(written.relabel("promise"));
    append_synced(written, 20, 900);
    const std::vector<std::byte> earlier = whole.bytes;
    append_synced(written, static_cast<int>(1 + dice.below(100)), 200 + dice.below(3000));
    const entries all = entries_in(written);
    const std::size_t last_byte = static_cast<std::size_t>(
        whole.bytes.rend() - std::ranges::find(whole.bytes.rbegin(), whole.bytes.rend(), std::byte{'x'}));
    for (int blow = 0; blow < 60; ++blow) {
      SCOPED_TRACE("seed " + std::to_string(seed) + ", blow " + std::to_string(blow));
      const auto disk = disk_with(whole.bytes);
      harm(disk->bytes, earlier, dice.percent(40) ? last_byte - 1 - dice.below(8000) : dice.below(last_byte),
           dice);
      std::optional<ring> kept(std::in_place, *disk, ring_bytes);
      for (kept->scrub(ring_bytes); kept->is_damaged(); kept->scrub(ring_bytes)) {
        ASSERT_TRUE(kept->give_up_damaged());
        kept.emplace(*disk, ring_bytes);
      }
      kept.emplace(*disk, ring_bytes);
      for (const auto& [position, one] : entries_in(*kept)) ASSERT_EQ(all.at(position), one);
      if (kept->label().empty()) continue;
      ASSERT_EQ(std::max(kept->last(), kept->lost_upto()), written.last());
      lost_ends += kept->lost_upto() != 0 ? 1 : 0;
      lost_beginnings += kept->first() > 1 ? 1 : 0;
    }
  }
  EXPECT_GT(lost_ends, 300);
  EXPECT_GT(lost_beginnings, 50);
}

TEST(labelled_ring, counts_a_last_sync_without_a_proof_among_what_it_had) {
  power_cut_disk disk(1);
  ring kept(disk, ring_bytes);
  ASSERT_TRUE(kept.relabel("promise"));
  append_synced(kept, 10, 900);
  const std::vector<std::byte> proven = disk.bytes;
  append_synced(kept, 1, 900);
  std::memcpy(disk.bytes.data(), proven.data(), two_copies::of_proof.end());
  disk.bytes[4 * bytes_of_segment + 3000] ^= std::byte{1};
  EXPECT_EQ(ring(disk, ring_bytes).lost_upto(), 11U);
}

TEST(labelled_ring, does_not_pass_for_sound_when_damage_has_undone_a_cut) {
  for (const int appended : {0, 5, 10}) {
    power_cut_disk disk(1);
    ring kept(disk, ring_bytes);
    ASSERT_TRUE(kept.relabel("promise"));
    append_synced(kept, 20, 100);
    ASSERT_TRUE(kept.cut(10) && kept.sync_the_proof());
    append_synced(kept, appended, 100);
    const auto proofs = two_copies(disk, two_copies::of_proof).read();
    ASSERT_TRUE(proofs);
    disk.bytes[sync_proof::from(proofs->content).slot * bytes_of_segment + 20] ^= std::byte{1};  // its header
    const ring again(disk, ring_bytes);
    ASSERT_EQ(again.last(), 20U);
    EXPECT_TRUE(again.label().empty() || again.lost_upto() == 20) << appended;
  }
}

TEST(labelled_ring, says_what_it_has_lost_until_its_owner_has_noted_that_whenever_the_power_fails) {
  power_cut_disk whole(1);
  ring written(whole, ring_bytes);
  ASSERT_TRUE(written.relabel("promise"));
  append_synced(written, 10, 900);
  whole.bytes[4 * bytes_of_segment + 3000] ^= std::byte{1};
  for (std::uint64_t steps = 1; steps < 30; ++steps) {
    const auto disk = disk_with(whole.bytes);
    ASSERT_TRUE(disk->sync());
    disk->steps_left = steps;
    if (ring kept(*disk, ring_bytes); kept.relabel("noted")) (void)kept.sync();
    disk->cut_power();
    const ring again(*disk, ring_bytes);
    EXPECT_TRUE(again.label() == "noted" || (again.label() == "promise" && again.lost_upto() == 10)) << steps;
  }
}

TEST(labelled_ring, stays_small_on_a_volume_that_is_nearly_full) {
  power_cut_disk disk(1);
  disk.room = disk.easy_room = 10 * bytes_of_segment;
  ring kept(disk, ring_bytes);
  ASSERT_TRUE(kept.relabel("promise"));
  append_synced(kept, 300, 10'000);
  EXPECT_GT(entries_in(kept).size(), 20U);
}

TEST(labelled_ring, grows_for_what_it_retains_and_shrinks_again) {
  power_cut_disk disk(1);
  std::optional<ring> kept(std::in_place, disk, ring_bytes);
  ASSERT_TRUE(kept->relabel("promise"));
  kept->retain_from(1);
  append_synced(*kept, 100, 100'000);
  EXPECT_GT(disk.size(), 2 * ring_bytes);
  kept.emplace(disk, ring_bytes);
  EXPECT_EQ(entries_in(*kept).size(), 100U);
  append_synced(*kept, 100, 100'000);
  EXPECT_EQ(disk.size(), ring_bytes);
  EXPECT_GT(entries_in(*kept).size(), 33U);
}

TEST(labelled_ring, goes_on_after_its_volume_was_full) {
  power_cut_disk disk(1);
  ring kept(disk, ring_bytes);
  ASSERT_TRUE(kept.relabel("promise"));
  kept.retain_from(1);
  append_synced(kept, 3, 1000);
  disk.room = ring_bytes;
  EXPECT_FALSE(kept.append(record_of({{4, {4, ring_bytes}}})));
  EXPECT_TRUE(kept.sync());
  disk.room = UINT64_MAX;
  append_synced(kept, 3, 1000);
  EXPECT_EQ(entries_in(ring(disk, ring_bytes)).size(), 6U);
}

TEST(labelled_ring, fails_for_good_after_a_failed_sync) {
  power_cut_disk disk(1);
  ring kept(disk, ring_bytes);
  ASSERT_TRUE(kept.relabel("promise"));
  ASSERT_TRUE(kept.append(record_of({{1, {}}})));
  disk.steps_left = 0;
  EXPECT_FALSE(kept.sync());
  disk.restart();
  kept.clear({});
  EXPECT_FALSE(kept.sync());
  EXPECT_FALSE(kept.append(record_of({{1, {}}})));
  EXPECT_FALSE(kept.relabel("another"));
}

TEST(labelled_ring, needs_one_sync_of_its_disk_for_each_and_seldom_makes_it_longer) {
  power_cut_disk disk(1);
  ring kept(disk, 32 * ring_bytes);
  ASSERT_TRUE(kept.relabel("promise"));
  append_synced(kept, 1, 1000);
  disk.syncs = disk.syncs_of_new_size = 0;
  append_synced(kept, 1000, 1000);
  EXPECT_EQ(disk.syncs, 1000U);
  EXPECT_LT(disk.syncs_of_new_size, 10U);
}

TEST(labelled_ring, is_of_version_1_before_and_is_read_on_across_the_change) {
  power_cut_disk disk(1);
  ring kept(disk, ring_bytes);
  ASSERT_TRUE(kept.relabel(""));
  append_synced(kept, 10, 30'000);
  EXPECT_EQ(disk.segment_bytes(), 0U);
  ring::cursor from = kept.read(1);
  ASSERT_TRUE(from.next());
  ASSERT_TRUE(kept.relabel("promise"));
  append_synced(kept, 10, 30'000);
  for (position_t position = 2; position <= 20; ++position) {
    const auto one = from.next();
    ASSERT_TRUE(one);
    EXPECT_EQ(one->value_or(past{}).first(), position);
  }
}

}  // namespace
}  // namespace hauberk::history
