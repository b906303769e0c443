#include "interfaces/work.hpp"

#include <charconv>
#include <iostream>
#include <thread>

namespace hauberk::bench {

void fail(std::string_view why) {
  std::cerr << "interface_bench: " << why << '\n';
  std::_Exit(1);
}

void await(const std::function<bool()>& holds, std::string_view otherwise) {
  for (const stopwatch watch; !holds(); std::this_thread::sleep_for(1ms))
    demand(watch.elapsed_ns() < 30'000'000'000, otherwise);
}

std::uint64_t number_in(std::string_view payload) {
  std::uint64_t number = 0;
  demand(payload.size() >= sizeof number, "a write is too short for its number");
  std::memcpy(&number, payload.data(), sizeof number);
  return number;
}

std::uint64_t number_of_answer(std::string_view answer) {
  std::uint64_t number = 0;
  std::from_chars(answer.data(), answer.data() + answer.size(), number);
  return number;
}

std::uint64_t tally::add(std::string_view payload) {
  const std::uint64_t number = number_in(payload);
  demand(number == count + 1, "a write is missing, or has come twice");
  bytes.store(bytes + payload.size(), std::memory_order_release);
  count.store(number, std::memory_order_release);
  return number;
}

void counter::restore(std::istream& from) {
  std::uint64_t count = 0, bytes = 0;
  from >> count >> bytes;
  applied.count = count;
  applied.bytes = bytes;
}

void stopwatch::report(const load& what, const histogram& latency) const {
  const double cpu = cpu_seconds() - cpu_, count = static_cast<double>(latency.total());
  const double rate = 1e9 * count / static_cast<double>(elapsed_ns());
  demand(count > 0, "nothing was answered");
  std::cout << R"({"bytes":)" << what.bytes << R"(,"in_flight":)" << what.in_flight << R"(,"per_second":)"
            << rate << R"(,"p50_us":)" << static_cast<double>(latency.quantile(0.5)) / 1e3 << R"(,"cpu_us":)"
            << 1e6 * cpu / count << '}' << std::endl;
}

writes::writes(const load& what, std::uint64_t earlier, double seconds, std::uint64_t most)
    : payload_(what.bytes, 'x'),
      began_(what.in_flight),
      earlier_(earlier),
      most_(most),
      deadline_(now_ns() + static_cast<std::uint64_t>(1e9 * seconds)) {
  demand(what.bytes >= sizeof earlier, "a write needs at least 8 bytes");
}

std::string_view writes::next() {
  began_[sent_ % began_.size()] = now_ns();
  const std::uint64_t number = earlier_ + ++sent_;
  std::memcpy(payload_.data(), &number, sizeof number);
  return payload_;
}

void writes::answered() {
  const std::uint64_t now = now_ns();
  latency.add(now - began_[latency.total() % began_.size()]);
  is_late_ = now >= deadline_;
}

void writes::answered(std::uint64_t number) {
  answered();
  demand(number == earlier_ + latency.total(), "a write has got a wrong answer");
}

void writes::await_end() {
  const std::chrono::steady_clock::time_point deadline{std::chrono::nanoseconds(deadline_)};
  demand(ended_.wait_until(deadline + 30s) == std::future_status::ready, "a write was not answered");
}

std::string site::next_options() {
  const std::string name = "n" + std::to_string(count_++);
  const tls::pair_files own = authority_.issue(name);
  std::filesystem::create_directory(folder_ / name);
  std::string options = "group.name=bench; gmcast.listen_addr=127.0.0.1:0; node.name=" + name;
  options += "; node.state_dir=" + (folder_ / name) + "; socket.ssl_cert=" + own.cert;
  options += "; socket.ssl_key=" + own.key + "; socket.ssl_ca=" + authority_.cert();
  return options + (count_ == 1 ? "; pc.bootstrap=yes" : "; gmcast.peers=" + first_address);
}

host quiet_host() {
  host hooks;
  hooks.log = [](log_level level, std::string_view line) {
    if (level == log_level::error) std::cerr << line << '\n';
  };
  return hooks;
}

std::string address_if_formed(const std::optional<view>& now, std::size_t count) {
  const bool is_formed =
      now && now->members.size() == count && std::ranges::none_of(now->members, &member::catching_up);
  return is_formed ? now->members.front().address : "";
}

}  // namespace hauberk::bench
