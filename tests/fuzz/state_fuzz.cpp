// The text of the state file on any bytes, with a checksum that is right: what is read says the same when it
// is written again.
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <string>
#include <string_view>

#include "engine/state_file/state_text.hpp"
#include "tls/context.hpp"

namespace {

namespace engine = hauberk::engine;

void require(bool condition) {
  if (!condition) std::abort();
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const std::string text(reinterpret_cast<const char*>(data), size);
  (void)engine::parse_state(text);
  const auto found = engine::parse_state(text + "sha256=" + hauberk::tls::sha256_hex(text) + "\n");
  if (!found) return 0;
  const std::string written = engine::state_text(*found);
  const auto again = engine::parse_state(written);
  require(again.has_value() && engine::state_text(*again) == written);
  return 0;
}
