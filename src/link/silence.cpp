#include "link/silence.hpp"

#include <chrono>

namespace hauberk::link {

bool is_like_galera(const silence& peer) {
  constexpr base::duration health_check_max = std::chrono::milliseconds(1500);  // Galera waits 3 s
  const bool has_spoken = peer.is_securing ? peer.has_heard : peer.has_read;
  return peer.is_accepted && !has_spoken && peer.suspicion.empty() && peer.lasted > health_check_max;
}

std::string words_for(const silence& peer) {
  if (!peer.suspicion.empty()) return ": " + std::string(peer.suspicion);
  if (peer.has_hello) return ", before its welcome came";
  std::string stage = peer.is_securing ? ", in the TLS handshake" : ", before its hello came";
  if (is_like_galera(peer)) return stage + ": it waited for this side to speak first (a port monitor?)";
  if (!peer.is_securing && peer.is_encrypted) return stage;
  const bool has_only_looked = peer.is_cut && peer.is_accepted && !peer.has_heard;
  return stage + (has_only_looked ? " (it said nothing: a port scan or a health check?)"
                                  : " (has it stopped, or is socket.ssl not the same there?)");
}

}  // namespace hauberk::link
