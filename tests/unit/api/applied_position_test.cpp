// The position up to which the application has applied its events.
#include <gtest/gtest.h>

#include <memory>

#include "api/group_impl.hpp"

namespace hauberk {
namespace {

uuid id(std::uint8_t number) {
  uuid made;
  made.bytes[0] = number;
  return made;
}
const uuid first = id(1), second = id(2), third = id(3);

/// The first view of `history`, or a later one; `forks`: the histories that it goes on from.
replica::view_ptr view_of(const uuid& history, std::vector<recovered_position> forks = {}) {
  replica::view made;
  made.history = history;
  made.forks = std::move(forks);
  return std::make_shared<const replica::view>(std::move(made));
}
engine::item told(const replica::view_ptr& view, position_t at, bool is_primary = true) {
  return replica::view_event{view, 1, at, is_primary, false};
}
engine::item text(position_t at) { return engine::message_item{at, 0, nullptr, {}}; }

TEST(AppliedPosition, IsThatOfTheLastEntry) {
  applied_position kept({});
  EXPECT_EQ(kept.get(nullptr), recovered_position{});
  const auto now = view_of(first);
  kept.note(told(now, 1));
  EXPECT_EQ(kept.get(now), (recovered_position{first, 1}));
  kept.note(text(2));
  kept.note(engine::filler_item{3});
  EXPECT_EQ(kept.get(now), (recovered_position{first, 3}));
  kept.note(engine::outcome_item{7, replica::outcome::committed, 9});
  kept.note(engine::expiry_item{});
  kept.note(engine::stream_item{});
  EXPECT_EQ(kept.get(now), (recovered_position{first, 3})) << "these have no place in the stream";
  kept.note(replica::policy_event{now, 1, 4});
  EXPECT_EQ(kept.get(now), (recovered_position{first, 4}));
  kept.note(told(now, 1, false));
  kept.note(replica::farewell_event{});
  EXPECT_EQ(kept.get(now), (recovered_position{first, 4})) << "told again";
}

TEST(AppliedPosition, FollowsTheHistoryWhileCatchingUp) {
  applied_position kept({first, 50});
  EXPECT_EQ(kept.get(nullptr), (recovered_position{first, 50}));
  kept.note(text(51));
  const auto later = view_of(third, {{first, 60}, {second, 80}});
  EXPECT_EQ(kept.get(later), (recovered_position{first, 51}));
  kept.note(engine::filler_item{61, view_of(second, {{first, 60}})});  // a view of which it is no member
  kept.note(text(62));
  EXPECT_EQ(kept.get(later), (recovered_position{second, 62}));
  kept.note(told(later, 81));
  EXPECT_EQ(kept.get(later), (recovered_position{third, 81}));
}

// A part that was forced to go on keeps what it held beyond what was committed. That stands before its first
// view, and elsewhere something else may stand there.
TEST(AppliedPosition, NamesTheHistoryThatWasForced) {
  applied_position kept({first, 50});
  const auto forced = view_of(second, {{first, 60}});
  kept.note(text(60));
  EXPECT_EQ(kept.get(forced), (recovered_position{first, 60}));
  kept.note(text(61));
  EXPECT_EQ(kept.get(forced), (recovered_position{second, 61}));
}

}  // namespace
}  // namespace hauberk
