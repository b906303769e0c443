// What a leader had no room for is asked for when there is room, and once: asked for again and again it fills
// the link with copies.
#include "base/limits.hpp"
#include "unit/replica/trio.hpp"

namespace hauberk::replica {
namespace {

constexpr std::size_t large = 256U << 10U;  // four windows

settings small() {
  settings how;
  how.window_bytes = 64U << 10U;
  how.chunk_bytes = 4U << 10U;
  return how;
}

class Spread : public trio {
 protected:
  Spread() : trio(3, small()) {}

  /// `c` answers, but no payload gets there, so the group has to wait for it. The leader's asks are counted.
  void starve_c() {
    is_lost_ = [this](std::size_t to, const envelope& what) {
      const auto* ask = std::get_if<resume>(&what.what);
      if (speaker_ == a && to == b && ask != nullptr && ask->asks_payloads) ++asks_;
      return to == c &&
             (std::holds_alternative<data>(what.what) || std::holds_alternative<fetched>(what.what));
    };
  }
  int asks_ = 0;
};

TEST_F(Spread, ALeaderAsksForWhatItDroppedWhenItHasRoomForIt) {
  ASSERT_EQ(members_[a].current().as, role::leader);
  constexpr int count = 40;
  const position_t last = members_[a].current().log_end + count;
  starve_c();
  for (int i = 0; i < count; ++i)
    ASSERT_TRUE(members_[b].broadcast(now_, {base::buffer::copy(std::string(8192, 'x'))}));
  run(3s);
  ASSERT_LT(members_[a].current().log_end, last) << "it had room for all";
  EXPECT_LE(asks_, 2) << "in thirty beats";
  is_lost_ = nullptr;
  for (const std::size_t i : {a, b}) members_[i].handle_written(now_, ids_[c], 1U << 20U);  // queued no more
  run(5s);
  for (const auto& each : members_) EXPECT_GE(each.current().delivered, last);
}

// It would stay there, and take the room of what the leader needs first.
TEST_F(Spread, ALeaderTakesNothingFromBehindAHole) {
  data part;
  part.first = 2;  // it has broadcast nothing so far
  part.total = 30000;
  part.payloads = {base::buffer::copy(std::string(4096, 'x'))};
  members_[a].handle_message(now_, ids_[b], envelope{members_[b].current().self.number, part});
  EXPECT_EQ(members_[a].current().pool_bytes, 0U);
  part.first = 1;
  members_[a].handle_message(now_, ids_[b], envelope{members_[b].current().self.number, part});
  EXPECT_GE(members_[a].current().pool_bytes, 4096U);
}

TEST_F(Spread, APayloadAboveTheWindowWaitsAtTheLeaderForTheOneBefore) {
  const position_t first = members_[a].current().log_end + 1;
  starve_c();
  for (int i = 0; i < 2; ++i) {
    ASSERT_TRUE(members_[b].broadcast(now_, {base::buffer::copy(std::string(large, 'x'))}));
    run(500ms);
  }
  ASSERT_EQ(members_[a].current().log_end, first) << "c lacks the first";
  EXPECT_GE(members_[a].current().pool_bytes, large);
  EXPECT_EQ(asks_, 0) << "the second came once";
  is_lost_ = nullptr;
  run(5s);
  for (const auto& each : members_) EXPECT_EQ(each.current().delivered, first + 1);
}

TEST_F(Spread, OnePayloadAboveTheWindowWaitsAtTheLeaderAndNoSecond) {
  const position_t first = members_[a].current().log_end + 1;
  starve_c();
  ASSERT_TRUE(members_[b].broadcast(now_, {base::buffer::copy(std::string(large, 'x'))}));
  run(500ms);
  const auto bring = [&](std::size_t from, sequence_t which, std::size_t begin, std::size_t end) {
    data part{.first = which, .total = large, .payloads = {base::buffer::copy(std::string(4096, 'x'))}};
    for (part.offset = begin; part.offset < end; part.offset += 4096)
      members_[a].handle_message(now_, ids_[from], envelope{members_[from].current().self.number, part});
    members_[a].flush(now_);
  };
  bring(c, 1, 0, 4096);
  bring(b, 2, 0, large);
  bring(c, 1, 4096, large);
  ASSERT_EQ(members_[a].current().log_end, first);
  EXPECT_GE(members_[a].current().pool_bytes, large);
  EXPECT_LT(members_[a].current().pool_bytes, large + small().window_bytes + 2 * 4096);
}

// Each takes memory at every member, however few bytes it has.
TEST_F(Spread, BroadcastsWithoutBytesFillTheSendWindow) {
  is_lost_ = [](std::size_t, const envelope& what) { return std::holds_alternative<data>(what.what); };
  const std::uint64_t most = 2 * base::limits::broadcasts_in(small().send_window_bytes);
  ASSERT_TRUE(members_[b].broadcast(now_, std::vector<base::buffer>(most - 1)));
  ASSERT_TRUE(members_[b].broadcast(now_, {base::buffer()}));
  const auto refused = members_[b].broadcast(now_, {base::buffer()});
  ASSERT_FALSE(refused);
  EXPECT_EQ(refused.error().code, errc::window_full);
  EXPECT_EQ(members_[b].current().in_flight, most);
}

}  // namespace
}  // namespace hauberk::replica
