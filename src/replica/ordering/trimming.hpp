// What is stable (held by all members with weight), and how much of the log stays in memory for members that
// lack it.
#pragma once

#include <cstdint>

#include "replica/delivery/history_feed.hpp"
#include "replica/state/log_writer.hpp"
#include "replica/state/member_state.hpp"

namespace hauberk::replica {

class trimming {
 public:
  trimming(const member_state& my, log_writer& log, const history_feed& feed)
      : my_(my), log_(log), feed_(feed) {}

  void trim();
  /// Up to here every member with weight has all entries.
  [[nodiscard]] position_t held_by_weighted() const;
  /// How many bytes may be in the log before all members with weight hold them.
  [[nodiscard]] std::uint64_t unstable_max() const;

 private:
  [[nodiscard]] position_t held_by_all(const view& in) const;
  void trim_window(position_t lacked);
  [[nodiscard]] bool is_data_awaited() const;
  [[nodiscard]] bool is_view_for_joiners(position_t at) const;
  [[nodiscard]] bool waits_for_file() const;
  [[nodiscard]] position_t pinned_from() const;
  [[nodiscard]] position_t missed_from() const;

  const member_state& my_;
  log_writer& log_;
  const history_feed& feed_;
};

}  // namespace hauberk::replica
