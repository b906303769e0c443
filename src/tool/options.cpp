#include "tool/options.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "api/options/config_reader.hpp"
#include "api/options/option_file.hpp"
#include "base/options.hpp"

namespace hauberk::tool {

result<config> read_options(const std::string& config_file, const std::vector<std::string>& options,
                            const std::string& last, purpose use) {
  std::vector<base::options::assignment> all;
  if (!config_file.empty()) {
    auto file = options::read_option_file(config_file);
    if (!file) return file.error();
    all = std::move(*file);
    adapt_server_file(all, use);
  }
  std::vector<std::string> texts = options;
  texts.push_back(last);
  for (const std::string& one :
       texts) {  // each by itself, so that a line number in an error is one of that text
    auto read = base::options::parse(one);
    if (!read) return read.error();
    std::ranges::move(*read, std::back_inserter(all));
  }
  return options::read(all);
}

}  // namespace hauberk::tool
