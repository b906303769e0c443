#include "simulator/provider/server.hpp"

#include "wsrep/os/http_port.hpp"
#include "wsrep/os/process.hpp"

namespace hauberk::simulator::provider {

server::server(site& its_site, machine_index its_index, bool is_only_arbitrator)
    : around(its_site),
      home(around.group.at(its_index)),
      index(its_index),
      is_arbitrator(is_only_arbitrator),
      chance_(around.group.time().stream(part::turn, index)) {}

bool server::is_up() const {
  return is_arbitrator ? home.is_running() : !processes_.empty() && processes_.back().is_alive();
}

bool server::reaches(const server& other) const {
  const network& wires = around.group.wires();
  return other.home.is_running() && !other.is_paused_ && !wires.is_blocked(index, other.index) &&
         !wires.is_blocked(other.index, index);
}

void server::start(bool founds) {
  if (is_up()) return;
  is_paused_ = false;
  if (is_arbitrator) {
    start_mode how;
    how.is_arbitrator = true;
    return home.start(how);
  }
  process& made =
      processes_.emplace_back(*this, around.group.time(), base::random(chance_.next()), around.threads);
  databases_.emplace_back(made, founds);
}

void server::end(bool is_silent) {
  if (!processes_.empty()) processes_.back().kill();
  member = nullptr;
  taking = nullptr;
  is_paused_ = disk.is_full = disk.fails_a_sync = false;
  home.crash(is_silent);
}

void server::exit(bool is_error) {
  if (is_error && !around.has_mishap)
    fail("no_person", home.name() + " ends with an error: " + database()->last_error());
  around.group.time().say(home.name(), "ends by itself");
  process::current().stop_with([this] { end(false); });
}

void server::cut_power() {
  end(true);
  disk.lose_power(chance_);
}

void server::pause() {
  is_paused_ = is_up();
  if (database() != nullptr) processes_.back().pause();
  home.pause();
}

void server::resume() {
  is_paused_ = false;
  if (database() != nullptr) processes_.back().resume();
  home.resume();
}

void server::restore(const backup& from) {
  home.restore_file(from.state_file);
  if (around.has_keepers) home.lose_history();
  saved = 0;
  disk.now = from.files;
  disk.binary_log.clear();
  disk.sync();
}

}  // namespace hauberk::simulator::provider

namespace hauberk::wsrep::os {

using simulator::provider::process;
using simulator::provider::this_server;

void end_for_restart() {
  this_server().reach(simulator::provider::moment::ended_for_restart);
  this_server().exit(false);
}

void end_with(int exit_code) { this_server().exit(exit_code != 0); }

bool has_stop_signal() { return this_server().database()->has_stop_signal(); }

bool has_child_process() { return !this_server().database()->is_open(); }

bool main_thread_waits_for(const void* /*condition*/) { return true; }

void* find_symbol(const char* name) { return this_server().database()->find_symbol(name); }

result<std::shared_ptr<void>> serve_http(const std::string& /*address*/,
                                         std::function<http_answer()> /*answer*/) {  // NOLINT(performance-*)
  return error(errc::refused, "the simulator has no sockets");
}

unsigned cores() { return 8; }
std::uint32_t random_number() { return static_cast<std::uint32_t>(process::current().chance.next()); }

std::uint64_t milliseconds_since_1970() {
  return static_cast<std::uint64_t>(process::current().now().time_since_epoch() /
                                    std::chrono::milliseconds(1));
}

}  // namespace hauberk::wsrep::os
