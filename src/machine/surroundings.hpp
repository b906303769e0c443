// What a service takes from the program's `host`: its log and its threads. It also knows which threads are in
// a function that the service has called.
#pragma once

#include <functional>
#include <string>
#include <thread>

#include "hauberk/error.hpp"
#include "hauberk/host.hpp"
#include "hauberk/log.hpp"

namespace hauberk::machine {

/// The text of the exception that is being handled.
std::string exception_text();

/// Runs `call`, which returns a `result`. What it throws becomes an error.
template <typename Call>
auto catching(Call call) -> decltype(call()) {
  try {
    return call();
  } catch (...) {
    return error(errc::internal, exception_text());
  }
}

class surroundings {
 public:
  explicit surroundings(host from) : hooks_(std::move(from)) {}

  [[nodiscard]] const host& hooks() const { return hooks_; }
  void log(log_level level, const std::string& text) const noexcept;
  void write(const log_line& line) const;
  /// Logs what that function of the program throws.
  template <typename Hook>
  void call(const Hook& hook, const char* name) const {
    try {
      hook();
    } catch (...) {
      log(log_level::error, name + (" has thrown: " + exception_text()));
    }
  }
  /// The thread takes no signals, and counts as inside. `work` must not throw.
  [[nodiscard]] std::jthread start_thread(std::function<void()> work) const;

  /// While one lives, its thread must not wait for the service.
  class inside {
   public:
    explicit inside(const surroundings& of);
    inside(const inside&) = delete;
    inside& operator=(const inside&) = delete;
    ~inside();

   private:
    friend surroundings;
    const surroundings* const of_;
    const inside* const outer_;
  };
  [[nodiscard]] bool is_inside() const;

 private:
  const host hooks_;
};

}  // namespace hauberk::machine
