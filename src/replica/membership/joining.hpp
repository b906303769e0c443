// Asking to join, until a committed view has this member.
#pragma once

#include <string>
#include <vector>

#include "replica/output.hpp"

namespace hauberk::replica {

class catch_up;
class recorder;
class seats;

class joining {
 public:
  /// `succeeds` are the seats of processes before this one, which its state file proves dead.
  joining(member_state& my, output& out, std::vector<seat_id> succeeds, seats& seats, catch_up& catch_up,
          recorder& recorder)
      : my_(my),
        out_(out),
        seats_(seats),
        catch_up_(catch_up),
        recorder_(recorder),
        succeeds_(std::move(succeeds)) {}

  void handle(peer& from, const join_refused& m);

  /// Asks from now on, for an application that has what `recovered` says.
  void begin(recovered_position recovered);
  /// The same, after the end of a seat.
  void begin_again(recovered_position recovered);
  /// The application has come further meanwhile.
  void note_recovered(recovered_position recovered) { recovered_ = recovered; }
  /// Asks at once, unless this member has to catch up first.
  void ask_now();
  void handle_time();
  /// A leader has admitted me: the view that says so comes.
  void note_matched() { matched_since_ = my_.now; }
  void stop() { next_ = base::never; }
  [[nodiscard]] time_point next_deadline() const { return next_; }

  /// What the application has; while this member is not admitted.
  [[nodiscard]] const recovered_position& recovered() const { return recovered_; }
  /// That is of a line which the group has not followed.
  [[nodiscard]] bool is_given_up() const;
  [[nodiscard]] time_point began_at() const { return began_at_; }

 private:
  void ask();
  [[nodiscard]] bool is_line_known() const;
  void leave_line(position_t shared, std::string why);

  member_state& my_;
  output& out_;
  seats& seats_;
  catch_up& catch_up_;
  recorder& recorder_;

  recovered_position recovered_;
  std::vector<seat_id> succeeds_;
  time_point began_at_{}, next_ = base::never;
  time_point matched_since_{};
};

}  // namespace hauberk::replica
