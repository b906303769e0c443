// `net::transport` on the simulated network, in the place of the one on Boost.Asio. One thread runs the real
// links, in plaintext, and the engine's strand.
#include "net/transport.hpp"

#include <deque>
#include <map>
#include <utility>

#include "mesh/address.hpp"
#include "mesh/mesh.hpp"
#include "net/parent_only.hpp"
#include "simulator/nodes/system/machine.hpp"

namespace hauberk::net {

namespace nodes = simulator::nodes;

namespace {

constexpr std::uint16_t group_port = 4567;

struct simulated_connection {
  nodes::socket& socket;
  std::uint64_t token;  ///< of its dial; 0 if it was accepted
  link::link link;
  base::time_point armed = base::never;
  bool is_awake = false, is_over = false;
};

}  // namespace

// Events of the world outlive it, so they hold a weak pointer, and name connections by their id.
struct transport::inside : std::enable_shared_from_this<inside> {
  inside(settings its_settings, std::function<link::settings()> make, handler& its_owner)
      : how(std::move(its_settings)), make_link_settings(std::move(make)), owner(its_owner) {}

  settings how;
  const std::function<link::settings()> make_link_settings;
  handler& owner;
  nodes::process& self = nodes::process::current();
  nodes::machine& home = self.home;
  std::deque<std::function<void()>> tasks;
  std::map<connection_id, simulated_connection> connections;
  connection_id accepted = 0;
  std::uint64_t alarm_number = 0;
  bool is_started = false, is_stopping = false;
  thread runner;

