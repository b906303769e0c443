// The arithmetic of keepers, and what a set of claims about history files comes to.
#include <list>
#include <map>

#include "replica/durable/file_assembly.hpp"
#include "replica/durable/keeper_changes.hpp"
#include "replica/durable/refounding.hpp"
#include "replica/recovery/advice.hpp"
#include "unit/replica/parts/one_member.hpp"

namespace hauberk::replica::parts {
namespace {

std::vector<keeper> keepers_of(std::string_view names) {
  std::vector<keeper> made;
  for (const char name : names) made.push_back({std::string(1, name), process_of(name), 1});
  return made;
}

TEST(Keepers, AgreeOnWhatAQuorumOfEachSideHasReached) {
  const std::map<std::string, position_t> reached{{"a", 9}, {"b", 7}, {"c", 5}, {"d", 2}};
  const auto of = [&](const keeper& one) { return reached.at(one.name); };
  EXPECT_EQ((keeper_set{1, keepers_of("abc"), {}, false}).agreed(of), 7U);
  EXPECT_EQ((keeper_set{1, keepers_of("abcd"), {}, false}).agreed(of), 5U) << "half is no quorum";
  EXPECT_EQ((keeper_set{1, keepers_of("abc"), keepers_of("ad"), true}).agreed(of), 2U);
  EXPECT_EQ((keeper_set{1, keepers_of("cd"), keepers_of("a"), true}).agreed(of), 2U);
  EXPECT_EQ((keeper_set{1, {}, keepers_of("ab"), true}).agreed(of), 7U);
  keeper_set heavy{1, keepers_of("abd"), {}, false};
  heavy.now.back().weight = 3;
  EXPECT_EQ(heavy.agreed(of), 2U);
}

TEST(Keepers, AbsentOnesAreDroppedOnlyIfThatMakesTheQuorumSmaller) {
  EXPECT_EQ(without_absent(keepers_of("abc"), keepers_of("c")), keepers_of("abc"));
  EXPECT_EQ(without_absent(keepers_of("abc"), keepers_of("bc")), keepers_of("a"));
  EXPECT_EQ(without_absent(keepers_of("abcd"), keepers_of("ab")), keepers_of("bcd"));
  EXPECT_EQ(without_absent(keepers_of("abcde"), keepers_of("e")), keepers_of("abcde"));
}

TEST(Keepers, AFileSharesWithAHistoryWhatBothHaveOfAnEarlierOne) {
  view own, other;
  own.history = other.history = the_history;
  own.fork(process_of('x'), 100);
  other.fork(process_of('y'), 110);
  file_state file;
  file.end = {own.history, 105};
  file.marks = {{101, std::make_shared<const view>(own)}};
  EXPECT_EQ(file.shared_with(own), 105U);
  EXPECT_EQ(file.shared_with(other), 100U);
}

class claimed_files : public testing::Test {
 protected:
  static view_ptr view_with(std::uint64_t number, keeper_set keepers) {
    view made;
    made.history = made.root = the_history;
    made.number = number;
    made.keepers = std::move(keepers);
    return std::make_shared<const view>(std::move(made));
  }
  /// A restarted node whose state file and history file both have that view.
  claim& add(char name, const view_ptr& newest, position_t last) {
    claim& made = claims_.emplace_back();
    made.is_open = made.can_replay = true;
    made.weight = 1;
    made.known.decided = newest;
    made.file.id = process_of(name);
    made.file.first = 1;
    made.file.end = {the_history, last};
    made.file.marks = {{1, newest}};
    all_.push_back({process_of(name), names_.emplace_back(1, name), &made});
    return made;
  }
  [[nodiscard]] file_assembly those() const { return file_assembly(all_); }

  const view_ptr three_ = view_with(5, {2, keepers_of("abc"), {}, false});

