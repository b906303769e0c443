// How a group goes on after it has lost a quorum for good, by itself or by force (PROTOCOL 7b, 8): see
// recovery.md.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "replica/output.hpp"

namespace hauberk::replica {

class commits;
class election;
class fetching;
class heartbeats;
class joining;
class matching;
class ordering;
class recorder;
class rollout;
class seats;
class catch_up;
struct reform_plan;

class reforming {
 public:
  reforming(member_state& my, output& out, recorder& recorder, joining& joining, catch_up& catch_up,
            election& election, matching& matching, ordering& ordering, commits& commits, fetching& fetching,
            rollout& rollout, heartbeats& heartbeats, seats& seats)
      : my_(my),
        out_(out),
        recorder_(recorder),
        joining_(joining),
        catch_up_(catch_up),
        election_(election),
        matching_(matching),
        ordering_(ordering),
        commits_(commits),
        fetching_(fetching),
        rollout_(rollout),
        heartbeats_(heartbeats),
        seats_(seats) {}

  void handle(peer& from, const claim& m);
  void handle(peer& from, const promise& m);

  /// Says what this member knows, while it is in no live group, and goes on with the others when all are
  /// there.
  void consider();
  /// See `replica::force_primary`. `told`: of the line in the log.
  result<void> force(base::level told = base::level::warning);
  /// Starts a history with this view, in which this member is alone.
  void found(view first, epoch_t epoch);

  /// This founder waits for the members that follow it, and orders and delivers nothing yet.
  [[nodiscard]] bool is_holding_back() const;
  void note_committed(const view& v);
  /// That member cannot come, so it is not waited for.
  void await_no_more(const std::string& name) { std::erase(awaited_, name); }

  /// A live group has admitted me: my claim and my promise are over.
  void note_admission();
  void take_back_promise();
  /// Repeats to `p` what may be lost.
  void repeat_to(const peer& p);

 private:
  [[nodiscard]] bool is_seeking() const;
  [[nodiscard]] claim make_claim() const;
  void say_claim();
  std::optional<reform_plan> make_plan();
  [[nodiscard]] position_t state_of_group(const reform_plan& plan) const;
  /// Of what the application has, as far as it is of that view's history.
  [[nodiscard]] position_t recovered_of(const view& base) const;
  [[nodiscard]] const recovered_position& reach() const;
  void bring_own();
  void follow(const reform_plan& plan);
  void reform(const reform_plan& plan);
  void lose_others(view& next);
  uuid fresh_history();
  result<void> force_waiting();

  member_state& my_;
  output& out_;
  recorder& recorder_;
  joining& joining_;
  catch_up& catch_up_;
  election& election_;
  matching& matching_;
  ordering& ordering_;
  commits& commits_;
  fetching& fetching_;
  rollout& rollout_;
  heartbeats& heartbeats_;
  seats& seats_;

  claim claimed_;              ///< what I said last
  bool has_promised_ = false;  ///< to another, and only that one can release me
  time_point lost_at_{};       ///< the last time that I was primary
  time_point founded_since_{};
  std::vector<std::string> awaited_;  ///< names of members that follow this founder and have no weight yet
  std::uint32_t foundings_ = 0;
  std::map<std::string, uuid> followed_;  ///< founders that I promised to follow since I was in a group
};

}  // namespace hauberk::replica
