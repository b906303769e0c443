// One fence: answered by a lease, or asked for and answered by the replica.
#include "engine/calls/fences.hpp"

#include <utility>

namespace hauberk::engine {

/// On a longer line, to wait for the round before would cost a caller more than sharing saves.
constexpr base::duration short_line = std::chrono::microseconds(500);

// The clock is read first: what was committed before this call began is covered by what is published then.
std::optional<position_t> fences::leased() {
  const auto now = net::transport::now().time_since_epoch().count();
  if (now >= lease_.until.load()) return std::nullopt;
  const position_t at = lease_.at.load();
  if (now >= lease_.renew_from.load() && !lease_.is_wanted.exchange(true))
    strand_.post([this] {
      lease_.is_wanted = false;
      if (!strand_.is_out) strand_.replica->renew_fence_lease(strand_.now);
    });
  if (at == 0) return std::nullopt;
  leased_.fetch_add(1, std::memory_order_relaxed);
  return at;
}

void fences::publish_lease() {
  const replica::fence_lease now =
      strand_.is_out ? replica::fence_lease() : strand_.replica->lease_on_fences();
  const auto set = [](auto& to, auto value) {
    if (to.load(std::memory_order_relaxed) != value) to.store(value);
  };
  set(lease_.at, now.at);  // first: a lease that begins must not be seen with the answer of the one before
  set(lease_.until, now.until.time_since_epoch().count());
  set(lease_.renew_from, now.renew_from.time_since_epoch().count());
  if (const std::uint64_t leased = answered_by_lease(); leased != noted_ && !strand_.is_out)
    strand_.replica->note_leased_fences(leased - std::exchange(noted_, leased));
}

void fences::ask(answer_t then) {
  std::unique_lock hold(mutex_);
  gathered_.push_back(std::move(then));
  if (std::exchange(is_attended_, true)) return;
  hold.unlock();
  strand_.post_for_commit([this] { hand_on(); });
}

// All that have gathered are one question. Its answer may have to wait for entries that are on their way to
// the disks, and then no later fence waits behind it.
void fences::hand_on() {
  const replica::status now = strand_.replica->current();
  const bool is_short = longest_line_ < short_line && now.released >= now.log_end;
  std::unique_lock hold(mutex_);
  is_attended_ = !gathered_.empty() && is_short;
  if (gathered_.empty()) return;
  const std::uint64_t id = ++newest_;
  if (is_attended_) shared_round_ = id;
  strand_.now = net::transport::now();  // later than the questions: a lease may answer them
  asked_.emplace(id, std::exchange(gathered_, {}));
  hold.unlock();
  if (strand_.is_out) return answer(id, error(errc::closed, "this node has left the group"));
  if (!strand_.is_primary)
    return answer(id, error(errc::not_primary, "the quorum was lost before the fence was asked for"));
  strand_.replica->fence(strand_.now, id);
}

void fences::answer(std::uint64_t id, const result<position_t>& with) {
  std::unique_lock hold(mutex_);
  const auto told = asked_.extract(id);
  if (id == shared_round_ && told) is_attended_ = !gathered_.empty();
  const bool begins_next = id == shared_round_ && told && is_attended_;
  hold.unlock();
  if (!told) return;
  if (begins_next) strand_.post_for_commit([this] { hand_on(); });
  for (const answer_t& then : told.mapped()) then(with);
}

void fences::fail(const error& why) {
  std::unique_lock hold(mutex_);
  std::vector<std::uint64_t> open;
  for (const auto& [id, one] : asked_) open.push_back(id);
  hold.unlock();
  for (const std::uint64_t id : open) answer(id, why);
}

void fences::end() {
  std::unique_lock hold(mutex_);
  asked_[++newest_] = std::exchange(gathered_, {});
  const auto unanswered = std::exchange(asked_, {});
  hold.unlock();
  for (const auto& [id, one] : unanswered)
    for (const answer_t& then : one) then(error(errc::closed, "this node has shut down"));
}

}  // namespace hauberk::engine
