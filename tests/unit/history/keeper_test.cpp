// The label of a real ring says the truth about it, wherever the power is cut.
#include "history/keeper.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <memory>
#include <optional>
#include <vector>

#include "history/ring.hpp"
#include "unit/history/power_cut_disk.hpp"

namespace hauberk::history {
namespace {

/// One history after the other, each of which may drop the entries of the last that are not stored.
class line_of_histories {
 public:
  explicit line_of_histories(std::uint64_t seed) : dice_(seed) { begin_history(); }

  void step() {
    const std::uint64_t what = dice_.below(10);
    if (what == 0) return begin_history();
    if (what == 1) {
      replica::view next = *newest();
      ++next.number;
      next.keepers.now = {{"a", dice_.id(), 1}};
      return add_view(std::move(next));
    }
    add_message(dice_.below(3000));
  }
  void add_message(std::size_t bytes) {
    past made = record_at(log_.size() + 1);
    made.what.items.emplace_back(replica::order_run{{uuid{{7}}, 1}, 1, 1});
    made.payloads.push_back(base::buffer::copy(std::string(bytes, 'x')));
    log_.push_back({std::move(made), newest(), log_.back().view_at});
  }
  [[nodiscard]] result<void> write_to(keeper& file, position_t stored = 0) {
    stored_ = std::max(stored_, stored);
    if (auto done = file.settle(*newest()); !done) return done;
    for (position_t at = file.state().end.position; at < log_.size(); ++at) {
      if (auto done = file.keep(log_[at].what, *newest(), log_.back().view_at); !done) return done;
    }
    if (auto done = file.sync(stored_); !done) return done;
    if (dice_.percent(30)) stored_ = log_.size();
    return {};
  }
  [[nodiscard]] position_t stored() const { return stored_; }

 private:
  struct entry {
    past what;
    replica::view_ptr in_force;
    position_t view_at;
  };

  [[nodiscard]] replica::view_ptr newest() const { return log_.back().in_force; }
  static past record_at(position_t at) {
    past made;
    made.what.first = at;
    made.what.entry_epoch = 1;
    return made;
  }
  void begin_history() {
    const position_t least = std::max<position_t>(stored_, 1);
    if (!log_.empty()) log_.resize(least + dice_.below(log_.size() - least + 1));
    replica::view first = log_.empty() ? replica::view{} : *newest();
    first.fork(dice_.id(), log_.size());
    first.number = first.keepers.era = era_ += 1000;
    add_view(std::move(first));
  }
  void add_view(replica::view what) {
    past made = record_at(log_.size() + 1);
    const auto shared = std::make_shared<const replica::view>(std::move(what));
    made.what.items.emplace_back(replica::order_view{shared});
    log_.push_back({std::move(made), shared, log_.size() + 1});
  }

