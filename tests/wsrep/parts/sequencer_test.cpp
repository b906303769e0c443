// Rules of the sequence that random faults reach too rarely.
#include "wsrep/certify/sequencer.hpp"

#include <gmock/gmock.h>

#include <string>
#include <vector>

namespace hauberk::wsrep {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;

/// This server is "me", and has position 10.
class Sequencer : public testing::Test, protected sequence_taker {
 protected:
  Sequencer() {
    known_.start({line_, at_});
    order.start(at_, false);
  }

  void take_nothing(position_t /*at*/) override {}
  void take_note(const ordered& /*one*/, const received_set& /*got*/) override {}
  void take_set(const ordered& one, const received_set& /*got*/, const judgement& judged) override {
    taken.push_back((judged.what == verdict::passed ? "passed " : "refused ") + std::to_string(one.at));
  }
  void take_skipped(const received_set& /*got*/) override {}
  void take_view(const view& now) override {
    if (now.primary) taken.push_back("view " + std::to_string(now.start));
  }
  void take_past_view(const view& /*then*/) override {}
  void set_apart(bool is_so) override { taken.emplace_back(is_so ? "apart" : "not apart"); }
  void need_copy(const std::string& /*why*/) override { taken.emplace_back("copy"); }
  void warn(const std::string& /*what*/) override {}
  void tell_wait(const std::string& /*why*/) override {}
  [[nodiscard]] bool keeps_history() const override { return is_durable_; }

  void start_cut_in_change(position_t change) {
    is_durable_ = true;
    order.start(at_, true);
    order.resume(cut_change{change, {"me"}});
  }

  /// Its number is its position.
  view admit(const std::string& joiner, const std::vector<std::string>& members) {
    view now;
    now.history = line_;
    now.primary = true;
    now.number = now.start = ++at_;
    now.joined = {joiner};
    for (const std::string& name : members) now.members.emplace_back().name = name;
    return now;
  }
  void send(const std::string& sender, const wire::Message& said) {
    const std::string payload = said.SerializeAsString();
    received_set got;
    got.said = said;
    order.take({++at_, sender, sender == "me"}, got, std::as_bytes(std::span(payload)));
  }
  void pay() {
    ASSERT_NE(order.note(), nullptr);
    wire::Message said = *order.note();
    order.note_sent();
    said.set_seen(10);
    known_.tell(said);
    paid = said;
    send("me", said);
  }
  void transaction() {
    wire::Message said;
    said.set_flags(abi::begins | abi::ends);
    said.set_seen(at_);
    send("a", said);
  }
  void tell_passed(position_t which) {
    wire::Message said;
    said.set_told_after(which - 1);
    said.set_told_upto(which);
    send("a", said);
  }
  void skip(position_t from, std::uint64_t view, bool is_alone = false) {
    wire::Message said;
    said.mutable_skip()->set_from(from);
    said.mutable_skip()->set_view(view);
    said.mutable_skip()->set_alone(is_alone);
    send("a", said);
  }

 private:
  uuid line_{{1}};
  position_t at_ = 10;
  bool is_durable_ = false;
  refusals_to_tell known_;

