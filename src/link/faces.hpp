// Which of its two policies a link begins with, and the TLS state for that.
#pragma once

#include "link/greeting.hpp"
#include "link/link.hpp"

namespace hauberk::link {

inline tls::choice choice_of(const face& by) { return {by.security, policy_tag(by.mine)}; }

inline const face& first_face(const settings& how, tls::role as) {
  return as == tls::role::client && how.dials_prepared && how.prepared ? *how.prepared : how;
}

/// The accepting side always waits for the first bytes, so a silent connection costs no TLS state.
inline tls::pipe make_pipe(const settings& how, tls::role as) {
  if (as == tls::role::server && how.prepared) return tls::pipe({choice_of(how), choice_of(*how.prepared)});
  const face& by = first_face(how, as);
  if (!by.security) return {};
  return as == tls::role::server ? tls::pipe({choice_of(by)})
                                 : tls::pipe(*by.security, as, policy_tag(by.mine));
}

}  // namespace hauberk::link
