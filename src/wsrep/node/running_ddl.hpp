// The DDL that runs at this server, for the thread that runs it. The server's call at its end has only the
// position, and mostly no error.
#pragma once

#include <atomic>
#include <optional>

#include "hauberk/events.hpp"
#include "wsrep/core/apply_error.hpp"
#include "wsrep/folder/folder_state.hpp"
#include "wsrep/server/abi.hpp"

namespace hauberk::wsrep {

class running_ddl {
 public:
  explicit running_ddl(const server_exports& names) : names_(names) {}

  /// `events` stay valid until `end`. A client's error is still there at the end of its statement.
  void begin_for_client(position_t at, const abi::buffer& events, bool is_compared);
  /// `has_other_name_case`: the client's server has another `lower_case_table_names`.
  void begin_for_applier(position_t at, const abi::buffer& events, bool is_compared,
                         bool has_other_name_case);
  /// It is non-blocking: its outcome is compared at its END, and not by a vote.
  void compare_later() { outcome_.emplace(); }
  /// False: the error at that position is not of such a statement.
  [[nodiscard]] bool keeps_outcome(position_t at, const ddl_outcome& failure);
  /// Returns the outcome of such a one.
  std::optional<ddl_outcome> end();

  // For any thread.
  [[nodiscard]] bool is_running() const noexcept { return at_ != 0; }
  /// The id of the one that runs it, or has run the last.
  [[nodiscard]] std::uint64_t session() const noexcept { return session_; }

  /// At the end of any change, with what the server says of it. Nothing if it has succeeded.
  [[nodiscard]] std::optional<apply_error> error_at(position_t at, const abi::buffer* words) const;

 private:
  const server_exports& names_;
  std::atomic<std::uint64_t> session_{0};
  std::atomic<position_t> at_{0};  // only the thread at this position uses the rest
  abi::buffer events_{nullptr, 0};
  bool is_compared_ = false, has_other_name_case_ = false;
  std::optional<reported_errors> reported_;
  std::optional<ddl_outcome> outcome_;
};

}  // namespace hauberk::wsrep
