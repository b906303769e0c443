// Entries that no member has in memory any more. They are read from a history file before this member asks to
// join (again). The owner finds and brings them; here they become the log with which this member joins.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "replica/basic_part.hpp"
#include "replica/membership/joining.hpp"
#include "replica/next_step.hpp"
#include "replica/ordering/commits.hpp"
#include "replica/past.hpp"
#include "replica/recovery/recorder.hpp"
#include "replica/state/log_writer.hpp"

namespace hauberk::replica {

class catch_up : private basic_part {
 public:
  catch_up(const member_state& my, output& out, log_writer& log, commits& commits, recorder& recorder,
           joining& joining)
      : basic_part(my, out), log_(log), commits_(commits), recorder_(recorder), joining_(joining) {}

  /// This member is to found the group, and its own file has more than its application: that comes first.
  /// `upto`, `lender`: see `bring_history`. With `upto`, only the entries up to `stored` are delivered at
  /// once.
  void begin_here(const recovered_position& upto = {}, const std::string& lender = {}, position_t stored = 0);
  /// A history file of another member could help this one.
  [[nodiscard]] bool is_possible() const;
  /// A joiner lacks more than the others have in memory. `text` says so: the farewell, if nobody has a file.
  void begin(std::string text, const uuid& leader = {});

  [[nodiscard]] bool is_under_way() const { return is_under_way_; }
  [[nodiscard]] bool is_here() const { return is_under_way_ && text_.empty(); }
  /// The application takes what comes, or nothing is wanted any more; false = it is behind.
  [[nodiscard]] bool has_room() const;
  /// The next of them, from somebody whose view continues what is here; what is here already is passed over.
  /// False: they do not go on from there.
  [[nodiscard]] bool take(const past& what);

  struct ending {
    std::vector<seat_id> gone{};  ///< members that the views in between have removed
    next_step instead{};          ///< of asking to join
  };
  [[nodiscard]] ending end(const uuid& history);

 private:
  void append(const past& what);

  log_writer& log_;
  commits& commits_;
  recorder& recorder_;
  joining& joining_;

  bool is_under_way_ = false;
  std::optional<position_t> stored_;  ///< nothing: all that comes
  view_ptr known_;                    ///< the newest committed view before that
  std::string text_;                  ///< empty: out of its own file
};

}  // namespace hauberk::replica
