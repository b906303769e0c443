#include "simulator/nodes/ledger.hpp"

#include <algorithm>

#include "simulator/nodes/system/process.hpp"

namespace hauberk::simulator::nodes {

transaction_id ledger::begin(statement kind) {
  all_.push_back({kind});
  return static_cast<transaction_id>(all_.size());
}

// The same transactions in the same order get the same number at all servers.
void ledger::commit(const std::string& server, tables& into, transaction_id id) {
  const transaction& one = (*this)[id];
  if (one.from_source != 0 && one.from_source != ++into.followed)
    fail("once", server + " applies transaction " + std::to_string(one.from_source) +
                     " of the source behind its " + std::to_string(into.followed - 1));
  for (std::size_t i = 0; i < one.rows.size(); ++i) {
    const transaction_id found = std::exchange(into.writers.at(one.rows[i]), id);
    if (!one.read.empty() && found != one.read[i])
      fail("certification", server + " applies transaction " + std::to_string(id) + " over " +
                                std::to_string(found) + ", and it had read " + std::to_string(one.read[i]));
  }
  if (one.may_be_passed && transactions_of(into)[id])
    fail("once", server + " runs transaction " + std::to_string(id) + " again");
  std::uint32_t& content = one.may_be_passed ? into.alters : into.content;
  const auto [known, is_new] =
      longer_.try_emplace({content, id}, static_cast<std::uint32_t>(contents_.size()));
  if (is_new) contents_.push_back({content, id});
  content = known->second;
}

void ledger::show(const std::string& server, const tables& has) {
  const auto [content, gtid] =
      shown_.try_emplace({has.at.history, has.at.position}, has.content, has.logged).first->second;
  const auto differs = [&](const std::string& own, const std::string& other) {
    fail("synced_is_equal", server + " is Synced at position " + std::to_string(has.at.position) + " with " +
                                own + ", and a server before it had " + other);
  };
  if (content != has.content) differs(newest_of(has.content), newest_of(content));
  if (gtid.origin != has.logged.origin || gtid.number != has.logged.number)
    differs("GTID " + has.logged.text(), gtid.text());
}

void ledger::acknowledge(transaction_id id, std::uint32_t content) {
  (*this)[id].is_acknowledged = true;
  std::uint32_t& newest = (*this)[id].may_be_passed ? acknowledged_alters_ : acknowledged_;
  newest = std::max(newest, content);
}

void ledger::read(const std::string& server, const tables& has, std::uint32_t due,
                  std::uint32_t due_alters) const {
  for (const auto& [own, told] : {std::pair(has.content, due), std::pair(has.alters, due_alters)}) {
    std::uint32_t content = own;
    while (content > told) content = contents_[content].before;
    if (content != told && !is_loss_excused_)
      fail("reads_are_fresh",
           server + " reads " + newest_of(own) + ", and clients were told of " + newest_of(told));
  }
}

std::string ledger::newest_of(std::uint32_t content) const {
  std::string text;
  for (int count = 0; content != 0 && count < 12; ++count, content = contents_[content].before)
    text.insert(0, " " + std::to_string(contents_[content].last));
  return "transactions" + text;
}

std::vector<bool> ledger::transactions_of(const tables& has) const {
  std::vector<bool> is_there(all_.size() + 1);
  for (const std::uint32_t newest : {has.content, has.alters}) {
    for (std::uint32_t at = newest; at != 0; at = contents_[at].before) {
      const transaction_id id = contents_[at].last;
      if (is_there[id]) fail("once", "transaction " + std::to_string(id) + " was applied twice");
      is_there[id] = true;
    }
  }
  return is_there;
}

bool ledger::lacks_acknowledged(const tables& last) const {
  const std::vector<bool> is_there = transactions_of(last);
  for (std::size_t i = 0; i < all_.size(); ++i)
    if (all_[i].is_acknowledged && !is_there[i + 1]) return true;
  return false;
}

std::size_t ledger::count(const tables& has) const {
  return static_cast<std::size_t>(std::ranges::count(transactions_of(has), true));
}

void ledger::agree(const std::string& member, transaction_id id, const tables& has) {
  const std::uint32_t first = results_.try_emplace(id, has.content).first->second;
  if (first != has.content)
    fail("synced_is_equal",
         member + " has " + newest_of(has.content) + ", and a member before it had " + newest_of(first));
}

void ledger::go_on_from(const tables& left) {
  const std::vector<bool> is_there = transactions_of(left);
  for (transaction_id id = 1; id <= all_.size(); ++id)
    if (!is_there[id]) (*this)[id].is_acknowledged = (*this)[id].was_seen = false;
  force(left);
  is_loss_told_ = is_loss_excused_ = false;
}

void ledger::close(const tables& last, bool loses_nothing) {
  const std::vector<bool> is_there = transactions_of(last);
  for (transaction_id id = 1; id <= all_.size(); ++id) {
    const transaction& one = (*this)[id];
    const std::string name = "transaction " + std::to_string(id);
    if (is_there[id] && one.is_refused) fail("refused_is_gone", name + " was refused, and is there");
    if (is_there[id] || !loses_nothing) continue;
    if (one.is_acknowledged) fail("acknowledged_stays", name + " was acknowledged, and is lost");
    if (one.was_seen) fail("newer_data_stay", name + " was committed at a server, and is lost");
  }
}

}  // namespace hauberk::simulator::nodes
