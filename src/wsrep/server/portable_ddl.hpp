// MariaDB sends the text of DDL, and little of its session. This makes a statement mean the same at every
// server, or finds out that it cannot.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "wsrep/server/abi.hpp"
#include "wsrep/server/exports.hpp"
#include "wsrep/server/sql_words.hpp"

namespace hauberk::wsrep {

/// Variables of a session by their names, with their values as SQL.
using ddl_settings = std::map<std::string, std::string>;

struct account {
  std::string user, host;
};

// ---- on the client's thread, before the statement is sent ----

/// For the client: why other servers could get another result, and what to do. Mostly empty.
[[nodiscard]] std::string why_not_portable(const server_exports& names, const sql_text& statement);

/// It adds a column whose default differs from server to server. That matters if the table has rows.
[[nodiscard]] bool has_volatile_default(const sql_text& statement);

/// The session's variables on which the statement depends.
[[nodiscard]] ddl_settings settings_for(const server_exports& names, const sql_text& statement);

/// An applier has no account. This is the one that it needs: the client's for CURRENT_USER, and for PROXY the
/// one that is proxied, since every account may grant that on itself.
[[nodiscard]] std::optional<account> account_for(const server_exports& names, const sql_text& statement);

/// The events to send. They have the statement's time to the microsecond, and no WAIT or NOWAIT, by which an
/// applier would give up when it meets a reader. `replaces_table`: CREATE TABLE gets an OR REPLACE.
[[nodiscard]] std::string portable_events(const server_exports& names, const abi::buffer& events,
                                          bool replaces_table);

// ---- on the client's thread, after it has succeeded ----

/// MariaDB lets the creator of a routine run and alter it, but only at the origin. These statements do that
/// at the others. Mostly there are none.
[[nodiscard]] std::vector<std::string> grants_to_creator(const server_exports& names,
                                                         const sql_text& statement);

/// ALTER VIEW keeps the options that it does not name, but MariaDB sends it with their defaults and the
/// client as its definer. This is the statement with the view's true options. Empty for any other one.
[[nodiscard]] std::string with_kept_view_options(const server_exports& names, const sql_text& statement);

// ---- on an applier's thread ----

/// The events with a SET STATEMENT for those settings that this session has otherwise, and with no limit of
/// time. Mostly they are unchanged.
[[nodiscard]] std::string with_settings(const server_exports& names, const abi::buffer& events,
                                        const ddl_settings& settings);

/// While this lives, the applier has that `account_for` the statement. And it takes a stored function as safe
/// for the binary log, which the origin has checked by its own settings and its client's privileges.
class origins_rights {
 public:
  origins_rights(const server_exports& names, const sql_text& statement,
                 const std::optional<account>& acting);
  origins_rights(const origins_rights&) = delete;
  origins_rights& operator=(const origins_rights&) = delete;
  ~origins_rights();

 private:
  void act_as(const account& acting) const;

  const server_exports& names_;
  const bool lends_account_;
  bool lends_trust_ = false;
};

}  // namespace hauberk::wsrep
