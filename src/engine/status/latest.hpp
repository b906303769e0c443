// The newest value of something that one thread keeps changing and any thread reads. No thread waits for
// another, even if the system suspends one in the middle of `set` or `get`.
#pragma once

#include <atomic>
#include <deque>
#include <utility>

namespace hauberk::engine {

template <typename Value>
class latest {
 public:
  explicit latest(Value first = {}) {
    slots_.emplace_back().value = std::move(first);
    newest_ = &slots_.back();
  }

  /// One caller at a time. An older value may live on for as long as this object.
  void set(const Value& value) {
    slot& to = unused();
    to.value = value;
    newest_ = &to;
  }

  /// For the one who sets.
  [[nodiscard]] const Value& last_set() const { return newest_.load(std::memory_order_relaxed)->value; }

  [[nodiscard]] Value get() const {
    for (;;) {
      slot& from = *newest_.load();
      const reader inside(from);
      if (&from == newest_.load()) return from.value;  // else it may be written by now
    }
  }

 private:
  struct slot {
    Value value{};
    std::atomic<unsigned> readers{0};
  };
  struct reader {
    explicit reader(slot& of) : of_(of) { ++of_.readers; }
    reader(const reader&) = delete;
    reader& operator=(const reader&) = delete;
    ~reader() { --of_.readers; }
    slot& of_;
  };

  /// A slot that is neither the newest nor read. Whoever counts itself in from now on finds that it is not
  /// the newest, and leaves its value alone.
  slot& unused() {
    for (slot& one : slots_)
      if (&one != newest_.load(std::memory_order_relaxed) && one.readers == 0) return one;
    return slots_.emplace_back();
  }

  std::deque<slot> slots_;  // of the one who sets; two, and one for each reader that was ever held up
  std::atomic<slot*> newest_;
};

}  // namespace hauberk::engine
