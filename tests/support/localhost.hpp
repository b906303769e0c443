// A root that debootstrap has made has no /etc/hosts, and so no name at all.
#pragma once

#include <netdb.h>
#include <sys/socket.h>

namespace hauberk::test {

/// Whether "localhost" has an address of that family here.
inline bool knows_localhost(int family = AF_INET) {
  addrinfo wanted{};
  addrinfo* found = nullptr;
  wanted.ai_family = family;
  wanted.ai_socktype = SOCK_STREAM;
  if (::getaddrinfo("localhost", "1", &wanted, &found) != 0) return false;
  ::freeaddrinfo(found);
  return true;
}

}  // namespace hauberk::test
