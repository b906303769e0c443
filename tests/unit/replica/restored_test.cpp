// A restored folder continues its history a second time: the same positions then mean two things.
#include <gtest/gtest.h>

#include <array>

#include "base/limits.hpp"
#include "unit/replica/trio.hpp"

namespace hauberk::replica {
namespace {

/// Three nodes with folders. All have left in order, `a` last, and `backup_` is what their folders had then.
class Restored : public testing::Test {
 protected:
  struct folder {
    record file;
    recovered_position state;
  };
  struct node : folder {
    uuid id;
    std::optional<replica> runs;
    std::optional<errc> end;
  };

  Restored() {
    start(a, true);
    work({b, c});
    stop({c, b, a});
    for (const std::size_t i : {a, b, c}) backup_[i] = nodes_[i];
  }

  void start(std::size_t i, bool is_bootstrap = false) {
    node& one = nodes_[i];
    identity who;
    who.process = one.id = chance_.id();
    who.name = name_of(i);
    who.past = one.file;
    one.end.reset();
    one.runs.emplace(settings(), who, chance_.next(), base::logger());
    if (!is_bootstrap) {
      one.runs->join_group(now_, one.state);
    } else if (one.file.is_empty()) {
      one.runs->bootstrap(now_, {chance_.id()});
    } else {
      one.runs->bootstrap(now_, {one.state.history, one.state, one.file.messages_upto});
    }
    for (const std::size_t other : {a, b, c}) {
      if (other == i || !nodes_[other].runs) continue;
      one.runs->handle_link_up(now_, nodes_[other].id, name_of(other));
      nodes_[other].runs->handle_link_up(now_, one.id, name_of(i));
    }
  }
  /// `those` join `a`, which then broadcasts.
  void work(const std::vector<std::size_t>& those, int messages = 5) {
    for (const std::size_t i : those) start(i);
    run(3s);
    for (const std::size_t i : those) ASSERT_TRUE(is_primary(i));
    for (int i = 0; i < messages; ++i)
      ASSERT_TRUE(nodes_[a].runs->broadcast(now_, {base::buffer::copy("x")}));
    run(200ms);
  }
  void stop(const std::vector<std::size_t>& those) {
    for (const std::size_t i : those) {
      nodes_[i].runs->leave_group(now_);
      run(2s);
      ASSERT_EQ(nodes_[i].end, errc::ok);
    }
  }
  void crash(std::size_t i) {
    nodes_[i].runs.reset();
    for (node& other : nodes_)
      if (other.runs) other.runs->handle_link_down(now_, nodes_[i].id);
  }
  void restore(std::size_t i) { static_cast<folder&>(nodes_[i]) = backup_[i]; }
  /// All run once more, and stop. Then `a` is restored, and goes further than the others have come.
  void begin_second_line() {
    start(a, true);
    work({b, c});
    stop({c, b, a});
    restore(a);
    start(a, true);
    work({}, 50);
  }
  void expect_refused(std::size_t i) {
    start(i);
    run(3s);
    EXPECT_EQ(nodes_[i].end, errc::state_transfer_needed);
  }
  [[nodiscard]] bool is_primary(std::size_t i) const {
    return nodes_[i].runs && nodes_[i].runs->current().primary;
  }

  void run(base::duration span) {
    for (const auto end = now_ + span; now_ < end; now_ += 10ms) {
      for (node& one : nodes_)
        if (one.runs) one.runs->handle_time(now_);
      for (bool is_any = true; is_any;) {
        is_any = false;
        for (const std::size_t i : {a, b, c}) is_any = (nodes_[i].runs && step(i)) || is_any;
      }
    }
  }

  std::array<node, 3> nodes_;
  std::array<folder, 3> backup_;

 private:
  static std::string name_of(std::size_t i) { return {static_cast<char>('a' + i)}; }

  bool step(std::size_t i) {
    node& one = nodes_[i];
    one.runs->flush(now_);
    while (one.runs->next_event(now_)) continue;
    if (const status is = one.runs->current(); !is.history.is_nil()) one.state = {is.history, is.delivered};
    bool is_any = false;
    while (const auto what = one.runs->next_effect()) {
      is_any = true;
      keep(*one.runs, now_, *what);
      if (const auto* written = std::get_if<persist>(&*what)) one.file = written->what;
      const auto* out = std::get_if<send>(&*what);
      for (node& other : nodes_) {
        if (out != nullptr && other.runs && std::ranges::count(out->to, other.id) != 0)
          other.runs->handle_message(now_, one.id, *out->message);
      }
    }
    if (one.runs->end()) {
      one.end = one.runs->end()->reason;
      crash(i);
    }
    return is_any;
  }

