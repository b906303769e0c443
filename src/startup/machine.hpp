// Decides how a node comes into a group: it joins, continues its history, begins a new one, or refuses. A
// state machine without I/O, whose rules are in README.md.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "startup/decision.hpp"
#include "startup/expected_members.hpp"
#include "startup/facts.hpp"
#include "startup/probe.hpp"

namespace hauberk::startup {

class machine {
 public:
  machine(facts of, base::time_point now);

  void handle_dial(std::uint64_t dial, const std::string& address);
  /// `is_certain`: it has brought a link, or nobody listens, or a node that will never be of this group.
  /// After no answer, or a certificate of another CA, a member may run there.
  void handle_dial_end(std::uint64_t dial, bool is_certain);
  /// A peer is in a group, and has refused the link for its policy.
  void handle_unlinked_group() { has_heard_unlinked_group_ = true; }
  void handle_link(const uuid& process, const std::string& name, base::time_point now);
  void handle_message(const uuid& process, const replica::envelope& said, const linked_peers& links,
                      base::time_point now);

  /// Once; nothing while it asks around or waits for the expected members.
  [[nodiscard]] std::optional<decision> next_decision(base::time_point now, const linked_peers& links);
  [[nodiscard]] base::time_point next_deadline(base::time_point now) const;

  /// Why a node without a past that it can use finds no group. Nothing once a group has been heard: that one
  /// says itself why it keeps this node out.
  [[nodiscard]] std::optional<reason> waits_for(const linked_peers& links) const;

 private:
  enum class stage : std::uint8_t { joining, awaiting_expected, asking, decided };
  [[nodiscard]] std::optional<decision> decide_by_expected(base::time_point now,
                                                           const linked_peers& links) const;
  [[nodiscard]] std::optional<decision> decide_by_answers(base::time_point now) const;

  const facts of_;
  stage stage_;
  probe probe_;
  expected_members expected_;
  const base::time_point founds_from_;  // by then a live group at gmcast.peers has answered
  bool has_heard_group_ = false;
  bool has_heard_unlinked_group_ = false;
};

}  // namespace hauberk::startup
