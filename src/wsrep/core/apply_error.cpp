#include "wsrep/core/apply_error.hpp"

#include <algorithm>

#include "wsrep/core/error_codes.hpp"

namespace hauberk::wsrep {

// The server's words name warnings beside the error, and do not say which is which. So without the
// statement's own error all of them have to follow from data.
bool apply_error::is_of_data() const {
  if (is_volume_full) return false;
  if (error.code != 0) return follows_from_data(error.code, error.text);
  const ballot told = ballot::of_failure(words);
  const auto is_known = [](std::uint32_t code) { return follows_from_data(code); };
  return (told.code == ballot::unnamed || is_known(told.code)) && std::ranges::all_of(told.others, is_known);
}

apply_error::meaning apply_error::weigh() const {
  constexpr std::uint32_t no_such_table = 1146;
  if (is_origin_first && !is_compared) return meaning::ignored;
  const bool may_be_there =
      may_overlook_tables && (says_not_there(error.code) || error.code == no_such_table);
  if (may_be_there && is_compared && !kind.changes_rows) return meaning::voted;
  const bool has_found_nothing = setting.has_needless_drops() && says_not_there(error.code);
  if (has_found_nothing && kind.only_drops) return meaning::harmless;
  if (setting.has_all_ddl() && kind.changes_nothing) return meaning::harmless;
  if (is_origin_first) return meaning::voted;
  // Delete the rest in the release after 0.4, but for statements that change rows, or nothing.
  // MariaDB sends the RENAME of a temporary table, too, which only its client's session has.
  const bool may_rename_temporary = kind.renames_one_table && error.code == no_such_table;
  if (setting.has_all_ddl() && may_rename_temporary) return meaning::harmless;
  // A member that ignores it votes for a success. That would remove this server, although it failed at both.
  const bool others_ignore_it =
      has_found_nothing || (setting.has_all_ddl() && follows_from_data(error.code, error.text));
  // MariaDB does not keep such tables equal: even its own script for time zones fails at each applier.
  const bool is_comparable = is_compared && !kind.changes_rows;
  return !is_comparable && others_ignore_it ? meaning::ignored : meaning::voted;
}

ballot apply_error::to_ballot(std::uint32_t random) const {
  ballot made = ballot::of_failure(words);
  if (error.code != 0) made.add(error.code);
  if (!is_of_data()) made = made.unlike_all(random);
  made.has_no_effect = kind.is_atomic;
  made.accepts_any_error = is_compared && setting.has_all_ddl() && kind.is_atomic;
  made.is_of_client = is_compared && is_of_client;
  return made;
}

}  // namespace hauberk::wsrep
