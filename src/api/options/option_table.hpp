// The table of options, whose rows are in option_rows_*.cpp. Parsing, `hauberk options`, the variables of a
// MariaDB server and docs/reference/options.md follow from it. Rules that concern several options are in
// config.cpp. src/extending.md says how to add an option.
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "api/markup.hpp"
#include "api/options/values.hpp"

namespace hauberk::options {

/// Values on their way: with what was written, where its meaning depends on other options.
struct draft : config::values {
  std::string base_host, node_address;
  std::uint16_t base_port = 4567;
  std::optional<bool> wants_tls;
  std::optional<bool> wants_encryption;  ///< gcache.encryption
  bool wants_encrypted_spool = false;    ///< allocator.disk_pages_encryption
  bool listens_on_ssl = false;           ///< gmcast.listen_addr says ssl://
  std::optional<std::uint64_t> send_window;
};

/// What became of a value.
struct verdict {
  enum class kind { good, not_allowed, refused, no_effect, doubtful, withheld };
  kind what = kind::good;
  /// refused, withheld: the whole reason; no_effect: why, or empty; doubtful: what cannot be meant
  std::string words = {};
};

using setter = std::function<verdict(draft&, const std::string&)>;

/// What becomes of a change while the node runs.
enum class change_kind {
  refused,
  group,      ///< proposed to the group, and in force at all members at once
  weight,     ///< the same, by a view of its own
  file,       ///< of this node, read by the next reload
  reload,     ///< a deed: reads the files
  watch,      ///< of this node: does so by itself
  entry,      ///< of this node: what strangers may cost, and who is allowed
  node,       ///< of this node, at once
  isolation,  ///< the same: cuts it off
  bootstrap   ///< a deed: makes it primary
};

/// Where a change counts, and from when: for people.
[[nodiscard]] std::string_view scope_of(change_kind what);

inline constexpr std::string_view yes_or_no = "yes, no, true, false, on, off, 1 or 0";
/// In the order of `wire::algorithm`.
inline constexpr std::array<std::string_view, 3> algorithm_names{"none", "lz4", "zstd"};

/// What most options of that type allow.
constexpr std::string_view usual_values(option_type type) {
  if (type == option_type::duration) return "a duration of 1ms to 1h, such as PT0.5S or 500ms";
  return type == option_type::boolean ? yes_or_no : "";
}

struct row {
  std::string_view key;
  option_type type = option_type::text;  ///< also if only some values are words, such as `auto`
  std::string_view fallback = {};        ///< the default; empty = none, or worked out from the other options
  std::string_view allowed = usual_values(type);  ///< completes "allowed: ..."
  change_kind change = change_kind::refused;
  setter apply;
  std::string_view manual;  ///< complete sentences for docs/reference/options.md, in Markdown
  std::string meaning = without_markup(manual);  ///< the same for `hauberk options`; no row sets it
};

struct section {
  std::string_view heading;  ///< in docs/reference/options.md
  std::vector<row> rows;
};

[[nodiscard]] std::vector<section> sections();
/// The rows of all sections.
[[nodiscard]] const std::vector<row>& rows();
/// The row of `key` or of the key that it is another name for; nullptr when we know neither.
[[nodiscard]] const row* find(std::string_view key);
using texts = std::map<std::string, std::string, std::less<>>;
/// Text that `config::parse` reads to the same options: `key = value; `, in the order of the table.
[[nodiscard]] std::string written(const texts& from);
/// The key of ours that looks most like `key`.
[[nodiscard]] std::string_view nearest(std::string_view key);
/// The key of ours, or another name for one, that is one slip away from `key`; empty when there is none.
[[nodiscard]] std::string_view misspelt(std::string_view key);

}  // namespace hauberk::options
