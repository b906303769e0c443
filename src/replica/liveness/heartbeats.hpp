// Beats are numbered, sent to all members in every keepalive period, and echoed. They show who is alive and
// which links work, and say in which epoch and view each member is.
#pragma once

#include <algorithm>
#include <cstdint>
#include <deque>
#include <optional>
#include <utility>

#include "replica/basic_part.hpp"
#include "replica/delivery/flow.hpp"
#include "replica/delivery/lag.hpp"
#include "replica/leadership/pledges.hpp"
#include "replica/ordering/forwarding.hpp"
#include "replica/state/peer_data.hpp"
#include "replica/state/peers.hpp"

namespace hauberk::replica {

class heartbeats : private basic_part {
 public:
  heartbeats(const member_state& my, output& out, peer_table& peers, const flow& flow, const lag& lag,
             const pledges& pledges, const forwarding& forwarding)
      : basic_part(my, out),
        peers_(peers),
        flow_(flow),
        lag_(lag),
        pledges_(pledges),
        forwarding_(forwarding) {}

  /// What a beat has shown.
  struct news {
    bool is_newest = false;  ///< else it was overtaken by a later one, on another way
    bool have_links_changed = false;
  };
  [[nodiscard]] news handle(peer& from, const beat& m, bool is_relayed);

  void note_link_up(peer& p);
  /// Its address refuses dials. True if that is news, and a sign of its death.
  bool note_refused(peer& p);
  /// As leader: it is to be removed, and its beats no longer count. Or not any more.
  void condemn(const peer& p, bool is_condemned) { links_[p].is_condemned = is_condemned; }
  /// This member has won, so it has every view that was committed: all echoes count.
  void count_rival_echoes();

  void beat_all();
  void beat_to(peer& p);
  /// Beats to all with the next flush, since somebody waits for the echoes.
  void beat_soon() { is_due_ = true; }
  /// The same, and all are asked to echo at once. Returns a number that no earlier beat has reached.
  [[nodiscard]] std::uint64_t ask_for_echoes();
  [[nodiscard]] std::uint64_t ask_leader_for_echo();
  /// Beats to the leader with the next flush, since it waits for my echo.
  void echo_soon() { is_echo_due_ = true; }
  void beat_what_is_due();

  /// When it is this member's turn again.
  [[nodiscard]] time_point next_turn() const { return next_turn_; }
  void begin_turn();
  void have_turn_within(duration span) { next_turn_ = std::min(next_turn_, my_.now + span); }
  /// Number of the newest beat to anybody: none comes twice in a process's life.
  [[nodiscard]] std::uint64_t newest() const { return newest_; }

 private:
  /// Numbers of beats, each with the time when it was sent.
  using sent_beats = std::deque<std::pair<std::uint64_t, time_point>>;
  /// Beats are numbered per process, not per link.
  struct process_beats {
    std::uint64_t beat_received = 0;
    std::uint64_t direct_received = 0;  ///< newest beat that came over our own link
    sent_beats beats_out;               ///< sent and not yet echoed
    time_point relayed_at{};            ///< when I sent the newest beat whose echo came by relay
    bool awaits_echo = false;           ///< it has asked for one, and has had no beat since
  };
  struct link_beats {
    sent_beats direct_out;            ///< of `beats_out`, sent over our own link
    time_point rival_view_echo_at{};  ///< when I sent the newest one whose echo may not count yet
    time_point refused_at{};
    bool is_condemned = false;
  };

  void take_echo(peer& from, const beat& m, bool is_relayed);
  [[nodiscard]] bool beats_together() const;
  static std::optional<time_point> come_back(sent_beats& sent, std::uint64_t upto);
  [[nodiscard]] bool may_echo(const peer& p) const;

  peer_table& peers_;
  const flow& flow_;
  const lag& lag_;
  const pledges& pledges_;
  const forwarding& forwarding_;

  per_process<process_beats> processes_;
  per_link<link_beats> links_;
  time_point next_turn_ = base::never;
  bool is_due_ = false, is_echo_due_ = false, is_echo_awaited_ = false;
  std::uint64_t newest_ = 0;
  std::uint64_t asks_echo_ =
      0;  ///< in every beat, since of several that wait on a link only the newest is sent
};

}  // namespace hauberk::replica
