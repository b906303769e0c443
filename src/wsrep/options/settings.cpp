#include "wsrep/options/settings.hpp"

namespace hauberk::wsrep {

std::string option_line(std::string_view key, std::string_view value) {
  if (value.empty()) return {};
  std::string made = std::string(key) + "=\"";
  for (const char one : value) {
    if (one == '"' || one == '\\') made += '\\';
    made += one;
  }
  return made + "\"\n";
}

std::string settings_text(const server& from, const cluster_address& to) {
  std::string made = option_line("node.state_dir", from.folder);
  made += option_line("wsrep_cluster_name", to.group);
  made += option_line("wsrep_node_name", from.card.name);
  made += option_line("wsrep_node_address", from.address);
  made += option_line("wsrep_cluster_address", to.address);
  made += option_line("wsrep_provider_options", from.options);
  made += profile_line;
  if (to.founds) made += option_line("pc.bootstrap", "yes");
  return made;
}

}  // namespace hauberk::wsrep
