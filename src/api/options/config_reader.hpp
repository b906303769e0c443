// For those who gather options from more than one text: `config::parse` behind the grammar.
#pragma once

#include <string>
#include <vector>

#include "base/options.hpp"
#include "hauberk/config.hpp"

namespace hauberk::options {

/// Gives the assignments their meaning and checks them; the last of two counts. Errors: bad_option, with file
/// and line where there are any; `file` is named where it is all of them together that cannot be.
[[nodiscard]] result<config> read(const std::vector<base::options::assignment>& all,
                                  const std::string& file = {});

/// MariaDB can have each of the provider's options as a variable: wsrep_provider_gcache_size is gcache.size.
[[nodiscard]] std::string key_of(const std::string& variable);

}  // namespace hauberk::options
