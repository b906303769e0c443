// One listening socket. No error ends it: where the system is out of descriptors or memory it pauses and
// looks again a moment later, since an unaccepted connection would otherwise wake it without end. A flood
// that the door turns away is taken in small sips.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "base/hourly.hpp"
#include "net/hub.hpp"
#include "net/parent_only.hpp"

namespace hauberk::net {

class listener : public std::enable_shared_from_this<listener> {
 public:
  listener(hub& shared, asio::io_context& context);

  /// Binds and listens; port 0 = any. The unspecified address of IPv6 takes IPv4, too.
  result<void> open(const tcp::endpoint& at, const std::string& written);
  void start();
  void stop();
  [[nodiscard]] std::uint16_t port() const { return at_.port(); }

 private:
  void wait();
  void accept();
  bool admit(int fd, parent_only& mark, const tcp::endpoint& remote);
  void listen_again();
  void pause(base::duration span);
  /// What is said again and again, of one kind.
  struct topic {
    base::time_point said_last{};
    unsigned unsaid = 0;
  };
  void say_rarely(topic& about, const std::string& line, const tcp::endpoint& of, tls::check failed);

  hub& hub_;
  asio::io_context& context_;
  strand strand_;
  asio::basic_socket_acceptor<tcp, strand> acceptor_;
  parent_only mark_;
  timer timer_;
  tcp::endpoint at_;
  bool is_stopped_ = false;
  topic trouble_, strangers_, crowd_;
  base::hourly uninvited_;  ///< who is not allowed does not know, and comes again and again
};

/// The endpoints that "host:port" means for listening; a name may mean several.
[[nodiscard]] result<std::vector<tcp::endpoint>> endpoints_of(asio::io_context& context,
                                                              const std::string& written);

}  // namespace hauberk::net
