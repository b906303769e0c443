// The smallest member: joins with the options given, says hello, prints what the group tells, and leaves once
// it has heard three hellos or is told to end (Ctrl-C).   hello_group 'group.name=…; node.name=…; …'
#include <hauberk/hauberk.hpp>

#include <atomic>
#include <csignal>
#include <iostream>

using namespace std::chrono_literals;

static std::atomic<bool> is_time_to_go = false;

int main(int count, char** arguments) {
  const auto options = hauberk::config::parse(count == 2 ? arguments[1] : "");
  if (!options) {
    std::cerr << options.error().text << '\n';
    return 2;
  }

  // Blocks until this node is a member of a group that has a quorum.
  auto group = hauberk::group::join(*options);
  if (!group) {
    std::cerr << group.error().text << '\n';
    return 1;
  }
  for (const int signal : {SIGINT, SIGTERM}) std::signal(signal, [](int) { is_time_to_go = true; });

  // The quorum may be out of reach for a moment, as when others join whose links are not made yet.
  const std::string hello = "hello from " + *options->get("node.name");
  auto sent = group->broadcast(hello);
  while (!sent && sent.error().code == hauberk::errc::not_primary && group->wait_primary(30s))
    sent = group->broadcast(hello);
  if (!sent) std::cerr << sent.error().text << '\n';

  // One stream for everything: who is in the group, and each message, in the same order at every member.
  int heard = 0;
  while (!group->closed()) {
    const auto event = group->receive(100ms);
    if (!event) {
      // Nothing new.
    } else if (const auto* now = std::get_if<hauberk::view>(&*event)) {
      std::cout << (now->primary ? "members:" : "no quorum:");
      for (const auto& member : now->members) std::cout << ' ' << member.name;
      std::cout << std::endl;
    } else if (const auto* message = std::get_if<hauberk::message>(&*event)) {
      std::cout << message->position << ' ' << message->text() << std::endl;
      if (++heard == 3) is_time_to_go = true;
    } else if (const auto* end = std::get_if<hauberk::farewell>(&*event)) {
      std::cout << (end->reason ? end->text : "left the group") << std::endl;
    }
    // The farewell, the last event, says how that went, and ends the loop.
    if (is_time_to_go.exchange(false)) (void)group->leave(5s);
  }
}
