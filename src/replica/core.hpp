// The inside of `replica`: the parts of one member, and all that concerns several of them. Parts return what
// they have found out, and `core` calls the next one. Nothing outside this folder includes this header.
//
//   core.cpp         the wiring, commands, links, deadlines and status
//   flush.cpp        the order of work, and what a calm member skips
//   dispatch.cpp     which parts get a message
//   transitions.cpp  what happens when role, epoch, seat, view or history change
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "replica/delivery/delivery.hpp"
#include "replica/delivery/flow.hpp"
#include "replica/delivery/history_feed.hpp"
#include "replica/delivery/lag.hpp"
#include "replica/delivery/tickets.hpp"
#include "replica/durable/keeper_changes.hpp"
#include "replica/durable/refounding.hpp"
#include "replica/durable/storing.hpp"
#include "replica/leadership/confirmation.hpp"
#include "replica/leadership/election.hpp"
#include "replica/leadership/fences.hpp"
#include "replica/leadership/followers.hpp"
#include "replica/leadership/grants.hpp"
#include "replica/leadership/matching.hpp"
#include "replica/leadership/placement.hpp"
#include "replica/leadership/pledges.hpp"
#include "replica/liveness/deaths.hpp"
#include "replica/liveness/heartbeats.hpp"
#include "replica/liveness/primacy.hpp"
#include "replica/liveness/relaying.hpp"
#include "replica/liveness/roll_call.hpp"
#include "replica/membership/admission.hpp"
#include "replica/membership/changes.hpp"
#include "replica/membership/joining.hpp"
#include "replica/membership/leaving.hpp"
#include "replica/membership/membership.hpp"
#include "replica/membership/outsiders.hpp"
#include "replica/membership/requests.hpp"
#include "replica/membership/rivals.hpp"
#include "replica/membership/rollout.hpp"
#include "replica/membership/seats.hpp"
#include "replica/next_step.hpp"
#include "replica/ordering/batching.hpp"
#include "replica/ordering/commits.hpp"
#include "replica/ordering/fetching.hpp"
#include "replica/ordering/forwarding.hpp"
#include "replica/ordering/ordering.hpp"
#include "replica/ordering/outbox.hpp"
#include "replica/ordering/serving.hpp"
#include "replica/ordering/spread.hpp"
#include "replica/ordering/trimming.hpp"
#include "replica/output.hpp"
#include "replica/recovery/catch_up.hpp"
#include "replica/recovery/claims.hpp"
#include "replica/recovery/founding.hpp"
#include "replica/recovery/recorder.hpp"
#include "replica/recovery/reforming.hpp"
#include "replica/state/log_writer.hpp"
#include "replica/state/member_state.hpp"

namespace hauberk::replica {

/// Lambdas as one visitor of a variant.
template <typename... Each>
struct by_kind : Each... {
  using Each::operator()...;
};
template <typename... Each>
by_kind(Each...) -> by_kind<Each...>;

/// See `replica`, whose calls these are. A call that concerns only one part goes straight to that one.
class core {
  friend class replica;

 public:
  core(const settings& how, identity who, std::uint64_t seed, base::logger log);

  void bootstrap(const beginning& how);
  void join_group(recovered_position from);
  result<std::uint64_t> broadcast(std::vector<base::buffer> payloads);
  void tune(const settings& how);
  void leave_group();
  void farewell(errc reason, std::string text);
  result<void> force(const force_order& order);
  void fence(std::uint64_t id) {
    batching_.note_active();
    read_lease_.note_fences(1);
    fences_.ask(id);
  }
  void note_leased_fences(std::uint64_t count) {
    if (my_.is_follower()) batching_.note_active();
    read_lease_.note_fences(count);
  }

  void handle_link_up(uuid process, std::string name, std::uint8_t segment);
  void handle_link_down(uuid process);
  void handle_refused(uuid process);
  void handle_message(uuid from, const envelope& message);
  void handle_written(uuid process, std::uint64_t bytes);
  void handle_recorded(std::uint64_t number) {
    recorder_.handle_recorded(number);
    followers_.send_due_starts();
  }
  void handle_past_end(const uuid& history);
  void handle_file(file_state state, std::uint64_t answers) {
    if (storing_.handle_file(std::move(state), answers)) end_calm();
    if (!is_calm() && !my_.is_gone() && !my_.is_idle()) judge_primacy();
  }
  /// Every input begins with one of these two. They return this object, which then takes the input.
  core& advance(time_point now) {
    end_calm();
    return advance_for_commit(now);
  }
  core& advance_for_commit(time_point now);
  [[nodiscard]] bool is_calm() const;

