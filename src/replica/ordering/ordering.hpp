// The leader appends broadcasts to the log and announces it; followers copy what is announced.
#pragma once

#include "replica/output.hpp"

namespace hauberk::replica {

class commits;
class leaving;
class matching;
class reforming;
class spread;
class trimming;

class ordering {
 public:
  ordering(member_state& my, output& out, matching& matching, commits& commits, trimming& trimming,
           spread& spread, leaving& leaving, reforming& reforming)
      : my_(my),
        out_(out),
        matching_(matching),
        commits_(commits),
        trimming_(trimming),
        spread_(spread),
        leaving_(leaving),
        reforming_(reforming) {}

  void handle(peer& from, const order& m);

  /// As leader: appends all that is here and may be ordered.
  void order_all();
  /// As leader: announces what is new.
  void pump();
  void append_view(epoch_t epoch, view_ptr what);
  /// Entries from `first` on, as many as one frame takes: all of one epoch.
  [[nodiscard]] order make_order(position_t first, position_t last) const;

 private:
  [[nodiscard]] position_t order_limit(const peer& p) const;
  [[nodiscard]] position_t announced_max() const;
  bool accept(const order& m, const order_run& run, position_t& next);

  member_state& my_;
  output& out_;
  matching& matching_;
  commits& commits_;
  trimming& trimming_;
  spread& spread_;
  leaving& leaving_;
  reforming& reforming_;

  time_point asked_again_at_{};  ///< for an order that was lost
};

}  // namespace hauberk::replica
