// The tables of users, as the files of a data directory show them. No server has to run for that, and no lock
// is taken.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace hauberk::wsrep {

inline constexpr std::array<std::string_view, 1> definition_ending{".frm"};

/// Not one that every installation has.
[[nodiscard]] bool is_user_database(std::string_view name);
[[nodiscard]] bool has_user_tables(const std::string& data_directory);

/// Those whose rows stay at the server that writes them, as `database.table (engine)`, in order.
[[nodiscard]] std::vector<std::string> unreplicated_tables(const std::string& data_directory,
                                                           std::uint64_t wsrep_mode);

/// Of the table with that .frm file: its engine is not InnoDB, so servers may have different rows.
[[nodiscard]] bool has_unreplicated_rows(const std::string& definition);

}  // namespace hauberk::wsrep
