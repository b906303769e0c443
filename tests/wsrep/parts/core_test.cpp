// Turns in a server's life that the simulator's seeds meet rarely.
#include "wsrep/core/core.hpp"

#include <gmock/gmock.h>

#include <string>
#include <vector>

namespace hauberk::wsrep {
namespace {

using effect::order;
using testing::Contains;
using testing::ElementsAre;
using testing::Field;
using testing::IsEmpty;
using testing::Not;

uuid id_of(std::uint8_t number) {
  uuid made;
  made.bytes.back() = number;
  return made;
}

server_card card_of(std::uint8_t number) {
  server_card made;
  made.server = id_of(number);
  made.name = "n" + std::to_string(number);
  return made;
}

class Core : public testing::Test {
 protected:
  /// It admits the last of them.
  [[nodiscard]] view view_of(position_t at, const std::vector<std::uint8_t>& servers) const {
    view made;
    made.history = history;
    made.number = made.start = at;
    made.primary = true;
    for (const std::uint8_t number : servers) {
      member& added = made.members.emplace_back();
      added.name = card_of(number).name;
      added.card = card_of(number).text();
      added.weight = 1;
    }
    made.joined = {made.members.back().name};
    return made;
  }
  /// With data at position 9, in a view at 10.
  void join() {
    one.handle(&stays::connect, false);
    ASSERT_TRUE(one.handle(&stays::begin, found_data{here}));
    one.handle(&stays::enter, here, false, std::vector<std::string>());
    one.handle(&views::take_view, view_of(10, {2, 3, 1}), surroundings());
    one.handle(&server_life::show_view, true);
    static_cast<void>(one.take_effects());
  }
  template <typename Effect>
  std::vector<Effect> take() {
    std::vector<Effect> found;
    for (const effect::any& each : one.take_effects())
      if (const auto* what = std::get_if<Effect>(&each)) found.push_back(*what);
    return found;
  }

