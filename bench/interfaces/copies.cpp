// The same bytes go to another member: through a bare stream, as a group's snapshot, and as a service's
// state. They come from one piece of memory, and the receiver only compares them with it.
#include <thread>

#include "interfaces/work.hpp"

namespace hauberk::bench {
namespace {

constexpr std::size_t piece = 65'536, period = 256;

/// The bytes of a copy from `offset` on, at most a piece.
std::string_view content(std::size_t offset, std::size_t size) {
  static const std::string bytes = [] {
    std::string made(piece + period, 0);
    for (std::size_t i = 0; i < made.size(); ++i) made[i] = static_cast<char>(i % period);
    return made;
  }();
  return std::string_view(bytes).substr(offset % period, std::min(size, piece));
}

/// `read(into)` returns how many bytes it has got. Returns their sum.
std::size_t check_content(const std::function<std::size_t(std::span<char>)>& read) {
  std::string buffer(piece, 0);
  std::size_t sum = 0;
  for (std::size_t got = 0; (got = read(buffer)) != 0; sum += got)
    demand(std::string_view(buffer.data(), got) == content(sum, got), "a copy has wrong bytes");
  return sum;
}

void give(stream& to, std::size_t size) {
  for (std::size_t at = 0; at < size; at += piece)
    must(to.write(std::as_bytes(std::span(content(at, size - at)))));
  must(to.finish());
}

/// It reads each stream that it gets, and answers a request for its state with `size` bytes.
class stream_member {
 public:
  explicit stream_member(const std::string& options)
      : handle(must(group::join(must(config::parse(options)), {}, hooks()))) {}

  [[nodiscard]] std::string address_if_formed(std::size_t count) const {
    return bench::address_if_formed(handle.current_view(), count);
  }

  std::atomic<std::size_t> size = 0, received = 0;
  group handle;

 private:
  host hooks() {
    host made = quiet_host();
    made.needs_copy = true;
    made.take_state = [this](stream& from, const recovered_position& at) -> result<recovered_position> {
      take(from);
      return at;
    };
    return made;
  }
  void take(stream& from) {
    received +=
        check_content([&](std::span<char> into) { return must(from.read(std::as_writable_bytes(into))); });
  }
  void follow(const std::stop_token& stop) {
    while (!stop.stop_requested()) {
      auto next = handle.receive(50ms);
      if (!next) continue;
      if (auto* from = std::get_if<stream>(&*next)) take(*from);
      if (auto* request = std::get_if<state_request>(&*next)) give(request->to, size);
    }
  }

  std::jthread following_{[this](const std::stop_token& stop) { follow(stop); }};
};

/// A command sets its size.
struct sized_state : state_machine {
  std::string apply(std::string_view command) override {
    size = number_of_answer(command);
    return "";
  }
  void snapshot(std::ostream& to) const override {
    for (std::size_t at = 0; at < size; at += piece) to << content(at, size - at);
  }
  void restore(std::istream& from) override {
    received = size = check_content([&](std::span<char> into) {
      return static_cast<std::size_t>(from.rdbuf()->sgetn(into.data(), std::ssize(into)));
    });
  }

  std::size_t size = 0;
  std::atomic<std::size_t> received = 0;
};

/// A third member joins two that `fill` has given a state.
template <typename Member, typename Fill, typename Received>
void measure_joins(const job& what, const Fill& fill, const Received& received) {
  for (const load& one : what.loads) {
    demand(one.in_flight == 1, "one member joins at a time");
    site where(what);
    auto all = form<Member>(where, 2);
    for (const auto& each : all) fill(*each, one.bytes);
    const std::string options = where.next_options();
    histogram latency;
    const stopwatch watch;
    all.push_back(std::make_unique<Member>(options));
    latency.add(watch.elapsed_ns());
    demand(received(*all.back()) == one.bytes, "the new member has not got the whole state");
    watch.report(one, latency);
  }
}

}  // namespace

void streams(const job& what) {
  site where(what);
  const auto all = form<stream_member>(where, 3);
  const std::string reader = must(all.back()->handle.get_option("node.name"));
  std::size_t sent = 0;
  for (const load& one : what.loads) {
    demand(one.in_flight == 1, "one stream is open at a time");
    histogram latency;
    const stopwatch watch;
    for (std::uint64_t began = 0; static_cast<double>(began) < 1e9 * what.seconds;
         began = watch.elapsed_ns()) {
      stream to = must(all.front()->handle.open_stream(reader, "bench"));
      give(to, one.bytes);
      sent += one.bytes;
      latency.add(watch.elapsed_ns() - began);
    }
    await([&] { return all.back()->received == sent; }, "the reader has not got all streams");
    watch.report(one, latency);
  }
}

void snapshots(const job& what) {
  measure_joins<stream_member>(
      what, [](auto& donor, std::size_t size) { donor.size = size; },
      [](const auto& joiner) { return joiner.received.load(); });
}

void service_copies(const job& what) {
  measure_joins<service_member<sized_state>>(
      what, [](auto& donor, std::size_t size) { must(donor.handle.submit(std::to_string(size))); },
      [](const auto& joiner) { return joiner.state.received.load(); });
}

}  // namespace hauberk::bench
