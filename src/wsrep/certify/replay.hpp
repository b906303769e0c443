// A server that starts rebuilds the certifier's index at the position of its tables, from a checkpoint and
// its own history file. Then it needs nobody's verdicts (recovery.md). No thread, file or clock: the
// simulator runs it.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "hauberk/group.hpp"
#include "wsrep/certify/certifier.hpp"
#include "wsrep/certify/judged_page.hpp"
#include "wsrep/certify/sender_numbers.hpp"

namespace hauberk::wsrep {

struct rebuilt_index {
  certifier index;
  sender_numbers senders{};
  std::uint64_t admitting_view = 0;  ///< the number of the last one
  judgements verdicts{};             ///< up to the position of the tables; without a history
  position_t checkpoint_at = 0;      ///< 0: none was used
  /// Behind the tables: the first change of the schema, or else the first position that the file lacks.
  position_t first_possible_change = 0;
  bool may_fall_short = false;  ///< of a transaction that the file has behind the tables
};

/// For `Checkpoint::message`. `sender` is the id of that member.
[[nodiscard]] std::uint64_t fingerprint_of(std::string_view sender, const wire::Message& said);

/// `tables` is their position. Without a checkpoint the file has to have a view that admits a server. The
/// error says why the index cannot be rebuilt.
[[nodiscard]] result<rebuilt_index> rebuild_index(const history_reader& read, position_t tables,
                                                  std::optional<wire::Checkpoint> checkpoint,
                                                  index_limits limits = {}, bool is_apart = false);

}  // namespace hauberk::wsrep
