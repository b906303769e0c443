// A group that a program in C has joined, and how it ends.
#pragma once

#include <atomic>
#include <chrono>
#include <future>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <utility>

#include "capi/crash_exit.hpp"
#include "capi/hooks.hpp"
#include "capi/told_event.hpp"
#include "hauberk/group.hpp"

namespace hauberk::capi {

/// Each call at work on it shares it; the last one to end destroys it.
class stay {
 public:
  stay(group seat, std::shared_ptr<hooks> host) : host_(std::move(host)), seat_(std::move(seat)) {}

  group* operator->() { return &seat_; }
  void set_number(std::uintptr_t number) { exit_.set_number(number); }
  [[nodiscard]] const std::shared_ptr<hooks>& host() { return host_; }

  /// Held by the one thread that receives; guards `told`.
  std::mutex receiving;
  told_event told;

  /// As C reads it, for as long as this lives.
  const char* name_of(const uuid& history) {
    const std::lock_guard hold(naming_);
    auto at = histories_.find(history);
    if (at == histories_.end()) at = histories_.emplace(history, to_string(history)).first;
    return at->second.c_str();
  }

  [[nodiscard]] bool is_closing() const { return is_closing_; }
  /// Ends `one`, which no new call finds: calls that wait in it return. Ready when it is destroyed.
  static std::future<void> close(std::shared_ptr<stay> one) {
    auto gone = one->end_.told.get_future();
    one->is_closing_ = true;
    // Leaving without patience wakes all who wait for this group; with nobody there, its end is enough.
    if (one.use_count() > 1) (void)one->seat_.leave(std::chrono::milliseconds(0));
    one.reset();
    return gone;
  }

 private:
  struct end {
    std::promise<void> told{};
    ~end() { told.set_value(); }
  };
  end end_;  // first: it is destroyed last
  std::shared_ptr<hooks> host_;
  group seat_;
  crash_exit exit_{seat_};  // after it: nobody is on his way to a seat that ends
  std::atomic<bool> is_closing_{false};
  std::mutex naming_;
  std::map<uuid, std::string> histories_;
};

}  // namespace hauberk::capi
