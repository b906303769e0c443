#include "replica/delivery/lag.hpp"

#include <algorithm>
#include <utility>

namespace hauberk::replica {
namespace {

using std::chrono::milliseconds;

/// Broadcasts that wait for less are not worth a word.
constexpr duration stall_min = std::chrono::seconds(2);

std::uint32_t in_ms(duration span) {
  return static_cast<std::uint32_t>(std::min<std::int64_t>(span / milliseconds(1), UINT32_MAX));
}

}  // namespace

position_t lag::applied() const { return application_ ? application_->applied : my_.progress.delivered(); }

// Marks lie further apart the older the first one is, so there are some hundreds at most.
duration lag::age_of_backlog() {
  const position_t committed = my_.progress.commit_known();
  const position_t applied = this->applied();
  if (!marks_.empty() && marks_.back().upto > committed) marks_.clear();  // of another history
  while (!marks_.empty() && marks_.front().upto <= applied) marks_.pop_front();
  if (committed <= applied || my_.identity.arbitrator) return {};
  const duration age = marks_.empty() ? duration() : my_.now - marks_.front().at;
  if (!marks_.empty() && my_.now < marks_.back().at + std::max<duration>(milliseconds(10), age / 64))
    marks_.back().upto = committed;
  else if (marks_.empty() || marks_.back().upto < committed)
    marks_.push_back({committed, my_.now});
  return age;
}

// An application that keeps up shows the speed of the writers, and not its own.
std::uint32_t lag::measure_catch_up_ms() {
  constexpr duration keeps_up_within = milliseconds(250);
  if (behind_ < keeps_up_within) {
    speed_.reset();
    return 0;
  }
  if (!speed_) speed_.emplace(my_.now, applied());
  speed_->note(my_.now, applied());
  const double seconds = speed_->time_for(my_.progress.commit_known() - applied(), my_.now).count();
  return static_cast<std::uint32_t>(std::min<double>(1000 * seconds, UINT32_MAX));
}

// A member lags from above the limit until it has been below a quarter of it for as long as the limit. One
// that takes no clients says by itself when it has caught up.
void lag::measure(bool is_waiting, sequence_t first_open) {
  behind_ = age_of_backlog();
  const duration limit = my_.settings.lag_max;
  const bool serves = my_.primary.is_primary() && (!application_ || application_->takes_clients);
  const bool is_over = limit != duration() && behind_ > limit;
  if (!serves || limit == duration())
    lags_until_ = {};
  else if (is_over || (my_.now < lags_until_ && behind_ > limit / 4))
    lags_until_ = my_.now + limit;
  is_outrun_ = my_.now < lags_until_ && (is_outrun_ || (is_over && is_another_near()));

  if (std::exchange(first_open_, first_open) != first_open || !is_waiting || !my_.primary.is_primary() ||
      waits_since_ == time_point{})
    waits_since_ = my_.now;
  const duration waited = my_.now - waits_since_;
  own_ = {.lag_ms = in_ms(behind_),
          .stall_ms = waited < stall_min ? 0 : in_ms(waited),
          .is_lagging = is_over || my_.now < lags_until_,
          .takes_no_clients = !serves,
          .catch_up_ms = measure_catch_up_ms()};
  is_failover_slow_ = is_failover_slow_ && are_all_standbys_slow();
}

void lag::handle(const peer& from, const beat& m) {
  others_[from] = m.delays;
  if (m.delays.catch_up_ms != 0) is_failover_slow_ = are_all_standbys_slow();
}

const peer* lag::standby(const member& m) const {
  const peer* p = my_.find_peer(m.seat.process);
  if (m.arbitrator || m.seat == my_.self || p == nullptr || my_.is_suspected(m.seat)) return nullptr;
  return of(*p).takes_no_clients ? nullptr : p;
}

// It takes two, so that one slow member never delays the others.
bool lag::are_all_standbys_slow() const {
  const duration limit = my_.settings.failover_max;
  if (limit == duration() || !my_.views.committed) return false;
  std::size_t slow = 0;
  for (const member& m : my_.views.committed->members) {
    const peer* const other = standby(m);
    if (other == nullptr) continue;
    if (milliseconds(of(*other).catch_up_ms) <= limit) return false;
    ++slow;
  }
  return slow >= 2;
}

// By half of the limit: members that fall behind together, as in a long change of a schema, do not each count
// on the other.
bool lag::is_another_near() const {
  const auto is_near = [this](const member& m) {
    const peer* const other = standby(m);
    if (other == nullptr) return false;
    const member_delays& its = of(*other);
    const duration since = its.lag_ms == 0 ? duration() : my_.now - other->last_beat_at;
    return !its.is_lagging && milliseconds(its.lag_ms) + since < my_.settings.lag_max / 2;
  };
  return my_.views.committed && std::ranges::any_of(my_.views.committed->members, is_near);
}

// A burst that is applied at once delays nobody.
position_t lag::paced_by() const {
  constexpr duration burst_max = milliseconds(50);
  const bool counts = application_ && application_->paces_senders &&
                      my_.settings.policy == flow_policy::throttle && behind_ > burst_max;
  return counts ? std::min(application_->applied, my_.progress.delivered()) : my_.progress.delivered();
}

}  // namespace hauberk::replica