 protected:
  sequencer order{*this, known_};
  std::vector<std::string> taken;
  wire::Message paid;
};

TEST_F(Sequencer, judges_nothing_by_itself_that_lies_before_the_view_that_it_has_answered) {
  transaction();
  order.take(admit("me", {"a", "me"}));
  transaction();
  order.take(admit("b", {"a", "b", "me"}));
  tell_passed(11);
  EXPECT_THAT(taken, ElementsAre("passed 11", "view 12")) << "b may have 13 skipped by now";
  tell_passed(13);
  transaction();
  EXPECT_THAT(taken, ElementsAre("passed 11", "view 12", "passed 13", "view 14", "passed 17"));
}

TEST_F(Sequencer, cut_in_a_change_it_tells_the_verdicts_on_what_it_holds_back) {
  start_cut_in_change(11);
  order.index().forget(10);
  transaction();
  transaction();
  order.take(admit("me", {"a", "me"}));
  pay();
  EXPECT_EQ(paid.told_upto(), 12U);
  EXPECT_THAT(taken, IsEmpty());
}

TEST_F(Sequencer, cut_in_a_change_it_also_tells_the_verdicts_behind_a_skip) {
  start_cut_in_change(11);
  order.index().forget(10);
  transaction();
  const view before = admit("a", {"a"});
  order.take(filler{before.start, std::make_shared<const view>(before)});
  skip(11, 12, true);
  transaction();
  order.take(admit("me", {"a", "me"}));
  pay();
  EXPECT_EQ(paid.told_upto(), 14U);
  EXPECT_THAT(paid.refused(), IsEmpty());
}

TEST_F(Sequencer, with_whole_data_it_voids_what_a_skip_has_voided_whose_sender_has_lost_it) {
  start_cut_in_change(cut_change::none);
  order.index().forget(10);
  const view before = admit("a", {"a"});
  order.take(filler{before.start, std::make_shared<const view>(before)});
  transaction();
  skip(12, 11, true);
  order.take(admit("me", {"a", "me"}));
  pay();
  wire::Message less;
  less.set_answers(14);
  less.set_stand(wire::APART);
  less.set_seen(9);
  send("a", less);
  pay();
  EXPECT_EQ(paid.skip().from(), 12U);
  EXPECT_THAT(taken, ElementsAre("view 17", "not apart"));
}

TEST_F(Sequencer, it_applies_nothing_across_a_skip_that_may_or_may_not_count) {
  start_cut_in_change(cut_change::none);
  transaction();
  skip(11, 5, true);
  transaction();
  tell_passed(11);
  tell_passed(13);
  order.take(admit("me", {"me"}));
  pay();
  EXPECT_EQ(paid.reaches(), 0U);
  EXPECT_EQ(order.note(), nullptr);
  EXPECT_THAT(taken, IsEmpty());
}

TEST_F(Sequencer, cut_in_a_change_and_without_an_index_it_goes_on_once_it_is_told) {
  start_cut_in_change(12);
  transaction();
  transaction();
  order.take(admit("me", {"me"}));
  pay();
  EXPECT_EQ(order.note(), nullptr);
  tell_passed(11);
  pay();
  EXPECT_EQ(paid.skip().from(), 12U);
  EXPECT_THAT(taken, ElementsAre("passed 11", "view 16", "not apart"));
}

TEST_F(Sequencer, shows_one_view_at_the_end_of_a_skip_and_judges_from_there) {
  transaction();
  order.take(admit("me", {"a", "me"}));
  skip(11, 12);
  transaction();
  EXPECT_THAT(taken, ElementsAre("view 13", "passed 14"));
}

TEST_F(Sequencer, a_skip_is_void_if_a_server_has_come_in_since) {
  transaction();
  order.take(admit("me", {"a", "me"}));
  order.take(admit("b", {"a", "b", "me"}));
  skip(11, 12);
  EXPECT_THAT(taken, IsEmpty());
}

TEST_F(Sequencer, data_that_have_what_was_skipped_are_apart) {
  order.take(filler{11, std::make_shared<view>(admit("a", {"a"}))});
  transaction();
  skip(12, 11);
  transaction();
  EXPECT_THAT(taken, ElementsAre("passed 12", "apart"));
}

TEST_F(Sequencer, a_skip_by_a_server_in_doubt_sets_all_others_apart) {
  transaction();
  order.take(admit("me", {"a", "me"}));
  skip(11, 12, true);
  EXPECT_THAT(taken, ElementsAre("apart"));
}

class Checkpoints : public testing::Test {
 protected:
  Checkpoints() {
    view now;
    for (const char* name : {"a", "b"}) now.members.emplace_back().name = name;
    plan_.begin(now);
    index_.forget(at_);
  }
  /// Transactions of 1 MiB, up to a checkpoint. Then those servers send their notes.
  wire::Checkpoint next(const std::vector<std::string>& servers, bool is_kept = true) {
    received_set got;
    got.said.set_flags(abi::begins | abi::ends);
    while (!plan_.count(++at_, "a", got, 1U << 20U)) continue;
    wire::Checkpoint made;
    made.set_position(at_);
    index_.describe(made);
    plan_.complete(made, index_, is_kept);
    received_set note;
    note.said.set_seen(at_);
    for (const std::string& name : servers) EXPECT_FALSE(plan_.count(++at_, name, note, 10));
    return made;
  }

