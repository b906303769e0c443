// Frames to structs. Nothing of a frame is believed: each field is checked against its bound before it is
// used, and protobuf only ever sees the head, so that it never copies a payload.
#include <algorithm>
#include <utility>

#include "proto/hauberk.pb.h"
#include "wire/bounds.hpp"
#include "wire/codec.hpp"
#include "wire/compress.hpp"
#include "wire/mesh_frames.hpp"
#include "wire/node_report_frame.hpp"
#include "wire/outline.hpp"
#include "wire/refused.hpp"
#include "wire/taker.hpp"
#include "wire/views.hpp"

namespace hauberk::wire {
namespace {

using wire::take;  // of views.hpp and mesh_frames.hpp: the overloads here would hide them

// ---- spread, order, held ----

/// The payloads of a frame: slices of it, or of one block of their own.
std::vector<base::buffer> take_payloads(taker& with, const Frame& head, const base::buffer& frame,
                                        const outline& found) {
  std::vector<base::buffer> made;
  if (!with.check_list("the number of payloads in a frame", head.sizes_size(), limits::run_payloads_max)) {
    return made;
  }
  std::uint64_t bytes = 0;
  for (const std::uint32_t size : head.sizes()) bytes += size;
  if (!with.check("the payload of a frame", bytes, limits::frame_payload_bytes_max)) return made;
  auto whole = frame.slice(found.payload_offset, found.payload_bytes);
  if (head.compression() == NONE) {
    if (bytes != whole.size()) {
      with.fail("the sizes of a frame's payloads add up to " + std::to_string(bytes) + ", got " +
                std::to_string(whole.size()) + " bytes of payload");
      return made;
    }
    if (bytes < copied_bytes_most) whole = base::buffer::copy(whole.bytes());
  } else {
    if (head.compression() != LZ4 && head.compression() != ZSTD) {
      with.fail("compression " + std::to_string(head.compression()) + " is not known here");
      return made;
    }
    const auto how = head.compression() == LZ4 ? algorithm::lz4 : algorithm::zstd;
    auto unpacked = decompress(how, whole.bytes(), static_cast<std::size_t>(bytes));
    if (!unpacked) {
      with.fail("a compressed payload does not unpack to the " + std::to_string(bytes) + " bytes expected");
      return made;
    }
    whole = std::move(*unpacked);
  }
  made.reserve(static_cast<std::size_t>(head.sizes_size()));
  base::sharer shares;
  std::size_t at = 0;
  for (const std::uint32_t size : head.sizes()) {
    made.push_back(shares.slice(whole, at, size));
    at += size;
  }
  return made;
}

/// What `data` and `fetched` have in common: a run of whole payloads, or one chunk of one.
template <typename Made, typename From>
void take_run(taker& with, Made& made, const From& from, std::vector<base::buffer> payloads) {
  made.first = from.first();
  made.total = from.total();
  made.offset = from.offset();
  made.payloads = std::move(payloads);
  if (!with.problem.empty()) return;
  with.check_range("payloads", made.first, made.payloads.size());
  if (made.total == 0) {
    with.check("the offset of a run of whole payloads", made.offset, 0);
    return;
  }
  with.check("the size of a broadcast", made.total, limits::payload_bytes_max);
  if (made.payloads.size() != 1) {
    with.fail("a chunk is one piece, got " + std::to_string(made.payloads.size()));
  } else if (with.check("the offset of a chunk", made.offset, made.total)) {
    with.check("the size of a chunk", made.payloads.front().size(), made.total - made.offset);
  }
}

replica::order_item take(taker& with, const Entry& from) {
  if (!from.has_view()) {
    return replica::order_noop{with.seats("the number of dead seats", from.dead(), limits::members_max)};
  }
  with.check_list("the number of dead seats beside a view", from.dead_size(), 0);
  return replica::order_view{take(with, from.view())};
}

replica::order take(taker& with, const Order& from) {
  replica::order made;
  made.epoch = from.epoch();
  made.first = from.first();
  made.previous_epoch = from.previous_epoch();
  made.entry_epoch = from.entry_epoch();
  made.holders = with.seats("the number of holders of leases", from.holders(), limits::members_max);
  const int runs = from.run_sender_size();
  if (from.run_first_size() != runs || from.run_count_size() != runs) {
    with.fail("the columns of an order have one length, got " + std::to_string(runs) + ", " +
              std::to_string(from.run_first_size()) + " and " + std::to_string(from.run_count_size()));
    return made;
  }
  if (!with.check("the number of items in an order",
                  static_cast<std::uint64_t>(runs) + static_cast<std::uint64_t>(from.entries_size()),
                  limits::order_items_max)) {
    return made;
  }
  const auto senders =
      with.seats("the number of senders in an order", from.senders(), limits::order_items_max);
  made.items.reserve(static_cast<std::size_t>(runs + from.entries_size()));
  int run = 0, entry = 0;
  std::uint64_t positions = 0;
  while (with.problem.empty() && (run < runs || entry < from.entries_size())) {
    if (entry < from.entries_size() && from.entries(entry).at() == made.items.size()) {
      made.items.push_back(take(with, from.entries(entry++)));
      ++positions;
    } else if (run == runs) {
      with.fail("the next entry of an order is item " + std::to_string(made.items.size()) + ", got " +
                std::to_string(from.entries(entry).at()));
    } else {
      const std::uint32_t sender = from.run_sender(run), count = from.run_count(run);
      if (sender >= senders.size()) {
        with.fail("an order names one of its " + std::to_string(senders.size()) + " senders, got number " +
                  std::to_string(sender));
      } else if (with.check_range("broadcasts", from.run_first(run), count)) {
        made.items.emplace_back(replica::order_run{senders[sender], from.run_first(run), count});
        positions += count;
      }
      ++run;
    }
  }
  with.check_range("positions", made.first, positions);
  return made;
}

replica::held take(taker&, const Held& from) {
  return {from.epoch(), from.upto(), from.committed(), from.stable()};
}

replica::beat take(taker& with, const Beat& from) {
  return {from.number(),
          from.echo(),
          from.epoch(),
          with.id(from.history()),
          from.view_number(),
          with.list("the number of links", from.links(), peers_max,
                    [&](const std::string& one) { return with.id(one); }),
          from.direct(),
          from.backlog(),
          from.is_behind(),
          from.asks_pledge(),
          from.pledged(),
          from.is_disk_slow(),
          {with.id(from.forwarder()),
           with.list("the number of senders to forward", from.wants(), limits::members_max,
                     [&](const std::string& one) { return with.id(one); }),
           from.is_resting()},
          from.has_delays() ? take(with, from.delays()) : replica::member_delays{.takes_no_clients = true},
          from.takes_bytes(),
          from.pledge_us(),
          from.asks_echo()};
}

replica::fetch take(taker&, const Fetch& from) {
  return {from.epoch(), from.first(), from.last(), from.offset()};
}

replica::resume take(taker& with, const Resume& from) {
  return {with.id(from.history()), from.epoch(), with.seat(from.of()), from.have(),
          from.partial(),          from.next(),  from.asks_payloads()};
}

// ---- epochs ----

replica::vote_request take(taker&, const VoteRequest& from) {
  return {from.epoch(), from.pre(), from.handover(), from.last_epoch(), from.last_position()};
}

replica::vote take(taker&, const Vote& from) { return {from.epoch(), from.pre(), from.granted()}; }

replica::epoch_start take(taker& with, const EpochStart& from) {
  return {with.id(from.history()),
          from.epoch(),
          from.seat_number(),
          from.window_start(),
          from.log_end(),
          with.list("the number of boundaries", from.boundaries(), limits::boundaries_max,
                    [](const Boundary& one) {
                      return replica::boundary{one.epoch(), one.first()};
                    }),
          from.is_durable()};
}

replica::handover take(taker&, const Handover& from) {
  return {from.epoch(), from.view_number(), from.log_end()};
}

// ---- coming and going ----

replica::join take(taker& with, const Join& from) {
  return {with.seat(from.seat()),
          with.name(from.name()),
          with.address(from.address()),
          with.weight(from.weight()),
          {with.id(from.recovered_history()), from.recovered_position()},
          with.seats("the number of seats proven dead", from.succeeds(), limits::record_seats_max),
          from.arbitrator(),
          with.protocols(from.protocol_min(), from.protocol_max()),
          with.card(from.card()),
          take(with, from.line()),
          from.needs_copy(),
          from.promised(),
          {with.list("the number of acceptable histories", from.acceptable(), limits::forks_max + 4,
                     [&](const std::string& one) { return with.id(one); }),
           with.list("the number of rival histories", from.rivals(), limits::rivals_max,
                     [&](const Fork& one) { return take(with, one); }),
           from.any_from(),
           from.has_own_line()
               ? std::optional(replica::own_view{take(with, from.own_line()), from.own_view_number(),
                                                 with.id(from.own_origin()), take(with, from.own_stored()),
                                                 take(with, from.own_applied()), take(with, from.own_filed()),
                                                 with.id(from.own_replacement())})
               : std::nullopt},
          from.is_unproven()};
}

replica::join_refused take(taker& with, const JoinRefused& from) {
  const std::optional<position_t> shared = from.has_shared() ? std::optional(from.shared()) : std::nullopt;
  const auto seat = with.seat(from.seat());
  return {seat, from.reason(), from.final(), with.reason(from.text()), shared, from.keeps_files()};
}

replica::removed take(taker& with, const Removed& from) {
  return {with.id(from.history()), take(with, from.what()), from.known(), from.at(), from.is_unstored()};
}

// ---- re-forming a group that died ----

replica::record take(taker& with, const Record& from) {
  return {with.seats("the number of seats proven dead", from.seats(), limits::record_seats_max),
          from.epoch(),
          from.has_decided() ? take(with, from.decided()) : nullptr,
          from.has_pending() ? take(with, from.pending()) : nullptr,
          from.pending_epoch(),
          from.pending_at(),
          from.messages_upto(),
          with.list("the number of departures", from.departures(), limits::departures_max,
                    [&](const Departure& one) {
                      return replica::departure{
                          with.name(one.name()), one.view_number(), {with.id(one.history()), one.position()}};
                    }),
          take(with, from.line())};
}

replica::claim take(taker& with, const Claim& from) {
  replica::claim made;
  made.version = from.version();
  made.is_open = from.is_open();
  made.weight = with.weight(from.weight());
  made.known = take(with, from.known());
  made.number_max = from.number_max();
  made.epoch_max = from.epoch_max();
  made.recovered = {with.id(from.recovered_history()), from.recovered_position()};
  made.is_alive = from.is_alive();
  made.held_epoch = from.held_epoch();
  made.held = from.held();
  made.committed = from.committed();
  made.needs_copy = from.needs_copy();
  made.has_unplaced_state = from.has_unplaced_state();
  if (from.has_file()) made.file = take(with, from.file());
  if (from.has_damaged_file()) made.file = take(with, from.damaged_file());
  made.can_replay = from.can_replay();
  made.is_committing = from.is_committing();
  made.left_with = from.left_with();
  if (from.has_last_filed()) made.last_filed = take(with, from.last_filed());
  return made;
}

replica::promise take(taker& with, const Promise& from) {
  return {with.list("the number of claims", from.upon(), limits::claims_max, [&](const ClaimId& one) {
    return replica::claim_id{with.id(one.process()), one.version()};
  })};
}

// ---- changes that members ask for ----

replica::change take_change(taker& with, const ChangeRequest& from) {
  const int kinds = (from.has_weight() ? 1 : 0) + (from.has_evict() ? 1 : 0) + (from.has_allow() ? 1 : 0) +
                    (from.has_policy() ? 1 : 0) + (from.has_lead() ? 1 : 0);
  if (kinds != 1) with.fail("a change is of one kind, got " + std::to_string(kinds) + " that are known here");
  if (from.has_evict()) {
    return replica::eviction{with.seat(from.evict().seat()), with.name(from.evict().name()),
                             with.ban_text(from.evict().text())};
  }
  if (from.has_allow()) return replica::permission{with.name(from.allow().name())};
  if (from.has_lead()) return replica::lead_change{with.seat(from.lead().seat())};
  if (from.has_policy())
    return replica::policy_change{with.policy(from.policy().text()), from.policy().base(),
                                  from.policy().is_trial()};
  return replica::weight_change{with.seat(from.weight().seat()), with.weight(from.weight().weight())};
}

replica::change_request take(taker& with, const ChangeRequest& from) {
  return {from.id(), take_change(with, from)};
}

replica::change_answer take(taker& with, const ChangeAnswer& from) {
  return {from.id(), from.reason(), with.reason(from.text())};
}

replica::policy_proof take(taker& with, const PolicyProof& from) {
  return {from.prepared_in(), with.one_of("the state of a proof", from.state(), replica::proof::cannot),
          with.reason(from.text())};
}

// ---- the frame around them ----

replica::relay take(taker& with, const Relay& from) {
  const replica::relay made{with.id(from.origin()), with.id(from.target())};
  if (made.origin.is_nil() || made.target.is_nil()) with.fail("a relayed frame has an origin and a target");
  return made;
}

/// The payload of a frame that has just one; `what` it is, for people.
base::buffer take_one(taker& with, const char* what, const Frame& head, const base::buffer& frame,
                      const outline& found) {
  auto all = take_payloads(with, head, frame, found);
  if (!with.problem.empty()) return {};
  if (all.size() == 1) return std::move(all.front());
  with.fail(std::string(what) + " is one payload, got " + std::to_string(all.size()));
  return {};
}

mesh::list_answer take_list(taker& with, const Frame& head, const base::buffer& frame, const outline& found) {
  mesh::list_answer made{take_one(with, "a revocation list", head, frame, found)};
  with.check("the size of a revocation list", made.list.size(), limits::list_bytes_max);
  return made;
}

/// One of what replicas say; nothing, with a problem told to `with`, when `found.kind` is not known.
std::optional<replica::body> take_body(taker& with, const Frame& head, const base::buffer& frame,
                                       const outline& found) {
  switch (found.kind) {
    case Frame::kDataFieldNumber: {
      replica::data made;
      if (head.data().has_origin()) made.origin = with.seat(head.data().origin());
      take_run(with, made, head.data(), take_payloads(with, head, frame, found));
      return made;
    }
    case Frame::kFetchedFieldNumber: {
      replica::fetched made;
      made.epoch = head.fetched().epoch();
      take_run(with, made, head.fetched(), take_payloads(with, head, frame, found));
      return made;
    }
    case Frame::kOrderFieldNumber:
      return take(with, head.order());
    case Frame::kHeldFieldNumber:
      return take(with, head.held());
    case Frame::kBeatFieldNumber:
      return take(with, head.beat());
    case Frame::kFetchFieldNumber:
      return take(with, head.fetch());
    case Frame::kResumeFieldNumber:
      return take(with, head.resume());
    case Frame::kVoteRequestFieldNumber:
      return take(with, head.vote_request());
    case Frame::kVoteFieldNumber:
      return take(with, head.vote());
    case Frame::kEpochStartFieldNumber:
      return take(with, head.epoch_start());
    case Frame::kHandoverFieldNumber:
      return take(with, head.handover());
    case Frame::kJoinFieldNumber:
      return take(with, head.join());
    case Frame::kJoinRefusedFieldNumber:
      return take(with, head.join_refused());
    case Frame::kLeaveFieldNumber:
      return replica::leave{head.leave().last()};
    case Frame::kRemovedFieldNumber:
      return take(with, head.removed());
    case Frame::kClaimFieldNumber:
      return take(with, head.claim());
    case Frame::kPromiseFieldNumber:
      return take(with, head.promise());
    case Frame::kLeaseRequestFieldNumber:
      return replica::lease_request{head.lease_request().epoch(), head.lease_request().stamp(),
                                    head.lease_request().pledge_us()};
    case Frame::kLeaseGrantFieldNumber: {
      const auto& from = head.lease_grant();
      return replica::lease_grant{from.epoch(), from.stamp(), from.floor(), from.span_us(),
                                  from.round_trip_us()};
    }
    case Frame::kFenceRequestFieldNumber:
      return replica::fence_request{head.fence_request().id()};
    case Frame::kFenceAnswerFieldNumber:
      return replica::fence_answer{head.fence_answer().id(), head.fence_answer().epoch(),
                                   head.fence_answer().position()};
    case Frame::kChangeRequestFieldNumber:
      return take(with, head.change_request());
    case Frame::kChangeAnswerFieldNumber:
      return take(with, head.change_answer());
    case Frame::kEvictNoticeFieldNumber:
      return replica::evict_notice{head.evict_notice().epoch()};
    case Frame::kEvictConsentFieldNumber:
      return replica::evict_consent{head.evict_consent().epoch()};
    case Frame::kPolicyProofFieldNumber:
      return take(with, head.policy_proof());
    case Frame::kSyncedFieldNumber:
      return replica::synced{with.id(head.synced().id()), head.synced().upto(), head.synced().stored(),
                             head.synced().first_unsaved()};
    case 0:
      with.fail("a frame has one kind, got none");
      return std::nullopt;
    default:
      with.fail("a frame of kind " + std::to_string(found.kind) + " is not known here (a newer version?)");
      return std::nullopt;
  }
}

std::optional<message> take_message(taker& with, const Frame& head, const base::buffer& frame,
                                    const outline& found) {
  switch (found.kind) {
    case Frame::kHelloFieldNumber:
      return take(with, head.hello());
    case Frame::kWelcomeFieldNumber:
      return mesh::welcome{};
    case Frame::kGoodbyeFieldNumber:
      return take(with, head.goodbye());
    case Frame::kPeersFieldNumber:
      return take(with, head.peers());
    case Frame::kVisitorRequestFieldNumber:
      return take(with, head.visitor_request());
    case Frame::kVisitorAnswerFieldNumber:
      return take(with, head.visitor_answer());
    case Frame::kLinkReportFieldNumber:
      return take(with, head.link_report());
    case Frame::kMemberReportFieldNumber:
      return take(with, head.member_report());
    case Frame::kNodeReportFieldNumber:
      return take(with, head.node_report());
    case Frame::kListsFieldNumber:
      return take(with, head.lists());
    case Frame::kListRequestFieldNumber:
      return take(with, head.list_request());
    case Frame::kListAnswerFieldNumber:
      return take_list(with, head, frame, found);
    case Frame::kStreamDataFieldNumber:
      return mesh::stream_data{take_one(with, "what a stream carries", head, frame, found),
                               head.stream_data().is_last()};
    case Frame::kStreamRoomFieldNumber:
      return take(with, head.stream_room());
    default: {
      auto body = take_body(with, head, frame, found);
      if (!body) return std::nullopt;
      replica::relay by;
      if (head.has_relay()) by = take(with, head.relay());
      return replica::envelope{head.seat(), std::move(*body), by};
    }
  }
}

}  // namespace

result<message> decode(const base::buffer& frame) {
  const auto found = scan(frame.bytes());
  if (!found) return found.error();
  if (found->head_bytes > limits::frame_head_bytes_max) {
    return refused("the head of a frame has at most " + std::to_string(limits::frame_head_bytes_max) +
                   " bytes, got " + std::to_string(found->head_bytes));
  }
  thread_local Frame head;
  taker with;
  std::optional<message> made;
  if (!head.ParseFromArray(frame.data(), static_cast<int>(found->head_bytes))) {
    with.fail("the head of a frame of kind " + std::to_string(found->kind) + " cannot be parsed");
  } else {
    made = take_message(with, head, frame, *found);
    const bool has_payload =
        found->kind == Frame::kDataFieldNumber || found->kind == Frame::kFetchedFieldNumber ||
        found->kind == Frame::kListAnswerFieldNumber || found->kind == Frame::kStreamDataFieldNumber;
    if (made && head.has_relay() && !std::holds_alternative<replica::envelope>(*made))
      with.fail("a frame of kind " + std::to_string(found->kind) + " is never relayed");
    if (!has_payload && (head.sizes_size() != 0 || found->payload_bytes != 0)) {
      with.fail("a frame of kind " + std::to_string(found->kind) + " has no payload, got " +
                std::to_string(found->payload_bytes) + " bytes");
    }
  }
  if (found->head_bytes > kept_head_bytes_max) Frame().Swap(&head);
  if (!with.problem.empty()) return refused(std::move(with.problem));
  return std::move(*made);
}

}  // namespace hauberk::wire
