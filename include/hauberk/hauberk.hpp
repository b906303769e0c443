// Includes all headers of the C++ library, but for `asio.hpp`, `service.hpp`, `certification.hpp` and
// `gate.hpp`.
#pragma once

#include "hauberk/config.hpp"   // IWYU pragma: export
#include "hauberk/error.hpp"    // IWYU pragma: export
#include "hauberk/events.hpp"   // IWYU pragma: export
#include "hauberk/export.hpp"   // IWYU pragma: export
#include "hauberk/group.hpp"    // IWYU pragma: export
#include "hauberk/host.hpp"     // IWYU pragma: export
#include "hauberk/log.hpp"      // IWYU pragma: export
#include "hauberk/metrics.hpp"  // IWYU pragma: export
#include "hauberk/result.hpp"   // IWYU pragma: export
#include "hauberk/stream.hpp"   // IWYU pragma: export
#include "hauberk/types.hpp"    // IWYU pragma: export
