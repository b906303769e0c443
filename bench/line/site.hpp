// A site: a network namespace with one address, whose only way out is a TUN device. Creating it needs root.
#pragma once

#include <netinet/in.h>

#include <string>
#include <utility>

namespace hauberk::bench {

/// Returns the result of a system call, or throws std::system_error if it is negative.
int checked(int result, const char* action);

class descriptor {
 public:
  descriptor(int result, const char* action) : number_(checked(result, action)) {}
  descriptor(descriptor&& other) noexcept : number_(std::exchange(other.number_, -1)) {}
  ~descriptor();
  [[nodiscard]] int get() const { return number_; }

 private:
  int number_;
};

/// Returns the thread to its present network namespace at the end of the scope.
class namespace_guard {
 public:
  namespace_guard();
  namespace_guard(namespace_guard&&) = default;
  ~namespace_guard();

 private:
  descriptor former_;
};

class site {
 public:
  explicit site(unsigned number);

  /// The sockets and processes that this thread creates belong to the site while the guard lives.
  [[nodiscard]] namespace_guard enter() const;
  /// The last byte of the address is the site's number plus one.
  [[nodiscard]] std::string host() const { return "198.18.0." + std::to_string(number_ + 1); }
  [[nodiscard]] sockaddr_in address() const;
  /// The file that another process gives to setns(2).
  [[nodiscard]] std::string namespace_path() const;
  /// Does not block. Each packet begins with a virtio_net_hdr, and may hold up to 64 KiB of TCP segments.
  [[nodiscard]] int device() const { return device_.get(); }

 private:
  [[nodiscard]] descriptor create_device() const;

  unsigned number_;
  descriptor namespace_, device_;
};

}  // namespace hauberk::bench
