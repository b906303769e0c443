// How a node starts. Without pc.bootstrap it joins its group. With it, it asks around first, and then
// starts a group, joins one, or refuses. A new node that pc.bootstrap_expect names first waits for the others
// instead. For the strand only.
#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "engine/expected_members.hpp"
#include "engine/probe.hpp"
#include "engine/state_file/kept_state.hpp"
#include "engine/strand.hpp"

namespace hauberk::engine {

class founding {
 public:
  /// `give_up` ends this node's stay before it began.
  founding(const settings& settings, strand& strand, const kept_state& kept,
           std::function<void(errc reason, const std::string& why)> give_up)
      : settings_(settings), strand_(strand), kept_(kept), give_up_(std::move(give_up)) {}

  /// A new history is to begin behind `end`, up to where the application can go through the history file.
  /// `deliver` gives it these entries, and returns how far it came.
  void offer_file(const recovered_position& end, std::function<position_t()> deliver) {
    on_file_ = end;
    deliver_file_ = std::move(deliver);
  }
  /// Joins, or asks around first. `self` is this process, and `file` its history file.
  void begin(const uuid& self, base::duration suspect_timeout, const replica::file_state& file,
             bool has_only_views);
  /// This node leaves, perhaps before it has begun.
  void stop() {
    probe_.reset();
    expected_.reset();
    hint_at_ = base::never;
  }
  /// Starts a group, joins one or gives up, once it is clear which.
  void decide();
  [[nodiscard]] base::time_point next_deadline() const {
    return std::min({hint_at_, probe_ ? probe_->deadline(strand_.now) : base::never,
                     expected_ && strand_.now < founds_from_ ? founds_from_ : base::never});
  }

  /// Why pc.bootstrap_expect has begun no group, as it was logged last; mostly empty.
  [[nodiscard]] const std::string& trouble() const { return trouble_; }

  // What the addresses answer that it has asked.

  void note_dial(std::uint64_t dial, const std::string& address) {
    if (probe_) probe_->handle_dial(dial, address);
  }
  void note_up(std::uint64_t dial) {
    if (probe_) probe_->handle_dial_up(dial);
  }
  void note_refused(std::uint64_t dial, const error& why);
  void note_failed(std::uint64_t dial, net::dial_failure why);
  void note_link(const uuid& process, const std::string& name) {
    if (probe_) probe_->handle_link(process, name, strand_.now);
  }
  void hear(const uuid& process, const replica::envelope& said);

 private:
  void start_history();
  void await_expected();
  void tell_waiting();
  [[nodiscard]] std::string why_no_new_group() const;
  [[nodiscard]] std::string obstacle() const;
  [[nodiscard]] recovered_position departure_in(const uuid& history) const;

  const settings& settings_;
  strand& strand_;
  const kept_state& kept_;
  const std::function<void(errc, const std::string&)> give_up_;
  std::optional<recovered_position> on_file_;
  std::function<position_t()> deliver_file_;
  std::optional<probe> probe_;                // while it asks around
  std::optional<expected_members> expected_;  // while it waits for them
  base::time_point founds_from_{};            // by then a live group at gmcast.peers has answered
  std::string with_history_, trouble_;        // the node for whose sake no new group begins; see `trouble`
  base::time_point hint_at_ = base::never;    // when a new node that has found no group says so
  recovered_position state_;                  // of the application, as far as this node can tell
  bool may_found_ = false;  // `settings::may_found`, where the state file does not know better
};

}  // namespace hauberk::engine
