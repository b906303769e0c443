// Payloads cross to each segment once (segments.md). Every member chooses who of its segment brings it the
// payloads of each far sender, and says so in its beats.
#pragma once

#include <cstdint>
#include <vector>

#include "replica/basic_part.hpp"
#include "replica/state/peer_data.hpp"

namespace hauberk::replica {

class forwarding : private basic_part {
 public:
  forwarding(const member_state& my, output& out) : basic_part(my, out) {}

  /// Of its newest beat.
  void handle(const peer& from, const subscription& m);
  /// For my next beat to it.
  [[nodiscard]] subscription subscription_to(const peer& p) const;

  // As a receiver.
  struct changes {
    bool is_any = false;              ///< the others have to hear of it
    std::vector<const peer*> direct;  ///< senders that have to bring their payloads themselves again
  };
  [[nodiscard]] bool is_choice_due() const { return is_due_ || leader_ != my_.leader(); }
  [[nodiscard]] changes choose();
  /// Who brings me that sender's payloads; nil = the sender itself.
  [[nodiscard]] const uuid& forwarder_of(const peer& sender) const { return choices_[sender].forwarder; }

  // As a sender.
  /// Who brings my payloads to that member; nil = I do.
  [[nodiscard]] const uuid& forwarder_to(const peer& p) const { return heard_[p].forwarder; }

  // As a forwarder.
  /// `m` has come from its sender.
  void pass_on(const peer& sender, const data& m);
  /// Once in a keepalive period: a forwarder that has fallen behind lets another member try.
  void consider_resting();
  [[nodiscard]] std::uint64_t forwarded_bytes() const { return forwarded_bytes_; }

 private:
  struct choice {
    uuid forwarder;
    time_point direct_until{};  ///< no forwarder is chosen before
  };
  /// A member of this segment.
  struct neighbour {
    const member* as;
    const peer* at;  ///< null = this one
  };

  /// Where others were at `since`. It is set anew when this member holds that much.
  struct mark {
    position_t upto = 0;
    time_point since{};
  };

  [[nodiscard]] duration lag_behind(mark& last, position_t newest) const;
  [[nodiscard]] std::vector<neighbour> neighbours() const;
  [[nodiscard]] uuid best_for(const peer& sender, std::size_t turn, const std::vector<neighbour>& all) const;
  [[nodiscard]] bool reaches(const neighbour& one, const peer& sender) const;
  [[nodiscard]] bool is_fellow(const peer& p) const;
  [[nodiscard]] bool wants(const peer& p, const uuid& sender) const;
  [[nodiscard]] bool is_wanted(const uuid& sender) const;
  [[nodiscard]] bool is_resting() const { return my_.now < rests_until_; }

  per_process<choice> choices_;
  per_link<subscription> heard_;
  bool is_due_ = false;
  uuid leader_;  ///< at the last choice
  mark ordered_, committed_;
  time_point rests_until_{};
  std::uint64_t forwarded_bytes_ = 0;
};

}  // namespace hauberk::replica
