#include "wsrep/votes.hpp"

#include <algorithm>
#include <charconv>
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

std::uint32_t error_code_of(std::string_view words) {
  constexpr std::string_view before = "Error_code: ";
  const std::size_t at = words.rfind(before);
  std::uint32_t code = 0;
  if (at != words.npos) {
    const std::string_view number = words.substr(at + before.size());
    std::from_chars(number.data(), number.data() + number.size(), code);
  }
  return code == 0 ? 1 : code;
}

votes::tally votes::ask(position_t at, std::uint32_t code) {
  with_.waits(true);
  {
    const std::lock_guard hold(mutex_);
    own_[at] = owed_[at] = code;
    is_quiet_ = false;
    forget_oldest(own_);
    ++waiting_;
  }
  pay(0);
  std::unique_lock hold(mutex_);
  poll& one = polls_[at];
  decided_.wait(hold, [&] { return one.end || is_stopping_; });
  const bool is_last = --waiting_ == 0;
  const tally end = one.end.value_or(tally::unknown);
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
  for (auto& [at, one] : polls_) decide(at, one);
}

void votes::count(std::string_view voter, position_t at, std::uint32_t code, position_t applied) {
  {
    const std::lock_guard hold(mutex_);
    if (at <= started_at_) return;
    poll& one = polls_[at];
    is_quiet_ = false;
    if (one.ballots.empty()) owed_.emplace(at, 0);  // an error of its own was told before
    const bool is_news = one.ballots.emplace(voter, code).second;
    if (const auto since = voters_.find(voter); is_news && (since == voters_.end() || since->second < at)) {
      ++one.first_ballots;
      if (code != 0) ++one.first_errors;
    }
    if (!one.end)
      decide(at, one);
    else if (is_news && one.is_by_voters && (code != 0) != (one.end == tally::failed))
      unlike_.emplace(std::pair(at, std::string(voter)), code);
    if (polls_.size() > remembered_max && waiting_ == 0) forget_oldest(polls_);
  }
  pay(applied);
}

// Who has failed has changed nothing, whatever the error was: it may be another one in another language, or
// with fewer warnings. More than half of those who apply that position decide; where the halves are equal,
// who could apply it. If all of them are gone, the ballots that they have left can excuse a failure, but
// they prove nobody's data wrong.
void votes::decide(position_t at, poll& one) {
  if (one.end) return;
  std::size_t voters = 0, told = 0, failed = 0;
  for (const auto& [name, since] : voters_) {
    if (since >= at) continue;
    ++voters;
    const auto ballot = one.ballots.find(name);
    if (ballot == one.ballots.end()) continue;
    ++told;
    if (ballot->second != 0) ++failed;
  }
  if (voters == 0 && is_member_) {
    one.end = one.first_errors != 0 && one.first_errors == one.first_ballots ? tally::failed : tally::unknown;
    return decided_.notify_all();
  }
  if (told == 0 || (2 * failed <= voters && 2 * (told - failed) < voters)) return;
  one.end = 2 * failed > voters ? tally::failed : tally::succeeded;
  one.is_by_voters = true;
  for (const auto& [name, code] : one.ballots)
    if ((code != 0) != (one.end == tally::failed)) unlike_.emplace(std::pair(at, name), code);
  decided_.notify_all();
}

void votes::pay(position_t applied) {
  if (is_quiet_) return;
  std::map<position_t, std::uint32_t> ready;
  std::set<position_t> lost;
  decltype(unlike_) unlike;
  {
    const std::lock_guard hold(mutex_);
    unlike.swap(unlike_);
    is_quiet_ = owed_.empty() && std::ranges::all_of(polls_, [&](const auto& each) {
                  const std::optional<tally>& end = each.second.end;
                  return end && (end != tally::failed || each.first <= applied);
                });
    for (const auto& [at, code] : owed_)
      if (code != 0 || at <= applied) ready.emplace(at, code);
    for (const auto& [at, one] : polls_)
      if (at <= applied && one.end == tally::failed && one.is_by_voters && !own_.contains(at))
        lost.insert(at);
  }
  for (const auto& [at, code] : ready) {
    if (code == 0 && has_failed_at(at)) {
      const std::lock_guard hold(mutex_);
      if (const auto owed = owed_.find(at); owed != owed_.end() && owed->second == 0) owed_.erase(owed);
      continue;
    }
    {
      const std::lock_guard hold(mutex_);
      if (owed_.erase(at) == 0) continue;  // another thread sends it
      sent_[at] = code;
      forget_oldest(sent_);
    }
    if (with_.send(at, code)) continue;
    const std::lock_guard hold(mutex_);
    owed_.emplace(at, code);
    is_quiet_ = false;
  }
  for (const position_t at : lost) with_.lost(at);
  for (const auto& [ballot, code] : unlike) with_.differs(ballot.second, ballot.first, code);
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
