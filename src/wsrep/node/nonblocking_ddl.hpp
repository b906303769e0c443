// One run of a statement that commits may pass, for the thread that runs it. A second thread escorts it: that
// keeps the statement from ending, and lets commits pass meanwhile (../ddl.md).
#pragma once

#include <optional>
#include <string>

#include "wsrep/node/node.hpp"

namespace hauberk::wsrep {

class nonblocking_ddl {
 public:
  /// `is_on_applier`: else a client runs it.
  nonblocking_ddl(node& of, bool is_on_applier) : of_(of), is_on_applier_(is_on_applier) {}
  nonblocking_ddl(const nonblocking_ddl&) = delete;
  nonblocking_ddl& operator=(const nonblocking_ddl&) = delete;
  ~nonblocking_ddl() { end_escort(); }

  /// In its turn, in place of `node::begin_change`. False: it must not run. `at_origin`: how it has failed
  /// there, if the others are to skip it.
  [[nodiscard]] bool begin(position_t at, const abi::buffer& events, const nonblocking_terms& terms,
                           const std::optional<ddl_outcome>& at_origin = std::nullopt);
  /// Instead of running it, its position has passed.
  [[nodiscard]] bool is_postponed() const noexcept { return !escort_ && has_passed_; }
  /// The server is to run an empty statement in its place.
  [[nodiscard]] bool is_in_vain() const noexcept { return failure_.has_value(); }
  /// For one that was postponed, or cut by a crash. Returns the position under which it is to run.
  [[nodiscard]] std::optional<position_t> begin_late(saved_statement statement);

  /// Once the statement has ended. `end` does that, too.
  void end_escort();
  /// Right after the statement. Nothing: the server could not run it, and has failed.
  void end(std::optional<ddl_outcome> outcome);
  /// Otherwise it still has to be ended like plain DDL.
  [[nodiscard]] bool has_passed() const noexcept { return has_passed_; }
  /// Another applier has taken the place of this one.
  [[nodiscard]] bool is_replaced() const noexcept { return is_replaced_ && of_.appliers > 1; }

 private:
  [[nodiscard]] std::string obstacle(const nonblocking_terms& terms, bool has_parts) const;
  [[nodiscard]] bool give_up_turn(commit_hold::stage next);
  void escort();
  [[nodiscard]] bool is_binary_log_full();
  void let_commits_pass();
  void keep_one_applier_free();
  [[nodiscard]] bool hold_commits();
  [[nodiscard]] bool has_ended(std::chrono::milliseconds patience);

  node& of_;
  const bool is_on_applier_;
  const os::wake_word& thread_ = os::wake_word::mine();
  saved_statement statement_;
  std::optional<ddl_outcome> failure_;
  os::mailbox<bool> ended_;

  // The escort's, until it has ended.
  bool has_ended_ = false, has_passed_ = false, is_aside_ = false, is_replaced_ = false, is_log_full_ = false;
  os::instant looks_at_log_{};
  std::optional<os::thread> escort_;
};

}  // namespace hauberk::wsrep
