// What a node says that is in no live group: what it knows and has. And what others have said (recovery.md).
#pragma once

#include <cstdint>
#include <memory>

#include "replica/basic_part.hpp"
#include "replica/membership/joining.hpp"
#include "replica/recovery/assembly.hpp"
#include "replica/recovery/catch_up.hpp"
#include "replica/recovery/recorder.hpp"
#include "replica/state/peer_data.hpp"

namespace hauberk::replica {

class claims : private basic_part {
 public:
  claims(const member_state& my, output& out, const recorder& recorder, const joining& joining,
         const catch_up& catch_up)
      : basic_part(my, out), recorder_(recorder), joining_(joining), catch_up_(catch_up) {}

  void handle(const peer& from, const claim& m);

  /// Sends the claim whenever it changes, and withdraws it at once when this member is in a group again.
  void say();
  /// Repeats it to `p`, since it may be lost.
  void repeat_to(const peer& p);
  /// A live group has admitted this node, or it has founded one.
  void note_in_group() { lost_at_ = my_.now; }
  void note_link_down(const peer& p) { links_[p].said.reset(); }
  /// See `replica::handle_unlinked_group`.
  void note_unlinked_group(time_point until) { unlinked_until_ = until; }
  /// Such a group may be this one, gone on from other data. It tells the log.
  [[nodiscard]] bool waits_for_unlinked_group() const;

  /// What I said last.
  [[nodiscard]] const claim& mine() const { return claimed_; }
  /// What I would say now.
  [[nodiscard]] claim make() const;
  /// Null if it is in a live group, or says nothing.
  [[nodiscard]] const claim* of(const peer& p) const { return links_[p].said.get(); }
  /// It is linked, and has taken its claim back.
  [[nodiscard]] bool has_withdrawn(const peer& p) const { return p.is_up && links_[p].has_withdrawn; }
  /// `own`, and what was said by all who are linked.
  [[nodiscard]] std::vector<assembly::one> all(const claim& own) const;
  [[nodiscard]] assembly gather(const claim& own) const;
  /// How far the state of a joiner goes.
  [[nodiscard]] const recovered_position& reach() const;

 private:
  struct exchange {
    std::unique_ptr<const claim> said;
    bool has_withdrawn = false;
    std::uint64_t told = 0;  ///< the version of mine that it was sent over this link
  };

  [[nodiscard]] bool is_seeking() const;
  void add_file(claim& to) const;

  const recorder& recorder_;
  const joining& joining_;
  const catch_up& catch_up_;

  claim claimed_;
  time_point lost_at_{};  ///< the last time that I was primary
  time_point unlinked_until_{};
  per_link<exchange> links_;
  per_process<std::uint64_t> heard_;  ///< the newest version that it said, ever
};

}  // namespace hauberk::replica
