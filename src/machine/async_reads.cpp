#include "machine/async_reads.hpp"

#include <algorithm>
#include <iterator>
#include <utility>
#include <vector>

namespace hauberk::machine {
namespace {

constexpr std::size_t waiting_reads_max = 16'384;

}  // namespace

result<void> call_look(const std::function<void()>& look) {
  try {
    look();
    return {};
  } catch (...) {
    return error(errc::internal, "the function for a read has thrown: " + exception_text());
  }
}

result<void> async_reads::add(std::function<void()> look, std::function<void(result<void>)> then,
                              clock::time_point deadline) {
  const std::lock_guard hold(mutex_);
  if (is_closed_) return error(errc::closed, "the service has ended");
  if (waiting_.size() >= waiting_reads_max)
    return error(errc::window_full, "too many reads wait at this member: try again after an answer");
  if (!thread_.joinable()) thread_ = around_.start_thread([this] { work(); });
  waiting_.push_back({std::move(look), std::move(then), deadline});
  changed_.notify_one();
  return {};
}

async_reads::clock::time_point async_reads::expire(clock::time_point now, const error& why) {
  std::unique_lock hold(mutex_);
  const auto late = std::stable_partition(waiting_.begin(), waiting_.end(),
                                          [now](const wanted& one) { return now < one.deadline; });
  const std::vector<wanted> due(std::make_move_iterator(late), std::make_move_iterator(waiting_.end()));
  waiting_.erase(late, waiting_.end());
  const clock::time_point next = waiting_.empty()
                                     ? clock::time_point::max()
                                     : std::ranges::min_element(waiting_, {}, &wanted::deadline)->deadline;
  hold.unlock();
  for (const wanted& one : due) answer(one, why);
  return next;
}

void async_reads::answer(const wanted& one, const result<void>& with) const {
  around_.call([&] { one.then(with); }, "the function for the end of a read");
}

void async_reads::work() {
  for (std::deque<wanted> batch;;) {
    {
      std::unique_lock hold(mutex_);
      changed_.wait(hold, [this] { return is_closed_ || !waiting_.empty(); });
      if (waiting_.empty()) return;
      batch.swap(waiting_);
    }
    std::ranges::stable_sort(batch, {}, &wanted::deadline);
    while (!batch.empty()) serve(batch);
  }
}

// After a failure only the first has used up its time.
void async_reads::serve(std::deque<wanted>& batch) {
  const auto look_all = [&] {
    for (wanted& one : batch) one.end = call_look(one.look);
  };
  const result<void> done = catching([&] { return read_(look_all, batch.front().deadline); });
  do {
    answer(batch.front(), done ? batch.front().end : done);
    batch.pop_front();
  } while (!batch.empty() && (done || batch.front().deadline <= clock::now()));
}

void async_reads::close() {
  {
    const std::lock_guard hold(mutex_);
    is_closed_ = true;
    changed_.notify_one();
  }
  thread_ = {};
}

}  // namespace hauberk::machine
