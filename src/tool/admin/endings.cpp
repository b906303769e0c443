#include "tool/admin/endings.hpp"

#include <algorithm>
#include <iterator>

namespace hauberk::tool {
namespace {

using verdict = verdicts::verdict;

constexpr std::size_t dropped_max = 1024;

ending ending_of(verdict is) {
  if (is == verdict::unknown) return ending::unknown;
  return is == verdict::passed ? ending::committed : ending::rolled_back;
}

}  // namespace

void endings::take_message(position_t at, const base::seat_id& sender, std::span<const std::byte> payload) {
  if (const auto said = server_message::of(payload)) judged_.take(at, sender, *said);
  settle(false);
}

void endings::take_view(position_t at, const replica::view& now) {
  verdicts::membership members;
  for (const replica::member& one : now.members) members.push_back(one.card);
  judged_.take(at, std::move(members), now.joined.empty() ? std::nullopt : std::optional(now.number));
  settle(false);
}

ending_counts endings::finish() {
  settle(true);
  while (!open_.empty()) end(open_.begin(), ending::unknown);
  return counts_;
}

ending endings::of(position_t at) const {
  return at - from_ < marks_.size() ? marks_[at - from_] : ending::committed;
}

void endings::settle(bool is_at_end) {
  while (const auto one = judged_.next(is_at_end)) std::visit([this](const auto& what) { take(what); }, *one);
}

void endings::take(const verdicts::write_set& one) {
  if ((one.flags & server_message::rolls_back) != 0) {
    if (const auto stream = open_.find(one.name); stream != open_.end()) end(stream, ending::rolled_back);
  } else if (server_message::is_whole(one.flags)) {
    mark(one.at, ending_of(one.is));
    count(ending_of(one.is));
  } else {
    take_part(one);
  }
}

// A part that was only too old is sent again, and its transaction goes on. After any other refusal its server
// rolls back. The first parts may lie before the file.
void endings::take_part(const verdicts::write_set& one) {
  if (!open_.contains(one.name) && std::ranges::find(dropped_, one.name) != dropped_.end())
    return mark(one.at, ending::rolled_back);
  const auto stream = open_.try_emplace(one.name).first;
  if (covers(one.at)) stream->second.push_back(one.at);
  mark(one.at, ending_of(one.is));
  const bool is_last = (one.flags & server_message::ends) != 0;
  const bool is_fatal = !one.may_be_resent || one.voided_by != 0;
  if (one.is == verdict::refused ? is_fatal : is_last) end(stream, ending_of(one.is));
}

// Servers drop the parts of one that is no member any more. Its card has its id.
void endings::take(const verdicts::membership& now) {
  for (auto stream = open_.begin(); stream != open_.end();) {
    const auto is_its = [&](const std::string& card) { return card.find(stream->first.first) != card.npos; };
    stream = std::ranges::any_of(now, is_its) ? std::next(stream) : end(stream, ending::rolled_back);
  }
}

endings::streams::iterator endings::end(streams::iterator stream, ending how) {
  for (const position_t at : stream->second)
    if (of(at) != ending::rolled_back) mark(at, how);
  count(how);
  if (how == ending::rolled_back) dropped_.push_back(stream->first);
  if (dropped_.size() > dropped_max) dropped_.pop_front();
  return open_.erase(stream);
}

void endings::mark(position_t at, ending how) {
  if (how == ending::committed || !covers(at)) return;
  marks_.resize(std::max<std::size_t>(marks_.size(), at - from_ + 1), ending::committed);
  marks_[at - from_] = how;
}

void endings::count(ending how) {
  if (how == ending::committed) ++counts_.committed;
  if (how == ending::rolled_back) ++counts_.rolled_back;
  if (how == ending::unknown) ++counts_.unknown;
}

}  // namespace hauberk::tool
