#include "tool/options.hpp"

#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <iterator>
#include <utility>

#include "api/options/config_reader.hpp"
#include "api/options/server_profile.hpp"
#include "api/options/values.hpp"
#include "base/options.hpp"
#include "tool/garb_file.hpp"

namespace hauberk::tool {
namespace {

/// Options are often incomplete only because their file is that of a server without our provider, or has a
/// flaw.
error with_cause(const error& why, const std::vector<base::options::assignment>& all,
                 const std::string& file) {
  const bool is_galera = loads_galera(all);
  const bool is_my_cnf = !all_server_lines(file).empty();
  if (is_my_cnf && !is_galera)
    for (const my_cnf::flaw& flaw : flaws_of(file))
      if (!flaw.may_be_meant) return {why.code, why.text + ". Also, " + flaw.problem + ": " + flaw.change};
  const bool lacks_provider = is_my_cnf && why.text.starts_with("option group.name is missing");
  if (options::has_server_profile(all) || (!is_galera && !lacks_provider)) return why;
  return {
      why.code,
      file + (is_galera ? " loads Galera's provider, not Hauberk's" : " makes this server load no provider") +
          ": set wsrep_provider=/usr/lib/hauberk/libhauberk_wsrep.so, or add --options "
          "node.profile=mariadb to read the file as that provider would. Read as a program's options: " +
          why.text};
}

}  // namespace

result<config> read_options(const std::string& config_file, const std::vector<std::string>& options,
                            const std::string& last, purpose use) {
  std::vector<base::options::assignment> all;
  if (!config_file.empty()) {
    const auto garb = garb_text_of(config_file);
    auto file = garb ? read_garb(*garb, config_file) : read_config_file(config_file, use);
    if (!file) return file.error();
    all = std::move(*file);
    if (!garb) adapt_server_file(all, use);
  }
  if (use == purpose::arbitrate) all.insert(all.begin(), {"node.state_dir", arbitrator_folder});
  std::vector<std::string> texts = options;
  texts.push_back(last);
  for (const std::string& one : texts) {  // each by itself, so that an error has a line number of that text
    auto read = base::options::parse(one);
    if (!read) return read.error();
    std::ranges::move(*read, std::back_inserter(all));
  }
  auto read = options::read(all);
  if (!read) return with_cause(read.error(), all, config_file);
  return read;
}

result<std::string> file_of_service() {
  const std::string own = "/etc/hauberk/arbitrator.cnf", of_garbd = "/etc/default/garb";
  std::error_code unknown;
  if (std::filesystem::exists(own, unknown) || unknown) return own;
  if (garb_text_of(of_garbd)) return of_garbd;
  return error(errc::bad_option,
               "there is no " + own + ", and no settings in " + of_garbd +
                   ": hauberk setup --arbitrator makes the file, or name one with --config");
}

exit_code exit_code_of_service(const error& why, const config& options) {
  const char* const main_process = std::getenv("SYSTEMD_EXEC_PID");
  const bool is_service = main_process != nullptr && main_process == std::to_string(::getpid());
  const tls::settings& files = options.inside().security;
  const bool has_pin = files.key_file.starts_with("pkcs11:") && !files.password_file.empty();
  return is_service && has_pin && why.code == errc::bad_file ? bad_usage : exit_code_of(why.code);
}

}  // namespace hauberk::tool
