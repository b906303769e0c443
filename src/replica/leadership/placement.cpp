#include "replica/leadership/placement.hpp"

#include <algorithm>
#include <chrono>
#include <functional>
#include <utility>

namespace hauberk::replica {

namespace {

/// The time between two handovers that are only improvements, and the time over which senders are compared.
constexpr auto placement_period = std::chrono::seconds(10);
constexpr std::uint64_t busy_bytes =
    64 * 1024;  ///< ordered in that span; below it nobody is worth moving for
/// The same for a member in another segment, which gains more, and may manage only a few commits a second.
constexpr std::uint64_t far_busy_bytes = 512;
/// Time for an operator to move the clients, or to begin with the maintenance.
constexpr auto asked_leader_stays = std::chrono::minutes(10);
constexpr unsigned transfer_tries_max = 3;

}  // namespace

void placement::begin_leading() {
  epoch_ = {};
  epoch_.badly_linked_since = my_.now;
  begin_measuring();
}

void placement::begin_measuring() {
  epoch_.measured_since = my_.now;
  epoch_.ordered_before.clear();
  for (const sender& s : my_.senders) epoch_.ordered_before[s.seat] = s.ordered_bytes;
}

// Called with every beat. While a view is pending the leader has other things to do.
void placement::consider() {
  if (!my_.is_leader()) return;
  if (my_.now >= epoch_.heir_until) epoch_.heir = seat_id{};
  const bool is_settled = !my_.is_leaving && my_.views.newest_at <= my_.progress.applied();
  const member* me = is_settled ? my_.views.newest->find(my_.self) : nullptr;
  if (me == nullptr) return;
  if (my_.is_linked_with_quorum(*me)) epoch_.badly_linked_since = my_.now;
  if (!epoch_.heir.is_nil()) return;
  const choice found = choose_heir(*me);
  time_point& next = found.is_required ? next_required_ : next_;
  if (found.heir == nullptr || my_.now < next) return;
  next = my_.now + (found.is_required ? my_.settings.suspect_timeout : placement_period);
  begin_handover(*found.heir, found.why);
}

void placement::begin_handover(const member& heir, const std::string& why) {
  epoch_.heir = heir.seat;
  epoch_.heir_until = my_.now + my_.settings.handover_max();
  out_.say(base::level::info, "hands over to " + heir.name + ", which " + why);
}

// Nothing is ordered during a try, so there are few, with pauses between them.
std::optional<error> placement::transfer_to(const seat_id& seat) {
  const bool rests =
      epoch_.transfer_tries != 0 && my_.now < epoch_.heir_until + my_.settings.suspect_timeout / 2;
  if (has_heir() || rests) return std::nullopt;
  const unsigned tries = std::exchange(epoch_.transfer_tries, 0);
  if (seat == my_.self && !my_.is_leaving) {
    epoch_.stays_until = my_.now + asked_leader_stays;
    return error(errc::ok, {});
  }
  const member* heir = my_.views.newest->find(seat);
  if (std::string why = objection_to(heir); !why.empty()) return error(errc::refused, std::move(why));
  if (tries == transfer_tries_max)
    return error(errc::timed_out, heir->name + " has not taken over in time: it may be overloaded");
  epoch_.transfer_tries = tries + 1;
  begin_handover(*heir, "is asked to lead");
  return std::nullopt;
}

std::string placement::objection_to(const member* heir) const {
  if (heir == nullptr) return "the member that should lead is not in the group any more";
  const auto because = [heir](const char* why) { return heir->name + " cannot lead: " + why; };
  if (heir->arbitrator) return because("it is an arbitrator");
  if (heir->catching_up) return because("it is still catching up");
  if (heir->weight == 0) return because("it has the weight 0");
  if (!is_fit_to_lead(*heir)) return because("it does not answer, or is leaving");
  if (!is_eligible(*heir)) return because("its disk is slow");
  if (!my_.is_linked_with_quorum(*heir)) return because("it has no links with a quorum");
  return flow_.is_behind(heir->seat) ? because("its application is behind") : std::string();
}

void placement::ask_heir() {
  if (!my_.is_leader() || epoch_.heir.is_nil() ||
      my_.now < epoch_.handed_over_at + my_.settings.keepalive_period)
    return;
  if (can_take_over(epoch_.heir)) offer_to(epoch_.heir);
}

void placement::ask_heir_to_leave() {
  if (!my_.is_leaving || !my_.is_leader() || my_.seat.has_left() || leaving_.is_last_with_data()) return;
  if (!is_handing_over() || my_.now < epoch_.handed_over_at + my_.settings.suspect_timeout) return;
  const member* heir = nullptr;
  const auto alive_at = [&](const member& m) { return my_.peers.at(m.seat.process).alive_at; };
  for (const member& m : my_.views.newest->members) {
    const bool is_fit = is_fit_to_lead(m) && is_eligible(m) && can_take_over(m.seat);
    if (is_fit && (heir == nullptr || alive_at(m) > alive_at(*heir))) heir = &m;  // one may have just frozen
  }
  if (heir != nullptr) offer_to(heir->seat);
}

// A successor is elected in spite of pledges, so no read lease may rest on them (LEASE 4).
bool placement::can_take_over(const seat_id& seat) const {
  return my_.held_here(seat) == my_.log.end() && my_.holders.seats.empty();
}

void placement::offer_to(const seat_id& heir) {
  epoch_.handed_over_at = my_.now;
  pledges_.waive();
  out_.send_to(heir.process, handover{my_.epoch(), my_.views.newest->number, my_.log.end()});
}

bool placement::is_handing_over() const {
  if (has_heir()) return true;
  // When all leave, the leader is the last (PROTOCOL 10). A member that has no weight yet or is suspected
  // cannot lead, so the leader goes on until a view has changed that.
  const auto is_heir = [&](const member& m) {
    const bool is_fit = m.weight > 0 && !my_.is_suspected(m.seat);
    return m.seat != my_.self && !leaving_.is_leaver(m.seat) && is_fit && is_eligible(m);
  };
  return my_.is_leaving && my_.is_leader() && !leaving_.is_last_with_data() &&
         std::ranges::any_of(my_.views.newest->members, is_heir) &&
         my_.senders.find(my_.self)->received.empty();
}

// An arbitrator takes over from a leader that leaves only if no member with data will: one that catches up
// needs a leader that has what it lacks. A member with a slow disk would not stand either. So the leader goes
// on until some member can.
bool placement::is_eligible(const member& m) const {
  const peer* p = my_.find_peer(m.seat.process);
  if (p != nullptr && p->is_disk_slow) return false;
  const auto will_count = [&](const member& other) {
    return other.seat != my_.self && !other.arbitrator && other.weight_wanted > 0 &&
           !leaving_.is_leaver(other.seat) && !my_.is_suspected(other.seat);
  };
  return !m.arbitrator || std::ranges::none_of(my_.views.newest->members, will_count);
}

bool placement::is_fit_to_lead(const member& m) const {
  if (m.seat == my_.self || m.weight == 0 || m.catching_up || leaving_.is_leaver(m.seat)) return false;
  return !my_.is_suspected(m.seat) && my_.is_reachable(my_.peers.at(m.seat.process));
}

// Such a leader proposes no view while another member could lead.
bool placement::is_only_standing_in() const {
  const member* me = my_.views.newest->find(my_.self);
  return me != nullptr && !me->is_weighted_data() && rightful_heir(*me) != nullptr;
}

placement::choice placement::choose_heir(const member& me) {
  const eviction* mine = requests_.next_eviction();
  if (mine != nullptr && mine->seat == my_.self)  // nobody removes itself
    return {best_heir([](const member& m) { return m.arbitrator ? 1U : 2U; }), "removes this member", true};
  if (!me.is_weighted_data()) return {rightful_heir(me), "has data and a vote", true};
  if (my_.now >= epoch_.badly_linked_since + my_.settings.suspect_timeout / 2)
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
  if (my_.now < epoch_.measured_since + placement_period) return nullptr;
  const auto share = [&](const seat_id& seat) {
    const sender* s = my_.senders.find(seat);
    return s == nullptr ? 0 : s->ordered_bytes - epoch_.ordered_before[seat];
  };
  const member* heir = best_heir([&](const member& m) {
    const bool is_far = my_.is_far(my_.peers.at(m.seat.process));
    const std::uint64_t least = std::max(2 * share(my_.self), is_far ? far_busy_bytes : busy_bytes);
    const bool is_busy =
        share(m.seat) > least && !m.arbitrator && my_.is_linked_with_quorum(m) && !flow_.is_behind(m.seat);
    return is_busy ? share(m.seat) : 0;
  });
  begin_measuring();
  return my_.now < epoch_.stays_until ? nullptr : heir;
}

}  // namespace hauberk::replica
