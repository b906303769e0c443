// A transaction of a client at this server, from its first row to its end.
#pragma once

#include <atomic>
#include <cstdint>
#include <memory>
#include <optional>
#include <unordered_map>
#include <vector>

#include "hauberk/events.hpp"
#include "wsrep/certify/write_set.hpp"
#include "wsrep/os/threads.hpp"
#include "wsrep/server/abi.hpp"
#include "wsrep/server/binlog_gtid.hpp"
#include "wsrep/server/portable_ddl.hpp"
#include "wsrep/sync/reading_duty.hpp"

namespace hauberk::wsrep {

/// What became of it in the stream.
enum class fate {
  open,
  passed,
  refused,
  too_old,  ///< it may be sent again once `after` is committed here
  never,    ///< it is not in the stream, and will not be
  lost,     ///< this server will not hear of it: it may be committed at the others
};

/// By a message's flags: one of several of a transaction.
constexpr bool is_part(std::uint32_t flags) noexcept {
  constexpr std::uint32_t whole = abi::begins | abi::ends;
  return (flags & whole) != whole && (flags & (abi::isolated | abi::rolls_back)) == 0;
}

/// What the reader knows of non-blocking DDL, for the thread that runs it.
struct nonblocking_terms {
  std::vector<std::uint64_t> closed{};  ///< see `closed_tables`
  bool with_binlog = false;
  bool may_lack_relatives = false;  ///< other DDL may have come since its server has looked for them
  bool may_meet_parts = false;      ///< of this server, which an applier drops behind it
  bool is_past = false;             ///< this server catches up
  ddl_settings settings{};
};

struct transaction {
  explicit transaction(std::uint64_t its_id) : id(its_id) {}

  const std::uint64_t id;

  // Of the thread that runs it.
  std::uint64_t client = 0;
  write_set content;
  std::uint32_t flags = 0;
  bool has_whole_table = false;  ///< an exclusive key for one
  bool creates_table = false;
  std::optional<binlog_gtid> source;  ///< see source_position.hpp
  std::optional<wire::Ddl> ddl;       ///< its origin runs it first
  bool is_compared = false;           ///< DDL: see `apply_error`
  /// Its session is within LOCK TABLES, so an applier stands by to take it over: see `standby_task`.
  bool has_standby = false;
  os::mailbox<bool> is_handed_over;

  /// By a change of the stream that needs its locks. Only ever set.
  std::atomic<bool> is_aborted{false};
  std::atomic<bool> has_parts{false};  ///< other servers may have some
  std::atomic<bool> is_last_part{false};

  // The reader says these before it settles it.
  uuid history;  ///< in which it was ordered: the reader may be in the next one before it commits
  std::optional<nonblocking_terms> nonblocking;
  bool needs_statement = false;      ///< see `open_changes::is_needed_by`
  bool is_ended_by_applier = false;  ///< see `ending_task`
  os::mailbox<bool> released;        ///< then: its client is done; false if it was cancelled

  os::mutex mutex;
  fate end = fate::open;
  position_t at = 0;
  position_t after = 0;
  bool is_committing = false;  ///< too late to abort it
  bool is_replayed = false;    ///< the same
  bool has_failed = false;     ///< its replay did, as applying it did at the other servers
  bool is_given_up = false;    ///< its position is passed by who reads the stream

  /// It has nothing, and is sent to learn where the log ends. A part in the middle has no flags either.
  [[nodiscard]] bool is_echo() const noexcept { return flags == 0 && !has_parts; }

  /// Waits until `end` is known, or it is aborted; reads the group's events meanwhile, if need be.
  fate wait(bool is_abortable, reading_duty& duty);
  /// For who waits, when `is_aborted` has been set.
  void look_again();
  /// False where nobody waits for that any more.
  bool settle(fate how, position_t where, position_t behind);
  /// Settles it as lost. False, and nothing is done, where it was aborted first.
  bool lose_unless_aborted();

 private:
  os::wake_word* sleeper_ = nullptr;
};

/// Those that run. Safe from any thread.
class transactions {
 public:
  /// The one that a server's handle stands for; made where there is none.
  std::shared_ptr<transaction> obtain(std::uint64_t id);
  [[nodiscard]] std::shared_ptr<transaction> find(std::uint64_t id) const;
  void drop(std::uint64_t id);
  [[nodiscard]] bool has_one_with_parts() const;
  [[nodiscard]] std::uint64_t count() const;
  /// For its next part: an abort finds it at any time in between.
  std::shared_ptr<transaction> renew(std::uint64_t id);

 private:
  mutable os::mutex mutex_;
  std::unordered_map<std::uint64_t, std::shared_ptr<transaction>> all_;
};

}  // namespace hauberk::wsrep
