#include "wsrep/options/advice.hpp"

#include <algorithm>
#include <boost/algorithm/string/trim.hpp>
#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

#include "base/format.hpp"
#include "wsrep/options/live_options.hpp"

namespace hauberk::wsrep {

namespace {

/// Whether a list of addresses or networks has some, and all of them are on the loopback interface.
bool is_loopback_only(std::string_view list) {
  const auto is_loopback = [](std::string_view one) {
    if (const std::size_t scheme = one.find("://"); scheme != one.npos) one.remove_prefix(scheme + 3);
    return one == "::1" || one.starts_with("[::1]") || one.substr(0, one.find(':')) == "localhost" ||
           (one.starts_with("127.") && one.find_first_not_of("0123456789.:/") == one.npos);
  };
  std::vector<std::string_view> all = base::split(list, ',');
  for (std::string_view& one : all) one = boost::trim_copy_if(one, boost::is_any_of(" "));
  std::erase(all, "");
  return !all.empty() && std::ranges::all_of(all, is_loopback);
}

}  // namespace

log_level level_of_risk(std::string_view own_address) {
  return is_loopback_only(own_address) ? log_level::info : log_level::warning;
}

std::string exposed_history_file(const server& of, const config& how) {
  namespace fs = std::filesystem;
  const fs::path tables = of.tables_folder();
  const fs::path file = tables / *how.get("gcache.dir") / *how.get("gcache.name");
  const fs::path below = file.lexically_normal().parent_path().lexically_relative(tables.lexically_normal());
  return below.empty() || below == "." || *below.begin() == ".." ? "" : file.string();
}

bool keeps_history_in_clear(const std::function<std::string(const char* key)>& value_of) {
  return !value_of("gcache.dir").empty() && value_of("gcache.encryption").empty();
}

void advise_on_security(const server& to, const group& in) {
  const auto is_given = [given = split_options(to.options)](std::string_view key) {
    return std::ranges::any_of(given, [&](const auto& one) { return one.first == key; });
  };
  if (option_of(in, "socket.ssl") == "no") {
    const bool is_closed = is_loopback_only(option_of(in, "gmcast.listen_addr")) ||
                           is_loopback_only(option_of(in, "gmcast.allowed"));
    if (is_closed && !is_given("gmcast.listen_addr"))
      to.log(log_level::info,
             "only this machine can connect to this server, since wsrep_node_address and "
             "wsrep_cluster_address have only loopback addresses. For other machines, set their addresses "
             "there");
    to.log(
        is_closed ? log_level::info : log_level::warning,
        std::string("the links of this group are not encrypted, and anybody ") +
            (is_closed ? "on this machine" : "on the network") +
            " can pose as a member. To change "
            "that while it runs: SET GLOBAL wsrep_provider_options='socket.ssl_cert=FILE;socket.ssl_key=FILE;"
            "socket.ssl_ca=FILE' at each server, then 'socket.ssl=yes' at one. Then add the three files to "
            "wsrep_provider_options in each configuration");
  } else if (option_of(in, "socket.ssl_identity") == "ca" && !is_given("socket.ssl_identity")) {
    to.log(log_level::info,
           "a server that this group admits may join under any name (socket.ssl_identity=ca). Better: "
           "give each server a certificate for its wsrep_node_name, then SET GLOBAL "
           "wsrep_provider_options='socket.ssl_identity=name' at one, and add that to each configuration");
  }
}

}  // namespace hauberk::wsrep
