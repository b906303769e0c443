#include "engine/status/disputes.hpp"

#include <algorithm>
#include <optional>

namespace hauberk::engine {
namespace {

constexpr std::size_t told_max = 80;  // a liar chooses what it says

std::string told(const mesh::told_link& what) {
  std::string made = what.version.empty() ? "plaintext" : what.version + ' ' + what.cipher + ' ' + what.group;
  made += ", policy " + what.policy.substr(0, 16);
  if (made.size() > told_max) made.resize(told_max);
  for (char& each : made)
    if (each < ' ' || each > '~') each = '?';
  return made;
}

std::string lasted() { return std::to_string(disputes::patience / std::chrono::seconds(1)) + " s: "; }

std::string disputed_words(const replica::view& in, const link_cell& one) {
  const std::string &from = in.members[one.from].name, &to = in.members[one.to].name;
  return "the link between " + from + " and " + to + " is disputed for " + lasted() + from + " says " +
         told(*one.is) + "; " + to + " says " + told(*one.back) +
         "; one of them is mistaken or lies: compare `hauberk links` at both with their logs";
}

std::string missing_words(const replica::view& in, const link_cell& one, std::size_t middle) {
  const auto& [first, second] = std::minmax(in.members[one.from].name, in.members[one.to].name);
  return first + " and " + second + " have had no link with each other for " + lasted() +
         in.members[middle].name +
         " relays for them. Until they have a link no change of policy succeeds, and neither of the two can "
         "come back after a restart. Their logs say why: the network between them is cut, or one refuses the "
         "other (by gmcast.allowed, its program, its clock or its own revocation list). If it cannot be "
         "repaired, evict one of them";
}

bool is_linked(const link_cell& cell) { return cell.is != nullptr || cell.back != nullptr; }

/// Who has links with both ends of `gap`; nothing: they do not go on together.
std::optional<std::size_t> member_between(const link_cell& gap, const std::vector<link_cell>& cells,
                                          std::size_t size) {
  const auto are_linked = [&](std::size_t from, std::size_t to) {
    return is_linked(cells[from * (size - 1) + to - (to > from ? 1 : 0)]);
  };
  for (std::size_t i = 0; i < size; ++i)
    if (i != gap.from && i != gap.to && are_linked(gap.from, i) && are_linked(i, gap.to)) return i;
  return std::nullopt;
}

}  // namespace

std::vector<std::string> disputes::check(base::time_point now, const link_knowledge_ptr& known,
                                         const replica::view_ptr& members) {
  if (known == known_ && members == members_ && now < next_) return {};
  known_ = known;
  members_ = members;
  next_ = base::never;
  if (!known || !members) return {};
  std::vector<uuid> among;
  for (const replica::member& one : members->members) among.push_back(one.seat.process);
  const std::vector<link_cell> cells = cells_of(*known, among);
  std::map<pair_of_ends, dispute> still;
  std::vector<std::string> lines;
  for (const link_cell& one : cells) {
    if (one.from > one.to) continue;
    const bool is_disputed = one.how == agreement::disputed;
    const auto middle = is_linked(one) ? std::nullopt : member_between(one, cells, among.size());
    if (!is_disputed && !middle) continue;
    const pair_of_ends key = std::minmax(among[one.from], among[one.to]);
    const auto before = open_.find(key);
    const bool goes_on = before != open_.end() && before->second.how == one.how;
    dispute& is = still[key] = goes_on ? before->second : dispute{now, one.how};
    if (!is.is_told && now - is.since >= patience) {
      is.is_told = true;
      lines.push_back(is_disputed ? disputed_words(*members, one) : missing_words(*members, one, *middle));
    }
    if (!is.is_told) next_ = std::min(next_, is.since + patience);
  }
  open_ = std::move(still);
  return lines;
}

}  // namespace hauberk::engine
