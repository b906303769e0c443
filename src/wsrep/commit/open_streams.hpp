// This server's own streamed transactions that the sequence has begun, and not ended. Its messages name the
// oldest, so that a starting server can tell whether its tables have fragments, whatever its grastate.dat
// says.
#pragma once

#include <atomic>
#include <cstdint>
#include <map>

#include "hauberk/types.hpp"
#include "proto/wsrep.pb.h"

namespace hauberk::wsrep {

/// The reader of the sequence changes it. Any thread may call `tell`.
class open_streams {
 public:
  explicit open_streams(const uuid& server) : server_(server) {}

  void begin(std::uint64_t transaction, position_t at) {
    begun_.emplace(at, transaction);
    publish();
  }
  void end(std::uint64_t transaction) {
    std::erase_if(begun_, [&](const auto& one) { return one.second == transaction; });
    publish();
  }
  /// The others end all transactions of a server that has been out of the group.
  void end_all() {
    begun_.clear();
    publish();
  }

  void tell(wire::Message& into) const {
    into.set_open_since(oldest_);
    if (into.open_since() != 0) into.set_server(server_.bytes.data(), server_.bytes.size());
  }

 private:
  void publish() { oldest_ = begun_.empty() ? 0 : begun_.begin()->first; }

  const uuid& server_;
  std::map<position_t, std::uint64_t> begun_;
  std::atomic<position_t> oldest_{0};
};

}  // namespace hauberk::wsrep
