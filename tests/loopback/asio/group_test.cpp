// A group on an execution context: whatever the completion token, each call ends once, and on that context.
#include "loopback/asio/members.hpp"

#include <gmock/gmock.h>

#include <boost/asio/bind_executor.hpp>
#include <boost/asio/strand.hpp>
#if BOOST_VERSION >= 107700
#include <boost/asio/bind_cancellation_slot.hpp>
#endif

#include <map>

namespace hauberk::test {
namespace {

using GroupAsio = AsioTest;

/// Sends so many messages, one after the other, and writes down what comes until it has them from all.
struct talker {
  async_group seat;
  std::size_t to_send, to_get;
  std::vector<seen_message> got{};
  std::map<ticket_t, position_t> ended{};
  std::thread::id on = std::this_thread::get_id();

  void receive() {
    seat.async_receive([this](std::optional<event> one) {
      EXPECT_EQ(std::this_thread::get_id(), on);
      if (!one) return;
      if (const auto* said = std::get_if<message>(&*one))
        got.push_back({said->position,
                       std::string(said->sender),
                       {reinterpret_cast<const char*>(said->payload.data()), said->payload.size()},
                       said->ticket});
      if (got.size() < to_get) receive();
    });
  }
  void send() {
    if (to_send-- == 0) return;
    seat.async_broadcast(bytes_of("m" + std::to_string(to_send)), [this](result<outcome> end) {
      EXPECT_EQ(std::this_thread::get_id(), on);
      ASSERT_TRUE(end) << end.error().text;
      EXPECT_EQ(end->result, outcome_kind::committed);
      ended[end->ticket] = end->position;
      send();
    });
  }
};

TEST_F(GroupAsio, CallbacksOfThreeMembersOnOneThread) {
  asio::io_context context;
  std::vector<std::unique_ptr<talker>> all;
  for (const char* name : {"db1", "db2", "db3"})
    all.push_back(std::make_unique<talker>(talker{enter(context.get_executor(), name), 50, 150}));
  for (auto& one : all) {
    one->receive();
    one->send();
  }
  context.run_for(patience);  // returns once no call waits any more
  for (const auto& one : all) {
    ASSERT_EQ(one->got.size(), 150U);
    EXPECT_EQ(one->got, all[0]->got);
    EXPECT_EQ(one->ended.size(), 50U);
    for (const seen_message& said : one->got) {
      EXPECT_TRUE(said.ticket == 0 || one->ended[said.ticket] == said.position);
    }
  }
}

TEST_F(GroupAsio, FuturesAndABroadcastThatEndsThoughNobodyReceives) {
  running_context context;
  async_group one = enter(context.on(), "db1"), two = enter(context.on(), "db2");
  const auto end = in_time(one.async_broadcast(bytes_of("hello"), asio::use_future));
  ASSERT_TRUE(end && *end) << words_.said();
  EXPECT_EQ((*end)->result, outcome_kind::committed);
  const auto upto = in_time(two.async_fence(asio::use_future));
  ASSERT_TRUE(upto && *upto);
  EXPECT_GE(**upto, (*end)->position);
  for (async_group* seat : {&one, &two}) {
    for (bool is_there = false; !is_there;) {
      const auto next = in_time(seat->async_receive(asio::use_future));
      ASSERT_TRUE(next && *next);
      const auto* said = std::get_if<message>(&**next);
      is_there = said != nullptr && said->position == (*end)->position;
    }
  }
}

TEST_F(GroupAsio, HandlersRunOnTheirOwnExecutor) {
  running_context context, other;
  async_group seat = enter(context.on(), "db1");
  std::promise<std::thread::id> there, own;
  asio::post(other.on(), [&] { own.set_value(std::this_thread::get_id()); });
  seat.async_fence(asio::bind_executor(asio::make_strand(other.on()), [&](const result<position_t>&) {
    there.set_value(std::this_thread::get_id());
  }));
  EXPECT_EQ(in_time(there.get_future()), in_time(own.get_future()));
}

/// `join` may return before its first view can be received.
void await_event(async_group& seat) {
  const auto is_there = std::make_shared<std::promise<bool>>();
  seat->call_when_receivable([is_there] { is_there->set_value(true); });
  in_time(is_there->get_future());
}

TEST_F(GroupAsio, AnEventThatIsThereAlreadyComesLaterAndOnTheHandlersExecutor) {
  asio::io_context context, other;
  async_group seat = enter(context.get_executor(), "db1");
  await_event(seat);
  bool has_come = false;
  seat.async_receive(
      asio::bind_executor(other, [&](const std::optional<event>& first) { has_come = first.has_value(); }));
  EXPECT_FALSE(has_come);
  context.poll();
  EXPECT_FALSE(has_come);
  other.run_for(patience);
  EXPECT_TRUE(has_come);
}

TEST_F(GroupAsio, AContextThatEndsLeavesTheEventThatWasThere) {
  auto context = std::make_unique<asio::io_context>();
  std::optional<async_group> seat(enter(asio::make_strand(*context), "db1"));
  await_event(*seat);
  const auto held = std::make_shared<int>(0);
  seat->async_receive([held](const std::optional<event>&) { ADD_FAILURE(); });
  group plain = std::move(*seat->operator->());
  seat.reset();
  context.reset();
  EXPECT_EQ(held.use_count(), 1);
  const auto first = plain.receive(0ms);
  EXPECT_TRUE(first && std::holds_alternative<view>(*first));
}

TEST_F(GroupAsio, BroadcastsThatFailSaySo) {
  running_context context;
  auto one = std::make_unique<async_group>(enter(context.on(), "db1", {}, "repl.max_ws_size=1M"));
  std::optional<async_group> two(enter(context.on(), "db2")), three(enter(context.on(), "db3"));
  const std::string large(2'000'000, 'x');
  const auto refused = in_time(one->async_broadcast(bytes_of(large), asio::use_future));
  ASSERT_TRUE(refused && !*refused);
  EXPECT_EQ(refused->error().code, errc::payload_too_large);
  const auto room = in_time(one->async_wait_writable(1, asio::use_future));
  EXPECT_TRUE(room && *room);

  two.reset();
  three.reset();
  auto in_doubt = one->async_broadcast(bytes_of("nobody will ever have this"), asio::use_future);
  const auto without = in_time(one->async_fence(asio::use_future));
  ASSERT_TRUE(without && !*without);
  EXPECT_EQ(without->error().code, errc::not_primary);
  const auto never = in_time(one->async_wait_writable(1, asio::use_future));
  ASSERT_TRUE(never && !*never);
  EXPECT_EQ(never->error().code, errc::not_primary);
  EXPECT_EQ(in_doubt.wait_for(0s), std::future_status::timeout);
  const auto left = (*one)->leave(100ms);
  ASSERT_FALSE(left);
  EXPECT_EQ(left.error().code, errc::timed_out);
  const auto end = in_time(std::move(in_doubt));
  ASSERT_TRUE(end && *end);
  EXPECT_EQ((*end)->result, outcome_kind::unknown);
}

TEST_F(GroupAsio, WhoTriesAgainWaitsForAQuorum) {
  running_context context;
  async_group one = enter(context.on(), "db1"), two = enter(context.on(), "db2"),
              three = enter(context.on(), "db3");
  const auto now = in_time(one.async_wait_primary(asio::use_future));
  EXPECT_TRUE(now && *now);
  one->isolate();
  ASSERT_TRUE(eventually([&] { return !one->metrics().primary; }));
  auto later = one.async_wait_primary(asio::use_future);
  EXPECT_EQ(later.wait_for(100ms), std::future_status::timeout);
  ASSERT_TRUE(one->reconnect());
  const auto back = in_time(std::move(later));
  EXPECT_TRUE(back && *back);
  ASSERT_TRUE(one->begin_leaving(patience));
  const auto never = in_time(one.async_wait_primary(asio::use_future));
  ASSERT_TRUE(never && !*never);
  EXPECT_EQ(never->error().code, errc::closed);
}

TEST_F(GroupAsio, LeavingEndsWithTheFarewell) {
  running_context context;
  async_group one = enter(context.on(), "db1");
  ASSERT_TRUE(one->begin_leaving());
  std::optional<farewell> last;
  while (const auto next = in_time(one.async_receive(asio::use_future))) {
    if (!*next) break;
    EXPECT_FALSE(last) << "something came after the farewell";
    if (const auto* end = std::get_if<farewell>(&**next)) last = *end;
  }
  ASSERT_TRUE(last);
  EXPECT_FALSE(last->reason) << last->text;
  EXPECT_EQ(in_time(one.async_broadcast(bytes_of("x"), asio::use_future))->error().code, errc::closed);
}

TEST_F(GroupAsio, DestroyingItEndsWhatWaits) {
  running_context context;
  std::optional<async_group> one(enter(context.on(), "db1"));
  while ((*one)->receive(100ms)) continue;
  auto next = one->async_receive(asio::use_future);
  EXPECT_EQ(next.wait_for(50ms), std::future_status::timeout);
  one.reset();
  const auto none = in_time(std::move(next));
  ASSERT_TRUE(none);
  EXPECT_FALSE(*none);
}

TEST_F(GroupAsio, AContextThatEndsTakesItsHandlersAlong) {
  const auto held = std::make_shared<int>(0);
  const auto before = threads();
  {
    asio::io_context context;
    const auto seat = std::make_shared<async_group>(enter(context.get_executor(), "db1"));
    while ((*seat)->receive(100ms)) continue;
    // The group belongs to the handlers that wait for it, as in the frame of a coroutine.
    seat->async_receive([seat, held](const std::optional<event>&) { ADD_FAILURE(); });
    seat->async_broadcast(bytes_of("x"), [seat, held](const result<outcome>&) { ADD_FAILURE(); });
  }
  EXPECT_EQ(held.use_count(), 1);
  EXPECT_TRUE(eventually([&] { return threads() == before; })) << "the kernel forgets them a little later";
}

#if BOOST_VERSION >= 107700
TEST_F(GroupAsio, WhatIsCancelledLosesNoEvent) {
  asio::io_context context;
  async_group one = enter(context.get_executor(), "db1");
  while (one->receive(100ms)) continue;
  asio::cancellation_signal stop;
  int calls = 0;
  one.async_receive(asio::bind_cancellation_slot(stop.slot(), [&](const std::optional<event>& none) {
    EXPECT_FALSE(none);
    ++calls;
    one.async_receive([&](const std::optional<event>& next) {
      ASSERT_TRUE(next);
      EXPECT_TRUE(std::holds_alternative<message>(*next));
      ++calls;
    });
    one.async_broadcast(bytes_of("after that"), [&](const result<outcome>&) { ++calls; });
  }));
  asio::post(context, [&] { stop.emit(asio::cancellation_type::total); });
  context.run_for(patience);
  EXPECT_EQ(calls, 3);
}
#endif

}  // namespace
}  // namespace hauberk::test