  void post(std::function<void()> task) {
    tasks.push_back(std::move(task));
    if (tasks.size() == 1) self.wake(this);
  }
  void post_at(base::time_point when, std::function<void()> task) {
    home.time.after(when - transport::now(), [weak = weak_from_this(), task = std::move(task)] {
      if (const auto alive = weak.lock()) alive->post(task);
    });
  }
  void run();
  void stop();
  void add(connection_id id, nodes::socket& socket, std::uint64_t token, const adaption& adapt);
  /// Null if it has ended. It is advanced soon.
  simulated_connection* wake(connection_id id);
  void advance(connection_id id);
  void report(connection_id id, simulated_connection& one);
  void end_dial(std::uint64_t token, const std::string& address, nodes::network::dialled outcome,
                const adaption& adapt);
};

void transport::inside::run() {
  for (;;) {
    self.wait(this, [this] { return !tasks.empty() || is_stopping; });
    if (is_stopping) return;
    const std::function<void()> task = std::move(tasks.front());
    tasks.pop_front();
    task();
  }
}

void transport::inside::stop() {
  if (std::exchange(is_stopping, true) || !is_started) return;
  home.accept = nullptr;
  home.engine = nullptr;
  self.wake(this);
  runner.join();
  for (auto& [id, one] : connections) {
    one.link.close(error(errc::closed, "this node is shutting down"));
    one.socket.write(one.link.output());
  }
  for (nodes::socket* one : std::exchange(home.sockets, {})) one->close();
  connections.clear();
  tasks.clear();
}

void transport::inside::add(connection_id id, nodes::socket& socket, std::uint64_t token,
                            const adaption& adapt) {
  link::settings wanted = make_link_settings();
  if (adapt) adapt(wanted);
  link::link made(std::move(wanted), token != 0 ? tls::role::client : tls::role::server,
                  socket.remote().address + ":" + std::to_string(group_port), transport::now());
  connections.emplace(id, simulated_connection{socket, token, std::move(made)});
  socket.on_change = [this, id] { wake(id); };
  advance(id);
}

simulated_connection* transport::inside::wake(connection_id id) {
  const auto found = connections.find(id);
  if (found == connections.end()) return nullptr;
  if (!std::exchange(found->second.is_awake, true)) post([this, id] { advance(id); });
  return &found->second;
}

void transport::inside::advance(connection_id id) {
  const auto found = connections.find(id);
  if (found == connections.end()) return;
  simulated_connection& one = found->second;
  one.is_awake = false;
  const base::time_point now = transport::now();
  while (const std::size_t count = one.link.is_down() ? 0 : one.socket.read(one.link.input_space()))
    one.link.handle_input(now, count);
  if (const auto why = one.socket.end(); why && !one.link.is_down()) one.link.handle_end(*why);
  if (!one.link.is_down() && now >= one.link.next_deadline()) one.link.handle_time(now);
  while (const std::size_t count = one.socket.write(one.link.output())) one.link.handle_output_written(count);
  report(id, one);
  if (one.is_over) {
    one.socket.close();
    std::erase(home.sockets, &one.socket);
    connections.erase(found);
  } else if (const base::time_point when = one.link.next_deadline(); when < one.armed) {
    one.armed = when;
    post_at(when, [this, id] {
      if (simulated_connection* const due = wake(id)) due->armed = base::never;
    });
  }
}

void transport::inside::report(connection_id id, simulated_connection& one) {
  std::vector<wire::message> batch;
  std::size_t bulk_bytes = 0;
  std::optional<link::down> end;
  while (auto next = one.link.next_event()) {
    if (auto* const message = std::get_if<wire::message>(&*next)) batch.push_back(std::move(*message));
    if (const auto* const done = std::get_if<link::written>(&*next)) bulk_bytes += done->bulk_bytes;
    if (auto* const down = std::get_if<link::down>(&*next)) end = std::move(*down);
    if (auto* const up = std::get_if<link::up>(&*next)) {
      one.socket.silence_max = how.silence_max;
      owner.on_up(id, one.token != 0, one.socket.remote().address, std::move(*up));
    }
  }
  if (!batch.empty()) {
    owner.on_messages(id, std::move(batch));
    owner.after_messages(follow_up::later);
  }
  if (bulk_bytes != 0) owner.on_written(id, bulk_bytes);
  one.is_over = end.has_value();
  if (end) owner.on_down(id, one.token, std::move(*end));
}

void transport::inside::end_dial(std::uint64_t token, const std::string& address,
                                 nodes::network::dialled outcome, const adaption& adapt) {
  if (outcome.made != nullptr) return add(mesh::id_of_dial(token), *outcome.made, token, adapt);
  owner.on_dial_failed(
      token, outcome.is_refused ? dial_failure::refused : dial_failure::timed_out,
      "cannot reach " + address + (outcome.is_refused ? ": Connection refused" : ": no answer"));
}

// transport.hpp gives these their signatures.
// NOLINTBEGIN(performance-unnecessary-value-param)

transport::transport(settings how, std::function<link::settings()> make_link_settings, handler& owner,
                     base::logger /*words*/)
    : inside_(std::make_shared<inside>(std::move(how), std::move(make_link_settings), owner)) {}

transport::~transport() { inside_->stop(); }
void transport::stop() { inside_->stop(); }

result<void> transport::start() {
  inside* const in = inside_.get();
  if (in->home.engine != nullptr) return error(errc::address_in_use, "the port is in use");
  in->is_started = true;
  in->home.engine = &in->owner;
  in->home.accept = [in](nodes::socket& socket) {
    in->home.sockets.push_back(&socket);
    in->post([in, &socket] { in->add(++in->accepted, socket, 0, nullptr); });
  };
  in->runner = thread(in->how.threads, "hauberk-io", [in] { in->run(); });
  return {};
}

void transport::stop_listening() { inside_->home.accept = nullptr; }
std::uint16_t transport::port() const { return group_port; }

void transport::dial(std::uint64_t token, std::string address, adaption adapt) {
  nodes::machine& home = inside_->home;
  const auto parts = mesh::split_address(address);
  const auto then = [weak = inside_->weak_from_this(), token, address,
                     adapt](nodes::network::dialled outcome) {
    const auto in = weak.lock();
    if (!in || in->is_stopping || !in->self.is_alive()) {
      if (outcome.made != nullptr) outcome.made->lose_power();
      return;
    }
    if (outcome.made != nullptr) in->home.sockets.push_back(outcome.made);
    in->post([=, raw = in.get()] { raw->end_dial(token, address, outcome, adapt); });
  };
  home.wires.connect(home, parts ? parts->host : "", home.time.now() + inside_->how.dial_timeout, then);
}

void transport::send(connection_id id, std::vector<outgoing> frames) {
  if (simulated_connection* const to = inside_->wake(id))
    for (outgoing& each : frames) to->link.send(std::move(each.frame), each.replaces);
}
void transport::send_now(connection_id id, std::vector<outgoing> frames) { send(id, std::move(frames)); }

void transport::close(connection_id id, hauberk::error why) {
  if (simulated_connection* const one = inside_->wake(id)) one->link.close(std::move(why));
}

void transport::review() {
  for (const auto& [id, one] : inside_->connections) review(id);
}
void transport::review(connection_id id) {
  inside_->post([in = inside_.get(), id] {
    if (simulated_connection* const one = in->wake(id)) one->link.review(in->make_link_settings());
  });
}

void transport::set_dial_timeout(base::duration longest) { inside_->how.dial_timeout = longest; }
void transport::set_silence(base::duration longest) { inside_->how.silence_max = longest; }

void transport::post(std::function<void()> task) { inside_->post(std::move(task)); }
void transport::dispatch(std::function<void()> task) { inside_->post(std::move(task)); }
void transport::post_long(std::function<void()> task) { inside_->post(std::move(task)); }

void transport::set_alarm(base::time_point when, std::function<void()> task) {
  const std::uint64_t number = ++inside_->alarm_number;
  if (when == base::never) return;
  inside_->post_at(when, [in = inside_.get(), number, task = std::move(task)] {
    if (number == in->alarm_number) task();
  });
}
void transport::call_after(base::duration pause, std::function<void()> task) {
  inside_->post_at(now() + pause, std::move(task));
}

base::time_point transport::now() {
  return base::time_point(std::chrono::steady_clock::now().time_since_epoch());
}

bool needs_ipv6(const std::vector<std::string>& /*addresses*/) { return false; }

std::string own_host(const std::vector<std::string>& /*peers*/, std::uint16_t /*port*/) {
  return nodes::process::current().home.address;
}

// Not simulated: strangers, round trips of the kernel, gmcast.isolate, and `fork`.
std::optional<round_trip_times> transport::round_trip(connection_id /*id*/) const { return std::nullopt; }
void transport::set_door(door_rules /*how*/) {}
void transport::pause_reading(connection_id /*id*/, base::duration /*span*/) {
  nodes::fail("calls", "a payload is large enough to be paged out");
}
net::turned_away transport::turned_away() const { return {}; }
void transport::isolate() noexcept { nodes::fail("calls", "a node cuts itself off"); }
void transport::end_isolation() {}
bool transport::is_isolated() const { return false; }

parent_only& parent_only::operator=(parent_only&& /*other*/) noexcept { return *this; }
int parent_only::open(const std::function<int()>& make) { return make(); }
void parent_only::end() noexcept {}

// NOLINTEND(performance-unnecessary-value-param)

}  // namespace hauberk::net
