#include "startup/expected_members.hpp"

#include <algorithm>
#include <vector>

#include "base/format.hpp"

namespace hauberk::startup {
namespace {

bool has_history(const replica::claim& of) {
  return !of.known.is_empty() || of.number_max != 0 || !of.recovered.history.is_nil() ||
         of.has_unplaced_state || of.file.knows_its_past();
}

}  // namespace

void expected_members::hear(const uuid& process, const replica::envelope& said, const linked_peers& links) {
  const auto find = [&](const uuid& one) {
    return std::ranges::find(links, one, &linked_peers::value_type::second);
  };
  const auto is_gone = [&](const uuid& one) { return find(one) == links.end(); };
  std::erase_if(new_, is_gone);
  std::erase_if(undecided_, is_gone);
  const bool is_relayed = said.by.is_set();
  const auto author = find(is_relayed ? said.by.origin : process);
  const std::string name = author == links.end() ? "another node" : author->first;
  if (const auto* beat = std::get_if<replica::beat>(&said.what)) {
    if (!beat->history.is_nil()) with_history_ = name;
    if (!is_relayed && !new_.contains(process)) undecided_.insert(process);
  } else if (const auto* claim = std::get_if<replica::claim>(&said.what)) {
    if (claim->is_open && has_history(*claim)) with_history_ = name;
    if (is_relayed) return;
    (claim->is_open ? new_ : undecided_).insert(process);
    (claim->is_open ? undecided_ : new_).erase(process);
  }
}

std::string expected_members::missing(const facts& of, const linked_peers& links) const {
  std::vector<std::string> all;
  for (const std::string& name : of.expected) {
    const auto linked = links.find(name);
    const bool is_linked = linked != links.end();
    const bool is_ready = name == of.name || (is_linked && new_.contains(linked->second));
    if (!is_ready)
      all.push_back(name + (is_linked ? " (linked, but it has not asked to join yet)" : " (no link)"));
  }
  for (const auto& [name, process] : links)
    if (undecided_.contains(process) && std::ranges::find(of.expected, name) == of.expected.end())
      all.push_back(name + " (it has not said whether it has a history)");
  return base::join(all, ", ");
}

}  // namespace hauberk::startup
