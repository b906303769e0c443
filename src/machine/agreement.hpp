// Compares this member's hashes with those of the others (README.md, "Agreement"). It has no I/O.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "hauberk/events.hpp"
#include "machine/note.hpp"

namespace hauberk::machine {

/// It is stored with the state, and copied with it.
struct result_hash {
  position_t since = 0;        ///< it covers the results behind this position
  std::uint64_t value = 0;     ///< a sum, so that a member can add what another one knows of earlier results
  position_t agreed_upto = 0;  ///< the last check at which most members had the same
  position_t outvoted_at = 0;  ///< the first check since at which most had another one; 0 = none

  void add(position_t at, std::string_view result);
  bool operator==(const result_hash&) const = default;
};

class agreement {
 public:
  agreement(std::string own_name, result_hash& own) : name_(std::move(own_name)), own_(own) {}

  // In the order of the log.
  void note_command() { needs_check_ = true; }
  void take_check(position_t at, std::uint64_t members, std::optional<std::uint64_t> state_hash);
  void take_report(const note& report);
  /// `is_own`: this member is in it.
  void take_view(const view& now, bool is_own);
  /// It has left its group, and a copy may replace its state.
  void leave();

  [[nodiscard]] bool needs_check() const { return needs_check_; }
  /// On the newest check, once.
  [[nodiscard]] std::optional<note> take_own_report();
  /// The members that differ from this one.
  [[nodiscard]] std::size_t differing() const { return differences_.size(); }
  [[nodiscard]] bool is_outvoted() const { return own_.outvoted_at != 0; }
  /// Empty if this member may give that one a copy.
  [[nodiscard]] std::string objection_to_copy(const std::string& joiner) const;
  /// For operators; empty if all agree.
  [[nodiscard]] std::string problem() const;

 private:
  struct round {
    std::uint64_t members = 0;
    note own;
    std::map<std::string, note> others{};
  };
  struct difference {
    position_t first = 0, last = 0;
    bool is_of_results = false;
  };
  void adopt_earlier_results(const note& own, const note& other);
  void count_votes(const round& of, const note& newest);

  const std::string name_;
  result_hash& own_;
  std::map<position_t, round> rounds_;
  std::map<std::string, difference> differences_;
  bool is_member_ = false, needs_check_ = false, owes_report_ = false;
};

}  // namespace hauberk::machine
