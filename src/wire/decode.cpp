// Frames to structs. Nothing of a frame is believed: each field is checked against its bound before it is
// used, and protobuf only ever sees the head, so that it never copies a payload.
#include <algorithm>
#include <array>
#include <optional>
#include <span>
#include <string>
#include <type_traits>
#include <utility>

#include "proto/hauberk.pb.h"
#include "wire/bounds.hpp"
#include "wire/codec.hpp"
#include "wire/compress.hpp"
#include "wire/mesh_fields.hpp"
#include "wire/replica_fields.hpp"
#include "wire/taker.hpp"
#include "wire/varint.hpp"

namespace hauberk::wire {
namespace {

/// What the top level of a frame says before anything in it is parsed.
struct outline {
  std::size_t head_bytes = 0;  ///< up to the payload's tag
  std::size_t payload_offset = 0, payload_bytes = 0;
  std::uint32_t kind = 0;
};

constexpr std::uint32_t varint_wire = 0, fixed64_wire = 1, bytes_wire = 2, fixed32_wire = 5;

/// The bytes that a field's value takes at the front of `from`, with its length in front if it has one.
std::optional<std::size_t> value_bytes(std::uint32_t wire, std::span<const std::byte> from) {
  std::size_t size = 0;
  if (wire == fixed64_wire) {
    size = 8;
  } else if (wire == fixed32_wire) {
    size = 4;
  } else if (wire == varint_wire || wire == bytes_wire) {
    const auto number = read_varint(from);
    if (!number || number->bytes == 0) return std::nullopt;
    size = number->bytes;
    if (wire == bytes_wire) {
      if (number->value > from.size() - size) return std::nullopt;
      size += static_cast<std::size_t>(number->value);
    }
  } else {
    return std::nullopt;
  }
  return size <= from.size() ? std::optional(size) : std::nullopt;
}

/// Errors: refused (a field that does not fit, two kinds, bytes after the payload).
result<outline> scan(std::span<const std::byte> frame) {
  outline found;
  for (std::size_t at = 0; at < frame.size();) {
    const auto broken = [&] {
      return error(errc::refused, "a whole field is expected at byte " + std::to_string(at) +
                                      " of a frame of " + std::to_string(frame.size()) + " bytes");
    };
    const auto tag = read_varint(frame.subspan(at));
    if (!tag || tag->bytes == 0 || tag->value > 0xffffffffU || tag->value < 8) return broken();
    const auto number = static_cast<std::uint32_t>(tag->value >> 3);
    const auto wire = static_cast<std::uint32_t>(tag->value & 7);
    const std::size_t value_at = at + tag->bytes;
    const auto size = value_bytes(wire, frame.subspan(value_at));
    if (!size) return broken();
    if (number == payload_field) {
      if (wire != bytes_wire) return broken();
      if (value_at + *size != frame.size()) {
        return error(errc::refused, "the payload is expected to be the last field of a frame, got " +
                                        std::to_string(frame.size() - value_at - *size) + " more bytes");
      }
      found.payload_bytes = static_cast<std::size_t>(read_varint(frame.subspan(value_at))->value);
      found.payload_offset = frame.size() - found.payload_bytes;
      found.head_bytes = at;
      return found;
    }
    if (number >= kind_first && number <= kind_last) {
      if (wire != bytes_wire) return broken();
      if (found.kind != 0) {
        return error(errc::refused, "a frame has one kind, got kinds " + std::to_string(found.kind) +
                                        " and " + std::to_string(number));
      }
      found.kind = number;
    }
    at = value_at + *size;
    found.head_bytes = at;
  }
  return found;
}

struct parsed_frame {
  Frame& head;
  const base::buffer& bytes;
  const outline& found;
};

template <typename What>
What take(taker& with, auto* from) {
  What made;
  convert(with, made, from);
  return made;
}

/// The payloads of a frame: slices of it, or of one block of their own.
std::vector<base::buffer> take_payloads(taker& with, const parsed_frame& frame) {
  const Frame& head = frame.head;
  std::vector<base::buffer> made;
  if (!with.check_list("the number of payloads in a frame", head.sizes_size(), limits::run_payloads_max)) {
    return made;
  }
  std::uint64_t bytes = 0;
  for (const std::uint32_t size : head.sizes()) bytes += size;
  if (!with.check("the payload of a frame", bytes, limits::frame_payload_bytes_max)) return made;
  auto whole = frame.bytes.slice(frame.found.payload_offset, frame.found.payload_bytes);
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
template <typename Run>
Run take_run(taker& with, const parsed_frame& frame) {
  Run made = take<Run>(with, &frame.head);
  made.payloads = take_payloads(with, frame);
  if (!with.problem.empty()) return made;
  with.check_range("payloads", made.first, made.payloads.size());
  if (made.total == 0) {
    with.check("the offset of a run of whole payloads", made.offset, 0);
    return made;
  }
  with.check("the size of a broadcast", made.total, limits::payload_bytes_max);
  if (made.payloads.size() != 1) {
    with.fail("a chunk is one piece, got " + std::to_string(made.payloads.size()));
  } else if (with.check("the offset of a chunk", made.offset, made.total)) {
    with.check("the size of a chunk", made.payloads.front().size(), made.total - made.offset);
  }
  return made;
}

replica::order_item take_entry(taker& with, Entry* from) {
  if (!from->has_view()) {
    replica::order_noop made;
    with.list(made.dead, from->mutable_dead(), dead_bound);
    return made;
  }
  with.check_list("the number of dead seats beside a view", from->dead_size(), 0);
  return replica::order_view{take<replica::view_ptr>(with, from->mutable_view())};
}

replica::order take_order(taker& with, const parsed_frame& frame) {
  auto made = take<replica::order>(with, &frame.head);
  Order& from = *frame.head.mutable_order();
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
  std::vector<base::seat_id> senders;
  with.list(senders, from.mutable_senders(), {"the number of senders in an order", limits::order_items_max});
  made.items.reserve(static_cast<std::size_t>(runs + from.entries_size()));
  int run = 0, entry = 0;
  std::uint64_t positions = 0;
  while (with.problem.empty() && (run < runs || entry < from.entries_size())) {
    if (entry < from.entries_size() && from.entries(entry).at() == made.items.size()) {
      made.items.push_back(take_entry(with, from.mutable_entries(entry++)));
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

replica::change_request take_change(taker& with, const parsed_frame& frame) {
  ChangeRequest* const from = frame.head.mutable_change_request();
  const int kinds =
      from->has_weight() + from->has_evict() + from->has_allow() + from->has_policy() + from->has_lead();
  if (kinds != 1) with.fail("a change is of one kind, got " + std::to_string(kinds) + " that are known here");
  if (from->has_evict()) return {from->id(), take<replica::eviction>(with, from)};
  if (from->has_allow()) return {from->id(), take<replica::permission>(with, from)};
  if (from->has_lead()) return {from->id(), take<replica::lead_change>(with, from)};
  if (from->has_policy()) return {from->id(), take<replica::policy_change>(with, from)};
  return {from->id(), take<replica::weight_change>(with, from)};
}

/// The payload of a frame that has just one; `what` it is, for people.
base::buffer take_one(taker& with, const char* what, const parsed_frame& frame) {
  auto all = take_payloads(with, frame);
  if (!with.problem.empty()) return {};
  if (all.size() == 1) return std::move(all.front());
  with.fail(std::string(what) + " is one payload, got " + std::to_string(all.size()));
  return {};
}

mesh::list_answer take_list(taker& with, const parsed_frame& frame) {
  mesh::list_answer made{take_one(with, "a revocation list", frame)};
  with.check("the size of a revocation list", made.list.size(), limits::list_bytes_max);
  return made;
}

mesh::stream_data take_stream(taker& with, const parsed_frame& frame) {
  return {take_one(with, "what a stream carries", frame), frame.head.stream_data().is_last()};
}

/// For kinds that need no more than their `convert`.
template <typename What>
What take_head(taker& with, const parsed_frame& frame) {
  return take<What>(with, &frame.head);
}

/// What replicas say comes in an envelope, and only that may be relayed.
template <typename What, What (*Take)(taker&, const parsed_frame&) = take_head<What>>
message message_of(taker& with, const parsed_frame& frame) {
  What made = Take(with, frame);
  if constexpr (std::is_convertible_v<What, replica::body>) {
    replica::relay by;
    if (frame.head.has_relay()) {
      convert(with, by, frame.head.mutable_relay());
      if (by.origin.is_nil() || by.target.is_nil()) with.fail("a relayed frame has an origin and a target");
    }
    return replica::envelope{frame.head.seat(), std::move(made), by};
  } else {
    if (frame.head.has_relay())
      with.fail(fmt::format("a frame of kind {} is never relayed", frame.found.kind));
    return made;
  }
}

struct known_kind {
  std::uint32_t number;
  message (*read)(taker&, const parsed_frame&);
  bool has_payload = false;
};

/// Those of a commit come first.
constexpr auto known_kinds = std::to_array<known_kind>({
    {Frame::kDataFieldNumber, message_of<replica::data, take_run<replica::data>>, true},
    {Frame::kOrderFieldNumber, message_of<replica::order, take_order>},
    {Frame::kHeldFieldNumber, message_of<replica::held>},
    {Frame::kSyncedFieldNumber, message_of<replica::synced>},
    {Frame::kBeatFieldNumber, message_of<replica::beat>},
    {Frame::kFenceRequestFieldNumber, message_of<replica::fence_request>},
    {Frame::kFenceAnswerFieldNumber, message_of<replica::fence_answer>},
    {Frame::kLeaseRequestFieldNumber, message_of<replica::lease_request>},
    {Frame::kLeaseGrantFieldNumber, message_of<replica::lease_grant>},
    {Frame::kFetchFieldNumber, message_of<replica::fetch>},
    {Frame::kResumeFieldNumber, message_of<replica::resume>},
    {Frame::kVoteRequestFieldNumber, message_of<replica::vote_request>},
    {Frame::kVoteFieldNumber, message_of<replica::vote>},
    {Frame::kEpochStartFieldNumber, message_of<replica::epoch_start>},
    {Frame::kHandoverFieldNumber, message_of<replica::handover>},
    {Frame::kJoinFieldNumber, message_of<replica::join>},
    {Frame::kJoinRefusedFieldNumber, message_of<replica::join_refused>},
    {Frame::kLeaveFieldNumber, message_of<replica::leave>},
    {Frame::kRemovedFieldNumber, message_of<replica::removed>},
    {Frame::kClaimFieldNumber, message_of<replica::claim>},
    {Frame::kPromiseFieldNumber, message_of<replica::promise>},
    {Frame::kChangeAnswerFieldNumber, message_of<replica::change_answer>},
    {Frame::kEvictNoticeFieldNumber, message_of<replica::evict_notice>},
    {Frame::kEvictConsentFieldNumber, message_of<replica::evict_consent>},
    {Frame::kPolicyProofFieldNumber, message_of<replica::policy_proof>},
    {Frame::kFetchedFieldNumber, message_of<replica::fetched, take_run<replica::fetched>>, true},
    {Frame::kChangeRequestFieldNumber, message_of<replica::change_request, take_change>},
    {Frame::kStreamDataFieldNumber, message_of<mesh::stream_data, take_stream>, true},
    {Frame::kListAnswerFieldNumber, message_of<mesh::list_answer, take_list>, true},
    {Frame::kStreamRoomFieldNumber, message_of<mesh::stream_room>},
    {Frame::kHelloFieldNumber, message_of<mesh::hello>},
    {Frame::kWelcomeFieldNumber, message_of<mesh::welcome>},
    {Frame::kGoodbyeFieldNumber, message_of<mesh::goodbye>},
    {Frame::kPeersFieldNumber, message_of<mesh::peers>},
    {Frame::kVisitorRequestFieldNumber, message_of<mesh::visitor_request>},
    {Frame::kVisitorAnswerFieldNumber, message_of<mesh::visitor_answer>},
    {Frame::kLinkReportFieldNumber, message_of<mesh::link_report>},
    {Frame::kMemberReportFieldNumber, message_of<mesh::member_report>},
    {Frame::kListsFieldNumber, message_of<mesh::lists>},
    {Frame::kListRequestFieldNumber, message_of<mesh::list_request>},
    {Frame::kNodeReportFieldNumber, message_of<node_report>},
});
static_assert(known_kinds.size() == std::variant_size_v<replica::body> + std::variant_size_v<message> - 1);

template <typename What>
result<What> take_alone(auto* from) {
  taker with;
  What made = take<What>(with, from);
  if (!with.problem.empty()) return error(errc::refused, std::move(with.problem));
  return made;
}

}  // namespace

result<message> decode(const base::buffer& frame) {
  const auto found = scan(frame.bytes());
  if (!found) return found.error();
  if (found->head_bytes > limits::frame_head_bytes_max) {
    return error(errc::refused, "the head of a frame has at most " +
                                    std::to_string(limits::frame_head_bytes_max) + " bytes, got " +
                                    std::to_string(found->head_bytes));
  }
  thread_local Frame head;
  taker with;
  std::optional<message> made;
  const auto* const kind = std::ranges::find(known_kinds, found->kind, &known_kind::number);
  if (!head.ParseFromArray(frame.data(), static_cast<int>(found->head_bytes))) {
    with.fail("the head of a frame of kind " + std::to_string(found->kind) + " cannot be parsed");
  } else if (found->kind == 0) {
    with.fail("a frame has one kind, got none");
  } else if (kind == known_kinds.end()) {
    with.fail("a frame of kind " + std::to_string(found->kind) + " is not known here (a newer version?)");
  } else {
    made = kind->read(with, {head, frame, *found});
    if (!kind->has_payload && (head.sizes_size() != 0 || found->payload_bytes != 0)) {
      with.fail("a frame of kind " + std::to_string(found->kind) + " has no payload, got " +
                std::to_string(found->payload_bytes) + " bytes");
    }
  }
  if (found->head_bytes > kept_head_bytes_max) Frame().Swap(&head);
  if (!with.problem.empty()) return error(errc::refused, std::move(with.problem));
  return std::move(*made);
}

result<replica::view_ptr> view_from(const std::string& bytes) {
  View read;
  if (bytes.empty() || !read.ParseFromString(bytes)) return error(errc::refused, "it is no view");
  return take_alone<replica::view_ptr>(&read);
}

result<replica::file_state> file_state_from(const std::string& bytes) {
  FileState read;
  if (!read.ParseFromString(bytes)) return error(errc::refused, "it is no label of a history file");
  return take_alone<replica::file_state>(&read);
}

}  // namespace hauberk::wire
