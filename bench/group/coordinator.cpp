#include "group/coordinator.hpp"

#include <signal.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <stdexcept>

#include "bench/usage.hpp"
#include "line/probe.hpp"

namespace hauberk::bench {
namespace {

using nlohmann::json;

constexpr std::uint64_t second = 1000000000;
/// How long anything may take that is not the load itself.
constexpr std::uint64_t patience = 40 * second;
constexpr std::uint64_t lead_patience = 30 * second;

std::uint64_t nanoseconds(double seconds) { return static_cast<std::uint64_t>(seconds * 1e9); }

}  // namespace

phase phase_of(const parameters& what, double warm_up, double seconds) {
  phase made;
  made.begin = now_ns() + second / 10;
  made.from = made.begin + nanoseconds(warm_up);
  made.to = made.from + nanoseconds(seconds);
  made.middle = made.from + (made.to - made.from) / 2;
  made.size = what.size;
  made.batch = what.batch;
  made.in_flight = what.in_flight;
  made.rate = what.rate;
  made.text = what.text;
  made.counts_calls = what.counts_calls;
  return made;
}

group_result coordinator::run() {
  if (network_) result_.layout = probe(*network_);
  start();
  wait_formed();
  cast();
  start_joiners();
  if (what_.awaits_lead) await_lead();
  const site_matrix before = network_ ? network_->bytes() : site_matrix();
  load();
  if (what_.what == fault::none && what_.senders != 0 && what_.in_flight == 0 && what_.rate == 0 &&
      what_.latency_seconds > 0 && what_.fences == asker::nobody)
    measure_latency();
  compare();
  count_bytes_since(before);
  leave();
  for (member& one : members_) result_.nodes.push_back(std::move(one.result));
  return std::move(result_);
}

void coordinator::count_bytes_since(const site_matrix& before) {
  if (!network_) return;
  result_.bytes_across = network_->bytes();
  for (std::size_t source = 0; source < before.size(); ++source)
    for (std::size_t target = 0; target < before.size(); ++target)
      result_.bytes_across[source][target] -= before[source][target];
}

unsigned coordinator::newest_site() const {
  return network_ ? network_->plan().members.at(members_.size() - 1) : 0;
}

std::string coordinator::newest_host() const {
  return network_ ? network_->at(newest_site()).host() : "127.0.0.1";
}

std::string coordinator::options_of(const std::string& name, const std::string& peers) {
  std::string text = "group.name=bench; node.name=" + name + "; gmcast.peers=" + peers +
                     "; pc.wait_prim_timeout=PT30S; gmcast.listen_addr=" + newest_host() + ":";
  if (distance_) {
    const distance::ports of = distance_->open();
    text += std::to_string(of.near) + "; node.address=127.0.0.1:" + std::to_string(of.far);
    far_port_ = of.far;
  } else {
    text += "0";
  }
  if (network_) {
    text += "; gmcast.open=yes";  // a member lists only those that were started before it
    text += "; gmcast.segment=" + std::to_string(newest_site());
    if (members_.back().result.is_arbitrator) text += "; pc.arbitrator=yes";
  }
  if (peers.empty()) text += "; pc.bootstrap=yes";
  if (what_.plain) {
    text += "; socket.ssl=no";
  } else {
    const auto files = authority_.issue(name);
    text += "; socket.ssl_cert=" + files.cert + "; socket.ssl_key=" + files.key +
            "; socket.ssl_ca=" + authority_.cert();
  }
  if (!what_.cipher.empty()) text += "; socket.ssl_cipher=" + what_.cipher;
  if (!what_.compression.empty()) text += "; socket.ssl_compression=" + what_.compression;
  if (what_.window != 0) text += "; evs.send_window=" + std::to_string(what_.window);
  if (!what_.history.empty()) text += "; gcache.dir=" + what_.history + "; gcache.name=" + name + ".history";
  if (state_) {
    std::filesystem::create_directory(*state_ / name);
    text += "; node.state_dir=" + *state_ / name;
  } else {
    text += "; pc.durable=no";
  }
  if (!what_.options.empty()) text += "; " + what_.options;
  return text;
}

coordinator::member& coordinator::spawn(const std::string& mode, const std::string& peers) {
  member& made = members_.emplace_back();
  made.result.name = "n" + std::to_string(members_.size());
  made.result.is_arbitrator = network_ && network_->plan().has_arbitrator && members_.size() == what_.nodes;
  const auto at_site = network_ ? std::optional(network_->at(newest_site()).enter()) : std::nullopt;
  made.program =
      std::make_unique<process>(std::vector<std::string>{mode, options_of(made.result.name, peers)},
                                what_.logs.empty() ? folder_ / (made.result.name + ".log")
                                                   : what_.logs + "/" + made.result.name + ".log");
  return made;
}

void coordinator::start() {
  for (unsigned i = 1; i <= what_.nodes; ++i) {
    member& made = spawn("--node", peers_);
    const auto ready = await(made, "ready", now_ns() + patience);
    if (!ready) throw std::runtime_error("node " + made.result.name + " did not join: " + made.farewell);
    const unsigned port = distance_ ? far_port_ : (*ready)["port"].get<unsigned>();
    peers_ += (peers_.empty() ? "" : ",") + newest_host() + ":" + std::to_string(port);
  }
}

// Joiners are processes already, with their certificates made, and wait for the word: what is measured then
// is the join alone.
void coordinator::start_joiners() {
  for (unsigned i = 0; what_.what == fault::join && i < what_.joiners; ++i)
    spawn("--joiner", peers_).result.is_joiner = true;
}

void coordinator::wait_formed() {
  for (member& one : members_) {
    while (one.members_seen != what_.nodes)
      if (!await(one, "view", now_ns() + patience))
        throw std::runtime_error("node " + one.result.name + " left while the group formed: " + one.farewell);
  }
}

// Who leads, who sends, who suffers. A victim is the last node that fits, senders are the first ones that are
// not it.
void coordinator::cast() {
  for (member& one : members_) one.result.was_leader = ask_role(one)["leader"].get<bool>();
  if ((what_.what == fault::kill || what_.what == fault::stop) && what_.target != role::forwarder) {
    const bool leads = what_.target == role::leader;
    const auto victim = std::find_if(members_.rbegin(), members_.rend(), [&](const member& one) {
      return one.result.was_leader == leads && !one.result.is_arbitrator;
    });
    if (victim == members_.rend()) throw std::runtime_error("no node fits the fault");
    victim->result.is_victim = true;
  }
  unsigned wanted = what_.senders;
  for (std::size_t i = what_.first_sender - 1; i < members_.size(); ++i) {
    member& one = members_[i];
    if (one.result.is_victim || one.result.is_arbitrator || wanted == 0) continue;
    if (what_.fences != asker::nobody && one.result.was_leader != (what_.fences == asker::leader)) continue;
    if (what_.followers_send && one.result.was_leader) continue;
    one.result.is_sender = true;
    --wanted;
  }
}

json coordinator::ask_role(member& node) {
  node.program->write_line(json{{"do", "leader?"}}.dump());
  const auto answer = await(node, "leader", now_ns() + patience);
  if (!answer) throw std::runtime_error("node " + node.result.name + " ended: " + node.farewell);
  return *answer;
}

void coordinator::await_lead() {
  const member& sender = members_.at(what_.first_sender - 1);
  for (const std::uint64_t end = now_ns() + lead_patience; !sender.result.was_leader && now_ns() < end;) {
    begin_phase(phase_of(what_, 0, 2), false);
    for (member& one : members_) {
      const auto done = await(one, "done", now_ns() + patience);
      if (!done) throw std::runtime_error("node " + one.result.name + " ended: " + one.farewell);
      one.result.was_leader = (*done)["leader"].get<bool>();
      result_.messages_before += (*done)["sent"].get<std::uint64_t>();
    }
  }
}

// The node that forwards most between the warm-up and the fault, and is no sender.
coordinator::member& coordinator::find_forwarder(const phase& how) {
  std::vector<double> growth(members_.size());
  for (const std::uint64_t moment : {how.from, how.middle - (how.middle - how.from) / 4}) {
    sleep_until(moment);
    for (std::size_t i = 0; i < members_.size(); ++i)
      if (!members_[i].result.is_sender)
        growth[i] = ask_role(members_[i])["forwarded"].get<double>() - growth[i];
  }
  const auto most = std::ranges::max_element(growth);
  if (*most <= 0) throw std::runtime_error("--target forwarder: no node forwards payloads");
  return members_[static_cast<std::size_t>(most - growth.begin())];
}

void coordinator::begin_phase(const phase& how, bool all_send) {
  bool is_first = true;
  const auto last = std::find_if(members_.rbegin(), members_.rend(), [](const member& one) {
    return !one.result.is_victim && !one.result.is_joiner && !one.result.is_arbitrator;
  });
  for (member& one : members_) {
    const std::size_t large = all_send && last != members_.rend() && &one == &*last ? what_.large : 0;
    const bool sends = one.result.is_sender && (all_send || is_first);
    if (sends) is_first = false;
    const json command{{"do", "phase"},
                       {"begin", how.begin},
                       {"from", how.from},
                       {"middle", how.middle},
                       {"to", how.to},
                       {"sends", sends},
                       {"fences", what_.fences != asker::nobody},
                       {"size", how.size},
                       {"batch", how.batch},
                       {"in_flight", how.in_flight},
                       {"rate", how.rate},
                       {"text", how.text},
                       {"counts_calls", how.counts_calls},
                       {"large", large},
                       {"from_source", what_.from_source},
                       {"largest", all_send && !one.result.is_arbitrator ? what_.large : 0}};
    if (one.program->is_running() && !one.result.is_joiner) one.program->write_line(command.dump());
  }
}

void coordinator::strike(const phase& how, member& victim) {
  sleep_until(how.middle);
  if (what_.what != fault::stop) {
    victim.program->end();
    result_.victim_end = "killed (-9)";
    return;
  }
  victim.program->send_signal(SIGSTOP);
  sleep_until(how.middle + nanoseconds(what_.freeze_seconds));
  victim.program->send_signal(SIGCONT);
  result_.victim_end = "frozen and thawed";
}

// A joiner starts from the state of the first member, as if an application had brought it: what came after is
// its catch-up; or all, when it has no state.
void coordinator::let_join(const phase& how) {
  sleep_until(how.middle);
  member& donor = members_.front();
  donor.program->write_line(json{{"do", "where?"}}.dump());
  auto state = await(donor, "here", now_ns() + patience);
  if (!state) throw std::runtime_error("node " + donor.result.name + " ended: " + donor.farewell);
  if (what_.joins_with_nothing) state = json::object();
  (*state)["do"] = "join";
  const std::uint64_t since = now_ns();
  for (member& one : members_)
    if (one.result.is_joiner) one.program->write_line(state->dump());
  for (member& one : members_)
    if (one.result.is_joiner) await_weight(one, since);
}

void coordinator::await_weight(member& joiner, std::uint64_t since) {
  const auto milliseconds = [&] { return static_cast<double>(joiner.view_at - since) * 1e-6; };
  while (!joiner.has_weight) {
    if (!await(joiner, "view", now_ns() + patience))
      throw std::runtime_error("node " + joiner.result.name + " did not join: " + joiner.farewell);
    if (joiner.result.joined_ms < 0) joiner.result.joined_ms = milliseconds();
  }
  joiner.result.weighted_ms = milliseconds();
}

void coordinator::load() {
  const phase how = phase_of(what_, what_.warm_up, what_.seconds);
  result_.middle = how.middle;
  begin_phase(how, true);
  if (what_.what == fault::join) let_join(how);
  if (what_.target == role::forwarder) find_forwarder(how).result.is_victim = true;
  for (member& one : members_)
    if (one.result.is_victim) strike(how, one);
  for (member& one : members_) {
    if (!one.program->is_running() || one.result.is_joiner) continue;
    one.result.done = await(one, "done", std::max(how.to, now_ns()) + patience);
    if (one.result.done) {
      if (state_ && what_.what == fault::none && (*one.result.done)["keepers_present"] != what_.nodes)
        throw std::runtime_error("node " + one.result.name + " does not count all as keepers" +
                                 log_tail(one));
      continue;
    }
    if (!one.result.is_victim)
      throw std::runtime_error("node " + one.result.name + " ended under load: " + one.farewell +
                               log_tail(one));
    result_.victim_end = one.farewell;
    one.program->end();
  }
}

void coordinator::measure_latency() {
  phase how = phase_of(what_, 0.2, what_.latency_seconds);
  how.in_flight = 1;
  begin_phase(how, false);
  for (member& one : members_) {
    one.result.latency = await(one, "done", how.to + patience);
    if (!one.result.latency)
      throw std::runtime_error("node " + one.result.name + " ended: " + one.farewell + log_tail(one));
  }
}

void coordinator::compare() {
  std::uint64_t newest = 0;
  for (const member& one : members_) {
    const auto& last = one.result.latency ? one.result.latency : one.result.done;
    if (last) newest = std::max(newest, (*last)["position"].get<std::uint64_t>());
  }
  bool is_first = true;
  for (member& one : members_) {
    if (!one.program->is_running() || one.result.is_arbitrator) continue;
    one.program->write_line(json{{"do", "until"}, {"position", newest}}.dump());
    const auto agreed = await(one, "agreed", now_ns() + patience);
    if (!agreed && one.result.is_victim) {
      result_.victim_end = one.farewell;
      continue;
    }
    if (!agreed)
      throw std::runtime_error("node " + one.result.name +
                               " ended before it had everything: " + one.farewell);
    const auto count = (*agreed)["count"].get<std::uint64_t>();
    const auto digest = (*agreed)["digest"].get<std::uint64_t>();
    if (is_first) {
      result_.messages = count;
      result_.digest = digest;
    } else if (count != result_.messages || digest != result_.digest) {
      throw std::runtime_error("the nodes disagree: up to position " + std::to_string(newest) + " " +
                               one.result.name + " delivered " + std::to_string(count) +
                               " messages (digest " + std::to_string(digest) + "), others " +
                               std::to_string(result_.messages) + " (digest " +
                               std::to_string(result_.digest) + ")");
    }
    is_first = false;
  }
}

void coordinator::leave() {
  for (member& one : members_)
    if (one.program->is_running()) one.program->write_line(json{{"do", "leave"}}.dump());
  for (member& one : members_)
    if (one.program->is_running()) one.program->wait_exit(now_ns() + 10 * second);
}

std::optional<json> coordinator::await(member& from, const std::string& event, std::uint64_t deadline) {
  for (;;) {
    const auto line = from.program->read_line(deadline);
    if (!line) {
      if (now_ns() >= deadline)
        throw std::runtime_error("node " + from.result.name + " did not say '" + event + "' in time" +
                                 log_tail(from));
      from.farewell = "its process has ended" + log_tail(from);
      return std::nullopt;
    }
    json said = json::parse(*line);
    const auto& kind = said["event"].get_ref<const std::string&>();
    if (kind == "view") {
      from.members_seen = said["members"].get<std::uint64_t>();
      const auto& without = said["weightless"];
      from.has_weight = said["primary"].get<bool>() &&
                        std::find(without.begin(), without.end(), from.result.name) == without.end();
      from.view_at = said["at"].get<std::uint64_t>();
    }
    if (kind == event) return said;
    if (kind == "error") {
      from.farewell = said["text"].get<std::string>();
      return std::nullopt;
    }
  }
}

std::string coordinator::log_tail(const member& of) const {
  std::ifstream log(of.program->log());
  std::vector<std::string> lines;
  for (std::string line; std::getline(log, line);) lines.push_back(line);
  std::string text = "; its log ends:";
  for (std::size_t i = lines.size() > 8 ? lines.size() - 8 : 0; i < lines.size(); ++i)
    text += "\n  " + lines[i];
  return text;
}

}  // namespace hauberk::bench
