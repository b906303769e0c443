// Who reads the group's events: one thread at a time. That is a client who waits for its transaction, or else
// an applier without work: they are woken by what they read anyway. A thread of its own does it when nobody
// is idle, and where the reader has to wait for others.
#pragma once

#include <boost/intrusive/list.hpp>

#include <functional>

#include "wsrep/os/threads.hpp"

namespace hauberk::wsrep {

class reading_duty {
  using hook = boost::intrusive::list_base_hook<boost::intrusive::link_mode<boost::intrusive::auto_unlink>>;

 public:
  enum class found { event, nothing, obstacle };  ///< obstacle: whoever goes on may have to wait for others

  /// One that sleeps, and may be woken for this.
  class idler : public hook {
    friend class reading_duty;
    os::wake_word& word_ = os::wake_word::mine();
    bool is_called_ = false;
  };
  enum class kind { client, applier, spare };  ///< in the order in which they are called

  /// `read` takes one event; `arm` has `call` called when there is one. The calling thread has the duty.
  void begin(std::function<found()> read, std::function<void()> arm);
  /// The duty's own thread gives it away, and sleeps until it has it again.
  void give_away();

  /// Somebody has to read.
  void call() noexcept;
  /// From here on `one` may have been called whenever it is woken.
  void offer(idler& one, kind which);
  /// Reads if it has been called: until nothing is there, or little more than it takes for `is_over`.
  template <typename Condition>
  void serve(idler& one, const Condition& is_over) {
    if (!withdraw(one)) return;
    constexpr int more_max = 16;  // the others that wait need not be woken one by the other
    for (int more = 0; more < more_max; more += is_over() ? 1 : 0) {
      const found what = read_();
      if (what == found::nothing) break;
      if (what == found::obstacle) return call_own();
    }
    arm_();
  }
  /// It has something else to do.
  void leave(idler& one) {
    if (withdraw(one)) arm_();
  }

 private:
  using list = boost::intrusive::list<idler, boost::intrusive::constant_time_size<false>>;
  /// True: it has been called.
  bool withdraw(idler& one);
  void call_own() noexcept;

  std::function<found()> read_;
  std::function<void()> arm_;
  os::mutex mutex_;
  list clients_, appliers_;
  os::wake_word* own_ = nullptr;
  bool is_own_called_ = false;
};

}  // namespace hauberk::wsrep
