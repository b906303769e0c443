// One dial: from host:port to a connection or to the reason why there is none. All addresses of a name are
// tried in turn; the time left is shared among those not tried yet, so a dead one leaves some to the others.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "net/hub.hpp"
#include "net/parent_only.hpp"

namespace hauberk::net {

class dialling : public std::enable_shared_from_this<dialling> {
 public:
  dialling(hub& shared, asio::io_context& context, std::uint64_t token, std::string address,
           transport::adaption adapt);
  void start();

 private:
  void resolve();
  void on_resolved(const lookups::found& names);
  void try_next();
  void on_connected(boost::system::error_code problem);
  void on_timer();
  void close_socket();
  void note(const boost::system::error_code& problem);
  void pass_over(const std::string& reason);
  void succeed(const tcp::endpoint& remote);
  void fail(dial_failure why, const std::string& reason);

  hub& hub_;
  strand strand_;
  socket socket_;
  parent_only mark_;
  timer timer_;
  const std::uint64_t token_;
  const std::string address_;
  const transport::adaption adapt_;

  base::time_point deadline_{};
  std::vector<tcp::endpoint> endpoints_;  // empty while the name is being resolved
  std::size_t next_ = 0;
  bool is_late_ = false;  // the time of the address that is being tried is over
  bool is_done_ = false;
  bool saw_refusal_ = false, saw_late_ = false, saw_distant_trouble_ = false;
  std::string reasons_;  // "10.0.0.1: connection refused; …"
};

}  // namespace hauberk::net
