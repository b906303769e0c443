// A server's replication from a source outside the cluster, whose transactions count from 1, and what the
// server exports of that.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "simulator/nodes/provider/mariadb/storage.hpp"

namespace hauberk::simulator::nodes {

class source_link {
 public:
  /// `is_replica`: the others only keep the position.
  source_link(storage& store, bool is_replica) : store_(store), is_replica_(is_replica) {}

  /// The server's main thread, behind the opening of the tables.
  void load();
  /// A dump has replaced the tables of a running server.
  void take_copy() { published_ = store_.data.source_position; }
  /// On a client's thread: the next transaction of the relay log, if replication runs and is idle.
  void follow();

  [[nodiscard]] void* find_symbol(const std::string& name);
  /// Of the replica's thread. Null for another name.
  [[nodiscard]] void* find_variable(std::string_view name);
  [[nodiscard]] void* own_session() const;

 private:
  void start() { next_ = published_ + 1; }
  int query(std::string_view text);

  storage& store_;
  const bool is_replica_;
  std::uint64_t published_ = 0;  // as sessions see it
  std::uint64_t next_ = 0;       // in the relay log; 0: stopped
  fiber* working_ = nullptr;
  bool skips_start_ = false, has_row_ = false;
  int has_started_ = 0;
  void* loaded_ = nullptr;
  std::uint32_t domain_ = 9;
  unsigned long server_ = 99;
};

}  // namespace hauberk::simulator::nodes
