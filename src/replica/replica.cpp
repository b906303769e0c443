// The public calls: every input first lets time pass, then does its step.
#include "replica/replica.hpp"

#include <utility>

#include "replica/core.hpp"

namespace hauberk::replica {

replica::replica(settings how, identity who, std::uint64_t seed, base::logger log)
    : core_(std::make_unique<core>(how, std::move(who), seed, std::move(log))) {}
replica::replica(replica&&) noexcept = default;
replica& replica::operator=(replica&&) noexcept = default;
replica::~replica() = default;

void replica::bootstrap(time_point now, const beginning& how) { core_->advance(now).bootstrap(how); }
void replica::join_group(time_point now, recovered_position from) { core_->advance(now).join_group(from); }
result<std::uint64_t> replica::broadcast(time_point now, std::vector<base::buffer> payloads) {
  return core_->advance_for_commit(now).broadcast(std::move(payloads));
}
void replica::leave_group(time_point now) { core_->advance(now).leave_group(); }
void replica::part(time_point now, errc reason, std::string why) {
  core_->advance(now).farewell(reason, std::move(why));
}
result<void> replica::force(time_point now, const force_order& order) {
  return core_->advance(now).force(order);
}
void replica::fence(time_point now, std::uint64_t id) { core_->advance_for_commit(now).fence(id); }
void replica::renew_fence_lease(time_point now) { core_->advance(now).fences_.renew_lease(); }
void replica::note_leased_fences(std::uint64_t count) { core_->note_leased_fences(count); }
void replica::tune(time_point now, const settings& how) { core_->advance(now).tune(how); }
void replica::ask(time_point now, std::uint64_t id, change what) {
  core_->advance(now).requests_.ask(id, std::move(what));
}
void replica::handle_link_up(time_point now, uuid process, std::string name, std::uint8_t segment) {
  core_->advance(now).handle_link_up(process, std::move(name), segment);
}
void replica::handle_link_down(time_point now, uuid process) {
  core_->advance(now).handle_link_down(process);
}
void replica::handle_refused(time_point now, uuid process) { core_->advance(now).handle_refused(process); }
void replica::handle_message(time_point now, uuid from, const envelope& message) {
  core_->advance_for_commit(now).handle_message(from, message);
}
void replica::handle_written(time_point now, uuid process, std::uint64_t bytes) {
  core_->advance_for_commit(now).handle_written(process, bytes);
}
void replica::handle_recorded(time_point now, std::uint64_t number) {
  core_->advance(now).handle_recorded(number);
}
void replica::handle_policy_proof(time_point now, std::uint64_t prepared_in, proof state, std::string text) {
  core_->advance(now).rollout_.note_own(prepared_in, state, std::move(text));
}
void replica::set_first_policy(std::string text) { core_->my_.identity.policy.text = std::move(text); }
void replica::await_keepers(std::vector<std::string> names) {
  core_->keeper_changes_.await(std::move(names));
}
void replica::handle_unlinked_group(time_point now, time_point until) {
  core_->advance(now).claims_.note_unlinked_group(until);
}
bool replica::handle_past(time_point now, const past& what) {
  return core_->advance(now).catch_up_.take(what);
}
bool replica::has_room_for_past() const { return core_->catch_up_.has_room(); }
void replica::handle_past_end(time_point now, const uuid& history) {
  core_->advance(now).handle_past_end(history);
}
void replica::handle_file(time_point now, file_state state, std::uint64_t answers) {
  core_->advance_for_commit(now).handle_file(std::move(state), answers);
}
void replica::handle_first_unsaved(position_t position) { core_->storing_.note_first_unsaved(position); }
position_t replica::safe_without_arbitrators() const { return core_->storing_.safe_without_arbitrators(); }
view_ptr replica::view_for_file() const {
  return core_->batching_.is_sync_deferred() ? nullptr : core_->storing_.view_for_file();
}
std::vector<keeper_status> replica::keeper_statuses() const { return core_->storing_.statuses(); }
void replica::handle_spooled(std::uint64_t bytes) { core_->flow_.note_spooled(bytes); }
void replica::handle_progress(const application_progress& now) { core_->lag_.note(now); }
std::optional<payload_limit> replica::tightest_limit() const { return core_->flow_.tightest_limit(); }
std::optional<past> replica::next_past(position_t after, std::optional<position_t> upto) {
  return core_->history_feed_.next(after, upto);
}
file_comparison replica::compare(const file_state& file) const { return core_->history_feed_.compare(file); }
void replica::handle_time(time_point now) { core_->advance_for_commit(now); }
void replica::flush(time_point now) { core_->advance_for_commit(now).flush(); }
std::optional<effect> replica::next_effect() { return core_->out_.next_effect(); }
std::optional<event> replica::next_event(time_point now) {
  return core_->advance_for_commit(now).delivery_.next();
}
void replica::next_messages(time_point now, std::size_t count_max, std::uint64_t bytes_max,
                            message_run& into) {
  core_->advance_for_commit(now).delivery_.next_messages(count_max, bytes_max, into);
}
std::optional<event> replica::next_answer() { return core_->out_.next_answer(); }
time_point replica::next_deadline() const { return core_->next_deadline(); }
bool replica::is_calm() const { return core_->is_calm(); }
position_t replica::held_upto() const { return core_->my_.progress.held(); }
status replica::current() const { return core_->current(); }
std::vector<member_status> replica::member_statuses() const { return core_->member_statuses(); }
std::string replica::standing_warning() const { return core_->out_.standing_warning(); }
const std::optional<farewell_event>& replica::end() const { return core_->end_; }
fence_lease replica::lease_on_fences() const { return core_->fences_.lease(); }
view_ptr replica::current_view() const { return core_->my_.views.committed; }
view_ptr replica::newest_view() const { return core_->my_.views.newest; }
uuid replica::history_of(const uuid& process) const {
  const peer* p = core_->my_.find_peer(process);
  return p != nullptr && p->is_up ? p->history : uuid{};
}
void replica::check() const { core_->check(); }
void replica::check_calm() { core_->check_calm(); }

}  // namespace hauberk::replica
