#include "wsrep/certify/roll_call.hpp"

#include <algorithm>
#include <tuple>

#include "base/format.hpp"

namespace hauberk::wsrep {
namespace {

/// Names come and go where machines are replaced; those that were seen last are kept.
constexpr std::size_t servers_max = 1024;

}  // namespace

std::vector<std::string> servers_of(const view& now) {
  std::vector<std::string> names;
  for (const member& one : now.members)
    if (!one.arbitrator) names.push_back(one.name);
  return names;
}

void roll_call::expect(const std::vector<std::string>& servers, position_t next) {
  for (const std::string& name : servers) servers_[name] = {.named_at = next, .had_data = true};
  expects_ = true;
}

void roll_call::begin(const view& now, bool is_own) {
  is_in_view_ = is_own;
  if (!now.primary) return;
  if (!now.joined.empty()) asked_ = now.number;
  for (auto& [name, one] : servers_) one.is_member = false;
  for (const auto* gone : {&now.left, &now.lost, &now.evicted})
    for (const std::string& name : *gone)
      if (!arbitrators_.contains(name)) servers_[name].named_at = now.start;
  arbitrators_.clear();
  for (const member& one : now.members) {
    if (one.arbitrator) {
      arbitrators_.insert(one.name);
      if (!expects_ || !servers_[one.name].had_data) servers_.erase(one.name);
    } else {
      known_server& known = servers_[one.name];
      known.is_newcomer |= known.named_at == 0 && std::ranges::count(now.joined, one.name) != 0;
      known.named_at = now.start;
      known.is_member = known.had_data = true;
    }
  }
  for (const std::string& name : now.banned) servers_.erase(name);  // an operator has given it up
  while (servers_.size() > servers_max)
    servers_.erase(
        std::ranges::min_element(servers_, {}, [](const auto& one) { return one.second.named_at; }));
}

void roll_call::hear(position_t at, std::string_view sender, bool is_mine, const wire::Message& said) {
  if (is_mine) me_ = sender;
  const bool can_go_on = said.reaches() != 0;
  const position_t has = can_go_on ? std::max(said.seen(), said.reaches()) : not_voided(said.seen());
  if (const auto one = servers_.find(sender); one != servers_.end())
    one->second.said = {at, said.answers(), has, said.stand(), false, can_go_on};
}

void roll_call::hear_request(position_t at, const std::string& name, position_t has) {
  if (const auto one = servers_.find(name); one != servers_.end() && !one->second.is_member)
    one->second.said = {at, 0, not_voided(has), wire::BEHIND, true};
}

position_t roll_call::not_voided(position_t has) const {
  for (const auto& [at, from] : voided_)
    if (from <= has && has < at) return from - 1;
  return has;
}

bool roll_call::has_more(const answer& other, position_t next) {
  return other.stand == wire::SOUND || other.has >= next;
}

// By what both have answered, so that they agree.
bool roll_call::is_before_me(const std::string& name, const answer& other) const {
  const answer& mine = servers_.at(me_).said;
  return std::tie(other.has, other.can_go_on, me_) > std::tie(mine.has, mine.can_go_on, name);
}

// A server that was a member behind that position may have acknowledged what stands there.
std::string roll_call::away(position_t next, position_t lacked) const {
  std::vector<std::string> names;
  for (const auto& [name, one] : servers_) {
    const bool has_nothing =
        one.said.at >= next && one.said.stand != wire::UNTOLD && !has_more(one.said, lacked);
    if (!one.is_member && one.named_at >= next && !has_nothing) names.push_back(name);
  }
  return base::join(names, ", ");
}

way_out roll_call::decide(position_t next, bool is_apart) const {
  const auto is_silent = [&](const auto& one) {
    return one.second.is_member && one.second.said.view < asked_;
  };
  if (!is_in_view_ || !servers_.contains(me_) || std::ranges::any_of(servers_, is_silent)) return {};
  const answer& mine = servers_.at(me_).said;
  const position_t lacked = is_apart && mine.can_go_on ? std::max(next, mine.has + 1) : next;
  bool is_my_turn = true;
  for (const auto& [name, one] : servers_) {
    const answer& other = one.said;
    // No history leads that one here. Once all have left, the group is re-formed from its data.
    if (!one.is_member && other.is_request && other.at >= one.named_at && has_more(other, lacked))
      return {way_out::kind::copy, name};
    if (!one.is_member || name == me_) continue;
    if (is_apart && other.stand == wire::APART) {
      if (is_before_me(name, other)) return {way_out::kind::copy, name};
    } else if (has_more(other, lacked)) {
      return {way_out::kind::copy, name};
    } else if (is_apart || (other.stand == wire::BEHIND && is_before_me(name, other))) {
      is_my_turn = false;  // that one goes on, skips, or leaves for a copy
    }
  }
  const auto may_be_renamed = [](const auto& one) {
    return one.second.is_newcomer && one.second.said.has != 0;
  };
  if (std::string names = away(next, lacked); !names.empty() && !is_forced_)
    return {way_out::kind::wait_away, std::move(names), std::ranges::any_of(servers_, may_be_renamed)};
  return {is_my_turn ? way_out::kind::skip : way_out::kind::wait};
}

}  // namespace hauberk::wsrep
