// The order in which the parts of a provider are destroyed.
#include <gtest/gtest.h>

#include <functional>
#include <memory>
#include <string>

#include "support/certificates.hpp"
#include "wsrep/provider.hpp"

namespace hauberk::wsrep {
namespace {

// Open DDL uses the node in its destructor only at a real MariaDB, so no played server would show a wrong
// order. Members lie in the order in which they are made.
TEST(ProviderParts, TheNodeOutlivesOpenDdlAndCopies) {
  const test::temp_dir folder;
  const std::string path = folder.path();
  abi::start from{};
  from.folder = path.c_str();
  from.log = [](auto /*level*/, const char* /*text*/) {};
  const auto made = std::make_unique<provider>(from);
  const std::less<const void*> is_before;
  EXPECT_TRUE(is_before(&made->inside(), &made->work));
  EXPECT_TRUE(is_before(&made->inside(), &made->state));
}

}  // namespace
}  // namespace hauberk::wsrep
