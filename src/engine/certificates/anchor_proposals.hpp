// Trust anchors that change on file. Operators put a new bundle on one node after the other, and restart
// each. So this node proposes to the group what its file has and the group's policy has not; the group
// takes it once all members have it. An unknown certificate of a peer is a reason to look at the files
// again. For the strand only.
#pragma once

#include "engine/calls/changes.hpp"
#include "engine/certificates/certificate_files.hpp"
#include "engine/strand.hpp"

namespace hauberk::engine {

class anchor_proposals : engine_part {
 public:
  anchor_proposals(strand& strand, changes& changes, certificate_files& files)
      : engine_part(strand), changes_(changes), files_(files) {}

  /// A link did not come up, or ended, since one side does not accept the other's certificate or policy.
  /// Perhaps the files that this node has by now are the ones that go with it.
  void look_at_files();
  /// They were looked at, and loaded again if `are_new`.
  void hear_of_files(bool are_new);
  /// The group should take the anchors on file: those and no others (`alone`), or in addition to its own.
  void want(bool alone);
  /// Asks the group for it as soon as that can be: in each run.
  void ask();
  [[nodiscard]] base::time_point next_deadline() const {
    return !is_asked_ && due_ > strand_.now ? due_ : base::never;
  }

 private:
  void hear(const result<std::string>& answer);

  changes& changes_;
  certificate_files& files_;

  bool alone_ = false;
  bool is_asked_ = false;               // a change is under way
  base::time_point due_ = base::never;  // never while nothing is wanted
  base::duration pause_{};              // before it is asked again
  bool is_looking_ = false;             // at the files, off the strand
  base::time_point look_at_{}, refused_until_{};
};

}  // namespace hauberk::engine
