// The tables of a played server: rows with locks, and what a transaction has done to them.
#pragma once

#include <cstdint>
#include <cstring>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "wsrep/server/abi.hpp"

namespace hauberk::test {

namespace abi = wsrep::abi;

/// A row as it was and as it becomes: who applies it elsewhere has to find it as it was.
struct change {
  std::uint32_t row = 0;
  std::uint32_t unused = 0;
  std::int64_t before = 0, after = 0;
};

inline std::string text_of(const std::vector<change>& all) {
  return {reinterpret_cast<const char*>(all.data()), all.size() * sizeof(change)};
}
inline std::vector<change> changes_of(const std::string& text) {
  std::vector<change> all(text.size() / sizeof(change));
  if (!all.empty()) std::memcpy(all.data(), text.data(), all.size() * sizeof(change));
  return all;
}

/// A transaction that has locks of rows.
struct holder {
  std::uint64_t id = 0;
  abi::seqno at = abi::no_seqno;               ///< of one of the stream
  bool is_forced = false;                      ///< applied from the stream: it takes the locks of clients
  bool must_abort = false;                     ///< a forced one needs what it has
  bool is_idle = true;                         ///< its client is not at work: others roll it back
  bool has_parts = false;                      ///< the cluster knows parts of it
  std::map<std::uint32_t, std::int64_t> rows;  ///< what it has, as it leaves them
};

/// What a copy of the state has.
struct contents {
  std::map<std::uint32_t, std::int64_t> rows;
  std::set<std::string> tables;
  abi::seqno last = 0;  ///< the newest transaction in it

  friend bool operator==(const contents& a, const contents& b) {
    return a.rows == b.rows && a.tables == b.tables;
  }
};

}  // namespace hauberk::test
