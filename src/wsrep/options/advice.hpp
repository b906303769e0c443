// The provider takes what Galera takes: no encryption, and certificates with any name. The log says so once,
// with the way to more.
#pragma once

#include <string_view>

#include "hauberk/group.hpp"
#include "wsrep/server/server.hpp"

namespace hauberk::wsrep {

/// A warning, unless the server's own address is on the loopback interface: a cluster on one machine is a
/// trial. MariaDB's own suites are such, and fail at any warning that they do not know.
[[nodiscard]] log_level level_of_risk(std::string_view own_address);

/// The history file, if it lies in a folder inside the data directory: the scripts of a copy take that for a
/// database, and replace the file with the donor's. Otherwise empty.
[[nodiscard]] std::string exposed_history_file(const server& of, const config& how);

/// By what is in force in the group that this server has joined.
void advise_on_security(const server& to, const group& in);

}  // namespace hauberk::wsrep
