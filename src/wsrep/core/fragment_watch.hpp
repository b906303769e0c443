// Whether this server's tables may have fragments of open transactions (streaming replication). Only then is
// it shown views that it was not in, and views with a made-up member, which `wsrep_notify_cmd` gets, too.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "hauberk/events.hpp"

namespace hauberk::wsrep {

/// It concerns the fragments from before this stay in the group; `folder_state` knows who has sent others.
/// Calls follow the sequence. Those that return true say, once, that no earlier fragment is left.
class fragment_watch {
 public:
  void start(bool may_have_earlier) { may_have_earlier_ = may_have_earlier; }
  /// A view that this server is in. `self` is its card.
  [[nodiscard]] bool take_view(const view& now, const std::string& self) {
    if (first_view_ == 0) first_view_ = now.number;
    std::set<std::string, std::less<>> still;
    for (const member& one : now.members) {
      const bool is_doubted = !doubted_ || doubted_->contains(one.name);
      if (is_doubted && !one.arbitrator && one.card != self) still.insert(one.name);
    }
    doubted_ = std::move(still);
    return settle();
  }
  /// That member says that it had sent no fragment before the view with this number.
  [[nodiscard]] bool take_denial(std::string_view sender, std::uint64_t view_number) {
    if (!doubted_ || view_number < first_view_) return false;
    doubted_->erase(std::string(sender));
    return settle();
  }
  [[nodiscard]] bool may_have_earlier() const noexcept { return may_have_earlier_; }

 private:
  bool settle() {
    if (!may_have_earlier_ || !doubted_->empty()) return false;
    may_have_earlier_ = false;
    return true;
  }

  bool may_have_earlier_ = true;
  std::uint64_t first_view_ = 0;
  std::optional<std::set<std::string, std::less<>>> doubted_;  ///< members that may have sent them
};

}  // namespace hauberk::wsrep
