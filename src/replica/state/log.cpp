#include "replica/state/log.hpp"

#include <algorithm>
#include <utility>

#include "base/assert.hpp"

namespace hauberk::replica {
namespace {

/// Without short texts, and lists that have a small bound.
std::uint64_t memory_of(const view& what) {
  std::uint64_t bytes = sizeof(view) + what.removed.size() * sizeof(removal) + what.policy.text.size() +
                        what.policy.prepared.size();
  for (const member& one : what.members) bytes += sizeof(member) + one.card.size();
  for (const ban& one : what.bans) bytes += sizeof(ban) + one.text.size();
  return bytes;
}

}  // namespace

void log::reset(position_t start) {
  *this = log(large_bytes_);
  start_ = start;
}

epoch_t log::epoch_at(position_t at) const {
  HAUBERK_ASSERT(at + 1 >= start_ && at <= end(), "the epoch of a position in the window");
  return at + 1 == start_ ? base_epoch_ : entries_[at - start_].epoch;
}

void log::note_epoch(epoch_t epoch) { boundaries_.push_back({epoch, end() + 1}); }

void log::note_large(position_t at, std::uint64_t bytes) { large_.emplace(at, bytes); }

std::uint64_t log::large_from(position_t first) const {
  std::uint64_t most = 0;
  for (auto each = large_.lower_bound(first); each != large_.end(); ++each)
    most = std::max(most, each->second);
  return most;
}

void log::append_view(epoch_t epoch, view_ptr what) {
  append({epoch, 0, {}, 0, kind::view, false});
  view_bytes_ += memory_of(*what);
  views_.emplace(end(), std::move(what));
}

void log::forget_view(position_t at) {
  if (const auto gone = views_.extract(at)) view_bytes_ -= memory_of(*gone.mapped());
}

std::uint64_t log::memory_at(position_t at) const {
  return bytes_at(at) + (this->at(at).what == kind::view ? memory_of(*view_at(at)) : 0);
}

void log::append_noop(epoch_t epoch, std::vector<seat_id> dead) {
  append({epoch, 0, {}, 0, kind::noop, false});
  noops_.emplace(end(), std::move(dead));
}

entry log::pop_back() {
  const position_t at = end();
  entry out = entries_.pop_back();
  bytes_ -= entry_bytes + out.payload.size();
  if (!boundaries_.empty() && boundaries_.back().first == at) boundaries_.pop_back();
  forget_view(at);
  noops_.erase(at);
  large_.erase(at);
  return out;
}

void log::forget_notes_of_first() {
  forget_view(start_);
  noops_.erase(start_);
  large_.erase(start_);
  if (!boundaries_.empty() && boundaries_.front().first == start_) boundaries_.pop_front();
}

position_t log::message_before(position_t at) const {
  do {
    --at;
  } while (holds(at) && this->at(at).what != kind::message);
  return holds(at) ? at : 0;
}

view_ptr log::view_at(position_t at) const {
  const auto found = views_.find(at);
  HAUBERK_ASSERT(found != views_.end(), "a view entry has its view");
  return found->second;
}

const std::vector<seat_id>& log::dead_at(position_t at) const {
  const auto found = noops_.find(at);
  HAUBERK_ASSERT(found != noops_.end(), "a no-op entry has its list");
  return found->second;
}

position_t log::announceable_from() const {
  const auto falls = [](const boundary& later, const boundary& earlier) {
    return later.epoch < earlier.epoch;
  };
  const auto newest_fall = std::adjacent_find(boundaries_.rbegin(), boundaries_.rend(), falls);
  if (newest_fall != boundaries_.rend()) return newest_fall->first;
  const bool falls_from_base = !boundaries_.empty() && boundaries_.front().epoch < base_epoch_;
  return falls_from_base ? boundaries_.front().first : start_;
}

std::vector<boundary> log::boundaries() const {
  std::vector<boundary> all;
  if (start_ > 1) all.push_back({base_epoch_, start_ - 1});
  all.insert(all.end(), boundaries_.begin(), boundaries_.end());
  return all;
}

}  // namespace hauberk::replica
