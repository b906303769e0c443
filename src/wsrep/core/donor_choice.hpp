// Which server gives a joiner its copy. The joiner knows only the members' names, so it asks them with
// conditions, the strictest first, and each server checks them against its own state. Older versions ignore
// the conditions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "hauberk/host.hpp"

namespace hauberk::wsrep {

/// `wsrep_sst_donor`
struct donor_list {
  std::vector<std::string> names;
  bool allows_others = true;  ///< it is empty, or has an empty name, as after a trailing comma

  static donor_list parse(std::string_view text);
  /// It names the server that is this member of the group.
  [[nodiscard]] bool has(const std::string& member) const;
};

/// One round of a joiner's requests: the named servers, then its own segment, then any. Servers whose last
/// copy has failed come after all these, in an order that `seed` decides, so that each gets its turn.
[[nodiscard]] std::vector<donor_request> donor_requests(const donor_list& list, unsigned segment,
                                                        const std::vector<std::string>& members,
                                                        std::uint32_t seed);

/// Those of a round's requests that have the same conditions as the first, if that is to a named server or if
/// none is named. A joiner makes no others at first: a better server may not be linked with it yet.
[[nodiscard]] std::vector<donor_request> first_choice(const donor_list& list,
                                                      std::vector<donor_request> round);

/// The joiner tells each server that it `folder_state::has_given_up` its data.
void add_given_up(std::vector<donor_request>& round);
[[nodiscard]] bool says_given_up(std::string_view purpose);

struct donor_state {
  bool is_synced = false;
  bool has_failed = false;  ///< its last copy, not long ago
  unsigned segment = 0;
  bool is_stateless = false;     ///< `gcs.stateless`: never a donor
  bool has_open_change = false;  ///< non-blocking DDL, within which the tables are no copy
};

/// Why a server in this state refuses a request with this purpose. Nothing: it gives the copy.
[[nodiscard]] std::optional<std::string> refusal_to_donate(const donor_state& donor,
                                                           std::string_view purpose);

}  // namespace hauberk::wsrep
