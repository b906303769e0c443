// The receiving end of a channel.
#pragma once

#include <atomic>
#include <cstdint>
#include <stdexcept>
#include <thread>

#include "bench/link_channel.hpp"

namespace hauberk::bench {

/// A receiver on a thread of its own, which tells when everything that was sent has come.
class drain {
 public:
  explicit drain(channel& from)
      : from_(from), worker_([this] {
          while (const std::size_t bytes = from_.receive()) {
            received_.fetch_add(bytes);
            received_.notify_one();
          }
          received_.store(ended);
          received_.notify_one();
        }) {}
  drain(const drain&) = delete;
  drain& operator=(const drain&) = delete;
  ~drain() {
    from_.end();
    worker_.join();
  }

  void wait(std::uint64_t bytes) {
    for (auto now = received_.load(); now < bytes; now = received_.load()) received_.wait(now);
    if (received_ == ended) throw std::runtime_error("the connection has ended");
  }

 private:
  static constexpr std::uint64_t ended = ~std::uint64_t{0};

  channel& from_;
  std::atomic<std::uint64_t> received_{0};
  std::thread worker_;
};

}  // namespace hauberk::bench
