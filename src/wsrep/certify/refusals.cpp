#include "wsrep/certify/refusals.hpp"

#include <algorithm>
#include <utility>

namespace hauberk::wsrep {

// ---- to tell ----

void refusals_to_tell::start(const recovered_position& here) {
  const std::lock_guard hold(mutex_);
  known_ = page_.load().value_or(judgements());
  if (here.history.is_nil() || !known_.return_to(here)) return begin(here);
  page_.begin(known_);
  told_ = known_.after;
  forks_.assign(known_.older.begin(), known_.older.end());
}

void refusals_to_tell::begin(const recovered_position& at) {
  known_ = {};
  forks_.clear();
  known_.history = at.history;
  known_.after = known_.upto = told_ = at.position;
  if (!at.history.is_nil()) page_.begin(known_);
}

void refusals_to_tell::recall(const judgements& earlier) {
  const std::lock_guard hold(mutex_);
  if (earlier.after >= known_.after) return;
  if (known_.after > earlier.upto) known_.cut(earlier.upto);  // what lies between is judged again
  known_.refused.insert(known_.refused.begin(), earlier.refused.begin(),
                        std::ranges::upper_bound(earlier.refused, known_.after));
  known_.after = earlier.after;
  if (known_.upto - known_.after > told_max) known_.drop_upto(known_.upto - told_max);
  told_ = known_.after;
  page_.begin(known_);
}

void refusals_to_tell::forget(const recovered_position& here) {
  const std::lock_guard hold(mutex_);
  begin(here);
}

// A founder that was restored from a backup keeps the history's name, and uses its positions again.
void refusals_to_tell::follow(const view& now) {
  const std::lock_guard hold(mutex_);
  if (known_.history.is_nil()) return begin({now.history, now.start - 1});
  if (now.history != known_.history) {
    for (recovered_position& one : forks_) one.position = std::min(one.position, now.start - 1);
    forks_.push_back({known_.history, now.start - 1});
    known_.fork(now.history, now.start - 1);
  } else if (now.joined.size() == now.members.size()) {
    known_.cut(now.start - 1);
  } else {
    return;
  }
  told_ = std::min(told_, known_.upto);
  page_.begin(known_);
}

void refusals_to_tell::note(position_t at, bool is_refused) {
  const std::lock_guard hold(mutex_);
  if (at <= known_.upto) return;
  known_.note(at, is_refused);
  page_.note(at, is_refused);
  if (known_.upto - known_.after > told_max) known_.drop_upto(known_.upto - told_max);
}

std::optional<bool> refusals_to_tell::is_refused(position_t at) const {
  const std::lock_guard hold(mutex_);
  return known_.is_refused(at);
}

position_t refusals_to_tell::shares(const recovered_position& point) const {
  const std::lock_guard hold(mutex_);
  if (point.history == known_.history) return point.position;
  for (const recovered_position& fork : forks_)
    if (fork.history == point.history) return std::min(fork.position, point.position);
  return 0;
}

void refusals_to_tell::answer(std::uint64_t view, wire::Stand stand, position_t reaches) {
  const std::lock_guard hold(mutex_);
  asked_ = view;
  stand_ = stand;
  reaches_ = reaches;
  owes_answer_ = true;
}

void refusals_to_tell::tell(wire::Message& into) const {
  const std::lock_guard hold(mutex_);
  position_t before = owes_answer_ ? known_.after : std::max(known_.after, told_);
  if (owes_answer_) {
    into.set_answers(asked_);
    into.set_stand(stand_);
    into.set_reaches(reaches_);
  }
  if (before == known_.upto) return;
  into.set_told_after(before);
  into.set_told_upto(known_.upto);
  for (auto one = std::ranges::upper_bound(known_.refused, before); one != known_.refused.end(); ++one)
    into.add_refused(*one - std::exchange(before, *one));
}

void refusals_to_tell::told(const wire::Message& sent) {
  const std::lock_guard hold(mutex_);
  told_ = std::max(told_, sent.told_upto());
  if (sent.answers() == asked_ && sent.stand() == stand_) owes_answer_ = false;
}

// ---- heard ----

void refusals_heard::hear(const wire::Message& said) {
  position_t at = said.told_after(), after = at, upto = said.told_upto();
  if (upto <= after) return;
  for (const std::uint64_t distance : said.refused()) refused_.insert(at += distance);
  // Ranges that meet become one.
  auto next = known_.upper_bound(upto);
  while (next != known_.begin()) {
    const auto before = std::prev(next);
    if (before->second < after) break;
    after = std::min(after, before->first);
    upto = std::max(upto, before->second);
    next = known_.erase(before);
  }
  known_[after] = upto;
}

std::optional<bool> refusals_heard::is_refused(position_t at) const {
  const auto next = known_.lower_bound(at);
  if (next == known_.begin() || std::prev(next)->second < at) return std::nullopt;
  return refused_.contains(at);
}

}  // namespace hauberk::wsrep
