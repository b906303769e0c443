#include "wsrep/certify/write_set.hpp"

#include <gtest/gtest.h>
#include <sys/resource.h>

#include <csignal>
#include <cstdlib>
#include <string>

namespace hauberk::wsrep {
namespace {

/// The payload of its second attempt. An empty folder keeps it in memory.
std::string payload_by_way_of(const std::string& folder) {
  write_set made;
  for (char letter = 'a'; letter <= 'z'; ++letter) {
    const std::string piece(1U << 20U, letter);
    made.add(piece.data(), piece.size());
    if (letter == 'c' && !folder.empty()) made.move_to_file(folder);
  }
  wire::Message rest, last;
  rest.set_transaction(7);
  made.seal(rest);
  last.set_seen(1'000'000);
  static_cast<void>(made.payload(last));
  last.set_seen(1);
  const auto payload = made.payload(last);
  const abi::buffer data = made.data();
  return std::string(reinterpret_cast<const char*>(payload.data()), payload.size()) +
         std::string(static_cast<const char*>(data.bytes), data.size);
}

TEST(WriteSet, IsTheSameInAFile) {
  EXPECT_TRUE(payload_by_way_of(testing::TempDir()) == payload_by_way_of(""));
  EXPECT_TRUE(payload_by_way_of(testing::TempDir() + "/missing") == payload_by_way_of(""));
}

bool is_the_same_wherever_the_file_ends() {
  const std::string expected = payload_by_way_of("");
  if (std::signal(SIGXFSZ, SIG_IGN) == SIG_ERR) return false;
  for (const rlim_t bytes : {20U << 20U, 12U << 20U, 1U << 20U, 0U}) {
    const rlimit limit{bytes, bytes};
    if (::setrlimit(RLIMIT_FSIZE, &limit) != 0 || payload_by_way_of(testing::TempDir()) != expected)
      return false;
  }
  return true;
}

TEST(WriteSetDeathTest, StaysInMemoryWhenItsFileIsFull) {
  EXPECT_EXIT(std::_Exit(is_the_same_wherever_the_file_ends() ? 0 : 1), testing::ExitedWithCode(0), "");
}

}  // namespace
}  // namespace hauberk::wsrep
