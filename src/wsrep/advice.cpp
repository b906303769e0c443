#include "wsrep/advice.hpp"

#include <algorithm>
#include <string>
#include <string_view>

#include "wsrep/live_options.hpp"

namespace hauberk::wsrep {

log_level level_of_risk(std::string_view own_address) {
  const bool is_trial = own_address.starts_with("127.") || own_address.starts_with("[::1]") ||
                        own_address.substr(0, own_address.find(':')) == "localhost";
  return is_trial ? log_level::info : log_level::warning;
}

void advise_on_security(const server& to, const group& in) {
  const auto now = [&](std::string_view key) {
    const auto value = in.get_option(key);
    return value ? *value : std::string();
  };
  const auto is_given = [given = split_options(to.options)](std::string_view key) {
    return std::ranges::any_of(given, [&](const auto& one) { return one.first == key; });
  };
  if (now("socket.ssl") == "no") {
    to.log(is_given("socket.ssl") ? log_level::info : level_of_risk(now("node.address")),
           "the links of this group are not encrypted, and anybody who reaches its port can join. To change "
           "that while it runs: SET GLOBAL wsrep_provider_options='socket.ssl_cert=FILE;socket.ssl_key=FILE;"
           "socket.ssl_ca=FILE' at each server, then 'socket.ssl=yes' at one. Then add the three files to "
           "wsrep_provider_options in each configuration");
  } else if (now("socket.ssl_identity") == "ca" && !is_given("socket.ssl_identity")) {
    to.log(log_level::info,
           "any certificate that this group trusts may join under any name (socket.ssl_identity=ca). Better: "
           "give each server a certificate for its wsrep_node_name, then SET GLOBAL "
           "wsrep_provider_options='socket.ssl_identity=name' at one, and add that to each configuration");
  }
}

}  // namespace hauberk::wsrep
