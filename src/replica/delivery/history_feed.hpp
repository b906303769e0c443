// Entries on their way to this node's history file, and how far that file agrees with the log.
#pragma once

#include <optional>

#include "replica/past.hpp"
#include "replica/state/member_state.hpp"

namespace hauberk::replica {

class history_feed {
 public:
  explicit history_feed(const member_state& my) : my_(my) {}

  /// The next record behind `after`, up to `upto` or what is committed. What has left the log is passed over.
  [[nodiscard]] std::optional<past> next(position_t after, std::optional<position_t> upto = {});
  /// See `replica::compare`.
  [[nodiscard]] file_comparison compare(const file_state& file) const;
  /// Up to here the file had everything when it last asked; nothing = there is none.
  [[nodiscard]] std::optional<position_t> taken() const { return taken_; }
  /// What is committed, and the tail that a keeper may write behind that.
  [[nodiscard]] position_t writable() const;

 private:
  [[nodiscard]] bool keeps_end_of(const file_state& file, position_t shared) const;

  const member_state& my_;

  std::optional<position_t> taken_;
};

}  // namespace hauberk::replica
