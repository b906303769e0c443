// Fences (PROTOCOL 3): each asks for a position that covers everything committed anywhere before the
// question.
#pragma once

#include <cstdint>
#include <deque>
#include <map>

#include "replica/basic_part.hpp"
#include "replica/leadership/confirmation.hpp"
#include "replica/leadership/pledges.hpp"
#include "replica/leadership/read_lease.hpp"
#include "replica/liveness/heartbeats.hpp"

namespace hauberk::replica {

class fences : private basic_part {
 public:
  fences(const member_state& my, output& out, heartbeats& heartbeats, pledges& pledges,
         const read_lease& read_lease, confirmation& confirmation)
      : basic_part(my, out),
        heartbeats_(heartbeats),
        pledges_(pledges),
        read_lease_(read_lease),
        confirmation_(confirmation) {}

  void handle(const peer& from, const fence_request& m);
  void handle(const peer& from, const fence_answer& m);

  /// This member's application asks.
  void ask(std::uint64_t id);
  /// There is a new leader: it has to be asked, too.
  void ask_again();
  void ask_leader();
  /// As leader, or by a read lease.
  [[nodiscard]] fence_lease lease() const;
  /// Those of the leader, and those that a read lease covers.
  void answer_rounds();
  /// Those that a quorum had to confirm.
  void answer_confirmed();

  // As leader.
  /// The lease on answering at once.
  void renew_lease();
  void forget_epoch();

 private:
  /// A fence, which is answered once a quorum has echoed a later beat.
  struct fence_round {
    uuid requester;
    std::uint64_t id = 0;
    position_t at = 0;
    std::uint64_t beat = 0;  ///< echo this or a later one
    bool is_sure = false;    ///< asked under a lease: no echo is needed
  };

  /// A fence of this member's application.
  struct question {
    time_point asked_at{};    ///< last
    std::uint64_t round = 0;  ///< of `confirmation`, which has to confirm the answer; 0 = any answer will do
  };
  struct unconfirmed {
    fence_event answer;
    std::uint64_t round = 0;
  };

  [[nodiscard]] bool trusts_clocks() const { return my_.settings.read_lease != lease_policy::never; }
  void take_answer(const fence_event& answer);
  void open_round(const uuid& requester, std::uint64_t id);
  [[nodiscard]] std::uint64_t echoed_by_quorum() const;

  heartbeats& heartbeats_;
  pledges& pledges_;
  const read_lease& read_lease_;
  confirmation& confirmation_;

  std::map<std::uint64_t, question> open_;  ///< mine, unanswered
  time_point due_ = base::never;            ///< to be asked, or asked again
  std::deque<fence_round> rounds_;
  std::deque<unconfirmed> unconfirmed_;  ///< mine, answered by the leader of this epoch
};

}  // namespace hauberk::replica
