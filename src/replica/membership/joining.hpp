// Asking to join, until a committed view has this member.
#pragma once

#include <string>
#include <vector>

#include "replica/basic_part.hpp"
#include "replica/membership/rivals.hpp"
#include "replica/next_step.hpp"
#include "replica/ordering/fetching.hpp"
#include "replica/recovery/recorder.hpp"

namespace hauberk::replica {

class joining : private basic_part {
 public:
  joining(const member_state& my, output& out, recorder& recorder, const fetching& fetching,
          const rivals& rivals)
      : basic_part(my, out), recorder_(recorder), fetching_(fetching), rivals_(rivals) {}

  [[nodiscard]] next_step handle(const peer& from, const join_refused& m);

  /// Asks from now on, for an application that has what `recovered` says.
  void begin(recovered_position recovered);
  /// The same, after the end of a seat.
  void begin_again(recovered_position recovered);
  /// The application has come further meanwhile.
  void note_recovered(recovered_position recovered) { recovered_ = recovered; }
  void ask_now() { next_ = my_.now; }
  [[nodiscard]] next_step handle_time();
  /// A leader has admitted me: the view that says so comes.
  void note_matched() { matched_since_ = my_.now; }
  void stop() { next_ = base::never; }
  [[nodiscard]] time_point next_deadline() const { return next_; }

  /// What the application has; while this member is not admitted.
  [[nodiscard]] const recovered_position& recovered() const { return recovered_; }
  /// See `identity::on_file`; nil once that is of no use any more.
  [[nodiscard]] const recovered_position& on_file() const { return on_file_; }
  void forget_file() { on_file_ = {}; }
  /// That is of a line which the group has not followed.
  [[nodiscard]] bool is_given_up() const;
  [[nodiscard]] time_point began_at() const { return began_at_; }

 private:
  void add_history_file(own_view& own) const;
  void ask();
  [[nodiscard]] bool prefers_another_group_to(const peer& p) const;
  [[nodiscard]] bool awaits_former_members() const;
  [[nodiscard]] next_step await_admission();
  [[nodiscard]] bool is_line_known() const;
  [[nodiscard]] next_step leave_line(position_t shared, std::string why);

  recorder& recorder_;
  const fetching& fetching_;
  const rivals& rivals_;

  recovered_position recovered_, on_file_ = my_.identity.on_file;
  /// The seats of processes before this one, which its state file proves dead.
  std::vector<seat_id> succeeds_ = my_.identity.past.seats;
  time_point began_at_{}, next_ = base::never;
  time_point matched_since_{};
  /// The last group that has refused this node for good, and is not asked while another one may take it.
  struct {
    uuid history;
    errc reason = errc::ok;
  } refused_by_;
};

}  // namespace hauberk::replica
