// "The group's policy" in README.md has the steps, and says why no member is locked out.
#include "replica/membership/rollout.hpp"

#include <chrono>
#include <utility>

#include "base/format.hpp"
#include "base/limits.hpp"
#include "replica/lookup.hpp"

namespace hauberk::replica {

void rollout::handle(const peer& from, const policy_proof& m) { note_proof({from.process, from.seat}, m); }

void rollout::note_own(std::uint64_t prepared_in, proof state, std::string words) {
  if (my_.is_gone() || (mine_.prepared_in == prepared_in && mine_.state != proof::pending)) return;
  policy_proof now{prepared_in, state, std::move(words)};
  if (now == mine_) return;
  mine_ = std::move(now);
  told_at_ = time_point{};
}

// One proposal after the other, while changes of the members go on beside them.
void rollout::consider() {
  tell_proof();
  if (!my_.is_leader()) return;
  if (my_.views.newest_at > my_.progress.applied()) return;
  if (!my_.views.newest->policy.prepared.empty()) {
    if (epoch_.collected_for != my_.views.newest->policy.prepared_in) epoch_.collected_since = my_.now;
    epoch_.collected_for = my_.views.newest->policy.prepared_in;
    return;
  }
  epoch_.proofs.clear();
  drop_settled_proposals();
}

// At commit, not at delivery: a slow application delays no change of policy.
void rollout::note_committed(const view_ptr& v) {
  if (my_.is_leader() && epoch_.tried.in == v->number) {
    // Else `drop_settled_proposals` answers, once the view is stored.
    if (v->policy.step != policy_step::activate || !awaits_disks())
      requests_.conclude_proposals(epoch_.tried.what, epoch_.tried.answer, epoch_.tried.words);
    epoch_.tried = {};
  }
  if (v->find(my_.self) == nullptr && !my_.seat.is_admitted) return;  // from before my own
  const group_policy& p = v->policy;
  const bool is_known = applied_ && applied_->number == p.number && applied_->text == p.text &&
                        applied_->prepared == p.prepared && applied_->prepared_in == p.prepared_in;
  if (is_known) return;
  applied_ = p;
  out_.emit(apply_policy{v});
}

bool rollout::is_due() const {
  return my_.views.newest->policy.prepared.empty() ? !requests_.proposals().empty() && !awaits_disks()
                                                   : judge_proofs().has_value();
}

// A quorum of keepers may go on without the newest view (DURABLE 2).
bool rollout::awaits_disks() const {
  return my_.progress.is_durable() && my_.progress.released() < my_.views.committed_at;
}

bool rollout::take_step(view& next) {
  group_policy& p = next.policy;
  if (!p.prepared.empty()) {
    const std::optional<outcome_of_proofs> how = judge_proofs();
    if (how) end(next, *how);
    return how.has_value();
  }
  drop_settled_proposals();
  if (requests_.proposals().empty() || awaits_disks()) return false;
  const auto& wanted = std::get<policy_change>(requests_.proposals().front().what);
  p.step = policy_step::prepare;
  p.prepared = wanted.text;
  p.prepared_in = next.number;
  p.is_trial = wanted.is_trial;
  p.by = requests_.proposals().front().by;
  return true;
}

// A member that goes without a proof would later find the others with a policy by which it cannot link. So
// the policy stays as it is.
const member* rollout::gone_unproved(const view& next) const {
  if (next.policy.prepared.empty()) return nullptr;
  const auto is_gone = [&](const member& m) { return next.find(m.seat) == nullptr && !has_proved(m.seat); };
  return find_where(my_.views.newest->members, is_gone);
}

void rollout::abort_for(const member& unproved, view& next) {
  const std::string reason = unproved.name + " left before it proved that it can use the change";
  end(next, {policy_step::abort, errc::refused, unproved.name, reason});
}

void rollout::note_proof(const seat_id& seat, const policy_proof& m) {
  const bool is_open =
      my_.is_leader() && my_.is_in_newest(seat) && !my_.views.newest->policy.prepared.empty();
  const bool is_meant = is_open && m.prepared_in == my_.views.newest->policy.prepared_in;
  if (!is_open || !is_meant) return;
  policy_proof& known = epoch_.proofs[seat];
  if (known.prepared_in != m.prepared_in || known.state == proof::pending) known = m;
}

// Repeated until the outcome is committed here, since a new leader may not know the proof.
void rollout::tell_proof() {
  if (!my_.views.committed || my_.views.committed->policy.prepared.empty() || mine_.prepared_in == 0 ||
      my_.views.committed->policy.prepared_in != mine_.prepared_in || !my_.is_member())
    return;
  if (my_.disk.held_upto < my_.views.committed_at)
    return;  // started anew, it would not know what it has proved
  if (my_.is_leader()) return note_proof(my_.self, mine_);
  if (!my_.is_leader_in_reach()) return;
  if (told_at_ != time_point{} && my_.now < told_at_ + my_.settings.repeat_after()) return;
  told_at_ = my_.now;
  out_.send_to(my_.leader(), mine_);
}

// Its proof of the prepared policy; null if there is none.
const policy_proof* rollout::proof_of(const seat_id& seat) const {
  const auto said = epoch_.proofs.find(seat);
  const bool is_meant =
      said != epoch_.proofs.end() && said->second.prepared_in == my_.views.newest->policy.prepared_in;
  return is_meant ? &said->second : nullptr;
}

bool rollout::has_proved(const seat_id& seat) const {
  const policy_proof* said = proof_of(seat);
  return said != nullptr && said->state == proof::proved;
}

// The result of the proofs; nothing while it is open.
std::optional<rollout::outcome_of_proofs> rollout::judge_proofs() const {
  const auto& members = my_.views.newest->members;
  std::size_t proved = 0;
  for (const member& m : members) {
    const policy_proof* said = proof_of(m.seat);
    if (said != nullptr && said->state == proof::cannot)
      return outcome_of_proofs{policy_step::abort, errc::refused, m.name,
                               m.name + change_answer::veto_mark + said->text};
    if (has_proved(m.seat)) ++proved;
  }
  if (proved == members.size()) {
    if (!my_.views.newest->policy.is_trial) return outcome_of_proofs{policy_step::activate, errc::ok, {}, {}};
    const std::string who = proved == 1 ? "the only member" : fmt::format("all {} members", proved);
    return outcome_of_proofs{policy_step::abort, errc::ok, {}, who + " can"};
  }
  const bool is_late = epoch_.collected_for == my_.views.newest->policy.prepared_in &&
                       my_.now >= epoch_.collected_since + my_.settings.policy_timeout;
  if (!is_late) return std::nullopt;
  outcome_of_proofs late{policy_step::abort, errc::refused, {}, {}};
  std::vector<std::string> reasons;
  for (const member& m : members) {
    if (has_proved(m.seat)) continue;
    const policy_proof* said = proof_of(m.seat);
    if (late.culprit.empty()) late.culprit = m.name;
    reasons.push_back(
        fmt::format("{} has not confirmed it within {} s: {}", m.name,
                    my_.settings.policy_timeout / std::chrono::seconds(1),
                    said == nullptr || said->text.empty() ? std::string("it has said nothing") : said->text));
  }
  late.reason = base::join(reasons, "; ");
  return late;
}

void rollout::end(view& next, outcome_of_proofs how) {
  group_policy& p = next.policy;
  if (how.reason.size() > base::limits::reason_bytes_max) how.reason.resize(base::limits::reason_bytes_max);
  epoch_.tried = {next.number, {p.prepared, p.number, p.is_trial}, how.answer, how.reason};
  p.step = how.step;
  if (how.step == policy_step::activate) {
    ++p.number;
    p.text = p.prepared;
  }
  p.prepared.clear();
  p.prepared_in = 0;
  p.culprit = std::move(how.culprit);
  p.words = std::move(how.reason);
}

// Answers proposals that need no step, since they are in force already or can never be.
void rollout::drop_settled_proposals() {
  while (!requests_.proposals().empty() && !awaits_disks()) {
    const auto& c = std::get<policy_change>(requests_.proposals().front().what);
    std::optional<error> end = objection_to(c);
    if (!end && my_.views.newest->policy.text == c.text) end = error(errc::ok, {});
    if (!end) end = supersession(c);
    if (!end) break;
    requests_.conclude_proposal(*end);
  }
}

// The proposal was made from a policy that is no longer in force. It would undo what was changed since, and
// the requester would not see that. The same holds for a proposal that was carried out and then changed
// again, if only its answer was lost.
std::optional<error> rollout::supersession(const policy_change& c) const {
  const std::uint64_t number = my_.views.newest->policy.number;
  if (c.base == number) return std::nullopt;
  return error(errc::superseded, "the group's policy is number " + std::to_string(number) +
                                     " now, but this change was based on number " + std::to_string(c.base) +
                                     ": look at what has changed, and ask again");
}

}  // namespace hauberk::replica
