#include "machine/agreement.hpp"

#include <algorithm>
#include <span>
#include <utility>

#include "base/format.hpp"
#include "base/limits.hpp"
#include "wire/checksum.hpp"

namespace hauberk::machine {
namespace {

/// A member that is further behind still finds the reports of the others right behind each check.
constexpr std::size_t rounds_max = 64;

bool have_other_results(const note& one, const note& other) {
  return one.since == other.since && one.value != other.value;
}

bool differ(const note& one, const note& other) {
  const bool have_other_states = one.state_hash && other.state_hash && one.state_hash != other.state_hash;
  return have_other_results(one, other) || have_other_states;
}

}  // namespace

// A CRC is linear, so equal differences could cancel in a plain sum.
void result_hash::add(position_t at, std::string_view result) {
  constexpr std::uint64_t odd_factor = 0x9e37'79b9'7f4a'7c15;
  std::uint64_t mixed = at << 32U | wire::crc32c(std::as_bytes(std::span(result)));
  for (int i = 0; i < 2; ++i) mixed = (mixed ^ mixed >> 31U) * odd_factor;
  value += mixed;
}

void agreement::take_check(position_t at, std::uint64_t members, std::optional<std::uint64_t> state_hash) {
  if (rounds_.size() == rounds_max) rounds_.erase(rounds_.begin());
  rounds_[at] = {members,
                 {note::kind::report, name_, own_.value, at, own_.since, own_.agreed_upto, state_hash}};
  needs_check_ = false;
  owes_report_ = is_member_;
}

void agreement::take_report(const note& report) {
  const auto found = rounds_.find(report.check_at);
  if (found == rounds_.end() || report.sender == name_) return;
  round& of = found->second;
  if (of.others.size() == base::limits::members_max) return;
  if (report.since < of.own.since) adopt_earlier_results(of.own, report);
  of.others[report.sender] = report;
  if (!differ(of.own, report)) {
    differences_.erase(report.sender);
  } else if (differences_.size() < base::limits::members_max) {
    const position_t agreed = std::min(of.own.agreed_upto, report.agreed_upto);
    differences_.try_emplace(report.sender,
                             difference{agreed + 1, report.check_at, have_other_results(of.own, report)});
  }
  count_votes(of, report);
}

// A snapshot of an older release has no hash, so each member begins its own where it was upgraded.
void agreement::adopt_earlier_results(const note& own, const note& other) {
  const std::uint64_t earlier = other.value - own.value;
  own_.value += earlier;
  own_.since = other.since;
  for (auto& [at, one] : rounds_) {
    one.own.value += earlier;
    one.own.since = other.since;
  }
}

void agreement::count_votes(const round& of, const note& newest) {
  const bool is_own_side = !differ(of.own, newest);
  if (is_own_side && newest.since != of.own.since) return;
  std::uint64_t votes = is_own_side ? 1 : 0;
  for (const auto& [name, one] : of.others)
    if (one.since == newest.since && !differ(one, newest) && differ(one, of.own) != is_own_side) ++votes;
  if (votes < 2 || 2 * votes <= of.members) return;
  const position_t at = newest.check_at;
  if (at <= own_.agreed_upto || at < own_.outvoted_at) return;  // a late report on an older check
  if (is_own_side) {
    own_.agreed_upto = at;
    own_.outvoted_at = 0;
  } else if (!is_outvoted()) {
    own_.outvoted_at = at;
  }
}

// A member that joins has to learn of a difference, or may have ended it with a copy.
void agreement::take_view(const view& now, bool is_own) {
  is_member_ = is_member_ || is_own;
  if (is_outvoted() || !differences_.empty()) needs_check_ = true;
  std::erase_if(differences_, [&](const auto& one) {
    return std::ranges::count(now.members, one.first, &member::name) == 0;
  });
}

// Its copy would be a second vote for a state that may be the wrong one.
std::string agreement::objection_to_copy(const std::string& joiner) const {
  if (is_outvoted()) return "its state differs from that of most members";
  for (const auto& [name, how] : differences_)
    if (name != joiner && how.last > own_.agreed_upto)
      return "its state differs from that of " + name +
             ", and no majority decides: stop the one that is wrong";
  return {};
}

void agreement::leave() {
  rounds_.clear();
  needs_check_ = needs_check_ || !differences_.empty();
  differences_.clear();
  is_member_ = owes_report_ = false;
}

std::optional<note> agreement::take_own_report() {
  if (!std::exchange(owes_report_, false)) return std::nullopt;
  return rounds_.rbegin()->second.own;
}

std::string agreement::problem() const {
  if (is_outvoted())
    return fmt::format(
        "{} differs from most members of the service, since a position from {} to {}. Stop it, mend its "
        "program, and move its hauberk.snapshot or its state on disk away: it then takes a copy",
        name_, own_.agreed_upto + 1, own_.outvoted_at);
  return base::join(differences_, "; ", [this](const auto& one) {
    const auto& [name, how] = one;
    return fmt::format("{} differs from {} in its {}, since a position from {} to {}", name, name_,
                       how.is_of_results ? "results" : "state", how.first, how.last);
  });
}

}  // namespace hauberk::machine
