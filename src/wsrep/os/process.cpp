#include "wsrep/os/process.hpp"

#include <dlfcn.h>
#include <pthread.h>
#include <sys/prctl.h>
#include <sys/wait.h>

#include <chrono>
#include <csignal>
#include <cstdlib>
#include <fstream>
#include <random>
#include <string>
#include <thread>

namespace hauberk::wsrep::os {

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

void* find_symbol(const char* name) { return ::dlsym(RTLD_DEFAULT, name); }

unsigned cores() { return std::thread::hardware_concurrency(); }

std::uint32_t random_number() { return std::random_device()(); }

std::uint64_t milliseconds_since_1970() {
  const auto passed = std::chrono::system_clock::now().time_since_epoch();
  return static_cast<std::uint64_t>(passed / std::chrono::milliseconds(1));
}

}  // namespace hauberk::wsrep::os
