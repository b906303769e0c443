#include "tool/client/caller.hpp"

#include <netdb.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <utility>

#include "base/options.hpp"
#include "net/path.hpp"

namespace hauberk::tool {

using std::chrono::steady_clock;

result<address_list> resolve(const std::string& host, std::uint16_t port) {
  addrinfo wanted{}, *found = nullptr;
  wanted.ai_socktype = SOCK_STREAM;
  if (const int why = ::getaddrinfo(host.c_str(), std::to_string(port).c_str(), &wanted, &found); why != 0)
    return error(errc::bad_address, "'" + host + "': " + ::gai_strerror(why));
  return address_list(found, &::freeaddrinfo);
}

result<caller> caller::dial(const std::string& address, std::chrono::milliseconds patience) {
  const auto where = base::options::parse_address(address);
  if (!where || where->host.empty() || where->host == "*")
    return error(errc::bad_address, "'" + address + "': expected host or host:port, IPv6 in brackets");
  const auto until = steady_clock::now() + patience;
  const auto found = resolve(where->host, where->port.value_or(usual_port));
  if (!found) return found.error();
  int reason = EHOSTUNREACH;
  for (const addrinfo* each = found->get(); each != nullptr; each = each->ai_next) {
    caller made(::socket(each->ai_family, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0), until);
    reason = made.file_ < 0 ? errno : made.connect(*each);
    if (reason == 0) return made;
  }
  return error(reason == ETIMEDOUT ? errc::timed_out : errc::refused, std::strerror(reason));
}

caller::caller(caller&& other) noexcept : file_(std::exchange(other.file_, -1)), until_(other.until_) {}

caller::~caller() {
  if (file_ >= 0) ::close(file_);
}

void caller::set_patience(std::chrono::milliseconds patience) { until_ = steady_clock::now() + patience; }

result<void> caller::wait(short what) const {
  pollfd watched = {file_, what, 0};
  for (;;) {
    const auto left = std::chrono::duration_cast<std::chrono::milliseconds>(until_ - steady_clock::now());
    const int count =
        ::poll(&watched, 1, static_cast<int>(std::clamp<std::int64_t>(left.count(), 0, 3'600'000)));
    if (count > 0) return {};
    if (count == 0 || errno != EINTR) return error(errc::timed_out, "the peer did not answer in time");
  }
}

int caller::connect(const addrinfo& where) const {
  if (::connect(file_, where.ai_addr, where.ai_addrlen) == 0) return 0;
  if (errno != EINPROGRESS) return errno;
  if (!wait(POLLOUT)) return ETIMEDOUT;
  int reason = 0;
  socklen_t size = sizeof reason;
  return ::getsockopt(file_, SOL_SOCKET, SO_ERROR, &reason, &size) == 0 ? reason : errno;
}

std::string caller::lost_packets() const { return net::lost_packets(file_); }

result<void> caller::send(std::span<const std::byte> bytes) {
  while (!bytes.empty()) {
    const ssize_t count = ::send(file_, bytes.data(), bytes.size(), MSG_NOSIGNAL);
    if (count > 0) {
      bytes = bytes.subspan(static_cast<std::size_t>(count));
    } else if (count < 0 && errno == EAGAIN) {
      if (auto ready = wait(POLLOUT); !ready) return ready;
    } else if (count == 0 || errno != EINTR) {
      return error(errc::closed, std::string("the connection broke: ") + std::strerror(errno));
    }
  }
  return {};
}

result<void> caller::send_output(tls::pipe& from) {
  while (from.output_size() > 0) {
    const auto bytes = from.output();
    if (auto sent = send(bytes); !sent) return sent;
    from.output_consumed(bytes.size());
  }
  return {};
}

result<std::size_t> caller::receive(std::span<std::byte> into) {
  for (;;) {
    const ssize_t count = ::recv(file_, into.data(), into.size(), 0);
    if (count > 0) return static_cast<std::size_t>(count);
    if (count == 0) return error(errc::closed, "the peer closed the connection");
    if (errno == EAGAIN) {
      if (auto ready = wait(POLLIN); !ready) return ready.error();
    } else if (errno != EINTR) {
      return error(errc::closed, std::string("the connection broke: ") + std::strerror(errno));
    }
  }
}

}  // namespace hauberk::tool
