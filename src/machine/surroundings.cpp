#include "machine/surroundings.hpp"

#include <pthread.h>

#include <array>
#include <csignal>
#include <cstdio>
#include <ctime>
#include <exception>
#include <memory>
#include <new>
#include <utility>

namespace hauberk::machine {
namespace {

thread_local const surroundings::inside* innermost = nullptr;

// In the form of the group's own lines.
void print_line(log_level level, const std::string& text) {
  if (level == log_level::debug) return;
  constexpr std::array names{"error", "warning", "info"};
  std::timespec now{};
  std::timespec_get(&now, TIME_UTC);
  std::tm local{};
  std::array<char, 32> stamp{};
  std::strftime(stamp.data(), stamp.size(), "%F %T", localtime_r(&now.tv_sec, &local));
  std::fprintf(stderr, "%s.%03ld hauberk %s: %s\n", stamp.data(), now.tv_nsec / 1'000'000,
               names.at(static_cast<std::size_t>(level)), text.c_str());
}

}  // namespace

std::string exception_text() {
  try {
    throw;
  } catch (const std::bad_alloc&) {
    return "out of memory";
  } catch (const std::exception& why) {
    return why.what();
  } catch (...) {
    return "an exception that is no std::exception";
  }
}

void surroundings::log(log_level level, const std::string& text) const noexcept {
  try {
    std::string line = text;  // an exception may quote a client
    for (char& one : line)
      if (static_cast<unsigned char>(one) < ' ') one = ' ';
    write({level, line, {}});
  } catch (...) {  // NOLINT(bugprone-empty-catch): there is nobody to tell
  }
}

void surroundings::write(const log_line& line) const {
  const inside from_now_on(*this);
  if (hooks_.write)
    hooks_.write(line);
  else if (hooks_.log)
    hooks_.log(line.level, line.text);
  else
    print_line(line.level, std::string(line.text));
}

std::jthread surroundings::start_thread(std::function<void()> work) const {
  sigset_t blocked, before;
  sigfillset(&blocked);
  for (const int of_a_crash : {SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGABRT}) sigdelset(&blocked, of_a_crash);
  pthread_sigmask(SIG_BLOCK, &blocked, &before);
  const auto unblock = [](sigset_t* to) { pthread_sigmask(SIG_SETMASK, to, nullptr); };
  const std::unique_ptr<sigset_t, decltype(unblock)> at_the_end(&before, unblock);
  return std::jthread([this, work = std::move(work)] {
    const inside from_now_on(*this);
    if (hooks_.thread_begins) call(hooks_.thread_begins, "host::thread_begins");
    work();
    if (hooks_.thread_ends) call(hooks_.thread_ends, "host::thread_ends");
  });
}

surroundings::inside::inside(const surroundings& of) : of_(&of), outer_(std::exchange(innermost, this)) {}
surroundings::inside::~inside() { innermost = outer_; }

bool surroundings::is_inside() const {
  for (const inside* one = innermost; one != nullptr; one = one->outer_)
    if (one->of_ == this) return true;
  return false;
}

}  // namespace hauberk::machine
