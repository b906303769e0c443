#include "mesh/mesh.hpp"

#include <algorithm>
#include <utility>

#include "base/assert.hpp"
#include "mesh/address.hpp"
#include "mesh/machine.hpp"

namespace hauberk::mesh {
namespace {

// A link by a policy that was given up lasts this long at most.
constexpr base::duration given_up_max = std::chrono::seconds(10);

std::string short_name(const uuid& process) { return to_string(process).substr(0, 8); }

}  // namespace

// A certificate proves a name, not a process id, and all members hear these ids. So a process that greets
// with this id may have taken it from another one. Returns the reason for both sides, if so.
std::string mesh::machine::stolen_from(const uuid& process, const std::string& name) const {
  const auto member = members.find(process);
  if (member == members.end() && !is_linked(process)) return {};
  const std::string& owner = member != members.end() ? member->second : processes.at(process).name;
  if (owner == name) return {};
  return "the process " + to_string(process) + " is " + owner + " here, and this greeting names it " + name +
         ": a process has one name";
}

// Nothing is kept of a process that has neither a link nor an address.
void mesh::machine::tidy_process(const uuid& process) {
  const auto at = processes.find(process);
  if (at == processes.end() || at->second.used || addresses.owns_any(process)) return;
  const bool has_link =
      std::ranges::any_of(links, [&](const auto& link) { return link.second.process == process; });
  if (!has_link) processes.erase(at);
}

// Each new reason is said once, not at every attempt.
void mesh::machine::note(const std::string& address, book_entry& entry, failure why,
                         const std::string& text) {
  std::string& last = entry.is_prepared ? entry.trouble_prepared : entry.trouble;
  if (last == text) return;
  last = text;
  if (is_linked(entry.owner)) {
    const process_state& owner = processes[entry.owner];
    // Not all members hear of another policy in the same moment.
    const auto level = rank(links.at(*owner.used)) < 2 ? base::level::info : base::level::warning;
    words(level, "mesh: the link to " + owner.name +
                     " cannot be replaced by a new one yet, the old one stays: " + text);
  } else {
    words(why == failure::rejected ? base::level::info : level_for(entry.owner),
          "mesh: no link to " + address + ": " + text,
          {{"address", address},
           {"dial", why == failure::rejected ? "rejected" : "unreachable"},
           {"cause", text}});
  }
}

peers mesh::machine::known() const {
  peers all;
  for (const auto& [process, state] : processes) {
    if (state.used && !state.address.empty()) {
      all.known.push_back(
          peer_address{process, state.name, state.address, state.seen == state.address ? "" : state.seen});
    }
  }
  return all;
}

void mesh::machine::tell_all() {
  const peers all = known();
  for (const auto& [process, state] : processes) {
    if (state.used) effects.emplace_back(tell{*state.used, all});
  }
}

mesh::mesh(settings how, std::uint64_t seed, base::logger words)
    : machine_(std::make_unique<machine>(std::move(how), seed, std::move(words))) {}
mesh::mesh(mesh&&) noexcept = default;
mesh& mesh::operator=(mesh&&) noexcept = default;
mesh::~mesh() = default;

void mesh::start(time_point now) {
  machine_->is_started = true;
  machine_->seed(now, machine_->how.seeds);
  machine_->schedule(now);
}

void mesh::tune(time_point now, const settings& how) {
  machine& m = *machine_;
  m.addresses.set_pauses(how.retry_min, how.retry_max);
  for (const std::string& address : m.how.seeds) {
    book_entry* const entry = m.addresses.find(address);
    if (entry == nullptr || std::ranges::find(how.seeds, address) != how.seeds.end()) continue;
    entry->is_seed = false;
    if (entry->owner.is_nil()) m.addresses.all().erase(address);  // it was never more than that
  }
  m.how.seeds = how.seeds;
  m.seed(now, how.seeds);
  m.schedule(now);
}

void mesh::handle_up(time_point now, connection_id id, bool dialled, const std::string& remote,
                     const hello& peer, std::uint64_t material) {
  machine& m = *machine_;
  HAUBERK_ASSERT(!m.links.contains(id), "a link comes up once");
  book_entry* entry = nullptr;
  std::optional<std::string> address;
  if (dialled) address = m.addresses.finish(id & ~id_of_dial(0));
  if (address) entry = m.addresses.find(*address);
  if (peer.process == m.how.self) {
    if (entry != nullptr) entry->is_self = true;
    m.close(id, errc::refused, "the peer is " + std::string(words_itself));
    return m.schedule(now);
  }
  if (const std::string why = m.stolen_from(peer.process, peer.name); !why.empty()) {
    m.close(id, errc::bad_certificate, why);
    if (entry != nullptr) {
      m.note(*address, *entry, failure::rejected, why);
      entry->due = now + m.addresses.pause(*entry);
    }
    return m.schedule(now);
  }
  if (!m.processes.contains(peer.process) && m.processes.size() >= addresses_max) {
    m.close(id, errc::refused, "too many processes are linked");
    return m.schedule(now);
  }
  if (!m.is_allowed(peer.policy_digest)) {  // it was begun before the policies changed
    m.close(id, errc::closed, "the group's policy changed while this link was made");
    if (entry != nullptr) entry->due = now + m.addresses.pause(*entry);
    return m.schedule(now);
  }
  link_state& made = m.links[id];
  made.process = peer.process;
  made.remote = remote;
  made.policy = peer.policy_digest;
  made.dialled = dialled;
  made.since = now;
  made.material = material;
  made.segment = peer.segment;
  if (entry != nullptr) m.answered(*address, *entry, peer);
  m.learn_hello(now, reachable_address(peer.address, remote), peer);
  m.learn_seen(now, peer.process, at_host(address.value_or(peer.address), remote), address.has_value());
  m.words(m.level_for(peer.process),
          "mesh: linked to " + peer.name + " (" + short_name(peer.process) + ", " +
              (dialled ? "dialled" : "accepted") + ")",
          {{"peer", peer.name}, {"address", reachable_address(peer.address, remote)}});
  m.choose(now, id, peer.process);
  m.schedule(now);
}

std::optional<peer_address> mesh::find(std::string_view name) const {
  for (const peer_address& one : machine_->known().known)
    if (one.name == name) return one;
  return std::nullopt;
}

std::vector<std::string> mesh::names() const {
  std::vector<std::string> all;
  for (const peer_address& one : machine_->known().known) all.push_back(one.name);
  return all;
}

void mesh::handle_down(time_point now, connection_id id, const hauberk::error& why) {
  machine& m = *machine_;
  const auto at = m.links.find(id);
  if (at == m.links.end()) return;
  const link_state link = at->second;
  m.links.erase(at);
  const auto process = m.processes.find(link.process);
  if (process != m.processes.end() && process->second.used == id) {
    m.lost(now, link.process, link, why);
  } else {
    m.tidy_process(link.process);
  }
  m.schedule(now);
}

void mesh::handle_dial_failed(time_point now, std::uint64_t token, failure why, const std::string& text) {
  machine& m = *machine_;
  const auto address = m.addresses.finish(token);
  if (address && m.addresses.find(*address)->is_guess && text.find(words_other_node) != std::string::npos) {
    const uuid owner = m.addresses.find(*address)->owner;
    m.addresses.all().erase(*address);
    m.tidy_process(owner);
  } else if (address) {
    book_entry& entry = *m.addresses.find(*address);
    entry.is_unreachable = why != failure::rejected;
    const bool is_self = why == failure::rejected && text.find(words_itself) != std::string::npos;
    if (is_self)
      m.words(base::level::debug, "mesh: " + *address + " is this node itself");
    else
      m.note(*address, entry, why, text);
    entry.falls_back = why == failure::rejected && entry.is_prepared;
    entry.due = now + (entry.falls_back ? m.addresses.courtesy() : m.addresses.pause(entry));
    if (is_self) {
      entry.is_self = true;
      entry.is_guess = false;
      entry.owner = {};
    } else if (why == failure::refused && entry.is_announced && !entry.owner.is_nil()) {
      if (m.is_linked(entry.owner)) {
        entry.is_announced = false;  // it lives and yet refuses here: what we were told is wrong
      } else {
        m.effects.emplace_back(peer_refused{entry.owner});
      }
    }
  }
  m.schedule(now);
}

void mesh::handle_peers(time_point now, connection_id id, const peers& told) {
  machine& m = *machine_;
  if (!m.links.contains(id)) return;
  m.follow(now, id);
  const std::size_t count = std::min(told.known.size(), addresses_max);
  for (std::size_t i = 0; i < count; ++i) m.learn(now, told.known[i], m.links.at(id).remote);
  m.schedule(now);
}

void mesh::handle_time(time_point now) {
  machine& m = *machine_;
  for (auto& [id, link] : m.links) {
    if (link.close_at <= now && !link.is_closing) m.close_duplicate(id, link);
  }
  if (m.given_up && now >= m.given_up_end) {
    m.given_up.reset();
    m.end_links(now);
  }
  m.schedule(now);
}

void mesh::renew(time_point now, std::uint64_t material) {
  machine& m = *machine_;
  m.material = material;
  unsigned turn = 0;
  for (auto& [owner, process] : m.processes) {
    if (m.plan_renewal(now, turn, process)) ++turn;
  }
  m.schedule(now);
}

void mesh::renew_link(time_point now, connection_id id) {
  machine& m = *machine_;
  const auto at = m.links.find(id);
  if (at == m.links.end()) return;
  at->second.is_worn = true;
  (void)m.plan_renewal(now, 0, m.processes[at->second.process]);
  m.schedule(now);
}

void mesh::use_policies(time_point now, policies which) {
  machine& m = *machine_;
  if (m.allowed == which) return;
  const auto before = std::exchange(m.allowed, std::move(which));
  const bool is_kept = before && before->active == m.allowed->active;
  if (!is_kept) m.given_up.reset();
  if (is_kept && before->prepared && before->prepared != m.allowed->prepared) {
    m.given_up = before->prepared;
    m.given_up_end = now + given_up_max;
  }
  m.end_links(now);
  m.move_all(now);
  m.schedule(now);
}

void mesh::use_names(time_point now, std::map<uuid, std::string> members) {
  machine& m = *machine_;
  m.members = std::move(members);
  for (const auto& [process, name] : m.members) {  // some may be back, over a link that has lasted
    const auto known = m.processes.find(process);
    if (known != m.processes.end()) known->second.is_forgotten = false;
  }
  std::vector<std::pair<connection_id, std::string>> over;
  for (auto& [id, link] : m.links) {
    if (link.is_closing) continue;
    std::string why = m.stolen_from(link.process, m.processes.at(link.process).name);
    if (why.empty()) continue;
    link.is_closing = true;  // all, before one of them is taken for another's spare
    over.emplace_back(id, std::move(why));
  }
  for (const auto& [id, why] : over) m.drop(now, id, hauberk::error(errc::bad_certificate, why));
  if (!over.empty()) m.schedule(now);
}

void mesh::tell_all() { machine_->tell_all(); }

void mesh::forget(time_point now, uuid process) {
  machine& m = *machine_;
  if (m.is_linked(process)) {
    m.processes[process].is_forgotten = true;
    return;
  }
  m.drop_addresses(now, process);
  m.tidy_process(process);
  m.schedule(now);
}

std::optional<effect> mesh::next_effect() {
  auto& effects = machine_->effects;
  if (effects.empty()) return std::nullopt;
  std::optional<effect> first(std::move(effects.front()));
  effects.pop_front();
  return first;
}

time_point mesh::next_deadline() const {
  const machine& m = *machine_;
  time_point first = base::never;
  for (const auto& [id, link] : m.links) {
    if (!link.is_closing) first = std::min(first, link.close_at);
  }
  if (m.given_up) first = std::min(first, m.given_up_end);
  if (!m.is_started) return first;
  for (const auto& [owner, process] : m.processes) first = std::min(first, process.renew_at);
  for (const auto& [address, entry] : m.addresses.all()) {
    if (m.may_dial(entry)) first = std::min(first, entry.due);
  }
  return first;
}

std::optional<connection_id> mesh::connection_of(uuid process) const {
  const auto at = machine_->processes.find(process);
  return at == machine_->processes.end() ? std::nullopt : at->second.used;
}

std::optional<uuid> mesh::process_of(connection_id id) const {
  const auto at = machine_->links.find(id);
  if (at == machine_->links.end()) return std::nullopt;
  return at->second.process;
}

bool mesh::is_linked_by(const uuid& process, const std::string& policy) const {
  const auto used = connection_of(process);
  return used && machine_->links.at(*used).policy == policy;
}

std::uint8_t mesh::segment_of(const uuid& process) const {
  const auto used = connection_of(process);
  return used ? machine_->links.at(*used).segment : 0;
}

std::string mesh::address_of(const uuid& process) const {
  const auto at = machine_->processes.find(process);
  if (at == machine_->processes.end()) return {};
  const book_entry* announced = machine_->addresses.find(at->second.address);
  return announced != nullptr && announced->is_self ? at->second.seen : at->second.address;
}

std::string mesh::trouble_with(const uuid& process) const {
  std::string found;
  for (const auto& [address, entry] : machine_->addresses.all()) {
    if (entry.owner != process) continue;
    if (!entry.trouble_prepared.empty()) return entry.trouble_prepared;
    if (found.empty()) found = entry.trouble;
  }
  if (!found.empty()) return found;
  if (machine_->addresses.owns_any(process)) return {};
  return "its address is not known here: it has to connect to this node";
}

std::size_t mesh::other_seeds() const {
  return static_cast<std::size_t>(std::ranges::count_if(
      machine_->addresses.all(), [](const auto& one) { return one.second.is_seed && !one.second.is_self; }));
}

std::vector<std::string> mesh::troubles() const {
  std::vector<std::string> lines;
  for (const auto& [address, entry] : machine_->addresses.all()) {
    if (entry.is_self || entry.trouble.empty() || machine_->is_linked(entry.owner)) continue;
    const bool named = entry.trouble.find(address) != std::string::npos;
    lines.push_back(named ? entry.trouble : address + ": " + entry.trouble);
  }
  return lines;
}

}  // namespace hauberk::mesh
