// Links whose two ends keep reporting different things, and pairs of members without a link. That is normal
// for a moment while a link is replaced. If it lasts, one of the two lies, or refuses the other by a rule of
// its own. Nothing is decided by it, but the log says so, since somebody should look.
#pragma once

#include <map>
#include <string>
#include <utility>
#include <vector>

#include "engine/status/matrix.hpp"

namespace hauberk::engine {

class disputes {
 public:
  static constexpr base::duration patience = std::chrono::seconds(10);

  /// Looks again whenever `known` or `members` is another one, or it is time to.
  /// Returns lines for the log: each pair once, for as long as its trouble is the same.
  std::vector<std::string> check(base::time_point now, const link_knowledge_ptr& known,
                                 const replica::view_ptr& members);
  [[nodiscard]] base::time_point next_deadline() const { return next_; }

 private:
  using pair_of_ends = std::pair<uuid, uuid>;
  struct dispute {
    base::time_point since;
    agreement how = agreement::disputed;  ///< or missing
    bool is_told = false;
  };
  std::map<pair_of_ends, dispute> open_;  // the smaller id first
  link_knowledge_ptr known_;
  replica::view_ptr members_;
  base::time_point next_ = base::never;
};

}  // namespace hauberk::engine
