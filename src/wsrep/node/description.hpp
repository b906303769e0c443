// What a server tells `hauberk doctor` of its definitions, accounts and rows, as lines that are equal at
// equal servers. Each line has an object, a part of it and a value, with tabs between them. A value is a
// hash, or '!' and the error that kept the server from reading that part. A part that begins with '~' can be
// compared only within one release of MariaDB.
#pragma once

#include <functional>
#include <string>

#include "hauberk/result.hpp"
#include "wsrep/server/local_session.hpp"

namespace hauberk::wsrep {

struct description_terms {
  bool has_all_rows = false;  ///< else a few at both ends of each table
  /// A lock of GET_LOCK that another session has. A scan fails soon after its release.
  std::string lock;
  std::function<bool()> is_cancelled;
};

/// Gives the session the settings that `describe` needs.
[[nodiscard]] bool prepare_description(const local_session& session);
/// The session has started a transaction with a consistent snapshot. Only rows of InnoDB are from that
/// snapshot.
[[nodiscard]] result<std::string> describe(const local_session& session, const description_terms& terms);

}  // namespace hauberk::wsrep