  base::time_point now_{1h};
  base::random chance_{1};
};

TEST_F(Restored, who_has_followed_another_line_needs_a_copy) {
  begin_second_line();
  ASSERT_EQ(nodes_[a].state.history, nodes_[b].state.history);
  expect_refused(b);
  --nodes_[b].state.position;
  expect_refused(b);  // also the second time, and with less of that line
  nodes_[b].state = nodes_[a].state;
  work({b});
  EXPECT_FALSE(nodes_[b].file.given_up);
}

TEST_F(Restored, a_copy_may_have_the_position_that_was_refused) {
  begin_second_line();
  expect_refused(b);
  EXPECT_TRUE(nodes_[b].file.note_copy(nodes_[a].runs->current_view().get()));
  work({b});
}

TEST_F(Restored, a_restored_joiner_and_one_without_a_file_need_no_copy) {
  begin_second_line();
  restore(b);
  nodes_[c].file = {};
  nodes_[c].state = nodes_[a].state;
  work({b, c});
}

TEST_F(Restored, a_state_from_before_the_lines_parted_needs_no_copy) {
  begin_second_line();
  nodes_[b].state = backup_[b].state;
  work({b});
}

TEST_F(Restored, a_backup_may_be_newer_than_the_file_beside_it) {
  start(a, true);
  work({});
  nodes_[b].state = nodes_[a].state;
  work({b});
}

TEST_F(Restored, the_same_folder_twice_makes_a_third_line) {
  begin_second_line();
  restore(b);
  work({b});
  stop({b, a});
  restore(a);
  start(a, true);
  work({}, 200);
  expect_refused(b);
}

// Its file has a history that the group has never heard of, and its application has not come to that.
TEST_F(Restored, the_other_line_may_have_been_re_formed) {
  start(a, true);
  work({b, c});
  const recovered_position before = nodes_[b].state;
  for (const std::size_t i : {a, b, c}) crash(i);
  for (const std::size_t i : {a, b, c}) start(i);
  run(10s);
  ASSERT_NE(nodes_[b].state.history, before.history);
  stop({c, b, a});
  restore(a);
  start(a, true);
  work({}, 50);
  nodes_[b].state = before;
  expect_refused(b);
}

TEST_F(Restored, the_line_outlives_a_crash) {
  begin_second_line();
  crash(a);
  for (const std::size_t i : {a, b, c}) start(i);
  run(20s);
  ASSERT_TRUE(is_primary(a)) << "the higher view numbers of the others are of another line";
  for (const std::size_t i : {b, c}) EXPECT_EQ(nodes_[i].end, errc::state_transfer_needed);
  EXPECT_TRUE(nodes_[b].file.given_up);
}

TEST_F(Restored, of_two_lines_that_could_go_on_none_does) {
  start(a, true);
  work({b});
  stop({a, b});
  restore(a);
  start(a, true);
  work({});
  crash(a);
  for (const std::size_t i : {a, b}) start(i);
  run(20s);
  EXPECT_FALSE(is_primary(a) || is_primary(b));
  crash(b);
  run(10s);
  EXPECT_TRUE(is_primary(a));
}

TEST_F(Restored, an_old_folder_does_not_keep_the_others_from_re_forming) {
  start(a, true);
  work({b, c});
  const recovered_position newest = nodes_[a].state;
  for (const std::size_t i : {a, b, c}) crash(i);
  restore(c);
  for (const std::size_t i : {a, b, c}) start(i);
  run(20s);
  ASSERT_TRUE(is_primary(a) && is_primary(b));
  EXPECT_TRUE(nodes_[a].runs->current_view()->continues(newest));
}

TEST(lineage, a_node_that_has_missed_a_take_over_is_of_another_line) {
  base::random chance(1);
  view now;
  now.history = chance.id();
  now.add_launch({chance.id(), 30});
  EXPECT_FALSE(now.parts_from({now.launches, {now.history, 40}}));
  const lineage earlier{{{chance.id(), 20}}, {now.history, 21}};
  EXPECT_EQ(now.parts_from(earlier), position_t{20});
  EXPECT_EQ(now.take_over_before({now.history, 31}), position_t{30});
  EXPECT_FALSE(now.take_over_before({now.history, 30}));
  now.fork(chance.id(), 30);
  EXPECT_FALSE(now.parts_from(earlier))
      << "a bootstrap from a backup knows that its data had those positions";
}

TEST(lineage, what_a_view_has_forgotten_is_not_taken_to_be_shared) {
  base::random chance(1);
  view now;
  now.history = chance.id();
  now.add_launch({chance.id(), 0});
  const lineage old{now.launches, {now.history, 5}};
  for (position_t i = 1; i < base::limits::launches_max; ++i) now.add_launch({chance.id(), 10 * i});
  EXPECT_FALSE(now.parts_from(old));
  now.add_launch({chance.id(), 1000});
  EXPECT_EQ(now.parts_from(old), position_t{0});
  now.launches.clear();
  EXPECT_FALSE(now.parts_from(old)) << "an older leader has dropped them";
}

/// Two lines that have parted at position 50 of one history: a running group, and a node that asks to join.
class two_lines : public testing::Test {
 protected:
  two_lines() {
    group_.history = chance_.id();
    group_.number = 7;
    group_.add_launch({chance_.id(), 0});
    node_ = group_;
  }
  void resume(view& line) {
    line.fork(chance_.id(), 50);
    line.is_resumed = true;
  }
  void force(view& line) {
    line.fork(chance_.id(), 50);
    line.number += forced_step;
    line.is_resumed = false;
  }
  [[nodiscard]] bool is_refused(position_t applied) const {
    record known;
    known.decided = outline_of(node_);
    known.line = {node_.launches, {node_.history, applied}};
    return !group_.refusal_for(known.terms({{node_.history, applied}}), 1000).empty();
  }

