// Asks every member for its view of the group. It starts with the configured addresses, and learns the others
// from the answers. Each request has its own thread, so a frozen member does not delay the others.
#pragma once

#include <chrono>
#include <future>
#include <string>
#include <vector>

#include "tool/client/request.hpp"
#include "tool/monitor/model/snapshot.hpp"

namespace hauberk::tool::monitor {

class poller {
 public:
  /// `own_address` is that of the node whose options the monitor has, or empty.
  poller(const std::string& own_address, const std::vector<std::string>& peers);

  /// The caller has asked at this address, which is not asked again.
  void take_answer(const std::string& address, answer said);
  /// Sends the requests that are due, and waits for at most `patience`. A later call collects late answers.
  void poll(const visitor& identity, std::chrono::milliseconds patience);
  /// Ends the pauses after refused requests.
  void retry_all();
  [[nodiscard]] std::vector<contact> contacts() const;

 private:
  using clock = std::chrono::steady_clock;
  struct outcome {
    result<reading> answer;
    bool was_connected = false;  ///< then a failure causes a line in the member's log
  };
  struct target {
    contact known;
    bool is_configured = false;
    bool is_given = false;  ///< by `take_answer`
    std::future<outcome> pending{};
    clock::time_point asked_at{}, not_before{}, useful_at{};
    std::chrono::seconds pause{0};
    std::string reported_as{};  ///< what the other members last said about its process
  };

  static outcome request(visitor identity, const std::string& address);
  static void collect(target& asked);
  target* find_or_add(const std::string& address);
  [[nodiscard]] bool is_second_address(const target& candidate) const;
  void learn_addresses();

  std::vector<target> targets_;
};

}  // namespace hauberk::tool::monitor
