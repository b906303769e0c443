// Structs to frames. Protobuf writes the head; the tag and length of the payload are appended by hand, and
// the payload follows by reference: together byte for byte what protobuf itself would have written.
#include <algorithm>
#include <boost/endian/conversion.hpp>
#include <span>
#include <utility>

#include "base/assert.hpp"
#include "proto/hauberk.pb.h"
#include "wire/bounds.hpp"
#include "wire/checksum.hpp"
#include "wire/codec.hpp"
#include "wire/compress.hpp"
#include "wire/mesh_fields.hpp"
#include "wire/putter.hpp"
#include "wire/replica_fields.hpp"
#include "wire/varint.hpp"

namespace hauberk::wire {
namespace {

/// The head of a frame. The overloads are for kinds that need more than their `convert`, or have none.
void put(Frame& frame, const auto& what) {
  putter way;
  convert(way, what, &frame);
}

void put(Frame& frame, const replica::order& what) {
  HAUBERK_ASSERT(what.items.size() <= limits::order_items_max, "an order frame is bounded");
  putter way;
  convert(way, what, &frame);
  auto& into = *frame.mutable_order();
  thread_local std::vector<base::seat_id> senders;  // few, so a linear search will do
  senders.clear();
  std::uint32_t at = 0;
  for (const auto& item : what.items) {
    if (const auto* run = std::get_if<replica::order_run>(&item)) {
      const auto known = std::ranges::find(senders, run->sender);
      into.add_run_sender(static_cast<std::uint32_t>(known - senders.begin()));
      if (known == senders.end()) convert(way, senders.emplace_back(run->sender), into.add_senders());
      into.add_run_first(run->first);
      into.add_run_count(run->count);
    } else {
      auto& entry = *into.add_entries();
      entry.set_at(at);
      if (const auto* view = std::get_if<replica::order_view>(&item)) {
        HAUBERK_ASSERT(view->what != nullptr, "a view entry has a view");
        convert(way, view->what, entry.mutable_view());
      } else {
        way.list(std::get<replica::order_noop>(item).dead, entry.mutable_dead(), dead_bound);
      }
    }
    ++at;
  }
}

void put(Frame& frame, const replica::change_request& what) {
  putter way;
  frame.mutable_change_request()->set_id(what.id);
  std::visit([&](const auto& change) { convert(way, change, frame.mutable_change_request()); }, what.what);
}

/// Fills the greeting up, with the two or three bytes in mind that go ahead of the frame.
void put(Frame& frame, const mesh::hello& what) {
  constexpr std::size_t ahead = 3, wanted = hello_bytes_least - ahead;
  putter way;
  convert(way, what, &frame);
  if (frame.ByteSizeLong() >= wanted) return;
  std::string& padding = *frame.mutable_hello()->mutable_padding();
  padding.resize(wanted);
  padding.resize(wanted - std::min(wanted, frame.ByteSizeLong() - wanted));
}

void put(Frame& frame, const mesh::list_answer&) { frame.mutable_list_answer(); }

void put(Frame& frame, const mesh::stream_data& what) {
  frame.mutable_stream_data()->set_is_last(what.is_last);
}

void put_payloads(Frame& frame, encoded& made, std::span<const base::buffer> payloads,
                  const compression& how) {
  HAUBERK_ASSERT(payloads.size() <= limits::run_payloads_max, "a run of payloads is bounded");
  auto& sizes = *frame.mutable_sizes();
  sizes.Reserve(static_cast<int>(payloads.size()));
  std::size_t payload_bytes = 0;
  for (const base::buffer& each : payloads) {
    sizes.AddAlreadyReserved(static_cast<std::uint32_t>(each.size()));
    payload_bytes += each.size();
  }
  HAUBERK_ASSERT(payload_bytes <= limits::frame_payload_bytes_max, "a frame's payload is bounded");
  if (how.how != algorithm::none && payload_bytes > 0 && payload_bytes >= how.threshold) {
    if (auto packed = compress(payloads, payload_bytes, how)) {
      frame.set_compression(how.how == algorithm::lz4 ? LZ4 : ZSTD);
      made.bytes = packed->size();
      made.payload.push_back(std::move(*packed));
      return;
    }
  }
  made.bytes = payload_bytes;
  for (const base::buffer& each : payloads)
    if (made.payload.empty() || !made.payload.back().extend(each)) made.payload.push_back(each);
}

/// Into the first bytes of `head`, for what follows there and the payload.
void put_checksum(std::span<std::byte> head, const std::vector<base::buffer>& payload) {
  std::uint32_t sum = crc32c(head.subspan(checksum_bytes));
  for (const base::buffer& piece : payload) sum = crc32c(piece.bytes(), sum);
  head[0] = checksum_tag;
  boost::endian::store_little_u32(reinterpret_cast<unsigned char*>(&head[1]), sum);
}

/// The head in front of a payload of `made.bytes`, which becomes the size of it all.
void finish(const Frame& frame, encoded& made, bool has_checksum) {
  constexpr std::uint32_t payload_tag = payload_field << 3 | 2;
  const std::size_t fields = frame.ByteSizeLong();
  HAUBERK_ASSERT(fields <= limits::frame_head_bytes_max, "a frame's head is bounded");
  // Protobuf leaves an empty payload out, and so do we.
  const std::size_t after = made.bytes == 0 ? 0 : varint_bytes(payload_tag) + varint_bytes(made.bytes);
  const std::size_t length = fields + after + made.bytes;
  const std::size_t ahead = has_checksum ? checksum_bytes : 0;
  const std::size_t size = ahead + 1 + varint_bytes(length) + fields + after;
  base::block* owner = base::block::allocate(size);
  std::byte* at = owner->data() + ahead;
  *at++ = std::byte{0x0A};
  at = write_varint(at, length);
  at = reinterpret_cast<std::byte*>(
      frame.SerializeWithCachedSizesToArray(reinterpret_cast<std::uint8_t*>(at)));
  if (made.bytes > 0) at = write_varint(write_varint(at, payload_tag), made.bytes);
  HAUBERK_ASSERT(at == owner->data() + size, "the head has the size announced for it");
  if (has_checksum) put_checksum({owner->data(), size}, made.payload);
  made.head = base::buffer::adopt(owner, {owner->data(), size});
  made.bytes += size;
}

/// Encodes with `fill`, in a Frame whose memory is kept from call to call.
template <typename Fill>
std::shared_ptr<const encoded> encode_with(const compression& how, const Fill& fill) {
  thread_local Frame frame;
  frame.Clear();
  auto made = std::make_shared<encoded>();
  fill(frame, *made);
  finish(frame, *made, how.has_checksum);
  if (made->head.size() > kept_head_bytes_max) Frame().Swap(&frame);
  return made;
}

template <typename Message>
std::string bytes_as(const auto& what) {
  putter way;
  Message made;
  convert(way, what, &made);
  return made.SerializeAsString();
}

}  // namespace

std::shared_ptr<const encoded> encode(const replica::envelope& what, const compression& how) {
  return encode_with(how, [&](Frame& frame, encoded& made) {
    frame.set_seat(what.seat);
    putter way;
    if (what.by.is_set()) convert(way, what.by, frame.mutable_relay());
    std::visit(
        [&]<typename Body>(const Body& body) {
          put(frame, body);
          if constexpr (requires { body.payloads; }) {
            put_payloads(frame, made, body.payloads, how);
            made.is_bulk = true;
          }
        },
        what.what);
  });
}

std::shared_ptr<const encoded> encode(const message& what, const compression& how) {
  return std::visit(
      [&]<typename Kind>(const Kind& kind) {
        if constexpr (std::is_same_v<Kind, replica::envelope>) {
          return encode(kind, how);
        } else {
          return encode_with(how, [&](Frame& frame, encoded& made) {
            put(frame, kind);
            if constexpr (std::is_same_v<Kind, mesh::list_answer>) {
              HAUBERK_ASSERT(kind.list.size() <= limits::list_bytes_max, "a list that is told is bounded");
              put_payloads(frame, made, {&kind.list, 1}, how);
            } else if constexpr (std::is_same_v<Kind, mesh::stream_data>) {
              put_payloads(frame, made, {&kind.bytes, 1}, how);
              made.is_bulk = true;
            }
          });
        }
      },
      what);
}

std::string bytes_of(const replica::view& what) { return bytes_as<View>(what); }
std::string bytes_of(const replica::file_state& what) { return bytes_as<FileState>(what); }

}  // namespace hauberk::wire
