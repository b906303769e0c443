// Broadcasts what a source gives, with back-pressure, until all of it has ended (see `feed`).
#pragma once

#include "hauberk/group.hpp"
#include "tool/log.hpp"
#include "tool/node/feed.hpp"
#include "tool/node/source.hpp"
#include "tool/stop.hpp"

namespace hauberk::tool {

/// Runs until the source has ended and with it every broadcast, `until` is requested or the group is closed.
/// Errors: those of the source, once all before is in the stream, and of `broadcast` but for those that
/// waiting cures.
result<void> send_all(group& to, source& from, feed& through, const stop& until, const logger& log);

}  // namespace hauberk::tool
