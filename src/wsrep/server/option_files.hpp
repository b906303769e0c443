// Has the server read its option files once more, so that includes and sections count exactly as for itself.
#pragma once

#include "wsrep/server/configuration.hpp"
#include "wsrep/server/exports.hpp"

namespace hauberk::wsrep {

/// While the server loads the provider. Files that its account may not read are left out.
[[nodiscard]] configuration read_configuration(const option_exports& names);

}  // namespace hauberk::wsrep
