#include "wsrep/certify/checkpoints.hpp"

#include <utility>

#include "wsrep/certify/roll_call.hpp"

namespace hauberk::wsrep {

void checkpoints::begin(const view& now) {
  const auto before = std::exchange(seen_, {});
  for (const std::string& name : servers_of(now)) seen_[name] = before.contains(name) ? before.at(name) : 0;
}

// The bytes count from the next message on: a very large one empties the history file, and is not in it.
bool checkpoints::count(position_t at, std::string_view sender, const received_set& got, std::size_t bytes) {
  bytes_before_ = std::exchange(bytes_, bytes_ + bytes);
  if (got.is_note()) {
    if (const auto known = seen_.find(sender); known != seen_.end()) known->second = got.said.seen();
    return false;
  }
  // The note comes between transactions if it can: scripts count fragments by wsrep_last_committed.
  constexpr std::uint32_t whole = abi::begins | abi::ends;
  const std::uint64_t bytes_max =
      interval_.bytes + ((got.said.flags() & whole) == whole ? 0 : interval_.bytes / 2);
  return at >= last_at_ + interval_.positions ||
         bytes_before_ - bytes_at_last_ >= std::max(bytes_max, gap_least_);
}

// A transaction is tested only against what its server had not seen. A note may overtake a transaction that
// has seen less, so the notes count one checkpoint later.
void checkpoints::complete(wire::Checkpoint& made, const certifier& index, bool is_kept) {
  constexpr std::uint64_t log_per_checkpoint = 16;  // in bytes
  const auto least = std::ranges::min_element(seen_, {}, [](const auto& one) { return one.second; });
  const position_t seen = std::exchange(seen_at_last_, least == seen_.end() ? 0 : least->second);
  last_at_ = made.position();
  bytes_at_last_ = bytes_before_;
  within_index_.push_back({last_at_, bytes_before_});
  while (within_index_.size() > 1 && within_index_.front().at <= made.after()) within_index_.pop_front();
  if (is_kept && seen > made.after() && bytes_ - within_index_.front().bytes > interval_.kept_bytes) {
    made.set_needed_after(seen);
    index.describe_paths(made);
  }
  gap_least_ =
      log_per_checkpoint * sizeof(std::uint64_t) * static_cast<std::size_t>(made.young_hashes_size());
}

}  // namespace hauberk::wsrep
