// The provider's file as a server loads it: looked up by name, one table of functions for each server.
#pragma once

#include <gtest/gtest.h>

#include <dlfcn.h>
#include <atomic>
#include <chrono>
#include <cstring>
#include <stdexcept>
#include <thread>

#include "wsrep/server/abi.hpp"

namespace hauberk::test {

namespace abi = wsrep::abi;

class library {
 public:
  static library& loaded() {
    static library one;
    return one;
  }

  /// A table for one more server.
  abi::provider table() {
    abi::provider made{};
    if (symbol<int (*)(abi::provider*)>("wsrep_loader")(&made) != 0) throw std::runtime_error("wsrep_loader");
    return made;
  }
  template <typename Kind>
  Kind symbol(const char* name) {
    void* const found = ::dlsym(file_, name);
    if (found == nullptr) throw std::runtime_error(std::string("the provider has no ") + name);
    return reinterpret_cast<Kind>(found);
  }
  /// How often the servers' own list was asked.
  std::atomic<int> asked{0};
  /// It answers no more, as when somebody has locked that table.
  std::atomic<bool> is_list_locked{false};

 private:
  library() : file_(::dlopen(PROVIDER_FILE, RTLD_NOW | RTLD_LOCAL)) {
    if (file_ == nullptr) throw std::runtime_error(::dlerror());
    list_.ours = this;
    list_.ask = [](void* ours, int, const abi::buffer*) {
      auto& self = *static_cast<library*>(ours);
      ++self.asked;
      while (self.is_list_locked) std::this_thread::sleep_for(std::chrono::milliseconds(1));
      return abi::ok;
    };
    if (symbol<int (*)(abi::allow_list*)>("wsrep_init_allowlist_service_v1")(&list_) != 0)
      throw std::runtime_error("wsrep_init_allowlist_service_v1");
  }

  void* file_;
  abi::allow_list list_{};
};

}  // namespace hauberk::test
