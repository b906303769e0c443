// Members of a group in a program that runs on Boost.Asio: no thread receives, an execution context does.
#pragma once

#undef boost  // the library's own goes by another name: this is the program's, of whatever version

#include <boost/asio/io_context.hpp>
#include <boost/asio/use_future.hpp>

#include <filesystem>
#include <future>
#include <set>

#include "hauberk/asio.hpp"
#include "loopback/group_cluster.hpp"

namespace hauberk::test {

namespace asio = boost::asio;

class AsioTest : public GroupTest {
 protected:
  /// Joins, and the first one founds the group.
  async_group enter(const asio::any_io_executor& on, const std::string& name, host hooks = {},
                    const std::string& more = {}) {
    hooks.log = words_.hooks(name).log;
    const auto parsed = config::parse(options(name, more + (peers_.empty() ? "; pc.bootstrap=yes" : "")));
    if (!parsed) ADD_FAILURE() << parsed.error().text;
    auto made = group::join(*parsed, std::nullopt, std::move(hooks));
    if (!made) {
      ADD_FAILURE() << name << " did not join: " << made.error().text << "\n" << words_.said();
      std::abort();
    }
    peers_ += (peers_.empty() ? "" : ",") + (host_ + ":" + std::to_string(made->port()));
    return {on, std::move(*made)};
  }

  std::string host_ = "127.0.0.1";
};

/// What `from` has in time; nothing else.
template <typename Value>
std::optional<Value> in_time(std::future<Value> from) {
  if (from.wait_for(patience) == std::future_status::ready) return from.get();
  ADD_FAILURE() << "nothing came in time";
  return std::nullopt;
}

/// An io_context that a thread of the program runs.
class running_context {
 public:
  running_context() : thread_([this] { context_.run(); }) {}
  ~running_context() { stop(); }
  void stop() {
    work_.reset();
    context_.stop();
    if (thread_.joinable()) thread_.join();
  }
  asio::any_io_executor on() { return context_.get_executor(); }

 private:
  asio::io_context context_;
  asio::executor_work_guard<asio::io_context::executor_type> work_{context_.get_executor()};
  std::thread thread_;
};

/// The threads of this process.
inline std::set<std::string> threads() {
  // ThreadSanitizer starts a thread of its own beside the first one, so there has to be a first one.
  static const pid_t first = std::async(std::launch::async, ::gettid).get();
  std::set<std::string> all;
  for (const auto& one : std::filesystem::directory_iterator("/proc/self/task"))
    all.insert(one.path().filename());
  all.erase(std::to_string(first));  // the kernel may not have forgotten it yet
  return all;
}

}  // namespace hauberk::test
