// What `hauberk status` prints for answers that a test has made up.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "tool/admin/status_table.hpp"
#include "tool/monitor/model/one_look.hpp"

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
  const monitor::expectations expected{.group = "g", .members = members};
  return status_of(answers.front(), monitor::snapshot_of(contacts, expected, 1000 * time_of_answers),
                   as_json);
}

}  // namespace hauberk::tool
