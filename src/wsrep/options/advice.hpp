// The provider takes what Galera takes: no encryption, and certificates with any name. The log says so once,
// with the way to more.
#pragma once

#include <functional>
#include <string>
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

/// The options, which `value_of` tells, have a history file, and neither a key nor `gcache.encryption=no`.
[[nodiscard]] bool keeps_history_in_clear(const std::function<std::string(const char* key)>& value_of);
/// For such a server, after its name.
inline constexpr const char* history_key_advice =
    "encrypts its tables, and has no key for its history file, which holds the newest rows. Make one with "
    "'openssl rand -hex 32' in a file that only the server's account can read, outside the data directory, "
    "and "
    "add gcache.encryption_key_file=FILE to wsrep_provider_options. To keep that history in clear, add "
    "gcache.encryption=no";

/// By what is in force in the group that this server has joined.
void advise_on_security(const server& to, const group& in);

}  // namespace hauberk::wsrep
