#include "tool/admin/server_message.hpp"

#include <google/protobuf/io/coded_stream.h>

#include <algorithm>
#include <climits>

namespace hauberk::tool {
namespace {

using input = google::protobuf::io::CodedInputStream;

/// A number, or bytes.
struct field {
  std::uint32_t tag = 0;
  std::uint64_t number = 0;
  std::string_view bytes;
};

input input_of(std::string_view bytes) {
  return input(reinterpret_cast<const std::uint8_t*>(bytes.data()), static_cast<int>(bytes.size()));
}

/// False if these bytes are no message.
template <typename Take>
bool each_field(std::string_view bytes, Take take) {
  constexpr std::uint32_t varint = 0, fixed64 = 1, with_length = 2, fixed32 = 5;
  for (input from = input_of(bytes); !from.ExpectAtEnd();) {
    const std::uint32_t head = from.ReadTag(), type = head & 7U;
    field one{head >> 3U, 0, {}};
    if (one.tag == 0) return false;
    if (type == fixed64 || type == fixed32) {
      if (!from.Skip(type == fixed64 ? 8 : 4)) return false;
      continue;
    }
    if ((type != varint && type != with_length) || !from.ReadVarint64(&one.number)) return false;
    if (type == with_length) {
      one.bytes = bytes.substr(static_cast<std::size_t>(from.CurrentPosition())).substr(0, one.number);
      if (one.bytes.size() != one.number || !from.Skip(static_cast<int>(one.number))) return false;
    }
    take(one);
  }
  return true;
}

/// The provider begins with the events, and spends five bytes on their length, however small. No encoder of
/// protobuf does that.
bool has_provider_head(std::string_view bytes) {
  const auto goes_on = [](char one) { return (static_cast<unsigned char>(one) & 0x80U) != 0; };
  return bytes.size() >= 6 && bytes[0] == '\x0a' && std::ranges::all_of(bytes.substr(1, 4), goes_on) &&
         !goes_on(bytes[5]);
}

void take_field(const field& one, server_message& into) {
  if (one.tag == 1) into.events = one.bytes;
  if (one.tag == 2) into.seen = one.number;
  if (one.tag == 3) into.flags = one.number;
  if (one.tag == 5) into.transaction = one.number;
  if (one.tag >= 7 && one.tag <= 10) into.paths += one.bytes.size() / sizeof(std::uint64_t);
  if (one.tag == 11) into.told_after = one.number;
  if (one.tag == 12) into.told_upto = one.number;
  if (one.tag == 13) {
    input from = input_of(one.bytes);
    for (std::uint64_t distance = 0; from.ReadVarint64(&distance);) into.refused.push_back(distance);
  }
  if (one.tag == 15) into.lapses = one.number;
  if (one.tag == 16) into.server = one.bytes;
  if (one.tag == 22) into.creates_table = one.number != 0;
  if (one.tag == 30)
    each_field(one.bytes, [&](const field& inner) {
      constexpr std::uint64_t end_stage = 3;
      if (inner.tag == 2) into.ends_change = inner.number == end_stage;
    });
  if (one.tag == 31) into.needs_votes = true;
  if (one.tag == 32)
    each_field(one.bytes, [&vote = into.vote.emplace()](const field& inner) {
      if (inner.tag == 1) vote.change = inner.number;
      if (inner.tag == 2) vote.is = inner.number;
      if (inner.tag == 6) vote.has_failed = inner.number != 0;
      if (inner.tag == 8) vote.is_partial = inner.number != 0;
    });
  if (one.tag == 21)
    each_field(one.bytes, [&](const field& inner) {
      if (inner.tag == 1) into.skips_from = std::max<position_t>(inner.number, 1);
      if (inner.tag == 2) into.skip_view = inner.number;
    });
}

}  // namespace

std::optional<server_message> server_message::of(std::span<const std::byte> payload) {
  const std::string_view bytes(reinterpret_cast<const char*>(payload.data()), payload.size());
  server_message made;
  if (bytes.size() > INT_MAX || !has_provider_head(bytes) ||
      !each_field(bytes, [&](const field& one) { take_field(one, made); }))
    return std::nullopt;
  position_t at = made.told_after;
  for (position_t& distance : made.refused) distance = at += distance;
  return made;
}

bool encrypts_tables(std::string_view card) {
  bool is_of_server = false, encrypts = false;
  const bool is_message = each_field(card, [&](const field& one) {
    if (one.tag == 1) is_of_server = one.bytes.size() == uuid().bytes.size();
    if (one.tag == 9) encrypts = one.number != 0;
  });
  return is_message && is_of_server && encrypts;
}

}  // namespace hauberk::tool
