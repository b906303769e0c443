// How the nodes of a group that has lost its quorum for good agree on one that founds it anew (PROTOCOL 7b,
// 8): see recovery.md.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "replica/basic_part.hpp"
#include "replica/membership/joining.hpp"
#include "replica/next_step.hpp"
#include "replica/recovery/assembly.hpp"
#include "replica/recovery/catch_up.hpp"
#include "replica/recovery/claims.hpp"
#include "replica/recovery/recorder.hpp"
#include "replica/state/peer_data.hpp"

namespace hauberk::replica {

class reforming : private basic_part {
 public:
  reforming(const member_state& my, output& out, recorder& recorder, catch_up& catch_up,
            const joining& joining, const claims& claims)
      : basic_part(my, out), recorder_(recorder), catch_up_(catch_up), joining_(joining), claims_(claims) {}

  void handle(const peer& from, const promise& m) { promises_[from].given = m.upon; }

  /// What all present nodes come to by their claims; nothing while they have to wait. For a node that claims.
  [[nodiscard]] std::optional<reform_plan> make_plan();
  struct decision {
    bool founds = false;  ///< now, by that plan
    next_step instead{};
  };
  /// Promises to follow the founder, or sees whether this node can be that by now.
  [[nodiscard]] decision act_on(const reform_plan& plan);
  /// The plan by which a waiting node goes on without those that are missing. Errors: refused.
  [[nodiscard]] result<reform_plan> force_plan();

  /// To another, and only that one can release me.
  [[nodiscard]] bool has_promised() const { return has_promised_; }
  /// This node is admitted, or has founded, or its seat has ended.
  void take_back_promise() { has_promised_ = false; }
  void note_primary() { followed_.clear(); }
  void note_link_down(const peer& p) { promises_[p].given.clear(); }
  /// Repeats the promise to `p`, since it may be lost.
  void repeat_to(const peer& p);

 private:
  struct promises {
    std::vector<claim_id> given;  ///< the claims upon which it follows me
    std::vector<claim_id> told;   ///< those upon which I follow it, as it was sent over this link
  };

  [[nodiscard]] bool waits_for_newer_state(const reform_plan& plan);
  [[nodiscard]] bool is_agreed(const reform_plan& plan);
  [[nodiscard]] bool has_only_more_views(const peer& p, const view& base) const;
  /// For people; empty if there is none.
  [[nodiscard]] std::string obstacle(const assembly& those) const;
  [[nodiscard]] std::string obstacle_to_founding(const assembly& those) const;
  [[nodiscard]] std::string obstacle_to_following(const assembly& those) const;
  [[nodiscard]] position_t state_of_group(const reform_plan& plan) const;
  /// Of what the application has, as far as it is of that view's history.
  [[nodiscard]] position_t recovered_of(const view& base) const;
  void bring_own();
  void follow(const reform_plan& plan);

  recorder& recorder_;
  catch_up& catch_up_;
  const joining& joining_;
  const claims& claims_;

  per_link<promises> promises_;
  std::string newer_at_;        ///< see `waits_for_newer_state`
  time_point donor_seen_at_{};  ///< a node with more state: its link may have broken just now
  time_point promised_at_{};
  bool has_promised_ = false;
  std::map<std::string, uuid> followed_;  ///< founders that I promised to follow since I was in a group
};

}  // namespace hauberk::replica
