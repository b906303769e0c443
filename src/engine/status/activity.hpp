// The long work of this node, with its progress: copies of the state, replays of history files, and what the
// program does before it joins. The log repeats it while it lasts, and `hauberk status` and the monitor show
// it. For the strand only.
#pragma once

#include <string>

#include "engine/history_file/history_transfer.hpp"
#include "engine/strand.hpp"
#include "engine/streams/streams.hpp"

namespace hauberk::engine {

class activity : engine_part {
 public:
  activity(strand& strand, const streams& streams, const history_transfer& to_replica,
           const history_transfer& to_file)
      : engine_part(strand), streams_(streams), to_replica_(to_replica), to_file_(to_file) {}

  /// Words that follow the node's name. Empty if there is no such work.
  [[nodiscard]] std::string words() const;
  /// Call it at least once a second.
  void handle_time();

 private:
  const streams& streams_;
  const history_transfer &to_replica_, &to_file_;
  base::time_point looks_at_{}, logs_at_ = base::never;
};

}  // namespace hauberk::engine
