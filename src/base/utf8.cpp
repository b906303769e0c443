#include "base/utf8.hpp"

#include <utf8cpp/utf8.h>

#include <iterator>

namespace hauberk::base {

std::string as_utf8(std::string_view text) {
  std::string made;
  utf8::replace_invalid(text.begin(), text.end(), std::back_inserter(made));
  return made;
}

}  // namespace hauberk::base
