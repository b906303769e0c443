// As leader: which keepers the next view names (DURABLE 5, 6).
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "replica/durable/storing.hpp"
#include "replica/membership/leaving.hpp"
#include "replica/membership/requests.hpp"
#include "replica/state/member_state.hpp"

namespace hauberk::replica {

/// `all` without the oldest of those that are `absent`, as many as make the quorum smallest.
/// At least `remaining` stay.
[[nodiscard]] std::vector<keeper> without_absent(std::vector<keeper> all, const std::vector<keeper>& absent,
                                                 std::size_t remaining = 0);

class keeper_changes {
 public:
  keeper_changes(const member_state& my, const storing& storing, const leaving& leaving,
                 const requests& requests)
      : my_(my), storing_(storing), leaving_(leaving), requests_(requests) {}

  /// The keepers of the next view; nothing if they stay as they are. The newest view is committed.
  [[nodiscard]] std::optional<keeper_set> next_step() const;
  /// At every member, since it may lead later.
  void note_committed(const keeper_set& keepers);
  /// The same, in each step.
  void note_absent();
  /// Time alone changes no keeper.
  [[nodiscard]] bool is_settled() const;
  /// Nobody may leave yet: the keepers have to change first, and that may need its file.
  [[nodiscard]] bool holds_leavers() const;
  /// The next eviction has to wait until no file in a quorum names its member as a keeper: that could not
  /// come back.
  [[nodiscard]] bool holds_eviction() const;
  /// See `replica::await_keepers`.
  void await(std::vector<std::string> names) { awaited_ = std::move(names); }
  /// The policy promises durability, and the keepers cannot give it yet.
  [[nodiscard]] bool holds_messages() const;

 private:
  void note_awaited(const std::vector<keeper>& keepers);
  [[nodiscard]] bool can_store(const std::vector<keeper>& keepers) const;
  [[nodiscard]] bool is_banned(const std::string& name) const;
  [[nodiscard]] bool is_dismissed(const keeper& one) const;
  [[nodiscard]] std::vector<keeper> with_dropped(std::vector<keeper> all) const;
  [[nodiscard]] std::vector<keeper> present() const;
  [[nodiscard]] std::vector<keeper> wanted() const;
  [[nodiscard]] std::optional<keeper_set> begin() const;
  [[nodiscard]] std::optional<keeper_set> finish() const;

  const member_state& my_;
  const storing& storing_;
  const leaving& leaving_;
  const requests& requests_;

  std::vector<keeper> dropped_;  ///< because they were absent; the newest first
  std::vector<std::string> awaited_;
  time_point awaited_until_ = base::never;  ///< set once most of them are keepers
  std::map<std::string, time_point> absent_since_;
};

}  // namespace hauberk::replica
