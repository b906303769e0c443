// What `group::set_options` can change while the node runs.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "api/options/option_table.hpp"
#include "engine/settings.hpp"
#include "hauberk/result.hpp"

namespace hauberk::options {

/// Changes by what becomes of them.
struct sorted_changes {
  engine::wish of_group, of_node;
  std::set<change_kind> kinds;  ///< that are among them
  std::vector<std::pair<std::string tls::settings::*, std::string>> files;
  std::optional<unsigned> weight;
  std::optional<bool> is_isolated;
  bool reloads = false, forces = false;
};

/// The row of that key. Errors: bad_option, with the nearest key that there is.
[[nodiscard]] result<const row*> known(std::string_view key);

/// Errors: bad_option, in the words of `config::parse`. Values for the group and the node are not checked
/// yet.
[[nodiscard]] result<sorted_changes> sort_changes(const engine::wish& wanted);

/// What `set_common` can set, and this node's files, as options say it.
[[nodiscard]] std::vector<std::pair<std::string_view, std::string>> common_texts(
    const engine::common_settings& of);

/// Sets an option of the whole group: `engine::settings::set_common`. Errors: bad_option.
[[nodiscard]] result<void> set_common(engine::common_settings& to, const std::string& key,
                                      const std::string& value);

}  // namespace hauberk::options
