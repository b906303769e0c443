// Whether a client's DDL is sent as non-blocking, by `repl.nonblocking_ddl` (../ddl.md).
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "wsrep/node/node.hpp"

namespace hauberk::wsrep {

enum class ddl_option : std::uint8_t { no, yes, with_binlog };
[[nodiscard]] ddl_option ddl_option_of(std::string_view value);

/// On the client's thread, before the statement is sealed. It gets the keys of all tables that are to be
/// closed. Nothing if it does not qualify, and the log then says why.
[[nodiscard]] std::optional<wire::Nonblocking> choose_nonblocking(node& at, ddl_option option,
                                                                  transaction& one);

/// Gives it a key for each table that its applier locks. Certification then refuses it if DDL overtakes it.
void add_mapped_tables(write_set& to);

}  // namespace hauberk::wsrep
