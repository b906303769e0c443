// The provider's part of `SHOW STATUS LIKE 'wsrep%'`, with the names and values that the tools of database
// people know. It waits for no disk, and for no call into the server.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "wsrep/node/node.hpp"

namespace hauberk::wsrep {

class status_list {
 public:
  explicit status_list(const node& of);

  /// For the server: an array that ends with one without a name, until it is taken back.
  static abi::stat* give(std::unique_ptr<status_list> one) noexcept;
  static void take_back(abi::stat* all) noexcept;

 private:
  void add_state(const node& of, const group* in, const metrics& measured);
  void add_traffic(const node& of);
  void add_queues(const node& of, const metrics& measured);
  void add_parallelism(const counters& counted);
  void add_group(const node& of, const group* in, const metrics& measured);
  void add(const char* name, std::string text);
  void add(const char* name, std::uint64_t value);
  void add(const char* name, double value);

  std::vector<std::unique_ptr<std::string>> texts_;
  std::vector<abi::stat> all_;
};

}  // namespace hauberk::wsrep
