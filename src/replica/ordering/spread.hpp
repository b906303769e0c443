// Every sender brings its own payloads to every member that has no forwarder for them.
#pragma once

#include <compare>
#include <cstdint>
#include <vector>

#include "replica/basic_part.hpp"
#include "replica/ordering/batching.hpp"
#include "replica/ordering/forwarding.hpp"
#include "replica/ordering/outbox.hpp"
#include "replica/state/peer_data.hpp"
#include "replica/state/senders.hpp"

namespace hauberk::replica {

/// What a `resume` wants besides saying what is here.
enum class asks { nothing, order, payloads };

class spread : private basic_part {
 public:
  spread(const member_state& my, output& out, senders& senders, outbox& outbox, batching& batching,
         const forwarding& forwarding)
      : basic_part(my, out),
        senders_(senders),
        outbox_(outbox),
        batching_(batching),
        forwarding_(forwarding) {}

  // As a receiver.
  void handle(const peer& from, const data& m, bool is_relayed);
  void handle_forwarded(const peer& forwarder, const data& m);
  void send_resume(const peer& to, asks what);
  /// Asks senders to go back to what was dropped here, once there is room.
  void ask_again();
  /// As leader: tells the members whose payloads were relayed how far these have come.
  void send_receipts();
  /// As a new leader: the order goes on behind what is ordered, so what lies beyond a hole is asked for
  /// again.
  void close_holes();
  /// As leader, once all of that sender is ordered that can be.
  void close_hole(std::uint32_t index);

  // As a sender.
  /// New broadcasts of this member.
  void take(std::vector<base::buffer> payloads);
  void handle(const peer& from, const resume& m, bool is_relayed);
  /// Sends what the links take. `is_draining`: this leader orders nothing before the next view.
  void pump(bool is_draining);
  /// The chunks of this large broadcast of mine are on their way to a quorum.
  [[nodiscard]] bool is_spread(sequence_t mine) const;
  /// This seat is new: nobody has anything of mine.
  void begin_with(const peer& p) {
    cursors_[p] = {1, 0};
    milestones_[p] = {};
  }
  void note_new_seat(const peer& p) { cursors_[p] = {}; }
  void note_link_down(const peer& p);

 private:
  struct cursor {
    sequence_t next = 0;       ///< my broadcast to send next; 0 = it has not said where to go on
    std::uint64_t offset = 0;  ///< within it, when it travels in chunks

    auto operator<=>(const cursor&) const = default;
  };

  /// A member that holds the log up to `at` has my broadcasts before `next`.
  struct milestone {
    position_t at = 0;
    sequence_t next = 0;
  };

  [[nodiscard]] bool is_allowed(const peer& from, const data& m);
  pool::verdict put(const peer& from, sender& s, const data& m);
  [[nodiscard]] bool is_forwarded_to(const peer& p) const { return !forwarding_.forwarder_to(p).is_nil(); }
  void follow_holding(const peer& p);
  [[nodiscard]] bool takes_data(const peer& p) const;
  [[nodiscard]] bool is_midway(sequence_t mine) const;
  void pump_to(const std::vector<const peer*>& group);
  [[nodiscard]] bool is_full_for(const sender& s, const data& m) const;
  /// For a piece of the broadcast that comes next from `s`.
  [[nodiscard]] bool has_room_for(const sender& s, sequence_t next) const;
  void release_sent();
  [[nodiscard]] sequence_t first_owed_afar() const;

  senders& senders_;
  outbox& outbox_;
  batching& batching_;
  const forwarding& forwarding_;

  per_link<cursor> cursors_;
  per_link<milestone> milestones_;
};

}  // namespace hauberk::replica
