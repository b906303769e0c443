// Streams and the transfer of a state through the C face, between real nodes.
#include <gmock/gmock.h>

#include <array>
#include <cstring>
#include <future>
#include <string>

#include "capi/cluster.hpp"

namespace hauberk::test {
namespace {

using testing::HasSubstr;

/// All that comes up to the end; fails when there is none.
std::string read_all(hauberk_stream* from, hauberk_error* why) {
  std::string all;
  std::array<char, 10'000> part{};
  for (std::size_t count = 1; count != 0;) {
    if (hauberk_stream_read(from, part.data(), part.size(), 30000, &count, why) != HAUBERK_OK) {
      ADD_FAILURE() << why->text;
      return all;
    }
    all.append(part.data(), count);
  }
  return all;
}

class CStreams : public CGroupTest {
 protected:
  /// Waits for a guest of this kind at `of`, and hands it to `serve` with the event.
  template <typename Serve>
  auto serve(hauberk_group* of, int kind, Serve what) {
    return std::async(std::launch::async, [of, kind, what] {
      hauberk_error why{};
      const hauberk_event* event = nullptr;
      while (hauberk_receive(of, 30000, &event, &why) == HAUBERK_OK)
        if (event->kind == kind) return what(*event->guest);
      ADD_FAILURE() << why.text;
    });
  }
};

TEST_F(CStreams, BytesGoBothWays) {
  const auto all = c_start_three();
  const std::string question(300'000, 'q'), answer(5'000'000, 'a');
  auto served = serve(all[1], HAUBERK_EVENT_STREAM, [&](const hauberk_guest& guest) {
    hauberk_error why{};
    EXPECT_STREQ(guest.peer, "db1");
    EXPECT_STREQ(guest.purpose, "a purpose");
    EXPECT_EQ(read_all(guest.stream, &why), question);
    EXPECT_EQ(hauberk_stream_write(guest.stream, answer.data(), answer.size(), 30000, &why), HAUBERK_OK);
    EXPECT_EQ(hauberk_stream_finish(guest.stream, 30000, &why), HAUBERK_OK) << why.text;
    EXPECT_EQ(hauberk_stream_close(guest.stream, nullptr), HAUBERK_OK);
  });
  hauberk_stream* opened = nullptr;
  ASSERT_EQ(hauberk_open_stream(all[0], "db2", "a purpose", 30000, &opened, &why_), HAUBERK_OK) << why_.text;
  EXPECT_EQ(hauberk_stream_write(opened, question.data(), question.size(), 30000, &why_), HAUBERK_OK);
  EXPECT_EQ(hauberk_stream_finish(opened, 30000, &why_), HAUBERK_OK) << why_.text;
  EXPECT_TRUE(read_all(opened, &why_) == answer);
  served.get();
  EXPECT_EQ(hauberk_stream_close(opened, "done"), HAUBERK_OK);
  EXPECT_EQ(hauberk_stream_close(opened, "done"), HAUBERK_CLOSED);
  std::size_t count = 0;
  char one = 0;
  EXPECT_EQ(hauberk_stream_read(opened, &one, 1, 0, &count, &why_), HAUBERK_CLOSED);
  EXPECT_EQ(hauberk_stream_read(reinterpret_cast<hauberk_stream*>(all[0]), &one, 1, 0, &count, &why_),
            HAUBERK_MISUSE);
  EXPECT_EQ(hauberk_stream_read(nullptr, &one, 1, 0, &count, &why_), HAUBERK_MISUSE);
}

TEST_F(CStreams, WhoGoesOnReceivingHasRefusedIt) {
  const auto all = c_start_three();
  auto ignoring = std::async(std::launch::async, [&] {
    hauberk_error why{};
    const hauberk_event* event = nullptr;
    while (hauberk_receive(all[1], 30000, &event, &why) == HAUBERK_OK && event->kind != HAUBERK_EVENT_MESSAGE)
      continue;
  });
  hauberk_stream* opened = nullptr;
  EXPECT_EQ(hauberk_open_stream(all[0], "db2", "copy", 30000, &opened, &why_), HAUBERK_REFUSED);
  EXPECT_THAT(why_.text, HasSubstr("does not take the stream 'copy'"));
  EXPECT_EQ(opened, nullptr);
  EXPECT_EQ(hauberk_broadcast(all[0], "end", 3, nullptr, &why_), HAUBERK_OK) << why_.text;
  ignoring.get();
}

TEST_F(CStreams, AJoinerTakesAStateAndGoesOnAfterIt) {
  hauberk_group* founder = c_start("db1");
  ASSERT_NE(next(founder, HAUBERK_EVENT_VIEW), nullptr);
  ASSERT_EQ(hauberk_broadcast(founder, "one", 3, nullptr, &why_), HAUBERK_OK) << why_.text;
  const hauberk_event* event = next(founder, HAUBERK_EVENT_MESSAGE);
  ASSERT_NE(event, nullptr);
  const std::uint64_t first = event->position;

  std::string joiner_has;
  const auto give = [&](const hauberk_guest& guest) {
    hauberk_error why{};
    joiner_has = std::string(guest.has.history) + ":" + std::to_string(guest.has.position);
    EXPECT_GE(guest.at.position, first);
    EXPECT_EQ(hauberk_stream_write(guest.stream, "state", 5, 30000, &why), HAUBERK_OK) << why.text;
    EXPECT_EQ(hauberk_stream_finish(guest.stream, 30000, &why), HAUBERK_OK) << why.text;
    EXPECT_EQ(hauberk_stream_close(guest.stream, nullptr), HAUBERK_OK);
  };
  auto served = serve(founder, HAUBERK_EVENT_STATE_REQUEST, give);
  struct taken {
    std::string state;
    std::uint64_t position = 0;
    std::string first_member, own_id;
  } seen;
  hauberk_host host{};
  host.struct_size = sizeof host;
  host.context = &seen;
  host.take_state = [](void* context, hauberk_stream* from, hauberk_position* at, hauberk_error* why) {
    auto& to = *static_cast<taken*>(context);
    to.state = read_all(from, why);
    to.position = at->position;
    return static_cast<int>(HAUBERK_OK);
  };
  host.before_copy = [](void* context, const hauberk_view* group, const char* own_id) {
    auto& to = *static_cast<taken*>(context);
    if (group->members_count != 0) to.first_member = group->members[0]->name;
    to.own_id = own_id;
  };
  // What it says to have belongs to another history, so no window can help it.
  const hauberk_position elsewhere{"00000000-0000-4000-8000-000000000001", 5};
  hauberk_group* joiner = nullptr;
  ASSERT_EQ(hauberk_join(options("db2").c_str(), &elsewhere, &host, &joiner, &why_), HAUBERK_OK) << why_.text;
  open_.push_back(joiner);
  served.get();
  EXPECT_EQ(seen.state, "state");
  EXPECT_EQ(joiner_has, "00000000-0000-4000-8000-000000000001:5");
  EXPECT_EQ(seen.first_member, "db1");
  ASSERT_EQ(hauberk_receive(joiner, 30000, &event, &why_), HAUBERK_OK) << why_.text;
  EXPECT_EQ(event->position, seen.position + 1);
  if (event->kind != HAUBERK_EVENT_VIEW) event = next(joiner, HAUBERK_EVENT_VIEW);
  ASSERT_NE(event, nullptr);
  ASSERT_EQ(event->view->members_count, 2U);
  const hauberk_member* const* members = event->view->members;
  EXPECT_EQ(members[members[0]->name == std::string("db2") ? 0 : 1]->id, seen.own_id);

  // With nothing to go on from, though the window has everything.
  seen = {};
  host.needs_copy = 1;
  served = serve(founder, HAUBERK_EVENT_STATE_REQUEST, give);
  const std::string third = options("db3");
  const std::array donors{"db1"};
  host.donors = donors.data();
  host.donors_count = donors.size();
  ASSERT_EQ(hauberk_join(third.c_str(), nullptr, &host, &joiner, &why_), HAUBERK_OK) << why_.text;
  open_.push_back(joiner);
  served.get();
  EXPECT_EQ(seen.state, "state");
  EXPECT_EQ(joiner_has, ":0");
}

}  // namespace
}  // namespace hauberk::test
