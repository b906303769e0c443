// Which of MariaDB's write sets in a history file have passed certification. The tool does not certify: each
// server's message tells the verdicts since its last one, and a write set that has met no other passes.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "base/ids.hpp"
#include "tool/admin/server_message.hpp"

namespace hauberk::tool {

class verdicts {
 public:
  enum class verdict : std::uint8_t { unknown, passed, refused };
  struct write_set {
    position_t at = 0;
    std::uint64_t flags = 0;
    std::pair<std::string, std::uint64_t> name;  ///< of its transaction: server and number
    verdict is = verdict::unknown;
    bool may_be_resent = false;  ///< if refused: perhaps it was only too old
    position_t voided_by = 0;    ///< the position of a skip
    bool may_be_void = false;    ///< by one of which the file does not show whether it counts
    /// Of DDL that its origin runs first: whether the others were to run it, and how they fared.
    std::optional<verdict> decision{};
    int successes_over_failures = 0;
  };
  using membership = std::vector<std::string>;  ///< the cards of a view
  using entry = std::variant<write_set, membership>;

  /// Servers tell verdicts of 32,768 positions at most.
  static constexpr std::size_t waiting_max = 1U << 17U;

  /// `first`: the first position of the file.
  explicit verdicts(position_t first) : horizon_(first - 1) {}

  void take(position_t at, const base::seat_id& sender, const server_message& message);
  /// `admits`: its number, if it admits a member.
  void take(position_t at, membership view, std::optional<std::uint64_t> admits);
  /// The oldest entry, once nothing more will be heard of it.
  [[nodiscard]] std::optional<entry> next(bool is_at_end);

 private:
  using source = std::pair<base::seat_id, std::uint64_t>;  // whose locks keep its write sets apart

  void hear(const wsrep::wire::Message& said);
  void count(const wsrep::wire::DdlVote& vote);
  void skip(position_t at, const wsrep::wire::Skip& said);

  std::deque<std::pair<position_t, entry>> waiting_;
  std::optional<std::uint64_t> admitting_view_;
  position_t horizon_;       // what has seen this position is not too old
  std::uint64_t paths_ = 0;  // since then
  source last_source_;
  position_t last_touch_ = 0, last_touch_of_others_ = 0;
};

}  // namespace hauberk::tool
