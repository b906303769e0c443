#include "wsrep/provider.hpp"

#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <future>
#include <utility>

#include "wsrep/options/advice.hpp"
#include "wsrep/options/allow_list.hpp"
#include "wsrep/options/member_name.hpp"
#include "wsrep/server/shutdown.hpp"
#include "wsrep/stream/stream_reader.hpp"

namespace hauberk::wsrep {

using namespace std::chrono_literals;

namespace {

std::string own_state(const config& how) {
  return *how.get("node.state_dir") + "/" + *how.get("node.state_file");
}

std::string split_brain_words(const position_file& file) {
  return "split brain: this server went on by pc.ignore_sb, and has transactions that the running cluster "
         "lacks. A copy would discard them, so it does not join. To read them, start it with --wsrep-on=OFF. "
         "To give them up, remove " +
         file.path() + " and start it again";
}

}  // namespace

provider::provider(const abi::start& from)
    : node_(from),
      options_(node_.host.options),
      cache_(node_.host.folder, split_options(node_.host.options)) {
  if (const auto saved = node_.folder.file.load()) comes_from_galera_ = !saved->is_own && cache_.exists();
  if (const std::string remark = node_.folder.with(&folder_state::remark); !remark.empty())
    node_.host.log(log_level::warning, remark);
  const std::string path = node_.host.folder + "/hauberk.judged.gvwstate.dat";
  void* const page = page_.open(path, judged_page::bytes);
  if (page == nullptr)
    node_.host.log(log_level::warning, path + " cannot be written: " + std::strerror(errno) +
                                           ". After a crash of all servers some may need a full copy");
  node_.out.refusals.keep_in(page);
}

provider::~provider() {
  static_cast<void>(disconnect());
  if (reader_.joinable()) reader_.join();
}

abi::status provider::connect(const cluster_address& to, donor_list donors) {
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
  const std::string settings = settings_text(node_.host, to) + options_.lasting();
  const auto how = config::parse(unique_name(settings, node_.host));
  if (!how) {
    node_.host.log(log_level::error, how.error().text);
    return abi::node_failed;
  }
  if (!node_.folder.is_usable()) return abi::node_failed;
  // Tools write back what they read, and nobody is to found a group by that.
  const auto show_options = [&] {
    const auto shown = config::parse(unique_name(settings, node_.host) + "pc.bootstrap=no\n");
    if (shown) options_.expect(shown->text());
  };
  show_options();
  at_start_ = *how;
  node_.is_optimistic = is_true(*how->get("cert.optimistic_pa"));
  stop_ = std::stop_source();
  state.resume();
  node_.queue.open();
  node_.queue.set_endless(false);
  node_.life.change(&server_life::connect);
  node_.creating = node_.parted_at = 0;
  auto answer = connected_.emplace().get_future();
  reader_ = std::thread([this, settings, founds = to.founds, donors = std::move(donors)] {
    bool needs_copy = run(settings, founds ? entry::founding : entry::joining,
                          node_.folder.with(&folder_state::here), donors);
    while (needs_copy) {
      // Tables that are open may still be going on from that position.
      const auto here = state.can_refill() ? std::nullopt : node_.folder.with(&folder_state::here);
      needs_copy = run(settings + "pc.bootstrap=no\n", entry::by_copy, here, donors);
    }
  });
  const abi::status status = wait_for_connect(std::move(answer));
  show_options();  // its name may be another one by now
  return status;
}

abi::status provider::wait_for_connect(std::future<abi::status> answer) {
  while (answer.wait_for(100ms) != std::future_status::ready) {
    const bool is_pending = is_stop_signal_pending();
    if (!is_pending && !is_shutting_down()) continue;
    node_.life.change(&server_life::leave);
    stop_.request_stop();
    if (!is_pending) break;
    answer.wait_for(1s);  // its links say goodbye
    end_for_stop_signal(node_.host);
  }
  return answer.get();
}

void provider::end_connect(abi::status how) {
  if (auto waiting = std::exchange(connected_, std::nullopt)) waiting->set_value(how);
}

bool provider::run(const std::string& settings, entry way, std::optional<recovered_position> here,
                   const donor_list& donors) {
  const bool founds = way == entry::founding;
  bool is_copied = false, is_older_copy = false;
  std::string broken, kept;
  host hooks;
  hooks.write = [this](log_line line) {
    // Who is going is not to blame for what the others can no longer do.
    if (node_.life.now().is_leaving()) line.level = std::max(line.level, log_level::info);
    node_.host.log(line);
  };
  hooks.stop = stop_.get_token();
  hooks.card = node_.host.card.text();
  hooks.needs_copy = true;
  hooks.asks_for_copy = way == entry::by_copy;
  hooks.has_unplaced_state = node_.folder.with(&folder_state::is_unplaced);
  hooks.admit = ask_allow_list;
  hooks.before_copy = [this](const view& group, const std::string&) { state.expect(group); };
  hooks.take_state = [&](stream& from, const recovered_position& at) -> result<recovered_position> {
    if (node_.folder.with(
            [&](folder_state& data) { return data.has_lone_commits() && data.history() != at.history; }))
      kept = split_brain_words(node_.folder.file);
    else if (const auto refusal = copies::refusal_to_take())
      kept = refusal->text;
    if (!kept.empty()) {
      stop_.request_stop();
      return error(errc::refused, "it keeps its own data");
    }
    end_connect(abi::ok);
    is_copied = true;
    auto taken = state.take(from, at);
    if (taken) {
      here = *taken;
      is_older_copy = taken->history == at.history && taken->position < at.position;
      node_.folder.with([&](folder_state& data) { data.end_copy(*taken); });
    } else {  // the server's script does not begin again with another donor
      broken = taken.error().text;
      stop_.request_stop();
    }
    return taken;
  };
  const config how = *config::parse(settings);
  state.choose_donors(donors, how, hooks);
  hooks.may_found = founds && is_chosen();
  if (const auto taken = take_over(how, founds, hooks); !taken) {
    node_.host.log(log_level::error, taken.error().text);
    end_connect(abi::node_failed);
    return false;
  }
  std::optional<rebuilt_index> index;
  const history_replay replay = [&](const history_reader& read) {
    index = is_copied ? std::nullopt : rebuild(read, here->position);
    return index && (hooks.may_found || !node_.folder.with(&folder_state::is_apart));
  };
  auto joined = join_with_unique_name(settings, node_.host, here, hooks, replay);
  // The group accepts no copy that is older than its donor. The history may lead on from there all the same.
  hooks.asks_for_copy = false;
  if (!joined && is_older_copy)
    joined = join_with_unique_name(settings + "pc.bootstrap=no\n", node_.host, here, hooks, replay);
  if (!joined && !kept.empty()) {
    give_up(error(errc::closed, kept), false);
    return false;
  }
  if (!joined) {
    if (!broken.empty() && !node_.life.now().is_leaving()) {
      // The server asks for one copy only. It would wait for its script for ever, or end with an exit code.
      node_.host.log(log_level::error,
                     "Will never receive state. Need to abort. The copy of the state broke off: " + broken +
                         ". This server ends, and tries again at its next start");
      end_for_restart();
    }
    if (is_copied && joined.error().code == errc::state_transfer_needed && !node_.life.now().is_leaving()) {
      node_.host.log(log_level::error,
                     joined.error().text + ". This server ends, and takes a copy at its next start");
      end_for_restart();
    }
    give_up(broken.empty() ? joined.error() : error(errc::closed, broken), founds && !is_copied);
    return false;
  }
  auto in = std::make_shared<group>(std::move(*joined));
  for_signals_ = in.get();
  advise_on_security(node_.host, *in);
  node_.out.use(in);
  node_.tell_holders();
  node_.begin_waits({});
  comes_from_galera_ = false;

  stream_reader events(node_, state, hooks.may_found);
  const position_t begins_at = here ? here->position : 0;
  if (is_copied || node_.last_message == 0 || node_.last_message > begins_at) node_.last_message = begins_at;
  events.start(here, is_copied, is_copied ? std::nullopt : std::move(index));
  end_connect(abi::ok);
  const bool needs_copy = events.run(*in);
  for_signals_ = nullptr;
  while (needs_copy && in.use_count() > 1) std::this_thread::sleep_for(1ms);  // its port is needed again
  return needs_copy;
}

std::optional<rebuilt_index> provider::rebuild(const history_reader& read, position_t tables) {
  const bool is_apart = node_.folder.with(&folder_state::is_apart);
  if (is_apart && !node_.folder.with(&folder_state::cut_in)) return std::nullopt;
  auto made = rebuild_index(read, tables, node_.folder.checkpoints.load(), {}, is_apart);
  if (!made) {
    node_.host.log(log_level::info,
                   "this server does not recover from its history file: " + made.error().text);
    return std::nullopt;
  }
  const position_t from = made->checkpoint_at;
  node_.host.log(log_level::info,
                 "rebuilt the certification index at position " + std::to_string(tables) +
                     " from the history file" +
                     (from == 0 ? "" : " and the checkpoint at position " + std::to_string(from)));
  return std::move(*made);
}

void provider::give_up(const error& why, bool founds) {
  const std::string text = founds && why.code == errc::refused
                               ? "It may not be safe to bootstrap the cluster from this node: " + why.text +
                                     ". If no other server has newer data, write safe_to_bootstrap: 1 to " +
                                     node_.folder.file.path() + " and start this one again"
                               : why.text;
  if (!connected_) return node_.fail(text);
  node_.host.log(node_.life.now().is_leaving() ? log_level::info : log_level::error, text);
  end_connect(abi::node_failed);
}

// Operators and their tools decide that nobody has more: they write the 1 into grastate.dat, or delete it.
// Galera leaves the 1 in a file that it marks as useless.
bool provider::is_chosen() {
  const position_file& file = node_.folder.file;
  if (const auto saved = file.load()) return saved->may_found && (saved->is_own || !saved->history.is_nil());
  if (::access(file.path().c_str(), F_OK) == 0 || errno != ENOENT) return false;
  if (node_.folder.with(&folder_state::here))
    node_.host.log(log_level::warning, "Could not open state file for reading: " + file.path() +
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
            node_.folder.file.path() +
            " says safe_to_bootstrap: 1 with --wsrep-new-cluster. If none does, write that line at the "
            "server with the highest position (mariadbd --wsrep-recover shows it)");
  for (const std::string& older : {own_state(how), node_.host.folder + "/gvwstate.dat"})
    if (::unlink(older.c_str()) != 0 && errno != ENOENT)
      return error(errc::bad_file, older + " cannot be removed: " + std::strerror(errno));
  const std::optional<recovered_position> here = node_.folder.with(&folder_state::here);
  if (!here) return {};
  if (founds) hooks.last_message = cache_.last_transaction(*here);
  node_.host.log(log_level::info, "takes over from Galera at position " + std::to_string(here->position) +
                                      " of " + to_string(here->history));
  return {};
}

abi::status provider::disconnect() {
  const std::lock_guard hold(coming_and_going_);
  if (!reader_.joinable()) return abi::ok;
  node_.life.change(&server_life::leave);
  stop_.request_stop();
  state.stop();
  // Who has an error put to the vote hears first how it ended: else it would take its data for bad.
  constexpr auto vote_patience = 5s;
  for (const auto until = gate::clock::now() + vote_patience;
       node_.errors.is_waited_for() && gate::clock::now() < until;)
    std::this_thread::sleep_for(10ms);
  // Perhaps the server never got as far as to have appliers. But a spool does not fit into memory.
  const auto is_spooling = [](const auto& in) { return in && in->metrics().spooled_bytes != 0; };
  if (appliers_ == 0 || !is_spooling(node_.out.to())) node_.queue.set_endless(true);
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
  return node_.has_failed() ? abi::node_failed : abi::ok;
}

abi::status provider::set_options(std::string_view assignments) {
  const auto group = node_.out.to();
  if (!group) return abi::connection_failed;
  const auto done = options_.set(assignments, *group);
  node_.is_optimistic = is_true(option("cert.optimistic_pa"));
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
    node_.schema.begin_pause();  // the reader may hold the turn, and wait for room behind a held change
    node_.turn.acquire();
    const position_t last = node_.last;
    gate::end end = gate::end::timed_out;
    while (end == gate::end::timed_out && !node_.errors.is_waited_for())
      end = node_.applied.wait(last, nullptr, gate::clock::now() + 100ms);
    node_.schema.end_pause();
    if (end == gate::end::passed) return static_cast<abi::seqno>(last);
    node_.turn.release();
    if (end == gate::end::lost) return abi::no_seqno;
    std::this_thread::sleep_for(1ms);
  }
}

void provider::resume() { node_.turn.release(); }

abi::status provider::desync() {
  if (!node_.in_reach().empty()) return abi::connection_failed;  // it would not become ready with the quorum
  node_.life.change(&server_life::desync);
  node_.tell_holders();
  return abi::ok;
}

void provider::resync() {
  const auto group = node_.out.to();
  const bool is_behind = group && group->metrics().committed > node_.applied.passed();
  if (!node_.life.change(&server_life::resync, is_behind)) return;
  node_.tell_holders();
  node_.queue_synced();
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
