#include "net/pool.hpp"

#include "net/transport.hpp"

namespace hauberk::net {
namespace {

// How long a helper stays after the last long work: under load there always is some.
constexpr base::duration stay = std::chrono::milliseconds(10);

}  // namespace

void pool::start(const thread_source& from, boost::asio::io_context& context, unsigned count) {
  context_ = &context;
  for (unsigned i = 0; i < count; ++i) threads_.emplace_back(from, "hauberk-io", [this] { run(); });
}

void pool::join() {
  {
    const std::lock_guard hold(mutex_);
    is_over_ = true;
    called_.notify_all();
  }
  for (thread& each : threads_) each.join();
}

// A helper counts itself as resting before it looks for work, we look for those who rest after we have
// counted the work: one of the two sees the other.
pool::long_work::long_work(pool& of) : of_(of) {
  of_.long_works_.fetch_add(1);
  if (of_.resting_.load() == 0) return;
  const std::lock_guard hold(of_.mutex_);
  of_.called_.notify_one();
}

pool::long_work::~long_work() {
  of_.helped_until_.store(transport::now() + stay);
  of_.long_works_.fetch_sub(1);
}

bool pool::needs_help() const { return long_works_.load() > 0 || transport::now() < helped_until_.load(); }

// The host may begin any of its threads first, or one alone. The others help.
void pool::run() {
  if (!has_first_.exchange(true)) {
    context_->run();
    return;
  }
  std::unique_lock hold(mutex_);
  while (!is_over_) {
    resting_.fetch_add(1);
    called_.wait(hold, [this] { return is_over_ || needs_help(); });
    resting_.fetch_sub(1);
    hold.unlock();
    while (needs_help() && !context_->stopped()) context_->run_for(stay);
    hold.lock();
  }
}

}  // namespace hauberk::net
