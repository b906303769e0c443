// Every beat says how far its sender's application is behind the commits. If that is above the limit, the
// group's policy decides: all wait with new broadcasts, or the member loses its weight, or it is evicted.
// What a silent member said last does not count.
#include "replica/delivery/flow.hpp"

#include <algorithm>
#include <utility>

#include "replica/lookup.hpp"

namespace hauberk::replica {

// A member is behind from above the limit until it is below half of it, for a quarter of a beat at least. So
// it is reported now and then, not with every message. The window bounds how far an application can be
// behind, so a larger limit would never be reached.
bool flow::measure(position_t done) {
  const position_t offered = std::exchange(offered_, my_.progress.released());
  const std::uint64_t part = is_behind_ ? 2 : 1;
  const std::uint64_t bytes = std::min(my_.settings.backlog_bytes_max, my_.settings.window_bytes / 2) / part;
  const std::uint64_t entries = my_.settings.backlog_entries_max / part;
  const bool is_over = backlog_in_log() > bytes || spools_without_weight() ||
                       (my_.settings.backlog_entries_max != 0 && offered > done + entries);
  const bool is_behind = is_over && my_.primary.is_primary() && !my_.identity.arbitrator;
  if (is_behind == is_behind_ || my_.now < changed_at_ + my_.settings.keepalive_period / 4) return false;
  is_behind_ = is_behind;
  changed_at_ = my_.now;
  return true;
}

// What was committed at this very moment does not count, since the application could not take it yet.
std::uint64_t flow::backlog_in_log() const {
  const std::uint64_t bytes = my_.progress.backlog_bytes();
  return bytes - std::min(bytes, my_.progress.released_bytes() - counted_bytes_);
}

// Such a member is not to get its weight before its application has caught up. One that has weight keeps it.
bool flow::spools_without_weight() const {
  const member* me = spooled_bytes_ != 0 && my_.views.newest ? my_.views.newest->find(my_.self) : nullptr;
  return me != nullptr && me->weight == 0;
}

void flow::handle(const peer& from, const beat& m) {
  application& its = others_[from];
  its.backlog = m.backlog;
  takes_bytes_[from] = m.takes_bytes;
  if (std::exchange(its.is_behind, m.is_behind) != m.is_behind) its.changed_at = my_.now;
}

// Nobody waited for the application of a member before that counted.
void flow::note_committed(const view& v) {
  for (const member& m : v.members) {
    const member* before = my_.views.committed ? my_.views.committed->find(m.seat) : nullptr;
    const peer* p =
        m.weight > 0 && (before == nullptr || before->weight == 0) ? my_.find_peer(m.seat.process) : nullptr;
    if (p != nullptr) others_[*p].changed_at = my_.now;
  }
}

bool flow::is_behind(const seat_id& seat) const {
  if (seat == my_.self) return is_behind_;
  const peer* p = my_.find_seated(seat);
  return p != nullptr && others_[*p].is_behind && !my_.is_suspected(seat);
}

// It has kept up for a while. So a demoted member does not come and go with every burst.
bool flow::keeps_up(const seat_id& seat) const {
  if (is_behind(seat)) return false;
  const peer* p = my_.find_peer(seat.process);
  if (p == nullptr || changed_at(*p) == time_point{}) return true;
  return my_.now >= changed_at(*p) + my_.settings.suspect_timeout;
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
bool flow::applies_first(const member& m, const peer& p) {
  if (!is_spared_by(*my_.views.newest, m)) return false;
  application& its = others_[p];
  if (!its.is_behind && its.backlog <= my_.settings.backlog_bytes_max / 2) return false;
  constexpr std::uint64_t not_yet = ~std::uint64_t{0};  // soon there may be more: not all has come
  const bool is_first =
      its.gauged_at == time_point{} || p.last_beat_at > its.gauged_at + 2 * my_.settings.inactive_timeout;
  const duration span =
      its.gauged == not_yet ? my_.settings.suspect_timeout / 2 : my_.settings.inactive_timeout;
  if (!is_first && p.last_beat_at < its.gauged_at + span) return its.is_gaining;
  its.is_gaining = is_first || its.backlog < its.gauged;
  its.gauged = is_first ? not_yet : its.backlog;
  its.gauged_at = p.last_beat_at;
  return its.is_gaining;
}

const member* flow::awaited_application() const {
  // Nearly always nobody is.
  const auto is_late = [&](const auto& one) { return others_[one.second].is_behind; };
  if (!my_.views.newest || (!is_behind_ && std::ranges::none_of(my_.peers, is_late))) return nullptr;
  return find_where(my_.views.newest->members, [&](const member& m) {
    return m.weight > 0 && is_behind(m.seat) && !is_demoted_for_backlog(*my_.views.newest, m);
  });
}

std::optional<payload_limit> flow::tightest_limit() const {
  std::optional<payload_limit> least;
  for (const auto& [process, p] : my_.peers) {
    const std::uint64_t bytes = takes_bytes_[p];
    if (bytes == 0 || (least && least->bytes <= bytes) || !my_.views.newest) continue;
    if (const member* m = my_.views.newest->find_process(process)) least = {bytes, m->name};
  }
  return least;
}

}  // namespace hauberk::replica
