// The calls of the C face for event loops, and the functions of a host that decide how a node starts.
#include <gmock/gmock.h>

#include <atomic>
#include <future>
#include <mutex>
#include <thread>

#include "capi/cluster.hpp"

namespace hauberk::test {
namespace {

class CAnswers : public CGroupTest {
 protected:
  template <typename Value>
  static void fulfil(void* promise, Value value) {
    static_cast<std::promise<Value>*>(promise)->set_value(value);
  }
  static hauberk_host host_for(void* context) {
    hauberk_host made{};
    made.struct_size = sizeof made;
    made.context = context;
    return made;
  }
  void await_stream(hauberk_stream* one, int wait) {
    std::promise<int> told;
    ASSERT_EQ(hauberk_stream_call_when(
                  one, wait, [](void* to) { fulfil(to, 0); }, &told, &why_),
              HAUBERK_OK);
    told.get_future().get();
  }
};

TEST_F(CAnswers, BroadcastsAndFencesCallBack) {
  hauberk_group* const one = c_start("db1");
  std::promise<hauberk_outcome> ended;
  std::uint64_t ticket = 0;
  const auto end = [](void* to, const hauberk_outcome* how) { fulfil(to, *how); };
  ASSERT_EQ(hauberk_broadcast_async(one, "a", 1, end, &ended, &ticket, &why_), HAUBERK_OK);
  const std::uint64_t position = next(one, HAUBERK_EVENT_MESSAGE)->position;
  EXPECT_THAT(ended.get_future().get(), testing::FieldsAre(ticket, position, HAUBERK_COMMITTED, 0));
  std::promise<std::uint64_t> fenced;
  const auto fence = [](void* to, std::uint64_t upto, const hauberk_error* why) {
    EXPECT_EQ(why->code, HAUBERK_OK);
    fulfil(to, upto);
  };
  ASSERT_EQ(hauberk_fence_async(one, fence, &fenced, &why_), HAUBERK_OK);
  EXPECT_GE(fenced.get_future().get(), position);
  EXPECT_EQ(hauberk_fence_async(one, nullptr, nullptr, &why_), HAUBERK_MISUSE);

  ASSERT_EQ(hauberk_broadcast_urgent(one, "b", 1, 77, nullptr, &why_), HAUBERK_OK);
  EXPECT_EQ(next(one, HAUBERK_EVENT_MESSAGE)->message->cookie, 77U);
  EXPECT_EQ(hauberk_force_half(one, 1000, &why_), HAUBERK_REFUSED);
  std::atomic<int> asked = 0;
  const auto ask = [](void* count, hauberk_progress* into) {
    *static_cast<std::atomic<int>*>(count) += into->takes_clients;
  };
  ASSERT_EQ(hauberk_watch_progress(one, ask, &asked, &why_), HAUBERK_OK);
  EXPECT_TRUE(eventually([&] { return asked > 0; }));
  hauberk_close(one);
}

TEST_F(CAnswers, AStreamNeedsNoCallThatWaits) {
  hauberk_group *const one = c_start("db1"), *const other = c_start("db2");
  std::promise<hauberk_stream*> opened, refused;
  const auto tell = [](void* to, hauberk_stream* made, const hauberk_error* why) {
    EXPECT_EQ(why->code, made == nullptr ? HAUBERK_BAD_OPTION : HAUBERK_OK) << why->text;
    fulfil(to, made);
  };
  ASSERT_EQ(hauberk_open_stream_async(one, "nobody", "", 30000, tell, &refused, &why_), HAUBERK_OK);
  EXPECT_EQ(refused.get_future().get(), nullptr);
  ASSERT_EQ(hauberk_open_stream_async(one, "db2", "news", 30000, tell, &opened, &why_), HAUBERK_OK);
  hauberk_stream* const in = next(other, HAUBERK_EVENT_STREAM)->guest->stream;
  std::size_t count = 0;
  char got = 0;
  EXPECT_EQ(hauberk_stream_read(in, &got, 1, 0, &count, &why_), HAUBERK_TIMED_OUT);
  hauberk_stream* const out = opened.get_future().get();
  await_stream(out, HAUBERK_WAIT_WRITE);
  ASSERT_EQ(hauberk_stream_write_some(out, "x", 1, &count, &why_), HAUBERK_OK);
  await_stream(in, HAUBERK_WAIT_READ);
  EXPECT_EQ(hauberk_stream_read(in, &got, 1, 0, &count, &why_), HAUBERK_OK);
  EXPECT_EQ(got, 'x');
  const char* purpose = nullptr;
  ASSERT_EQ(hauberk_stream_get_purpose(in, &purpose, &why_), HAUBERK_OK);
  EXPECT_STREQ(purpose, "news");
  hauberk_free(purpose);
  EXPECT_EQ(hauberk_stream_call_when(
                in, 3, [](void*) {}, nullptr, &why_),
            HAUBERK_MISUSE);
  for (hauberk_stream* each : {in, out}) hauberk_stream_close(each, nullptr);
}

TEST_F(CAnswers, AGroupRunsOnTheProgramsThreads) {
  struct pool {
    std::mutex mutex;
    std::vector<std::jthread> threads;
    std::atomic<int> called_peers = 0;
  } own;
  hauberk_host host = host_for(&own);
  host.execute = [](void* context, void (*work)(void*), void* job) {
    const std::lock_guard hold(static_cast<pool*>(context)->mutex);
    static_cast<pool*>(context)->threads.emplace_back(work, job);
  };
  host.admit = [](void* context, const hauberk_peer* who, char*, size_t) {
    return static_cast<pool*>(context)->called_peers += who->is_called, 0;
  };
  hauberk_group* const first = c_start("db1");
  hauberk_broadcast(first, "a", 1, nullptr, nullptr);
  hauberk_group* const one = c_start("db2", &host);
  const hauberk_view* const past = next(one, HAUBERK_EVENT_FILLER)->past;
  EXPECT_TRUE(past != nullptr && past->members_count == 1);
  EXPECT_EQ(next(one, HAUBERK_EVENT_MESSAGE)->message->size, 1U);
  hauberk_close(one);
  EXPECT_FALSE(own.threads.empty());
  EXPECT_GT(own.called_peers, 0);
}

TEST_F(CAnswers, AJoinerChoosesItsDonor) {
  hauberk_group* const donor = c_start("db1");
  hauberk_host host = host_for(nullptr);
  host.needs_copy = 1;
  host.choose_donors = [](void*, const char* const* members, size_t count, hauberk_donor_request* into,
                          size_t) {
    if (count != 0) into[0] = {members[0], "all of it", 0};
    return count;
  };
  host.take_state = [](void*, hauberk_stream* from, hauberk_position*, hauberk_error* why) {
    char none = 0;
    std::size_t count = 0;
    return hauberk_stream_read(from, &none, 1, 30000, &count, why);
  };
  auto given = std::async(std::launch::async, [&] {
    const hauberk_event* event = nullptr;
    while (hauberk_receive(donor, 30000, &event, nullptr) == HAUBERK_OK && event->guest == nullptr) continue;
    ASSERT_NE(event, nullptr);
    EXPECT_STREQ(event->guest->purpose, "all of it");
    EXPECT_EQ(hauberk_stream_finish(event->guest->stream, 30000, nullptr), HAUBERK_OK);
    hauberk_stream_close(event->guest->stream, nullptr);
  });
  c_start("db2", &host);
}

TEST_F(CAnswers, AJoinReplaysItsFileAndIsForcedWhileItWaits) {
  // Only in a durable group is a delivered message sure to be in the file after a crash.
  const temp_dir folder, of_other;
  const std::string kept = "pc.durable=yes; node.state_dir=" + (folder / "") + "; ";
  hauberk_group *one = nullptr, *other = nullptr;
  ASSERT_EQ(hauberk_join(options("db1", kept + "pc.bootstrap=yes").c_str(), nullptr, nullptr, &one, &why_),
            HAUBERK_OK);
  peers_ = next(one, HAUBERK_EVENT_VIEW)->view->members[0]->address;
  ASSERT_EQ(hauberk_join(options("db2", "pc.durable=yes; node.state_dir=" + (of_other / "")).c_str(), nullptr,
                         nullptr, &other, &why_),
            HAUBERK_OK);
  EXPECT_TRUE(eventually([&] {
    double keepers = 0, changing = 1;
    hauberk_get_metric(one, "hauberk_keepers_present", &keepers, nullptr);
    hauberk_get_metric(one, "hauberk_durable_changing", &changing, nullptr);
    return keepers == 2 && changing == 0;
  }));
  hauberk_broadcast(one, "kept", 4, nullptr, nullptr);
  next(one, HAUBERK_EVENT_MESSAGE);
  hauberk_position applied{};
  hauberk_get_applied(one, &applied, nullptr);
  const std::string history = applied.history;
  applied.history = history.c_str();
  for (hauberk_group* each : {one, other}) hauberk_isolate(each);
  for (hauberk_group* each : {one, other}) hauberk_close(each);

  struct seen {
    std::string messages;
    std::promise<void> waits;
  } by_host;
  hauberk_host host = host_for(&by_host);
  host.replay = [](void* context, hauberk_history* file) {
    const auto take = [](void* to, const hauberk_event* event) {
      if (const hauberk_message* got = event->message)
        static_cast<seen*>(to)->messages.append(static_cast<const char*>(got->payload), got->size);
    };
    return static_cast<int>(hauberk_read_history(file, 1, take, context, nullptr) == HAUBERK_OK);
  };
  host.waits = [](void* context) { static_cast<seen*>(context)->waits.set_value(); };
  EXPECT_EQ(hauberk_force_waiting(&by_host, &why_), HAUBERK_CLOSED);
  const std::string text = options("db1", kept);
  auto joined = std::async(std::launch::async,
                           [&] { return hauberk_join(text.c_str(), &applied, &host, &one, nullptr); });
  by_host.waits.get_future().get();
  // In its first moments a node refuses that, since a live group may still answer.
  EXPECT_TRUE(eventually([&] { return hauberk_force_waiting(&by_host, &why_) == HAUBERK_OK; })) << why_.text;
  EXPECT_EQ(joined.get(), HAUBERK_OK);
  EXPECT_EQ(by_host.messages, "kept");
  hauberk_close(one);
}

TEST_F(CAnswers, OptionsAreListed) {
  const std::vector<option_info> all = config::known_options();
  for (std::size_t i = 0; i < all.size(); ++i)
    EXPECT_THAT(*hauberk_known_option(i),
                testing::FieldsAre(testing::StrEq(std::string(all[i].key)), static_cast<int>(all[i].type),
                                   all[i].is_dynamic));
  EXPECT_EQ(hauberk_known_option(all.size()), nullptr);
  const char* text = nullptr;
  const std::string given = options("db1");
  ASSERT_EQ(hauberk_get_options(given.c_str(), &text, &why_), HAUBERK_OK);
  EXPECT_EQ(text, config::parse(given)->text());
  hauberk_free(text);
}

}  // namespace
}  // namespace hauberk::test
