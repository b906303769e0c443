#include "tool/monitor/model/one_look.hpp"

#include <chrono>
#include <utility>

#include "tool/monitor/model/findings.hpp"
#include "tool/monitor/model/group_model.hpp"
#include "tool/monitor/model/poller.hpp"

namespace hauberk::tool::monitor {

snapshot look_once(const asking& asked, answer first, const std::vector<std::string>& peers,
                   const expectations& expected) {
  constexpr std::chrono::seconds patience(10);  // each step of a request has a shorter limit
  poller members(asked.address, peers);
  members.take_answer(asked.address, std::move(first));
  members.poll(asked.who, patience);
  return snapshot_of(members.contacts(), expected, unix_milliseconds());
}

snapshot snapshot_of(std::vector<contact> contacts, const expectations& expected, std::int64_t now_ms) {
  snapshot made = group_model(expected).update(std::move(contacts), now_ms);
  made.findings = findings_of(made);
  return made;
}

}  // namespace hauberk::tool::monitor
