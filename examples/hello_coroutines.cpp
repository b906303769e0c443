// hello_group.cpp on Boost.Asio: two coroutines on one thread. One says hello and hears how that ended, the
// other prints what the group tells, and leaves once it has heard three hellos or is told to end (Ctrl-C).
//   hello_coroutines 'group.name=…; node.name=…; …'
#include <hauberk/asio.hpp>

#include <boost/asio/awaitable.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/signal_set.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <iostream>

namespace asio = boost::asio;
using namespace std::chrono_literals;

asio::awaitable<void> greet(hauberk::async_group& group, std::string name) {
  const std::string hello = "hello from " + name;
  const auto bytes = std::as_bytes(std::span(hello));
  auto end = co_await group.async_broadcast(bytes, asio::use_awaitable);
  // The quorum may be out of reach for a moment, as when others join whose links are not made yet.
  while (!end && end.error().code == hauberk::errc::not_primary) {
    const auto back = co_await group.async_wait_primary(asio::use_awaitable);
    if (!back) break;
    end = co_await group.async_broadcast(bytes, asio::use_awaitable);
  }
  if (!end) std::cerr << end.error().text << '\n';
  if (end && end->result == hauberk::outcome_kind::committed) std::cout << "mine is committed" << std::endl;
}

asio::awaitable<void> listen(hauberk::async_group& group) {
  int heard = 0;
  while (const auto event = co_await group.async_receive(asio::use_awaitable)) {
    if (const auto* now = std::get_if<hauberk::view>(&*event)) {
      std::cout << (now->primary ? "members:" : "no quorum:");
      for (const auto& member : now->members) std::cout << ' ' << member.name;
      std::cout << std::endl;
    } else if (const auto* message = std::get_if<hauberk::message>(&*event)) {
      std::cout << message->position << ' ' << message->text() << std::endl;
      // Returns at once. The farewell, the last event, says how that went, and ends the loop.
      if (++heard == 3) (void)group->begin_leaving(5s);
    } else if (const auto* end = std::get_if<hauberk::farewell>(&*event)) {
      std::cout << (end->reason ? end->text : "left the group") << std::endl;
    }
  }
}

int main(int count, char** arguments) {
  const auto options = hauberk::config::parse(count == 2 ? arguments[1] : "");
  if (!options) {
    std::cerr << options.error().text << '\n';
    return 2;
  }
  auto joined = hauberk::group::join(*options);
  if (!joined) {
    std::cerr << joined.error().text << '\n';
    return 1;
  }

  asio::io_context context;
  hauberk::async_group group(context.get_executor(), std::move(*joined));
  asio::signal_set signals(context, SIGINT, SIGTERM);
  signals.async_wait([&](const auto& cancelled, int) {
    if (!cancelled) (void)group->begin_leaving(5s);
  });
  asio::co_spawn(context, greet(group, *options->get("node.name")), asio::detached);
  asio::co_spawn(context, listen(group), [&](const auto&) { signals.cancel(); });
  context.run();
}
