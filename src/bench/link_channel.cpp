// Our link over blocking sockets: payloads become data frames (wire::encode, compression included; when
// gathered, they are copied side by side first, as `group::broadcast` does), go through the outbox and the
// TLS pipe at one end, and through pipe, reader and decode at the other. Only sockets' readiness and the
// threads are not those of src/net.
#include "bench/link_channel.hpp"

#include <fcntl.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <ctime>
#include <future>
#include <stdexcept>
#include <system_error>
#include <utility>

#include "bench/payload.hpp"
#include "link/link.hpp"

namespace hauberk::bench {
namespace {

template <typename Answer>
Answer checked(Answer answer, const char* what) {
  if (answer < 0) throw std::system_error(errno, std::generic_category(), what);
  return answer;
}

class tcp_socket {
 public:
  explicit tcp_socket(int file = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0))
      : file_(checked(file, "no socket")) {}
  tcp_socket(tcp_socket&& other) noexcept : file_(std::exchange(other.file_, -1)) {}
  tcp_socket& operator=(tcp_socket&&) = delete;
  ~tcp_socket() {
    if (file_ >= 0) ::close(file_);
  }
  int operator*() const { return file_; }

 private:
  int file_;
};

/// Over 127.0.0.1, without Nagle's delay: the client's end, and the server's.
std::pair<tcp_socket, tcp_socket> connect_sockets() {
  constexpr const char* failure = "no connection over 127.0.0.1";
  const tcp_socket door;
  sockaddr_in where{};
  where.sin_family = AF_INET;
  where.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  auto* const address = reinterpret_cast<sockaddr*>(&where);
  socklen_t size = sizeof where;
  checked(::bind(*door, address, size), failure);
  checked(::listen(*door, 1), failure);
  checked(::getsockname(*door, address, &size), failure);
  tcp_socket client;
  checked(::connect(*client, address, size), failure);
  tcp_socket server(::accept4(*door, nullptr, nullptr, SOCK_CLOEXEC));
  const int yes = 1;
  for (const int one : {*client, *server})
    checked(::setsockopt(one, IPPROTO_TCP, TCP_NODELAY, &yes, sizeof yes), failure);
  return {std::move(client), std::move(server)};
}

base::time_point clock_now() { return base::time_point(std::chrono::steady_clock::now().time_since_epoch()); }

std::shared_ptr<const wire::encoded> frame_of(const shape& how, const base::buffer& messages,
                                              base::sequence_t first) {
  replica::data data;
  data.first = first;
  data.payloads.reserve(messages.size() / how.message_bytes);
  for (std::size_t at = 0; at < messages.size(); at += how.message_bytes)
    data.payloads.push_back(messages.slice(at, std::min(how.message_bytes, messages.size() - at)));
  return wire::encode(replica::envelope{1, std::move(data)}, how.compression);
}

// Queued before it is written, when gathering: what a busy node has waiting for each peer.
constexpr std::size_t queued_bytes_most = 256 * 1024;

link::settings settings_of(const cipher& what, const materials& from, bool is_client) {
  link::settings made;
  made.mine.protocol_min = made.mine.protocol_max = 1;
  made.mine.group = "bench";
  made.mine.name = is_client ? "client" : "server";
  made.mine.process.bytes.fill(is_client ? 1 : 2);
  made.mine.address = "127.0.0.1:1";
  if (!what.list.empty()) {
    tls::settings how;
    how.cert_file = from.files(is_client).cert;
    how.key_file = from.files(is_client).key;
    how.ca_file = from.ca_file();
    how.ciphers = what.list;
    auto loaded = tls::context::load(how, std::time(nullptr), {});
    if (!loaded) throw std::runtime_error(loaded.error().text);
    made.security = std::move(*loaded);
  }
  made.mine.permits_plaintext = !made.security;
  made.mine.policy_text = made.security ? made.security->policy_text() : "socket.ssl=no\n";
  made.mine.policy_digest = tls::sha256_hex(made.mine.policy_text);
  return made;
}

class end_point {
 public:
  end_point(const link::settings& how, tls::role as, tcp_socket over)
      : socket_(std::move(over)), link_(how, as, "127.0.0.1:1", clock_now()) {}

  link::link* operator->() { return &link_; }

