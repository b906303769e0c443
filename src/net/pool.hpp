// The threads that run the context. While there is little to do one of them does everything: then a message
// wakes nobody but whom it is for. The others help while there is long work: Asio wakes an idle thread for
// each event, which costs more than most events do.
#pragma once

#include <atomic>
#include <boost/asio/io_context.hpp>
#include <condition_variable>
#include <mutex>
#include <vector>

#include "base/time.hpp"
#include "net/threads.hpp"

namespace hauberk::net {

class pool {
 public:
  void start(const thread_source& from, boost::asio::io_context& context, unsigned count);
  [[nodiscard]] bool is_started() const { return !threads_.empty(); }
  /// How many threads wait to be called for long work.
  [[nodiscard]] unsigned resting() const { return resting_.load(); }
  /// Once the context was stopped.
  void join();

  /// What may take longer than others should wait: handshakes, many bytes, calls of the host. While one
  /// lives, and for a moment after it, there is another thread.
  class long_work {
   public:
    explicit long_work(pool& of);
    ~long_work();
    long_work(const long_work&) = delete;
    long_work& operator=(const long_work&) = delete;

   private:
    pool& of_;
  };

 private:
  void run();
  [[nodiscard]] bool needs_help() const;

  boost::asio::io_context* context_ = nullptr;
  std::vector<thread> threads_;
  std::atomic<bool> has_first_{false};
  std::atomic<unsigned> long_works_{0}, resting_{0};
  std::atomic<base::time_point> helped_until_{base::time_point()};
  std::mutex mutex_;
  std::condition_variable called_;
  bool is_over_ = false;
};

}  // namespace hauberk::net
