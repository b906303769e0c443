// How the tool ends when one of its threads runs out of memory, or meets another exception.
#pragma once

namespace hauberk::tool {

/// From now on an exception that nobody catches ends the process with a message and the code `broken`.
void end_on_exceptions();

}  // namespace hauberk::tool
