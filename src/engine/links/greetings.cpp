#include "engine/links/greetings.hpp"

#include <ctime>
#include <utility>

#include "link/greeting.hpp"
#include "mesh/address.hpp"

namespace hauberk::engine {
namespace {

std::string host_in(const std::string& remote) {
  const auto parts = mesh::split_address(remote);
  return parts ? parts->host : remote;
}

/// gmcast.allowed, asked about a peer that has proved its names.
link::settings::opinion permission_of(const std::string& here, std::shared_ptr<const net::allow_list> list) {
  return [here, list = std::move(list)](const mesh::hello& hello, const std::string& remote,
                                        const tls::certificate* shown) -> std::string {
    std::vector<std::string> names{hello.name};
    if (shown != nullptr) names.insert(names.end(), shown->names.begin(), shown->names.end());
    if (list->allows(host_in(remote), names)) return {};
    return "gmcast.allowed of " + here + " has neither the address " + host_in(remote) +
           " nor a name of the member '" + link::printable(hello.name, 255) + "'";
  };
}

}  // namespace

// An address of port 0 means the port that the system chose.
std::string own_address(const settings& of, std::uint16_t port) {
  if (!of.address.ends_with(":0")) return of.address;
  return of.address.substr(0, of.address.size() - 1) + std::to_string(port);
}

link::face greetings::face_of(const protection& by) const {
  link::face made;
  made.mine.clock = std::time(nullptr);
  made.mine.protocol_min = replica::own_protocols.min;
  made.mine.protocol_max = replica::own_protocols.max;
  made.mine.group = settings_.group;
  made.mine.name = settings_.name;
  made.mine.process = settings_.meshing.self;
  made.mine.address = own_address(settings_, strand_.transport->port());
  made.mine.segment = settings_.replication.segment;
  made.mine.policy_digest = by.policy_digest;
  made.mine.policy_text = by.policy_text;
  made.mine.policy_number = guard_.number_of(by.policy_text);
  made.mine.permits_plaintext = !by.security;
  made.mine.is_member = submissions_.is_primary();
  roster_.introduce(made.mine);
  if (by.security) made.mine.anchors = guard_.anchors_to_tell();
  if (by.security)
    for (const tls::revocation_list& one : by.security->lists())
      if (one.may_be_told()) made.mine.lists.push_back(one.id);
  made.security = by.security;
  made.material = by.number;
  return made;
}

link::settings greetings::make() const {
  link::settings made;
  const auto has = guard_.both();
  static_cast<link::face&>(made) = face_of(*has.now);
  if (has.prepared != nullptr) made.prepared = face_of(*has.prepared);
  made.admit = settings_.admit;
  made.listed_hosts = roster_.listed_hosts();
  // While the group changes to TLS, only the prepared policy has a certificate.
  made.roster = [this, security = made.security || !made.prepared ? made.security : made.prepared->security](
                    const mesh::hello& hello, const std::string& remote, const tls::certificate* shown) {
    return roster_.refusal_of({hello, host_in(remote), shown, security ? &*security : nullptr});
  };
  const std::lock_guard hold(mutex_);
  made.handshake_timeout = entry_.handshake_timeout;
  if (entry_.door.allowed && !entry_.door.allowed->empty())
    made.allow = permission_of(settings_.name, entry_.door.allowed);
  return made;
}

entry_rules greetings::entry() const {
  const std::lock_guard hold(mutex_);
  return entry_;
}

void greetings::set_entry(entry_rules rules) {
  {
    const std::lock_guard hold(mutex_);
    entry_ = std::move(rules);
    strand_.transport->set_door(entry_.door);
  }
  strand_.transport->review();
}

}  // namespace hauberk::engine
