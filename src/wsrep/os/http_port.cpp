#include "wsrep/os/http_port.hpp"

#include <netdb.h>
#include <netinet/in.h>
#include <poll.h>
#include <sys/socket.h>

#include <array>
#include <cerrno>
#include <cstring>
#include <deque>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

#include "wsrep/os/files.hpp"
#include "wsrep/os/threads.hpp"

namespace hauberk::wsrep::os {
namespace {

using namespace std::chrono_literals;

/// They use the server's descriptors. A new caller takes the place of the oldest.
constexpr std::size_t callers_max = 64;
/// A caller that says nothing for so long is answered, too.
constexpr auto caller_stays = 1s;
constexpr int look_period_ms = 100;

/// If the result is not open, errno says why.
descriptor listen_at(const addrinfo& at) {
  descriptor made(::socket(at.ai_family, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0));
  if (!made.is_open()) return {};
  const int yes = 1;
  ::setsockopt(made.get(), SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes);
  if (at.ai_family == AF_INET6) ::setsockopt(made.get(), IPPROTO_IPV6, IPV6_V6ONLY, &yes, sizeof yes);
  if (::bind(made.get(), at.ai_addr, at.ai_addrlen) != 0 || ::listen(made.get(), SOMAXCONN) != 0) return {};
  return made;
}

class http_port {
 public:
  http_port(std::vector<descriptor> listeners, std::function<http_answer()> answer)
      : answer_(std::move(answer)), listeners_(std::move(listeners)) {}

 private:
  struct caller {
    descriptor socket;
    instant until;
    bool is_answered = false;
  };

  void take_turn() {
    std::vector<pollfd> all;
    all.reserve(listeners_.size() + callers_.size());
    for (const descriptor& one : listeners_) all.push_back({one.get(), POLLIN, 0});
    for (const caller& one : callers_) all.push_back({one.socket.get(), POLLIN, 0});
    ::poll(all.data(), all.size(), look_period_ms);
    for (caller& one : std::exchange(callers_, {}))
      if (serve(one)) callers_.push_back(std::move(one));
    for (const descriptor& one : listeners_) accept(one.get());
  }

  void accept(int listener) {
    descriptor made(::accept4(listener, nullptr, nullptr, SOCK_CLOEXEC | SOCK_NONBLOCK));
    if (!made.is_open()) return errno == EAGAIN ? void() : sleep(10ms);  // no descriptor may be left
    callers_.push_back({std::move(made), now() + caller_stays});
    if (callers_.size() > callers_max) callers_.pop_front();
  }

  /// False: it is over. Until then it reads on, since unread bytes would reset the connection.
  bool serve(caller& one) {
    std::array<char, 4096> bytes{};
    const ssize_t got = ::recv(one.socket.get(), bytes.data(), bytes.size(), 0);
    const bool is_late = now() >= one.until;
    if (got < 0 && errno != EAGAIN) return false;
    if ((got >= 0 || is_late) && !std::exchange(one.is_answered, true))
      answer(one.socket.get(), std::string_view(bytes.data(), bytes.size()).starts_with("HEAD "));
    return got != 0 && !is_late;
  }

  void answer(int socket, bool is_head) {
    const http_answer what = answer_();
    std::string text = what.is_ok ? "HTTP/1.1 200 OK" : "HTTP/1.1 503 Service Unavailable";
    text +=
        "\r\nContent-Type: text/plain\r\nCache-Control: no-store\r\nConnection: close\r\nContent-Length: " +
        std::to_string(what.text.size()) + "\r\n\r\n" + (is_head ? "" : what.text);
    ::send(socket, text.data(), text.size(), MSG_NOSIGNAL);
    ::shutdown(socket, SHUT_WR);
  }

  const std::function<http_answer()> answer_;
  const std::vector<descriptor> listeners_;
  std::deque<caller> callers_;  ///< the oldest first
  watch thread_{[this](mailbox<bool>& end) {
    while (!end.take(now())) take_turn();
  }};
};

}  // namespace

result<std::shared_ptr<void>> serve_http(const std::string& address, std::function<http_answer()> answer) {
  const std::size_t colon = address.rfind(':');
  std::string host = address.substr(0, colon);
  if (host.starts_with('[')) host = host.substr(1, host.size() - 2);
  addrinfo wanted{};
  wanted.ai_flags = AI_PASSIVE | AI_NUMERICSERV;
  wanted.ai_socktype = SOCK_STREAM;
  addrinfo* found = nullptr;
  const bool is_any = host.empty() || host == "*" || host == "::";
  const int failure =
      ::getaddrinfo(is_any ? nullptr : host.c_str(), address.substr(colon + 1).c_str(), &wanted, &found);
  if (failure != 0) return error(errc::bad_option, ::gai_strerror(failure));
  const std::unique_ptr<addrinfo, void (*)(addrinfo*)> owned(found, ::freeaddrinfo);
  std::vector<descriptor> listeners;
  std::set<std::string> tried;  // /etc/hosts may have an address twice
  int why = 0;
  for (const addrinfo* at = found; at != nullptr; at = at->ai_next) {
    if (!tried.emplace(reinterpret_cast<const char*>(at->ai_addr), at->ai_addrlen).second) continue;
    descriptor made = listen_at(*at);
    why = made.is_open() ? 0 : errno;
    if (made.is_open()) listeners.push_back(std::move(made));
    if (why == EADDRINUSE) return error(errc::address_in_use, std::strerror(why));
  }
  if (listeners.empty()) return error(errc::bad_option, std::strerror(why));
  return std::shared_ptr<void>(std::make_shared<http_port>(std::move(listeners), std::move(answer)));
}

}  // namespace hauberk::wsrep::os
