#include "wsrep/apply/votes.hpp"

#include <algorithm>
#include <set>
#include <string>
#include <utility>

namespace hauberk::wsrep {
namespace {

constexpr std::size_t remembered_max = 1024;

template <typename Map>
void forget_oldest(Map& of) {
  while (of.size() > remembered_max) of.erase(of.begin());
}

}  // namespace

bool votes::poll::is_against(const ballot& one) const {
  if (one.has_failed() != (end == tally::failed)) return true;
  return !majority.empty() &&
         std::ranges::none_of(majority, [&](const ballot& each) { return one.is_like(each); });
}

votes::tally votes::ask(position_t at, const ballot& own) {
  with_.waits(true);
  {
    const std::lock_guard hold(mutex_);
    own_[at] = owed_[at] = own;
    is_quiet_ = false;
    forget_oldest(own_);
    ++waiting_;
  }
  pay(0);
  std::unique_lock hold(mutex_);
  poll& one = polls_[at];
  decided_.wait(hold, [&] { return one.end || is_stopping_; });
  const bool is_last = --waiting_ == 0;
  tally end = one.end.value_or(tally::unknown);
  if (end == tally::failed && one.is_against(own)) end = tally::failed_otherwise;
  hold.unlock();
  if (is_last) with_.waits(false);
  return end;
}

bool votes::is_waited_for() const {
  const std::lock_guard hold(mutex_);
  return waiting_ != 0;
}

void votes::start(position_t upto) {
  const std::lock_guard hold(mutex_);
  started_at_ = upto;
  is_member_ = is_stopping_ = false;
  polls_.clear();
  voters_.clear();
  seen_.clear();
  own_.clear();
  owed_.clear();
  sent_.clear();
}

void votes::begin(const view& now, bool is_own) {
  const std::lock_guard hold(mutex_);
  is_member_ = is_member_ || is_own;
  std::map<std::string, position_t, std::less<>> voters;
  for (const member& one : now.members) {
    if (one.arbitrator) continue;
    const auto known = voters_.find(one.name);
    const bool is_new = std::ranges::find(now.joined, one.name) != now.joined.end();
    voters[one.name] = is_new ? now.start : known == voters_.end() ? 0 : known->second;
  }
  voters_ = std::move(voters);
  std::erase_if(seen_, [&](const auto& each) {
    const auto since = voters_.find(each.first);
    return since == voters_.end() || since->second == now.start;
  });
  for (auto& [at, one] : polls_) decide(at, one);
}

void votes::hear_answer(std::string_view voter, position_t seen) {
  const std::lock_guard hold(mutex_);
  if (!voters_.contains(voter)) return;
  seen_[std::string(voter)] = seen;
  for (auto& [at, one] : polls_)
    if (!one.ballots.empty()) decide(at, one);
}

void votes::count(std::string_view voter, position_t at, const ballot& cast, position_t applied,
                  bool is_by_code) {
  {
    const std::lock_guard hold(mutex_);
    if (at <= started_at_) return;
    poll& one = polls_[at];
    is_quiet_ = false;
    one.is_by_code = one.is_by_code && is_by_code;
    if (one.ballots.empty()) owed_.emplace(at, ballot());  // an error of its own was told before
    const bool is_news = one.ballots.emplace(voter, cast).second;
    if (const auto since = voters_.find(voter); is_news && (since == voters_.end() || since->second < at)) {
      ++one.first_ballots;
      if (cast.has_failed()) ++one.first_errors;
    }
    if (!one.end)
      decide(at, one);
    else if (is_news && one.is_by_voters && one.is_against(cast))
      unlike_.emplace(std::pair(at, std::string(voter)), cast.code);
    if (polls_.size() > remembered_max && waiting_ == 0) forget_oldest(polls_);
  }
  pay(applied);
}

// Servers that fail with different errors have different data, so they outvote nobody together: the largest
// number with one error stands against those that could apply it, and these win a tie. Among failures only a
// majority proves anything.
void votes::decide(position_t at, poll& one) {
  if (one.end) return;
  std::size_t voters = 0, succeeded = 0;
  std::vector<ballot> failures;
  for (const auto& [name, since] : voters_) {
    if (since >= at) continue;
    ++voters;
    const auto cast = one.ballots.find(name);
    if (cast == one.ballots.end()) continue;
    if (cast->second.has_failed())
      failures.push_back(one.is_by_code ? cast->second : ballot{ballot::unnamed});
    else
      ++succeeded;
  }
  if (voters == 0) return decide_without_voters(at, one);
  std::vector<ballot> alike = most_alike(failures);
  const bool is_majority = 2 * alike.size() > voters;
  // Only what an older version decides, too, is decided before all have voted.
  if (succeeded + failures.size() < voters && !is_majority && 2 * succeeded < voters) return;
  one.end = alike.size() > succeeded ? tally::failed : tally::succeeded;
  one.is_by_voters = true;
  if (is_majority) one.majority = std::move(alike);
  for (const auto& [name, cast] : one.ballots)
    if (one.is_against(cast)) unlike_.emplace(std::pair(at, name), cast.code);
  decided_.notify_all();
}

// All who were members at that position are gone. The ballots that they have left can excuse a failure, but
// they prove nobody's data wrong. If they have left none, perhaps no server had come so far before all
// crashed. Then it is excused if it fails at all members, none of which has it in its tables already.
void votes::decide_without_voters(position_t at, poll& one) {
  bool has_failed = one.first_ballots != 0 && one.first_errors == one.first_ballots;
  if (one.first_ballots == 0) {
    std::size_t failures = 0, successes = 0;
    for (const auto& [name, since] : voters_) {
      const auto cast = one.ballots.find(name);
      const auto seen = seen_.find(name);
      if (cast != one.ballots.end())
        ++(cast->second.has_failed() ? failures : successes);
      else if (seen != seen_.end() && seen->second >= at)
        ++successes;
    }
    has_failed = failures != 0 && failures == voters_.size();
    if (!has_failed && (successes == 0 || !is_member_)) return;
  } else if (!is_member_) {
    return;
  }
  one.end = has_failed ? tally::failed : tally::unknown;
  decided_.notify_all();
}

void votes::pay(position_t applied) {
  if (is_quiet_) return;
  std::map<position_t, ballot> ready;
  std::set<position_t> lost;
  decltype(unlike_) unlike;
  {
    const std::lock_guard hold(mutex_);
    unlike.swap(unlike_);
    is_quiet_ = owed_.empty() && std::ranges::all_of(polls_, [&](const auto& each) {
                  const std::optional<tally>& end = each.second.end;
                  return end && (end != tally::failed || each.first <= applied);
                });
    for (const auto& [at, own] : owed_)
      if (own.has_failed() || at <= applied) ready.emplace(at, own);
    for (const auto& [at, one] : polls_)
      if (at <= applied && one.end == tally::failed && one.is_by_voters && !own_.contains(at))
        lost.insert(at);
  }
  for (const auto& [at, own] : ready) {
    if (!own.has_failed() && has_failed_at(at)) {
      const std::lock_guard hold(mutex_);
      if (const auto owed = owed_.find(at); owed != owed_.end() && !owed->second.has_failed())
        owed_.erase(owed);
      continue;
    }
    {
      const std::lock_guard hold(mutex_);
      if (owed_.erase(at) == 0) continue;  // another thread sends it
      sent_[at] = own;
      forget_oldest(sent_);
    }
    if (with_.send(at, own)) continue;
    const std::lock_guard hold(mutex_);
    owed_.emplace(at, own);
    is_quiet_ = false;
  }
  for (const position_t at : lost) with_.lost(at);
  for (const auto& [whose, code] : unlike) with_.differs(whose.second, whose.first, code);
}

void votes::note_counted(position_t at) {
  const std::lock_guard hold(mutex_);
  sent_.erase(at);
}

void votes::lose_sent() {
  const std::lock_guard hold(mutex_);
  if (!sent_.empty()) is_quiet_ = false;
  owed_.merge(sent_);
  sent_.clear();
}

bool votes::has_failed_at(position_t at) const {
  const std::lock_guard hold(mutex_);
  return own_.contains(at);
}

void votes::stop() {
  const std::lock_guard hold(mutex_);
  is_stopping_ = true;
  decided_.notify_all();
}

}  // namespace hauberk::wsrep
