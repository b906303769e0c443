// A data folder that has been with both providers. Galera goes on in the same history, so what either one
// has left behind looks valid to it when it comes back, although the other may have used those positions
// anew.
#pragma once

#include <optional>
#include <string>

#include "hauberk/config.hpp"
#include "hauberk/result.hpp"
#include "wsrep/folder/galera_cache.hpp"
#include "wsrep/folder/position_file.hpp"
#include "wsrep/server/own_recovery.hpp"

namespace hauberk::wsrep {

/// At the start, before any other file is read. If Galera has had the data last, it removes this provider's
/// files about them, but for those whose place the options decide. Errors: bad_file.
[[nodiscard]] result<void> settle_change_over(const std::string& folder, const galera_cache& cache);

/// Before it takes the data over: removes what this provider and Galera knew of a group. Errors: bad_file.
[[nodiscard]] result<void> forget_groups(const config& how, const std::string& folder);

/// If this provider has taken the data over.
void drop_outdated_cache(const position_file& file, const galera_cache& cache);

/// It shows that this provider has run on these tables, also if its other files were removed.
[[nodiscard]] bool has_history_file(const std::string& folder);

/// Of a grastate.dat that does not say where the tables were: its position counts, although it is higher.
[[nodiscard]] bool is_rightly_ahead(const saved_position& saved, const own_recovery& found,
                                    const std::optional<recovered_position>& given,
                                    const galera_cache& cache);

}  // namespace hauberk::wsrep
