#include "wsrep/commit/rollbacks.hpp"

#include <algorithm>

namespace hauberk::wsrep {

void rollbacks::add(std::uint64_t transaction, bool is_known) {
  {
    const std::lock_guard hold(mutex_);
    rollback& one = open_[transaction];
    one = {one.added_at, one.is_known || is_known, false};
    if (is_known) unapplied_.insert(transaction);
    are_owed_ = true;
  }
  pay();
}

// One thread at a time, and `are_owed_` ends only when all are sent: transactions wait for that.
bool rollbacks::pay() {
  if (!are_owed_) return true;
  const std::lock_guard paying(paying_);
  for (;;) {
    std::unique_lock hold(mutex_);
    const auto owed = std::ranges::find_if(open_, [](const auto& each) { return !each.second.is_sent; });
    if (owed == open_.end()) {
      are_owed_ = false;
      return true;
    }
    const std::uint64_t transaction = owed->first;
    owed->second.is_sent = true;
    hold.unlock();
    wire::Message about;
    about.set_flags(abi::rolls_back | abi::runs_alone);
    about.set_transaction(transaction);
    about.set_server(server_.bytes.data(), server_.bytes.size());
    if (out_.send_note(about) == abi::ok) continue;
    hold.lock();
    if (const auto at = open_.find(transaction); at != open_.end()) at->second.is_sent = false;
    return false;
  }
}

void rollbacks::lose_sent() {
  const std::lock_guard hold(mutex_);
  for (auto& [transaction, how] : open_) how.is_sent = false;
  are_owed_ = !open_.empty();
}

bool rollbacks::end(std::uint64_t transaction) {
  const std::lock_guard hold(mutex_);
  const auto found = open_.extract(transaction);
  ended_.notify_all();
  return !found.empty() && found.mapped().is_known;
}

void rollbacks::note_unknown_end(std::uint64_t transaction) {
  const std::lock_guard hold(mutex_);
  unknown_ends_.insert(transaction);
}

bool rollbacks::may_commit(std::uint64_t transaction) {
  const std::lock_guard hold(mutex_);
  return unknown_ends_.contains(transaction);
}

std::set<std::uint64_t> rollbacks::unapplied() {
  const std::lock_guard hold(mutex_);
  return unapplied_;
}

void rollbacks::note_applied(std::uint64_t transaction) {
  const std::lock_guard hold(mutex_);
  unapplied_.erase(transaction);
  unknown_ends_.erase(transaction);
}

bool rollbacks::await(os::instant added_by, os::instant until) {
  std::unique_lock hold(mutex_);
  const auto have_ended = [&] {
    return std::ranges::none_of(open_, [&](const auto& one) { return one.second.added_at <= added_by; });
  };
  return ended_.wait(hold, have_ended, until);
}

// It may have the rows that a rollback has freed here, and the other servers still lock those. To be sent
// after that rollback is not enough: that may get lost with the quorum, which the reader may hear much later.
bool rollbacks::admit(os::instant since) {
  return pay() && await(since, os::now() + std::chrono::milliseconds(10));
}

}  // namespace hauberk::wsrep
