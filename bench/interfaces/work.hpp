// What all works of interface_bench share: their loads, their members, and how they are timed and checked.
#pragma once

#include <algorithm>
#include <atomic>
#include <functional>
#include <future>
#include <istream>
#include <memory>
#include <ostream>
#include <string>
#include <vector>

#include "bench/scratch.hpp"
#include "bench/usage.hpp"
#include "hauberk/hauberk.hpp"
#include "hauberk/service.hpp"
#include "support/histogram.hpp"

namespace hauberk::bench {

using std::chrono_literals::operator""ms;
using std::chrono_literals::operator""s;

struct load {
  std::size_t bytes = 0, in_flight = 1;
};

struct job {
  std::string folder;
  double seconds = 0;  ///< of each load
  std::vector<load> loads;
};

// Each prints one line of JSON for each load.
void group_writes(const job& what);
void c_group_writes(const job& what);
void asio_group_writes(const job& what);
void service_writes(const job& what);
void c_service_writes(const job& what);
void asio_service_writes(const job& what);
void disk_service_writes(const job& what);
void fences(const job& what);
void fresh_reads(const job& what);
void local_reads(const job& what);
void streams(const job& what);
void snapshots(const job& what);
void service_copies(const job& what);

// ---- checks: for any thread, and for functions that the library calls ----

/// Ends the process.
[[noreturn]] void fail(std::string_view why);
inline void demand(bool holds, std::string_view otherwise) {
  if (!holds) fail(otherwise);
}
template <typename Value>
Value must(result<Value> made) {
  if (!made) fail(made.error().text);
  if constexpr (!std::is_void_v<Value>) return std::move(*made);
}
void await(const std::function<bool()>& holds, std::string_view otherwise);

/// The number that a message or a command begins with.
[[nodiscard]] std::uint64_t number_in(std::string_view payload);
/// The number in the result of a command.
[[nodiscard]] std::uint64_t number_of_answer(std::string_view answer);

/// What one member has applied. It demands each write once, and in order.
struct tally {
  std::uint64_t add(std::string_view payload);

  std::atomic<std::uint64_t> count = 0, bytes = 0;
};

/// The state in memory. The result of a command is its number.
struct counter : state_machine {
  std::string apply(std::string_view command) override { return std::to_string(applied.add(command)); }
  void snapshot(std::ostream& to) const override { to << applied.count << ' ' << applied.bytes; }
  void restore(std::istream& from) override;

  tally applied;
};

// ---- timing ----

class stopwatch {
 public:
  [[nodiscard]] std::uint64_t elapsed_ns() const { return now_ns() - began_; }
  /// `latency` has a value for each operation since this object was made.
  void report(const load& what, const histogram& latency) const;

 private:
  double cpu_ = cpu_seconds();
  std::uint64_t began_ = now_ns();
};

/// Numbers and times the writes of one load, which are answered in order. For one thread at a time.
class writes {
 public:
  /// It asks for no more after `seconds`, or once it has given `most`.
  writes(const load& what, std::uint64_t earlier, double seconds, std::uint64_t most = UINT64_MAX);

  [[nodiscard]] bool is_one_at_a_time() const { return began_.size() == 1; }
  [[nodiscard]] bool wants_more() const {
    return sent_ - latency.total() < began_.size() && sent_ < most_ && !is_late_;
  }
  [[nodiscard]] bool is_over() const { return sent_ == latency.total() && !wants_more(); }
  /// Valid until the next call.
  std::string_view next();
  /// The oldest write was answered.
  void answered();
  /// The same, and the answer has named this write.
  void answered(std::uint64_t number);

  /// For answers on another thread. That sends all that is wanted, or ends `await_end`.
  template <typename Send>
  void go_on(const Send& send) {
    if (is_over()) return std::promise(std::move(end_)).set_value();  // `*this` may be gone at once
    while (wants_more()) send();
  }
  void await_end();

  histogram latency;

 private:
  std::string payload_;
  std::vector<std::uint64_t> began_;
  std::uint64_t earlier_, most_, deadline_, sent_ = 0;
  bool is_late_ = false;
  std::promise<void> end_;
  std::future<void> ended_ = end_.get_future();
};

// ---- members ----

/// Folders, certificates and options for the members of one group.
class site {
 public:
  explicit site(const job& what) : folder_(what.folder), authority_(folder_) {}
  /// For a new member. The first one begins the group.
  std::string next_options();
  [[nodiscard]] static bool is_first(std::string_view options) { return options.ends_with("bootstrap=yes"); }

  std::string first_address;

 private:
  scratch folder_;
  authority authority_;
  unsigned count_ = 0;
};

/// Logs only errors.
[[nodiscard]] host quiet_host();
/// The first member's address if there are `count` members and all have caught up, or else nothing.
[[nodiscard]] std::string address_if_formed(const std::optional<view>& now, std::size_t count);

/// A `Member` is made from its options and `more`, and has `address_if_formed(count)`.
template <typename Member, typename... More>
std::vector<std::unique_ptr<Member>> form(site& where, std::size_t count, const More&... more) {
  std::vector<std::unique_ptr<Member>> all;
  while (all.size() < count) {
    all.push_back(std::make_unique<Member>(where.next_options(), more...));
    await([&] { return !(where.first_address = all.front()->address_if_formed(all.size())).empty(); },
          "the group has not formed");
  }
  return all;
}

/// The first of three members writes. A `Member` also has `write(writes&)` and `applied()`.
template <typename Member>
void measure_writes(const job& what) {
  site where(what);
  const auto all = form<Member>(where, 3);
  std::uint64_t count = 0, bytes = 0;
  const auto run = [&](const load& one, double seconds, std::uint64_t most = UINT64_MAX) {
    writes these(one, count, seconds, most);
    all.front()->write(these);
    count += these.latency.total();
    bytes += these.latency.total() * one.bytes;
    for (const auto& each : all)
      await([&] { return each->applied().count == count && each->applied().bytes == bytes; },
            "a member has not applied all writes");
    return these.latency;
  };
  run({65'536, 16}, 4 * what.seconds, 2'200);  // fills the history, since new memory and new blocks cost more
  for (const load& one : what.loads) {
    run(one, what.seconds / 10);
    const stopwatch watch;
    watch.report(one, run(one, what.seconds));
  }
}

/// A member of a service in C++. One command at a time uses the call that blocks.
template <typename State>
class service_member {
 public:
  explicit service_member(const std::string& options) : service_member(must(config::parse(options))) {}

  [[nodiscard]] std::string address_if_formed(std::size_t count) const {
    return bench::address_if_formed(handle.current_view(), count);
  }
  [[nodiscard]] const tally& applied() const { return state.applied; }
  void write(writes& these) {
    if (these.is_one_at_a_time()) {
      while (these.wants_more()) these.answered(number_of_answer(must(handle.submit(these.next()))));
      return;
    }
    send(these);
    these.await_end();
  }

  State state;
  service handle;

 private:
  explicit service_member(const config& options)
      : state(make_state(options)), handle(must(service::start(options, state, quiet_host()))) {}
  static State make_state([[maybe_unused]] const config& options) {
    if constexpr (std::is_default_constructible_v<State>)
      return State();
    else
      return State(must(options.get("node.state_dir")));
  }
  void send(writes& these) {
    must(handle.submit_async(these.next(), [this, &these](result<std::string> answer) {
      these.answered(number_of_answer(must(std::move(answer))));
      these.go_on([&] { send(these); });
    }));
  }
};

}  // namespace hauberk::bench
