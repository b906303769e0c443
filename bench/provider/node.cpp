#include "provider/node.hpp"

#include <arpa/inet.h>
#include <dlfcn.h>
#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <atomic>
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <stdexcept>
#include <utility>

namespace hauberk::bench {
namespace {

using namespace std::chrono_literals;
using clock = std::chrono::steady_clock;

constexpr auto patience = 60s;
constexpr std::string_view method = "bench";  // of copying a state: there is none, but for its position

void write_log(abi::log_level level, const char* text) {
  if (level <= abi::log_warning) std::fprintf(stderr, "%s\n", text);
}

/// Where the joiner's "script" finds what its donor's has sent.
std::string copy_file(const std::string& joiner_folder) { return joiner_folder + "/copy"; }

void expect_ok(abi::status got, const char* of) {
  if (got != abi::ok) throw std::runtime_error(std::string(of) + " answers " + std::to_string(got));
}

}  // namespace

unsigned free_port() {
  const int socket = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
  sockaddr_in at{};
  at.sin_family = AF_INET;
  at.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  socklen_t size = sizeof at;
  const bool is_well = ::bind(socket, reinterpret_cast<sockaddr*>(&at), size) == 0 &&
                       ::getsockname(socket, reinterpret_cast<sockaddr*>(&at), &size) == 0;
  ::close(socket);
  if (!is_well) throw std::runtime_error("no free port");
  return ntohs(at.sin_port);
}

node::node(node_settings how) : how_(std::move(how)) {
  void* const file = ::dlopen(how_.provider.c_str(), RTLD_NOW | RTLD_LOCAL);
  if (file == nullptr) throw std::runtime_error(::dlerror());
  const auto fill = reinterpret_cast<int (*)(abi::provider*)>(::dlsym(file, "wsrep_loader"));
  if (fill == nullptr || fill(&provider_) != 0)
    throw std::runtime_error(how_.provider + " is no wsrep provider");

  const abi::gtid nowhere{{}, abi::no_seqno};
  const abi::buffer no_state{nullptr, 0};
  abi::start from{};
  from.server = this;
  from.name = how_.name.c_str();
  from.address = how_.address.c_str();
  from.incoming = "";
  from.folder = how_.folder.c_str();
  from.options = how_.options.c_str();
  from.protocol = 4;
  from.recovered = &nowhere;
  from.state = &no_state;
  from.log = write_log;
  from.connected = [](void*, const abi::view*) { return 0; };
  from.view = [](void*, void*, const abi::view*, const char*, std::size_t) { return 0; };
  from.request_copy = [](void* server, void** request, std::size_t* size) {
    auto& self = *static_cast<node*>(server);
    const std::string text = std::string(method) + '\0' + self.how_.folder + '\0';
    *size = text.size();
    *request = std::malloc(text.size());
    std::memcpy(*request, text.data(), text.size());
    self.scripts_.emplace_back([&self] { self.take_copy(); });
    return 0;
  };
  from.donate = [](void* server, void*, const abi::buffer* request, const abi::gtid* at, const abi::buffer*,
                   bool) {
    auto& self = *static_cast<node*>(server);
    const std::string joiner = static_cast<const char*>(request->bytes) + method.size() + 1;
    self.scripts_.emplace_back([&self, joiner, at = *at] { self.give_copy(joiner, at); });
    return 0;
  };
  from.apply = [](void* applier, const abi::handle* which, std::uint32_t, const abi::buffer*,
                  const abi::meta* about, bool*) {
    abi::provider& to = static_cast<node*>(applier)->provider_;
    const abi::buffer no_error{nullptr, 0};
    if (const auto entered = to.commit_order_enter(&to, which, about); entered != abi::ok)
      return static_cast<int>(entered);
    return static_cast<int>(to.commit_order_leave(&to, which, about, &no_error));
  };
  from.synced = [](void* server) {
    auto& self = *static_cast<node*>(server);
    const std::lock_guard hold(self.mutex_);
    self.is_synced_ = true;
    self.changed_.notify_all();
    return 0;
  };
  expect_ok(provider_.init(&provider_, &from), "init");
  expect_ok(provider_.connect(&provider_, "bench", how_.cluster.c_str(), "", how_.founds), "connect");
  start_appliers(how_.appliers);
  std::unique_lock hold(mutex_);
  if (!changed_.wait_for(hold, patience, [&] { return is_synced_; }))
    throw std::runtime_error(how_.name + " did not get synced");
}

node::~node() {
  provider_.disconnect(&provider_);
  for (std::thread& one : appliers_) one.join();
  for (std::thread& one : scripts_) one.join();
  provider_.free(&provider_);
}

void node::start_appliers(unsigned count) {
  for (unsigned i = 0; i < count; ++i) appliers_.emplace_back([this] { provider_.recv(&provider_, this); });
}

void node::give_copy(const std::string& joiner, const abi::gtid& at) {
  const std::string file = copy_file(joiner);
  std::ofstream(file + ".part", std::ios::binary).write(reinterpret_cast<const char*>(&at), sizeof at);
  std::filesystem::rename(file + ".part", file);
  provider_.sst_sent(&provider_, &at, 0);
}

void node::take_copy() {
  abi::gtid at{};
  for (const auto until = clock::now() + patience;; std::this_thread::sleep_for(5ms)) {
    std::ifstream from(copy_file(how_.folder), std::ios::binary);
    if (from.read(reinterpret_cast<char*>(&at), sizeof at)) break;
    if (clock::now() > until) throw std::runtime_error("no donor gave a copy of the state");
  }
  const abi::buffer nothing{nullptr, 0};
  provider_.sst_received(&provider_, &at, &nothing, 0);
}

bool node::commit(std::uint64_t id, const load& what, const std::string& data) {
  abi::handle handle{id, nullptr};
  abi::meta about{};
  about.at.position = abi::no_seqno;
  for (std::uint64_t i = 0; i < what.keys; ++i) {
    const std::uint64_t row = id * what.keys + i;  // nobody else's
    const std::array parts{abi::buffer{"sbtest", 6}, abi::buffer{"sbtest1", 7},
                           abi::buffer{&row, sizeof row}};
    const abi::key key{parts.data(), parts.size()};
    if (provider_.append_key(&provider_, &handle, &key, 1, abi::exclusive, true) != abi::ok) return false;
  }
  const abi::buffer rows{data.data(), data.size()}, no_error{nullptr, 0};
  const bool is_committed =
      provider_.append_data(&provider_, &handle, &rows, 1, 0, true) == abi::ok &&
      provider_.certify(&provider_, id, &handle, abi::begins | abi::ends, &about) == abi::ok &&
      provider_.commit_order_enter(&provider_, &handle, &about) == abi::ok &&
      provider_.commit_order_leave(&provider_, &handle, &about, &no_error) == abi::ok;
  return provider_.release(&provider_, &handle) == abi::ok && is_committed;
}

measured node::run(const load& what) {
  static std::atomic<std::uint64_t> ids{1};
  const std::string data(what.bytes, 'x');
  const auto begun = clock::now();
  const auto until =
      begun + std::chrono::duration_cast<clock::duration>(std::chrono::duration<double>(what.seconds));
  std::vector<measured> parts(what.clients);
  std::vector<std::thread> clients;
  clients.reserve(what.clients);
  for (measured& mine : parts)
    clients.emplace_back([&] {
      for (auto now = clock::now(); now < until;) {
        const bool is_committed = commit(ids++, what, data);
        const auto then = std::exchange(now, clock::now());
        if (is_committed)
          mine.latency.add(static_cast<std::uint64_t>((now - then) / 1ns));
        else
          ++mine.failed;
      }
    });
  for (std::thread& one : clients) one.join();
  measured all;
  all.seconds = std::chrono::duration<double>(clock::now() - begun).count();
  for (const measured& part : parts) {
    all.failed += part.failed;
    for (std::size_t i = 0; i < histogram::buckets; ++i)
      if (part.latency.count_in(i) != 0) all.latency.add(i, part.latency.count_in(i), part.latency.most());
  }
  return all;
}

}  // namespace hauberk::bench