  void write_all() {
    for (auto bytes = link_.output(); !bytes.empty(); bytes = link_.output())
      link_.handle_output_written(static_cast<std::size_t>(
          checked(::send(*socket_, bytes.data(), bytes.size(), MSG_NOSIGNAL), "cannot send")));
  }
  /// False at the end of the stream; an error would be one of the bench.
  bool read() {
    const auto space = link_.input_space();
    const ssize_t count = ::recv(*socket_, space.data(), space.size(), 0);
    if (count <= 0) return count < 0 && (errno == EAGAIN || errno == EINTR);
    link_.handle_input(clock_now(), static_cast<std::size_t>(count));
    return true;
  }
  void greet() {
    for (write_all(); !link_.is_up(); write_all())
      if (!read() || link_.is_down()) {
        end();  // or the other side waits for ever
        throw std::runtime_error("the link did not come up");
      }
  }
  void end() noexcept { ::shutdown(*socket_, SHUT_WR); }

 private:
  tcp_socket socket_;
  link::link link_;
};

class link_channel final : public channel {
 public:
  link_channel(const shape& how, const cipher& what, const materials& from,
               std::pair<tcp_socket, tcp_socket> ends)
      : how_(how),
        client_(settings_of(what, from, true), tls::role::client, std::move(ends.first)),
        server_(settings_of(what, from, false), tls::role::server, std::move(ends.second)) {
    auto accepted = std::async(std::launch::async, [this] { server_.greet(); });
    client_.greet();
    accepted.get();
    if (how.sample.empty()) how_.sample = base::buffer::copy(make_payload(how.write_bytes(), how.is_text));
  }

  void send(std::size_t writes) override {
    for (std::size_t i = 0; i < writes; ++i) {
      if (sampled_ + how_.write_bytes() > how_.sample.size()) sampled_ = 0;
      const base::buffer messages = how_.sample.slice(sampled_, how_.write_bytes());
      client_->send(frame_of(how_, count_ == 1 ? messages : base::buffer::copy(messages.bytes()), next_));
      sampled_ += messages.size();
      next_ += count_;
      if (how_.batch_bytes == 0 || client_->queued_bytes() >= queued_bytes_most) write();
    }
    write();
  }
  void end() noexcept override { client_.end(); }

  std::size_t receive() override {
    std::size_t bytes = 0;
    while (bytes == 0 && server_.read()) {
      while (const auto next = server_->next_event()) {
        const auto* message = std::get_if<wire::message>(&*next);
        if (message == nullptr) continue;
        const auto& what = std::get<replica::envelope>(*message).what;
        for (const auto& payload : std::get<replica::data>(what).payloads) bytes += payload.size();
      }
    }
    return bytes;
  }

 private:
  void write() {
    client_.write_all();
    while (client_->next_event()) continue;
  }

  shape how_;
  end_point client_, server_;
  std::size_t sampled_ = 0;
  const std::size_t count_ = how_.write_bytes() / how_.message_bytes;  // messages of a write
  base::sequence_t next_ = 1;
};

class link_greeter final : public greeter {
 public:
  link_greeter(const cipher& what, const materials& from)
      : client_(settings_of(what, from, true)), server_(settings_of(what, from, false)) {}
  void greet() override {
    auto pair = connect_sockets();
    for (const int one : {*pair.first, *pair.second}) checked(::fcntl(one, F_SETFL, O_NONBLOCK), "fcntl");
    end_point client(client_, tls::role::client, std::move(pair.first));
    end_point server(server_, tls::role::server, std::move(pair.second));
    while (!client->is_up() || !server->is_up()) {
      for (end_point* one : {&client, &server}) {
        one->write_all();
        if (!one->read() || (*one)->is_down()) throw std::runtime_error("the link did not come up");
      }
    }
  }

 private:
  const link::settings client_, server_;
};

}  // namespace

materials::materials()
    : authority_(folder_), client_(authority_.issue("client")), server_(authority_.issue("server")) {}

std::size_t frame_bytes(const shape& how) {
  std::size_t sum = 0;
  for (std::size_t at = 0; at < how.sample.size(); at += how.write_bytes())
    sum += frame_of(how, how.sample.slice(at, std::min(how.write_bytes(), how.sample.size() - at)), 1)->bytes;
  return sum;
}

std::unique_ptr<channel> make_link(const shape& how, const cipher& what, const materials& from) {
  return std::make_unique<link_channel>(how, what, from, connect_sockets());
}
std::unique_ptr<greeter> make_link_greeter(const cipher& what, const materials& from) {
  return std::make_unique<link_greeter>(what, from);
}

}  // namespace hauberk::bench
