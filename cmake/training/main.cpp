// The work by which the compiler learns where the library spends its time (cmake/optimised.sh). It is a chat
// and then a ledger, each of three members in this process, first durable and then in memory. Three servers
// without a database follow, for the provider. Sizes, senders and the length of bursts are drawn by chance,
// so none of it is what a benchmark does.
#include <algorithm>
#include <atomic>
#include <iostream>
#include <latch>
#include <memory>
#include <random>
#include <semaphore>
#include <thread>
#include <vector>

#include "bench/scratch.hpp"
#include "hauberk/hauberk.hpp"
#include "hauberk/service.hpp"
#include "provider/node.hpp"

namespace hauberk::training {
namespace {

using namespace std::chrono_literals;

constexpr std::size_t members = 3;
constexpr auto patience = 5min;  // a machine that builds is busy

template <typename Value>
Value must(result<Value> made) {
  if (!made) {
    std::cerr << "training: " << made.error().text << '\n';
    std::_Exit(1);  // other threads are still at work
  }
  if constexpr (!std::is_void_v<Value>) return std::move(*made);
}

class chat_member {
 public:
  chat_member(const config& options, const host& hooks) : handle(must(group::join(options, {}, hooks))) {}

  void write(std::string_view text, std::ptrdiff_t count) {
    for (std::ptrdiff_t i = 0; i < count; ++i)
      while (!handle.broadcast(text)) must(handle.wait_writable(text.size(), patience));
    for (std::ptrdiff_t i = 0; i < count; ++i) ended_.acquire();
  }
  void read() { must(handle.fence(patience)); }

  group handle;

 private:
  void follow(const std::stop_token& stop) {
    while (!stop.stop_requested()) {
      const auto next = handle.receive(100ms);
      const auto* const got = next ? std::get_if<message>(&*next) : nullptr;
      if ((got != nullptr && got->mine()) || (next && std::holds_alternative<outcome>(*next)))
        ended_.release();
    }
  }

  std::counting_semaphore<> ended_{0};
  std::jthread following_{[this](const std::stop_token& stop) { follow(stop); }};
};

class ledger : public state_machine {
 public:
  std::string apply(std::string_view command) override { return std::to_string(sum_ += command.size()); }
  void snapshot(std::ostream& to) const override { to << sum_; }
  void restore(std::istream& from) override { from >> sum_; }

 private:
  std::uint64_t sum_ = 0;
};

class ledger_member {
  ledger state_;

 public:
  ledger_member(const config& options, const host& hooks)
      : handle(must(service::start(options, state_, hooks))) {}

  void write(std::string_view text, std::ptrdiff_t count) {
    const auto ended = std::make_shared<std::latch>(count - 1);
    for (std::ptrdiff_t i = 1; i < count; ++i)
      while (!handle.submit_async(text, [ended](const result<std::string>&) { ended->count_down(); }))
        must(handle.wait(service::until::writable, patience));
    must(handle.submit(text, patience));
    ended->wait();
  }
  void read() {
    must(handle.read([] {}, patience));
  }

  service handle;
};

/// Mostly one short message at a time; sometimes a read, a burst or a long message.
template <typename Member>
void act(Member& at, unsigned seed, int steps) {
  std::mt19937 dice(seed);
  std::lognormal_distribution<> size(5.5, 1.6);
  const std::string text(200'000, 'a');
  for (int step = 0; step < steps; ++step) {
    const auto kind = dice() % 100;
    const auto some = std::string_view(text).substr(0, 1 + static_cast<std::size_t>(size(dice)));
    if (kind < 8) at.read();
    at.write(some, kind < 96 ? 1 : 2 + static_cast<std::ptrdiff_t>(dice() % 300));
  }
}

std::string options_of(const std::string& name, bench::authority& authority) {
  const tls::pair_files own = authority.issue(name);
  return "socket.ssl_ca=" + authority.cert() + "; socket.ssl_cert=" + own.cert +
         "; socket.ssl_key=" + own.key +
         "; evs.suspect_timeout=PT20S; evs.inactive_timeout=PT60S; gcache.size=32M; ";
}

template <typename Member>
void train(const std::filesystem::path& in, const std::string& more_options, int steps) {
  const bench::scratch folder(in);
  bench::authority authority(folder);
  host hooks;
  hooks.log = [](log_level, std::string_view) {};
  std::vector<std::unique_ptr<Member>> all;
  for (std::string entry = "pc.bootstrap=yes"; all.size() < members;) {
    const std::string name = "m" + std::to_string(all.size());
    std::filesystem::create_directory(folder / name);
    std::string options = "group.name=training; gmcast.listen_addr=127.0.0.1:0; node.name=" + name;
    options += "; node.state_dir=" + (folder / name) + "; " + entry + "; ";
    options += options_of(name, authority) + more_options;
    all.push_back(std::make_unique<Member>(must(config::parse(options)), hooks));
    act(*all.back(), 0, 1);
    entry = "gmcast.peers=" + all.back()->handle.current_view().value_or(view{}).members.at(0).address;
  }
  unsigned seed = 0;
  for (const auto& one : all) act(*one, ++seed, steps);
  std::vector<std::jthread> writers;
  for (std::size_t i = 0; i < 2 * members; ++i)
    writers.emplace_back([&at = *all[i % members], own = ++seed, steps] { act(at, own, steps / 3); });
}

/// Clients come and go, first at one server and then at all.
void train_provider(const std::filesystem::path& in, const std::string& provider) {
  const bench::scratch folder(in);
  bench::authority authority(folder);
  std::vector<std::unique_ptr<bench::node>> all;
  for (std::string cluster = "gcomm://"; all.size() < members;) {
    const std::string name = "s" + std::to_string(all.size());
    const std::string address = "127.0.0.1:" + std::to_string(bench::free_port());
    std::filesystem::create_directory(folder / name);
    const std::string options = options_of(name, authority) + "gmcast.listen_addr=tcp://" + address;
    all.push_back(std::make_unique<bench::node>(
        bench::node_settings{provider, name, folder / name, address, options, cluster, all.empty()}));
    if (all.size() == 1) cluster += address;
  }
  const auto serve = [&](unsigned server) {
    std::mt19937 dice(server);
    std::geometric_distribution<unsigned> more(0.5);
    for (int visit = 0; visit < 20; ++visit)
      (void)all[server]->run({1 + more(dice), 0.1, 60 + dice() % (400U << more(dice)), 1 + 2 * more(dice)});
  };
  serve(0);
  std::vector<std::jthread> servers;
  for (unsigned i = 0; i < members; ++i) servers.emplace_back(serve, i);
}

}  // namespace
}  // namespace hauberk::training

int main(int count, char** words) try {
  namespace training = hauberk::training;
  if (count != 2) return std::cerr << "usage: hauberk_training BUILD_FOLDER\n", 2;
  for (const char* options : {"pc.durable=yes", "pc.durable=no"}) {
    training::train<training::chat_member>(words[1], options, 1200);
    training::train<training::ledger_member>(words[1], options, 400);
  }
  const auto provider = std::filesystem::absolute(words[1]) / "libhauberk_wsrep.so";
  if (std::filesystem::exists(provider)) training::train_provider(provider.parent_path(), provider);
} catch (const std::exception& why) {
  return std::cerr << "training: " << why.what() << '\n', 1;
}
