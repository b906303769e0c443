#include "wsrep/commit/pacing.hpp"

#include <algorithm>
#include <chrono>
#include <mutex>

namespace hauberk::wsrep {
namespace {

constexpr std::chrono::milliseconds pacing_step{20}, pacing_wait_max{1000};
constexpr std::chrono::minutes pacing_warning_gap{1};

}  // namespace

void pacing::wait(const std::atomic<bool>& is_aborted) {
  const os::instant began = os::now();
  for (os::instant now = began; is_failover_slow(now) && !is_aborted && now < began + pacing_wait_max;
       now = os::now())
    os::sleep(pacing_step);
}

bool pacing::is_failover_slow(os::instant now) {
  if (now < looked_at_.load() + pacing_step) return is_slow_;
  std::unique_lock hold(mutex_);
  const auto passed = now - looked_at_.load();
  if (passed < pacing_step) return is_slow_;  // another client has been quicker
  looked_at_ = now;
  const auto in = out_.to();
  const auto metric = in ? in->metric("hauberk_failover_slow") : result<double>(0.0);
  const bool is_slow = metric && *metric != 0;
  // A longer gap between two looks means that no client was waiting.
  if (is_slow_.exchange(is_slow))
    waited_.add_pacing(std::min<os::instant::duration>(passed, 2 * pacing_step));
  if (!is_slow || now < warns_at_) return is_slow;
  warns_at_ = now + pacing_warning_gap;
  hold.unlock();
  host_.log(log_level::warning,
            "commits are slowed down, because all other servers would need more than gcs.max_failover to "
            "apply their backlog. Look for changes of tables without a primary key, and check "
            "wsrep_slave_threads at those servers");
  return is_slow;
}

}  // namespace hauberk::wsrep
