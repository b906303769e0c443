// Statements inside the server, as its plugins run them. For a thread that has no session.
#pragma once

#include <functional>
#include <span>
#include <string>
#include <string_view>

#include "wsrep/server/exports.hpp"

namespace hauberk::wsrep {

/// It has all privileges, and neither replicates nor logs what it does. Each statement commits by itself, and
/// means the same whatever the server's global variables say.
class local_session {
 public:
  explicit local_session(const replication_exports& names);
  local_session(const local_session&) = delete;
  local_session& operator=(const local_session&) = delete;
  ~local_session();

  using row_taker = std::function<void(std::span<const char* const>)>;
  [[nodiscard]] bool run(std::string_view statement, const row_taker& take_row = {}) const;
  [[nodiscard]] std::string failure() const;

 private:
  const replication_exports& names_;
  void* handle_ = nullptr;
  bool is_open_ = false;
};

}  // namespace hauberk::wsrep
