// The inside of `replica`: the parts of one member, wired together; commands and messages on their way to
// them, and the order in which they do their work. Nothing outside this folder includes this header.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "replica/delivery/delivery.hpp"
#include "replica/delivery/flow.hpp"
#include "replica/delivery/history_feed.hpp"
#include "replica/delivery/tickets.hpp"
#include "replica/leadership/election.hpp"
#include "replica/leadership/fences.hpp"
#include "replica/leadership/matching.hpp"
#include "replica/leadership/placement.hpp"
#include "replica/leadership/pledges.hpp"
#include "replica/liveness/heartbeats.hpp"
#include "replica/liveness/primacy.hpp"
#include "replica/liveness/relaying.hpp"
#include "replica/membership/admission.hpp"
#include "replica/membership/changes.hpp"
#include "replica/membership/evictions.hpp"
#include "replica/membership/joining.hpp"
#include "replica/membership/leaving.hpp"
#include "replica/membership/membership.hpp"
#include "replica/membership/rollout.hpp"
#include "replica/membership/seats.hpp"
#include "replica/ordering/batching.hpp"
#include "replica/ordering/commits.hpp"
#include "replica/ordering/fetching.hpp"
#include "replica/ordering/ordering.hpp"
#include "replica/ordering/spread.hpp"
#include "replica/ordering/trimming.hpp"
#include "replica/output.hpp"
#include "replica/recovery/catch_up.hpp"
#include "replica/recovery/recorder.hpp"
#include "replica/recovery/reforming.hpp"
#include "replica/state/member_state.hpp"

namespace hauberk::replica {

/// See `replica`, whose calls these are.
class core {
 public:
  core(const settings& how, identity who, std::uint64_t seed, base::logger log);

  void bootstrap(uuid history, recovered_position from, bool is_forced, position_t last_message);
  void join_group(recovered_position from);
  result<std::uint64_t> broadcast(std::vector<base::buffer> payloads);
  void tune(const settings& how);
  void leave_group() { leaving_.begin(); }
  void farewell(errc reason, std::string text) { seats_.farewell(reason, std::move(text)); }
  result<void> force_primary() { return reforming_.force(); }
  result<void> force_half();
  void fence(std::uint64_t id) {
    batching_.note_active();
    fences_.ask(id);
  }
  void renew_fence_lease() { fences_.renew_lease(); }
  void ask(std::uint64_t id, change what) { changes_.ask(id, std::move(what)); }

  void handle_link_up(uuid process, std::string name);
  void handle_link_down(uuid process);
  void handle_refused(uuid process);
  void handle_message(uuid from, const envelope& message);
  void handle_written(uuid process, std::uint64_t bytes);
  void handle_recorded(std::uint64_t number) {
    recorder_.handle_recorded(number);
    matching_.send_due_starts();
  }
  void handle_policy_proof(std::uint64_t prepared_in, proof state, std::string text) {
    rollout_.note_own(prepared_in, state, std::move(text));
  }
  [[nodiscard]] bool handle_past(const past& what) { return catch_up_.take(what); }
  [[nodiscard]] bool has_room_for_past() const { return !catch_up_.is_under_way() || catch_up_.has_room(); }
  void handle_past_end(const uuid& history) { catch_up_.end(history); }
  void handle_spooled(std::uint64_t bytes) { flow_.note_spooled(bytes); }
  void advance(time_point now);  ///< every input begins with it

  void flush();
  std::optional<effect> next_effect() { return out_.next_effect(); }
  std::optional<event> next_event() { return delivery_.next(); }
  void next_messages(std::size_t count_max, std::uint64_t bytes_max, message_run& into) {
    delivery_.next_messages(count_max, bytes_max, into);
  }
  std::optional<event> next_answer() { return out_.next_answer(); }
  [[nodiscard]] time_point next_deadline() const;
  [[nodiscard]] std::optional<past> next_past(position_t after) { return history_feed_.next(after); }

  [[nodiscard]] status current() const;
  [[nodiscard]] std::vector<member_status> member_statuses() const;
  [[nodiscard]] const std::optional<farewell_event>& end() const { return seats_.end(); }
  [[nodiscard]] fence_lease lease_on_fences() const { return fences_.lease(); }
  [[nodiscard]] view_ptr current_view() const { return my_.views.committed; }
  [[nodiscard]] view_ptr newest_view() const { return my_.views.newest; }
  void check() const;

 private:
  void take_message(peer& from, const envelope& message);
  void take_turn();

  member_state my_;
  output out_;
  tickets tickets_;
  recorder recorder_;
  joining joining_;

  // Who is there.
  heartbeats heartbeats_;
  primacy primacy_;
  pledges pledges_;
  fences fences_;
  relaying relaying_;

  // The log.
  election election_;
  matching matching_;
  spread spread_;
  ordering ordering_;
  batching batching_;
  commits commits_;
  trimming trimming_;
  fetching fetching_;
  delivery delivery_;
  history_feed history_feed_;
  catch_up catch_up_;
  flow flow_;

  // Views.
  membership membership_;
  admission admission_;
  changes changes_;
  evictions evictions_;
  rollout rollout_;
  placement placement_;
  leaving leaving_;
  seats seats_;
  reforming reforming_;
};

}  // namespace hauberk::replica
