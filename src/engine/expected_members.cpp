#include "engine/expected_members.hpp"

#include <algorithm>
#include <vector>

#include "base/format.hpp"
#include "link/greeting.hpp"

namespace hauberk::engine {
namespace {

bool has_history(const replica::claim& of) {
  return !of.known.is_empty() || of.number_max != 0 || !of.recovered.history.is_nil() ||
         of.has_unplaced_state || of.file.knows_its_past();
}

}  // namespace

void expected_members::hear(const uuid& process, const replica::envelope& said) {
  const uuid& author = said.by.is_set() ? said.by.origin : process;
  const auto is_gone = [this](const uuid& one) { return !strand_.mesh->connection_of(one); };
  std::erase_if(new_, is_gone);
  std::erase_if(undecided_, is_gone);
  if (const auto* beat = std::get_if<replica::beat>(&said.what)) {
    if (!beat->history.is_nil()) with_history_ = name_of(author);
    if (!said.by.is_set() && !new_.contains(process)) undecided_.insert(process);
  } else if (const auto* claim = std::get_if<replica::claim>(&said.what)) {
    if (claim->is_open && has_history(*claim)) with_history_ = name_of(author);
    if (said.by.is_set()) return;
    (claim->is_open ? new_ : undecided_).insert(process);
    (claim->is_open ? undecided_ : new_).erase(process);
  }
}

std::string expected_members::name_of(const uuid& process) const {
  for (const std::string& name : strand_.mesh->names())
    if (const auto linked = strand_.mesh->find(name); linked && linked->process == process)
      return link::printable(name);
  return "another node";
}

std::string expected_members::missing() const {
  const std::vector<std::string>& expected = settings_.expected_members;
  std::vector<std::string> all;
  for (const std::string& name : expected) {
    const auto linked = strand_.mesh->find(name);
    if (name != settings_.name && !(linked && new_.contains(linked->process)))
      all.push_back(name + (linked ? " (linked, but it does not ask to join)" : " (no link)"));
  }
  for (const std::string& name : strand_.mesh->names()) {
    const auto linked = strand_.mesh->find(name);
    if (linked && undecided_.contains(linked->process) && std::ranges::find(expected, name) == expected.end())
      all.push_back(link::printable(name) + " (it has not said whether it has a history)");
  }
  return base::join(all, ", ");
}

}  // namespace hauberk::engine
