#include "wsrep/sst/tunnel.hpp"

#include <netdb.h>
#include <netinet/tcp.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <boost/endian/arithmetic.hpp>
#include <cerrno>
#include <charconv>
#include <memory>
#include <utility>
#include <vector>

namespace hauberk::wsrep {
namespace {

using namespace std::chrono_literals;

// A frame: the connection's number (0: a text), the length, and so many bytes. Without any, that direction
// has ended.
using frame_head = std::array<boost::endian::little_uint32_t, 2>;
constexpr std::uint32_t text_id = 0;
/// A text, before the number of a new connection: the joiner's side may speak first. Older versions connect
/// at the first byte.
constexpr std::string_view open_word = "open ";
/// A script may say that it is ready before it listens, or listen again for its next part.
constexpr auto listen_patience = 30s;
constexpr std::size_t frame_bytes_max = 256U << 10U;
constexpr std::size_t connections_max = 256;

/// All of it, however long nothing moves; an error once the stream has ended.
result<void> read_all(stream& from, std::span<std::byte> into, const std::atomic<bool>& stop) {
  while (!into.empty()) {
    const auto got = from.read(into, 1s);
    if (!got && got.error().code == errc::timed_out && !stop) continue;
    if (!got) return got.error();
    if (*got == 0) return error(errc::closed, "the other end has finished");
    into = into.subspan(*got);
  }
  return {};
}

bool write_all(int socket, std::span<const std::byte> bytes) {
  while (!bytes.empty()) {
    const ssize_t sent = ::send(socket, bytes.data(), bytes.size(), MSG_NOSIGNAL);
    if (sent < 0 && errno == EINTR) continue;
    if (sent <= 0) return false;
    bytes = bytes.subspan(static_cast<std::size_t>(sent));
  }
  return true;
}

/// A script that waits for room to write does not notice a `shutdown`. The descriptor stays: other threads
/// use it.
void reset_connection(int socket) {
  sockaddr none{};
  none.sa_family = AF_UNSPEC;
  static_cast<void>(::connect(socket, &none, sizeof none));
}

/// A socket for the first address of this host with which `use` succeeds, if there is one.
template <typename Use>
os::descriptor first_socket(const std::string& host, std::uint16_t port, Use use) {
  addrinfo wanted{};
  wanted.ai_socktype = SOCK_STREAM;
  addrinfo* found = nullptr;
  if (::getaddrinfo(host.c_str(), std::to_string(port).c_str(), &wanted, &found) != 0) return {};
  const std::unique_ptr<addrinfo, void (*)(addrinfo*)> owned(found, ::freeaddrinfo);
  for (const addrinfo* address = found; address != nullptr; address = address->ai_next) {
    os::descriptor socket(::socket(address->ai_family, SOCK_STREAM | SOCK_CLOEXEC, 0));
    if (socket.is_open() && use(socket.get(), *address)) return socket;
  }
  return {};
}

os::descriptor connect_to(const std::string& host, std::uint16_t port) {
  return first_socket(host, port, [](int socket, const addrinfo& address) {
    const timeval for_connect{2, 0}, for_ever{};
    ::setsockopt(socket, SOL_SOCKET, SO_SNDTIMEO, &for_connect, sizeof for_connect);
    return ::connect(socket, address.ai_addr, address.ai_addrlen) == 0 &&
           ::setsockopt(socket, SOL_SOCKET, SO_SNDTIMEO, &for_ever, sizeof for_ever) == 0;
  });
}

bool is_of_this_machine(const std::string& host) {
  const auto binds = [](int socket, const addrinfo& at) {
    return ::bind(socket, at.ai_addr, at.ai_addrlen) == 0;
  };
  return first_socket(host, 0, binds).is_open();
}

bool is_listened_on_all_addresses(std::uint16_t port) {
  const auto is_it = [&](const tcp_socket& one) {
    const bool is_any = one.local == tcp_endpoint{{}, port} || one.local == tcp_endpoint::of_ip4(0, port);
    return one.state == TCP_LISTEN && is_any;
  };
  return std::ranges::any_of(tcp_sockets().value_or(std::vector<tcp_socket>()), is_it);
}

/// Whether the programs of this request's method wait for an answer. rsync connects once for each database.
bool is_dialogue(const std::string& request) {
  const std::string method = method_of(request);
  return method == "rsync" || method == "rsync_wan" || method == "mysqldump";
}

}  // namespace

bool may_need_ip6(const script_address& address) {
  const auto is_ip6 = [](int /*socket*/, const addrinfo& found) { return found.ai_family == AF_INET6; };
  return address.host != "localhost" && first_socket(address.host, 0, is_ip6).is_open();
}

tunnel::~tunnel() {
  is_stopping_ = true;
  through_.close("the copy of the state has ended");
  if (listener_) listener_->stop();
  if (accepting_.joinable()) accepting_.join();
  if (reading_.joinable()) reading_.join();
  std::map<std::uint32_t, connection> all;  // their readers are joined once the lock is free
  const std::lock_guard hold(mutex_);
  all.swap(connections_);
  for (const auto& [id, one] : all) ::shutdown(one.socket.get(), SHUT_RDWR);
}

result<std::uint16_t> tunnel::listen(std::function<void(const std::string&)> warn) {
  listener_.emplace(::geteuid(), [this, warn = std::move(warn)](const std::string& who) {
    if (warn)
      warn("a connection of " + who + " to the port for the copy to " + through_.peer() +
           " is refused: only the server's own account, user id " + std::to_string(::geteuid()) +
           ", may use it. Further ones are not told");
  });
  return listener_->listen();
}

void tunnel::run() {
  reading_ = std::thread([this] { read_frames(); });
  if (!listener_) return;
  accepting_ = std::thread([this] {
    for (std::uint32_t id = text_id; const auto socket = listener_->accept();)
      open(++id, os::descriptor(*socket));
  });
}

// Those that have ended are closed first: there may be one for each database.
int tunnel::open(std::uint32_t id, os::descriptor socket) {
  const std::lock_guard hold(mutex_);
  std::erase_if(connections_,
                [](const auto& each) { return each.second.has_sent_end && each.second.has_received_end; });
  if (is_stopping_ || end_ || connections_.size() >= connections_max) return -1;
  const int number = socket.get();
  connections_[id] = {std::move(socket), std::jthread([this, id, number] { read_from(id, number); })};
  return number;
}

void tunnel::read_from(std::uint32_t id, int socket) {
  if (listener_) static_cast<void>(tell(std::string(open_word) + std::to_string(id)));
  std::vector<std::byte> bytes(frame_bytes_max);
  for (;;) {
    const ssize_t got = ::recv(socket, bytes.data(), bytes.size(), 0);
    if (got < 0 && errno == EINTR) continue;
    const std::size_t size = got > 0 ? static_cast<std::size_t>(got) : 0;
    const auto sent = send(id, {bytes.data(), size});
    if (!sent && size != 0) reset_connection(socket);
    if (!sent || size == 0) break;
    bytes_.fetch_add(size, std::memory_order_relaxed);
  }
  const std::lock_guard hold(mutex_);
  if (const auto at = connections_.find(id); at != connections_.end()) at->second.has_sent_end = true;
}

result<void> tunnel::send(std::uint32_t id, std::span<const std::byte> bytes) {
  const frame_head head{id, static_cast<std::uint32_t>(bytes.size())};
  const std::lock_guard in_order(sending_);
  constexpr auto patience = 10min;  // a disk may hang for long
  if (auto sent = through_.write(std::as_bytes(std::span(head)), patience); !sent) return sent;
  return bytes.empty() ? result<void>() : through_.write(bytes, patience);
}

int tunnel::find_or_connect(std::uint32_t id) {
  {
    const std::lock_guard hold(mutex_);
    if (const auto at = connections_.find(id); at != connections_.end()) return at->second.socket.get();
  }
  if (!leads_to_ || is_sealed_ || ended()) return -1;
  os::descriptor socket = connect_to_script();
  return socket.is_open() ? open(id, std::move(socket)) : -1;
}

std::vector<std::string> tunnel::script_hosts() const {
  const std::string& host = leads_to_->address.host;
  if (leads_to_->may_be_translated && !is_of_this_machine(host)) return {"127.0.0.1", "::1", host};
  return {host};
}

void tunnel::dismiss_script(std::chrono::milliseconds patience) const {
  if (!leads_to_) return;
  std::vector<std::string> hosts = script_hosts();
  if (hosts.size() > 1) hosts.pop_back();  // it may be another machine's
  for (const auto until = std::chrono::steady_clock::now() + patience;; std::this_thread::sleep_for(50ms)) {
    for (const std::string& host : hosts)
      if (connect_to(host, leads_to_->address.port).is_open()) return;
    if (std::chrono::steady_clock::now() >= until) return;
  }
}

os::descriptor tunnel::connect_to_script() {
  const script_address& address = leads_to_->address;
  const std::vector<std::string> hosts = script_hosts();
  for (const auto until = std::chrono::steady_clock::now() + listen_patience;
       std::chrono::steady_clock::now() < until; std::this_thread::sleep_for(50ms)) {
    if (is_stopping_ || is_sealed_) return {};
    if (leads_to_->is_open && is_listened_on_all_addresses(address.port))
      std::exchange(leads_to_->is_open, nullptr)();
    for (const std::string& host : hosts)
      if (os::descriptor socket = connect_to(host, address.port); socket.is_open()) return socket;
  }
  fail({errc::refused, "nothing accepts the copy at " + address.host + ", port " +
                           std::to_string(address.port) + ": " + leads_to_->advice});
  return {};
}

void tunnel::handle_text(std::string text) {
  if (std::uint32_t id = text_id; leads_to_ && text.starts_with(open_word)) {
    std::from_chars(text.data() + open_word.size(), text.data() + text.size(), id);
    if (id != text_id && find_or_connect(id) < 0) static_cast<void>(send(id, {}));
    return;
  }
  if (listener_ && is_dialogue(text)) listener_->expect_dialogues();
  const std::lock_guard hold(mutex_);
  text_ = std::move(text);
}

void tunnel::read_frames() {
  frame_head head{};
  std::vector<std::byte> bytes(frame_bytes_max);
  for (;;) {
    if (const auto got = read_all(through_, std::as_writable_bytes(std::span(head)), is_stopping_); !got)
      return fail(got.error());
    const std::uint32_t id = head[0], size = head[1];
    if (size > bytes.size()) return fail({errc::refused, "the other end sends what is no frame of a copy"});
    const std::span<std::byte> content(bytes.data(), size);
    if (const auto got = read_all(through_, content, is_stopping_); !got) return fail(got.error());
    if (id == text_id)
      handle_text({reinterpret_cast<const char*>(content.data()), content.size()});
    else
      pass_on(id, content);
  }
}

void tunnel::pass_on(std::uint32_t id, std::span<const std::byte> bytes) {
  const int socket = find_or_connect(id);
  if (socket < 0) {
    if (!bytes.empty()) static_cast<void>(send(id, {}));  // nobody listens: the other script sees its end
  } else if (!bytes.empty()) {
    if (write_all(socket, bytes)) bytes_.fetch_add(bytes.size(), std::memory_order_relaxed);
  } else {
    ::shutdown(socket, SHUT_WR);
    const std::lock_guard hold(mutex_);
    connections_[id].has_received_end = true;
  }
}

void tunnel::fail(const error& why) {
  const std::lock_guard hold(mutex_);
  if (!end_) end_ = why;
  for (auto& [id, one] : connections_) ::shutdown(one.socket.get(), SHUT_RDWR);  // the script notices
}

result<void> tunnel::tell(const std::string& text) {
  return send(text_id, std::as_bytes(std::span(text.data(), std::min(text.size(), frame_bytes_max))));
}

std::optional<std::string> tunnel::take_text() {
  const std::lock_guard hold(mutex_);
  return std::exchange(text_, std::nullopt);
}

std::optional<error> tunnel::ended() const {
  const std::lock_guard hold(mutex_);
  return end_;
}

void tunnel::drain(std::chrono::milliseconds patience) {
  const auto is_quiet = [this] {
    const std::lock_guard hold(mutex_);
    return end_ ||
           std::ranges::all_of(connections_, [](const auto& each) { return each.second.has_sent_end; });
  };
  for (const auto until = std::chrono::steady_clock::now() + patience;
       !is_quiet() && std::chrono::steady_clock::now() < until;)
    std::this_thread::sleep_for(5ms);
  if (!ended()) static_cast<void>(through_.finish(patience));
}

}  // namespace hauberk::wsrep
