#include "tool/admin/server_message.hpp"

#include <google/protobuf/io/coded_stream.h>

#include <algorithm>
#include <climits>

#include "hauberk/types.hpp"

namespace hauberk::tool {
namespace {

constexpr std::size_t provider_head_bytes = 6;

/// The provider begins with the events, and spends five bytes on their length, however small. No encoder of
/// protobuf does that.
bool has_provider_head(std::string_view bytes) {
  const auto goes_on = [](char one) { return (static_cast<unsigned char>(one) & 0x80U) != 0; };
  return bytes.size() >= provider_head_bytes && bytes[0] == '\x0a' &&
         std::ranges::all_of(bytes.substr(1, 4), goes_on) && !goes_on(bytes[5]);
}

}  // namespace

// The events may be large, so they are not copied.
std::optional<server_message> server_message::of(std::span<const std::byte> payload) {
  const std::string_view bytes(reinterpret_cast<const char*>(payload.data()), payload.size());
  if (bytes.size() > INT_MAX || !has_provider_head(bytes)) return std::nullopt;
  google::protobuf::io::CodedInputStream from(reinterpret_cast<const std::uint8_t*>(bytes.data()),
                                              static_cast<int>(bytes.size()));
  server_message made;
  int size = 0;
  const bool is_read = from.Skip(1) && from.ReadVarintSizeAsInt(&size) && from.Skip(size) &&
                       made.fields.MergeFromCodedStream(&from) && from.ConsumedEntireMessage();
  made.events = bytes.substr(provider_head_bytes, static_cast<std::size_t>(size));
  return is_read ? std::optional(std::move(made)) : std::nullopt;
}

bool encrypts_tables(std::string_view card) {
  wsrep::wire::Card said;
  return said.ParseFromArray(card.data(), static_cast<int>(card.size())) &&
         said.server().size() == uuid().bytes.size() && said.encrypts_tables();
}

}  // namespace hauberk::tool
