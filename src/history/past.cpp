// A large payload takes several frames, so that none is longer than one on a link.
#include "history/past.hpp"

#include <algorithm>
#include <utility>
#include <variant>

#include "base/assert.hpp"
#include "wire/checksum.hpp"
#include "wire/varint.hpp"

namespace hauberk::history {
namespace {

using replica::count_of;
using replica::record_bytes_max;
using replica::record_entries_max;

constexpr std::size_t chunk_bytes = record_bytes_max;

error damaged(const char* why) {
  return {errc::refused, std::string("a record of the history is damaged: ") + why};
}

std::shared_ptr<const wire::encoded> frame_of(replica::body what) {
  wire::compression how;
  how.has_checksum = true;
  replica::envelope message{0, std::move(what)};
  auto frame = wire::encode(message, how);
  if (auto* run = std::get_if<replica::fetched>(&message.what)) {
    base::sharer shares;
    for (base::buffer& payload : run->payloads) shares.drop(std::move(payload));
  }
  return frame;
}

}  // namespace

std::vector<std::shared_ptr<const wire::encoded>> frames_of(past what) {
  const position_t first = what.first();
  std::vector<std::shared_ptr<const wire::encoded>> made{frame_of(std::move(what.what))};
  if (what.payloads.empty()) return made;
  std::size_t bytes = 0;
  for (const base::buffer& payload : what.payloads) bytes += payload.size();
  if (bytes <= chunk_bytes) {
    made.push_back(frame_of(replica::fetched{0, first, 0, 0, std::move(what.payloads)}));
    return made;
  }
  HAUBERK_ASSERT(what.payloads.size() == 1, "what is long has a record of its own");
  for (std::size_t at = 0; at < bytes; at += chunk_bytes) {
    const base::buffer chunk = what.payloads.front().slice(at, std::min(chunk_bytes, bytes - at));
    made.push_back(frame_of(replica::fetched{0, first, bytes, at, {chunk}}));
  }
  return made;
}

result<std::optional<past>> past_reader::next() {
  while (!is_whole()) {
    auto frame = frames_.next();
    if (!frame) return frame.error();
    if (!*frame) return std::optional<past>();
    seen_bytes_ += wire::checksum_bytes + 1 + wire::varint_bytes((*frame)->size()) + (*frame)->size();
    auto said = wire::decode(**frame);
    if (!said) return said.error();
    auto* body = std::get_if<replica::envelope>(&*said);
    if (body == nullptr) return damaged("it has a frame of another kind");
    auto* order = std::get_if<replica::order>(&body->what);
    auto* payloads = std::get_if<replica::fetched>(&body->what);
    if (order == nullptr && payloads == nullptr) return damaged("it has a frame of another kind");
    if (auto taken = order != nullptr ? begin(std::move(*order)) : add(*payloads); !taken)
      return taken.error();
  }
  std::optional<past> made = std::exchange(begun_, std::nullopt);
  return made;
}

result<void> past_reader::begin(replica::order what) {
  if (begun_) return damaged("a payload is missing");
  if (what.first == 0 || what.entry_epoch == 0 || what.items.empty()) return damaged("it says nothing");
  std::uint64_t entries = 0;
  messages_ = 0;
  for (const replica::order_item& item : what.items) {
    entries += count_of(item);
    if (std::holds_alternative<replica::order_run>(item)) messages_ += count_of(item);
  }
  if (entries > record_entries_max) return damaged("it has too many entries");
  begun_ = past{std::move(what), {}};
  begun_->payloads.reserve(messages_);
  bytes_ = 0;
  return {};
}

result<void> past_reader::add(replica::fetched& what) {
  if (!begun_ || what.payloads.size() > messages_ - begun_->payloads.size())
    return damaged("it has a payload too many");
  if (what.total == 0) {
    for (base::buffer& payload : what.payloads) {
      bytes_ += payload.size();
      begun_->payloads.push_back(std::move(payload));
    }
    return bytes_ <= record_bytes_max ? result<void>() : damaged("its payloads are too long");
  }
  if (what.total > payload_bytes_max_ || messages_ != 1) return damaged("a payload is too long");
  if (large_.put_chunk(1, what.total, what.offset, what.payloads.front()) != replica::pool::verdict::taken)
    return damaged("a piece of a payload is missing");
  if (const base::buffer done = large_.take_finished(); page_out_) page_out_(done, what.total);
  base::buffer whole;
  if (!large_.take(1, whole)) return {};
  large_.restart(1);
  begun_->payloads.push_back(std::move(whole));
  return {};
}

}  // namespace hauberk::history
