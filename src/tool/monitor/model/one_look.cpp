#include "tool/monitor/model/one_look.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

#include "tool/commands.hpp"
#include "tool/monitor/model/findings.hpp"
#include "tool/monitor/model/group_model.hpp"
#include "tool/monitor/model/poller.hpp"

namespace hauberk::tool::monitor {

snapshot look_once(const config::values& node, const asking& asked, answer first, std::size_t members,
                   std::size_t absent_peers) {
  constexpr std::chrono::seconds patience(10);  // each step of a request has a shorter limit
  const bool lacks_members = absent_peers != 0 || first.members.size() < std::max<std::size_t>(members, 1);
  group_model model({.group = node.group,
                     .is_mariadb = node.is_server,
                     .members = members != 0 || lacks_members ? members : first.members.size(),
                     .warn_days = usual_warn_days,
                     .absent_peers = absent_peers});
  poller all(asked.address, lacks_members ? node.peers : std::vector<std::string>());
  all.take_answer(asked.address, std::move(first));
  all.poll(asked.who, patience);
  snapshot made = model.update(all.contacts(), unix_milliseconds());
  made.findings = findings_of(made);
  return made;
}

}  // namespace hauberk::tool::monitor
