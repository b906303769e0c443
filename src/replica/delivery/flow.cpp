// Every beat says how far its sender's application is behind the commits. If that is above the limit, the
// group's policy decides: all wait with new broadcasts, or the member loses its weight, or it is evicted.
// What a silent member said last does not count.
#include "replica/delivery/flow.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

#include "base/limits.hpp"
#include "replica/liveness/heartbeats.hpp"

namespace hauberk::replica {

void flow::note_committed(std::uint64_t bytes) {
  bytes_ += bytes;
  fresh_bytes_ += bytes;
}

// A member is behind from above the limit until it is below half of it, for a quarter of a beat at least. So
// it is reported now and then, not with every message. The window bounds how far an application can be
// behind, so a larger limit would never be reached.
void flow::measure() {
  const position_t offered = std::exchange(offered_, my_.progress.applied);
  const std::uint64_t part = is_behind_ ? 2 : 1;
  const std::uint64_t bytes = std::min(my_.settings.backlog_bytes_max, my_.settings.window_bytes / 2) / part;
  const std::uint64_t entries = my_.settings.backlog_entries_max / part;
  const bool is_over = backlog_in_log() > bytes || spools_without_weight() ||
                       (my_.settings.backlog_entries_max != 0 && offered > my_.progress.delivered + entries);
  const bool is_behind = is_over && my_.is_primary && !my_.identity.arbitrator;
  if (is_behind == is_behind_ || my_.now < changed_at_ + my_.settings.keepalive_period / 4) return;
  is_behind_ = is_behind;
  changed_at_ = my_.now;
  heartbeats_.beat_soon();
}

// What was committed at this very moment does not count, since the application could not take it yet.
std::uint64_t flow::backlog_in_log() const { return bytes_ - std::min(bytes_, fresh_bytes_); }

// Such a member is not to get its weight before its application has caught up. One that has weight keeps it.
bool flow::spools_without_weight() const {
  const member* me = spooled_bytes_ != 0 && my_.views.newest ? my_.views.newest->find(my_.self) : nullptr;
  return me != nullptr && me->weight == 0;
}

void flow::note_behind(peer& p, bool is_behind) {
  if (is_behind != p.is_behind) p.behind_changed_at = my_.now;
  p.is_behind = is_behind;
}

bool flow::is_behind(const seat_id& seat) const {
  if (seat == my_.self) return is_behind_;
  const auto at = my_.peers.find(seat.process);
  return at != my_.peers.end() && at->second.seat == seat.number && at->second.is_behind &&
         !my_.is_suspected(seat);
}

// It has kept up for a while. So a demoted member does not come and go with every burst.
bool flow::keeps_up(const seat_id& seat) const {
  if (is_behind(seat)) return false;
  const auto at = my_.peers.find(seat.process);
  if (at == my_.peers.end() || at->second.behind_changed_at == time_point{}) return true;
  return my_.now >= at->second.behind_changed_at + my_.settings.suspect_timeout;
}

// With the policy `demote`: only a minority of the members that could vote goes without weight, so the group
// can still lose a member.
bool flow::is_demoted_for_backlog(const view& in, const member& m) const {
  if (my_.settings.policy != flow_policy::demote || !is_spared_by(in, m)) return false;
  std::size_t able = 0, counting = 0;
  for (const member& one : in.members) {
    if (one.arbitrator || one.weight_wanted == 0) continue;
    ++able;
    if (one.weight > 0 && one.seat != m.seat) ++counting;
  }
  return 2 * counting > able;
}

// At least two other members with weight and data would remain.
bool flow::is_spared_by(const view& of, const member& m) const {
  const auto others = std::count_if(of.members.begin(), of.members.end(), [&](const member& one) {
    return one.seat != m.seat && one.is_weighted_data();
  });
  return others >= 2;
}

// Once the member has weight, all may have to wait for its application. So the application catches up first,
// unless it never will because the others are faster. Then only their waiting lets it come back at all.
bool flow::applies_first(const member& m, peer& p) const {
  if (!is_spared_by(*my_.views.newest, m)) return false;
  if (!p.is_behind && p.backlog <= my_.settings.backlog_bytes_max / 2) return false;
  constexpr std::uint64_t not_yet = ~std::uint64_t{0};  // soon there may be more: not all has come
  const bool is_first =
      p.gauged_at == time_point{} || p.last_beat_at > p.gauged_at + 2 * my_.settings.inactive_timeout;
  const duration span =
      p.gauged == not_yet ? my_.settings.suspect_timeout / 2 : my_.settings.inactive_timeout;
  if (!is_first && p.last_beat_at < p.gauged_at + span) return p.is_gaining;
  p.is_gaining = is_first || p.backlog < p.gauged;
  p.gauged = is_first ? not_yet : p.backlog;
  p.gauged_at = p.last_beat_at;
  return p.is_gaining;
}

// As leader, with the policy `evict`: evicts a member that has been behind for so long, and bans its name.
// Otherwise it would be back at once.
void flow::evict_laggards() {
  if (my_.settings.policy != flow_policy::evict || my_.role != role::leader || !my_.lead->wanted.empty())
    return;
  if (my_.views.newest != my_.views.committed) return;  // only who counts has kept the others waiting
  if (my_.views.newest->bans.size() >= base::limits::bans_max) return;  // all wait for it, as by `throttle`
  for (const member& m : my_.views.newest->members) {
    if (m.seat == my_.self || m.weight == 0 || !is_behind(m.seat) || !is_spared_by(*my_.views.newest, m))
      continue;
    if (my_.now < my_.peers.at(m.seat.process).behind_changed_at + my_.settings.inactive_timeout) continue;
    const std::string why = "its application was further behind than gcs.fc_limit allows for " +
                            std::to_string(my_.settings.inactive_timeout / std::chrono::milliseconds(1)) +
                            " ms (gcs.fc_policy=evict)";
    out_.say(base::level::warning, "evicts " + m.name + ": " + why);
    my_.lead->wanted.push_back({{}, 0, eviction{m.seat, m.name, why}, my_.identity.name, errc::ok, {}});
    return;
  }
}

// The member for whose application all wait; null if there is none.
const member* flow::awaited_application() const {
  const auto is_late = [](const auto& one) { return one.second.is_behind; };  // nearly always nobody is
  if (!my_.views.newest || (!is_behind_ && std::none_of(my_.peers.begin(), my_.peers.end(), is_late)))
    return nullptr;
  for (const member& m : my_.views.newest->members) {
    if (m.weight == 0 || !is_behind(m.seat)) continue;
    if (is_demoted_for_backlog(*my_.views.newest, m)) continue;
    return &m;
  }
  return nullptr;
}

}  // namespace hauberk::replica