  const uuid history = id_of(77);
  const recovered_position here{history, 9};
  core one{card_of(1), "grastate.dat"};
};

TEST_F(Core, AServerIsNotSyncedBeforeItHasItsVote) {
  join();
  const auto state_after = [&](const view& now) {
    one.handle(&views::take_view, now, surroundings());
    one.handle(&views::end_event, true, now.start);
    one.handle(&catching_up::judge, effect::look{}, catching_up::progress{now.start, now.start});
    return one.life().state();
  };
  view next = view_of(11, {2, 3, 1});
  next.joined.clear();
  next.members.back().catching_up = true;
  EXPECT_EQ(state_after(next), local_state::joined);
  next.number = next.start = 12;
  next.members.back().catching_up = false;
  EXPECT_EQ(state_after(next), local_state::synced);
}

TEST_F(Core, TheServersProtocolIsTheLowestAndChangesWhereAMemberJoins) {
  join();
  const auto protocol_after = [&](position_t at, const std::vector<std::uint32_t>& offered, bool admits) {
    view next = view_of(
        at, offered.size() == 3 ? std::vector<std::uint8_t>{1, 2, 3} : std::vector<std::uint8_t>{1, 2});
    for (std::size_t i = 0; i < offered.size(); ++i) {
      server_card card = server_card::of(next.members[i]);
      card.protocol = offered[i];
      next.members[i].card = card.text();
    }
    if (!admits) next.left = std::exchange(next.joined, {});
    one.handle(&views::take_view, next, surroundings());
    return take<effect::show>().back().image.protocol;
  };
  EXPECT_EQ(protocol_after(11, {5, 5, 4}, true), 4U);
  EXPECT_EQ(protocol_after(12, {5, 5}, false), 4U);
  EXPECT_EQ(protocol_after(13, {5, 5, 6}, true), 5U);
}

TEST_F(Core, TheDataOfAServerThatLeavesEndBeforeTheViewWithoutIt) {
  join();
  one.handle(&stays::leave);
  view without = view_of(11, {2, 3});
  without.joined.clear();
  without.left = {"n1"};
  one.handle(&views::take_past_view, without, surroundings());
  EXPECT_THAT(take<effect::lose>(), ElementsAre(Field(&effect::lose::at, 11U)));
  EXPECT_FALSE(one.handle(&stays::end, farewell(), 9U, found_data{here}));
  EXPECT_THAT(take<effect::show_last>(), ElementsAre(Field(&effect::show_last::at, 10U)));
}

// With the members of the donor's last view the server would drop all fragments that the copy has.
TEST_F(Core, AfterACopyAViewWithoutThisServerIsNeverTakenForTheOneBefore) {
  one.handle(&views::start, here, true, false, std::vector<std::string>());
  one.handle(&views::take_past_view, view_of(10, {2, 3}), surroundings());
  const auto shown = take<effect::show>();
  ASSERT_EQ(shown.size(), 2U);
  EXPECT_EQ(shown.front().image.members.size(), 3U);
  EXPECT_EQ(shown.back().image.members.size(), 2U);
}

TEST_F(Core, RollbacksAreSentAgainWhenTheQuorumIsBack) {
  join();
  view now = view_of(10, {2, 3, 1});
  now.primary = false;
  one.handle(&views::take_view, now, surroundings());
  EXPECT_THAT(take<order>(), Not(Contains(order::resend_rollbacks)));
  now.primary = true;
  one.handle(&views::take_view, now, surroundings());
  EXPECT_THAT(take<order>(), Contains(order::resend_rollbacks));
}

TEST_F(Core, AServerThatWaitsForVerdictsLooksAgainOnlyOnceItHasThem) {
  join();
  one.handle(&views::end_event, false, 10U);
  EXPECT_FALSE(one.handle(&catching_up::judge, effect::look(), catching_up::progress{10, 10}));
  EXPECT_THAT(take<effect::look>(), IsEmpty());
  one.handle(&views::end_event, true, 10U);
  const auto looks = take<effect::look>();
  ASSERT_EQ(looks.size(), 1U);
  EXPECT_TRUE(one.handle(&catching_up::judge, looks.front(), catching_up::progress{10, 10}));
  EXPECT_EQ(one.life().state(), local_state::synced);
}

TEST_F(Core, AJoinerWhoseDonorHasComeIntoAnotherHistoryJoinsWithThatCopy) {
  one.handle(&stays::connect, false);
  ASSERT_TRUE(one.handle(&stays::begin, found_data()));
  const recovered_position newer{id_of(78), 12};
  EXPECT_EQ(one.handle(&stays::end_copy, here, newer, "rsync"), newer);
  const error refusal(errc::refused, "the copy is of another history");
  EXPECT_TRUE(one.handle(&stays::fail_to_join, refusal));
  EXPECT_FALSE(one.handle(&stays::fail_to_join, refusal)) << "once";
}

TEST_F(Core, AServerThatHasLostTrackOfItsPositionRestartsInsteadOfConnectingAgain) {
  join();
  one.handle(&failures::fail, "a disk is full");
  EXPECT_FALSE(one.handle(&stays::end, farewell(), 9U, found_data()));
  one.handle(&stays::connect, false);
  static_cast<void>(one.take_effects());
  found_data unplaced;
  unplaced.is_unplaced = true;
  EXPECT_FALSE(one.handle(&stays::begin, unplaced));
  EXPECT_THAT(take<order>(), ElementsAre(order::end_for_restart));
}

TEST_F(Core, AnOutvotedServerMarksItsDataBeforeItSaysSo) {
  join();
  one.handle(&failures::fail_for_good, "outvoted");
  EXPECT_TRUE(one.life().has_failed() && !one.life().is_inconsistent());
  const std::vector<effect::any> all = one.take_effects();
  ASSERT_GE(all.size(), 2U);
  EXPECT_TRUE(std::holds_alternative<effect::keep>(all[0]));
  EXPECT_THAT(all[1], testing::VariantWith<order>(order::say_inconsistent));
}

}  // namespace
}  // namespace hauberk::wsrep
