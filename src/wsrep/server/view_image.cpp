#include "wsrep/server/view_image.hpp"

#include <cstring>

#include "proto/wsrep.pb.h"

namespace hauberk::wsrep {

std::string server_card::text() const {
  wire::Card made;
  made.set_server(std::string(reinterpret_cast<const char*>(server.bytes.data()), server.bytes.size()));
  made.set_name(name.substr(0, 64));
  made.set_incoming(incoming.substr(0, 255));
  made.set_protocol(protocol);
  made.set_started(started);
  if (founds_with) {
    made.set_gtid_domain(founds_with->domain);
    made.set_gtid_server(founds_with->server);
  }
  return made.SerializeAsString();
}

server_card server_card::of(const member& one) {
  server_card made;
  wire::Card said;
  if (said.ParseFromString(one.card) && said.server().size() == made.server.bytes.size()) {
    std::memcpy(made.server.bytes.data(), said.server().data(), made.server.bytes.size());
    made.name = said.name();
    made.incoming = said.incoming();
    made.protocol = said.protocol();
    made.started = said.started();
    if (said.has_gtid_domain()) made.founds_with = gtid_origin{said.gtid_domain(), said.gtid_server()};
  } else {
    made.server = parse_uuid(one.id).value_or(uuid{});
    made.name = one.name;
  }
  return made;
}

}  // namespace hauberk::wsrep
