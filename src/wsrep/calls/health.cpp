#include "wsrep/calls/health.hpp"

#include <array>
#include <string>

#include "wsrep/server/shutdown.hpp"

namespace hauberk::wsrep {

local_state state_of(const node& of, const group* in, const metrics& measured) {
  const auto steps_back = in == nullptr ? result<double>(0.0) : in->metric("hauberk_stepping_back");
  return shown_state(of.life(), steps_back && *steps_back != 0, of.waiting(measured));
}

const char* words_of(const node& of, local_state state) {
  constexpr std::array names{"Initialized", "Joining: receiving State Transfer", "Donor/Desynced", "Joined",
                             "Synced"};
  return of.life().is_inconsistent() ? "Inconsistent" : names[static_cast<std::size_t>(state)];
}

// A server that stops closes its clients' port long before it leaves the group.
os::http_answer health_of(const node& of) {
  if (is_shutting_down(of.host)) return {false, "Stopping\n"};
  const auto group = of.out.to();
  const local_state shown = state_of(of, group.get(), group ? group->metrics() : metrics());
  return {shown == local_state::synced, std::string(words_of(of, shown)) + "\n"};
}

}  // namespace hauberk::wsrep
