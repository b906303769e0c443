// The frames of mesh/messages.hpp and of node_report.hpp: the greeting, lists of peers, visitors' requests,
// reports, revocation lists and streams. See fields.hpp.
#pragma once

#include <cstdint>

#include "base/assert.hpp"
#include "mesh/messages.hpp"
#include "wire/bounds.hpp"
#include "wire/fields.hpp"
#include "wire/node_report.hpp"

namespace hauberk::wire {

inline constexpr bound policy_text_bound{"the length of a policy", policy_text_bytes_max};
inline constexpr bound lists_bound{"the number of revocation lists", limits::lists_max, excess::is_cut};
inline constexpr bound anchors_bound{"the number of trust anchors", limits::anchors_told_max, excess::is_cut};
inline constexpr bound segment_bound{"a segment", UINT8_MAX};

// ---- revocation lists ----

template <typename Way>
void convert(Way& way, maybe_const<base::list_id> auto& what, ListId* in) {
  if constexpr (!Way::is_taking) {
    HAUBERK_ASSERT(what.issuer.size() == limits::sha256_bytes && what.digest.size() == limits::sha256_bytes,
                   "revocation lists are checked where they come in");
  }
  way.sha256(what.issuer, in->mutable_issuer(), "the issuer of a revocation list");
  way.text(what.number, in->mutable_number(),
           {"the length of a list's number", limits::list_number_bytes_max});
  way.date(what.this_update, in, &ListId::this_update, &ListId::set_this_update);
  way.sha256(what.digest, in->mutable_digest(), "the digest of a revocation list");
}

void convert(auto& way, maybe_const<mesh::lists> auto& what, Frame* frame) {
  way.list(what.in_force, frame->mutable_lists()->mutable_in_force(), lists_bound);
}

void convert(auto& way, maybe_const<mesh::list_request> auto& what, Frame* frame) {
  ListRequest* const in = frame->mutable_list_request();
  way.sha256(what.issuer, in->mutable_issuer(), "the issuer of a revocation list");
  way.number(what.takes_long, in, &ListRequest::takes_long, &ListRequest::set_takes_long);
}

// ---- greeting and peers ----

void convert(auto& way, maybe_const<base::anchor_id> auto& what, AnchorId* in) {
  way.digest(what.fingerprint, in->mutable_fingerprint());
  way.digest(what.identity, in->mutable_identity());
  way.text(what.words, in->mutable_words(),
           {"the length of an anchor's name", limits::anchor_words_bytes_max, excess::is_cut});
}

/// Without the padding.
template <typename Way>
void convert(Way& way, maybe_const<mesh::hello> auto& what, Frame* frame) {
  Hello* const in = frame->mutable_hello();
  way.number(what.protocol_min, in, &Hello::protocol_min, &Hello::set_protocol_min);
  way.number(what.protocol_max, in, &Hello::protocol_max, &Hello::set_protocol_max);
  way.text(what.group, in->mutable_group(), name_bound);
  way.text(what.name, in->mutable_name(), name_bound);
  way.id(what.process, in->mutable_process());
  way.text(what.address, in->mutable_address(), address_bound);
  way.text(what.policy_digest, in->mutable_policy_digest(), name_bound);
  way.text(what.policy_text, in->mutable_policy_text(), policy_text_bound);
  way.number(what.permits_plaintext, in, &Hello::permits_plaintext, &Hello::set_permits_plaintext);
  way.number(what.is_visitor, in, &Hello::is_visitor, &Hello::set_is_visitor);
  way.date(what.clock, in, &Hello::clock, &Hello::set_clock);
  way.list(what.lists, in->mutable_lists(), lists_bound);
  way.number(what.is_stream, in, &Hello::is_stream, &Hello::set_is_stream);
  way.text(what.purpose, in->mutable_purpose(), name_bound);
  way.number(what.asks_state, in, &Hello::asks_state, &Hello::set_asks_state);
  way.list(what.anchors, in->mutable_anchors(), anchors_bound);
  way.number(what.is_member, in, &Hello::is_member, &Hello::set_is_member);
  way.number(what.policy_number, in, &Hello::policy_number, &Hello::set_policy_number);
  way.id(what.stream, in->mutable_stream());
  way.number(what.goes_on, in, &Hello::goes_on, &Hello::set_goes_on);
  way.small(what.segment, in, &Hello::segment, &Hello::set_segment, segment_bound);
  way.digest(what.secret, in->mutable_secret());
  way.digest(what.secret_digest, in->mutable_secret_digest());
  way.number(what.has_peers, in, &Hello::has_peers, &Hello::set_has_peers);
  if (auto* past = way.optional(what.asks_past, in->asks_past())) {
    way.id(past->history, in->mutable_past_history());
    way.number(past->position, in, &Hello::past_position, &Hello::set_past_position);
  }
  if (auto* state = way.optional(what.has, true)) {  // a frame without it has a nil history
    way.id(state->history, in->mutable_state_history());
    way.number(state->position, in, &Hello::state_position, &Hello::set_state_position);
  }
  if constexpr (Way::is_taking) {
    if (what.has && what.has->history.is_nil()) what.has.reset();
  } else {
    in->set_asks_past(what.asks_past.has_value());
    in->set_keeps_streams(true);
  }
}

void convert(auto&, maybe_const<mesh::welcome> auto&, Frame* frame) { frame->mutable_welcome(); }

void convert(auto& way, maybe_const<mesh::told_policy> auto& what, ToldPolicy* in) {
  way.text(what.text, in->mutable_text(), policy_text_bound);
  way.list(what.anchors, in->mutable_anchors(), anchors_bound);
  way.number(what.is_member, in, &ToldPolicy::is_member, &ToldPolicy::set_is_member);
  way.number(what.number, in, &ToldPolicy::number, &ToldPolicy::set_number);
}

void convert(auto& way, maybe_const<mesh::goodbye> auto& what, Frame* frame) {
  Goodbye* const in = frame->mutable_goodbye();
  way.number(what.reason, in, &Goodbye::reason, &Goodbye::set_reason);
  way.text(what.text, in->mutable_text(), reason_bound);
  if (way.has(what.policy != mesh::told_policy(), in->has_policy()))
    convert(way, what.policy, in->mutable_policy());
  way.digest(what.secret_digest, in->mutable_secret_digest());
}

void convert(auto& way, maybe_const<mesh::peer_address> auto& what, Peer* in) {
  way.id(what.process, in->mutable_process());
  way.text(what.name, in->mutable_name(), name_bound);
  way.text(what.address, in->mutable_address(), address_bound);
  way.text(what.seen, in->mutable_seen(), address_bound);
}

void convert(auto& way, maybe_const<mesh::admitted_node> auto& what, AdmittedNode* in) {
  way.text(what.name, in->mutable_name(), name_bound);
  way.digest(what.secret_digest, in->mutable_secret_digest());
  way.digest(what.key_digest, in->mutable_key_digest());
  way.text(what.host, in->mutable_host(), name_bound);
  way.number(what.has_peers, in, &AdmittedNode::has_peers, &AdmittedNode::set_has_peers);
  way.number(what.is_invited, in, &AdmittedNode::is_invited, &AdmittedNode::set_is_invited);
}

void convert(auto& way, maybe_const<mesh::peers> auto& what, Frame* frame) {
  Peers* const in = frame->mutable_peers();
  constexpr auto told_roster_max = limits::roster_max + limits::invitations_max + 1;  // and the sender
  way.list(what.known, in->mutable_known(), {"the number of peers", peers_max, excess::is_cut});
  way.list(what.roster, in->mutable_roster(), {"the number of admitted nodes", told_roster_max});
}

// ---- visitors ----

void convert(auto& way, maybe_const<mesh::visitor_request> auto& what, Frame* frame) {
  VisitorRequest* const in = frame->mutable_visitor_request();
  way.text(what.options, in->mutable_options(), {"the length of a visitor's options", policy_text_bytes_max});
  way.number(what.is_trial, in, &VisitorRequest::is_trial, &VisitorRequest::set_is_trial);
  way.number(what.asks_links, in, &VisitorRequest::asks_links, &VisitorRequest::set_asks_links);
  way.number(what.reloads, in, &VisitorRequest::reloads, &VisitorRequest::set_reloads);
}

void convert(auto& way, maybe_const<mesh::group_state> auto& what, GroupState* in) {
  way.number(what.is_primary, in, &GroupState::is_primary, &GroupState::set_is_primary);
  way.id(what.history, in->mutable_history());
  way.number(what.view_number, in, &GroupState::view_number, &GroupState::set_view_number);
}

void convert(auto& way, maybe_const<mesh::visitor_answer> auto& what, Frame* frame) {
  VisitorAnswer* const in = frame->mutable_visitor_answer();
  way.number(what.reason, in, &VisitorAnswer::reason, &VisitorAnswer::set_reason);
  way.text(what.text, in->mutable_text(), reason_bound);
  if (auto* group = way.optional(what.group, in->has_group())) convert(way, *group, in->mutable_group());
}

// ---- who is linked how ----

void convert(auto& way, maybe_const<mesh::told_link> auto& what, ToldLink* in) {
  way.id(what.process, in->mutable_process());
  way.word(what.version, in->mutable_version(), "the name of a TLS version");
  way.word(what.cipher, in->mutable_cipher(), "the name of a cipher");
  way.word(what.group, in->mutable_group(), "the name of a group");
  way.digest(what.policy, in->mutable_policy());
  way.digest(what.fingerprint, in->mutable_fingerprint());
  way.date(what.since, in, &ToldLink::since, &ToldLink::set_since);
  way.number(what.echo_us, in, &ToldLink::echo_us, &ToldLink::set_echo_us);
  way.number(what.round_trip_us, in, &ToldLink::round_trip_us, &ToldLink::set_round_trip_us);
  way.number(what.sent_bytes, in, &ToldLink::sent_bytes, &ToldLink::set_sent_bytes);
}

void convert(auto& way, maybe_const<mesh::link_report> auto& what, LinkReport* in) {
  way.list(what.mine, in->mutable_mine(), {"the number of links in a report", limits::members_max});
  if (auto* segment = way.optional(what.segment, in->has_segment()))
    way.small(*segment, in, &LinkReport::segment, &LinkReport::set_segment, segment_bound);
  way.number(what.clock_us, in, &LinkReport::clock_us, &LinkReport::set_clock_us);
  way.number(what.wants_durability, in, &LinkReport::wants_durability, &LinkReport::set_wants_durability);
}

void convert(auto& way, maybe_const<mesh::link_report> auto& what, Frame* frame) {
  convert(way, what, frame->mutable_link_report());
}

void convert(auto& way, maybe_const<mesh::member_state> auto& what, MemberState* in) {
  way.number(what.position, in, &MemberState::position, &MemberState::set_position);
  way.small(what.weight, in, &MemberState::weight, &MemberState::set_weight, weight_bound);
  way.small(what.weight_wanted, in, &MemberState::weight_wanted, &MemberState::set_weight_wanted,
            weight_bound);
  way.number(what.is_leader, in, &MemberState::is_leader, &MemberState::set_is_leader);
  way.number(what.is_arbitrator, in, &MemberState::is_arbitrator, &MemberState::set_is_arbitrator);
  way.number(what.is_catching_up, in, &MemberState::is_catching_up, &MemberState::set_is_catching_up);
  way.number(what.is_silent, in, &MemberState::is_silent, &MemberState::set_is_silent);
  way.number(what.is_behind, in, &MemberState::is_behind, &MemberState::set_is_behind);
  way.number(what.backlog_bytes, in, &MemberState::backlog_bytes, &MemberState::set_backlog_bytes);
  way.number(what.lag_ms, in->mutable_delays(), &Delays::lag_ms, &Delays::set_lag_ms);
  way.number(what.stall_ms, in->mutable_delays(), &Delays::stall_ms, &Delays::set_stall_ms);
  way.number(what.is_lagging, in->mutable_delays(), &Delays::is_lagging, &Delays::set_is_lagging);
}

void convert(auto& way, maybe_const<mesh::member_report> auto& what, Frame* frame) {
  MemberReport* const in = frame->mutable_member_report();
  const auto convert_name = [&](auto& name, auto* field) {
    way.text(name, field, {"the length of a name in a certificate", subject_bytes_max, excess::is_cut});
  };
  way.id(what.process, in->mutable_process());
  way.text(what.name, in->mutable_name(), name_bound);
  way.text(what.subject, in->mutable_subject(),
           {"the length of a subject", subject_bytes_max, excess::is_cut});
  way.list(what.names, in->mutable_names(),
           {"the number of names in a certificate", certificate_names_max, excess::is_cut}, convert_name);
  way.digest(what.fingerprint, in->mutable_fingerprint());
  way.date(what.not_after, in, &MemberReport::not_after, &MemberReport::set_not_after);
  convert(way, what.links, in->mutable_links());
  way.text(what.address, in->mutable_address(), address_bound);
  if (auto* state = way.optional(what.state, in->has_state())) convert(way, *state, in->mutable_state());
}

// ---- a node's report about itself ----

void convert(auto& way, maybe_const<round_trip> auto& what, RoundTrip* in) {
  way.id(what.process, in->mutable_process());
  way.number(what.least_us, in, &RoundTrip::least_us, &RoundTrip::set_least_us);
  way.number(what.smoothed_us, in, &RoundTrip::smoothed_us, &RoundTrip::set_smoothed_us);
}

template <typename Way>
void convert(Way& way, maybe_const<membership_change> auto& what, MembershipChange* in) {
  way.date(what.time_ms, in, &MembershipChange::time_ms, &MembershipChange::set_time_ms, last_second * 1000);
  way.id(what.history, in->mutable_history());
  way.number(what.view_number, in, &MembershipChange::view_number, &MembershipChange::set_view_number);
  if constexpr (Way::is_taking) {
    const bool is_known = in->kind() <= static_cast<std::uint32_t>(change_kind::quorum_regained);
    what.kind = is_known ? static_cast<change_kind>(in->kind()) : change_kind::unknown;
  } else {
    in->set_kind(static_cast<std::uint32_t>(what.kind));
  }
  way.text(what.member, in->mutable_member(), name_bound);
  way.text(what.reason, in->mutable_reason(), reason_bound);
}

void convert(auto& way, maybe_const<keeper_report> auto& what, KeeperReport* in) {
  way.text(what.name, in->mutable_name(), name_bound);
  way.number(what.is_present, in, &KeeperReport::is_present, &KeeperReport::set_is_present);
}

void convert(auto& way, maybe_const<setting> auto& what, Setting* in) {
  way.text(what.key, in->mutable_key(), name_bound);
  way.text(what.value, in->mutable_value(), reason_bound);
}

void convert(auto& way, maybe_const<node_report> auto& what, Frame* frame) {
  NodeReport* const in = frame->mutable_node_report();
  way.number(what.committed, in, &NodeReport::committed, &NodeReport::set_committed);
  way.number(what.delivered, in, &NodeReport::delivered, &NodeReport::set_delivered);
  way.number(what.delivered_messages, in, &NodeReport::delivered_messages,
             &NodeReport::set_delivered_messages);
  way.number(what.delivered_bytes, in, &NodeReport::delivered_bytes, &NodeReport::set_delivered_bytes);
  way.list(what.commit_buckets, in->mutable_commit_buckets(),
           {"the number of latency buckets", latency_buckets_max},
           [&](auto& count, auto* field) { way.copy(count, field); });
  way.number(what.commit_sum_ns, in, &NodeReport::commit_sum_ns, &NodeReport::set_commit_sum_ns);
  way.number(what.is_throttled, in, &NodeReport::is_throttled, &NodeReport::set_is_throttled);
  way.text(what.waits_for, in->mutable_waits_for(), name_bound);
  way.number(what.throttled_ns, in, &NodeReport::throttled_ns, &NodeReport::set_throttled_ns);
  way.date(what.anchors_end, in, &NodeReport::anchors_end, &NodeReport::set_anchors_end);
  way.list(what.round_trips, in->mutable_round_trips(), {"the number of round trips", limits::members_max});
  way.list(what.changes, in->mutable_changes(), {"the number of membership changes", membership_changes_max});
  way.number(what.is_desynced, in, &NodeReport::is_desynced, &NodeReport::set_is_desynced);
  way.number(what.is_durable, in, &NodeReport::is_durable, &NodeReport::set_is_durable);
  way.list(what.keepers, in->mutable_keepers(), {"the number of keepers", 2 * limits::members_max});
  way.list(what.settings, in->mutable_settings(), {"the number of settings", settings_max});
  way.text(what.problem, in->mutable_problem(), reason_bound);
  if (auto* takes = way.optional(what.takes_clients, in->has_takes_clients()))
    way.number(*takes, in, &NodeReport::takes_clients, &NodeReport::set_takes_clients);
  way.number(what.is_mariadb, in, &NodeReport::is_mariadb, &NodeReport::set_is_mariadb);
  way.text(what.task.text, in->mutable_task(), reason_bound);
  way.number(what.task.is_finished, in, &NodeReport::is_task_finished, &NodeReport::set_is_task_finished);
  way.number(what.is_open, in, &NodeReport::is_open, &NodeReport::set_is_open);
  way.text(what.activity, in->mutable_activity(), reason_bound);
}

// ---- streams ----

void convert(auto& way, maybe_const<mesh::stream_room> auto& what, Frame* frame) {
  StreamRoom* const in = frame->mutable_stream_room();
  way.number(what.upto, in, &StreamRoom::upto, &StreamRoom::set_upto);
  way.number(what.has_all, in, &StreamRoom::has_all, &StreamRoom::set_has_all);
  way.id(what.at.history, in->mutable_history());
  way.number(what.at.position, in, &StreamRoom::position, &StreamRoom::set_position);
  way.number(what.received, in, &StreamRoom::received, &StreamRoom::set_received);
  way.number(what.goes_on, in, &StreamRoom::goes_on, &StreamRoom::set_goes_on);
  way.number(what.has_end, in, &StreamRoom::has_end, &StreamRoom::set_has_end);
  way.copy(what.view, in->mutable_view());
}

}  // namespace hauberk::wire