 private:
  position_t at_ = 10;
  certifier index_;
  checkpoints plan_{checkpoint_interval()};
};

TEST_F(Checkpoints, need_little_of_the_history_unless_a_server_lags) {
  for (int i = 0; i < 5; ++i) EXPECT_EQ(replays_after(next({"a", "b"})), 10U);
  for (int i = 0; i < 20; ++i) next({"a", "b"});
  const position_t seen_by_b = next({"a", "b"}).position();
  for (int i = 0; i < 20; ++i) next({"a"});
  EXPECT_EQ(replays_after(next({"a", "b"})), seen_by_b);
  next({"a", "b"});
  const wire::Checkpoint made = next({"a", "b"});
  EXPECT_LT(made.position() - replays_after(made), 16U);
  EXPECT_EQ(replays_after(next({"a", "b"}, false)), 10U);
}

/// It was cut in a change of the schema, beside "a". Positions 11 to 13 are transactions.
class CutSequencer : public Sequencer {
 protected:
  [[nodiscard]] bool keeps_history() const override { return true; }
  [[nodiscard]] bool tries_again() override { return may_try_again; }

  void begin(position_t change, bool is_forced = false, bool has_index = true) {
    order.start(10, true);
    rebuilt_index made{certifier(index_limits())};
    made.index.forget(10);
    if (has_index) order.resume(std::move(made));
    order.resume({change, {"a", "me"}}, is_forced);
    for (int i = 0; i < 3; ++i) transaction();
    order.take(admit("me", {"me"}));
    pay();
  }
  /// Whether this server goes on after that request.
  bool is_enough(std::optional<position_t> has, bool has_given_up = false) {
    const auto where = has ? std::optional(recovered_position{uuid{{1}}, *has}) : std::nullopt;
    EXPECT_FALSE(order.take_request("a", where, has_given_up));
    return order.note() != nullptr;
  }

  bool may_try_again = false;
};

TEST_F(CutSequencer, applies_what_lies_before_the_change_and_skips_the_rest) {
  begin(12);
  EXPECT_EQ(order.note(), nullptr) << "a may have finished it";
  ASSERT_TRUE(is_enough(9));
  pay();
  EXPECT_THAT(taken, ElementsAre("passed 11", "view 16", "not apart"));
}

TEST_F(CutSequencer, sends_its_skip_again_only_if_that_is_lost) {
  begin(12);
  ASSERT_TRUE(is_enough(9));
  order.note_sent();
  order.take(filler{15});
  EXPECT_EQ(order.note(), nullptr);
  order.lose_skip();
  ASSERT_NE(order.note(), nullptr);
  EXPECT_TRUE(order.note()->has_skip());
}

/// An operator has forced it, in a group that is not durable.
class ChosenSequencer : public CutSequencer {
 protected:
  [[nodiscard]] bool keeps_history() const override { return false; }
  [[nodiscard]] bool is_chosen() const override { return true; }
  [[nodiscard]] bool expects_joiners() const override { return is_early; }
  void save_left_out(position_t first, position_t /*last*/) override {
    taken.push_back("saved from " + std::to_string(first));
  }

