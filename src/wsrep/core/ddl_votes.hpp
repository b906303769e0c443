// How a DDL statement ends in the cluster (../ddl.md). Its origin runs it first, and decides whether the
// others run it. Their results then give the verdict. All of it is in the log, so every server that reads the
// statement finds the same verdict, however late it comes.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "hauberk/events.hpp"
#include "proto/wsrep.pb.h"
#include "wsrep/core/common.hpp"

namespace hauberk::wsrep {

/// What the log has said of a statement so far.
struct ddl_status {
  enum class decision : std::uint8_t {
    open,
    run,
    skip,    ///< appliers run an empty statement, which takes the GTID
    cancel,  ///< it takes nothing but its position
  };
  decision decided = decision::open;
  /// Nothing in the log can change `decided` or `verdict` any more.
  bool is_final = false;
  /// Instead of a verdict: a server's data follow one that a crash has taken from the log.
  bool is_lost = false;
  /// With `run`, the result that counts. With `skip`, the origin's.
  ddl_outcome verdict{};
  bool has_ended_streams = false;     ///< at some server
  std::string replacement{};          ///< see `wire::DdlVote`
  std::vector<std::string> grants{};  ///< likewise
  bool is_past = false;               ///< it was final before this server was a member
};

class ddl_votes {
 public:
  ddl_votes(common& shared, const uuid& own) : common_(shared), own_(own) {}

  // ---- by the reader, for the log as it comes: what the sequencer holds back or voids counts, too ----

  enum class data : std::uint8_t {
    sound,
    unconfirmed,  ///< they have the effect of the statement at their position, and a crash came before its
                  ///< verdict
    apart,        ///< they go on only if all other servers take a copy of them, so nothing refutes them
  };
  /// A stay begins with such data at that position.
  void start(position_t here, data are);
  /// `is_own`: this server is in it.
  void take_view(const view& now, bool is_own);
  void take_message(position_t at, std::string_view sender, const wire::Message& message);
  /// That statement is non-blocking. It needs only a decision, since its END compares the results.
  void leave_to_end(position_t change);
  /// The other servers have had their time to join.
  void stop_expecting_joiners() { expects_joiners_ = false; }
  /// All up to here is applied.
  void forget(position_t upto);

  // ---- by the thread that runs the statement ----

  /// False if this server leaves, since it might then not hear the verdict. Otherwise it stays until `end`.
  [[nodiscard]] bool begin(position_t change);
  /// `vote` needs only its kind and what belongs to that. A later one replaces it.
  void say(position_t change, const wire::DdlVote& vote);
  /// The statement is of this server's process, and its client is gone.
  void disown(position_t change);
  /// This server has acted on the verdict. A durable group loses votes only where it is formed anew.
  void end(position_t change);

  // ---- by anybody ----

  [[nodiscard]] ddl_status status_of(position_t change) const;
  /// An applier can act on it. One that would not be counted, or not hear the verdict, waits for that first.
  [[nodiscard]] bool is_ready(position_t change) const;
  [[nodiscard]] bool is_final(position_t change) const { return status_of(change).is_final; }
  /// Of the statement with which this stay began, if any: its verdict is still to come.
  [[nodiscard]] bool is_unconfirmed() const;
  /// The data with which this stay began differ from the cluster's, or may.
  [[nodiscard]] bool is_refuted() const { return is_refuted_; }
  /// It holds a vote back until `stop_expecting_joiners`.
  [[nodiscard]] bool awaits_joiners() const;
  /// Any statement lacks its verdict.
  [[nodiscard]] bool has_open() const;
  [[nodiscard]] bool has_any() const { return !statements_.empty() || !settled_.empty(); }
  /// This server has begun one, and not ended it.
  [[nodiscard]] bool has_begun() const { return begun_ != 0; }
  /// The names of the servers that its verdict waits for.
  [[nodiscard]] std::vector<std::string> awaited_for(position_t change) const;
  /// No server has an older provider, and none had when it was last seen.
  [[nodiscard]] bool is_known_to_all() const { return older_servers_.empty() && !servers_.empty(); }

  /// What is to be sent next, once.
  [[nodiscard]] std::optional<wire::DdlVote> take_owed();
  void note_unsent(const wire::DdlVote& vote);

 private:
  struct statement {
    std::optional<uuid> origin{};  // nothing for the one with which this stay began
    bool runs_if_orphaned = true;
    bool is_nonblocking = false;
    ddl_status status{};
    std::optional<std::set<uuid>> voters{};
    std::vector<std::pair<uuid, ddl_outcome>> results{};  // in the order of the log
    position_t orphaned_at = 0;
    /// Behind a view that has formed the group anew: the servers that have not told how far their data go.
    std::optional<std::set<std::string, std::less<>>> unheard{};
    /// It is to be skipped since a group in memory was formed anew without its decision. It may have been
    /// acknowledged, so the tables of any server that have its position count for more.
    bool is_guess = false;
    std::optional<wire::DdlVote> own{};
    std::optional<wire::DdlVote::Kind> sent{};

    [[nodiscard]] bool has_result_of(const uuid& server) const;
  };

  /// Those that were sent may not have arrived.
  void repeat();
  void note_servers(const view& now);
  void hear_position(std::string_view sender, const wire::Message& message);
  void hear_vote(const wire::DdlVote& vote);
  void settle(position_t change, statement& ddl);
  void conclude(position_t change, statement& ddl);
  void name_if_outvoted(position_t change, const statement& ddl, const uuid& server,
                        const ddl_outcome& result);
  [[nodiscard]] std::optional<wire::DdlVote> vote_due(const statement& ddl) const;

  common& common_;
  const uuid& own_;
  std::map<position_t, statement> statements_;
  std::vector<wire::DdlVote> settled_;   // that are owed
  std::map<uuid, std::string> servers_;  // of the last view, with their names
  std::set<std::string> older_servers_;
  position_t started_at_ = 0, view_at_ = 0;
  position_t begun_ = 0;
  position_t sends_settled_at_ = 0;  // once that is applied
  bool is_member_ = false;
  bool is_durable_ = false;  // by the last view, so that all readers of the log agree
  bool expects_joiners_ = true;
  data began_with_ = data::sound;
  bool is_refuted_ = false;
};

}  // namespace hauberk::wsrep
