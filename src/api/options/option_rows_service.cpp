// The table of options: those that only a service reads. Without a default they stay out of the lists of
// other programs.
#include <strings.h>

#include <utility>

#include "api/options/option_setters.hpp"
#include "base/options.hpp"

namespace hauberk::options {
namespace {

verdict check_on_difference(draft& /*to*/, const std::string& text) {
  for (const char* known : {"", "report", "stop", "ignore"})
    if (::strcasecmp(text.c_str(), known) == 0) return good();
  return not_allowed();
}

verdict check_yes_or_no(draft& /*to*/, const std::string& text) {
  return text.empty() || base::options::parse_boolean(text) ? good() : not_allowed();
}

}  // namespace

section service_options() {
  std::vector<row> all = {
      {.key = "service.on_difference",
       .allowed = "report, stop or ignore",
       .apply = check_on_difference,
       .manual = "What this member does when [members differ](../services.md#members-that-differ). The "
                 "default is `stop`: it refuses calls while it differs from most others. With `report` it "
                 "only reports that, and with `ignore` it does not compare."},
      {.key = "service.encrypt_snapshots",
       .allowed = yes_or_no,
       .apply = check_yes_or_no,
       .manual = "Whether [snapshots and backups](../services.md#backups) are encrypted with the key in "
                 "`gcache.encryption_key_file`. The default is `yes` if the history file is encrypted."},
  };
  return {"Services", std::move(all)};
}

}  // namespace hauberk::options
