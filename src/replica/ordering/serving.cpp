#include "replica/ordering/serving.hpp"

#include <utility>

#include "base/limits.hpp"

namespace hauberk::replica {

void serving::handle(const peer& from, const fetch& m) {
  if (m.epoch != my_.matched() || m.first == 0 || m.last < m.first) return;
  if (m.first < my_.log.start()) {
    out_.send_to(from.process, fetched{m.epoch, my_.log.start(), 0, 0, {}});  // gone
    return;
  }
  range& asked = asked_[from];
  asked.last = std::min({m.last, my_.progress.held(), m.first + fetch_entries_max});
  // The member asks again because the answer takes long. What is still queued for its link will arrive. If it
  // were sent anew each time, copies would fill a slow link and delay everything else.
  const auto wanted = std::pair(m.first, m.offset);
  const bool is_on_its_way = asked.next != 0 && asked.queued != 0 &&
                             wanted >= std::pair(asked.from, asked.from_offset) &&
                             wanted <= std::pair(asked.next, asked.offset);
  if (is_on_its_way) return;
  asked.from = asked.next = m.first;
  asked.from_offset = asked.offset = 0;
  if (m.first > my_.progress.held()) return;
  const entry& e = my_.log.at(m.first);
  const bool is_chunked =
      e.what == kind::message && e.payload.size() > my_.frame_bytes_for(from, my_.settings.chunk_bytes);
  if (is_chunked && m.offset < e.payload.size()) asked.from_offset = asked.offset = m.offset;
}

// Live payloads come first: they were sent before this. Then each member that asks gets a little in each
// round, and more when that has been written.
void serving::pump() {
  constexpr std::uint64_t round_runs = 2;  // of `run_bytes`, to one member in one round
  for (const auto& [process, p] : my_.peers) {
    range& asked = asked_[p];
    const std::uint64_t before = out_.credit_used(p);
    while (p.is_up && asked.next != 0 && asked.next <= asked.last && out_.may_lend(p) &&
           out_.credit_used(p) - before < round_runs * my_.settings.run_bytes) {
      if (!serve(p, asked)) break;
    }
  }
}

bool serving::serve(const peer& p, range& asked) {
  // It may have got some of it from another donor meanwhile.
  if (const position_t has = my_.held_in(my_.matched(), {p.process, p.seat}); has >= asked.next) {
    asked.next = has + 1;
    asked.offset = 0;
    if (asked.next > asked.last) return false;
  }
  if (asked.next < my_.log.start()) {
    out_.send_to(p.process, fetched{my_.matched(), my_.log.start(), 0, 0, {}});
    asked.next = 0;
    return false;
  }
  const std::uint32_t chunk_bytes = my_.frame_bytes_for(p, my_.settings.chunk_bytes);
  fetched m;
  m.epoch = my_.matched();
  std::uint64_t bytes = 0;
  while (asked.next <= asked.last && m.payloads.size() < base::limits::run_payloads_max) {
    const entry& e = my_.log.at(asked.next);
    if (e.what != kind::message) {
      ++asked.next;
      continue;
    }
    if (e.payload.size() > chunk_bytes || asked.offset != 0) {
      if (!m.payloads.empty()) break;
      m.first = asked.next;
      m.total = e.payload.size();
      m.offset = asked.offset;
      bytes = std::min<std::uint64_t>(chunk_bytes, m.total - m.offset);
      m.payloads.push_back(e.payload.slice(m.offset, bytes));
      asked.offset += bytes;
      if (asked.offset == m.total) {
        asked.offset = 0;
        ++asked.next;
      }
      break;
    }
    if (bytes > 0 && bytes + e.payload.size() > my_.frame_bytes_for(p, my_.settings.run_bytes)) break;
    if (m.payloads.empty()) m.first = asked.next;
    bytes += e.payload.size();
    m.payloads.push_back(e.payload);
    ++asked.next;
  }
  if (m.payloads.empty()) return false;
  bytes += frame_overhead_bytes;
  out_.lend_credit(p, bytes);
  asked.queued = out_.credit_used(p);
  out_.send_many({p.process}, std::move(m), bytes);
  return true;
}

void serving::note_cut(position_t upto) {
  for (const auto& [process, p] : my_.peers) {
    if (asked_[p].last > upto) asked_[p].next = 0;
  }
}

void serving::drop_all() {
  for (const auto& [process, p] : my_.peers) asked_[p].next = 0;
}

}  // namespace hauberk::replica
