#include "wsrep/options/allow_list.hpp"

#include <chrono>
#include <condition_variable>
#include <map>
#include <mutex>
#include <thread>
#include <utility>

namespace hauberk::wsrep {
namespace {

using namespace std::chrono_literals;

/// The group waits for an answer, and everything in it: a server that opens a table takes a moment, one that
/// holds a lock on it may take for ever.
constexpr auto patience = 200ms;
constexpr std::size_t hosts_max = 10'000;

/// Without the port, and without the brackets of IPv6.
std::string host_of(const std::string& address) {
  std::string made = address.substr(0, address.rfind(':'));
  if (made.size() > 2 && made.front() == '[' && made.back() == ']') made = made.substr(1, made.size() - 2);
  return made;
}

/// Asks the server on a thread of its own, one question at a time, and remembers the answers.
class inquirer {
 public:
  void use(abi::allow_list* from) {
    std::thread last;
    {
      const std::lock_guard hold(mutex_);
      list_ = from;
      answers_.clear();
      last = std::move(thread_);
      changed_.notify_all();
    }
    if (last.joinable()) last.join();
  }

  /// Nothing: the server has not said yet, and never before.
  std::optional<bool> is_allowed(const std::string& host) {
    std::unique_lock hold(mutex_);
    if (list_ == nullptr) return true;
    if (!thread_.joinable()) thread_ = std::thread([this, list = list_] { run(list); });
    const auto is_idle = [&] { return !is_busy_ && question_.empty(); };
    // Several peers connect at once. Nobody waits behind a question that is overdue.
    if (changed_.wait_until(hold, due_, is_idle)) {
      question_ = host;
      due_ = std::chrono::steady_clock::now() + patience;
      changed_.notify_all();
      const std::uint64_t before = answered_;
      changed_.wait_for(hold, patience, [&] { return answered_ != before; });
    }
    const auto known = answers_.find(host);  // where it stands still, its last word counts
    return known == answers_.end() ? std::nullopt : std::optional(known->second);
  }

 private:
  void run(abi::allow_list* list) {
    std::unique_lock hold(mutex_);
    for (;;) {
      changed_.wait(hold, [&] { return list_ != list || !question_.empty(); });
      if (list_ != list) return;
      const std::string host = std::exchange(question_, {});
      is_busy_ = true;
      hold.unlock();
      const abi::buffer value{host.c_str(), host.size()};
      const bool is_allowed = list->ask(list->ours, 0, &value) != abi::not_allowed;
      hold.lock();
      is_busy_ = false;
      if (answers_.size() >= hosts_max) answers_.clear();
      answers_[host] = is_allowed;
      ++answered_;
      changed_.notify_all();
    }
  }

  std::mutex mutex_;
  std::condition_variable changed_;
  abi::allow_list* list_ = nullptr;
  std::thread thread_;
  std::string question_;
  bool is_busy_ = false;
  std::chrono::steady_clock::time_point due_;  // of the newest question
  std::uint64_t answered_ = 0;
  std::map<std::string, bool> answers_;
};

/// Never destroyed: when the process ends its thread may still be in the server.
inquirer& the_inquirer() {
  static inquirer& one = *new inquirer;
  return one;
}

}  // namespace

void use_allow_list(abi::allow_list* from) noexcept { the_inquirer().use(from); }

// The list says who may come. Whom this server calls was named to it, or is a member already.
std::optional<std::string> ask_allow_list(const peer& who) {
  if (who.is_called) return std::nullopt;
  const std::string host = host_of(who.address);
  const auto is_allowed = the_inquirer().is_allowed(host);
  if (!is_allowed)
    return "the server did not say whether its table wsrep_allowlist has the address " + host +
           ": it is asked again with the next link";
  if (*is_allowed) return std::nullopt;
  return "the server's table wsrep_allowlist does not have the address " + host;
}

}  // namespace hauberk::wsrep
