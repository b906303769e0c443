#include "wsrep/os/process.hpp"

#include <dlfcn.h>
#include <fcntl.h>
#include <poll.h>
#include <pthread.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <random>
#include <string>
#include <string_view>
#include <system_error>
#include <thread>
#include <tuple>

namespace hauberk::wsrep::os {
namespace {

std::vector<std::string> own_arguments() {
  std::vector<std::string> all;
  std::ifstream file("/proc/self/cmdline");
  for (std::string one; std::getline(file, one, '\0');) all.push_back(one);
  return all;
}

/// Without what belongs to this process alone: its sockets from systemd, and its line to it.
std::vector<char*> environment_of_child() {
  std::vector<char*> all;
  for (char** one = environ; *one != nullptr; ++one) {
    const std::string_view entry = *one;
    if (!entry.starts_with("NOTIFY_SOCKET=") && !entry.starts_with("LISTEN_")) all.push_back(*one);
  }
  all.push_back(nullptr);
  return all;
}

/// -1 if it cannot be started. The child dies with this thread: it would keep the tables locked.
pid_t start_own_program(std::vector<std::string> arguments, int output) {
  std::vector<char*> words;
  words.reserve(arguments.size() + 1);
  for (std::string& one : arguments) words.push_back(one.data());
  words.push_back(nullptr);
  const std::vector<char*> environment = environment_of_child();
  const std::string refusal = std::string("[ERROR] the server may not run its own program") + apparmor_advice;
  // The server has changed to its data folder, and its arguments may have relative paths.
  const char* const started_in = std::getenv("PWD");
  const pid_t parent = ::getpid(), child = ::fork();
  if (child != 0) return child;
  ::prctl(PR_SET_PDEATHSIG, SIGKILL);
  const bool is_ready =
      ::getppid() == parent && ::dup2(output, STDOUT_FILENO) >= 0 && ::dup2(output, STDERR_FILENO) >= 0;
  [[maybe_unused]] const bool is_back = started_in != nullptr && ::chdir(started_in) == 0;
  if (is_ready) ::execve("/proc/self/exe", words.data(), environment.data());
  if (is_ready) std::ignore = ::write(STDOUT_FILENO, refusal.data(), refusal.size());
  std::_Exit(EXIT_FAILURE);
}

}  // namespace

void end_for_restart() {
  ::prctl(PR_SET_DUMPABLE, 0);
  static_cast<void>(std::signal(SIGABRT, SIG_DFL));  // the server would report a bug
  std::abort();
}

void end_with(int exit_code) { std::_Exit(exit_code); }

bool has_stop_signal() {
  sigset_t pending;
  return ::sigpending(&pending) == 0 &&
         (::sigismember(&pending, SIGTERM) == 1 || ::sigismember(&pending, SIGQUIT) == 1);
}

bool has_child_process() {
  siginfo_t ended{};
  return ::waitid(P_ALL, 0, &ended, WEXITED | WNOHANG | WNOWAIT) == 0 && ended.si_pid == 0;
}

// The files in /proc/self describe the main thread.
bool main_thread_waits_for(const void* condition) {
  std::string line;
  if (std::ifstream file("/proc/self/syscall");
      std::getline(file, line)) {  // "running", or NUMBER 0xADDRESS…
    const std::size_t blank = line.find(' ');
    if (blank == std::string::npos) return false;
    const std::uint64_t address = std::strtoull(line.c_str() + blank, nullptr, 16);
    return address - reinterpret_cast<std::uintptr_t>(condition) < sizeof(pthread_cond_t);
  }
  std::ifstream file("/proc/self/stat");
  return !std::getline(file, line) || line.find(") S ") != std::string::npos;
}

bool try_lock(void* mutex) { return ::pthread_mutex_trylock(static_cast<pthread_mutex_t*>(mutex)) == 0; }

// glibc's lock word is 1 while it is held, and 2 once another thread sleeps on it.
bool has_waiter(void* mutex) {
  return std::atomic_ref(static_cast<pthread_mutex_t*>(mutex)->__data.__lock).load() >
         1;  // NOLINT(*-union-*)
}

void unlock(void* mutex) { ::pthread_mutex_unlock(static_cast<pthread_mutex_t*>(mutex)); }

std::optional<std::string> run_own_program(const std::vector<std::string>& more_arguments,
                                           std::string_view last_words, std::chrono::seconds patience) {
  constexpr std::size_t output_bytes_max = 1U << 20U;
  constexpr int looks_for_signal_ms = 100;
  std::vector<std::string> arguments = own_arguments();
  if (arguments.empty()) return std::string("[ERROR] /proc/self/cmdline cannot be read") + apparmor_advice;
  arguments.insert(arguments.end(), more_arguments.begin(), more_arguments.end());
  std::array<int, 2> ends{};
  if (::pipe2(ends.data(), O_CLOEXEC) != 0) return "[ERROR] " + std::generic_category().message(errno);
  const pid_t child = start_own_program(std::move(arguments), ends[1]);
  std::string output = child < 0 ? "[ERROR] " + std::generic_category().message(errno) : "";
  ::close(ends[1]);
  bool is_stopped = false, is_stuck = false;
  auto gives_up_at = std::chrono::steady_clock::time_point::max();
  for (std::array<char, 4096> piece{};
       !(is_stopped = has_stop_signal()) && !(is_stuck = std::chrono::steady_clock::now() > gives_up_at);) {
    pollfd readable{ends[0], POLLIN, 0};
    if (::poll(&readable, 1, looks_for_signal_ms) <= 0) continue;
    const ssize_t count = ::read(ends[0], piece.data(), piece.size());
    if (count <= 0) break;
    output.append(piece.data(), static_cast<std::size_t>(count));
    if (output.find(last_words) != std::string::npos)
      gives_up_at = std::min(gives_up_at, std::chrono::steady_clock::now() + patience);
    if (output.size() > output_bytes_max) output.erase(0, output_bytes_max / 2);
  }
  ::close(ends[0]);
  // One more crash, which the next start recovers from.
  if (child > 0 && (is_stopped || is_stuck)) ::kill(child, SIGKILL);
  while (child > 0 && ::waitpid(child, nullptr, 0) < 0 && errno == EINTR) continue;
  return is_stopped ? std::nullopt : std::optional(std::move(output));
}

void* find_symbol(const char* name) { return ::dlsym(RTLD_DEFAULT, name); }

// The server does not say where it is. Its own descriptor is used: closing another one would release its lock
// on the file.
// InnoDB opens another file when it resizes its log.
std::optional<bool> sync_redo_log() {
  namespace fs = std::filesystem;
  static std::atomic<int> last_found{-1};
  const fs::path descriptors = "/proc/self/fd";
  std::error_code ignored;
  const auto is_log = [&](const fs::path& link) {
    return fs::read_symlink(link, ignored).filename() == "ib_logfile0";
  };
  if (const int file = last_found; is_log(descriptors / std::to_string(file))) return ::fdatasync(file) == 0;
  for (fs::directory_iterator one(descriptors, ignored), end; one != end; one.increment(ignored)) {
    if (!is_log(one->path())) continue;
    last_found = static_cast<int>(std::strtol(one->path().filename().c_str(), nullptr, 10));
    return ::fdatasync(last_found) == 0;
  }
  return std::nullopt;
}

unsigned cores() { return std::thread::hardware_concurrency(); }

std::uint32_t random_number() { return std::random_device()(); }

std::uint64_t milliseconds_since_1970() {
  const auto passed = std::chrono::system_clock::now().time_since_epoch();
  return static_cast<std::uint64_t>(passed / std::chrono::milliseconds(1));
}

}  // namespace hauberk::wsrep::os
