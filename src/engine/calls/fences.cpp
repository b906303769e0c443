// One fence: answered by a lease, or asked for and answered by the replica.
#include "engine/calls/fences.hpp"

#include <utility>

namespace hauberk::engine {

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
  const std::uint64_t id = ++newest_;
  waiting_.emplace(id, std::move(then));
  hold.unlock();
  strand_.post([this, id] { hand_on(id); });
}

void fences::hand_on(std::uint64_t id) {
  if (strand_.is_out) return answer(id, error(errc::closed, "this node has left the group"));
  if (!strand_.is_primary)
    return answer(id, error(errc::not_primary, "the quorum was lost before the fence was asked for"));
  asked_.insert(id);
  strand_.now = net::transport::now();  // later than the question: a lease may answer it
  strand_.replica->fence(strand_.now, id);
}

void fences::answer(std::uint64_t id, result<position_t> with) {
  asked_.erase(id);
  std::unique_lock hold(mutex_);
  const auto told = waiting_.extract(id);
  hold.unlock();
  if (told) told.mapped()(std::move(with));
}

void fences::fail(const error& why) {
  for (const std::uint64_t id : std::exchange(asked_, {})) answer(id, why);
}

void fences::end() {
  std::unique_lock hold(mutex_);
  const auto unanswered = std::exchange(waiting_, {});
  hold.unlock();
  for (const auto& [id, then] : unanswered) then(error(errc::closed, "this node has shut down"));
}

}  // namespace hauberk::engine
