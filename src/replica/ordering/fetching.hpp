// Payloads that their sender did not bring: asked for from any member that holds them.
#pragma once

#include <cstdint>
#include <map>

#include "replica/basic_part.hpp"
#include "replica/next_step.hpp"
#include "replica/ordering/forwarding.hpp"
#include "replica/state/log_writer.hpp"
#include "replica/state/peer_data.hpp"
#include "replica/state/pool.hpp"
#include "replica/state/senders.hpp"

namespace hauberk::replica {

class fetching : private basic_part {
 public:
  fetching(const member_state& my, output& out, log_writer& log, senders& senders,
           const forwarding& forwarding)
      : basic_part(my, out), log_(log), senders_(senders), forwarding_(forwarding) {}

  void handle(const peer& from, const fetched& m);

  /// Asks for what is lacking, if it is.
  [[nodiscard]] next_step consider();

  /// The log was cut.
  void note_cut() { stuck_at_ = 0; }
  /// Another leader, or another history: everybody may have it again.
  void begin_anew();
  void forget_donor() { donor_ = uuid{}; }
  void forget_donor(const uuid& process);

  /// When it last brought what I had fetched; nil = never.
  [[nodiscard]] time_point served_at(const peer& p) const { return served_at_[p]; }
  [[nodiscard]] time_point next_deadline() const;
  [[nodiscard]] std::uint64_t asked() const { return asked_; }

 private:
  struct donors {
    const peer* best = nullptr;
    const peer* moved_on = nullptr;  ///< if the leader's window has passed what I lack: one whose window has
  };

  void take_chunk(const peer& from, position_t at, const fetched& m);
  void drop_partial();
  /// How much of the broadcast in this place has come in chunks.
  [[nodiscard]] std::uint64_t partial(position_t at) const;
  void ask(const peer& source, position_t at, bool may_still_come);
  [[nodiscard]] donors choose_donor() const;
  [[nodiscard]] bool is_crossing(position_t at, bool may_still_come) const;
  [[nodiscard]] bool is_in_flow(position_t at) const;
  [[nodiscard]] bool comes_unasked(const peer& source, position_t at) const;
  [[nodiscard]] bool is_ahead_of_sender(position_t at) const;

  log_writer& log_;
  senders& senders_;
  const forwarding& forwarding_;

  uuid donor_;
  position_t last_ = 0;  ///< asked for up to here
  time_point until_{};   ///< its patience with the donor
  position_t stuck_at_ = 0;
  time_point stuck_since_{};
  pool partial_;  ///< a large one that comes in chunks: …
  seat_id partial_from_;
  sequence_t partial_sequence_ = 0;  ///< … that broadcast of that seat, wherever it stands; 0 = none
  position_t partial_at_ = 0;        ///< where it stood last
  bool has_gap_ = false;             ///< between what is here and what comes
  std::map<uuid, position_t> gone_;  ///< peers that no longer have what I need, and from where on
  per_link<time_point> served_at_;
  std::uint64_t asked_ = 0;
};

}  // namespace hauberk::replica
