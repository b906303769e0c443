// A member in C that crashes and goes on where it was, loses its quorum, waits for it, and leaves in time.
#include <gmock/gmock.h>

#include <array>
#include <fstream>
#include <semaphore>
#include <thread>

#include "capi/cluster.hpp"

namespace hauberk::test {
namespace {

using testing::HasSubstr;

class LifeInC : public CGroupTest {};

TEST_F(LifeInC, GoesOnBehindWhatItHadApplied) {
  hauberk_group* first = c_start("db1");
  wait_voters(c_start("db2"), 2);  // a quorum without the third
  for (const char* text : {"1", "2", "3"})
    ASSERT_EQ(hauberk_broadcast(first, text, 1, nullptr, &why_), HAUBERK_OK) << why_.text;
  std::string heard, history;
  hauberk_position at{};
  for (int life = 0; life < 3; ++life) {
    hauberk_group* here = nullptr;
    at.history = history.c_str();
    ASSERT_EQ(hauberk_join(options("db3").c_str(), life == 0 ? nullptr : &at, nullptr, &here, &why_),
              HAUBERK_OK)
        << why_.text;
    const hauberk_message& one = *next(here, HAUBERK_EVENT_MESSAGE)->message;
    heard.append(static_cast<const char*>(one.payload), one.size);
    ASSERT_EQ(hauberk_get_applied(here, &at, &why_), HAUBERK_OK) << why_.text;
    EXPECT_EQ(at.position, one.position);
    history = at.history;
    EXPECT_EQ(hauberk_close(here), HAUBERK_OK);  // a crash to the others
  }
  EXPECT_EQ(heard, "123");
}

TEST_F(LifeInC, WaitsForAQuorumAndLeavesWithoutOne) {
  const auto all = c_start_three();
  hauberk_group* apart = all[2];
  wait_voters(apart, 3);
  const hauberk_view* now = nullptr;
  ASSERT_EQ(hauberk_get_view(apart, &now, &why_), HAUBERK_OK) << why_.text;
  EXPECT_THAT(now->leader, HasSubstr("db"));
  EXPECT_EQ(hauberk_free(now), HAUBERK_OK);

  const auto cut_off = [&] {
    EXPECT_EQ(hauberk_isolate(apart), HAUBERK_OK);
    while (next(apart, HAUBERK_EVENT_VIEW)->view->is_primary != 0) continue;
  };
  cut_off();
  EXPECT_EQ(hauberk_wait_primary(apart, 10, &why_), HAUBERK_TIMED_OUT);
  std::binary_semaphore told{0};
  const auto tell = [](void* to) { static_cast<std::binary_semaphore*>(to)->release(); };
  ASSERT_EQ(hauberk_call_when_primary(apart, tell, &told, &why_), HAUBERK_OK) << why_.text;
  EXPECT_FALSE(told.try_acquire_for(50ms));
  ASSERT_EQ(hauberk_reconnect(apart, &why_), HAUBERK_OK) << why_.text;
  EXPECT_TRUE(told.try_acquire_for(30s));
  EXPECT_EQ(hauberk_wait_primary(apart, 30000, &why_), HAUBERK_OK) << why_.text;
  EXPECT_EQ(hauberk_reload(apart, 30000, &why_), HAUBERK_OK) << why_.text;

  cut_off();
  ASSERT_EQ(hauberk_begin_leaving_within(apart, 50, &why_), HAUBERK_OK) << why_.text;
  EXPECT_EQ(next(apart, HAUBERK_EVENT_FAREWELL)->farewell->code, HAUBERK_TIMED_OUT);
}

TEST_F(LifeInC, SendsFromASourceAndReceivesFragments) {
  hauberk_group* group = c_start("db1");
  struct source {
    std::string text = std::string(600'000, 'a') + "z";
    std::size_t at = 0;
  } from;
  const auto read = [](void* context, void* into, std::size_t size) {
    auto& mine = *static_cast<source*>(context);
    const std::size_t count = mine.text.copy(static_cast<char*>(into), size, mine.at);
    mine.at += count;
    return static_cast<std::int64_t>(count);
  };
  std::uint64_t position = 0;
  std::thread sender([&] {
    hauberk_error why;
    EXPECT_EQ(hauberk_broadcast_from(group, read, &from, 30000, &position, &why), HAUBERK_OK) << why.text;
  });
  std::string heard;
  std::uint64_t last = 0;
  for (int part = HAUBERK_FRAGMENT; part == HAUBERK_FRAGMENT;) {
    const hauberk_message& one = *next(group, HAUBERK_EVENT_MESSAGE)->message;
    EXPECT_EQ(one.offset, heard.size());
    heard.append(static_cast<const char*>(one.payload), one.size);
    part = one.part;
    last = one.position;
    EXPECT_NE(part, HAUBERK_WHOLE);
  }
  sender.join();
  EXPECT_EQ(heard, from.text);
  EXPECT_EQ(position, last);
}

TEST_F(LifeInC, ReadsItsOptionsFromAFile) {
  const temp_dir folder;
  const std::string path = folder / "node.cnf";
  std::ofstream(path) << options("db1", "pc.bootstrap=yes");
  const char* read = nullptr;
  ASSERT_EQ(hauberk_load_options(path.c_str(), &read, &why_), HAUBERK_OK) << why_.text;
  hauberk_group* group = nullptr;
  ASSERT_EQ(hauberk_join((read + std::string("pc.weight=3")).c_str(), nullptr, nullptr, &group, &why_),
            HAUBERK_OK)
      << why_.text;
  EXPECT_EQ(hauberk_free(read), HAUBERK_OK);
  EXPECT_EQ(next(group, HAUBERK_EVENT_VIEW)->view->members[0]->weight, 3U);
  EXPECT_EQ(hauberk_close(group), HAUBERK_OK);

  std::ofstream(path, std::ios::app) << "\npc.weight=x";
  EXPECT_EQ(hauberk_load_options(path.c_str(), &read, &why_), HAUBERK_BAD_OPTION);
  EXPECT_EQ(read, nullptr);
  EXPECT_THAT(why_.text, HasSubstr(path + ": options, line 2: "));
  EXPECT_EQ(hauberk_load_options(folder.path().c_str(), &read, &why_), HAUBERK_BAD_FILE);
}

TEST_F(LifeInC, GathersAPayloadFindsItByItsCookieAndHoldsIt) {
  hauberk_group* group = c_start("db1");
  ASSERT_NE(next(group, HAUBERK_EVENT_VIEW), nullptr);
  const void* held = &why_;
  EXPECT_EQ(hauberk_hold(group, &held, &why_), HAUBERK_MISUSE);
  EXPECT_EQ(held, nullptr);
  const std::string body(100'000, 'b');
  const std::array parts{hauberk_bytes{"head", 4}, hauberk_bytes{body.data(), body.size()}};
  ASSERT_EQ(hauberk_broadcast_gathered(group, parts.data(), parts.size(), 42, nullptr, &why_), HAUBERK_OK);
  const hauberk_event* event = next(group, HAUBERK_EVENT_MESSAGE);
  ASSERT_NE(event, nullptr);
  EXPECT_EQ(event->message->cookie, 42U);
  const std::string_view payload(static_cast<const char*>(event->message->payload), event->message->size);
  ASSERT_EQ(hauberk_hold(group, &held, &why_), HAUBERK_OK) << why_.text;
  ASSERT_EQ(hauberk_close(group), HAUBERK_OK);
  EXPECT_TRUE(payload == "head" + body);
  EXPECT_EQ(hauberk_free(held), HAUBERK_OK);
  EXPECT_EQ(hauberk_free(held), HAUBERK_MISUSE);
}

}  // namespace
}  // namespace hauberk::test
