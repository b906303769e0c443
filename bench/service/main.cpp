// service_bench FOLDER SECONDS service|group: commands of 1 KiB a second, in a durable service of three
// members over TLS in this process; or as many plain broadcasts of a durable group, measured in the same way.
#include <algorithm>
#include <atomic>
#include <filesystem>
#include <iostream>
#include <memory>
#include <thread>
#include <vector>

#include "bench/scratch.hpp"
#include "bench/usage.hpp"
#include "hauberk/hauberk.hpp"
#include "hauberk/service.hpp"

namespace hauberk::bench {
namespace {

using namespace std::chrono_literals;

constexpr std::size_t in_flight = 8192, members = 3;
const std::string command(1024, 'x');

template <typename Value>
Value must(result<Value> made) {
  if (!made) throw std::runtime_error(made.error().text);
  return std::move(*made);
}

/// Each answer sends the next command.
class service_member : state_machine {
 public:
  service_member(const config& options, const host& hooks)
      : handle(must(service::start(options, *this, hooks))) {}
  void send() {
    (void)handle.submit_async(command, [this](const result<std::string>& told) {
      if (!told) return;
      ++answered;
      send();
    });
  }

 private:
  std::string apply(std::string_view /*command*/) override { return std::to_string(++count_); }
  void snapshot(std::ostream& to) const override { to << count_; }
  void restore(std::istream& from) override { from >> count_; }

  std::uint64_t count_ = 0;

 public:
  std::atomic<std::uint64_t> answered = 0;
  service handle;
};

class group_member {
 public:
  group_member(const config& options, const host& hooks) : handle(must(group::join(options, {}, hooks))) {}
  void send() { ++owed_; }

  std::atomic<std::uint64_t> answered = 0;
  group handle;

 private:
  void follow(const std::stop_token& stop) {
    while (!stop.stop_requested()) {
      const auto next = handle.receive(50ms);
      if (const auto* got = next ? std::get_if<message>(&*next) : nullptr; got != nullptr && got->mine()) {
        ++answered;
        ++owed_;
      }
      while (owed_ != 0 && handle.broadcast(command)) --owed_;
    }
  }

  std::atomic<std::size_t> owed_ = 0;
  std::jthread following_{[this](const std::stop_token& stop) { follow(stop); }};
};

template <typename Member>
void measure(const scratch& folder, double seconds) {
  authority ca(folder);
  host hooks;
  hooks.log = [](log_level level, std::string_view line) {
    if (level == log_level::error) std::cerr << line << '\n';
  };
  std::vector<std::unique_ptr<Member>> all;
  const auto await = [&all](std::size_t count) {
    for (const auto end = std::chrono::steady_clock::now() + 30s; std::chrono::steady_clock::now() < end;) {
      const view now = all.front()->handle.current_view().value_or(view{});
      if (now.members.size() == count && std::ranges::none_of(now.members, &member::catching_up))
        return now.members.front().address;
      std::this_thread::sleep_for(10ms);
    }
    throw std::runtime_error("the group has not formed");
  };
  for (std::string entry = "pc.bootstrap=yes"; all.size() < members;
       entry = "gmcast.peers=" + await(all.size())) {
    const std::string name = "n" + std::to_string(all.size());
    const tls::pair_files own = ca.issue(name);
    std::filesystem::create_directory(folder / name);
    std::string options = "group.name=bench; gmcast.listen_addr=127.0.0.1:0; node.name=" + name;
    options += "; node.state_dir=" + (folder / name) + "; socket.ssl_cert=" + own.cert;
    options += "; socket.ssl_key=" + own.key + "; socket.ssl_ca=" + ca.cert() + "; " + entry;
    all.push_back(std::make_unique<Member>(must(config::parse(options)), hooks));
  }
  Member& first = *all.front();
  for (std::size_t i = 0; i < in_flight; ++i) first.send();
  std::this_thread::sleep_for(1s);
  const std::uint64_t before = first.answered, began = now_ns();
  const double cpu = cpu_seconds();
  std::this_thread::sleep_for(std::chrono::duration<double>(seconds));
  const auto count = static_cast<double>(first.answered - before);
  const double rate = 1e9 * count / static_cast<double>(now_ns() - began);
  if (count == 0) throw std::runtime_error("nothing was answered");
  std::cout << R"({"messages_per_second":)" << rate << R"(,"mib_per_second":)" << rate / 1024
            << R"(,"cpu_us":)" << 1e6 * (cpu_seconds() - cpu) / count << "}\n";
}

}  // namespace
}  // namespace hauberk::bench

int main(int count, char** words) {
  namespace bench = hauberk::bench;
  const std::string_view kind = count == 4 ? words[3] : "";
  if (kind != "service" && kind != "group")
    return std::cerr << "usage: service_bench FOLDER SECONDS service|group\n", 2;
  try {
    const bench::scratch folder(words[1]);
    (kind == "service" ? bench::measure<bench::service_member>
                       : bench::measure<bench::group_member>)(folder, std::stod(words[2]));
  } catch (const std::exception& why) {
    return std::cerr << "service_bench: " << why.what() << '\n', 1;
  }
}
