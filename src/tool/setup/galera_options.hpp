// A member's options as Galera has to be given them.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "base/options.hpp"
#include "hauberk/config.hpp"

namespace hauberk::tool {

struct galera_options {
  std::vector<std::pair<std::string, std::string>> kept;
  /// Keys that Galera refuses or reads differently, each with a sentence.
  std::vector<std::pair<std::string, std::string>> lost;

  /// For `wsrep_provider_options`, before any quoting.
  [[nodiscard]] std::string line() const;
};

/// `given`: the assignments as they are written, from which `read` was made. The server's own variables, such
/// as its name and the peers, are left out. `is_ipv6`: the others reach it so. Errors: bad_option, where
/// Galera could not have TLS.
[[nodiscard]] result<galera_options> options_for_galera(const std::vector<base::options::assignment>& given,
                                                        const config& read, bool is_ipv6);

}  // namespace hauberk::tool
