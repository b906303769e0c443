#include "wsrep/certify/sender_numbers.hpp"

namespace hauberk::wsrep {

void sender_numbers::learn(const view& now) {
  ids_.clear();
  for (const member& one : now.members)
    if (!one.id.empty()) ids_[one.name] = one.id;
}

void sender_numbers::describe(wire::Checkpoint& into) const {
  for (const auto& [name, id] : ids_) {
    wire::Checkpoint::Member& member = *into.add_members();
    member.set_name(name);
    member.set_id(id);
  }
}

void sender_numbers::resume(const wire::Checkpoint& from) {
  for (const wire::Checkpoint::Member& one : from.members()) ids_[one.name()] = one.id();
}

std::uint32_t sender_numbers::number_of(std::string_view sender, std::uint32_t lapses) {
  const std::string_view id = id_of(sender);
  auto at = senders_.find(id);
  if (at == senders_.end()) at = senders_.emplace(id, sender_number{}).first;
  if (at->second.number == 0 || at->second.lapses != lapses) at->second = {lapses, ++numbers_};
  return at->second.number;
}

std::string_view sender_numbers::id_of(std::string_view sender) const {
  const auto known = ids_.find(sender);
  return known == ids_.end() ? sender : known->second;
}

}  // namespace hauberk::wsrep
