#include "engine/policy/timing_proposal.hpp"

#include <utility>

#include "base/options.hpp"
#include "link/greeting.hpp"

namespace hauberk::engine {

// In the primary component, between two changes of the policy.
void timing_proposal::ask(bool is_edited) {
  if (!strand_.is_primary || strand_.is_out || strand_.now < due_) return;
  const auto view = strand_.replica->current_view();
  if (!view || !view->policy.prepared.empty()) return;
  due_ = base::never;
  std::string wanted = with_timing(view->policy.text, policy_of(settings_.common, std::nullopt));
  if (wanted == view->policy.text) return;
  const std::string difference = "the configuration has other timeouts than the cluster (" +
                                 link::policy_difference(wanted, view->policy.text) + ")";
  if (!is_edited) return settings_.log(base::level::info, difference + ": the cluster's apply" + statement());
  settings_.log(base::level::info, difference + ": they were edited, so all servers change to them now");
  changes_.ask(replica::policy_change{std::move(wanted), view->policy.number, false},
               [this](const result<std::string>& answer) { hear(answer); });
}

// The next server of a rolling restart may just be leaving or joining.
void timing_proposal::hear(const result<std::string>& answer) {
  constexpr int tries_max = 5;
  if (answer || answer.error().code == errc::closed) return;
  if (++tries_ < tries_max)
    due_ = strand_.now + tries_ * std::chrono::seconds(2);
  else
    settings_.log(base::level::warning,
                  "the cluster keeps its timeouts: " + answer.error().text + statement());
}

std::string timing_proposal::statement() const {
  const group_timing& own = settings_.common.timing;
  return ". To change them at all servers, run at one: SET GLOBAL "
         "wsrep_provider_options='evs.keepalive_period=" +
         base::options::text_of(own.keepalive_period) +
         ";evs.suspect_timeout=" + base::options::text_of(own.suspect_timeout) + "'";
}

}  // namespace hauberk::engine
