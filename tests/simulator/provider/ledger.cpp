#include "simulator/provider/ledger.hpp"

#include "simulator/world.hpp"

namespace hauberk::simulator::provider {

transaction_id ledger::begin(transaction one) {
  all_.push_back(std::move(one));
  return static_cast<transaction_id>(all_.size());
}

// The same transactions in the same order get the same number at all servers.
void ledger::commit(const std::string& server, tables& into, transaction_id id) {
  const transaction& one = (*this)[id];
  for (std::size_t i = 0; i < one.rows.size(); ++i) {
    const transaction_id found = std::exchange(into.writers.at(one.rows[i]), id);
    if (!one.is_ddl && found != one.read[i])
      throw violation("certification", server + " applies transaction " + std::to_string(id) + " over " +
                                           std::to_string(found) + ", and it had read " +
                                           std::to_string(one.read[i]));
  }
  const auto [known, is_new] =
      longer_.try_emplace({into.content, id}, static_cast<std::uint32_t>(contents_.size()));
  if (is_new) contents_.push_back({into.content, id});
  into.content = known->second;
}

void ledger::show(const std::string& server, const tables& has, const recovered_position& at) {
  const std::uint32_t before = shown_.try_emplace({at.history, at.position}, has.content).first->second;
  if (before != has.content)
    throw violation("synced_is_equal", server + " is Synced at position " + std::to_string(at.position) +
                                           " with transactions" + newest_of(has.content) +
                                           ", and a server before it had" + newest_of(before));
}

std::string ledger::newest_of(std::uint32_t content) const {
  std::string text;
  for (int count = 0; content != 0 && count < 12; ++count, content = contents_[content].before)
    text.insert(0, " " + std::to_string(contents_[content].last));
  return text;
}

void ledger::close(const tables& last, bool is_durable) {
  std::vector<bool> is_there(all_.size() + 1);
  for (std::uint32_t at = last.content; at != 0; at = contents_[at].before) {
    const transaction_id id = contents_[at].last;
    if (is_there[id]) throw violation("once", "transaction " + std::to_string(id) + " was applied twice");
    is_there[id] = true;
  }
  for (transaction_id id = 1; id <= all_.size(); ++id) {
    const transaction& one = (*this)[id];
    const std::string name = "transaction " + std::to_string(id);
    if (is_there[id] && one.is_refused)
      throw violation("refused_is_gone", name + " was refused, and is there");
    if (is_there[id] || !is_durable) continue;
    if (one.is_acknowledged) throw violation("acknowledged_stays", name + " was acknowledged, and is lost");
    if (one.was_seen) throw violation("newer_data_stay", name + " was committed at a server, and is lost");
  }
}

}  // namespace hauberk::simulator::provider
