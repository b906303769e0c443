// The tables of users, as the files of a data directory show them. No server has to run for that, and no lock
// is taken.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace hauberk::wsrep {

/// Not one that every installation has.
[[nodiscard]] bool is_user_database(std::string_view name);
[[nodiscard]] bool has_user_tables(const std::string& data_directory);

/// Those whose rows stay at the server that writes them, as `database.table (engine)`, in order.
[[nodiscard]] std::vector<std::string> unreplicated_tables(const std::string& data_directory,
                                                           std::uint64_t wsrep_mode);

}  // namespace hauberk::wsrep
