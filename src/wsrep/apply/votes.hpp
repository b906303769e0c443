// Errors while applying, put to the vote: a change that fails everywhere in the same way (a table that is
// there already) is nobody's fault, but a server that alone fails, or alone does not, has other data than the
// rest. Ballots are messages of the group, so all count the same.
#pragma once

#include <atomic>
#include <condition_variable>
#include <cstdint>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "hauberk/events.hpp"
#include "wsrep/apply/ballot.hpp"

namespace hauberk::wsrep {

class votes {
 public:
  struct voice {
    std::function<bool(position_t, const ballot&)> send;  ///< a ballot of this server; false: not now
    std::function<void(position_t)> lost;                 ///< this server applied what the others could not
    std::function<void(bool)> waits;  ///< appliers wait for ballots, which have to be read
    /// That member stands alone with its error, or with none (0): it will leave.
    std::function<void(const std::string&, position_t, std::uint32_t)> differs;
  };
  explicit votes(voice with) : with_(std::move(with)) {}

  enum class tally {
    failed,            ///< at all servers, or in one way at more than it succeeded at
    failed_otherwise,  ///< at most servers in one way, which is not this server's
    succeeded,         ///< at enough servers
    unknown,           ///< those who applied it first are gone, or this server stops
  };
  /// This server has failed there: waits for the others.
  [[nodiscard]] tally ask(position_t at, const ballot& own);
  [[nodiscard]] bool is_waited_for() const;

  // By the reader, in the order of the stream.
  /// What came up to here is in this server's data already, or in its copy.
  void start(position_t upto);
  /// `is_own`: this server is in it.
  void begin(const view& now, bool is_own);
  /// `applied`: everything up to here was applied at this server, but for what it has told of. `is_by_code`:
  /// that voter counts different errors apart, as this version does.
  void count(std::string_view voter, position_t at, const ballot& cast, position_t applied,
             bool is_by_code = true);
  /// That member answers a view, and has committed everything up to `seen`.
  void hear_answer(std::string_view voter, position_t seen);
  /// More was applied: ballots that are owed go out.
  void pay(position_t applied);
  /// This server's own ballot has come back.
  void note_counted(position_t at);
  /// Those that have not may have gone with the quorum: they are owed again.
  void lose_sent();
  /// Nobody waits any more, until `start`.
  void stop();

 private:
  struct poll {
    std::map<std::string, ballot, std::less<>> ballots;
    std::size_t first_ballots = 0, first_errors = 0;  // of those who were members there
    std::optional<tally> end;
    bool is_by_voters = false;
    bool is_by_code = true;        // at all that have voted
    std::vector<ballot> majority;  // more than half of the voters, if they have failed alike

    /// Once it has ended.
    [[nodiscard]] bool is_against(const ballot& one) const;
  };
  void decide(position_t at, poll& one);
  void decide_without_voters(position_t at, poll& one);
  [[nodiscard]] bool has_failed_at(position_t at) const;

  voice with_;
  mutable std::mutex mutex_;
  std::condition_variable decided_;
  std::map<position_t, poll> polls_;
  std::map<std::string, position_t, std::less<>> voters_;               // since which position they apply
  std::map<std::string, position_t, std::less<>> seen_;                 // by their answers
  std::map<position_t, ballot> own_;                                    // errors of this server
  std::map<position_t, ballot> owed_;                                   // ballots that are to be sent
  std::map<position_t, ballot> sent_;                                   // and that have not come back
  std::map<std::pair<position_t, std::string>, std::uint32_t> unlike_;  // ballots that nobody was told of
  std::atomic<bool> is_quiet_{true};  // nothing is open: `pay` is called after each transaction
  position_t started_at_ = 0;
  int waiting_ = 0;
  bool is_member_ = false;
  bool is_stopping_ = false;
};

}  // namespace hauberk::wsrep
