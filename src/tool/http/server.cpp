#include "tool/http/server.hpp"

#include <netdb.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <thread>
#include <utility>

#include "base/options.hpp"
#include "mesh/address.hpp"
#include "tls/connection/pipe.hpp"
#include "tool/client/caller.hpp"
#include "tool/log.hpp"

namespace hauberk::tool::http {
namespace {

using namespace std::chrono_literals;

constexpr unsigned connections_max = 64, connections_per_address_max = 16;
constexpr std::size_t head_bytes_max = 16 * 1024;
constexpr std::size_t received_bytes_max = 256 * 1024;  // with the TLS handshake, and all that is discarded
constexpr auto request_patience = 5s, response_patience = 10s, linger_patience = 1s;
constexpr std::string_view head_too_large =
    "HTTP/1.1 431 Request Header Fields Too Large\r\nConnection: close\r\nContent-Length: 0\r\n\r\n";

mesh::host_port numeric_address(const void* address, socklen_t size) {
  std::array<char, NI_MAXHOST> host{};
  std::array<char, NI_MAXSERV> port{};
  if (::getnameinfo(static_cast<const sockaddr*>(address), size, host.data(), host.size(), port.data(),
                    port.size(), NI_NUMERICHOST | NI_NUMERICSERV) != 0)
    return {};
  return {host.data(), static_cast<std::uint16_t>(std::stoul(port.data()))};
}

/// The TLS module explains a failure between two nodes, and advises their options.
std::string for_web_client(std::string reason) {
  constexpr auto known = std::to_array<std::pair<std::string_view, const char*>>({
      {"presented no certificate",
       "it has no client certificate: give it one that the CA in --tls-ca has signed"},
      {"refused our certificate", "it does not accept the certificate in --tls-cert: does it trust that CA?"},
      {"expected TLS but", "it does not speak TLS: use https://"},
      {"no TLS version in common", "it does not speak TLS 1.3"},
  });
  for (const auto& [sign, words] : known)
    if (reason.find(sign) != std::string::npos) return words;
  for (const std::string file : {"ca", "crl"}) {
    const std::string option = "socket.ssl_" + file + " here";
    if (const auto at = reason.find(option); at != std::string::npos)
      reason.replace(at, option.size(), "--tls-" + file);
  }
  const std::size_t option = reason.find("socket.ssl");
  if (option == std::string::npos) return reason;
  const std::size_t advice = reason.rfind(". ", option);  // in a sentence of its own, or else in a clause
  reason.resize(std::min(option, advice != std::string::npos ? advice : reason.find_last_of(":;", option)));
  return reason;
}

/// One request and its response on an accepted socket, which it closes.
class exchange {
 public:
  exchange(int socket, const std::optional<tls::context>& security)
      : socket_(socket), line_(caller::adopt(socket, request_patience)) {
    if (security) pipe_.emplace(*security, tls::role::server);
  }

  /// An error is the reason why TLS has refused the client.
  result<void> run(const responder& answers) {
    result<void> outcome;
    if (read_head(outcome)) {
      const std::size_t end = head_.find("\r\n\r\n");
      const std::string response =
          end < head_bytes_max ? answers(head_.substr(0, end + 4)) : std::string(head_too_large);
      line_.set_patience(response_patience);
      write(std::as_bytes(std::span(response)));
    }
    // Closing with unread input would reset the connection, and the client could lose the response.
    ::shutdown(socket_, SHUT_WR);
    line_.set_patience(linger_patience);
    while (receive(buffer_) != 0) continue;
    return outcome;
  }

 private:
  /// 0 at the end of the input, of the time or of the allowed bytes.
  std::size_t receive(std::span<std::byte> into) {
    if (received_ >= received_bytes_max) return 0;
    const auto count = line_.receive(into);
    received_ += count ? *count : 0;
    return count ? *count : 0;
  }

  /// Puts some plaintext into `buffer_`; 0 = there will be none.
  std::size_t read_some(result<void>& refusal) {
    if (!pipe_) return receive(buffer_);
    for (;;) {
      const auto is_ready = pipe_->handshake();
      if (!is_ready) refusal = is_ready.error();
      if (!line_.send_output(*pipe_) || !is_ready) return 0;
      if (*is_ready) {
        const auto count = pipe_->read(buffer_);
        if (!count || *count != 0) return count ? *count : 0;
      }
      const std::size_t count = receive(pipe_->input_space());
      if (count == 0) return 0;
      pipe_->input_filled(count);
    }
  }

  /// True when the head is complete, or too large.
  bool read_head(result<void>& refusal) {
    while (head_.size() <= head_bytes_max && head_.find("\r\n\r\n") == std::string::npos) {
      const std::size_t count = read_some(refusal);
      if (count == 0) return false;
      head_.append(reinterpret_cast<const char*>(buffer_.data()), count);
    }
    return true;
  }

