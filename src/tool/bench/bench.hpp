// `hauberk bench`: measures ciphers and compression on one link of this machine, and says which to choose.
#pragma once

#include <cstddef>
#include <string>

namespace hauberk::tool {

struct bench_request {
  std::string sample_file;
  std::size_t message_bytes = 1024;
  double line_mbit = 0;  ///< 0: the network is never the limit
  double seconds = 20;
  bool json = false;
};

/// Returns the exit code.
int run_bench(const bench_request& what);

}  // namespace hauberk::tool
