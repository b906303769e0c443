// The files of the folder `page`, which the build puts into the program.
#pragma once

#include <span>
#include <string_view>

namespace hauberk::tool::monitor {

struct page_file {
  std::string_view path, type, content;
};

[[nodiscard]] std::span<const page_file> page_files();

}  // namespace hauberk::tool::monitor