  void write(std::span<const std::byte> bytes) {
    if (!pipe_) return void(line_.send(bytes));
    if (!pipe_->write(bytes)) return;
    pipe_->shut_down();
    (void)line_.send_output(*pipe_);
  }

  const int socket_;
  caller line_;
  std::optional<tls::pipe> pipe_;
  std::array<std::byte, 4096> buffer_{};
  std::string head_;
  std::size_t received_ = 0;
};

}  // namespace

// After `shutdown`, each `accept` fails with EINVAL.
server::~server() {
  if (socket_ < 0) return;
  ::shutdown(socket_, SHUT_RDWR);
  for (std::thread& thread : threads_) thread.join();
  ::close(socket_);
}

result<void> server::listen(const std::string& flag, const std::string& address, access clients) {
  clients_ = clients;
  const auto where = base::options::parse_address(address);
  if (!where || !where->scheme.empty() || !where->port || where->host.empty())
    return error(errc::bad_option, flag + ": '" + address + "' is no address: expected host:port");
  const auto resolved = resolve(where->host, *where->port);
  if (!resolved) return error(errc::bad_address, flag + ": " + resolved.error().text);
  const addrinfo* const found = resolved->get();
  if (clients == access::this_machine &&
      !mesh::is_loopback(numeric_address(found->ai_addr, found->ai_addrlen).host))
    return error(errc::bad_option,
                 flag + ": other machines can reach " + address +
                     ", so the monitor needs TLS and client certificates there: add --tls-cert, "
                     "--tls-key and --tls-ca, or listen at 127.0.0.1 and use an SSH tunnel");

  const int yes = 1;
  sockaddr_storage bound{};
  socklen_t size = sizeof bound;
  socket_ = ::socket(found->ai_family, SOCK_STREAM | SOCK_CLOEXEC, 0);
  if (socket_ < 0 || ::setsockopt(socket_, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes) != 0 ||
      ::bind(socket_, found->ai_addr, found->ai_addrlen) != 0 || ::listen(socket_, connections_max) != 0 ||
      ::getsockname(socket_, reinterpret_cast<sockaddr*>(&bound), &size) != 0)
    return error(errc::bad_address, flag + ": cannot listen at " + address + ": " + std::strerror(errno));
  local_ = numeric_address(&bound, size);
  if (has_tls()) local_.host = where->host;
  return {};
}

std::string server::url() const {
  std::string host = local_.host;
  if (const auto security = security_(); security && mesh::is_wildcard(host)) {
    const std::vector<std::string>& names = security->own().names;
    host = names.empty() ? "localhost" : names.front();
  }
  return (has_tls() ? "https://" : "http://") + base::options::join_address(host, local_.port) + "/";
}

void server::serve(const site& documents, tls_source security) {
  responder_ = responder_for(documents, clients_ == access::this_machine);
  security_ = std::move(security);
  for (unsigned i = 0; i < connections_max; ++i) threads_.emplace_back([this] { work(); });
}

// Each thread serves one connection at a time. Further connections wait in the kernel's queue.
void server::work() {
  for (;;) {
    sockaddr_storage peer{};
    socklen_t size = sizeof peer;
    const int accepted =
        ::accept4(socket_, reinterpret_cast<sockaddr*>(&peer), &size, SOCK_CLOEXEC | SOCK_NONBLOCK);
    if (accepted < 0 && errno == EINVAL) return;
    if (accepted < 0) {
      std::this_thread::sleep_for(100ms);  // the process may be out of file descriptors
      continue;
    }
    const std::string client = numeric_address(&peer, size).host;
    if (!admit(client)) {
      ::close(accepted);
      continue;
    }
    try {
      if (const auto served = exchange(accepted, security_()).run(responder_); !served)
        log_refusal(client, for_web_client(served.error().text));
    } catch (const std::exception& problem) {
      log_refusal(client, problem.what());
    }
    release(client);
  }
}

// The address does not tell clients on this machine apart.
bool server::admit(const std::string& client) {
  const std::lock_guard lock(mutex_);
  unsigned& count = connections_[client];
  if (clients_ != access::this_machine && count >= connections_per_address_max) return false;
  ++count;
  return true;
}

void server::release(const std::string& client) {
  const std::lock_guard lock(mutex_);
  if (--connections_[client] == 0) connections_.erase(client);
}

void server::log_refusal(const std::string& client, const std::string& reason) {
  {
    const std::lock_guard lock(mutex_);
    const auto now = std::chrono::steady_clock::now();
    if (now < next_refusal_line_) return;
    next_refusal_line_ = now + 10s;
  }
  logger("info")(log_level::warning, "refused a web client at " + client + ": " + reason);
}

}  // namespace hauberk::tool::http
