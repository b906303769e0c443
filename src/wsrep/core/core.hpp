// Every decision of a server's life. An input is a call of a member of one of its parts; what is to be done
// comes out as effects. No thread, file or clock: `node` has the lock, and does what they say.
#pragma once

#include <string>
#include <tuple>
#include <type_traits>
#include <utility>
#include <vector>

#include "wsrep/core/catching_up.hpp"
#include "wsrep/core/common.hpp"
#include "wsrep/core/ddl_votes.hpp"
#include "wsrep/core/donation.hpp"
#include "wsrep/core/failures.hpp"
#include "wsrep/core/stays.hpp"
#include "wsrep/core/views.hpp"
#include "wsrep/core/votes.hpp"

namespace hauberk::wsrep {

class core {
 public:
  /// `position_path`: of grastate.dat, for advice in the log.
  core(const server_card& own, std::string position_path)
      : ddl_votes_(common_, own.server),
        views_(common_, catching_up_, votes_, own),
        stays_(common_, failures_, votes_, views_, std::move(position_path)) {}
  core(const core&) = delete;
  core& operator=(const core&) = delete;
  ~core() = default;

  /// Calls that member of its part, and returns a copy of the answer.
  template <typename Part, typename Signature, typename... Arguments>
  auto handle(Signature Part::*input, Arguments&&... arguments) {
    if constexpr (std::is_same_v<Part, server_life>) {
      return common_.change(input, arguments...);
    } else {
      Part& part =
          std::get<Part&>(std::tie(catching_up_, failures_, donation_, votes_, ddl_votes_, views_, stays_));
      return (part.*input)(std::forward<Arguments>(arguments)...);
    }
  }

  [[nodiscard]] const server_life& life() const noexcept { return common_.life(); }
  [[nodiscard]] const ddl_votes& ddl() const noexcept { return ddl_votes_; }
  [[nodiscard]] std::vector<effect::any> take_effects() noexcept { return common_.take_effects(); }

 private:
  // Each uses only those above it.
  common common_;
  catching_up catching_up_{common_};
  failures failures_{common_};
  donation donation_{common_, catching_up_};
  votes votes_{common_, failures_};
  ddl_votes ddl_votes_;
  views views_;
  stays stays_;
};

}  // namespace hauberk::wsrep
