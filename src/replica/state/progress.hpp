// How far a member is in its log. Each position changes through the calls here, which keep this invariant:
//
//   delivered ≤ released ≤ applied ≤ committed ≤ held,   stable ≤ committed,   and what is committed stays
//   so.
#pragma once

#include <algorithm>
#include <cstdint>

#include "base/assert.hpp"
#include "hauberk/types.hpp"

namespace hauberk::replica {

class progress {
 public:
  /// Entries and payloads up to here are here.
  [[nodiscard]] position_t held() const { return held_; }
  /// Committed in the group; may lie beyond `held`.
  [[nodiscard]] position_t commit_known() const { return commit_known_; }
  /// Committed, and here.
  [[nodiscard]] position_t committed() const { return std::min(commit_known_, held_); }
  /// Commit was acted on up to here (views).
  [[nodiscard]] position_t applied() const { return applied_; }
  /// The application may have this much: all that is applied, or in a durable group what of it is stored.
  [[nodiscard]] position_t released() const { return released_; }
  /// Entries wait until they are stored.
  [[nodiscard]] bool is_durable() const { return is_durable_; }
  /// The entry behind `released` need not wait any more.
  [[nodiscard]] bool can_release() const {
    return released_ < applied_ && (!is_durable_ || released_ < stored_);
  }
  [[nodiscard]] position_t delivered() const { return delivered_; }
  /// Held by all weighted members, as far as I know myself.
  [[nodiscard]] position_t stable() const { return stable_; }
  /// By my application, before it joined.
  [[nodiscard]] position_t brought() const { return brought_; }
  /// Of the entries that are released and not delivered.
  [[nodiscard]] std::uint64_t backlog_bytes() const { return backlog_bytes_; }
  /// Of all entries that were ever released.
  [[nodiscard]] std::uint64_t released_bytes() const { return released_bytes_; }
  /// Of the entries that are applied and not released.
  [[nodiscard]] std::uint64_t unstored_bytes() const { return unstored_bytes_; }

  /// The log begins anew behind `position`, up to which everything counts as delivered.
  void restart(position_t position) {
    held_ = commit_known_ = applied_ = stored_ = released_ = delivered_ = stable_ = brought_ = position;
    backlog_bytes_ = unstored_bytes_ = 0;
  }
  void hold_upto(position_t position) {
    HAUBERK_ASSERT(position >= held_, "only a cut takes back what is held");
    held_ = position;
  }
  void cut_to(position_t position) {
    HAUBERK_ASSERT(position >= committed(), "what is committed is never cut");
    held_ = std::min(held_, position);
  }
  void commit_upto(position_t position) { commit_known_ = std::max(commit_known_, position); }
  /// What is held from now on may be of another history than the commits that were heard of.
  void forget_commits_beyond_held() {
    commit_known_ = committed();
    stored_ = std::min(stored_, commit_known_);
  }
  /// Returns the position of that entry.
  position_t apply_next(std::uint64_t bytes) {
    HAUBERK_ASSERT(applied_ < committed(), "only what is committed is applied");
    unstored_bytes_ += bytes;
    return ++applied_;
  }
  void store_upto(position_t position) { stored_ = std::max(stored_, position); }
  void set_durable(bool is_durable) { is_durable_ = is_durable; }
  void release_next(std::uint64_t bytes) {
    HAUBERK_ASSERT(can_release(), "only what is stored is released");
    unstored_bytes_ -= bytes;
    backlog_bytes_ += bytes;
    released_bytes_ += bytes;
    ++released_;
  }
  void deliver_upto(position_t position, std::uint64_t bytes) {
    HAUBERK_ASSERT(position > delivered_ && position <= released_, "what is released is delivered, once");
    delivered_ = position;
    backlog_bytes_ -= bytes;
  }
  void stabilize_upto(position_t position) {
    HAUBERK_ASSERT(position <= committed(), "what is stable is committed");
    stable_ = std::max(stable_, position);
  }

 private:
  position_t held_ = 0, commit_known_ = 0, applied_ = 0, delivered_ = 0, stable_ = 0, brought_ = 0;
  position_t stored_ = 0, released_ = 0;  ///< `stored_` may lie beyond `held`
  bool is_durable_ = false;
  std::uint64_t backlog_bytes_ = 0, released_bytes_ = 0, unstored_bytes_ = 0;
};

}  // namespace hauberk::replica
