#include "engine/links/sending.hpp"

#include <utility>
#include <vector>

#include "wire/compress.hpp"

namespace hauberk::engine {
namespace {

constexpr base::duration packing_time_max = std::chrono::microseconds(200);

// Of these only the newest still queued on a link is worth sending (see link::send).
unsigned replaces_key(const replica::envelope& message) {
  if (message.by.is_set()) return 0;  // for another than what else waits on this link
  if (std::holds_alternative<replica::beat>(message.what)) return 1;
  if (std::holds_alternative<replica::held>(message.what)) return 2;
  return 0;
}

}  // namespace

bool sending::note_written(const link_written& one) {
  if (sender_ != std::this_thread::get_id()) return false;
  written_.push_back(one);
  return true;
}

// Only much credit is worth another run.
void sending::send_queued() {
  constexpr std::uint64_t much = 64 * 1024;
  sender_ = std::this_thread::get_id();
  links_.send_queued(*strand_.transport);
  sender_ = std::thread::id();
  std::uint64_t credit = 0;
  for (const link_written& one : written_) credit += take_credit(one);
  written_.clear();
  if (credit >= much) run_again_();
}

std::uint64_t sending::take_credit(const link_written& one) {
  const std::uint64_t credit = links_.written(one.id, one.bulk_bytes);
  const auto process = links_.process_of(one.id);
  if (credit != 0 && process && !strand_.is_out)
    strand_.replica->handle_written(strand_.now, *process, credit);
  return credit;
}

void sending::send(const replica::send& one) {
  if (compression_.how != wire::algorithm::none && is_packed_later(*one.message)) return pack_later(one);
  const auto frame = wire::encode(*one.message, compression_);
  const unsigned key = replaces_key(*one.message);
  for (const uuid& to : one.to) links_.queue(to, frame, key, one.credit_bytes);
}

// Strong compression takes a second for two megabytes, and the strand has beats to send. Bulk stays in order:
// while some is being packed the rest of it goes the same way.
bool sending::is_packed_later(const replica::envelope& message) const {
  return std::visit(
      [&](const auto& what) {
        if constexpr (requires { what.payloads; }) {
          std::size_t bytes = 0;
          for (const base::buffer& each : what.payloads) bytes += each.size();
          return frames_packing_ > 0 || wire::packing_time(compression_, bytes) > packing_time_max;
        } else {
          return false;
        }
      },
      message.what);
}

void sending::pack_later(const replica::send& one) {
  std::vector<std::pair<uuid, net::connection_id>> used;  // the links that the peers have now
  for (const uuid& to : one.to)
    if (const auto id = links_.connection_of(to)) used.emplace_back(to, *id);
  if (used.empty()) return;
  ++frames_packing_;
  strand_.transport->post_long([this, used = std::move(used), message = one.message,
                                credit = one.credit_bytes, how = compression_]() mutable {
    strand_.post([this, used = std::move(used), credit, frame = wire::encode(*message, how)] {
      --frames_packing_;
      if (strand_.is_out) return;
      for (const auto& [process, id] : used)
        if (links_.connection_of(process) == id) links_.queue(process, frame, 0, credit);
    });
  });
}

}  // namespace hauberk::engine
