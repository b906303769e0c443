#include "api/metrics/metric_table.hpp"

#include <algorithm>
#include <array>
#include <chrono>

namespace hauberk {
namespace {

using engine::snapshot;

template <typename Unit>
std::uint64_t whole(base::duration time) {
  return static_cast<std::uint64_t>(time / Unit(1));
}

constexpr auto group_metrics = std::to_array<metric_row>({
    {.name = "hauberk_primary",
     .source = [](const snapshot& from) -> std::uint64_t { return from.group.primary; },
     .help = "1 while this node has a quorum.",
     .member = {"primary", &metrics::primary, &hauberk_metrics::is_primary}},
    {.name = "hauberk_leader",
     .source = [](const snapshot& from) -> std::uint64_t { return from.group.as == replica::role::leader; },
     .help = "1 while this node is the leader, which orders the messages.",
     .member = {"leader", &metrics::leader, &hauberk_metrics::is_leader}},
    {.name = "hauberk_epoch",
     .source = &replica::status::epoch,
     .help = "The number of the current epoch, which is the term of the leader.",
     .member = {"epoch", &metrics::epoch, &hauberk_metrics::epoch}},
    {.name = "hauberk_view_number",
     .source = &replica::status::view_number,
     .help = "The number of the current view.",
     .member = {"view_number", &metrics::view_number, &hauberk_metrics::view_number}},
    {.name = "hauberk_members",
     .source = &snapshot::members,
     .help = "The number of members in the current view.",
     .member = {"members", &metrics::members, &hauberk_metrics::members}},
    {.name = "hauberk_elections_total",
     .source = &replica::status::elections,
     .help = "Elections in which this node was a candidate.",
     .member = {"elections", &metrics::elections, &hauberk_metrics::elections}},
    {.name = "hauberk_read_lease",
     .source = [](const snapshot& from) -> std::uint64_t { return from.group.has_lease ? 1 : 0; },
     .help = "1 while this node has a [read lease](../membership.md#read-leases). The leader needs none."},
    {.name = "hauberk_read_lease_holders",
     .source = [](const snapshot& from) -> std::uint64_t { return from.group.lease_holders; },
     .help = "At the leader, the members with a read lease. Each commit waits for them."},
    {.name = "hauberk_fences_at_once_total",
     .source = &snapshot::fences_at_once,
     .help = "Fences that a lease has answered without any wait."},
    {.name = "hauberk_mesh_incomplete",
     .source = [](const snapshot& from) -> std::uint64_t { return from.group.mesh_incomplete; },
     .help = "At the leader, the number of nodes that cannot join because a link is missing.",
     .member = {"mesh_incomplete", &metrics::mesh_incomplete, &hauberk_metrics::mesh_incomplete}},
    {.name = "hauberk_outage_seconds",
     .source = &snapshot::outage_time,
     .help = "The length of each finished period without a quorum.",
     .member = {"outage_time", &metrics::outage_time, &hauberk_metrics::outage_time}},
});

constexpr auto position_metrics = std::to_array<metric_row>({
    {.name = "hauberk_held_position",
     .source = &replica::status::held,
     .help = "This node has received the log up to this position, into its memory.",
     .member = {"held", &metrics::held, &hauberk_metrics::held}},
    {.name = "hauberk_committed_position",
     .source = &replica::status::committed,
     .help = "A quorum holds the log up to this position.",
     .member = {"committed", &metrics::committed, &hauberk_metrics::committed}},
    {.name = "hauberk_delivered_position",
     .source = &replica::status::delivered,
     .help = "The log was delivered to this node's application up to this position.",
     .member = {"delivered", &metrics::delivered, &hauberk_metrics::delivered}},
    {.name = "hauberk_stable_position",
     .source = &replica::status::stable,
     .help = "All voting members hold the log up to this position.",
     .member = {"stable", &metrics::stable, &hauberk_metrics::stable}},
});

constexpr auto traffic_metrics = std::to_array<metric_row>({
    {.name = "hauberk_broadcast_messages_total",
     .source = &snapshot::broadcast_messages,
     .help = "Broadcasts accepted from this node's application.",
     .member = {"broadcast_messages", &metrics::broadcast_messages, &hauberk_metrics::broadcast_messages}},
    {.name = "hauberk_broadcast_bytes_total",
     .source = &snapshot::broadcast_bytes,
     .help = "The payload of the broadcasts accepted from this node's application.",
     .member = {"broadcast_bytes", &metrics::broadcast_bytes, &hauberk_metrics::broadcast_bytes}},
    {.name = "hauberk_delivered_messages_total",
     .source = &snapshot::delivered_messages,
     .help = "Messages from all members that were delivered at this node.",
     .member = {"delivered_messages", &metrics::delivered_messages, &hauberk_metrics::delivered_messages}},
    {.name = "hauberk_delivered_bytes_total",
     .source = &snapshot::delivered_bytes,
     .help = "The payload of the messages that were delivered at this node.",
     .member = {"delivered_bytes", &metrics::delivered_bytes, &hauberk_metrics::delivered_bytes}},
    {.name = "hauberk_in_flight_bytes",
     .source = &snapshot::in_flight_bytes,
     .help = "The payload of this node's broadcasts whose outcome is not yet known.",
     .member = {"in_flight_bytes", &metrics::in_flight_bytes, &hauberk_metrics::in_flight_bytes}},
    {.name = "hauberk_commit_seconds",
     .source = &snapshot::commit_time,
     .help = "The time until each of this node's broadcasts is committed and delivered.",
     .member = {"commit_time", &metrics::commit_time, &hauberk_metrics::commit_time}},
    {.name = "hauberk_run_seconds",
     .source = &snapshot::run_time,
     .help = "The length of each run of the engine's thread. The node handles no other protocol work during "
             "a run.",
     .member = {"run_time", &metrics::run_time, &hauberk_metrics::run_time}},
    {.name = "hauberk_fetches_total",
     .source = &replica::status::fetches,
     .help = "Requests for payloads that did not arrive from their sender.",
     .member = {"fetches", &metrics::fetches, &hauberk_metrics::fetches}},
    {.name = "hauberk_refused_messages_total",
     .source = &replica::status::refused_messages,
     .help = "Protocol messages from members that were refused as impossible.",
     .member = {"refused_messages", &metrics::refused_messages, &hauberk_metrics::refused_messages}},
});

constexpr auto flow_metrics = std::to_array<metric_row>({
    {.name = "hauberk_backlog_bytes",
     .source = [](const snapshot& from) -> std::uint64_t {
       return from.group.backlog_bytes + from.spooled_bytes;
     },
     .help = "Committed data that is waiting for this node's application, and is not yet in the queue of "
             "`receive`.",
     .member = {"backlog_bytes", &metrics::backlog_bytes, &hauberk_metrics::backlog_bytes}},
    {.name = "hauberk_lag_seconds",
     .source = [](const snapshot& from) { return std::uint64_t{from.group.delays.lag_ms} * 1'000'000; },
     .unit = metric_unit::nanoseconds,
     .help = "The age of the oldest commit that this node's application has not applied."},
    {.name = "hauberk_stepping_back",
     .source = [](const snapshot& from) -> std::uint64_t { return from.group.steps_back; },
     .help = "1 while this node [lags](../membership.md#lag) (`gcs.max_lag`) and another member that takes "
             "clients does not."},
    {.name = "hauberk_failover_slow",
     .source = [](const snapshot& from) -> std::uint64_t { return from.group.is_failover_slow; },
     .help = "1 while two or more other members take clients, and each would need more than "
             "gcs.max_failover for its backlog."},
    {.name = "hauberk_throttled",
     .source = [](const snapshot& from) -> std::uint64_t { return from.group.is_throttled; },
     .help = "1 while broadcasts wait for a slow application or for room in the history.",
     .member = {"throttled", &metrics::throttled, &hauberk_metrics::is_throttled}},
    {.name = "hauberk_throttled_total",
     .source = &snapshot::throttled_times,
     .help = "How often broadcasts had to wait.",
     .member = {"throttled_times", &metrics::throttled_times, &hauberk_metrics::throttled_times}},
    {.name = "hauberk_throttled_seconds_total",
     .source = [](const snapshot& from) -> std::uint64_t {
       return whole<std::chrono::nanoseconds>(from.throttled_time);
     },
     .unit = metric_unit::nanoseconds,
     .help = "How long broadcasts had to wait in total. The C++ value is in nanoseconds.",
     .member = {"throttled_ns", &metrics::throttled_ns, &hauberk_metrics::throttled_ns}},
    {.name = "hauberk_awaited_total",
     .source = &snapshot::awaited_times,
     .help = "How often the group had to wait for this node's application.",
     .member = {"awaited_times", &metrics::awaited_times, &hauberk_metrics::awaited_times}},
});

constexpr auto history_metrics = std::to_array<metric_row>({
    {.name = "hauberk_history_start_position",
     .source = &replica::status::log_start,
     .help = "The oldest position in memory.",
     .member = {"history_start", &metrics::history_start, &hauberk_metrics::history_start}},
    {.name = "hauberk_window_bytes",
     .source = &replica::status::window_bytes,
     .help = "The size of the history in memory, for members that are behind or join.",
     .member = {"window_bytes", &metrics::window_bytes, &hauberk_metrics::window_bytes}},
    {.name = "hauberk_history_file_start",
     .source = &snapshot::history_file_start,
     .help = "The oldest position in the history file.",
     .needs_history_file = true,
     .member = {"history_file_start", &metrics::history_file_start, &hauberk_metrics::history_file_start}},
    {.name = "hauberk_history_file_seconds",
     .source = [](const snapshot& from) -> std::uint64_t {
       return whole<std::chrono::seconds>(from.history_file_age);
     },
     .help = "How far back the history file reaches, counting only the time since this node started.",
     .needs_history_file = true,
     .member = {"history_file_seconds", &metrics::history_file_seconds,
                &hauberk_metrics::history_file_seconds}},
    {.name = "hauberk_spooled_bytes",
     .source = &snapshot::spooled_bytes,
     .help = "The part of the backlog that is waiting in the spool.",
     .needs_history_file = true,
     .member = {"spooled_bytes", &metrics::spooled_bytes, &hauberk_metrics::spooled_bytes}},
    {.name = "hauberk_spool_file_bytes",
     .source = &snapshot::spool_file_bytes,
     .help = "The disk space that the spool uses, for this node's application and for joiners.",
     .needs_history_file = true,
     .member = {"spool_file_bytes", &metrics::spool_file_bytes, &hauberk_metrics::spool_file_bytes}},
    {.name = "hauberk_state_file_seconds",
     .source = &snapshot::state_file_time,
     .help = "The duration of each write of the state file.",
     .member = {"state_file_time", &metrics::state_file_time, &hauberk_metrics::state_file_time}},
});

constexpr auto durability_metrics = std::to_array<metric_row>({
    {.name = "hauberk_durable",
     .source = [](const snapshot& from) -> std::uint64_t {
       return from.group.durable == replica::durability::on ? 1 : 0;
     },
     .help = "1 while nothing is delivered before it is on the disks of a quorum."},
    {.name = "hauberk_durable_changing",
     .source = [](const snapshot& from) -> std::uint64_t {
       const bool is_switched = from.group.durable == replica::durability::changing;
       const bool is_change_due = std::ranges::any_of(from.keepers, &replica::keeper_status::is_becoming_one);
       return is_switched || from.group.are_keepers_changing || is_change_due ? 1 : 0;
     },
     .help = "1 while pc.durable is being switched on or off, or the keepers change."},
    {.name = "hauberk_keepers",
     .source = [](const snapshot& from) -> std::uint64_t { return from.keepers.size(); },
     .help = "The number of nodes whose history files count, or should: the keepers, and all members with a "
             "vote."},
    {.name = "hauberk_keepers_present",
     .source = [](const snapshot& from) -> std::uint64_t {
       return static_cast<std::uint64_t>(
           std::ranges::count(from.keepers, true, &replica::keeper_status::is_present));
     },
     .help = "Of these, those that answer and whose file works."},
    {.name = "hauberk_sync_seconds",
     .source = &snapshot::sync_time,
     .help = "The duration of each write and sync of the history file in a durable group."},
});

constexpr auto link_metrics = std::to_array<metric_row>({
    {.name = "hauberk_links_up",
     .source = &snapshot::links_up,
     .help = "The number of peers that this node has a link to.",
     .member = {"links_up", &metrics::links_up, &hauberk_metrics::links_up}},
    {.name = "hauberk_round_trip_max_seconds",
     .source = &snapshot::round_trip_max_ns,
     .unit = metric_unit::nanoseconds,
     .help = "The round trip to the farthest peer, or 0 if none has been measured."},
    {.name = "hauberk_segment",
     .source = &snapshot::segment,
     .help = "This node's [segment](../data-centres.md) (`gmcast.segment`)."},
    {.name = "hauberk_cross_segment_bytes_total",
     .source = &snapshot::cross_segment_bytes,
     .help = "Bytes sent to peers in other segments, after compression and before TLS. Streams, snapshots "
             "and transfers from history files are not counted."},
    {.name = "hauberk_forwarded_bytes_total",
     .source = &replica::status::forwarded_bytes,
     .help = "Payload bytes from other segments that this node has passed on within its own."},
    {.name = "hauberk_dials_failed_total",
     .source = &snapshot::dials_failed,
     .help = "Connections that this node could not open.",
     .member = {"dials_failed", &metrics::dials_failed, &hauberk_metrics::dials_failed}},
    {.name = "hauberk_links_refused_total",
     .source = &snapshot::links_refused,
     .unit = metric_unit::refusals,
     .help = "Connections that failed a check, [by reason](#reasons-for-refused-links).",
     .member = {"links_refused", &metrics::links_refused, &hauberk_metrics::links_refused}},
    {.name = "hauberk_links_dropped_total",
     .source = &snapshot::links_dropped,
     .help = "Established links that were closed because of invalid data or a repeated check.",
     .member = {"links_dropped", &metrics::links_dropped, &hauberk_metrics::links_dropped}},
});

constexpr auto certificate_metrics = std::to_array<metric_row>({
    {.name = "hauberk_reloads_total",
     .source = &snapshot::reloads,
     .help = "Successful reloads of the certificate files.",
     .member = {"reloads", &metrics::reloads, &hauberk_metrics::reloads}},
    {.name = "hauberk_reloads_failed_total",
     .source = &snapshot::reloads_failed,
     .help = "Failed reloads, after which the old certificates stayed in use.",
     .member = {"reloads_failed", &metrics::reloads_failed, &hauberk_metrics::reloads_failed}},
    {.name = "hauberk_certificate_end_seconds",
     .source = &snapshot::certificate_ends,
     .unit = metric_unit::date,
     .help = "When this node's certificate expires, in Unix time.",
     .member = {"certificate_ends", &metrics::certificate_ends, &hauberk_metrics::certificate_ends}},
    {.name = "hauberk_peer_certificates_end_seconds",
     .source = &snapshot::peer_certificates_end,
     .unit = metric_unit::date,
     .help = "When the first certificate of a linked peer expires, in Unix time.",
     .member = {"peer_certificates_end", &metrics::peer_certificates_end,
                &hauberk_metrics::peer_certificates_end}},
    {.name = "hauberk_anchors_end_seconds",
     .source = &snapshot::anchors_end,
     .unit = metric_unit::date,
     .help = "When the first CA in use by this node or a linked peer expires, in Unix time.",
     .member = {"anchors_end", &metrics::anchors_end, &hauberk_metrics::anchors_end}},
    {.name = "hauberk_quorum_end_seconds",
     .source = &snapshot::quorum_ends,
     .unit = metric_unit::date,
     .help = "When too few members will have a valid certificate to form a quorum, in Unix time.",
     .member = {"quorum_ends", &metrics::quorum_ends, &hauberk_metrics::quorum_ends}},
});

constexpr auto all_sections = std::to_array<metric_section>({
    {"Group", group_metrics},
    {"Positions", position_metrics},
    {"Traffic", traffic_metrics},
    {"Flow control", flow_metrics},
    {"History and spool", history_metrics},
    {"Durability", durability_metrics},
    {"Links", link_metrics},
    {"Certificates", certificate_metrics},
});

constexpr auto all_reasons = std::to_array<refusal_reason>({
    {"foreign", tls::check::foreign, &refusals::foreign, &hauberk_metrics::refused_foreign,
     "Only one side used TLS, or the peer spoke another protocol."},
    {"parameters", tls::check::parameters, &refusals::parameters, &hauberk_metrics::refused_parameters,
     "The two sides have no TLS version, cipher or key exchange group in common."},
    {"no_certificate", tls::check::no_certificate, &refusals::no_certificate,
     &hauberk_metrics::refused_no_certificate, "The peer presented no certificate."},
    {"chain", tls::check::chain, &refusals::chain, &hauberk_metrics::refused_chain,
     "The certificate does not lead to a trusted CA, or may not be used by a node."},
    {"date", tls::check::date, &refusals::date, &hauberk_metrics::refused_date,
     "The certificate has expired, or is not yet valid."},
    {"revoked", tls::check::revoked, &refusals::revoked, &hauberk_metrics::refused_revoked,
     "The certificate is revoked."},
    {"identity", tls::check::identity, &refusals::identity, &hauberk_metrics::refused_identity,
     "The certificate does not satisfy `socket.ssl_identity`."},
    {"version", tls::check::version, &refusals::version, &hauberk_metrics::refused_version,
     "The two sides have no protocol version in common."},
    {"group", tls::check::group, &refusals::group, &hauberk_metrics::refused_group,
     "The peer has a different `group.name`."},
    {"policy", tls::check::policy, &refusals::policy, &hauberk_metrics::refused_policy,
     "The peer has a different policy."},
    {"not_allowed", tls::check::not_allowed, &refusals::not_allowed, &hauberk_metrics::refused_not_allowed,
     "The group has not admitted the peer, or `gmcast.allowed` does not include it."},
    {"host", tls::check::host, &refusals::host, &hauberk_metrics::refused_host,
     "`host::admit` refused the peer."},
    {"frames", tls::check::frames, &refusals::frames, &hauberk_metrics::refused_frames,
     "The peer sent invalid or unexpected data."},
    {"crowded", tls::check::crowded, &refusals::crowded, &hauberk_metrics::refused_crowded,
     "A [connection limit](../security.md#connection-limits) was reached."},
    {"timed_out", tls::check::time, &refusals::timed_out, &hauberk_metrics::refused_timed_out,
     "The handshake took longer than `handshake.timeout`."},
    {"by_peer", tls::check::by_peer, &refusals::by_peer, &hauberk_metrics::refused_by_peer,
     "The peer refused this node."},
    {"other", tls::check::other, &refusals::other, &hauberk_metrics::refused_other,
     "Anything else, usually a broken connection."},
});
static_assert(all_reasons.size() == tls::checks_count);

}  // namespace

std::span<const metric_section> metric_sections() { return all_sections; }

std::span<const refusal_reason> refusal_reasons() { return all_reasons; }

}  // namespace hauberk