 private:
  std::list<claim> claims_;
  std::list<std::string> names_;
  std::vector<assembly::one> all_;
};

TEST_F(claimed_files, need_a_quorum_with_the_ids_that_the_view_names) {
  add('a', three_, 10);
  EXPECT_EQ(those().missing(), "it needs 1 more of these nodes: b, c");
  add('b', three_, 10).file.id = process_of('z');
  EXPECT_FALSE(those().has_quorum());
  add('c', three_, 8);
  EXPECT_TRUE(those().has_quorum());
}

TEST_F(claimed_files, ask_for_a_snapshot_and_not_for_force_where_an_arbitrator_has_the_longest_file) {
  claim& only_snapshot = add('a', three_, 0);
  only_snapshot.file = {};
  only_snapshot.recovered = {the_history, 4};
  claim& only_file = add('b', three_, 9);
  only_file.needs_copy = true;
  claim& arbitrator = add('c', three_, 10);
  only_snapshot.can_replay = only_file.can_replay = arbitrator.can_replay = false;
  ASSERT_EQ(those().founder(), nullptr);
  EXPECT_EQ(those().lacking_founder(), needs_snapshot("b", "a"));

  only_file.file.first = 7;
  EXPECT_NE(those().lacking_founder(), needs_snapshot("b", "a")) << "its file does not lead on from that";
  only_file.file.end = arbitrator.file.end;
  EXPECT_EQ(those().lacking_founder(), needs_snapshot("b", "a")) << "the arbitrator lends the beginning";
}

TEST_F(claimed_files, count_one_that_damage_has_left_without_marks_by_what_it_had) {
  add('a', three_, 10);
  file_state& damaged = add('b', three_, 3).file;
  damaged.marks.clear();
  EXPECT_FALSE(those().has_quorum()) << "it has begun anew";
  damaged.lost = {0, 10};
  EXPECT_FALSE(those().has_quorum()) << "it had no marks before";
  damaged.lost = {2, 11};
  EXPECT_FALSE(those().has_quorum());
  damaged.lost = {2, 10};
  EXPECT_TRUE(those().has_quorum());
}

TEST_F(claimed_files, let_a_node_without_marks_found_only_if_no_other_can) {
  claim& arbitrator = add('a', three_, 10);
  arbitrator.can_replay = false;
  arbitrator.file.first = 4;
  claim& damaged = add('b', three_, 2);
  damaged.can_replay = false;
  damaged.file.marks.clear();
  damaged.file.lost = {2, 10};
  const auto founder_if_at = [&](const recovered_position& state) {
    damaged.recovered = state;
    const file_assembly all = those();
    return std::string(all.founder() == nullptr ? "" : all.founder()->name);
  };
  EXPECT_EQ(founder_if_at({the_history, 2}), "") << "no file has position 3";
  EXPECT_EQ(founder_if_at({process_of('x'), 5}), "") << "another history";
  EXPECT_EQ(founder_if_at({the_history, 11}), "") << "a file has lost entries";
  EXPECT_EQ(founder_if_at({the_history, 3}), "b");
  EXPECT_EQ(founder_if_at({the_history, 10}), "b");
  add('c', three_, 5).recovered = {the_history, 1};
  EXPECT_EQ(founder_if_at({the_history, 10}), "c");
}

TEST_F(claimed_files, know_that_a_damaged_one_was_alone_with_more_if_the_third_has_taken_a_new_id_before) {
  add('a', three_, 10);
  add('b', three_, 8).file.lost = {2, 12};
  file_state& renamed = add('c', three_, 9).file;
  renamed.marks.clear();
  renamed.id = process_of('z');
  EXPECT_FALSE(those().has_quorum());
  renamed.former_id = process_of('c');
  renamed.former_rank = {2, 11};
  EXPECT_FALSE(those().has_quorum());
  renamed.former_rank = {2, 9};
  EXPECT_TRUE(those().has_quorum());
}

TEST_F(claimed_files, fear_that_a_damaged_one_went_on_alone_only_if_its_state_file_has_seen_that) {
  const view_ptr changing = view_with(6, {2, keepers_of("abc"), keepers_of("c"), true});
  add('a', changing, 12);
  claim& damaged = add('c', three_, 8);
  damaged.file.lost = {2, 14};
  EXPECT_EQ(those().missing().find("and 1 more of these nodes: c"), std::string::npos)
      << "c could go on with b only";
  EXPECT_FALSE(those().has_quorum());
  claim& other = add('b', three_, 10);
  EXPECT_TRUE(those().has_quorum());
  damaged.known.decided = changing;
  EXPECT_TRUE(those().has_quorum());
  damaged.known.pending = view_with(7, {2, keepers_of("c"), {}, false});
  EXPECT_FALSE(those().has_quorum());

  damaged.known.pending = nullptr;
  damaged.file.lost = {70, 11};
  damaged.known.decided = view_with(70, {70, keepers_of("abc"), {}, false});
  EXPECT_FALSE(those().has_quorum()) << "no file has promised that era, so they are older copies";
  damaged.file.promised = other.file.promised = 70;
  EXPECT_TRUE(those().has_quorum()) << "it has founded an era that only a quorum of all three could store";
  damaged.known.decided = view_with(72, {70, keepers_of("c"), {}, false});
  EXPECT_FALSE(those().has_quorum());
  damaged.known.decided = three_;
  EXPECT_FALSE(those().has_quorum()) << "its state file is older than its history file";
  damaged.known.decided = nullptr;
  EXPECT_FALSE(those().has_quorum());
}

TEST_F(claimed_files, count_promises_of_one_era_to_one_process) {
  const auto promise = [](claim& by, std::uint64_t era, char to) {
    by.file.promised = era;
    by.file.promised_to = process_of(to);
  };
  promise(add('a', three_, 10), 70, 'a');
  claim& other = add('b', three_, 10);
  promise(other, 70, 'b');
  EXPECT_FALSE(those().has_promised(70, process_of('a')));
  promise(other, 69, 'a');
  EXPECT_FALSE(those().has_promised(70, process_of('a')));
  promise(other, 70, 'a');
  EXPECT_TRUE(those().has_promised(70, process_of('a')));
}

TEST_F(claimed_files, let_a_node_with_data_found_from_the_file_of_one_without) {
  const claim& behind = add('a', three_, 8);
  claim& best = add('b', three_, 10);
  best.can_replay = false;
  EXPECT_EQ(those().founder()->name, "a");
  EXPECT_EQ(those().source_for(behind.file)->name, "b");
  best.file.first = 10;
  EXPECT_EQ(those().founder(), nullptr) << "nobody has position 9";
}

TEST_F(claimed_files, do_not_count_one_whose_application_is_in_a_history_that_they_lack) {
  add('a', three_, 65).recovered = {the_history, 60};
  claim& restored = add('b', three_, 65);
  restored.recovered = {process_of('x'), 260};
  EXPECT_FALSE(those().has_quorum());
  EXPECT_NE(those().missing().find("b (it runs, but its data do not match"), std::string::npos);
  add('c', three_, 65);
  EXPECT_TRUE(those().has_quorum());
}

TEST_F(claimed_files, show_an_older_copy_at_a_keeper_that_has_just_become_the_only_one) {
  const view_ptr alone = view_with(7, {2, keepers_of("a"), {}, false});
  claim& restored = add('a', view_with(5, {2, keepers_of("ab"), {}, false}), 10);
  claim& leaver = add('b', alone, 21);
  leaver.file.marks = {{21, alone}};
  leaver.file.stored = 20;
  EXPECT_FALSE(those().has_quorum());
  EXPECT_TRUE(those().missing().starts_with("an older copy has replaced the history file at a"));
  restored.file.end.position = 20;
  EXPECT_TRUE(those().has_quorum());
}

TEST_F(claimed_files, give_no_source_if_all_are_of_an_earlier_group) {
  view later = *three_;
  later.history = later.root = process_of('x');
  claim &own = add('a', three_, 8), &other = add('b', three_, 10);
  own.known.decided = other.known.decided = std::make_shared<const view>(later);
  EXPECT_EQ(those().source_for(own.file), nullptr);
}

TEST_F(claimed_files, decide_although_damage_has_taken_the_beginning_of_durability) {
  claim& only = add('a', view_with(1, {}), 0);
  only.known.pending = view_with(2, {2, keepers_of("a"), {}, false});
  only.known.pending_at = 3;
  only.file.marks.clear();
  EXPECT_FALSE(those().is_durable()) << "that view may never have been committed";
  only.file.lost = {2, 3};
  EXPECT_TRUE(those().is_durable());
}

TEST_F(claimed_files, go_by_the_state_file_if_they_end_before_durability_was_on) {
  add('a', view_with(2, {2, {}, keepers_of("a"), true}), 3).known.decided = three_;
  ASSERT_TRUE(those().is_durable());
  EXPECT_FALSE(those().has_quorum());
  EXPECT_EQ(those().keepers(), three_->keepers);
}

TEST_F(claimed_files, do_not_decide_once_a_member_has_seen_the_end_of_durability) {
  const view_ptr ending = view_with(6, {2, keepers_of("abc"), {}, true});
  add('a', ending, 10);
  EXPECT_TRUE(those().is_durable());
  add('b', ending, 10).known.pending = view_with(7, {});
  EXPECT_FALSE(those().is_durable());
}

/// Member a, among the keepers a, b and c of era 2.
class one_keeper : public one_member {
 protected:
  using one_member::one_member;

