// Errors while applying, put to the vote: a change that fails everywhere in the same way (a table that is
// there already) is nobody's fault, but a server that alone fails, or alone does not, has other data than the
// rest. Ballots are messages of the group, so all count the same.
//
// DDL comes here only while a server has release 0.3 (`ddl_votes`). Delete all that concerns it in the
// release after 0.4.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "hauberk/events.hpp"
#include "wsrep/core/ballot.hpp"
#include "wsrep/core/failures.hpp"

namespace hauberk::wsrep {

class votes {
 public:
  votes(common& shared, failures& failed) : common_(shared), failures_(failed) {}

  enum class tally {
    failed,            ///< at all servers, or in one way at more than it succeeded at
    failed_otherwise,  ///< at most servers in one way, which is not this server's
    succeeded,         ///< at enough servers
    unknown,           ///< those who applied it first are gone, or this server stops
    unapplied,         ///< the same for a change that it catches up on, so its tables can be set back
  };
  /// This server has failed there, and one of its threads waits until that `is_decided`.
  void cast(position_t at, const ballot& own);
  /// It has failed there with a harmless error. That counts as a success, and nobody waits.
  void pass_over(position_t at, std::uint32_t error);
  [[nodiscard]] bool is_decided(position_t at) const;
  void say_who_is_awaited(position_t at);
  enum class change {
    of_schema,   ///< the transactions in parts that it has aborted, it aborts again if it is repeated
    of_rows,     ///< its failure has left nothing in the tables
    later_part,  ///< of a transaction that is sent in parts: its failure has removed the earlier ones
  };
  /// Ends that wait. The server fails, unless the answer is `failed`.
  tally conclude(position_t at, change kind = change::of_schema);

  /// This server is outvoted. `code`: its error there, or 0.
  void fail_alone(position_t at, std::uint32_t code);

  // DDL that has failed while this server was away might succeed here, and then this server would differ. So
  // it reads on before it runs such a change, until the log `shows_end`.
  void begin_wait();
  [[nodiscard]] bool shows_end(position_t at) const;
  /// False beside `shows_end`: the stream has ended first.
  [[nodiscard]] bool has_read_ballots(position_t at) const;
  void end_wait();
  /// Ends that wait. True: the group has gone on without that change, so this server must not run it.
  bool skips(position_t at);

  [[nodiscard]] bool is_stopping() const { return is_stopping_; }
  [[nodiscard]] bool is_waited_for() const { return waiting_ != 0; }
  /// `pay` may have something to do.
  [[nodiscard]] bool is_open() const { return !is_quiet_; }

  // By the reader, in the order of the stream.
  /// What came up to here is in this server's data already, or in its copy.
  void start(const recovered_position& here);
  /// `is_own`: this server is in it.
  void begin(const view& now, bool is_own);
  /// `applied`: everything up to here was applied at this server, but for what it has told of.
  void count(std::string_view voter, position_t at, const ballot& cast, position_t applied);
  /// That member answers a view, and has committed everything up to `seen`.
  void hear_answer(std::string_view voter, position_t seen);
  /// A transaction comes from a server that had committed everything up to `seen`.
  void hear_set(std::string_view sender, position_t seen);
  /// More was applied: ballots that are owed go out.
  void pay(position_t applied);
  /// This server's own ballot has come back.
  void note_counted(std::string_view own_name, position_t at);
  void note_unsent(position_t at, const ballot& own);
  /// Those that have not may have gone with the quorum: they are owed again.
  void lose_sent();
  /// Nobody waits any more, until `start`.
  void stop() { is_stopping_ = true; }

 private:
  struct poll {
    std::map<std::string, ballot, std::less<>> ballots;
    std::size_t first_ballots = 0, first_errors = 0;  // of those who were members there
    std::optional<tally> end;
    bool is_by_voters = false;
    bool lacks_a_voter = false;  // one had gone when it ended
    bool spares_it = false;      // nobody can rely on a success there, so the others may go on
    bool is_final_owed = true, is_final = false;  // see `ballot::is_final`
    std::vector<ballot> majority;                 // more than half of the voters, if they have failed alike
    std::optional<ballot> in_vain;                // of a server that is known to go on with this failure

    /// Once it has ended.
    [[nodiscard]] bool is_against(const ballot& one) const;
  };
  void decide(position_t at, poll& one);
  void decide_without_voters(position_t at, poll& one);
  [[nodiscard]] bool is_voter(std::string_view name, position_t at) const;
  [[nodiscard]] bool awaits_final(position_t at, const poll& one) const;
  [[nodiscard]] ballot success_at(position_t at) const;

  common& common_;
  failures& failures_;
  uuid history_;
  std::string own_name_;
  std::map<position_t, poll> polls_;
  std::map<std::string, position_t, std::less<>> voters_;               // since which position they apply
  std::map<std::string, position_t, std::less<>> seen_;                 // by their answers
  std::map<position_t, ballot> own_;                                    // errors of this server
  std::map<position_t, std::uint32_t> harmless_;                        // and those that it passed over
  std::map<position_t, ballot> owed_;                                   // ballots that are to be sent
  std::map<position_t, ballot> sent_;                                   // and that have not come back
  std::map<std::pair<position_t, std::string>, std::uint32_t> unlike_;  // ballots that nobody was told of
  bool is_quiet_ = true;
  position_t started_at_ = 0;
  position_t voter_gone_at_ = 0;  // the last view that has ended a voter's membership
  position_t seen_by_any_ = 0;
  position_t admitted_at_ = 0;    // its own first view in this stay
  position_t first_view_at_ = 0;  // before that one, the voters are not known
  bool is_member_ = false;        // of the last view that was read
  int waiting_ = 0;
  bool is_stopping_ = false;
};

}  // namespace hauberk::wsrep
