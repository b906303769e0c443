// What one part keeps about each peer. A value begins anew as a whole when its lifetime ends, so no part has
// to be told that a link was replaced or a peer forgotten.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "replica/state/peers.hpp"

namespace hauberk::replica {

/// `Serial` is the member of `peer` that changes when the lifetime ends.
template <typename Value, auto Serial>
class peer_data {
 public:
  /// The reference stays valid while other peers are added.
  Value& operator[](const peer& p) {
    if (!has(p)) [[unlikely]]
      begin(p);
    return *slots_[p.slot].value;
  }
  const Value& operator[](const peer& p) const { return has(p) ? *slots_[p.slot].value : *fresh_; }

 private:
  struct slot {
    std::uint64_t serial = 0;
    std::unique_ptr<Value> value;
  };

  [[nodiscard]] bool has(const peer& p) const {
    return p.slot < slots_.size() && slots_[p.slot].serial == p.*Serial;
  }
  void begin(const peer& p) {
    if (p.slot >= slots_.size()) slots_.resize(p.slot + 1);
    slots_[p.slot] = {p.*Serial, std::make_unique<Value>()};
  }

  std::vector<slot> slots_;
  std::unique_ptr<const Value> fresh_ = std::make_unique<Value>();
};

/// Lasts until the peer has a new link.
template <typename Value>
using per_link = peer_data<Value, &peer::link_serial>;
/// Lasts as long as the peer is known.
template <typename Value>
using per_process = peer_data<Value, &peer::process_serial>;

}  // namespace hauberk::replica