  base::random dice_;
  std::vector<entry> log_;
  position_t stored_ = 0;
  std::uint64_t era_ = 0;
};

replica::view_ptr newest_view_in(const ring& file) {
  replica::view_ptr found;
  ring::cursor from = file.read(file.first());
  for (auto one = from.next(); one && *one; one = from.next()) {
    if (const auto* view = std::get_if<replica::order_view>(&(*one)->what.items.front())) found = view->what;
  }
  return found;
}

TEST(Keeper, ClaimsItsNewestViewAndAllThatIsStoredAfterAnyPowerCut) {
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    SCOPED_TRACE(seed);
    base::random dice(seed);
    testing::power_cut_disk disk(seed);
    line_of_histories group(seed);
    const uuid id = dice.id();
    std::uint64_t promised = 0;
    for (int life = 0; life < 8; ++life) {
      ring file(disk, ring::bytes_min);
      keeper kept(file, 4096);
      if (life == 0) {
        ASSERT_TRUE(kept.relabel({.does = replica::label_file::step::take_new_id}, id) &&
                    group.write_to(kept));
      }
      const replica::file_state found = kept.state();
      ASSERT_TRUE(found.can_claim());
      EXPECT_EQ(found.id, id);
      EXPECT_GE(found.promised, promised);
      EXPECT_GE(found.end.position, group.stored());
      EXPECT_LE(found.stored, group.stored());
      EXPECT_EQ(found.newest().history, found.end.history);
      EXPECT_EQ(found.newest().keepers, newest_view_in(file)->keepers);
      disk.steps_left = 1 + dice.below(40);
      do {
        for (std::uint64_t steps = 1 + dice.below(3); steps != 0; --steps) group.step();
        promised = kept.state().promised;
      } while (group.write_to(kept));
      disk.cut_power();
    }
  }
}

TEST(Keeper, GoesOnOnlyWithAFileThatHasItsLastEntry) {
  testing::power_cut_disk disk(1);
  ring file(disk, ring::bytes_min);
  keeper kept(file, 4096);
  line_of_histories group(1);
  group.add_message(10);
  ASSERT_TRUE(kept.relabel({.does = replica::label_file::step::take_new_id}, uuid{{1}}) &&
              group.write_to(kept));
  const uuid own = file.history(), other{{9}};
  const auto record = [](position_t first, base::epoch_t before, base::epoch_t epoch) {
    past made;
    made.what.first = first;
    made.what.previous_epoch = before;
    made.what.entry_epoch = epoch;
    made.what.items.assign(2, replica::order_noop{});
    return made;
  };
  ASSERT_EQ(file.last(), 2U);
  EXPECT_TRUE(kept.goes_on_with(record(3, 1, 2), own));
  EXPECT_TRUE(kept.goes_on_with(record(2, 0, 1), own));
  EXPECT_FALSE(kept.goes_on_with(record(1, 0, 1), own)) << "it has that";
  EXPECT_FALSE(kept.goes_on_with(record(4, 1, 1), own)) << "a gap";
  EXPECT_FALSE(kept.goes_on_with(record(3, 1, 1), other));
  EXPECT_FALSE(kept.goes_on_with(record(3, 2, 2), own));
  EXPECT_FALSE(kept.goes_on_with(record(2, 1, 2), own));
  past forked = record(2, 1, 1);
  replica::view first;
  first.history = other;
  forked.what.items.front() = replica::order_view{std::make_shared<const replica::view>(first)};
  EXPECT_FALSE(kept.goes_on_with(forked, own));
}

TEST(Keeper, NotesWhatIsStoredWithTheSyncOfItsEntries) {
  testing::power_cut_disk disk(1);
  ring file(disk, 32 * ring::bytes_min);
  keeper kept(file, 4096);
  line_of_histories group(1);
  ASSERT_TRUE(kept.relabel({.does = replica::label_file::step::take_new_id}, uuid{{1}}) &&
              group.write_to(kept));
  disk.syncs = 0;
  for (position_t stored = 1; stored <= 10; ++stored) {
    group.add_message(5000);
    ASSERT_TRUE(group.write_to(kept, stored));
  }
  EXPECT_EQ(disk.syncs, 10U);
  disk.cut_power();
  ring again(disk, 32 * ring::bytes_min);
  EXPECT_EQ(keeper(again, 4096).state().stored, 10U);
}

TEST(Keeper, RemembersWhatItHadUnderItsFormerId) {
  testing::power_cut_disk disk(1);
  ring file(disk, ring::bytes_min);
  keeper kept(file, 4096);
  line_of_histories group(1);
  const replica::label_file renames{.does = replica::label_file::step::take_new_id};
  ASSERT_TRUE(kept.relabel(renames, uuid{{1}}) && group.write_to(kept));
  const replica::file_rank had = kept.state().rank();
  ASSERT_TRUE(kept.relabel(renames, uuid{{2}}) && kept.relabel(renames, uuid{{3}}));
  disk.cut_power();
  ring again(disk, ring::bytes_min);
  const replica::file_state found = keeper(again, 4096).state();
  EXPECT_EQ(found.former_id, uuid{{1}});
  EXPECT_EQ(found.former_rank, had);
}

TEST(Keeper, IsNotCutForAnEarlierEra) {
  testing::power_cut_disk disk(1);
  ring file(disk, ring::bytes_min);
  keeper kept(file, 4096);
  line_of_histories group(1);
  ASSERT_TRUE(kept.relabel({.does = replica::label_file::step::take_new_id}, uuid{{1}}) &&
              group.write_to(kept));
  const replica::file_state before = kept.state();
  replica::view earlier;
  earlier.history = uuid{{2}};
  earlier.keepers.era = before.era() - 1;
  const result<void> done = kept.settle(earlier);
  ASSERT_FALSE(done);
  EXPECT_EQ(done.error().code, errc::superseded);
  EXPECT_EQ(kept.state(), before);
}

TEST(Keeper, MakesNoClaimAfterItBeganAnewUntilItHasAViewOfItsOwnEra) {
  testing::power_cut_disk disk(1);
  ring file(disk, ring::bytes_min);
  keeper kept(file, 4096);
  replica::view earlier;
  earlier.history = earlier.root = uuid{{2}};
  earlier.number = earlier.keepers.era = 1000;
  replica::view by = earlier;
  by.fork(uuid{{3}}, 10);
  by.number = by.keepers.era = 2000;
  const auto keep = [&](position_t at, const replica::view& what) {
    past one;
    one.what.first = at;
    one.what.entry_epoch = 1;
    one.what.items.emplace_back(replica::order_view{std::make_shared<const replica::view>(what)});
    return kept.keep(std::move(one), by, 11) && kept.sync(0);
  };
  ASSERT_TRUE(kept.relabel({.does = replica::label_file::step::take_new_id}, uuid{{1}}) && kept.settle(by));
  EXPECT_EQ(kept.state().promised, 2000U) << "nothing else keeps it from following the earlier era";
  ASSERT_TRUE(keep(10, earlier));
  EXPECT_FALSE(kept.state().can_claim()) << "it may have been counted for more than that view";
  ASSERT_TRUE(keep(11, by));
  EXPECT_TRUE(kept.state().can_claim());
}

TEST(Keeper, VouchesForNoPaddingWhereItsApplicationWasBroughtATail) {
  testing::power_cut_disk disk(1);
  ring file(disk, ring::bytes_min);
  keeper kept(file, 4096);
  replica::view by;
  by.history = by.root = uuid{{2}};
  by.number = by.keepers.era = 1000;
  const auto entry = [](position_t at, base::epoch_t epoch, replica::order_item item) {
    past one;
    one.what.first = at;
    one.what.entry_epoch = epoch;
    one.what.items.push_back(std::move(item));
    return one;
  };
  ASSERT_TRUE(kept.relabel({.does = replica::label_file::step::take_new_id}, uuid{{1}}) && kept.settle(by) &&
              kept.allow_tail(true));
  ASSERT_TRUE(kept.keep(entry(1, 1, replica::order_view{std::make_shared<const replica::view>(by)}), by, 1));
  for (position_t at = 2; at <= 200; ++at)
    ASSERT_TRUE(kept.keep(entry(at, at < 5 ? 1 : 2, replica::order_noop{}), by, 1));
  ASSERT_TRUE(kept.sync(1));
  const auto bring = [&](position_t at) {
    return kept.drop_tail_for(entry(at, 1, replica::order_run{{uuid{{7}}, 1}, 1, 1}), by.history);
  };

  ASSERT_TRUE(bring(4));
  EXPECT_EQ(kept.entry_of({by.history, 5}, 2).epoch, 2U) << "nothing has differed so far";
  ASSERT_TRUE(bring(5));
  const keeper reopened(file, 4096);
  EXPECT_EQ(reopened.state().end.position, 200U) << "only the group's view may cut it";
  EXPECT_EQ(reopened.entry_of({by.history, 4}, 2).epoch, 1U);
  EXPECT_EQ(reopened.entry_of({by.history, 5}, 2).epoch, 0U);
  EXPECT_TRUE(reopened.entry_of({by.history, 5}, 2).may_lack_messages);
}

}  // namespace
}  // namespace hauberk::history
