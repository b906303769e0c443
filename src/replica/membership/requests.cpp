// A request is repeated, also to the next leader, until it is answered. It says what shall be, never by how
// much, so a repetition does no harm.
#include "replica/membership/requests.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "base/limits.hpp"
#include "replica/lookup.hpp"

namespace hauberk::replica {

std::optional<error> objection_to(const policy_change& c) {
  if (!c.text.empty() && c.text.size() <= base::limits::policy_bytes_max) return std::nullopt;
  return error(errc::refused, "a policy has 1 to " + std::to_string(base::limits::policy_bytes_max) +
                                  " bytes, got " + std::to_string(c.text.size()));
}

void requests::handle(const peer& from, const change_request& m) {
  if (my_.is_leader() && my_.is_in_newest({from.process, from.seat})) note_change(from.process, m);
}

void requests::handle(const peer& from, const change_answer& m) {
  if (from.process != my_.leader() || asked_.erase(m.id) == 0) return;
  out_.tell(change_event{m.id, static_cast<errc>(m.reason), m.text});
}

void requests::ask(std::uint64_t id, change what) {
  if (my_.is_gone()) {
    out_.tell(change_event{id, errc::closed, "this member has left the group"});
  } else if (asked_.size() >= base::limits::changes_max) {
    out_.tell(change_event{id, errc::window_full, "too many changes are under way: ask again later"});
  } else if (const auto* policy = std::get_if<policy_change>(&what);
             policy != nullptr && objection_to(*policy)) {
    out_.tell(change_event{id, errc::refused, objection_to(*policy)->text});
  } else {
    asked_[id] = {std::move(what), time_point{}, my_.epoch()};
  }
}

void requests::ask_again() {
  for (auto& [id, one] : asked_) one.asked_at = time_point{};
}

// Only one leader is asked to hand over: else two requests could send the lead back and forth for ever.
void requests::refuse_transfers() {
  std::erase_if(asked_, [this](const auto& each) {
    const auto& [id, one] = each;
    const auto* lead = std::get_if<lead_change>(&one.what);
    if (lead == nullptr || my_.leader().is_nil()) return false;
    if (one.epoch == my_.epoch() || my_.leader() == lead->seat.process) return false;
    out_.tell(change_event{id, errc::refused, "another member has become the leader meanwhile: ask again"});
    return true;
  });
}

void requests::send_due() {
  refuse_transfers();
  std::vector<change_request> own;
  for (auto& [id, one] : asked_) {
    if (one.asked_at != time_point{} && my_.now < one.asked_at + my_.settings.ask_again_after()) continue;
    if (my_.is_leader()) {
      one.asked_at = my_.now;
      own.push_back({id, one.what});
    } else if (my_.is_leader_in_reach()) {
      one.asked_at = my_.now;
      out_.send_to(my_.leader(), change_request{id, one.what});
    }
  }
  // Not in the loop: one that was answered before is taken off `asked_` at once.
  for (const change_request& one : own) note_change(my_.self.process, one);
}

const eviction* requests::next_eviction() const {
  return epoch_.changes.empty() ? nullptr : std::get_if<eviction>(&epoch_.changes.front().what);
}

void requests::add_own(change what) {
  epoch_.changes.push_back({{}, 0, std::move(what), my_.identity.name, errc::ok, {}});
}

void requests::conclude_change(const error& end) {
  conclude(std::move(epoch_.changes.front()), static_cast<errc>(end.code.value()), end.text);
  epoch_.changes.pop_front();
}

void requests::conclude_proposal(const error& end) {
  conclude(std::move(epoch_.proposals.front()), static_cast<errc>(end.code.value()), end.text);
  epoch_.proposals.pop_front();
}

void requests::conclude_proposals(const policy_change& what, errc end, const std::string& text) {
  std::erase_if(epoch_.proposals, [&](const wanted_change& one) {
    if (std::get<policy_change>(one.what) != what) return false;
    conclude(one, end, text);
    return true;
  });
}

void requests::conclude(wanted_change what, errc end, std::string text) {
  what.end = end;
  what.text = std::move(text);
  answer(what);
  answered_.push_back(std::move(what));
  constexpr std::size_t answers_max = 256;  // remembered, for those who did not get theirs
  if (answered_.size() > answers_max) answered_.pop_front();
}

void requests::note_change(const uuid& requester, const change_request& m) {
  const auto is_it = [&](const wanted_change& one) { return one.requester == requester && one.id == m.id; };
  auto& queue = std::holds_alternative<policy_change>(m.what) ? epoch_.proposals : epoch_.changes;
  if (queue.size() >= base::limits::changes_max || std::any_of(queue.begin(), queue.end(), is_it)) return;
  // A request that was answered is not carried out again: another member may have changed the same since.
  if (const wanted_change* known = find_where(answered_, is_it)) return answer(*known);
  const member* by = my_.views.newest->find_process(requester);
  queue.push_back({requester, m.id, m.what, by != nullptr ? by->name : std::string(), errc::ok, {}});
  // A leader goes last. Otherwise two that are to be evicted would hand over to each other for ever.
  const auto spares_me = [&](const wanted_change& one) {
    const auto* what = std::get_if<eviction>(&one.what);
    return what == nullptr || what->seat != my_.self;
  };
  if (std::holds_alternative<eviction>(m.what)) std::stable_partition(queue.begin(), queue.end(), spares_me);
}

void requests::answer(const wanted_change& what) {
  if (what.requester.is_nil()) return;  // this leader's own idea
  if (what.requester != my_.self.process) {
    out_.send_to(what.requester, change_answer{what.id, static_cast<std::uint32_t>(what.end), what.text});
  } else if (asked_.erase(what.id) != 0) {
    out_.tell(change_event{what.id, what.end, what.text});
  }
}

}  // namespace hauberk::replica
