#include "wsrep/core/votes.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include "base/assert.hpp"

namespace hauberk::wsrep {
namespace {

constexpr std::size_t remembered_max = 1024;

/// Of a change where one server stands alone, `code` being its error.
std::string how_it_went(const std::string& where, std::uint32_t code) {
  if (code == 0) return " succeeded " + where + ", and failed at most servers";
  return " failed " + where + " with error " + std::to_string(ballot::error_of(code)) +
         (ballot{code}.is_unlike_all() ? ", which does not follow from the data"
                                       : ", and not so at other servers");
}

template <typename Map>
void forget_oldest(Map& of) {
  while (of.size() > remembered_max) of.erase(of.begin());
}

}  // namespace

// One error can be a failure at one server and harmless at another, by `wsrep_ignore_apply_errors`. The only
// voter is a majority also with an error of the machine, which a server that catches up may repeat.
bool votes::poll::is_against(const ballot& one) const {
  const auto is_alike = [&](const ballot& each) { return one.agrees_with(each); };
  if (end == tally::failed && !one.has_failed()) return std::ranges::none_of(majority, is_alike);
  if (end == tally::failed)
    return !one.accepts_any_error && !majority.empty() && std::ranges::none_of(majority, is_alike);
  return one.has_failed() && std::ranges::any_of(ballots, [&](const auto& each) {
           const ballot& other = each.second;
           const bool has_failed_too =
               other.others.contains(one.code) || (one.accepts_any_error && !other.others.empty());
           return !other.has_failed() && !has_failed_too;
         });
}

void votes::pass_over(position_t at, std::uint32_t error) {
  harmless_[at] = error;
  forget_oldest(harmless_);
}

ballot votes::success_at(position_t at) const {
  const auto harmless = harmless_.find(at);
  return harmless == harmless_.end() ? ballot() : ballot{0, {harmless->second}};
}

void votes::begin_wait() {
  common_.add(effect::order::read_on);
  ++waiting_;
}

void votes::end_wait() {
  if (--waiting_ == 0) common_.add(effect::order::read_as_usual);
}

// No server commits a change that has failed there before it has cast its ballot.
bool votes::has_read_ballots(position_t at) const { return is_member_ || seen_by_any_ >= at; }

bool votes::shows_end(position_t at) const {
  return has_read_ballots(at) || is_stopping_ || common_.life().has_failed();
}

// An error that follows from the data has to come up here, too: otherwise these data differ.
bool votes::skips(position_t at) {
  end_wait();
  const auto one = polls_.find(at);
  if (one == polls_.end() || !one->second.in_vain) return false;
  const ballot& failure = own_[at] = *one->second.in_vain;
  common_.say(log_level::info, "skips the change at position " + std::to_string(at) +
                                   ", which has failed in the cluster with error " +
                                   std::to_string(ballot::error_of(failure.code)));
  forget_oldest(own_);
  return true;
}

void votes::cast(position_t at, const ballot& own) {
  begin_wait();
  own_[at] = owed_[at] = own;
  forget_oldest(own_);
  polls_.try_emplace(at);
  is_quiet_ = false;
  pay(0);
}

bool votes::is_decided(position_t at) const {
  const auto one = polls_.find(at);
  if (one == polls_.end() || is_stopping_ || common_.life().has_failed()) return true;
  return one->second.end && !awaits_final(at, one->second);
}

// The server that has gone may have succeeded. It comes back from before the view without it, so it reads a
// ballot that is ordered now. This server goes on only once there is one.
bool votes::awaits_final(position_t at, const poll& one) const {
  const auto own = own_.find(at);
  const auto will_send_one = [&](const auto& each) {
    return is_voter(each.first, at) && each.second.is_unlike_all();
  };
  return one.spares_it && !one.is_final && own != own_.end() && own->second.is_unlike_all() &&
         std::ranges::any_of(one.ballots, will_send_one);
}

bool votes::is_voter(std::string_view name, position_t at) const {
  const auto since = voters_.find(name);
  return since != voters_.end() && since->second < at;
}

void votes::say_who_is_awaited(position_t at) {
  const auto one = polls_.find(at);
  if (one == polls_.end()) return;
  std::string names;
  for (const auto& [name, since] : voters_)
    if (since < at && !one->second.ballots.contains(name)) names += (names.empty() ? "" : ", ") + name;
  if (names.empty()) return;
  common_.say(log_level::warning, "the change at position " + std::to_string(at) +
                                      " failed here. Commits wait until these servers have run it, too: " +
                                      names + ". A backup's lock delays that: end it, or stop that server");
}

votes::tally votes::conclude(position_t at, change kind) {
  HAUBERK_ASSERT(waiting_ != 0 && is_decided(at), "a vote ends that is open, or that nobody waits for");
  end_wait();
  const poll& one = polls_[at];
  const ballot own = own_[at];
  tally end = one.end.value_or(tally::unknown);
  const bool has_failed_otherwise =
      end == tally::failed && !one.majority.empty() && !own.agrees_with(one.majority.front());
  if (end == tally::failed && one.is_against(own)) end = tally::failed_otherwise;
  if (end == tally::succeeded && !one.is_against(own)) end = tally::failed;
  // It may have succeeded at a server that has gone since.
  if (end == tally::failed && own.is_unlike_all() && one.lacks_a_voter && !one.is_final) end = tally::unknown;
  // A transaction has succeeded where it was made, and its client may have been told so. Only the servers of
  // that time could have given it up.
  const bool is_unjudged = !one.is_by_voters && one.first_ballots == 0;
  const bool is_of_schema = kind == change::of_schema;
  if (end == tally::failed && is_unjudged && !is_of_schema) end = tally::unknown;
  // Later a client's thread could write a position into the tables at any moment.
  const bool is_before_clients = admitted_at_ == 0 || at < admitted_at_;
  // If the cause is not in the data, the tables must not keep the position of a change that they lack.
  const bool may_succeed_later = kind == change::of_rows || (is_of_schema && own.is_unlike_all());
  if (end == tally::unknown && may_succeed_later && is_before_clients && !common_.life().has_failed()) {
    failures_.fail_and_restart(
        "the transaction at position " + std::to_string(at) + (is_of_schema ? " may have been" : " was") +
        " committed, and fails here with error " + std::to_string(ballot::error_of(own.code)) +
        ". This server ends. Remove that cause, such as files of another user, and start it again. If no "
        "server can apply it, a bootstrap with pc.restored=yes gives up that transaction and all later ones");
    return tally::unapplied;
  }
  if (end == tally::succeeded || end == tally::failed_otherwise) fail_alone(at, own.code);
  if (end == tally::failed && has_failed_otherwise && own.accepts_any_error)
    common_.say(log_level::warning,
                "the change at position " + std::to_string(at) + " failed here with error " +
                    std::to_string(ballot::error_of(own.code)) + ", and at most servers with error " +
                    std::to_string(ballot::error_of(one.majority.front().code)) +
                    ". It has had no effect, so this server stays" +
                    (own.is_unlike_all() ? "" : ". Its tables may have differed before: compare them"));
  if (end != tally::unknown || common_.life().has_failed()) return end;
  failures_.fail_and_restart(
      "the change at position " + std::to_string(at) + " failed here with error " +
      std::to_string(ballot::error_of(own.code)) +
      ", and no server says how it ended elsewhere. This server ends; at its next start it takes a copy "
      "of the state. If no other has newer data, the cluster goes on without that change");
  return end;
}

// Both kinds begin with the words that watchers of Galera's logs look for.
void votes::fail_alone(position_t at, std::uint32_t code) {
  const std::string change = to_string(history_) + ":" + std::to_string(at);
  const std::string outvoted =
      code != 0 ? "" : "Vote 0 (success) on " + change + " is inconsistent with group. Leaving cluster. ";
  failures_.fail_for_good(outvoted + "Inconsistency detected: Inconsistent by consensus on " + change +
                          ": the data of this server differ from the others'. This change" +
                          how_it_went("here", code));
}

void votes::start(const recovered_position& here) {
  history_ = here.history;
  started_at_ = here.position;
  voter_gone_at_ = seen_by_any_ = admitted_at_ = first_view_at_ = 0;
  is_stopping_ = is_member_ = false;
  polls_.clear();
  voters_.clear();
  seen_.clear();
  own_.clear();
  harmless_.clear();
  owed_.clear();
  sent_.clear();
}

void votes::begin(const view& now, bool is_own) {
  history_ = now.history;
  is_member_ = is_own;
  if (is_own && admitted_at_ == 0) admitted_at_ = now.start;
  if (first_view_at_ == 0) first_view_at_ = now.start;
  std::map<std::string, position_t, std::less<>> voters;
  for (const member& one : now.members) {
    if (one.arbitrator) continue;
    for (auto& [at, each] : polls_)  // the group names a sender by its id until it has seen it in a view
      if (const auto cast = each.ballots.extract(one.id)) each.ballots.emplace(one.name, cast.mapped());
    const auto known = voters_.find(one.name);
    const bool is_new = std::ranges::find(now.joined, one.name) != now.joined.end();
    voters[one.name] = is_new ? now.start : known == voters_.end() ? 0 : known->second;
  }
  if (std::ranges::any_of(voters_, [&](const auto& one) {
        const auto stays = voters.find(one.first);
        return stays == voters.end() || stays->second != one.second;
      }))
    voter_gone_at_ = now.start;
  voters_ = std::move(voters);
  std::erase_if(seen_, [&](const auto& each) {
    const auto since = voters_.find(each.first);
    return since == voters_.end() || since->second == now.start;
  });
  for (auto& [at, one] : polls_) decide(at, one);
}

// A server that has joined again since its ballot may have other data.
void votes::hear_set(std::string_view sender, position_t seen) {
  for (auto one = polls_.upper_bound(seen_by_any_); one != polls_.end() && one->first <= seen; ++one) {
    auto& [at, each] = *one;
    const auto cast = each.ballots.find(sender);
    const bool has_stayed = !voters_.contains(sender) || is_voter(sender, at);
    if (has_stayed && cast != each.ballots.end() && cast->second.was_in_vain()) each.in_vain = cast->second;
  }
  seen_by_any_ = std::max(seen_by_any_, seen);
}

void votes::hear_answer(std::string_view voter, position_t seen) {
  if (!voters_.contains(voter)) return;
  seen_[std::string(voter)] = seen;
  for (auto& [at, one] : polls_)
    if (!one.ballots.empty()) decide(at, one);
}

void votes::count(std::string_view voter, position_t at, const ballot& cast, position_t applied) {
  // Had it failed here without a decision, these data would be in doubt, and this server had taken a copy.
  if (at <= started_at_ && cast.is_final && !common_.life().is_inconsistent()) fail_alone(at, 0);
  if (at <= started_at_) return;
  poll& one = polls_[at];
  one.is_final = one.is_final || cast.is_final;
  is_quiet_ = false;
  if (one.ballots.empty() && !own_.contains(at)) owed_.emplace(at, ballot());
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
  pay(applied);
}

// Servers that fail with different errors have different data, so they outvote nobody together: the largest
// number with one error stands against those that could apply it, and these win a tie. Among failures only a
// majority proves anything.
void votes::decide(position_t at, poll& one) {
  if (one.end) return;
  one.lacks_a_voter = voter_gone_at_ > at;
  std::size_t voters = 0, succeeded = 0;
  std::vector<ballot> failures;
  for (const auto& [name, since] : voters_) {
    if (since >= at) continue;
    ++voters;
    const auto cast = one.ballots.find(name);
    if (cast == one.ballots.end()) continue;
    if (cast->second.has_failed())
      failures.push_back(cast->second);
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
  const auto is_success = [](const auto& each) { return !each.second.has_failed(); };
  const auto is_of_client = [](const auto& each) { return each.second.is_of_client; };
  const bool shows_success = seen_by_any_ >= at || std::ranges::any_of(one.ballots, is_success);
  one.spares_it = one.lacks_a_voter && !shows_success && std::ranges::any_of(one.ballots, is_of_client);
  const bool has_heard_all = first_view_at_ < at && !one.lacks_a_voter && failures.size() == voters;
  if (has_heard_all && std::ranges::all_of(failures, &ballot::was_in_vain)) one.in_vain = failures.front();
  if (is_majority) one.majority = std::move(alike);
  for (const auto& [name, cast] : one.ballots)
    if (one.is_against(cast)) unlike_.emplace(std::pair(at, name), cast.code);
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
    if (!has_failed && (successes == 0 || admitted_at_ == 0)) return;
  } else if (admitted_at_ == 0) {
    return;
  }
  one.end = has_failed ? tally::failed : tally::unknown;
}

// Who leaves is named: else its own log alone would say why.
void votes::pay(position_t applied) {
  if (is_quiet_) return;
  for (auto& [at, one] : polls_) {
    // From a server that catches up it would come late, and remove those that have restarted since.
    if (!is_voter(own_name_, at) || !awaits_final(at, one) || !std::exchange(one.is_final_owed, false))
      continue;
    owed_[at] = own_[at];
    owed_[at].is_final = true;
  }
  for (const auto& [at, own] : std::map(owed_)) {
    if (!own.has_failed() && at > applied) continue;
    owed_.erase(at);
    if (!own.has_failed() && own_.contains(at)) continue;
    sent_[at] = own.has_failed() ? own : success_at(at);
    common_.add(effect::send_ballot{at, sent_[at]});
    forget_oldest(sent_);
  }
  is_quiet_ = owed_.empty();
  for (const auto& [at, one] : polls_) {
    if (!one.end || (one.end == tally::failed && at > applied))
      is_quiet_ = false;
    else if (one.end == tally::failed && one.is_by_voters && !own_.contains(at) &&
             one.is_against(success_at(at)) && !common_.life().is_inconsistent())
      fail_alone(at, 0);
  }
  for (const auto& [whose, code] : std::exchange(unlike_, {}))
    if (whose.second != own_name_)
      common_.say(log_level::info,
                  whose.second +
                      " leaves the group, since its data differ from the others': the change at position " +
                      std::to_string(whose.first) + how_it_went("there", code) +
                      ". Start it again, and it takes a new copy of the state");
}

void votes::note_counted(std::string_view own_name, position_t at) {
  own_name_ = own_name;
  sent_.erase(at);
}

void votes::note_unsent(position_t at, const ballot& own) {
  owed_.emplace(at, own);
  is_quiet_ = false;
}

void votes::lose_sent() {
  if (!sent_.empty()) is_quiet_ = false;
  owed_.merge(sent_);
  sent_.clear();
}

}  // namespace hauberk::wsrep
