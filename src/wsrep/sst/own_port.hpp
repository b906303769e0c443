// A port on loopback that takes connections of one account of this machine, and no others.
//
// TCP carries no credentials: the owner of the other socket is looked up in the kernel's tables. These forget
// it when that socket is closed, and a program that only sends may have closed it before it is accepted. So
// the port can hold callers back: it lets nothing in until it has seen who waits, and the caller's system
// tries again after a second.
#pragma once

#include <sys/types.h>

#include <atomic>
#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "hauberk/result.hpp"
#include "wsrep/os/files.hpp"
#include "wsrep/sst/tcp_sockets.hpp"

namespace hauberk::wsrep {

class own_port {
 public:
  /// `refused` hears of the first caller that is turned away, as "user id 1000" or the like.
  own_port(uid_t account, std::function<void(const std::string&)> refused)
      : account_(account), refused_(std::move(refused)) {}

  /// Its number. It holds callers back.
  result<std::uint16_t> listen();
  /// Callers will wait for an answer before they close, so none is held back any more. From any thread.
  void expect_dialogues();

  /// The next connection of the account. Nothing after `stop`.
  std::optional<int> accept();
  /// From any thread.
  void stop();

 private:
  [[nodiscard]] bool admits(const tcp_endpoint& caller);
  void look_who_waits();
  void refuse(std::optional<uid_t> owner);

  const uid_t account_;
  std::function<void(const std::string&)> refused_;
  os::descriptor socket_;
  std::uint16_t port_ = 0;
  std::set<tcp_endpoint> waiting_, waited_;  // the account's, at the last look and at the one before
  std::atomic<bool> is_dialogue_{false}, is_stopping_{false};
};

}  // namespace hauberk::wsrep
