// What `hauberk status` prints for answers that a test has made up.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "tool/admin/status_table.hpp"
#include "tool/monitor/model/findings.hpp"
#include "tool/monitor/model/group_model.hpp"

namespace hauberk::tool {

inline constexpr std::int64_t time_of_answers = 1'800'000'000;

/// The first answer is that of the asked member.
inline status_table status_for(const std::vector<answer>& answers, std::size_t members = 0,
                               bool as_json = false) {
  std::vector<monitor::contact> contacts;
  contacts.reserve(answers.size());
  for (const answer& one : answers)
    contacts.push_back({.address = one.name + ":4567",
                        .name = one.name,
                        .last = std::make_shared<const monitor::reading>(monitor::reading{one, 0, {}}),
                        .problem = {}});
  monitor::snapshot group =
      monitor::group_model({.group = "g", .members = members}).update(contacts, 1000 * time_of_answers);
  group.findings = monitor::findings_of(group);
  return status_of(answers.front(), group, as_json);
}

}  // namespace hauberk::tool
