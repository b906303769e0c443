// One plain TCP connection that waits, with a deadline for all of it: enough for a command that asks one peer
// one question.
#pragma once

#include <netdb.h>

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string>

#include "hauberk/result.hpp"
#include "tls/connection/pipe.hpp"

namespace hauberk::tool {

inline constexpr std::uint16_t usual_port = 4567;

using address_list = std::unique_ptr<addrinfo, decltype(&::freeaddrinfo)>;
/// For TCP. Errors: bad_address.
[[nodiscard]] result<address_list> resolve(const std::string& host, std::uint16_t port);

class caller {
 public:
  /// `address` is host:port. All addresses of the name are tried within `patience`. Errors: timed_out,
  /// refused, bad_address.
  static result<caller> dial(const std::string& address, std::chrono::milliseconds patience);
  /// Takes over a connected socket that does not block.
  static caller adopt(int socket, std::chrono::milliseconds patience) {
    return {socket, std::chrono::steady_clock::now() + patience};
  }
  caller(caller&& other) noexcept;
  caller(const caller&) = delete;
  caller& operator=(const caller&) = delete;
  ~caller();

  /// The time that the rest of the conversation may take, from now on.
  void set_patience(std::chrono::milliseconds patience);
  /// Errors: closed, timed_out.
  result<void> send(std::span<const std::byte> bytes);
  /// The same with all that waits in this pipe.
  result<void> send_output(tls::pipe& from);
  /// At least one byte. Errors: closed (0 bytes: the peer ended it), timed_out.
  result<std::size_t> receive(std::span<std::byte> into);
  /// See net::lost_packets.
  [[nodiscard]] std::string lost_packets() const;

 private:
  using time = std::chrono::steady_clock::time_point;
  caller(int file, time until) : file_(file), until_(until) {}
  [[nodiscard]] result<void> wait(short what) const;
  /// 0, or the reason as an errno.
  [[nodiscard]] int connect(const addrinfo& where) const;

  int file_;
  time until_;
};

}  // namespace hauberk::tool
