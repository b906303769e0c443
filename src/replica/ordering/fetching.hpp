// Payloads that their sender did not bring: asked for from any member that holds them, and served to others.
#pragma once

#include <cstdint>
#include <map>

#include "replica/output.hpp"
#include "replica/state/pool.hpp"

namespace hauberk::replica {

class flow;
class catch_up;

class fetching {
 public:
  fetching(member_state& my, output& out, catch_up& catch_up, flow& flow)
      : my_(my), out_(out), catch_up_(catch_up), flow_(flow) {}

  void handle(peer& from, const fetch& m);
  void handle(peer& from, const fetched& m);

  /// Asks for what is lacking, if it is.
  void consider();
  /// Serves what others have asked for.
  void pump();

  /// The log was cut.
  void note_cut() { stuck_at_ = 0; }
  /// Another leader, or another history: everybody may have it again.
  void begin_anew();
  void forget_donor() { donor_ = uuid{}; }
  void forget_donor(const uuid& process);

  [[nodiscard]] time_point next_deadline() const;
  [[nodiscard]] std::uint64_t asked() const { return asked_; }

 private:
  void take_chunk(const peer& from, position_t at, const fetched& m);
  void drop_partial();
  /// How much of the broadcast in this place has come in chunks.
  [[nodiscard]] std::uint64_t partial(position_t at) const;
  bool serve(peer& p);
  [[nodiscard]] peer* choose_donor();
  [[nodiscard]] bool comes_unasked(const peer& source, position_t at) const;

  member_state& my_;
  output& out_;
  catch_up& catch_up_;
  flow& flow_;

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
  std::uint64_t asked_ = 0;
};

/// What to do when a gap fits no window: who lacks what, who could give its state, and how to avoid it.
[[nodiscard]] std::string transfer_words(const std::string& who, position_t upto, const std::string& donor,
                                         position_t window_start);

}  // namespace hauberk::replica
