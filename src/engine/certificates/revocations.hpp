// Revocation lists: the strand exchanges them with peers, and the worker's thread checks them. A list that
// counts is in force for new links at once, and for existing links soon after. For the strand only.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "engine/calls/changes.hpp"
#include "engine/certificates/expiry.hpp"
#include "engine/certificates/list_spread.hpp"
#include "engine/links/link_log.hpp"
#include "engine/links/links.hpp"
#include "engine/strand.hpp"

namespace hauberk::engine {

class revocations : engine_part {
 public:
  revocations(strand& strand, const links& links, const expiry& certificates, link_log& link_log,
              changes& changes)
      : engine_part(strand),
        links_(links),
        certificates_(certificates),
        link_log_(link_log),
        changes_(changes) {}

  /// Of the encrypted link to a peer that is in use from now on, or no longer.
  void handle_up(net::connection_id id, const std::string& name);
  void handle_down(net::connection_id id) { spread_.handle_down(id); }
  /// False: `said` is not about lists.
  bool hear(net::connection_id id, const wire::message& said);
  /// Files, peers or the policy may have changed what is in force.
  void follow();
  void handle_time();
  [[nodiscard]] base::time_point next_deadline() const {
    return std::min(spread_.next_deadline(), review_at_);
  }
  /// All links are about to be judged by new lists.
  [[nodiscard]] bool is_review_due() const { return review_at_ != base::never; }

 private:
  void hear_judged(net::connection_id from, const guard::judged_list& what);
  result<void> tell_spread(net::connection_id from, const guard::judged_list& what);
  void say();
  void tell_revoked();
  void evict_revoked();

  const links& links_;
  const expiry& certificates_;
  link_log& link_log_;
  changes& changes_;

  list_spread spread_;
  base::time_point review_at_ = base::never;  // of every link, by lists that are new
  std::set<std::string> seen_;                // digests of the lists in force
  std::vector<std::string> revoked_members_;  // by these, as the log knows
};

}  // namespace hauberk::engine
