// The frames of replica/messages.hpp. See fields.hpp. Payloads, orders and the choice between changes take
// other steps in each direction, which encode.cpp and decode.cpp have.
#pragma once

#include <cstddef>

#include "replica/messages.hpp"
#include "wire/bounds.hpp"
#include "wire/fields.hpp"
#include "wire/view_fields.hpp"

namespace hauberk::wire {

inline constexpr bound holders_bound{"the number of holders of leases", limits::members_max, excess::is_sent};
inline constexpr bound dead_bound{"the number of dead seats", limits::members_max};
inline constexpr bound proven_dead_bound{"the number of seats proven dead", limits::record_seats_max};

void convert(auto& way, maybe_const<replica::relay> auto& what, Relay* in) {
  way.id(what.origin, in->mutable_origin());
  way.id(what.target, in->mutable_target());
}

// ---- spread, order, held ----

/// Without the payloads.
void convert(auto& way, maybe_const<replica::data> auto& what, Frame* frame) {
  Data* const in = frame->mutable_data();
  way.number(what.first, in, &Data::first, &Data::set_first);
  way.number(what.total, in, &Data::total, &Data::set_total);
  way.number(what.offset, in, &Data::offset, &Data::set_offset);
  if (way.has(!what.origin.is_nil(), in->has_origin())) convert(way, what.origin, in->mutable_origin());
}

/// Without the payloads.
void convert(auto& way, maybe_const<replica::fetched> auto& what, Frame* frame) {
  Fetched* const in = frame->mutable_fetched();
  way.number(what.epoch, in, &Fetched::epoch, &Fetched::set_epoch);
  way.number(what.first, in, &Fetched::first, &Fetched::set_first);
  way.number(what.total, in, &Fetched::total, &Fetched::set_total);
  way.number(what.offset, in, &Fetched::offset, &Fetched::set_offset);
}

/// Without the items.
void convert(auto& way, maybe_const<replica::order> auto& what, Frame* frame) {
  Order* const in = frame->mutable_order();
  way.number(what.epoch, in, &Order::epoch, &Order::set_epoch);
  way.number(what.first, in, &Order::first, &Order::set_first);
  way.number(what.previous_epoch, in, &Order::previous_epoch, &Order::set_previous_epoch);
  way.number(what.entry_epoch, in, &Order::entry_epoch, &Order::set_entry_epoch);
  way.list(what.holders, in->mutable_holders(), holders_bound);
  way.number(what.is_spare, in, &Order::spare, &Order::set_spare);
}

void convert(auto& way, maybe_const<replica::held> auto& what, Frame* frame) {
  Held* const in = frame->mutable_held();
  way.number(what.epoch, in, &Held::epoch, &Held::set_epoch);
  way.number(what.upto, in, &Held::upto, &Held::set_upto);
  way.number(what.committed, in, &Held::committed, &Held::set_committed);
  way.number(what.stable, in, &Held::stable, &Held::set_stable);
}

void convert(auto& way, maybe_const<replica::member_delays> auto& what, Delays* in) {
  way.number(what.lag_ms, in, &Delays::lag_ms, &Delays::set_lag_ms);
  way.number(what.stall_ms, in, &Delays::stall_ms, &Delays::set_stall_ms);
  way.number(what.is_lagging, in, &Delays::is_lagging, &Delays::set_is_lagging);
  way.number(what.takes_no_clients, in, &Delays::takes_no_clients, &Delays::set_takes_no_clients);
  way.number(what.catch_up_ms, in, &Delays::catch_up_ms, &Delays::set_catch_up_ms);
}

template <typename Way>
void convert(Way& way, maybe_const<replica::beat> auto& what, Frame* frame) {
  Beat* const in = frame->mutable_beat();
  way.number(what.number, in, &Beat::number, &Beat::set_number);
  way.number(what.echo, in, &Beat::echo, &Beat::set_echo);
  way.number(what.epoch, in, &Beat::epoch, &Beat::set_epoch);
  way.id(what.history, in->mutable_history());
  way.number(what.view_number, in, &Beat::view_number, &Beat::set_view_number);
  way.list(what.links, in->mutable_links(), {"the number of links", peers_max, excess::is_cut});
  way.number(what.direct, in, &Beat::direct, &Beat::set_direct);
  way.number(what.backlog, in, &Beat::backlog, &Beat::set_backlog);
  way.number(what.is_behind, in, &Beat::is_behind, &Beat::set_is_behind);
  way.number(what.asks_pledge, in, &Beat::asks_pledge, &Beat::set_asks_pledge);
  way.number(what.pledged, in, &Beat::pledged, &Beat::set_pledged);
  way.number(what.is_disk_slow, in, &Beat::is_disk_slow, &Beat::set_is_disk_slow);
  way.id(what.subscribes.forwarder, in->mutable_forwarder());
  way.list(what.subscribes.wants, in->mutable_wants(),
           {"the number of senders to forward", limits::members_max, excess::is_sent});
  way.number(what.subscribes.is_resting, in, &Beat::is_resting, &Beat::set_is_resting);
  if constexpr (Way::is_taking) what.delays.takes_no_clients = true;  // unless it says otherwise
  if (way.has(true, in->has_delays())) convert(way, what.delays, in->mutable_delays());
  way.number(what.takes_bytes, in, &Beat::takes_bytes, &Beat::set_takes_bytes);
  way.number(what.pledge_us, in, &Beat::pledge_us, &Beat::set_pledge_us);
  way.number(what.asks_echo, in, &Beat::asks_echo, &Beat::set_asks_echo);
}

void convert(auto& way, maybe_const<replica::fetch> auto& what, Frame* frame) {
  Fetch* const in = frame->mutable_fetch();
  way.number(what.epoch, in, &Fetch::epoch, &Fetch::set_epoch);
  way.number(what.first, in, &Fetch::first, &Fetch::set_first);
  way.number(what.last, in, &Fetch::last, &Fetch::set_last);
  way.number(what.offset, in, &Fetch::offset, &Fetch::set_offset);
}

void convert(auto& way, maybe_const<replica::resume> auto& what, Frame* frame) {
  Resume* const in = frame->mutable_resume();
  way.id(what.history, in->mutable_history());
  way.number(what.epoch, in, &Resume::epoch, &Resume::set_epoch);
  convert(way, what.of, in->mutable_of());
  way.number(what.have, in, &Resume::have, &Resume::set_have);
  way.number(what.partial, in, &Resume::partial, &Resume::set_partial);
  way.number(what.next, in, &Resume::next, &Resume::set_next);
  way.number(what.asks_payloads, in, &Resume::asks_payloads, &Resume::set_asks_payloads);
}

void convert(auto& way, maybe_const<replica::synced> auto& what, Frame* frame) {
  Synced* const in = frame->mutable_synced();
  way.id(what.id, in->mutable_id());
  way.number(what.upto, in, &Synced::upto, &Synced::set_upto);
  way.number(what.stored, in, &Synced::stored, &Synced::set_stored);
  way.number(what.first_unsaved, in, &Synced::first_unsaved, &Synced::set_first_unsaved);
}

// ---- epochs ----

void convert(auto& way, maybe_const<replica::vote_request> auto& what, Frame* frame) {
  VoteRequest* const in = frame->mutable_vote_request();
  way.number(what.epoch, in, &VoteRequest::epoch, &VoteRequest::set_epoch);
  way.number(what.pre, in, &VoteRequest::pre, &VoteRequest::set_pre);
  way.number(what.handover, in, &VoteRequest::handover, &VoteRequest::set_handover);
  way.number(what.last_epoch, in, &VoteRequest::last_epoch, &VoteRequest::set_last_epoch);
  way.number(what.last_position, in, &VoteRequest::last_position, &VoteRequest::set_last_position);
}

void convert(auto& way, maybe_const<replica::vote> auto& what, Frame* frame) {
  Vote* const in = frame->mutable_vote();
  way.number(what.epoch, in, &Vote::epoch, &Vote::set_epoch);
  way.number(what.pre, in, &Vote::pre, &Vote::set_pre);
  way.number(what.granted, in, &Vote::granted, &Vote::set_granted);
}

void convert(auto& way, maybe_const<replica::boundary> auto& what, Boundary* in) {
  way.number(what.epoch, in, &Boundary::epoch, &Boundary::set_epoch);
  way.number(what.first, in, &Boundary::first, &Boundary::set_first);
}

void convert(auto& way, maybe_const<replica::epoch_start> auto& what, Frame* frame) {
  EpochStart* const in = frame->mutable_epoch_start();
  way.id(what.history, in->mutable_history());
  way.number(what.epoch, in, &EpochStart::epoch, &EpochStart::set_epoch);
  way.number(what.seat_number, in, &EpochStart::seat_number, &EpochStart::set_seat_number);
  way.number(what.window_start, in, &EpochStart::window_start, &EpochStart::set_window_start);
  way.number(what.log_end, in, &EpochStart::log_end, &EpochStart::set_log_end);
  way.list(what.boundaries, in->mutable_boundaries(), {"the number of boundaries", limits::boundaries_max});
  way.number(what.is_durable, in, &EpochStart::is_durable, &EpochStart::set_is_durable);
}

void convert(auto& way, maybe_const<replica::handover> auto& what, Frame* frame) {
  Handover* const in = frame->mutable_handover();
  way.number(what.epoch, in, &Handover::epoch, &Handover::set_epoch);
  way.number(what.view_number, in, &Handover::view_number, &Handover::set_view_number);
  way.number(what.log_end, in, &Handover::log_end, &Handover::set_log_end);
}

// ---- coming and going ----

void convert(auto& way, maybe_const<replica::joining_terms> auto& what, Join* in) {
  way.list(what.acceptable, in->mutable_acceptable(),
           {"the number of acceptable histories", limits::forks_max + 4, excess::is_sent});
  way.list(what.rivals, in->mutable_rivals(),
           {"the number of rival histories", limits::rivals_max, excess::is_sent});
  way.number(what.any_from, in, &Join::any_from, &Join::set_any_from);
  if (auto* own = way.optional(what.own, in->has_own_line())) {
    convert(way, own->line, in->mutable_own_line());
    way.number(own->number, in, &Join::own_view_number, &Join::set_own_view_number);
    way.id(own->origin, in->mutable_own_origin());
    convert(way, own->stored, in->mutable_own_stored());
    convert(way, own->applied, in->mutable_own_applied());
    convert(way, own->filed, in->mutable_own_filed());
    way.id(own->replacement, in->mutable_own_replacement());
  }
}

void convert(auto& way, maybe_const<replica::join> auto& what, Frame* frame) {
  Join* const in = frame->mutable_join();
  convert(way, what.seat, in->mutable_seat());
  way.text(what.name, in->mutable_name(), name_bound);
  way.text(what.address, in->mutable_address(), address_bound);
  way.small(what.weight, in, &Join::weight, &Join::set_weight, weight_bound);
  way.id(what.recovered.history, in->mutable_recovered_history());
  way.number(what.recovered.position, in, &Join::recovered_position, &Join::set_recovered_position);
  way.list(what.succeeds, in->mutable_succeeds(), proven_dead_bound);
  way.number(what.arbitrator, in, &Join::arbitrator, &Join::set_arbitrator);
  convert_protocols(way, what.speaks, in);
  way.text(what.card, in->mutable_card(), card_bound);
  if (way.has(what.line != replica::lineage(), in->has_line())) convert(way, what.line, in->mutable_line());
  way.number(what.needs_copy, in, &Join::needs_copy, &Join::set_needs_copy);
  way.number(what.promised, in, &Join::promised, &Join::set_promised);
  convert(way, what.terms, in);
  way.number(what.is_unproven, in, &Join::is_unproven, &Join::set_is_unproven);
}

void convert(auto& way, maybe_const<replica::join_refused> auto& what, Frame* frame) {
  JoinRefused* const in = frame->mutable_join_refused();
  convert(way, what.seat, in->mutable_seat());
  way.number(what.reason, in, &JoinRefused::reason, &JoinRefused::set_reason);
  way.number(what.final, in, &JoinRefused::final, &JoinRefused::set_final);
  way.text(what.text, in->mutable_text(), reason_bound);
  if (auto* shared = way.optional(what.shared, in->has_shared()))
    way.number(*shared, in, &JoinRefused::shared, &JoinRefused::set_shared);
  way.number(what.keeps_files, in, &JoinRefused::keeps_files, &JoinRefused::set_keeps_files);
}

void convert(auto& way, maybe_const<replica::leave> auto& what, Frame* frame) {
  way.number(what.last, frame->mutable_leave(), &Leave::last, &Leave::set_last);
}

void convert(auto& way, maybe_const<replica::removed> auto& what, Frame* frame) {
  Removed* const in = frame->mutable_removed();
  way.id(what.history, in->mutable_history());
  convert(way, what.what, in->mutable_what());
  way.number(what.known, in, &Removed::known, &Removed::set_known);
  way.number(what.at, in, &Removed::at, &Removed::set_at);
  way.number(what.is_unstored, in, &Removed::is_unstored, &Removed::set_is_unstored);
}

// ---- re-forming a group that died ----

void convert(auto& way, maybe_const<replica::departure> auto& what, Departure* in) {
  way.text(what.name, in->mutable_name(), name_bound);
  way.number(what.view_number, in, &Departure::view_number, &Departure::set_view_number);
  way.id(what.upto.history, in->mutable_history());
  way.number(what.upto.position, in, &Departure::position, &Departure::set_position);
}

void convert(auto& way, maybe_const<replica::record> auto& what, Record* in) {
  way.list(what.seats, in->mutable_seats(), proven_dead_bound);
  way.number(what.epoch, in, &Record::epoch, &Record::set_epoch);
  if (way.has(what.decided != nullptr, in->has_decided())) convert(way, what.decided, in->mutable_decided());
  if (way.has(what.pending != nullptr, in->has_pending())) convert(way, what.pending, in->mutable_pending());
  way.number(what.pending_epoch, in, &Record::pending_epoch, &Record::set_pending_epoch);
  way.number(what.pending_at, in, &Record::pending_at, &Record::set_pending_at);
  way.number(what.messages_upto, in, &Record::messages_upto, &Record::set_messages_upto);
  way.list(what.departures, in->mutable_departures(), {"the number of departures", limits::departures_max});
  if (way.has(what.line != replica::lineage(), in->has_line())) convert(way, what.line, in->mutable_line());
}

template <typename Way>
void convert(Way& way, maybe_const<replica::claim> auto& what, Frame* frame) {
  Claim* const in = frame->mutable_claim();
  way.number(what.version, in, &Claim::version, &Claim::set_version);
  way.number(what.is_open, in, &Claim::is_open, &Claim::set_is_open);
  way.small(what.weight, in, &Claim::weight, &Claim::set_weight, weight_bound);
  convert(way, what.known, in->mutable_known());
  way.number(what.number_max, in, &Claim::number_max, &Claim::set_number_max);
  way.number(what.epoch_max, in, &Claim::epoch_max, &Claim::set_epoch_max);
  way.id(what.recovered.history, in->mutable_recovered_history());
  way.number(what.recovered.position, in, &Claim::recovered_position, &Claim::set_recovered_position);
  way.number(what.is_alive, in, &Claim::is_alive, &Claim::set_is_alive);
  way.number(what.held_epoch, in, &Claim::held_epoch, &Claim::set_held_epoch);
  way.number(what.held, in, &Claim::held, &Claim::set_held);
  way.number(what.committed, in, &Claim::committed, &Claim::set_committed);
  way.number(what.needs_copy, in, &Claim::needs_copy, &Claim::set_needs_copy);
  way.number(what.has_unplaced_state, in, &Claim::has_unplaced_state, &Claim::set_has_unplaced_state);
  if (way.has(what.file.is_damaged(), in->has_damaged_file()))
    convert(way, what.file, in->mutable_damaged_file());
  else if (way.has(what.file != replica::file_state(), in->has_file()))
    convert(way, what.file, in->mutable_file());
  way.number(what.can_replay, in, &Claim::can_replay, &Claim::set_can_replay);
  way.number(what.is_committing, in, &Claim::is_committing, &Claim::set_is_committing);
  way.number(what.left_with, in, &Claim::left_with, &Claim::set_left_with);
  if (auto* mark = way.optional(what.last_filed, in->has_last_filed()))
    convert(way, *mark, in->mutable_last_filed());
  if constexpr (!Way::is_taking) in->set_knows_departures(true);
}

void convert(auto& way, maybe_const<replica::claim_id> auto& what, ClaimId* in) {
  way.id(what.process, in->mutable_process());
  way.number(what.version, in, &ClaimId::version, &ClaimId::set_version);
}

void convert(auto& way, maybe_const<replica::promise> auto& what, Frame* frame) {
  way.list(what.upon, frame->mutable_promise()->mutable_upon(), {"the number of claims", limits::claims_max});
}

// ---- leases and fences ----

void convert(auto& way, maybe_const<replica::lease_request> auto& what, Frame* frame) {
  LeaseRequest* const in = frame->mutable_lease_request();
  way.number(what.epoch, in, &LeaseRequest::epoch, &LeaseRequest::set_epoch);
  way.number(what.stamp, in, &LeaseRequest::stamp, &LeaseRequest::set_stamp);
  way.number(what.pledge_us, in, &LeaseRequest::pledge_us, &LeaseRequest::set_pledge_us);
}

void convert(auto& way, maybe_const<replica::lease_grant> auto& what, Frame* frame) {
  LeaseGrant* const in = frame->mutable_lease_grant();
  way.number(what.epoch, in, &LeaseGrant::epoch, &LeaseGrant::set_epoch);
  way.number(what.stamp, in, &LeaseGrant::stamp, &LeaseGrant::set_stamp);
  way.number(what.floor, in, &LeaseGrant::floor, &LeaseGrant::set_floor);
  way.number(what.span_us, in, &LeaseGrant::span_us, &LeaseGrant::set_span_us);
  way.number(what.round_trip_us, in, &LeaseGrant::round_trip_us, &LeaseGrant::set_round_trip_us);
}

void convert(auto& way, maybe_const<replica::fence_request> auto& what, Frame* frame) {
  way.number(what.id, frame->mutable_fence_request(), &FenceRequest::id, &FenceRequest::set_id);
}

void convert(auto& way, maybe_const<replica::fence_answer> auto& what, Frame* frame) {
  FenceAnswer* const in = frame->mutable_fence_answer();
  way.number(what.id, in, &FenceAnswer::id, &FenceAnswer::set_id);
  way.number(what.epoch, in, &FenceAnswer::epoch, &FenceAnswer::set_epoch);
  way.number(what.position, in, &FenceAnswer::position, &FenceAnswer::set_position);
}

// ---- changes that members ask for ----

void convert(auto& way, maybe_const<replica::weight_change> auto& what, ChangeRequest* request) {
  WeightChange* const in = request->mutable_weight();
  convert(way, what.seat, in->mutable_seat());
  way.small(what.weight, in, &WeightChange::weight, &WeightChange::set_weight, weight_bound);
}

void convert(auto& way, maybe_const<replica::eviction> auto& what, ChangeRequest* request) {
  Eviction* const in = request->mutable_evict();
  convert(way, what.seat, in->mutable_seat());
  way.text(what.name, in->mutable_name(), name_bound);
  way.text(what.text, in->mutable_text(), ban_bound);
}

void convert(auto& way, maybe_const<replica::permission> auto& what, ChangeRequest* request) {
  way.text(what.name, request->mutable_allow()->mutable_name(), name_bound);
}

void convert(auto& way, maybe_const<replica::lead_change> auto& what, ChangeRequest* request) {
  convert(way, what.seat, request->mutable_lead()->mutable_seat());
}

void convert(auto& way, maybe_const<replica::policy_change> auto& what, ChangeRequest* request) {
  PolicyChange* const in = request->mutable_policy();
  way.text(what.text, in->mutable_text(), policy_bound);
  way.number(what.base, in, &PolicyChange::base, &PolicyChange::set_base);
  way.number(what.is_trial, in, &PolicyChange::is_trial, &PolicyChange::set_is_trial);
}

void convert(auto& way, maybe_const<replica::change_answer> auto& what, Frame* frame) {
  ChangeAnswer* const in = frame->mutable_change_answer();
  way.number(what.id, in, &ChangeAnswer::id, &ChangeAnswer::set_id);
  way.number(what.reason, in, &ChangeAnswer::reason, &ChangeAnswer::set_reason);
  way.text(what.text, in->mutable_text(), reason_bound);
}

void convert(auto& way, maybe_const<replica::evict_notice> auto& what, Frame* frame) {
  way.number(what.epoch, frame->mutable_evict_notice(), &EvictNotice::epoch, &EvictNotice::set_epoch);
}

void convert(auto& way, maybe_const<replica::evict_consent> auto& what, Frame* frame) {
  way.number(what.epoch, frame->mutable_evict_consent(), &EvictConsent::epoch, &EvictConsent::set_epoch);
}

void convert(auto& way, maybe_const<replica::policy_proof> auto& what, Frame* frame) {
  PolicyProof* const in = frame->mutable_policy_proof();
  constexpr bound state_bound{"the state of a proof", static_cast<std::size_t>(replica::proof::cannot)};
  way.number(what.prepared_in, in, &PolicyProof::prepared_in, &PolicyProof::set_prepared_in);
  way.small(what.state, in, &PolicyProof::state, &PolicyProof::set_state, state_bound);
  way.text(what.text, in->mutable_text(), reason_bound);
}

}  // namespace hauberk::wire
