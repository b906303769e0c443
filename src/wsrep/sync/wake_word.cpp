#include "wsrep/sync/wake_word.hpp"

#include <mutex>
#include <vector>

namespace hauberk::wsrep {
namespace {

/// Never destroyed: threads end after everything else.
struct reserve {
  std::mutex mutex;
  std::vector<wake_word*> free;

  static reserve& all() {
    static reserve& one = *new reserve;
    return one;
  }
};

class loan {
 public:
  loan() {
    reserve& from = reserve::all();
    const std::lock_guard hold(from.mutex);
    if (!from.free.empty()) {
      word_ = from.free.back();
      from.free.pop_back();
    } else {
      word_ = new wake_word;
    }
  }
  loan(const loan&) = delete;
  loan& operator=(const loan&) = delete;
  ~loan() {
    reserve& to = reserve::all();
    const std::lock_guard hold(to.mutex);
    to.free.push_back(word_);
  }
  [[nodiscard]] wake_word& word() const noexcept { return *word_; }

 private:
  wake_word* word_;
};

}  // namespace

wake_word& wake_word::mine() {
  thread_local const loan one;
  return one.word();
}

}  // namespace hauberk::wsrep
