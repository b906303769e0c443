// One server without a database: it loads a wsrep provider, whoever's, and does with it what a server does.
#pragma once

#include <sys/types.h>

#include <condition_variable>
#include <cstdint>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

#include "support/histogram.hpp"
#include "wsrep/server/abi.hpp"

namespace hauberk::bench {

namespace abi = wsrep::abi;

struct node_settings {
  std::string provider;  ///< file
  std::string name, folder, address, options;
  std::string cluster;  ///< gcomm://…
  bool founds = false;
  unsigned appliers = 4;
};

struct load {
  unsigned clients = 1;
  double seconds = 1;
  std::size_t bytes = 250;  ///< of data in a write set
  unsigned keys = 1;        ///< rows that it touches
};

struct measured {
  histogram latency;  ///< ns from the first key until the commit is over
  std::uint64_t failed = 0;
  double seconds = 0;
};

/// Free by now; a provider also takes the one after it.
unsigned free_port();

class node {
 public:
  /// Returns once it is synced. Throws `std::runtime_error`.
  explicit node(node_settings how);
  node(const node&) = delete;
  node& operator=(const node&) = delete;
  ~node();

  measured run(const load& what);

 private:
  void start_appliers(unsigned count);
  void give_copy(const std::string& joiner, const abi::gtid& at);
  void take_copy();
  /// Whether it was committed.
  bool commit(std::uint64_t id, const load& what, const std::string& data);

  const node_settings how_;
  abi::provider provider_{};
  std::vector<std::thread> appliers_, scripts_;
  std::mutex mutex_;
  std::condition_variable changed_;
  bool is_synced_ = false;
};

}  // namespace hauberk::bench