  void flush();
  [[nodiscard]] time_point next_deadline() const;
  [[nodiscard]] status current() const;
  [[nodiscard]] std::vector<member_status> member_statuses() const;
  void check() const;
  void check_calm();

 private:
  // core.cpp
  void take_turn();
  void choose_routes();
  void choose_forwarders();
  void repeat_to(const peer& p);
  [[nodiscard]] bool is_throttled() const;

  // flush.cpp
  void end_calm() { calm_until_ = {}; }
  [[nodiscard]] bool is_steady() const;
  [[nodiscard]] time_point next_change() const;
  void consider_time();
  [[nodiscard]] bool look_around();
  void relay();
  void consider_leaving();
  void consider_changes();
  void order_broadcasts();
  void commit();
  void apply_committed();
  [[nodiscard]] bool may_acknowledge_with_sync() const;
  void announce_stored();

  // dispatch.cpp
  void take_message(peer& from, const envelope& message, bool is_relayed);
  void take(peer& from, const beat& m, bool is_relayed);
  void take(const peer& from, const data& m, bool is_relayed);
  void take(peer& from, const resume& m, bool is_relayed);
  void tell_progress(const peer& met);
  void take(const peer& from, const order& m);
  void take(const peer& from, const held& m);
  void take(const peer& from, const vote_request& m);
  void take(peer& from, const epoch_start& m);
  void take(const peer& from, const join& m);

  // transitions.cpp
  void carry_out(next_step what);
  void judge_primacy();
  void note_dead(const seat_id& seat);
  void step_down_for_the_dead();
  void cut(position_t upto);
  // Of epochs.
  void forget_epoch();
  void enter_epoch(epoch_t epoch);
  void step_down(const char* why);
  bool yields_to(const peer& from, epoch_t epoch);
  void stand(bool is_handover);
  void win();
  void lead();
  void follow(peer& from, const epoch_start& m, position_t prefix);
  // Of views.
  void consider_view();
  void put_in_force(position_t at);
  void forget_member(const seat_id& seat);
  // Of seats.
  void begin_joining(const recovered_position& from);
  void end_seat(const step::end_seat& how);
  [[nodiscard]] recovered_position drop_unstored();
  void take_new_seat();
  void begin_catch_up(step::catch_up how);
  // Of histories.
  void consider_reforming();
  void reform(const reform_plan& plan);
  void fill_from_file();
  void refound();
  void begin_history(const beginning& how, std::uint64_t numbers_skipped);
  void found(view first, epoch_t epoch);

  member_state my_;
  std::optional<farewell_event> end_;
  std::uint64_t elections_won_ = 0;
  time_point calm_until_{};

  // A part knows only parts that stand above it.
  output out_;
  log_writer log_;
  recorder recorder_;
  outbox outbox_;
  tickets tickets_;
  storing storing_;

  // Who is there.
  deaths deaths_;
  primacy primacy_;
  pledges pledges_;
  lag lag_;
  flow flow_;
  forwarding forwarding_;
  heartbeats heartbeats_;
  roll_call roll_call_;
  relaying relaying_;
  grants grants_;
  read_lease read_lease_;
  confirmation confirmation_;
  fences fences_;

  // Epochs and the log.
  election election_;
  matching matching_;
  followers followers_;
  batching batching_;
  spread spread_;
  ordering ordering_;
  commits commits_;
  fetching fetching_;
  serving serving_;
  history_feed history_feed_;
  trimming trimming_;

  // Into a group.
  seats seats_;
  rivals rivals_;
  joining joining_;
  catch_up catch_up_;
  claims claims_;
  reforming reforming_;
  refounding refounding_;
  founding founding_;
  delivery delivery_;

  // Views.
  requests requests_;
  leaving leaving_;
  outsiders outsiders_;
  placement placement_;
  admission admission_;
  changes changes_;
  rollout rollout_;
  keeper_changes keeper_changes_;
  membership membership_;
};

}  // namespace hauberk::replica
