#include "tool/options.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "api/options/config_reader.hpp"
#include "api/options/option_file.hpp"
#include "api/options/server_profile.hpp"
#include "base/options.hpp"
#include "tool/garb_file.hpp"

namespace hauberk::tool {

result<config> read_options(const std::string& config_file, const std::vector<std::string>& options,
                            const std::string& last, purpose use) {
  std::vector<base::options::assignment> all;
  if (!config_file.empty()) {
    const auto garb = garb_text_of(config_file);
    auto file = garb ? read_garb(*garb, config_file) : options::read_option_file(config_file);
    if (!file) return file.error();
    all = std::move(*file);
    if (!garb) adapt_server_file(all, use);
  }
  if (use == purpose::arbitrate) all.insert(all.begin(), {"node.state_dir", arbitrator_folder});
  std::vector<std::string> texts = options;
  texts.push_back(last);
  for (const std::string& one :
       texts) {  // each by itself, so that a line number in an error is one of that text
    auto read = base::options::parse(one);
    if (!read) return read.error();
    std::ranges::move(*read, std::back_inserter(all));
  }
  auto read = options::read(all);
  if (read || !loads_galera(all) || options::has_server_profile(all)) return read;
  return error(
      read.error().code,
      read.error().text +
          ". This file loads Galera's provider: to read it as Hauberk's provider would, add --options "
          "node.profile=mariadb");
}

}  // namespace hauberk::tool
