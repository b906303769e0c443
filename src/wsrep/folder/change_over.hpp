// A data folder that has been with both providers. Galera goes on in the same history, so what either one
// has left behind looks valid to it when it comes back, although the other may have used those positions
// anew.
#pragma once

#include <string>

#include "hauberk/config.hpp"
#include "hauberk/result.hpp"
#include "wsrep/folder/galera_cache.hpp"
#include "wsrep/folder/grastate_file.hpp"

namespace hauberk::wsrep {

/// At the start, before any other file is read. If Galera has had the data last, it removes this provider's
/// files about them, but for those whose place the options decide. Errors: bad_file.
[[nodiscard]] result<void> settle_change_over(const std::string& folder, const galera_cache& cache);

/// Before it takes the data over: removes what this provider and Galera knew of a group. Errors: bad_file.
[[nodiscard]] result<void> forget_groups(const config& how, const std::string& folder);

/// If this provider has taken the data over.
void drop_outdated_cache(const grastate_file& file, const galera_cache& cache);

}  // namespace hauberk::wsrep
