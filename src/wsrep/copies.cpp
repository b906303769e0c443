#include "wsrep/copies.hpp"

#include <algorithm>
#include <future>
#include <memory>
#include <system_error>
#include <utility>

#include "wsrep/advice.hpp"
#include "wsrep/shutdown.hpp"
#include "wsrep/tunnel.hpp"

namespace hauberk::wsrep {
namespace {

using namespace std::chrono_literals;
using clock = std::chrono::steady_clock;

/// Who starts the server, as systemd, takes a line in its log for a sign of life.
constexpr auto progress_period = 10s;
/// The joiner's script makes itself ready first; a joiner that dies ends the stream.
constexpr auto request_patience = 900s;
/// After 10 s the joiner asks another server.
constexpr auto answer_patience = 8s;

class held_schema {
 public:
  explicit held_schema(schema_hold& of) : of_(of) { of_.begin_copy(); }
  held_schema(const held_schema&) = delete;
  held_schema& operator=(const held_schema&) = delete;
  ~held_schema() { of_.end_copy(); }

 private:
  schema_hold& of_;
};

std::string size_of(std::uint64_t bytes) {
  return std::to_string(bytes >> 20U) + "." + std::to_string((bytes >> 10U) % 1024 * 10 / 1024) + " MiB";
}

}  // namespace

result<copies::script_end> copies::watch(std::optional<script_end>& end, tunnel& way, const std::string& what,
                                         bool needs_other) {
  const auto begun = clock::now();
  auto told = begun;
  for (;;) {
    // Once the joiner's script has ended the server opens its tables, and then takes the signal itself.
    if (needs_other && is_stop_signal_pending() && has_child_process()) end_for_stop_signal(of_.host);
    {
      std::unique_lock hold(mutex_);
      changed_.wait_for(hold, 100ms, [&] { return is_stopping_ || end; });
      if (end) return *std::exchange(end, std::nullopt);
      if (is_stopping_) return error(errc::interrupted, "the server stops");
    }
    if (const auto word = way.heard(); !word && needs_other) return word.error();
    if (clock::now() - told < progress_period) continue;
    told = clock::now();
    const auto seconds = std::chrono::duration_cast<std::chrono::seconds>(told - begun).count();
    of_.host.log(log_level::info,
                 what + ": " + size_of(way.bytes()) + " in " + std::to_string(seconds) + " s");
  }
}

void copies::end_with(std::optional<script_end>& which, const script_end& how) {
  const std::lock_guard hold(mutex_);
  which = how;
  changed_.notify_all();
}

void copies::taken(const std::optional<recovered_position>& upto, int code) {
  end_with(taken_, {code, upto});
}
void copies::given(int code) { end_with(given_, {code, {}}); }

void copies::stop() {
  std::vector<std::thread> givers;
  {
    const std::lock_guard hold(mutex_);
    is_stopping_ = true;
    changed_.notify_all();
    givers.swap(givers_);
  }
  for (std::thread& one : givers) one.join();
}

bool copies::is_stopping() const {
  const std::lock_guard hold(mutex_);
  return is_stopping_;
}

void copies::resume() {
  const std::lock_guard hold(mutex_);
  is_stopping_ = false;
}

// ---- the joiner ----

void copies::expect(const view& group) {
  members_ = {of_.host.card};
  for (const member& one : group.members)
    if (server_card card = server_card::of(one); card.server != of_.host.card.server)
      members_.push_back(std::move(card));
  std::ranges::sort(members_, &server_card::is_before);
}

// The server starts its script from an applier, which exists once `connect` has returned.
std::optional<std::string> copies::ask_server(const recovered_position& at) {
  const auto request = std::make_shared<std::promise<std::optional<std::string>>>();
  auto answer = request->get_future();
  task one;
  one.is_alone = true;
  one.run = [this, request, at, members = members_](void*, bool&) {
    view_image image;
    image.at = at;
    image.members = members;
    of_.state = local_state::joiner;
    request->set_value(of_.host.connected(image) ? of_.host.request_copy() : std::nullopt);
  };
  of_.queue.push(std::move(one));
  while (answer.wait_for(100ms) != std::future_status::ready) {
    const std::lock_guard hold(mutex_);
    if (is_stopping_) return std::nullopt;
  }
  return answer.get();
}

void copies::lead(tunnel& way, const script_address& to) const {
  const auto words = [port = std::to_string(to.port)](const std::string& where) {
    return "the script that takes the copy listens at " + where + ":" + port +
           ", where other machines can reach it. Only this provider needs to: set ";
  };
  if (!to.is_loopback()) {
    of_.host.log(log_level::warning, words(to.host) +
                                         "wsrep_sst_receive_address=127.0.0.1:" + std::to_string(to.port) +
                                         ", and for mariabackup sockopt=bind=127.0.0.1 in a section [sst]");
    return way.lead_to(to, {});
  }
  way.lead_to(to, [this, words] {
    of_.host.log(level_of_risk(of_.host.address), words("*") + "sockopt=bind=127.0.0.1 in a section [sst]");
  });
}

result<recovered_position> copies::take(stream& from, const recovered_position& at) {
  const auto request = ask_server(at);
  if (!request)
    return error(errc::refused, "the server's request for a copy has failed: the reason is above");
  if (request->empty())
    return error(errc::state_transfer_needed, "a server cannot take a copy of the state while it runs");
  if (!of_.folder.with(&folder_state::begin_copy))  // the script changes nothing before the donor's speaks
    return error(errc::bad_file, "its beginning cannot be noted: the reason is above");
  tunnel way(from);
  if (const auto script = script_address::find(*request)) lead(way, *script);
  way.run();
  const std::string what = "takes a copy of the state from " + from.peer();
  of_.host.log(log_level::info, what);
  if (auto sent = way.tell(*request); !sent) return sent.error();
  const auto end = watch(taken_, way, what, true);
  if (!end) return end.error();
  if (end->code != 0 || !end->upto)
    return error(errc::refused, "the script that takes a copy of the state has failed, code " +
                                    std::to_string(end->code) + ": the reason is above");
  of_.state = local_state::joined;
  // The server names the last transaction in its tables; the donor had applied all up to `at` before.
  return end->upto->history == at.history ? std::max(*end->upto, at) : *end->upto;
}

// ---- the donor ----

void copies::give(state_request asked) {
  const std::lock_guard hold(mutex_);
  // A joiner that starts again has forgotten whose script failed. Refused once, it asks the others first.
  if (is_stopping_ || has_failed_.exchange(false)) return;
  if (asked.has)
    of_.host.log(log_level::info, asked.to.peer() + " asks for a copy of the state: it has " +
                                      to_string(asked.has->history) + ":" +
                                      std::to_string(asked.has->position) +
                                      ", and no history (gcache.size) leads from there to now");
  try {
    givers_.emplace_back([this, to = std::make_shared<stream>(std::move(asked.to)), at = asked.at.position] {
      serve(*to, at);
    });
  } catch (const std::system_error& why) {  // the joiner asks another server
    of_.host.log(log_level::warning,
                 std::string("no thread is left to give a copy of the state: ") + why.what());
  }
}

void copies::serve(stream& to, position_t at) {
  // The joiner gives up its data once it is answered. By then the tables here have all that it counts on: it
  // may have been the only one with some of that.
  for (const auto until = clock::now() + answer_patience;
       of_.applied.wait(at, nullptr, clock::now() + 100ms) != gate::end::passed;)
    if (is_stopping() || of_.has_failed || clock::now() > until) return;
  tunnel way(to);
  ++of_.givers;
  const auto done = serve(way, to.peer());
  of_.state = local_state::joined;
  --of_.givers;
  of_.queue_synced();
  has_failed_ = !done;
  if (!done)
    return of_.host.log(log_level::warning,
                        "State transfer to " + to.peer() + " failed: " + done.error().text);
  // What the script has sent may still be on its way: the joiner ends the stream.
  while (way.heard() && !is_stopping()) std::this_thread::sleep_for(20ms);
}

result<void> copies::serve(tunnel& way, const std::string& peer) {
  const auto port = way.listen([this](const std::string& line) { of_.host.log(log_level::warning, line); });
  if (!port) return port.error();
  way.run();
  std::string request;
  for (const auto until = clock::now() + request_patience; request.empty();) {
    const auto word = way.heard();
    if (!word) return word.error();
    if (*word) request = **word;
    if (is_stopping()) return error(errc::interrupted, "the server stops");
    if (clock::now() > until) return error(errc::timed_out, "no request came");
    std::this_thread::sleep_for(5ms);
  }
  if (const auto script = script_address::find(request)) request = with_port(request, *script, *port);
  {
    const std::lock_guard hold(mutex_);
    given_.reset();  // of an older one
  }
  const std::string what = "gives " + peer + " a copy of the state";
  const auto hold = std::make_shared<std::optional<held_schema>>();  // until the script has ended
  task one;
  one.is_alone = true;
  one.run = [this, request, what, hold](void* applier, bool&) {
    if (request.starts_with("mariabackup")) hold->emplace(of_.schema);
    of_.state = local_state::donor;
    of_.host.log(log_level::info, what + " at position " + std::to_string(of_.applied.passed()));
    if (!of_.has_quorum || !of_.host.give_copy(applier, request, of_.position())) given(-1);
  };
  of_.queue.push(std::move(one));
  // A server that gives a copy may be nothing else until its script has ended, which it soon does without the
  // joiner.
  const auto end = watch(given_, way, what, false);
  if (!end) return end.error();
  if (end->code != 0) return error(errc::refused, "the server's script has failed: the reason is above");
  return {};
}

}  // namespace hauberk::wsrep
