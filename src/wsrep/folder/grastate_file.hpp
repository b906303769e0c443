// grastate.dat, the file that Galera, scripts and operators read and write.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "hauberk/types.hpp"

namespace hauberk::wsrep {

struct grastate {
  /// Nil: the tables are of no use. Nothing: the line is missing, as after a full disk.
  std::optional<uuid> history{};
  std::optional<position_t> seqno{};  ///< nothing: -1, as while the server runs
  bool is_safe_to_bootstrap = false;
  /// The file has this provider's comment line, which Galera drops when it writes.
  bool is_own = true;
  /// A second comment says that the provider has written `safe_to_bootstrap: 1`, at the last server's stop.
  bool has_stopped_last = false;

  bool operator==(const grastate&) const = default;
};

class grastate_file {
 public:
  explicit grastate_file(const std::string& folder) : path_(folder + "/grastate.dat") {}

  /// Nothing if the file is missing.
  [[nodiscard]] std::optional<grastate> load() const;
  /// An operator has added `safe_to_bootstrap: 1` above the line that says 0. As with Galera, the last
  /// line counts.
  [[nodiscard]] bool has_overruled_consent() const;
  /// Returns once it is on the disk. False if the disk refuses: errno says why.
  [[nodiscard]] bool save(const grastate& state) const;
  [[nodiscard]] const std::string& path() const noexcept { return path_; }

  /// The values of all lines `key: value`, without blanks around them. A comment counts as a key, too.
  [[nodiscard]] std::multimap<std::string, std::string> lines() const;

 private:
  std::string path_;
};

/// Nothing unless the text is a number without a sign.
[[nodiscard]] std::optional<position_t> parse_seqno(std::string_view text);

}  // namespace hauberk::wsrep
