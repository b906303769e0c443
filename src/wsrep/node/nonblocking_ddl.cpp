#include "wsrep/node/nonblocking_ddl.hpp"

#include <chrono>
#include <utility>

#include "base/format.hpp"
#include "wsrep/node/ddl_verdict.hpp"
#include "wsrep/os/process.hpp"
#include "wsrep/server/ddl_support.hpp"
#include "wsrep/server/shutdown.hpp"

namespace hauberk::wsrep {
namespace {

using namespace std::chrono_literals;
using stage = commit_hold::stage;

/// A shorter statement is over before it would pay to let commits pass.
constexpr auto look_for_work = 30ms;
/// The statement waits so long at its end, with the lock of its table.
constexpr auto look_for_end = 5ms;

}  // namespace

bool nonblocking_ddl::begin(position_t at, const abi::buffer& events, const nonblocking_terms& terms,
                            const std::optional<ddl_outcome>& at_origin) {
  const bool has_parts = of_.folder.may_have_parts() && (of_.host.card.lets_commits_pass == passing::never ||
                                                         has_fragments(of_.host.names).value_or(true));
  std::string why = obstacle(terms, has_parts);
  statement_ = {at, {static_cast<const char*>(events.bytes), events.size}, terms.closed};
  statement_.settings = terms.settings;
  const auto note = [&](std::optional<table_before> before) {
    statement_.table = before;
    if (has_parts) before.reset();
    return of_.folder.save_statement(statement_) && of_.keep(&folder_state::begin_open_change, at, before);
  };
  if (!of_.begin_change(at, events, note)) return false;
  of_.report_statement(events, false);
  failure_ = at_origin;
  if (failure_) return true;
  if (why.empty() && !of_.folder.with(&folder_state::may_be_passed))
    why = "after a crash the files of its table would not show its effect";
  if (!why.empty()) {
    of_.host.log(log_level::info, fmt::format("commits here wait for the DDL at position {}: {}", at, why));
    if (terms.is_past) failure_ = failure_in_cluster(of_, at, has_parts);
    if (of_.has_failed()) of_.schema.end_change();
    return !of_.has_failed();
  }
  // Its END may be far ahead, and tells whether to run it at all.
  if (terms.is_past) return give_up_turn(stage::postponed);
  escort_.emplace([this] { escort(); });
  return true;
}

std::string nonblocking_ddl::obstacle(const nonblocking_terms& terms, bool has_parts) const {
  if (std::string why = obstacle_to_passing(of_.host.names); !why.empty()) return why;
  if (*of_.host.names.has_binary_log && !terms.with_binlog) return "this server has a binary log";
  if (terms.may_lack_relatives) return "other DDL may have changed the foreign keys of its table";
  if (has_parts || terms.may_meet_parts || of_.running.has_one_with_parts() ||
      !of_.voided.unapplied().empty())
    return "a streamed transaction is open";
  return {};
}

std::optional<position_t> nonblocking_ddl::begin_late(saved_statement statement) {
  statement_ = std::move(statement);
  has_passed_ = true;
  const abi::buffer events{statement_.events.data(), statement_.events.size()};
  statement_.table = of_.folder.files_of_tables.look_before(events);
  if (!of_.folder.save_statement(statement_) || !hold_commits()) return std::nullopt;
  const position_t at = of_.folder.with(&folder_state::open_one).value_or(open_change()).reached;
  if (statement_.table && obstacle_to_passing(of_.host.names).empty()) escort_.emplace([this] { escort(); });
  return at;
}

bool nonblocking_ddl::give_up_turn(stage next) {
  has_passed_ = of_.keep(&folder_state::reach, statement_.at);
  if (has_passed_) of_.commits.enter(next);
  of_.schema.end_change();
  has_passed_ ? of_.pass(statement_.at) : of_.lose(statement_.at);
  return has_passed_;
}

// With the temporary definition there, the statement has an entry in the DDL log, and needs the mutex to
// remove that. Whoever else wants the mutex gets it the same way, and then commits pass again.
void nonblocking_ddl::escort() {
  void* const mutex = of_.host.names.ddl.log_mutex;
  while (!has_ended(look_for_work) && !is_binary_log_full()) {
    if (!os::try_lock(mutex)) continue;
    if (of_.folder.files_of_tables.has_temporary_definition_beside(statement_.table->path)) {
      let_commits_pass();
      while (!os::has_waiter(mutex) && !has_ended(look_for_end) && !is_binary_log_full())
        keep_one_applier_free();
      if (has_ended_)
        of_.host.log(log_level::warning,
                     "DDL has ended while commits were passing it. A crash at that moment could have applied "
                     "a transaction twice. Set repl.nonblocking_ddl=no with this release of MariaDB");
      if (!hold_commits()) end_within_statement(of_.host);
    }
    os::unlock(mutex);
  }
}

// MariaDB begins no new file while a client's DDL runs, and positions in a file have 32 bits.
bool nonblocking_ddl::is_binary_log_full() {
  constexpr std::uint64_t bytes_max = 2ULL << 30U;
  if (is_on_applier_ || is_log_full_ || os::now() < looks_at_log_) return is_log_full_;
  looks_at_log_ = os::now() + 200ms;
  is_log_full_ = of_.folder.files_of_tables.size_of_binary_log() > bytes_max;
  if (is_log_full_)
    of_.host.log(
        log_level::warning,
        fmt::format("commits here wait for the rest of the DDL at position {}: the file of the binary log "
                    "has 2 GiB, and MariaDB begins no new one until then",
                    statement_.at));
  return is_log_full_;
}

void nonblocking_ddl::let_commits_pass() {
  if (!has_passed_ && !give_up_turn(stage::passed)) end_within_statement(of_.host);
  of_.commits.enter(stage::passed);
  if (std::exchange(is_aside_, true)) return;
  if (is_on_applier_)
    of_.queue.set_aside(thread_);
  else
    of_.vote_on_ddl(statement_.at, wire::DdlVote());  // it has passed all checks
  of_.host.log(log_level::info,
               fmt::format("other tables commit during the DDL at position {}", statement_.at));
  of_.out.changes.note_own(statement_.at, std::nullopt);
  of_.tell_progress();
}

// An operator may lower `wsrep_slave_threads` at any time. The statement must not end before the new thread
// has come, or a server that stops could unload this provider first.
void nonblocking_ddl::keep_one_applier_free() {
  if (!is_on_applier_ || of_.appliers >= 2 || of_.life().is_ending()) return;
  const std::uint64_t begun = of_.appliers_begun;
  is_replaced_ = !of_.host.names.ddl.create_appliers(1, false) || is_replaced_;
  for (int step = 0; step < 1000 && of_.appliers_begun == begun; ++step) os::sleep(1ms);
}

bool nonblocking_ddl::hold_commits() {
  const position_t admitted = of_.commits.enter(stage::held);
  if (of_.applied.wait(admitted) != gate::end::passed) return false;
  const position_t at = of_.applied.passed();
  of_.commits.enter(stage::held, at);
  return of_.keep(&folder_state::reach, at);
}

bool nonblocking_ddl::has_ended(std::chrono::milliseconds patience) {
  has_ended_ = has_ended_ || ended_.take(os::now() + patience).has_value();
  return has_ended_;
}

void nonblocking_ddl::end_escort() {
  ended_.put(true);
  escort_.reset();
}

void nonblocking_ddl::end(std::optional<ddl_outcome> outcome) {
  end_escort();
  if (outcome && failure_) outcome = failure_;
  if (outcome && ends_to_try_again(of_, statement_, *outcome)) outcome.reset();
  const bool is_kept = outcome && of_.keep(&folder_state::set_outcome, outcome);
  if (is_kept) of_.report_statement({statement_.events.data(), statement_.events.size()}, true);
  if (has_passed_) of_.commits.enter(stage::none);
  if (!is_kept) return;
  of_.out.changes.note_own(statement_.at, outcome);
  of_.tell_progress();
}

}  // namespace hauberk::wsrep
