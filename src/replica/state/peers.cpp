#include "replica/state/peers.hpp"

namespace hauberk::replica {

peer& peer_table::add(const uuid& process, std::string name) {
  const auto [at, is_new] = all_.try_emplace(process);
  peer& p = at->second;
  p.name = std::move(name);
  if (!is_new) return p;
  p.process = process;
  p.process_serial = p.link_serial = ++serials_;
  p.slot = static_cast<std::uint32_t>(all_.size() - 1);
  if (!free_slots_.empty()) {
    p.slot = free_slots_.back();
    free_slots_.pop_back();
  }
  return p;
}

peer& peer_table::link_up(const uuid& process, std::string name, time_point now, std::uint8_t segment) {
  peer& p = add(process, std::move(name));
  p = peer(static_cast<known_process&&>(p));
  p.link_serial = ++serials_;
  p.segment = segment;
  p.is_up = true;
  p.last_frame_at = now;
  return p;
}

void peer_table::erase(const peer& p) {
  free_slots_.push_back(p.slot);
  all_.erase(all_.find(p.process));
}

}  // namespace hauberk::replica
