// Entries that no member has in memory any more. They are read from a history file before this member asks to
// join (again). The owner finds and brings them; here they become the log with which this member joins.
#pragma once

#include <string>

#include "replica/output.hpp"
#include "replica/past.hpp"

namespace hauberk::replica {

class flow;
class joining;
class ordering;
class recorder;
class seats;

class catch_up {
 public:
  catch_up(member_state& my, output& out, joining& joining, seats& seats, ordering& ordering, flow& flow,
           recorder& recorder)
      : my_(my),
        out_(out),
        joining_(joining),
        seats_(seats),
        ordering_(ordering),
        flow_(flow),
        recorder_(recorder) {}

  /// This member is to found the group, and its own file has more than its application: that comes first.
  void begin_here();
  /// This member lacks more than the others have in memory. `text` says so: the farewell, if nobody has a
  /// file.
  void begin(std::string text);

  [[nodiscard]] bool is_under_way() const { return is_under_way_; }
  [[nodiscard]] bool is_here() const { return is_under_way_ && text_.empty(); }
  /// The application takes what comes; false = it is behind.
  [[nodiscard]] bool has_room() const;
  /// The next of them, from somebody whose view continues what is here; what is here already is passed over.
  /// False: they do not go on from there.
  [[nodiscard]] bool take(const past& what);
  void end(const uuid& history);

 private:
  void append(const past& what);
  void forget_delivered();
  void forget_gone(const view& since);

  member_state& my_;
  output& out_;
  joining& joining_;
  seats& seats_;
  ordering& ordering_;
  flow& flow_;
  recorder& recorder_;

  bool is_under_way_ = false;
  view_ptr known_;    ///< the newest committed view before that
  std::string text_;  ///< empty: out of its own file
};

}  // namespace hauberk::replica
