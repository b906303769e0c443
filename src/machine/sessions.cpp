#include "machine/sessions.hpp"

#include <algorithm>
#include <iterator>

#include "machine/encoding.hpp"

namespace hauberk::machine {
namespace {

constexpr std::size_t result_overhead = 96;

}  // namespace

verdict sessions::apply(const envelope& head, std::string_view command, state_machine& state) {
  if (std::optional<verdict> known = judge(head)) return std::move(*known);
  verdict made{verdict::done, state.apply(command), true};
  finish(head, made.result);
  return made;
}

void sessions::replay(const envelope& head, std::optional<std::string_view> result) {
  if (!judge(head)) finish(head, result);
}

bool sessions::may_have_had_commands() const {
  return by_id_.size() == count_max ||
         std::ranges::any_of(by_id_, [](const auto& one) { return one.second->last != 0; });
}

std::optional<verdict> sessions::judge(const envelope& head) {
  if (head.number == 0) {
    open(head.session);
    return verdict();
  }
  session* const of = use(head.session);
  if (of == nullptr) return verdict{verdict::no_session};
  if (head.number <= of->last) {
    const auto found =
        std::ranges::lower_bound(of->results, head.number, {}, [](const auto& one) { return one.first; });
    const bool is_kept = found != of->results.end() && found->first == head.number;
    return is_kept ? verdict{verdict::done, found->second} : verdict{verdict::too_late};
  }
  if (of->last < head.follows) return verdict{verdict::too_early};
  return std::nullopt;
}

void sessions::finish(const envelope& head, std::optional<std::string_view> result) {
  session& of = recent_.back();
  of.last = head.number;
  while (!of.results.empty() && of.results.front().first < head.oldest) drop_oldest_result(of);
  if (result) keep(of, head.number, *result);
}

sessions::session& sessions::open(std::uint64_t id) {
  if (session* const known = use(id)) return *known;
  if (by_id_.size() == count_max) {
    std::list<session>& from = bare_.empty() ? recent_ : bare_;
    while (!from.front().results.empty()) drop_oldest_result(from.front());
    by_id_.erase(from.front().id);
    from.pop_front();
  }
  recent_.push_back({id});
  by_id_.emplace(id, std::prev(recent_.end()));
  return recent_.back();
}

sessions::session* sessions::use(std::uint64_t id) {
  const auto found = by_id_.find(id);
  if (found == by_id_.end()) return nullptr;
  recent_.splice(recent_.end(), found->second->is_bare ? bare_ : recent_, found->second);
  recent_.back().is_bare = false;
  return &recent_.back();
}

void sessions::keep(session& in, std::uint64_t number, std::string_view result) {
  if (result.size() > result_bytes_max || (!in.results.empty() && number <= in.results.back().first)) return;
  in.results.emplace_back(number, result);
  bytes_ += result.size() + result_overhead;
  while (bytes_ > bytes_max) {
    if (recent_.front().results.empty()) {
      recent_.front().is_bare = true;
      bare_.splice(bare_.end(), recent_, recent_.begin());
    } else {
      drop_oldest_result(recent_.front());
    }
  }
}

void sessions::drop_oldest_result(session& of) {
  bytes_ -= of.results.front().second.size() + result_overhead;
  of.results.pop_front();
}

std::string sessions::encode() const {
  std::string made;
  for (const auto* some : {&bare_, &recent_})
    for (const session& one : *some) {
      append_number(made, one.id);
      append_number(made, one.last);
      append_number(made, one.results.size());
      for (const auto& [number, result] : one.results) {
        append_number(made, number);
        append_text(made, result);
      }
    }
  return made;
}

std::string sessions::decode(std::string_view from) {
  std::string annex;
  *this = {};
  while (!from.empty()) {
    session& one = open(take_number(from));
    one.last = take_number(from);
    for (std::uint64_t left = take_number(from); left != 0; --left) {
      const std::uint64_t number = take_number(from);
      if (number == 0)
        annex = take_text(from);
      else
        keep(one, number, take_text(from));
    }
  }
  return annex;
}

}  // namespace hauberk::machine
