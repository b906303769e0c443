// Non-blocking DDL from when the reader meets it until its END is applied here: which tables are closed, and
// what this server has to tell the others (../ddl.md). The reader may be ahead by several statements.
#pragma once

#include <atomic>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>

#include "wsrep/certify/closed_tables.hpp"
#include "wsrep/commit/transaction.hpp"
#include "wsrep/folder/node_record.hpp"
#include "wsrep/os/threads.hpp"

namespace hauberk::wsrep {

[[nodiscard]] inline ddl_outcome outcome_of(const wire::Progress& said) {
  return {said.has_failed(), said.error()};
}

/// Safe from any thread.
class open_changes {
 public:
  // ---- by the reader ----

  /// A stay begins with data at that position.
  void start(position_t here);
  void begin(position_t at, std::span<const std::uint64_t> closed);
  /// `is_own`: this server is in it.
  void take_view(const view& now, bool is_own);
  /// Of a write set that has passed. True: the statement has to end before it is applied.
  [[nodiscard]] bool is_needed_by(const received_set& set) const;
  enum class news : std::uint8_t {
    none,
    ends,    ///< it is the END of the last statement
    missed,  ///< it is an END, and the data of this stay began within that change without knowing of it
  };
  [[nodiscard]] news hear(position_t at, std::string_view sender, const wire::Progress& said);

  // ---- by the thread of the statement, and at its END ----

  /// Nothing: it runs, and commits pass it.
  void note_own(position_t change, const std::optional<ddl_outcome>& outcome);
  void close(position_t change);

  // ---- by anybody ----

  [[nodiscard]] bool has_any() const noexcept { return has_any_; }
  /// The position of the one whose END the reader has not met; 0: none.
  [[nodiscard]] position_t unended() const;
  [[nodiscard]] bool may_owe() const noexcept { return may_owe_; }
  /// What is to be sent next, once.
  [[nodiscard]] std::optional<wire::Progress> take_owed();
  /// Those that were taken may not have arrived.
  void repeat();

  /// A server asks for a copy. It gets none within a change, so a gap follows the one that is open.
  void note_joiner();
  /// No DDL is sent in that gap.
  [[nodiscard]] bool is_in_gap() const;

  [[nodiscard]] bool is_member() const noexcept { return is_member_; }
  /// That of its END, or else the one that this server proposes.
  [[nodiscard]] std::optional<ddl_outcome> verdict_on(position_t change) const;

  /// The position of a change that this may not be sent before; 0: none.
  [[nodiscard]] position_t blocker_of(transaction& one) const;
  /// The same for one that closes a table of this transaction, and whose statement has not ended here.
  [[nodiscard]] position_t statement_in_way_of(transaction& one) const;
  /// False: it has not ended here at that time.
  [[nodiscard]] bool await_statement(position_t change, os::instant until);
  /// False: it is still open at that time.
  [[nodiscard]] bool await_closing(position_t change, os::instant until);
  /// Its END is applied here, in this stay.
  [[nodiscard]] bool is_closed(position_t change) const;

 private:
  struct change {
    closed_tables tables;
    std::optional<ddl_outcome> verdict{};
    bool has_ended_here = false;
  };
  void note_change();
  /// Nothing while an END would stop the commits of a server, or too few have run the statement. Any server
  /// that finds an answer sends it, and the first in the log counts. So the servers need not know the same.
  [[nodiscard]] std::optional<ddl_outcome> count_outcomes() const;

  mutable os::mutex mutex_;
  os::condition changed_;
  std::atomic<bool> has_any_{false}, may_owe_{false}, is_member_{false};
  std::map<position_t, change> open_;
  std::set<std::string, std::less<>> servers_;
  position_t started_at_ = 0;
  position_t last_ended_ = 0, last_end_ = 0;  // a change, and the position of its END
  position_t last_closed_ = 0;
  bool has_joiner_ = false;
  os::instant gap_ends_at_{};

  // Of the one without an END.
  position_t unended_ = 0;
  std::map<std::string, wire::Progress, std::less<>> said_;  // by each server, within its stay
  std::optional<wire::Progress> own_;
  bool is_own_sent_ = false, is_end_sent_ = false;
  position_t unknown_ = 0;  // another server says that this one is open
};

}  // namespace hauberk::wsrep
