// The C++ interface: writes to a group and to a service in memory, fences and reads.
#include <thread>

#include "interfaces/work.hpp"

namespace hauberk::bench {
namespace {

/// The first member has no thread of its own: the one that writes also receives.
class group_member {
 public:
  explicit group_member(const std::string& options)
      : handle(must(group::join(must(config::parse(options)), {}, quiet_host()))) {
    if (!site::is_first(options))
      following_ = std::jthread([this](const std::stop_token& stop) {
        while (!stop.stop_requested()) take(50ms);
      });
  }

  std::string address_if_formed(std::size_t count) {
    take(0ms);
    return bench::address_if_formed(handle.current_view(), count);
  }
  [[nodiscard]] const tally& applied() const { return applied_; }
  void write(writes& these) {
    while (!these.is_over()) {
      while (these.wants_more()) must(handle.broadcast(these.next()));
      const std::uint64_t before = applied_.count;
      demand(take(30s), "a write was not answered");
      if (applied_.count != before) these.answered(applied_.count);
    }
  }

  group handle;

 private:
  bool take(std::chrono::milliseconds timeout) {
    const auto next = handle.receive(timeout);
    if (const auto* got = next ? std::get_if<message>(&*next) : nullptr) applied_.add(got->text());
    return next.has_value();
  }

  tally applied_;
  std::jthread following_;
};

/// Each call in flight has a thread.
void measure_calls(const job& what, const std::function<void()>& call) {
  for (const load& one : what.loads) {
    std::vector<histogram> parts(one.in_flight);
    const stopwatch watch;
    {
      std::vector<std::jthread> clients;
      clients.reserve(parts.size());
      for (histogram& mine : parts)
        clients.emplace_back([&] {
          for (std::uint64_t now = watch.elapsed_ns(); static_cast<double>(now) < 1e9 * what.seconds;) {
            call();
            const std::uint64_t began = std::exchange(now, watch.elapsed_ns());
            mine.add(now - began);
          }
        });
    }
    histogram all;
    for (const histogram& part : parts)
      for (std::size_t i = 0; i < histogram::buckets; ++i) all.add(i, part.count_in(i), part.most());
    watch.report(one, all);
  }
}

/// Returns how many writes it has made.
template <typename Member>
std::uint64_t write_some(Member& at) {
  writes these({100, 1}, 0, 0.1);
  at.write(these);
  return these.latency.total();
}

void measure_reads(const job& what, read_mode how) {
  site where(what);
  const auto all = form<service_member<counter>>(where, 3);
  const std::uint64_t written = write_some(*all.front());
  auto& follower = *all.back();
  const std::function<void()> look = [&] {
    demand(follower.applied().count == written, "a read has seen an old state");
  };
  must(follower.handle.read(look));  // from now on a local read is fresh, too
  measure_calls(what, [&] {
    bool has_looked = false;
    must(follower.handle.read_with(how, [&] {
      look();
      has_looked = true;
    }));
    demand(has_looked, "a read has not looked at the state");
  });
}

}  // namespace

void group_writes(const job& what) { measure_writes<group_member>(what); }
void service_writes(const job& what) { measure_writes<service_member<counter>>(what); }

void fences(const job& what) {
  site where(what);
  const auto all = form<group_member>(where, 3);
  write_some(*all.front());
  const position_t written = all.front()->handle.applied().position;
  measure_calls(what, [&] { demand(must(all.back()->handle.fence()) >= written, "a fence misses a write"); });
}

void fresh_reads(const job& what) { measure_reads(what, {}); }
void local_reads(const job& what) { measure_reads(what, {.is_local = true}); }

}  // namespace hauberk::bench
