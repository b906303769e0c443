#include "wsrep/os/http_port.hpp"

#include <netdb.h>
#include <netinet/in.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <atomic>
#include <cerrno>
#include <cstring>
#include <deque>
#include <optional>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

#include "wsrep/os/threads.hpp"

namespace hauberk::wsrep::os {
namespace {

using namespace std::chrono_literals;

/// They use the server's descriptors. A new caller takes the place of the oldest.
constexpr std::size_t callers_max = 64;
/// A caller that says nothing for so long is answered, too.
constexpr auto caller_stays = 1s;
constexpr int look_period_ms = 100;

class http_port {
 public:
  explicit http_port(std::function<http_answer()> answer) : answer_(std::move(answer)) {}
  http_port(const http_port&) = delete;
  http_port& operator=(const http_port&) = delete;
  ~http_port() {
    is_stopping_ = true;
    thread_.reset();
    for (const caller& one : callers_) ::close(one.socket);
    for (const int one : listeners_) ::close(one);
  }

  /// Returns the system's error, or 0.
  int listen(const addrinfo& at) {
    const int made = ::socket(at.ai_family, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0), yes = 1;
    if (made < 0) return errno;
    ::setsockopt(made, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes);
    if (at.ai_family == AF_INET6) ::setsockopt(made, IPPROTO_IPV6, IPV6_V6ONLY, &yes, sizeof yes);
    if (::bind(made, at.ai_addr, at.ai_addrlen) == 0 && ::listen(made, SOMAXCONN) == 0) {
      listeners_.push_back(made);
      return 0;
    }
    const int why = errno;
    ::close(made);
    return why;
  }
  [[nodiscard]] bool listens() const { return !listeners_.empty(); }
  void start() {
    thread_.emplace([this] {
      while (!is_stopping_) take_turn();
    });
  }

 private:
  struct caller {
    int socket;
    instant until;
    bool is_answered = false;
  };

  void take_turn() {
    std::vector<pollfd> all;
    all.reserve(listeners_.size() + callers_.size());
    for (const int one : listeners_) all.push_back({one, POLLIN, 0});
    for (const caller& one : callers_) all.push_back({one.socket, POLLIN, 0});
    ::poll(all.data(), all.size(), look_period_ms);
    for (caller& one : std::exchange(callers_, {})) {
      if (serve(one))
        callers_.push_back(one);
      else
        ::close(one.socket);
    }
    for (const int one : listeners_) accept(one);
  }

  void accept(int listener) {
    const int made = ::accept4(listener, nullptr, nullptr, SOCK_CLOEXEC | SOCK_NONBLOCK);
    if (made < 0) return errno == EAGAIN ? void() : sleep(10ms);  // no descriptor may be left
    callers_.push_back({made, now() + caller_stays});
    if (callers_.size() <= callers_max) return;
    ::close(callers_.front().socket);
    callers_.pop_front();
  }

  /// False: it is over. Until then it reads on, since unread bytes would reset the connection.
  bool serve(caller& one) {
    std::array<char, 4096> bytes{};
    const ssize_t got = ::recv(one.socket, bytes.data(), bytes.size(), 0);
    const bool is_late = now() >= one.until;
    if (got < 0 && errno != EAGAIN) return false;
    if ((got >= 0 || is_late) && !std::exchange(one.is_answered, true))
      answer(one.socket, std::string_view(bytes.data(), bytes.size()).starts_with("HEAD "));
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
  std::vector<int> listeners_;
  std::deque<caller> callers_;  ///< the oldest first
  std::atomic<bool> is_stopping_{false};
  std::optional<thread> thread_;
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
  const auto port = std::make_shared<http_port>(std::move(answer));
  std::set<std::string> tried;  // /etc/hosts may have an address twice
  int why = 0;
  for (const addrinfo* at = found; at != nullptr; at = at->ai_next) {
    if (!tried.emplace(reinterpret_cast<const char*>(at->ai_addr), at->ai_addrlen).second) continue;
    why = port->listen(*at);
    if (why == EADDRINUSE) return error(errc::address_in_use, std::strerror(why));
  }
  if (!port->listens()) return error(errc::bad_option, std::strerror(why));
  port->start();
  return std::shared_ptr<void>(port);
}

}  // namespace hauberk::wsrep::os
