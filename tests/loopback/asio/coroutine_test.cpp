// Members that are coroutines (g++, or a clang++ whose coroutines Boost knows).
#include "loopback/asio/members.hpp"
#include "loopback/service/services.hpp"

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/use_awaitable.hpp>

#if defined(BOOST_ASIO_HAS_CO_AWAIT)
namespace hauberk::test {
namespace {

using CoroutineAsio = AsioTest;

std::string text_of(const message& from) {
  return {reinterpret_cast<const char*>(from.payload.data()), from.payload.size()};
}

/// Says something, and answers to whatever the others say, until it has seen all of it.
asio::awaitable<void> echo(async_group seat, std::string name, std::vector<std::string>& heard) {
  const auto said = co_await seat.async_broadcast(bytes_of(name), asio::use_awaitable);
  EXPECT_TRUE(said) << said.error().text;
  constexpr std::size_t all = 3 + 3 * 2;
  while (heard.size() < all) {
    const auto next = co_await seat.async_receive(asio::use_awaitable);
    if (!next) co_return;
    const auto* one = std::get_if<message>(&*next);
    if (one == nullptr) continue;
    heard.push_back(text_of(*one));
    if (one->mine() || heard.back().size() != name.size()) continue;
    const std::string answer = name + " heard " + heard.back();
    const auto end = co_await seat.async_broadcast(bytes_of(answer), asio::use_awaitable);
    EXPECT_TRUE(end && end->result == outcome_kind::committed);
  }
  EXPECT_TRUE(seat->begin_leaving());
  while (co_await seat.async_receive(asio::use_awaitable)) continue;
  EXPECT_TRUE(seat->closed());
}

asio::awaitable<void> submit_and_read(async_service member, const word_list& state, command_id id,
                                      std::size_t& count) {
  const auto first = co_await member.async_submit("one", asio::use_awaitable);
  EXPECT_EQ(first.value(), "1");
  for (int i = 0; i < 2; ++i) {
    const auto second = co_await member.async_submit(id, "two", asio::use_awaitable);
    EXPECT_EQ(second.value(), "2");
  }
  const auto thrown = co_await member.async_read([] { throw std::runtime_error("no"); }, asio::use_awaitable);
  EXPECT_EQ(thrown.error().code, errc::internal);
  const auto read = co_await member.async_read([&] { count = state.words.size(); }, asio::use_awaitable);
  EXPECT_TRUE(read);
}

TEST_F(Services, SubmitAndReadInACoroutine) {
  begin("a");
  const command_id id{at("a").open_session(patience).value(), 1};
  asio::io_context context;
  std::size_t count = 0;
  asio::co_spawn(context,
                 submit_and_read({context.get_executor(), std::move(at("a"))}, state("a"), id, count),
                 asio::detached);
  context.run_for(patience);
  EXPECT_EQ(count, 2U);
}

asio::awaitable<void> live_on_the_loop(async_service member, std::string& answer) {
  EXPECT_TRUE(co_await member.async_wait(service::until::started, patience, asio::use_awaitable));
  const auto session = co_await member.async_open_session(patience, asio::use_awaitable);
  const command_id id{session.value(), 1};
  const auto told = co_await member.async_submit(id, "two", patience, asio::use_awaitable);
  const auto early = co_await member.async_wait(service::until::ended, 10ms, asio::use_awaitable);
  EXPECT_EQ(early.error().code, errc::timed_out);
  const auto stopped = co_await member.async_stop(patience, asio::use_awaitable);
  if (stopped) answer = told.value();
}

TEST_F(Services, StartAndStopInACoroutine) {
  begin("a");
  submit("a", "one");
  ASSERT_TRUE(try_start("a", {}, {}, service::launch));
  asio::io_context context;
  std::string answer;
  asio::co_spawn(context, live_on_the_loop({context.get_executor(), std::move(at("a"))}, answer),
                 asio::detached);
  context.run_for(patience);
  EXPECT_EQ(answer, "2");
}

TEST_F(CoroutineAsio, LeaveEndsWhenTheMemberIsOutOrItsTimeIsOver) {
  asio::io_context context;
  std::vector<async_group> seats;
  for (const char* name : {"db1", "db2", "db3"}) seats.push_back(enter(context.get_executor(), name));
  const auto leave = [&](async_group& seat, std::chrono::milliseconds timeout) {
    result<void> end = error(errc::internal, "no answer");
    seat.async_leave(timeout, [&](result<void> with) { end = std::move(with); });
    context.restart();
    context.run_for(patience);
    return end;
  };
  EXPECT_TRUE(leave(seats[2], patience));
  EXPECT_EQ(leave(seats[2], patience).error().code, errc::closed);
  seats[1]->isolate();
  EXPECT_EQ(leave(seats[1], 50ms).error().code, errc::timed_out);
}

TEST_F(CoroutineAsio, ThreeMembersEchoEachOther) {
  asio::io_context context;
  std::vector<std::string> heard[3];
  std::vector<async_group> seats;
  const std::string names[] = {"db1", "db2", "db3"};
  for (const std::string& name : names) seats.push_back(enter(context.get_executor(), name));
  for (std::size_t i = 0; i < 3; ++i)
    asio::co_spawn(context, echo(std::move(seats[i]), names[i], heard[i]), asio::detached);
  context.run_for(patience);
  EXPECT_TRUE(context.stopped()) << "somebody still waits";
  EXPECT_EQ(heard[0].size(), 9U);
  EXPECT_EQ(heard[1], heard[0]);
  EXPECT_EQ(heard[2], heard[0]);
}

}  // namespace
}  // namespace hauberk::test
#endif
