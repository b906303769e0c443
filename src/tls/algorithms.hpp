// What may be spoken: protocol versions, ciphers, key exchange groups and signatures, checked name by name.
// OpenSSL cannot be left to it: it drops an unknown TLS 1.2 name beside a valid one without a word, and its
// answer differs from release to release, while the group's policy must mean the same everywhere.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "hauberk/result.hpp"
#include "tls/settings.hpp"

namespace hauberk::tls {

struct algorithms {
  int version_min = 13;              ///< 12 or 13
  int version_max = 13;              ///< 12 or 13
  std::vector<std::string> suites;   ///< TLS 1.3 suites, in the order written
  std::vector<std::string> ciphers;  ///< TLS 1.2 names, in the order written
  std::vector<std::string> groups;   ///< as OpenSSL 3 names them; what this OpenSSL lacks is still in
  bool groups_written = false;       ///< by the person, not our default
  std::vector<std::string>
      signatures;  ///< by which a peer may prove that it has its key, as RFC 8446 names them
  bool signatures_are_default = true;  ///< of this profile, written or not
  std::vector<std::string> written;    ///< suites and names together, normalised: for the policy
  std::vector<std::string> remarks;    ///< what a person should know of how the options were understood

  [[nodiscard]] std::string versions_text() const;  ///< "1.2-1.3"
};

/// Reads `socket.ssl_cipher`, `ssl_min_version`, `ssl_max_version`, `ssl_groups` and `ssl_sigalgs`. Errors:
/// bad_option, with advice that fits the node's `key` ("EC P-256", "RSA 2048"; empty = not known).
[[nodiscard]] result<algorithms> read_algorithms(const settings& from, std::string_view key = {});

/// The list has only names for TLS 1.2 and before, and none of them is allowed.
[[nodiscard]] bool has_only_refused_old_names(std::string_view ciphers);

/// OpenSSL's name of a group as the options have it: "P-256" for "secp256r1".
[[nodiscard]] std::string group_name(std::string_view openssl);

}  // namespace hauberk::tls
