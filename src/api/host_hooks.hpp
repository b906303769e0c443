// What the program that links us hooks in, as the engine takes it: no exception of the program's gets
// through.
#pragma once

#include "base/log.hpp"
#include "engine/settings.hpp"
#include "hauberk/host.hpp"

namespace hauberk {

/// Takes the host's function out of `hooks`; without one, lines go to standard error.
[[nodiscard]] base::logger::sink log_of(host& hooks);
/// The host's allow list; one that throws is no welcome.
[[nodiscard]] decltype(engine::settings::admit) admission_of(host& hooks);

}  // namespace hauberk