  static view durable_view() {
    view made = view_of("abc", 2);
    made.keepers = {2, keepers_of("abc"), {}, false};
    return made;
  }
  static file_state file_of(char name, position_t last) {
    file_state made;
    made.id = process_of(name);
    made.promised = 2;
    made.first = 1;
    made.end = {the_history, last};
    made.marks = {{1, std::make_shared<const view>(durable_view())}};
    return made;
  }

  /// Its file and its application end at position 10.
  void restart() {
    my_.become_joiner();
    joining_.begin_again({the_history, 10});
    my_.primary.told_view = std::make_shared<const view>(durable_view());  // so it can replay
    (void)storing_.handle_file(file_of('a', 10), 0);
    my_.now += 1min;
  }
  /// That node has no data to found from.
  void hear(char name, file_state file, std::uint8_t segment = 0) {
    peer& from = my_.peers.link_up(process_of(name), std::string(1, name), my_.now);
    from.segment = segment;
    heartbeats_.note_link_up(from);
    claim said;
    said.version = ++versions_;
    said.is_open = true;
    said.file = std::move(file);
    claims_.handle(from, said);
  }
  bool founds() {
    claims_.say();
    return refounding_.consider().founds;
  }
  /// The last effect of that kind; all are dropped.
  template <typename Effect>
  std::optional<Effect> asked() {
    std::optional<Effect> found;
    while (const std::optional<effect> what = out_.next_effect()) {
      if (const auto* one = std::get_if<Effect>(&*what)) found = *one;
    }
    return found;
  }