  base::random chance_{1};
  view group_, node_;
};

TEST_F(two_lines, force_overrules_newer_data_until_its_group_stops) {
  force(group_);
  EXPECT_FALSE(is_refused(80));
  resume(group_);
  EXPECT_TRUE(is_refused(80));
  EXPECT_FALSE(is_refused(50)) << "it has nothing to lose";
}

TEST_F(two_lines, a_node_without_its_state_file_keeps_newer_data_from_a_resumed_group) {
  const auto refusal = [this](position_t applied, const uuid& accepted) {
    return group_.refusal_for(record().terms({{node_.history, applied}, accepted}), 1000);
  };
  force(group_);
  EXPECT_EQ(refusal(80, {}), "");
  resume(group_);
  EXPECT_TRUE(refusal(80, {}).ends_with("pc.accept_history=" + to_string(node_.history)));
  EXPECT_EQ(refusal(80, node_.history), "");
  EXPECT_EQ(refusal(50, {}), "") << "it has nothing to lose";
}

TEST_F(two_lines, one_option_gives_data_up_for_an_unrelated_group_that_has_resumed) {
  view unrelated;
  unrelated.history = chance_.id();
  resume(unrelated);
  record known;
  known.decided = outline_of(node_);
  known.line = {node_.launches, {node_.history, 80}};
  const auto refusal = [&](const uuid& accepted) {
    return unrelated.refusal_for(known.terms({{node_.history, 80}, accepted, true}), 60);
  };
  EXPECT_TRUE(refusal({}).ends_with("pc.accept_history=" + to_string(unrelated.origin())));
  EXPECT_EQ(refusal(unrelated.origin()), "");
  EXPECT_NE(refusal(node_.history), "");
}

TEST_F(two_lines, a_node_without_data_is_not_refused_for_the_copy_that_it_has_taken) {
  node_.launches = {{chance_.id(), 15}};  // a take-over
  group_ = node_;
  group_.fork(chance_.id(), 0);  // by force, at a node without data
  group_.add_launch({chance_.id(), 0});
  group_.number += forced_step;
  record known;
  known.decided = outline_of(node_);
  known.line = {node_.launches, {node_.history, 80}};
  ASSERT_NE(group_.refusal_for(known.terms({{node_.history, 80}}), 4), "");
  ASSERT_EQ(group_.refusal_for(known.terms({}), 4), "");
  EXPECT_TRUE(known.note_copy(&group_));
  EXPECT_EQ(group_.refusal_for(known.terms({{group_.history, 4}}), 4), "");
}

TEST_F(two_lines, a_group_in_memory_resumes_without_last_views_but_not_without_a_history) {
  resume(group_);
  EXPECT_FALSE(is_refused(51));
  resume(node_);
  EXPECT_TRUE(is_refused(51));
}

TEST_F(two_lines, a_bootstrap_does_not_undo_a_force_that_it_has_missed) {
  force(node_);
  group_.fork(chance_.id(), 50);
  group_.add_launch({chance_.id(), 50});
  EXPECT_TRUE(is_refused(80));
}

TEST_F(two_lines, a_node_that_has_fetched_a_launch_is_not_held_to_its_older_view_number) {
  force(node_);
  group_ = {};
  group_.history = node_.history;  // its founder has no state file
  group_.fork(chance_.id(), 90);
  group_.add_launch({chance_.id(), 90});
  EXPECT_FALSE(is_refused(80));
  record known;
  known.decided = outline_of(node_);
  known.line = {group_.launches, {group_.history, 91}};
  EXPECT_EQ(group_.refusal_for(known.terms({{node_.history, 80}}), 1000), "");
}

TEST_F(two_lines, a_group_that_has_run_on_does_not_undo_a_restore) {
  node_.fork(chance_.id(), 50);
  node_.add_launch({chance_.id(), 50});
  EXPECT_TRUE(is_refused(80));
  node_.launches.erase(node_.launches.begin());  // the backup had no state file
  EXPECT_TRUE(is_refused(80));
}

TEST_F(two_lines, a_durable_group_does_not_resume_without_what_is_stored) {
  group_.keepers = node_.keepers = {1, {{"a", chance_.id(), 1}}, {}};
  resume(group_);
  EXPECT_TRUE(is_refused(51));
  EXPECT_FALSE(is_refused(50));
}

TEST_F(two_lines, a_history_is_forgotten_only_if_it_has_ended_before_those_that_are_known) {
  for (std::size_t i = 0; i <= base::limits::forks_max; ++i) resume(group_);
  EXPECT_FALSE(is_refused(50));
  EXPECT_TRUE(is_refused(80));
}

}  // namespace
}  // namespace hauberk::replica
