// What a power failure may do to the name of a new file.
#pragma once

#include <string>

namespace hauberk::tls {

/// A file that was made, renamed or removed is so for good only once its folder is synced, too. False where
/// the file system does not do it.
bool sync_folder_of(const std::string& path);

}  // namespace hauberk::tls
