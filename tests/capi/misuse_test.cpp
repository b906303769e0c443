// Whatever a program in C does wrong is answered with a code and words.
#include <gmock/gmock.h>

#include <array>
#include <cstdint>
#include <cstring>
#include <functional>
#include <future>
#include <limits>
#include <thread>

#include "capi/cluster.hpp"

namespace hauberk::test {
namespace {

using testing::HasSubstr;

using call = std::function<int(hauberk_group*, hauberk_error*)>;

/// Every call on a group, with arguments that are good.
std::vector<std::pair<const char*, call>> calls() {
  static const hauberk_event* event;
  static const hauberk_view* view;
  static const hauberk_links* links;
  static const char* text;
  static const void* held;
  static std::uint64_t number;
  static double value;
  static std::uint16_t port;
  static hauberk_metrics metrics{};
  static hauberk_stream* opened;
  static hauberk_position applied;
  static const hauberk_bytes bytes{"x", 1};
  metrics.struct_size = sizeof metrics;
  using group_t = hauberk_group*;
  using error_t = hauberk_error*;
  return {
      {"leave", [](group_t g, error_t e) { return hauberk_leave(g, 0, e); }},
      {"broadcast", [](group_t g, error_t e) { return hauberk_broadcast(g, "x", 1, &number, e); }},
      {"broadcast_all", [](group_t g, error_t e) { return hauberk_broadcast_all(g, &bytes, 1, &number, e); }},
      {"broadcast_gathered",
       [](group_t g, error_t e) { return hauberk_broadcast_gathered(g, &bytes, 1, 7, &number, e); }},
      {"hold", [](group_t g, error_t e) { return hauberk_hold(g, &held, e); }},
      {"set_options", [](group_t g, error_t e) { return hauberk_set_options(g, "pc.weight=2", 0, e); }},
      {"broadcast_from",
       [](group_t g, error_t e) {
         return hauberk_broadcast_from(
             g, [](void*, void*, std::size_t) { return std::int64_t{0}; }, nullptr, 0, &number, e);
       }},
      {"wait_writable", [](group_t g, error_t e) { return hauberk_wait_writable(g, 1, 0, e); }},
      {"fence", [](group_t g, error_t e) { return hauberk_fence(g, 0, &number, e); }},
      {"receive", [](group_t g, error_t e) { return hauberk_receive(g, 0, &event, e); }},
      {"force_primary", [](group_t g, error_t e) { return hauberk_force_primary(g, 0, e); }},
      {"set_weight", [](group_t g, error_t e) { return hauberk_set_weight(g, "db1", 1, 0, e); }},
      {"evict", [](group_t g, error_t e) { return hauberk_evict(g, "db1", "why", 0, e); }},
      {"transfer_leadership",
       [](group_t g, error_t e) { return hauberk_transfer_leadership(g, "db1", 0, e); }},
      {"allow", [](group_t g, error_t e) { return hauberk_allow(g, "db1", 0, e); }},
      {"set_option",
       [](group_t g, error_t e) { return hauberk_set_option(g, "handshake.timeout", "PT3S", 0, e); }},
      {"change_policy",
       [](group_t g, error_t e) { return hauberk_change_policy(g, "gcs.fc_policy=demote", 1, 0, &text, e); }},
      {"get_option_now",
       [](group_t g, error_t e) { return hauberk_get_option_now(g, "pc.weight", &text, e); }},
      {"get_options_now", [](group_t g, error_t e) { return hauberk_get_options_now(g, &text, e); }},
      {"get_view", [](group_t g, error_t e) { return hauberk_get_view(g, &view, e); }},
      {"get_links", [](group_t g, error_t e) { return hauberk_get_links(g, &links, e); }},
      {"get_port", [](group_t g, error_t e) { return hauberk_get_port(g, &port, e); }},
      {"get_metrics", [](group_t g, error_t e) { return hauberk_get_metrics(g, &metrics, e); }},
      {"get_metric",
       [](group_t g, error_t e) { return hauberk_get_metric(g, "hauberk_members", &value, e); }},
      {"get_prometheus", [](group_t g, error_t e) { return hauberk_get_prometheus(g, &text, e); }},
      {"open_stream",
       [](group_t g, error_t e) { return hauberk_open_stream(g, "db1", "copy", 0, &opened, e); }},
      {"begin_leaving", [](group_t g, error_t e) { return hauberk_begin_leaving(g, e); }},
      {"begin_leaving_within", [](group_t g, error_t e) { return hauberk_begin_leaving_within(g, 0, e); }},
      {"wait_primary", [](group_t g, error_t e) { return hauberk_wait_primary(g, 0, e); }},
      {"get_applied", [](group_t g, error_t e) { return hauberk_get_applied(g, &applied, e); }},
      {"reload", [](group_t g, error_t e) { return hauberk_reload(g, 0, e); }},
      {"set_desynced", [](group_t g, error_t e) { return hauberk_set_desynced(g, 0, e); }},
      {"save_left_out_range", [](group_t g, error_t e) { return hauberk_save_left_out_range(g, 1, 2, e); }},
      {"save_left_out", [](group_t g, error_t e) { return hauberk_save_left_out(g, 1, e); }},
      {"report_problem", [](group_t g, error_t e) { return hauberk_report_problem(g, "", e); }},
      {"report_task", [](group_t g, error_t e) { return hauberk_report_task(g, "", 0, e); }},
      {"leave_async",
       [](group_t g, error_t e) {
         return hauberk_leave_async(
             g, 0, [](void*, const hauberk_error*) {}, nullptr, e);
       }},
      {"reconnect", [](group_t g, error_t e) { return hauberk_reconnect(g, e); }},
      {"call_when_receivable",
       [](group_t g, error_t e) {
         return hauberk_call_when_receivable(
             g, [](void*) {}, nullptr, e);
       }},
      {"call_when_writable",
       [](group_t g, error_t e) {
         return hauberk_call_when_writable(
             g, 1, [](void*) {}, nullptr, e);
       }},
      {"call_when_primary",
       [](group_t g, error_t e) {
         return hauberk_call_when_primary(
             g, [](void*) {}, nullptr, e);
       }},
      {"close", [](group_t g, error_t) { return hauberk_close(g); }},
  };
}

class Misuse : public CGroupTest {};

TEST_F(Misuse, NullAndWhatIsNoGroup) {
  int here = 0;
  for (const auto& [name, ask] : calls()) {
    EXPECT_EQ(ask(nullptr, &why_), HAUBERK_MISUSE) << name;
    EXPECT_EQ(ask(reinterpret_cast<hauberk_group*>(&here), &why_), HAUBERK_MISUSE) << name;
    EXPECT_EQ(ask(reinterpret_cast<hauberk_group*>(std::uintptr_t{3}), nullptr), HAUBERK_MISUSE) << name;
  }
}

TEST_F(Misuse, AGroupThatWasClosed) {
  hauberk_group* closed = c_start("db1");
  open_.clear();
  EXPECT_EQ(hauberk_close(closed), HAUBERK_OK);
  peers_.clear();
  hauberk_group* other = c_start("db2");  // does not take the place of the first
  EXPECT_NE(other, closed);
  for (const auto& [name, ask] : calls()) {
    EXPECT_EQ(ask(closed, &why_), HAUBERK_CLOSED) << name;
    if (std::strcmp(name, "close") != 0) {
      EXPECT_THAT(why_.text, HasSubstr("hauberk_close")) << name;
    }
  }
}

TEST_F(Misuse, AGroupThatWasLeft) {
  hauberk_group* left = c_start("db1");
  ASSERT_EQ(hauberk_leave(left, 10000, &why_), HAUBERK_OK) << why_.text;
  EXPECT_EQ(hauberk_leave(left, 10000, &why_), HAUBERK_CLOSED);
  EXPECT_EQ(hauberk_broadcast(left, "x", 1, nullptr, &why_), HAUBERK_CLOSED);
  const hauberk_event* event = next(left, HAUBERK_EVENT_FAREWELL);
  ASSERT_NE(event, nullptr);
  EXPECT_EQ(event->farewell->code, HAUBERK_OK) << event->farewell->text;
  EXPECT_EQ(hauberk_receive(left, HAUBERK_FOREVER, &event, &why_), HAUBERK_CLOSED);
  EXPECT_EQ(event, nullptr);
}

TEST_F(Misuse, NullWhereSomethingIsExpected) {
  hauberk_group* group = c_start("db1");
  const std::string good = options("db9");
  hauberk_group* none = group;
  EXPECT_EQ(hauberk_join(nullptr, nullptr, nullptr, &none, &why_), HAUBERK_MISUSE);
  EXPECT_EQ(none, nullptr) << "a handle that was not given must not look like one";
  EXPECT_EQ(hauberk_join(good.c_str(), nullptr, nullptr, nullptr, &why_), HAUBERK_MISUSE);
  const char* text = nullptr;
  const hauberk_position nowhere{nullptr, 1}, nonsense{"yesterday", 1};
  EXPECT_EQ(hauberk_join(good.c_str(), &nowhere, nullptr, &none, &why_), HAUBERK_MISUSE);
  EXPECT_EQ(hauberk_join(good.c_str(), &nonsense, nullptr, &none, &why_), HAUBERK_MISUSE);
  EXPECT_EQ(hauberk_broadcast(group, nullptr, 1, nullptr, &why_), HAUBERK_MISUSE);
  EXPECT_EQ(hauberk_broadcast_all(group, nullptr, 1, nullptr, &why_), HAUBERK_MISUSE);
  EXPECT_EQ(hauberk_receive(group, 0, nullptr, &why_), HAUBERK_MISUSE);
  EXPECT_EQ(hauberk_fence(group, 0, nullptr, &why_), HAUBERK_MISUSE);
  EXPECT_EQ(hauberk_set_weight(group, nullptr, 1, 0, &why_), HAUBERK_MISUSE);
  EXPECT_EQ(hauberk_evict(group, "db1", nullptr, 0, &why_), HAUBERK_MISUSE);
  EXPECT_EQ(hauberk_allow(group, nullptr, 0, &why_), HAUBERK_MISUSE);
  EXPECT_EQ(hauberk_set_option(group, "pc.weight", nullptr, 0, &why_), HAUBERK_MISUSE);
  EXPECT_EQ(hauberk_change_policy(group, nullptr, 1, 0, nullptr, &why_), HAUBERK_MISUSE);
  EXPECT_EQ(hauberk_call_when_receivable(group, nullptr, nullptr, &why_), HAUBERK_MISUSE);
  EXPECT_EQ(hauberk_call_when_primary(group, nullptr, nullptr, &why_), HAUBERK_MISUSE);
  EXPECT_EQ(hauberk_get_applied(group, nullptr, &why_), HAUBERK_MISUSE);
  EXPECT_EQ(hauberk_load_options(nullptr, &text, &why_), HAUBERK_MISUSE);
  EXPECT_EQ(hauberk_load_options("node.cnf", nullptr, &why_), HAUBERK_MISUSE);
  EXPECT_EQ(hauberk_get_view(group, nullptr, &why_), HAUBERK_MISUSE);
  EXPECT_EQ(hauberk_get_links(group, nullptr, &why_), HAUBERK_MISUSE);
  EXPECT_EQ(hauberk_get_port(group, nullptr, &why_), HAUBERK_MISUSE);
  EXPECT_EQ(hauberk_get_metrics(group, nullptr, &why_), HAUBERK_MISUSE);
  EXPECT_EQ(hauberk_get_option(nullptr, "pc.weight", nullptr, &why_), HAUBERK_MISUSE);
  EXPECT_EQ(hauberk_broadcast(group, nullptr, 0, nullptr, &why_), HAUBERK_OK) << "empty is allowed";
}

TEST_F(Misuse, SizesThatCannotBe) {
  constexpr auto huge = std::numeric_limits<std::size_t>::max();
  hauberk_group* group = c_start("db1");
  EXPECT_EQ(hauberk_broadcast(group, "x", huge, nullptr, &why_), HAUBERK_PAYLOAD_TOO_LARGE);
  const hauberk_bytes two[]{{"x", huge}, {"y", 2}};
  EXPECT_EQ(hauberk_broadcast_all(group, two, 2, nullptr, &why_), HAUBERK_PAYLOAD_TOO_LARGE);
  EXPECT_EQ(hauberk_broadcast_all(group, two, huge, nullptr, &why_), HAUBERK_MISUSE);
  EXPECT_EQ(hauberk_broadcast_all(group, two, 0, nullptr, &why_), HAUBERK_MISUSE);
  EXPECT_EQ(hauberk_wait_writable(group, huge, 0, &why_), HAUBERK_PAYLOAD_TOO_LARGE);
  EXPECT_EQ(hauberk_set_weight(group, "db1", 1U << 31U, 0, &why_), HAUBERK_BAD_OPTION);

  hauberk_metrics metrics{};
  for (const std::size_t size : {std::size_t{0}, huge}) {
    metrics.struct_size = size;
    EXPECT_EQ(hauberk_get_metrics(group, &metrics, &why_), HAUBERK_MISUSE);
    hauberk_host host{};
    host.struct_size = size;
    hauberk_group* none = nullptr;
    EXPECT_EQ(hauberk_join(options("db9").c_str(), nullptr, &host, &none, &why_), HAUBERK_MISUSE);
    EXPECT_THAT(why_.text, HasSubstr("struct_size"));
  }
}

TEST_F(Misuse, SizesThatCannotBeOfAStream) {
  hauberk_group* group = c_start("db1");
  hauberk_group* other = c_start("db2");
  auto served = std::async(std::launch::async, [&] {
    char one = 0;
    std::size_t count = 0;
    hauberk_error why{};
    const hauberk_event* event = next(other, HAUBERK_EVENT_STREAM);
    hauberk_stream* const from = event->guest->stream;
    EXPECT_EQ(hauberk_stream_read(from, &one, SIZE_MAX, 30000, &count, &why), HAUBERK_MISUSE);
    EXPECT_EQ(hauberk_stream_read(from, &one, 1, 30000, &count, &why), HAUBERK_OK) << why.text;
    EXPECT_EQ(one, 'x');
    EXPECT_EQ(hauberk_stream_close(from, nullptr), HAUBERK_OK);
  });
  hauberk_stream* to = nullptr;
  ASSERT_EQ(hauberk_open_stream(group, "db2", "copy", 30000, &to, &why_), HAUBERK_OK) << why_.text;
  for (const std::size_t size : {std::size_t{PTRDIFF_MAX} + 1, SIZE_MAX}) {
    EXPECT_EQ(hauberk_stream_write(to, "x", size, 30000, &why_), HAUBERK_MISUSE);
    EXPECT_THAT(why_.text, HasSubstr("the size of data is " + std::to_string(size)));
  }
  EXPECT_EQ(hauberk_stream_write(to, nullptr, 1, 30000, &why_), HAUBERK_MISUSE);
  EXPECT_EQ(hauberk_stream_write(to, "x", 1, 30000, &why_), HAUBERK_OK) << "none of that has ended it";
  served.get();
  EXPECT_EQ(hauberk_stream_close(to, nullptr), HAUBERK_OK);
}

TEST_F(Misuse, StructsOfOtherVersions) {
  hauberk_group* group = c_start("db1");
  ASSERT_NE(next(group, HAUBERK_EVENT_VIEW), nullptr);
  // A program that was built when the struct ended after three members.
  std::array<std::uint64_t, 5> shorter{3 * sizeof(std::uint64_t), 99, 99, 99, 99};
  const auto see = [&] {
    EXPECT_EQ(hauberk_get_metrics(group, reinterpret_cast<hauberk_metrics*>(shorter.data()), &why_),
              HAUBERK_OK);
    return shorter[2] == 1;  // it leads, and says so with its next status
  };
  EXPECT_TRUE(eventually(see));
  EXPECT_EQ(shorter, (std::array<std::uint64_t, 5>{3 * sizeof(std::uint64_t), 1, 1, 99, 99}));
  // One that knows more than this library.
  struct {
    hauberk_metrics known;
    std::uint64_t later;
  } longer{{}, 99};
  longer.known.struct_size = sizeof longer;
  EXPECT_EQ(hauberk_get_metrics(group, &longer.known, &why_), HAUBERK_OK);
  EXPECT_EQ(longer.known.members, 1U);
  EXPECT_EQ(longer.later, 0U);
  struct {
    hauberk_host known;
    const void* later;
  } host{{}, nullptr};
  host.known.struct_size = sizeof host;
  EXPECT_NE(c_start("db2", &host.known), nullptr);
  host.later = &host;
  hauberk_group* other = nullptr;
  EXPECT_EQ(hauberk_join(options("db3").c_str(), nullptr, &host.known, &other, &why_), HAUBERK_MISUSE);
  EXPECT_THAT(why_.text, HasSubstr("older than the program"));
}

TEST_F(Misuse, ResultsAreFreedOnce) {
  hauberk_group* group = c_start("db1");
  ASSERT_NE(next(group, HAUBERK_EVENT_VIEW), nullptr);
  const hauberk_view* view = nullptr;
  ASSERT_EQ(hauberk_get_view(group, &view, &why_), HAUBERK_OK) << why_.text;
  EXPECT_EQ(hauberk_free(view), HAUBERK_OK);
  EXPECT_EQ(hauberk_free(view), HAUBERK_MISUSE);
  EXPECT_EQ(hauberk_free(&view), HAUBERK_MISUSE);
  EXPECT_EQ(hauberk_free(nullptr), HAUBERK_OK);
}

TEST_F(Misuse, TwoReceiveAtOnce) {
  hauberk_group* group = c_start("db1");
  ASSERT_NE(next(group, HAUBERK_EVENT_VIEW), nullptr);
  std::thread waiting([&] {  // of two that call at the same moment either one is told
    const hauberk_event* got = nullptr;
    hauberk_error busy;
    int code = HAUBERK_MISUSE;
    while (code == HAUBERK_MISUSE || (code == HAUBERK_OK && got->kind != HAUBERK_EVENT_MESSAGE))
      code = hauberk_receive(group, HAUBERK_FOREVER, &got, &busy);
    EXPECT_EQ(code, HAUBERK_OK) << busy.text;
  });
  const hauberk_event* event = nullptr;
  hauberk_error why;
  EXPECT_TRUE(eventually([&] { return hauberk_receive(group, 0, &event, &why) == HAUBERK_MISUSE; }));
  EXPECT_THAT(why.text, HasSubstr("another thread"));
  EXPECT_EQ(hauberk_broadcast(group, "x", 1, nullptr, &why), HAUBERK_OK) << why.text;
  waiting.join();
}

TEST_F(Misuse, AFunctionOfTheHostThatCallsBack) {
  struct answers {
    std::atomic<hauberk_group*> group{nullptr};
    std::atomic<int> close{-1}, join{-1};
  } seen;
  hauberk_host host{};
  host.struct_size = sizeof host;
  host.context = &seen;
  host.log = [](void* context, int, const char*) {
    auto& to = *static_cast<answers*>(context);
    hauberk_group* other = nullptr;
    to.join = hauberk_join("group.name=x; socket.ssl=no", nullptr, nullptr, &other, nullptr);
    if (to.group != nullptr) to.close = hauberk_close(to.group);
  };
  seen.group = c_start("db1", &host);
  EXPECT_EQ(seen.join, HAUBERK_MISUSE);
  ASSERT_EQ(hauberk_leave(seen.group, 10000, &why_), HAUBERK_OK) << why_.text;  // which the log tells
  EXPECT_TRUE(eventually([&] { return seen.close == HAUBERK_MISUSE; }));
  open_.clear();
  EXPECT_EQ(hauberk_close(seen.group), HAUBERK_OK);
}

// The group cannot let it go any more, and closing is to lose patience.
TEST_F(Misuse, ClosingEndsALeaveThatHadBegun) {
  hauberk_group* group = c_start("db1");
  hauberk_group* other = c_start("db2");
  wait_voters(group, 2);
  open_.clear();
  EXPECT_EQ(hauberk_close(other), HAUBERK_OK);
  std::thread receiving([&] {
    const hauberk_event* event = nullptr;
    hauberk_error why;
    while (hauberk_receive(group, HAUBERK_FOREVER, &event, &why) == HAUBERK_OK) continue;
  });
  EXPECT_EQ(hauberk_begin_leaving(group, &why_), HAUBERK_OK) << why_.text;
  auto closed = std::async(std::launch::async, [&] { return hauberk_close(group); });
  EXPECT_EQ(closed.wait_for(10s), std::future_status::ready);
  receiving.join();
}

TEST_F(Misuse, ClosingEndsTheCallsOfOtherThreads) {
  // Two members: with one of them gone the other has no quorum, and whoever asks the group waits.
  hauberk_group* group = c_start("db1");
  hauberk_group* other = c_start("db2");
  wait_voters(group, 2);
  open_ = {group};
  std::atomic<int> running{0};
  const auto wait = [&](auto ask) {
    return std::thread([&running, ask] {
      hauberk_error why;
      ++running;
      EXPECT_NE(ask(&why), HAUBERK_OK);
    });
  };
  std::vector<std::thread> all;
  all.push_back(wait([&](hauberk_error* why) {
    const hauberk_event* event = nullptr;
    int code = HAUBERK_OK;
    while (code == HAUBERK_OK) code = hauberk_receive(group, HAUBERK_FOREVER, &event, why);
    EXPECT_EQ(event, nullptr);
    return code;
  }));
  EXPECT_EQ(hauberk_close(other), HAUBERK_OK);
  all.push_back(wait([&](hauberk_error* why) {
    std::uint64_t position = 0;
    int code = HAUBERK_OK;
    while (code == HAUBERK_OK) code = hauberk_fence(group, HAUBERK_FOREVER, &position, why);
    return code;
  }));
  all.push_back(wait([&](hauberk_error* why) {
    int code = HAUBERK_OK;
    while (code == HAUBERK_OK) code = hauberk_set_weight(group, "db1", 2, HAUBERK_FOREVER, why);
    return code;
  }));
  EXPECT_TRUE(eventually([&] { return running == 3; }));
  open_.clear();
  EXPECT_EQ(hauberk_close(group), HAUBERK_OK);
  for (auto& one : all) one.join();
}

TEST(Errors, LongWordsAreCutBetweenCharacters) {
  std::string long_key = "socket.ssl_nonsense=";
  for (int i = 0; i < 2000; ++i) long_key += "ä";
  hauberk_error why;
  const char* notes = nullptr;
  EXPECT_NE(hauberk_get_notes((long_key + "; " + long_key).c_str(), &notes, &why), HAUBERK_OK);
  std::string text = why.text;
  EXPECT_LT(text.size(), sizeof why.text);
  EXPECT_NE(static_cast<unsigned char>(text.back()), 0xc3U) << "half an ä";
}

TEST(Errors, EveryCodeHasWords) {
  for (int code = HAUBERK_OK; code <= HAUBERK_INTERRUPTED; ++code)
    EXPECT_STRNE(hauberk_code_text(code), "unknown code") << code;
  EXPECT_STREQ(hauberk_code_text(12345), "unknown code");
  EXPECT_STREQ(hauberk_code_text(-1), "unknown code");
  EXPECT_EQ(hauberk_condition(HAUBERK_WINDOW_FULL), HAUBERK_RETRY);
  EXPECT_EQ(hauberk_condition(HAUBERK_BAD_FILE), HAUBERK_RECONFIGURE);
  EXPECT_EQ(hauberk_condition(HAUBERK_EVICTED), HAUBERK_REJOIN);
  EXPECT_EQ(hauberk_condition(HAUBERK_MISUSE), 0);
  EXPECT_EQ(hauberk_abi(), static_cast<unsigned>(HAUBERK_ABI));
}

}  // namespace
}  // namespace hauberk::test
