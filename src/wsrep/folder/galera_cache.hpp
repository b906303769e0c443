// Galera's cache of transactions, for a server that comes over from there. Galera counts changes of
// membership as positions, too, so servers that were stopped one after the other have different ones and yet
// the same data: the cache tells.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "hauberk/types.hpp"

namespace hauberk::wsrep {

class galera_cache {
 public:
  /// `options`: those of wsrep_provider_options, which may have put it elsewhere.
  galera_cache(const std::string& folder, const std::vector<std::pair<std::string, std::string>>& options);

  [[nodiscard]] bool exists() const;
  /// Galera has ended in order, and had no entry.
  [[nodiscard]] bool was_closed_empty() const;
  /// Removes the file, if it is Galera's.
  void discard() const;
  /// The last transaction up to `at`, if only changes of membership follow it; else, or if the cache does not
  /// tell, `at` itself.
  [[nodiscard]] position_t last_transaction(const recovered_position& at) const;

 private:
  std::string path_;
};

}  // namespace hauberk::wsrep