  bool is_early = true;
};

TEST_F(ChosenSequencer, gives_others_time_to_join_and_then_saves_what_it_voids) {
  begin(12, true);
  EXPECT_EQ(order.note(), nullptr);
  EXPECT_TRUE(order.awaits_joiners());
  is_early = false;
  order.go_on();
  EXPECT_FALSE(order.awaits_joiners());
  pay();
  EXPECT_THAT(taken, ElementsAre("saved from 12", "passed 11", "view 16", "not apart"));
}

TEST_F(ChosenSequencer, takes_a_copy_of_a_joiner_that_has_what_it_would_void) {
  begin(12, true);
  const view both = admit("a", {"a", "me"});
  order.take(both);
  pay();
  wire::Message answer;
  answer.set_answers(both.number);
  answer.set_stand(wire::SOUND);
  send("a", answer);
  EXPECT_THAT(taken, ElementsAre("copy"));
}

TEST_F(ChosenSequencer, does_not_wait_if_it_voids_nothing) {
  begin(10, true);
  EXPECT_NE(order.note(), nullptr);
}

TEST_F(CutSequencer, skips_nothing_if_its_tables_have_the_change) {
  begin(10);
  ASSERT_TRUE(is_enough(std::nullopt));
  pay();
  EXPECT_THAT(taken, ElementsAre("passed 11", "passed 12", "passed 13", "view 14", "view 16", "not apart"));
}

TEST_F(CutSequencer, waits_for_a_person_if_a_server_has_lost_its_data) {
  begin(11);
  EXPECT_FALSE(is_enough(std::nullopt));
  EXPECT_TRUE(is_enough(std::nullopt, true));
}

TEST_F(CutSequencer, waits_for_a_person_if_it_cannot_certify_what_lies_before_the_change) {
  begin(12, false, false);
  EXPECT_FALSE(is_enough(9));
}

TEST_F(CutSequencer, joins_once_more_before_it_waits_for_a_person) {
  may_try_again = true;
  begin(12, false, false);
  EXPECT_FALSE(is_enough(9));
  EXPECT_THAT(taken, ElementsAre("copy"));
}

TEST_F(CutSequencer, voids_what_follows_the_skip_of_another_server_that_was_cut) {
  begin(13);
  wire::Message said;
  said.mutable_skip()->set_from(12);
  said.mutable_skip()->set_view(14);
  said.mutable_skip()->set_alone(true);
  send("a", said);
  ASSERT_TRUE(is_enough(9));
  EXPECT_EQ(order.note()->skip().from(), 12U);
}

TEST_F(CutSequencer, takes_no_copy_of_tables_that_end_within_what_a_skip_has_voided) {
  begin(13);
  skip(12, 14, true);
  ASSERT_TRUE(is_enough(15));
  EXPECT_EQ(order.note()->skip().from(), 12U);
}

TEST_F(CutSequencer, gives_way_to_tables_that_have_a_skip) {
  begin(13);
  skip(12, 14, true);
  EXPECT_FALSE(is_enough(16));
  EXPECT_THAT(taken, ElementsAre("copy"));
}

TEST_F(CutSequencer, goes_before_newer_data_that_cannot_go_on_if_it_would_keep_all_of_them) {
  begin(13);
  order.take(admit("a", {"a", "me"}));
  pay();
  wire::Message said;
  said.set_answers(16);
  said.set_stand(wire::APART);
  said.set_seen(12);
  send("a", said);
  pay();
  EXPECT_THAT(taken, ElementsAre("passed 11", "passed 12", "view 19", "not apart"));
}

TEST_F(CutSequencer, gives_way_to_data_that_have_the_change) {
  begin(12);
  EXPECT_FALSE(is_enough(12));
  EXPECT_THAT(taken, ElementsAre("copy"));
}

TEST_F(CutSequencer, waits_for_nobody_if_it_is_forced) {
  begin(12, true);
  pay();
  EXPECT_THAT(taken, ElementsAre("passed 11", "view 16", "not apart"));
}

}  // namespace
}  // namespace hauberk::wsrep