  refounding refounding_{my_, out_, storing_, joining_, claims_};

 private:
  std::uint64_t versions_ = 0;
};

TEST_F(one_keeper, counts_only_what_its_file_has_of_this_history_and_era) {
  begin("abc", 'a');
  log_.store_upto(2);
  commit(durable_view());
  const auto says = [&](file_state file) {
    (void)storing_.handle_file(std::move(file), 0);
    return storing_.said_by(*my_.views.committed->find_name("a")).upto;
  };
  file_state file = file_of('a', 2);
  EXPECT_EQ(says(file), 2U);
  file.end.history = process_of('G');
  EXPECT_EQ(says(file), 0U) << "it lacks the first view of this history";
  file = file_of('a', 2);
  file.promised = 3;
  EXPECT_EQ(says(file), 0U) << "it has promised a later era";
  file = file_of('a', 2);
  file.lost = {2, 5};
  EXPECT_EQ(says(file), 2U);
  file.marks.clear();
  EXPECT_EQ(says(file), 0U) << "it would later claim no more than it has lost";
}

TEST_F(one_keeper, knows_that_a_voter_with_a_file_that_works_is_becoming_a_keeper) {
  begin("abc", 'a');
  view voted = durable_view();
  voted.keepers.now = keepers_of("ab");
  log_.store_upto(2);
  commit(std::move(voted));
  (void)storing_.handle_file(file_of('a', 2), 0);
  (void)storing_.handle(peer_of('b'), synced{process_of('b'), 2, 2});
  const auto becoming = [&] {
    std::string names;
    for (const keeper_status& one : storing_.statuses()) names += one.is_becoming_one ? one.name : "";
    return names;
  };
  EXPECT_EQ(becoming(), "") << "the file of c has failed";
  (void)storing_.handle(peer_of('c'), synced{process_of('c'), 0, 2});
  EXPECT_EQ(becoming(), "c");
  (void)storing_.handle(peer_of('b'), synced{process_of('z'), 2, 2});
  EXPECT_EQ(becoming(), "bc") << "b has a new file";
}

TEST(Loss, IsNotSaidToBeginAtTheFirstPositionIfNothingIsKnownToBeShared) {
  EXPECT_THAT(words_for_loss(7, {the_history, 9}), HasSubstr("without positions 8 to 9 of"));
  EXPECT_THAT(words_for_loss(0, {the_history, 9}), HasSubstr("without positions up to 9 of"));
  EXPECT_THAT(words_for_loss(0, {the_history, 9}), HasSubstr("The first lost position is not known"));
}

TEST_F(one_keeper, ends_a_change_of_keepers_only_by_a_count_in_its_own_era) {
  begin("abc", 'a');
  view changing = durable_view();
  changing.keepers = {2, keepers_of("abc"), keepers_of("ab"), true};
  log_.store_upto(2);  // as a joiner from a later era may say
  commit(std::move(changing));
  my_.primary.is_backed = true;
  (void)storing_.handle_file(file_of('a', 2), 0);
  EXPECT_EQ(keeper_changes_.next_step(), std::nullopt);
  (void)storing_.handle(peer_of('b'), synced{process_of('b'), 2, 2});
  EXPECT_EQ(keeper_changes_.next_step(), (keeper_set{2, keepers_of("ab"), {}, false}));
}

TEST_F(one_keeper, counts_by_the_new_keepers_alone_only_once_they_have_the_end_of_the_change) {
  begin("abc", 'a');
  view alone = durable_view();
  alone.keepers.now = keepers_of("b");
  log_.store_upto(2);
  commit(std::move(alone));
  storing_.note_committed(*my_.views.committed, 2);
  (void)storing_.handle(peer_of('b'), synced{process_of('b'), 1, 0});
  EXPECT_EQ(storing_.counted(), 0U);
  (void)storing_.handle(peer_of('b'), synced{process_of('b'), 2, 0});
  EXPECT_EQ(storing_.counted(), 2U);
}

class keeping_arbitrator : public one_keeper {
 protected:
  keeping_arbitrator() : one_keeper(true) {}
};

TEST_F(keeping_arbitrator, holds_its_log_while_its_file_fills_a_gap) {
  log_.restart(10);
  begin("abc", 'b');
  log_.store_upto(12);
  commit(durable_view());
  log_.stabilize_upto(12);
  (void)storing_.handle_file(file_of('a', 5), 0);
  const auto start_once_filed = [&](position_t upto) {
    (void)feed_.next(upto);
    trimming_.trim();
    return my_.log.start();
  };
  EXPECT_EQ(start_once_filed(5), 11U);
  EXPECT_EQ(start_once_filed(11), 12U);
  EXPECT_EQ(start_once_filed(12), 13U);
}

TEST_F(keeping_arbitrator, keeps_what_is_neither_in_two_other_files_nor_saved_by_an_application) {
  begin("abc", 'b');
  view with_me = durable_view();
  with_me.members.front().arbitrator = true;
  log_.store_upto(2);
  commit(std::move(with_me));
  (void)storing_.handle_file(file_of('a', 9), 0);
  const auto safe_once = [&](char name, position_t filed, position_t saved) {
    (void)storing_.handle(peer_of(name), synced{process_of(name), filed, 2, saved + 1});
    return storing_.safe_without_arbitrators();
  };
  EXPECT_EQ(safe_once('b', 9, 0), 0U) << "only one other file has anything";
  EXPECT_EQ(safe_once('c', 4, 0), 4U) << "in two files";
  EXPECT_EQ(safe_once('b', 9, 7), 7U) << "in the file and in the data of b";
}

TEST_F(one_keeper, promises_only_when_the_leases_of_its_last_seat_are_over) {
  restart();
  refounding_.note_seat_ended();
  hear('b', file_of('b', 10));
  EXPECT_FALSE(founds());
  EXPECT_FALSE(asked<label_file>());
  my_.now += my_.settings.lease_max();
  EXPECT_FALSE(founds());
  EXPECT_TRUE(asked<label_file>());
}

TEST_F(one_keeper, founds_once_a_quorum_has_promised) {
  restart();
  hear('b', file_of('b', 10));
  EXPECT_FALSE(founds());
  const label_file promise = asked<label_file>().value_or(label_file{});
  ASSERT_GT(promise.era, 2U);
  const auto promised = [&](file_state file) {
    file.promised = promise.era;
    file.promised_to = promise.to;
    return file;
  };
  (void)storing_.handle_file(promised(file_of('a', 10)), promise.number);
  EXPECT_FALSE(founds());
  hear('b', promised(file_of('b', 10)));
  EXPECT_TRUE(founds());
}

TEST_F(one_keeper, founds_although_its_options_forbid_re_forming) {
  my_.settings.recovers = false;
  restart();
  claims_.say();
  EXPECT_TRUE(claims_.mine().is_open);
}

TEST_F(one_keeper, with_a_copy_from_beyond_all_files_goes_on_from_the_line_of_the_highest) {
  view later = durable_view();
  later.fork(process_of('x'), 10);
  later.number = later.keepers.era = 70000;
  const auto of_later = [&](char name) {
    file_state made = file_of(name, 15);
    made.promised = later.number;
    made.end.history = later.history;
    made.marks = {{11, std::make_shared<const view>(later)}};
    return made;
  };
  restart();
  joining_.begin_again({later.history, 20});
  my_.now += 1min;
  for (const char name : {'b', 'c'}) hear(name, of_later(name));
  EXPECT_FALSE(founds());
  const label_file promise = asked<label_file>().value_or(label_file{});
  const auto promised = [&](file_state file) {
    file.promised = promise.era;
    file.promised_to = promise.to;
    return file;
  };
  (void)storing_.handle_file(promised(file_of('a', 10)), promise.number);
  for (const char name : {'b', 'c'}) hear(name, promised(of_later(name)));
  ASSERT_TRUE(founds());
  EXPECT_EQ(refounding_.planned()->history.base->history, later.history);
}

TEST_F(one_keeper, takes_nothing_from_its_own_file_while_that_has_no_id) {
  record past;
  past.decided = std::make_shared<const view>(durable_view());
  recorder known{my_, out_, my_.disk, past};
  catch_up bringing{my_, out_, log_, commits_, known, joining_};
  const auto may_use_own = [&] {
    bringing.begin("it is behind", process_of('b'));
    return asked<bring_history>().value_or(bring_history{}).may_use_own;
  };
  EXPECT_FALSE(may_use_own()) << "its entries may never have been stored";
  (void)storing_.handle_file(file_of('a', 10), 0);
  EXPECT_TRUE(may_use_own());
}

TEST_F(one_keeper, leaves_room_for_the_views_of_an_era_that_was_promised) {
  restart();
  file_state file = file_of('b', 10);
  file.promised = 1'000'000;
  hear('b', file);
  EXPECT_FALSE(founds());
  EXPECT_GT(asked<label_file>().value_or(label_file{}).era, file.promised + 10'000);
}

TEST_F(one_keeper, as_follower_releases_the_entries_of_others_only_when_it_is_told) {
  begin("abc", 'b');
  log_.store_upto(2);
  commit(durable_view());
  log_.append_noop(my_.epoch(), {});
  log_.apply_past();
  (void)storing_.handle_file(file_of('a', 3), 0);
  (void)storing_.handle(peer_of('c'), synced{process_of('c'), 3, 2});
  storing_.advance();
  ASSERT_EQ(storing_.counted(), 3U);
  EXPECT_EQ(my_.progress.released(), 2U);
  (void)storing_.handle(peer_of('b'), synced{process_of('b'), 0, 3});
  EXPECT_EQ(my_.progress.released(), 3U);
}

TEST_F(one_keeper, copies_a_higher_file_before_it_asks_for_promises) {
  restart();
  hear('b', file_of('b', 12));
  EXPECT_FALSE(founds());
  EXPECT_EQ(asked<copy_file>().value_or(copy_file{}).from, "b");
  EXPECT_FALSE(storing_.is_busy());
}

TEST_F(one_keeper, copies_a_file_of_its_own_segment_only_if_that_is_as_high) {
  restart();
  const auto source = [&](char near, position_t near_has, char far) {
    my_.now += 1min;
    hear(near, file_of(near, near_has));
    hear(far, file_of(far, 12), 1);
    EXPECT_FALSE(founds());
    return asked<copy_file>().value_or(copy_file{}).from;
  };
  EXPECT_EQ(source('b', 12, 'c'), "b");
  EXPECT_EQ(source('c', 12, 'b'), "c");
  EXPECT_EQ(source('c', 11, 'b'), "b");
}

}  // namespace
}  // namespace hauberk::replica::parts
