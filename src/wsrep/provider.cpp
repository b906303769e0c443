#include "wsrep/provider.hpp"

#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <future>
#include <utility>

#include "wsrep/advice.hpp"
#include "wsrep/allow_list.hpp"
#include "wsrep/stream_reader.hpp"

namespace hauberk::wsrep {

using namespace std::chrono_literals;

namespace {

std::string own_state(const config& how) {
  return *how.get("node.state_dir") + "/" + *how.get("node.state_file");
}

}  // namespace

provider::provider(const abi::start& from)
    : node_(from),
      options_(node_.host.options),
      file_(node_.host.folder),
      cache_(node_.host.folder, split_options(node_.host.options)) {
  here_ = node_.host.recovered;
  if (const auto saved = file_.load()) {
    // After a stop in order it knows more than the tables, which take no note of a refused transaction.
    if (saved->position) here_ = recovered_position{saved->history, *saved->position};
    if (saved->history.is_nil()) here_.reset();  // of no use, whatever the tables say
    comes_from_galera_ = !saved->is_own && cache_.exists();
    node_.set_shown(saved->servers);
  }
  if (const std::string page = node_.host.folder + "/hauberk.judged.gvwstate.dat";
      !node_.out.refusals.keep_in(page))
    node_.host.log(log_level::warning, page + " cannot be written: " + std::strerror(errno) +
                                           ". After a crash of all servers some may need a full copy");
  node_.has_left = [this] { save(false); };
  node_.has_moved = [this] { save(true); };
}

provider::~provider() {
  static_cast<void>(disconnect());
  if (reader_.joinable()) reader_.join();
}

abi::status provider::connect(const cluster_address& to, std::vector<std::string> donors) {
  const std::lock_guard hold(coming_and_going_);
  if (reader_.joinable()) reader_.join();
  if (!to.address.empty() && !to.address.starts_with("gcomm://")) {
    const std::size_t scheme = to.address.find("://");
    const std::string why = scheme == to.address.npos
                                ? "Invalid backend URI '" + to.address + "'"
                                : "Backend not supported: " + to.address.substr(0, scheme);
    node_.host.log(log_level::error,
                   "wsrep_cluster_address: " + why + ": expected gcomm://host:port,host:port");
    return abi::node_failed;
  }
  const std::string settings = unique_name(settings_text(node_.host, to), node_.host);
  const auto how = config::parse(settings);
  if (!how) {
    node_.host.log(log_level::error, how.error().text);
    return abi::node_failed;
  }
  // Tools write back what they read, and nobody is to found a group by that.
  if (const auto shown = config::parse(settings + "pc.bootstrap=no\n")) options_.expect(shown->text());
  at_start_ = *how;
  stop_ = std::stop_source();
  state.resume();
  node_.queue.open();
  node_.errors.resume();
  node_.queue.set_endless(false);
  node_.has_failed = false;
  node_.is_leaving = false;
  const auto begun = std::make_shared<std::promise<abi::status>>();
  auto answer = begun->get_future();
  reader_ = std::thread([this, settings, founds = to.founds, donors = std::move(donors), begun] {
    bool is_told = false;
    run(settings, founds, donors, [&](abi::status one) {
      if (!std::exchange(is_told, true)) begun->set_value(one);
    });
  });
  return answer.get();
}

void provider::run(const std::string& settings, bool founds, const std::vector<std::string>& donors,
                   const std::function<void(abi::status)>& begun) {
  bool is_copied = false;
  std::optional<recovered_position> copied_to;
  std::string broken;
  host hooks;
  hooks.write = [this](log_line line) {
    // Who is going is not to blame for what the others can no longer do.
    if (node_.is_leaving) line.level = std::max(line.level, log_level::info);
    node_.host.log(line);
  };
  hooks.stop = stop_.get_token();
  hooks.donors = donors;
  hooks.card = node_.host.card.text();
  hooks.needs_copy = true;
  hooks.admit = ask_allow_list;
  hooks.before_copy = [this](const view& group, const std::string&) { state.expect(group); };
  hooks.take_state = [&](stream& from, const recovered_position& at) -> result<recovered_position> {
    begun(abi::ok);
    is_copied = true;
    node_.set_shown(std::vector<uuid>{});
    is_half_copied_ = true;
    if (!file_.save({}))
      return error(errc::bad_file, file_.path() + " cannot be written: " + std::strerror(errno));
    auto taken = state.take(from, at);
    if (taken) {
      copied_to = *taken;
    } else {  // the server's script does not begin again with another donor
      broken = taken.error().text;
      stop_.request_stop();
    }
    return taken;
  };
  const config how = *config::parse(settings);
  hooks.may_found = founds && is_chosen();
  if (const auto taken = take_over(how, founds, hooks); !taken) {
    node_.host.log(log_level::error, taken.error().text);
    return begun(abi::node_failed);
  }
  auto joined = group::join(how, here_, hooks);
  if (!joined) {
    if (!broken.empty() && state.is_taking()) {
      // No table is open yet, and the server would wait for its script, which waits for a donor for ever.
      node_.host.log(log_level::error,
                     "Will never receive state. Need to abort. The copy of the state broke off: " + broken +
                         ". Start this server again");
      std::_Exit(EXIT_FAILURE);
    }
    if (is_copied) return node_.fail(broken.empty() ? joined.error().text : broken);
    const bool is_unsafe = founds && joined.error().code == errc::refused;
    node_.host.log(
        log_level::error,
        is_unsafe ? "It may not be safe to bootstrap the cluster from this node: " + joined.error().text +
                        ". If no other server has newer data, write safe_to_bootstrap: 1 to " + file_.path() +
                        " and start this one again"
                  : joined.error().text);
    return begun(abi::node_failed);
  }
  const auto in = std::make_shared<group>(std::move(*joined));
  for_signals_ = in.get();
  advise_on_security(node_.host, *in);
  node_.out.use(in);
  node_.begin_waits({});

  stream_reader events(node_, [this](state_request asked) { state.give(std::move(asked)); });
  if (is_copied) here_ = copied_to;
  const position_t begins_at = here_ ? here_->position : 0;
  if (is_copied || node_.last_message == 0 || node_.last_message > begins_at) node_.last_message = begins_at;
  events.start(founds && !here_ ? std::nullopt : here_);
  if (here_ && !is_copied) introduce(*here_);
  begun(abi::ok);
  save(true);
  events.run(*in);
  for_signals_ = nullptr;
}

// Operators and their tools decide that nobody has more: they write the 1 into grastate.dat, or delete it.
bool provider::is_chosen() const {
  if (const auto saved = file_.load()) return saved->may_found && !saved->history.is_nil();
  if (::access(file_.path().c_str(), F_OK) == 0 || errno != ENOENT) return false;
  if (here_)
    node_.host.log(log_level::warning, "Could not open state file for reading: " + file_.path() +
                                           ": this server may begin a new cluster now, and then data that "
                                           "only others have is lost");
  return true;
}

result<void> provider::take_over(const config& how, bool founds, host& hooks) {
  if (!comes_from_galera_) return {};
  if (founds && !hooks.may_found)
    return error(
        errc::refused,
        "It may not be safe to bootstrap the cluster from this node: it was not the last to leave its Galera "
        "cluster, or all were killed, and others may have newer data. Start the server whose " +
            file_.path() +
            " says safe_to_bootstrap: 1 with --wsrep-new-cluster. If none does, write that line at the "
            "server with the highest position (mariadbd --wsrep-recover shows it)");
  for (const std::string& older : {own_state(how), node_.host.folder + "/gvwstate.dat"})
    if (::unlink(older.c_str()) != 0 && errno != ENOENT)
      return error(errc::bad_file, older + " cannot be removed: " + std::strerror(errno));
  if (!here_) return {};
  if (founds) hooks.last_message = cache_.last_transaction(*here_);
  node_.host.log(log_level::info, "takes over from Galera at position " + std::to_string(here_->position) +
                                      " of " + to_string(here_->history));
  return {};
}

void provider::introduce(const recovered_position& here) {
  task one;
  one.is_alone = true;
  one.run = [this, here](void* applier, bool&) {
    view_image image;
    image.at = here;
    image.members = {node_.host.card};
    node_.state = local_state::joined;
    const bool is_connected = node_.host.connected(image);
    // With these it keeps what they have sent in parts: what became of that is told next. One more, since it
    // takes the members that it was shown before for a group that had died.
    if (const auto servers = node_.shown(); !servers.empty()) {
      image.members.clear();
      for (const uuid& one : servers) image.members.emplace_back().server = one;
      image.members.emplace_back();
    }
    if (!is_connected || !node_.host.show(image, applier))
      node_.fail("the server did not accept the position that it was recovered to");
  };
  node_.queue.push(std::move(one));
}

abi::status provider::disconnect() {
  const std::lock_guard hold(coming_and_going_);
  if (!reader_.joinable()) return abi::ok;
  node_.is_leaving = true;
  node_.state = local_state::undefined;  // load balancers send nobody here any more
  stop_.request_stop();
  state.stop();
  // Who has an error put to the vote hears first how it ended: else it would take its data for bad.
  constexpr auto vote_patience = 5s;
  for (const auto until = gate::clock::now() + vote_patience;
       node_.errors.is_waited_for() && gate::clock::now() < until;)
    std::this_thread::sleep_for(10ms);
  node_.queue.set_endless(true);  // perhaps the server never got as far as to have appliers
  if (const auto group = node_.out.to()) {
    // Without a quorum nobody can let it go: waiting for that would only hold the server up.
    const auto view = group->current_view();
    const bool has_quorum = !view || view->primary;
    const auto left = group->leave(has_quorum ? 10s : 0s);
    if (!left && has_quorum) node_.host.log(log_level::warning, left.error().text);
  }
  reader_.join();
  return abi::ok;
}

bool provider::end(std::chrono::milliseconds patience) {
  static_cast<void>(disconnect());
  for (const auto until = gate::clock::now() + patience; appliers_ != 0; std::this_thread::sleep_for(1ms))
    if (gate::clock::now() > until) return false;
  return true;
}

abi::status provider::serve(void* applier) {
  ++appliers_;
  const std::unique_ptr<void, std::function<void(void*)>> leaving(this, [this](void*) { --appliers_; });
  while (auto one = node_.queue.take(node_.duty)) {
    node_.applied.wait(one->after);
    bool is_last = false;
    one->run(applier, is_last);
    node_.queue.done(*one, !is_last);
    if (is_last) return abi::ok;
  }
  return node_.has_failed ? abi::node_failed : abi::ok;
}

void provider::save(bool is_running) {
  const std::lock_guard one_at_a_time(saving_);
  comes_from_galera_ = false;
  // Without a view the parts of transactions that came with the copy would not be known as such.
  if (is_half_copied_ && node_.shown().empty()) {
    if (!is_running) here_.reset();
    return;
  }
  is_half_copied_ = false;
  saved_position now;
  now.history = node_.history();
  now.servers = node_.shown();
  if (node_.is_unlike) {
    now.history = {};
    here_.reset();
  } else if (!is_running) {
    here_ = node_.position();
    now.position = std::min(here_->position, node_.last_message.load());
    now.may_found = node_.members().size() == 1;
  }
  if (!file_.save(now))
    node_.host.log(log_level::warning, file_.path() + " cannot be written: " + std::strerror(errno));
}

abi::status provider::set_options(std::string_view assignments) {
  const auto group = node_.out.to();
  if (!group) return abi::connection_failed;
  const auto done = options_.set(assignments, *group);
  if (done) return abi::ok;
  node_.host.log(log_level::warning, done.error().text);
  return abi::node_failed;
}

std::string provider::options() const { return options_.text(node_.out.to().get()); }

std::string provider::option(const std::string& key) const {
  if (const auto group = node_.out.to()) {
    if (const auto now = group->get_option(key)) return *now;
  } else {  // it takes a copy of the state, and is in no group yet
    const std::lock_guard hold(coming_and_going_);
    if (at_start_)
      if (const auto given = at_start_->get(key)) return *given;
  }
  return options_.own(key);
}

abi::status provider::wait_for(const abi::gtid* upto, int seconds, abi::gtid* at) {
  constexpr int seconds_max = 24 * 3600;  // the server says INT_MAX for "as long as it takes"
  return work.wait_for(
      upto, seconds < 0 ? options_.read_timeout() : std::chrono::seconds(std::min(seconds, seconds_max)), at);
}

// An applier that waits for ballots needs the reader: then this waits in its place.
abi::seqno provider::pause() {
  for (;;) {
    node_.turn.acquire();
    const position_t last = node_.last;
    gate::end end = gate::end::timed_out;
    while (end == gate::end::timed_out && !node_.errors.is_waited_for())
      end = node_.applied.wait(last, nullptr, gate::clock::now() + 100ms);
    if (end == gate::end::passed) return static_cast<abi::seqno>(last);
    node_.turn.release();
    if (end == gate::end::lost) return abi::no_seqno;
    std::this_thread::sleep_for(1ms);
  }
}

void provider::resume() { node_.turn.release(); }

void provider::resync() {
  int left = node_.desyncs;
  while (left > 0 && !node_.desyncs.compare_exchange_weak(left, left - 1)) continue;
  if (left > 0) node_.queue_synced();
}

void provider::reset_counters() {
  node_.counted.reset();
  const auto group = node_.out.to();
  node_.begin_waits(group ? group->metrics() : metrics());
}

void provider::isolate() noexcept {
  if (group* const in = for_signals_) in->isolate();
}

}  // namespace hauberk::wsrep
