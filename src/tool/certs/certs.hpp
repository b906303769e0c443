// `hauberk certs`: a certificate authority in a folder, and what it does for the nodes of a group.
#pragma once

#include <cstdint>
#include <string>

#include "authority/issuer.hpp"
#include "tool/certs/ca_folder.hpp"
#include "tool/commands.hpp"

namespace hauberk::tool {

/// Makes an authority in these files, and says so.
result<void> make_authority(const certs_request& how, const std::string& name, const tls::pair_files& into,
                            std::int64_t now);

// The folder is locked.
result<void> revoke_certificates(const certs_request& what, const ca_folder& folder, std::int64_t now);
result<void> rotate_authority(const certs_request& what, const ca_folder& folder, std::int64_t now);

result<void> show_certificates(const certs_request& what);

}  // namespace hauberk::tool
