// A leader hands over to a member that would do better, now and then; or at once, if it should not lead at
// all.
#include "replica/leadership/placement.hpp"

#include <algorithm>
#include <chrono>
#include <functional>

#include "replica/delivery/flow.hpp"
#include "replica/membership/evictions.hpp"

namespace hauberk::replica {

namespace {

/// The time between two handovers that are only improvements, and the time over which senders are compared.
constexpr auto placement_period = std::chrono::seconds(10);
constexpr std::uint64_t busy_bytes =
    64 * 1024;  ///< ordered in that span; below it nobody is worth moving for

}  // namespace

// Called with every beat. While a view is pending the leader has other things to do.
void placement::consider() {
  if (my_.role != role::leader) return;
  if (my_.now >= my_.lead->heir_until) my_.lead->heir = seat_id{};
  const bool is_settled = !my_.is_leaving && my_.views.newest_at <= my_.progress.applied;
  const member* me = is_settled ? my_.views.newest->find(my_.self) : nullptr;
  if (me == nullptr) return;
  if (my_.is_linked_with_quorum(*me)) my_.lead->badly_linked_since = my_.now;
  if (!my_.lead->heir.is_nil()) return;
  const choice found = choose_heir(*me);
  time_point& next = found.is_required ? next_required_ : next_;
  if (found.heir == nullptr || my_.now < next) return;
  my_.lead->heir = found.heir->seat;
  my_.lead->heir_until = my_.now + my_.settings.handover_max();
  next = my_.now + (found.is_required ? my_.settings.suspect_timeout : placement_period);
  out_.say(base::level::info, "hands over to " + found.heir->name + ", which " + found.why);
}

void placement::ask_heir() {
  if (my_.role != role::leader || my_.lead->heir.is_nil() ||
      my_.now < my_.lead->handed_over_at + my_.settings.keepalive_period)
    return;
  const auto h = my_.holdings.find(my_.lead->heir);
  if (h == my_.holdings.end() || h->second.epoch != my_.epoch || h->second.upto != my_.log.end()) return;
  my_.lead->handed_over_at = my_.now;
  my_.lead->has_offered = true;
  out_.send_to(my_.lead->heir.process, handover{my_.epoch, my_.views.newest->number, my_.log.end()});
}

bool placement::is_fit_to_lead(const member& m) const {
  if (m.seat == my_.self || m.weight == 0 || m.catching_up || my_.leavers.contains(m.seat)) return false;
  return !my_.is_suspected(m.seat) && my_.is_reachable(my_.peers.at(m.seat.process));
}

// Such a leader proposes no view while another member could lead.
bool placement::is_only_standing_in() const {
  const member* me = my_.views.newest->find(my_.self);
  return me != nullptr && !me->is_weighted_data() && rightful_heir(*me) != nullptr;
}

placement::choice placement::choose_heir(const member& me) {
  const eviction* mine = evictions_.wanted();
  if (mine != nullptr && mine->seat == my_.self)  // nobody removes itself
    return {best_heir([](const member& m) { return m.arbitrator ? 1U : 2U; }), "removes this member", true};
  if (!me.is_weighted_data()) return {rightful_heir(me), "has data and a vote", true};
  if (my_.now >= my_.lead->badly_linked_since + my_.settings.suspect_timeout / 2)
    return {
        best_heir([&](const member& m) { return !m.arbitrator && my_.is_linked_with_quorum(m) ? 1U : 0U; }),
        "has links of its own to a quorum", false};
  if (flow_.is_behind()) {
    const auto keeps_up = [&](const member& m) { return m.arbitrator || flow_.is_behind(m.seat) ? 0U : 1U; };
    if (const member* heir = best_heir(keeps_up)) return {heir, "is not behind with its application", false};
  }
  return {busiest_heir(), "sends more than twice as much", false};
}

// The member that is fit to lead, has the highest merit, and of these the longest log; null if none has any.
// The length matters because an arbitrator may have trimmed what a member lacks that got its weight while it
// lagged.
const member* placement::best_heir(const std::function<std::uint64_t(const member&)>& merit) const {
  const member* best = nullptr;
  std::uint64_t most = 0;
  for (const member& m : my_.views.newest->members) {
    const std::uint64_t its = is_fit_to_lead(m) ? merit(m) : 0;
    const bool is_ahead = its != 0 && its == most && my_.held_here(m.seat) > my_.held_here(best->seat);
    if (its <= most && !is_ahead) continue;
    most = its;
    best = &m;
  }
  return best;
}

// A member without weight, or an arbitrator, leads only if no other can (PROTOCOL 18).
const member* placement::rightful_heir(const member& me) const {
  return best_heir([&](const member& m) { return !m.arbitrator ? 2U : me.arbitrator ? 0U : 1U; });
}

// Its broadcasts need one hop less when it leads itself.
const member* placement::busiest_heir() {
  if (my_.now < my_.lead->measured_since + placement_period) return nullptr;
  const auto share = [&](const seat_id& seat) { return my_.senders.of(seat).ordered_bytes; };
  const std::uint64_t least = std::max(2 * share(my_.self), busy_bytes);
  const member* heir = best_heir([&](const member& m) {
    const bool is_busy =
        share(m.seat) > least && !m.arbitrator && my_.is_linked_with_quorum(m) && !flow_.is_behind(m.seat);
    return is_busy ? share(m.seat) : 0;
  });
  my_.lead->measured_since = my_.now;
  for (sender& s : my_.senders) s.ordered_bytes = 0;
  return heir;
}

}  // namespace hauberk::replica
