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
  made.set_has_arbitrators_last(true);
  made.set_compares_ddl(compares_ddl);
  made.set_passing(static_cast<wire::Card::Passing>(lets_commits_pass));
  made.set_encrypts_tables(encrypts_tables);
  made.set_votes_on_ddl(votes_on_ddl);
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
    made.encrypts_tables = said.encrypts_tables();
    if (said.has_gtid_domain()) made.founds_with = gtid_origin{said.gtid_domain(), said.gtid_server()};
  } else {
    made.server = parse_uuid(one.id).value_or(uuid{});
    made.name = one.name;
  }
  made.votes_on_ddl = said.votes_on_ddl();
  made.compares_ddl = one.arbitrator || said.compares_ddl();
  made.lets_commits_pass =
      wire::Card::Passing_IsValid(said.passing()) ? static_cast<passing>(said.passing()) : passing::never;
  if (one.arbitrator) made.lets_commits_pass = passing::always;
  return made;
}

std::uint32_t common_protocol(const std::vector<server_card>& members) {
  std::uint32_t lowest = 0;
  for (const server_card& member : members)
    if (member.protocol != 0 && (lowest == 0 || member.protocol < lowest)) lowest = member.protocol;
  return lowest;
}

std::vector<server_card> sorted_cards(const view& from) {
  std::vector<server_card> made, arbitrators;
  for (const member& one : from.members)
    (one.arbitrator ? arbitrators : made).push_back(server_card::of(one));
  std::ranges::sort(made, &server_card::is_before);
  std::ranges::sort(arbitrators, &server_card::is_before);
  made.insert(made.end(), arbitrators.begin(), arbitrators.end());
  return made;
}

}  // namespace hauberk::wsrep
