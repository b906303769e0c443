#include "line/site.hpp"

#include <arpa/inet.h>
#include <fcntl.h>
#include <linux/if_tun.h>
#include <net/if.h>
#include <sched.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <string_view>
#include <system_error>

namespace hauberk::bench {
namespace {

constexpr int device_queue_packets = 10000;

descriptor present_namespace() {
  return {::open("/proc/thread-self/ns/net", O_RDONLY | O_CLOEXEC), "opening the network namespace"};
}

descriptor create_namespace() {
  const namespace_guard guard;
  checked(::unshare(CLONE_NEWNET), "creating a network namespace, which needs root");
  return present_namespace();
}

ifreq request_for(std::string_view interface, short flags) {
  ifreq request{};
  interface.copy(request.ifr_name, IFNAMSIZ - 1);
  request.ifr_flags = flags;
  return request;
}

}  // namespace

int checked(int result, const char* action) {
  if (result < 0) throw std::system_error(errno, std::generic_category(), action);
  return result;
}

descriptor::~descriptor() {
  if (number_ >= 0) ::close(number_);
}

namespace_guard::namespace_guard() : former_(present_namespace()) {}

namespace_guard::~namespace_guard() {
  if (former_.get() >= 0) ::setns(former_.get(), CLONE_NEWNET);
}

site::site(unsigned number) : number_(number), namespace_(create_namespace()), device_(create_device()) {}

namespace_guard site::enter() const {
  namespace_guard guard;
  checked(::setns(namespace_.get(), CLONE_NEWNET), "entering a site");
  return guard;
}

sockaddr_in site::address() const {
  sockaddr_in address{};
  address.sin_family = AF_INET;
  ::inet_pton(AF_INET, host().c_str(), &address.sin_addr);
  return address;
}

std::string site::namespace_path() const {
  return "/proc/" + std::to_string(::getpid()) + "/fd/" + std::to_string(namespace_.get());
}

descriptor site::create_device() const {
  const auto guard = enter();
  descriptor device(::open("/dev/net/tun", O_RDWR | O_NONBLOCK | O_CLOEXEC), "opening /dev/net/tun");
  ifreq request = request_for("line", IFF_TUN | IFF_NO_PI | IFF_VNET_HDR);
  checked(::ioctl(device.get(), TUNSETIFF, &request), "creating a TUN device");
  checked(::ioctl(device.get(), TUNSETOFFLOAD, TUN_F_CSUM | TUN_F_TSO4), "enabling offloads");

  const descriptor control(::socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0), "opening a socket");
  request.ifr_qlen = device_queue_packets;
  checked(::ioctl(control.get(), SIOCSIFTXQLEN, &request), "setting the queue length");
  sockaddr_in value = address();
  std::memcpy(&request.ifr_addr, &value, sizeof value);
  checked(::ioctl(control.get(), SIOCSIFADDR, &request), "setting the address");
  value.sin_addr.s_addr = htonl(IN_CLASSC_NET);
  std::memcpy(&request.ifr_netmask, &value, sizeof value);
  checked(::ioctl(control.get(), SIOCSIFNETMASK, &request), "setting the netmask");
  for (const char* interface : {"lo", "line"}) {
    request = request_for(interface, IFF_UP);
    checked(::ioctl(control.get(), SIOCSIFFLAGS, &request), "bringing an interface up");
  }
  return device;
}

}  // namespace hauberk::bench
