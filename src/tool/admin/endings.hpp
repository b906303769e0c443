// How the transactions of MariaDB in a history file have ended, as far as that file tells. It gets all of the
// file, and remembers the answers for one span of positions, so that its memory does not grow with the file.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "replica/view.hpp"
#include "tool/admin/verdicts.hpp"

namespace hauberk::tool {

/// A message that is no transaction counts as committed.
enum class ending : std::uint8_t { committed, rolled_back, unknown };

/// Of whole transactions, whatever the span.
struct ending_counts {
  std::uint64_t committed = 0, rolled_back = 0, unknown = 0;

  bool operator==(const ending_counts&) const = default;
};

class endings {
 public:
  static constexpr position_t usual_span = 1U << 24U;

  /// `first`: of the file. The span begins at `from`.
  endings(position_t first, position_t from, position_t span = usual_span)
      : judged_(first), from_(from), span_(span) {}

  void take_message(position_t at, const base::seat_id& sender, std::span<const std::byte> payload);
  void take_view(position_t at, const replica::view& now);
  /// Behind the last entry.
  ending_counts finish();

  [[nodiscard]] bool covers(position_t at) const { return at >= from_ && at - from_ < span_; }
  /// After `finish`, of a position that it covers.
  [[nodiscard]] ending of(position_t at) const;

 private:
  using name = std::pair<std::string, std::uint64_t>;
  using streams = std::map<name, std::vector<position_t>>;

  void settle(bool is_at_end);
  void take(const verdicts::write_set& one);
  void take_part(const verdicts::write_set& one);
  void take(const verdicts::membership& now);
  streams::iterator end(streams::iterator stream, ending how);
  void mark(position_t at, ending how);
  void count(ending how);

  verdicts judged_;
  position_t from_, span_;
  std::vector<ending> marks_;  // from `from_` on, up to the last one that is not committed
  streams open_;               // with their parts in the span
  std::deque<name> dropped_;   // the newest: a part may have been on its way
  ending_counts counts_;
};

}  // namespace hauberk::tool
