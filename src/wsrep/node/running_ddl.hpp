// The DDL that runs at this server, for the thread that runs it. The server's call at its end has only the
// position, and mostly no error.
#pragma once

#include <atomic>
#include <optional>

#include "hauberk/events.hpp"
#include "wsrep/core/apply_error.hpp"
#include "wsrep/folder/folder_state.hpp"
#include "wsrep/folder/table_files.hpp"
#include "wsrep/server/abi.hpp"

namespace hauberk::wsrep {

class running_ddl {
 public:
  running_ddl(const server_exports& names, const table_files& files) : names_(names), files_(files) {}

  /// `events` stay valid until `end`. A client's error is still there at the end of its statement.
  void begin_for_client(position_t at, const abi::buffer& events, bool is_compared);
  /// `has_other_name_case`: the client's server has another `lower_case_table_names`.
  void begin_for_applier(position_t at, const abi::buffer& events, bool is_compared,
                         bool has_other_name_case);
  /// Its outcome is not put to a ballot, and `end` returns it. `is_origin_first`: see `ddl_votes`.
  void keep_outcome(bool is_origin_first);
  /// False: the error at that position is not of such a statement.
  [[nodiscard]] bool keeps_outcome(position_t at, const ddl_outcome& failure);
  std::optional<ddl_outcome> end();
  /// Of the last one. The server does not tell whether a victim is another server's streamed transaction, or
  /// a reader.
  [[nodiscard]] bool may_have_ended_streams() const noexcept { return may_have_ended_streams_; }

  // For any thread.
  [[nodiscard]] bool is_running() const noexcept { return at_ != 0; }
  /// The server aborts a transaction that is not known to be a plain one of a client.
  void note_victim() noexcept { may_have_ended_streams_ = true; }
  /// The id of the one that runs it, or has run the last.
  [[nodiscard]] std::uint64_t session() const noexcept { return session_; }

  /// At the end of any change, with what the server says of it. Nothing if it has succeeded.
  [[nodiscard]] std::optional<apply_error> error_at(position_t at, const abi::buffer* words) const;

 private:
  const server_exports& names_;
  const table_files& files_;
  std::atomic<std::uint64_t> session_{0};
  std::atomic<bool> may_have_ended_streams_{false};
  std::atomic<position_t> at_{0};  // only the thread at this position uses the rest
  abi::buffer events_{nullptr, 0};
  bool is_compared_ = false, has_other_name_case_ = false, is_origin_first_ = false, is_idle_ = false;
  std::optional<reported_errors> reported_;
  std::optional<ddl_outcome> outcome_;
};

}  // namespace hauberk::wsrep
