// A program on Boost.Asio, of whatever version: a group of one gives it a message, and ends a call that waits
// for another one when the program cancels it.
#include <hauberk/asio.hpp>

#include <boost/asio/awaitable.hpp>
#include <boost/asio/bind_cancellation_slot.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <cstdlib>
#include <iostream>

namespace asio = boost::asio;

void expect(bool is_true, const char* what) {
  if (is_true) return;
  std::cout << "not so: " << what << std::endl;
  std::exit(1);
}

asio::awaitable<void> talk(hauberk::async_group& group) {
  const std::string text = "hello";
  const auto end = co_await group.async_broadcast(std::as_bytes(std::span(text)), asio::use_awaitable);
  expect(end && end->result == hauberk::outcome_kind::committed, "the message is committed");
  for (bool has_come = false; !has_come;) {
    const auto event = co_await group.async_receive(asio::use_awaitable);
    expect(event.has_value(), "the message comes");
    has_come = std::holds_alternative<hauberk::message>(*event);
  }
}

int main() {
  const auto options = hauberk::config::parse(
      "group.name=ledger; node.name=db1; gmcast.listen_addr=127.0.0.1:0; socket.ssl=no; pc.durable=no; "
      "pc.bootstrap=yes");
  expect(options.has_value(), "these are options");
  auto joined = hauberk::group::join(*options);
  expect(joined.has_value(), "it founds a group");

  asio::io_context context;
  hauberk::async_group group(context.get_executor(), std::move(*joined));
  asio::co_spawn(context, talk(group),
                 [](const std::exception_ptr& why) { expect(!why, "nothing is thrown"); });
  context.run();

  asio::cancellation_signal enough;
  bool has_ended = false;
  group.async_receive(
      asio::bind_cancellation_slot(enough.slot(), [&](const std::optional<hauberk::event>& none) {
        expect(!none, "there was no other event");
        has_ended = true;
      }));
  asio::post(context, [&] { enough.emit(asio::cancellation_type::total); });
  context.restart();
  context.run();
  expect(has_ended, "who is cancelled is called");
  std::cout << "a message came, and waiting for another one was cancelled, with Boost " << BOOST_LIB_VERSION
            << std::endl;
}
