#include "replica/ordering/outbox.hpp"

#include <algorithm>
#include <utility>

#include "base/limits.hpp"

namespace hauberk::replica {

data outbox::make_data(sequence_t& next, std::uint64_t& offset, std::uint32_t chunk_bytes,
                       std::uint32_t run_bytes) const {
  data m;
  m.first = next;
  std::uint64_t bytes = 0;
  const base::buffer& front = payload_of(next);
  if (front.size() > chunk_bytes || offset != 0) {  // it was begun when the chunks were smaller
    m.total = front.size();
    m.offset = offset;
    bytes = std::min<std::uint64_t>(chunk_bytes, front.size() - offset);
    m.payloads.push_back(front.slice(offset, bytes));
    offset += bytes;
    if (offset < front.size()) return m;
    offset = 0;
    ++next;
    return m;
  }
  base::sharer shares;
  const std::size_t left = end() - next;
  m.payloads.reserve(std::min({left, base::limits::run_payloads_max, run_bytes / (front.size() + 1) + 16}));
  while (keeps(next) && m.payloads.size() < base::limits::run_payloads_max) {
    const base::buffer& payload = sent_[next - first_];
    if (payload.size() > chunk_bytes || (bytes > 0 && bytes + payload.size() > run_bytes)) break;
    bytes += payload.size();
    m.payloads.push_back(shares.copy(payload));
    ++next;
  }
  return m;
}

void outbox::add(base::buffer payload) {
  bytes_ += payload.size();
  in_flight_bytes_ += payload.size();
  sent_.push_back(std::move(payload));
}

void outbox::note_committed(sequence_t mine, std::uint64_t bytes) {
  in_flight_bytes_ -= std::min(in_flight_bytes_, bytes);
  first_uncommitted_ = mine + 1;
}

base::buffer outbox::release_first(bool is_begun) {
  if (is_begun) begun_.emplace(first_, sent_.front());
  bytes_ -= sent_.front().size();
  ++first_;
  return sent_.pop_front();
}

}  // namespace hauberk::replica
