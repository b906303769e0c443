#include "net/standard_files.hpp"

#include <fcntl.h>
#include <unistd.h>

namespace hauberk::net {

void keep_standard_files() noexcept {
  for (int number = STDIN_FILENO; number <= STDERR_FILENO; ++number) {
    if (::fcntl(number, F_GETFD) >= 0) continue;
    int got = ::open("/dev/null", O_RDWR);
    if (got < 0) got = ::open("/", O_RDONLY | O_DIRECTORY);  // no devices here: what is written fails
    if (got > STDERR_FILENO) ::close(got);                   // another thread was faster
  }
}

}  // namespace hauberk::net
