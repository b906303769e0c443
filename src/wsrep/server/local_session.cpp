#include "wsrep/server/local_session.hpp"

#include <algorithm>
#include <array>

namespace hauberk::wsrep {
namespace {

// A new session begins with the global values. The first statement reads alike in each `sql_mode`.
constexpr auto own_settings = std::to_array<std::string_view>({
    "SET SESSION sql_mode = 0, max_statement_time = 0, max_session_mem_used = 9223372036854775807",
    "SET SESSION autocommit = 1, sql_safe_updates = 0, max_join_size = 18446744073709551615, "
    "sql_select_limit = 18446744073709551615, lock_wait_timeout = 86400, innodb_lock_wait_timeout = 50",
    "SET NAMES utf8mb4",
    // With another level a read takes locks, or misses what was committed since the snapshot.
    "SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED, READ WRITE",
});

}  // namespace

local_session::local_session(const replication_exports& names) : names_(names) {
  names_.begin_thread();
  handle_ = names_.make_client(nullptr);
  is_open_ = handle_ != nullptr && names_.connect(handle_) != nullptr;
  is_open_ = std::ranges::all_of(own_settings, [this](std::string_view one) { return run(one); });
}

local_session::~local_session() {
  if (handle_ != nullptr) names_.close(handle_);
  names_.end_thread();
}

bool local_session::run(std::string_view statement, const row_taker& take_row) const {
  if (!is_open_ || names_.query(handle_, statement.data(), statement.size()) != 0) return false;
  void* const rows = take_row ? names_.store_rows(handle_) : nullptr;
  if (rows == nullptr) return !take_row;
  while (const char* const* row = names_.next_row(rows)) take_row({row, names_.count_columns(rows)});
  names_.free_rows(rows);
  return true;
}

std::string local_session::failure() const {
  return handle_ == nullptr ? "no memory" : names_.error(handle_);
}

}  // namespace hauberk::wsrep
