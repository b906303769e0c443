// Where processes are: addresses from the options, from greetings, from links and from peers, and which of
// them is dialled next. `schedule` is the one place that decides to dial.
#include <algorithm>
#include <tuple>
#include <utility>

#include "mesh/address.hpp"
#include "mesh/mesh.hpp"

namespace hauberk::mesh {

book_entry* mesh::entry_at(const std::string& address) {
  const auto at = addresses_.find(address);
  return at == addresses_.end() ? nullptr : &at->second;
}

bool mesh::is_own_address(const std::string& address) const {
  return addresses_.contains(address) && addresses_.at(address).is_self;
}

bool mesh::owns_any(const uuid& process) const {
  return std::ranges::any_of(addresses_, [&](const auto& at) { return at.second.owner == process; });
}

// Finds or adds. A full book drops the learned address that was dialled in vain most often. Null if it is
// full of seeds and of addresses of linked processes.
book_entry* mesh::obtain(const std::string& address, time_point due) {
  if (book_entry* entry = entry_at(address)) return entry;
  if (addresses_.size() >= addresses_max) {
    auto worst = addresses_.end();
    for (auto at = addresses_.begin(); at != addresses_.end(); ++at) {
      const book_entry& entry = at->second;
      if (entry.is_seed || entry.pending != 0 || is_linked(entry.owner)) continue;
      if (worst == addresses_.end() || entry.attempts > worst->second.attempts) worst = at;
    }
    if (worst == addresses_.end()) return nullptr;
    addresses_.erase(worst);
  }
  book_entry& made = addresses_[address];
  made.due = due;
  return &made;
}

// The address dialled with this token, which is over now; nothing when it was dropped meanwhile.
std::optional<std::string> mesh::finish_dial(std::uint64_t token) {
  const auto dialled = std::ranges::find(addresses_, token, [](const auto& at) { return at.second.pending; });
  if (token == 0 || dialled == addresses_.end()) return std::nullopt;
  dialled->second.pending = 0;
  return dialled->first;
}

// After the dials made so far: exponential, with jitter of its upper half.
base::duration mesh::pause(const book_entry& entry) {
  if (entry.attempts == 0) return base::duration::zero();
  base::duration whole = how_.retry_min;
  for (unsigned i = 1; i < entry.attempts && whole < how_.retry_max; ++i) whole *= 2;
  whole = std::min(whole, how_.retry_max);
  return whole / 2 + chance_.below(whole / 2 + base::duration(1));
}

// A few milliseconds, for the side that lets the other one dial first.
base::duration mesh::courtesy() {
  return std::chrono::milliseconds(10) + chance_.below(base::duration(std::chrono::milliseconds(20)));
}

void mesh::add_seeds(time_point now) {
  for (const std::string& address : how_.seeds) {
    book_entry* entry = obtain(address, now);
    if (entry == nullptr) {
      words_(base::level::warning, "mesh: too many addresses are known, " + address + " is left out");
      continue;
    }
    entry->is_seed = true;
    if (std::exchange(entry->is_guess, false)) tidy_process(std::exchange(entry->owner, {}));
  }
}

// A dial to `address` was answered by the sender of this hello.
void mesh::answered(const std::string& address, book_entry& entry, const hello& peer) {
  const uuid old = entry.owner;
  entry.is_unreachable = false;
  entry.trouble.clear();
  entry.trouble_prepared.clear();
  if (old == peer.process) return;
  const bool was_its_own = entry.is_announced && !old.is_nil();
  entry.owner = peer.process;
  entry.is_announced = false;
  if (was_its_own) {
    displace(old, peer.process, address);
  } else if (!old.is_nil()) {
    tidy_process(old);
  }
}

// The hello says where its sender listens. An address of another process changes its owner only if both have
// the same name, which the certificate proves. Otherwise a dial will show whose it is.
void mesh::learn_hello(time_point now, const std::string& address, const hello& peer) {
  process_state& process = processes_[peer.process];
  process.name = peer.name;
  process.is_forgotten = false;
  if (address.empty()) return;
  process.address = address;
  book_entry* entry = obtain(address, now);
  if (entry == nullptr || entry->is_self) return;
  const uuid old = entry->owner;
  if (old != peer.process && !old.is_nil()) {
    const auto known = processes_.find(old);
    if (!entry->is_guess && known != processes_.end() && known->second.name != peer.name) return;
    entry->owner = peer.process;
    entry->is_announced ? displace(old, peer.process, address) : tidy_process(old);
  }
  entry->owner = peer.process;
  entry->is_announced = true;
  entry->is_guess = false;
}

// An address at which this node has reached a process counts more than one from which that process came.
void mesh::learn_seen(time_point now, const uuid& process, const std::string& address, bool is_reached) {
  process_state& state = processes_.at(process);
  if (address.empty() || (state.is_reached && !is_reached)) return;
  state.seen = address;
  state.is_reached = is_reached;
  guess(now, process, address);
}

// The address may as well be a router's, or another node's. So a guess takes no address from the options or
// from a process that announced it, and a refusal there proves no death.
void mesh::guess(time_point due, const uuid& process, const std::string& address) {
  if (address.empty()) return;
  book_entry* entry = obtain(address, due);
  if (entry == nullptr || entry->is_self || entry->is_seed) return;
  if (!entry->owner.is_nil() && (!entry->is_guess || is_linked(entry->owner))) return;
  entry->is_guess = true;
  const uuid old = std::exchange(entry->owner, process);
  if (!old.is_nil()) tidy_process(old);
}

// `old` listened at `address`, where `by` answers now: it is dead. Seeds that led to it lead to its
// successor.
void mesh::displace(const uuid& old, const uuid& by, const std::string& address) {
  std::erase_if(addresses_, [&](const auto& one) {
    return one.second.owner == old && one.first != address && !one.second.is_seed;
  });
  for (auto& [other, entry] : addresses_) {
    if (entry.owner != old) continue;
    entry.owner = by;
    entry.is_announced = false;
  }
  if (is_linked(old)) {
    processes_[old].is_displaced = true;  // its link is about to break: say so then
    return;
  }
  effects_.emplace_back(peer_refused{old});
  tidy_process(old);
}

// What peers tell adds addresses, and owners where none is known. It never overrides what this node saw
// itself.
void mesh::learn(time_point now, const peer_address& told, const std::string& teller_host) {
  if (told.process == how_.self || told.process.is_nil() || is_linked(told.process)) return;
  const std::string address = reachable_address(told.address, {});
  if (address.empty()) return;
  const std::string meant = reachable_address(address, teller_host);  // it may be on the teller's machine
  const bool is_known = addresses_.contains(meant);
  const time_point due = is_known || decides(told.process) ? now : now + courtesy();
  if (meant != address) {
    guess(due, told.process, meant);
  } else if (book_entry* entry = obtain(address, due);
             entry != nullptr && !entry->is_self && (entry->owner.is_nil() || entry->is_guess)) {
    entry->is_announced = true;
    entry->is_guess = false;
    const uuid old = std::exchange(entry->owner, told.process);
    if (!old.is_nil()) tidy_process(old);
  }
  if (const auto seen = split_address(told.seen); seen && !is_wildcard(seen->host))
    guess(due, told.process, reachable_address(told.seen, is_loopback(seen->host) ? teller_host : ""));
  if (!owns_any(told.process)) return;
  process_state& process = processes_[told.process];
  if (process.name.empty()) process.name = told.name.substr(0, base::limits::name_bytes_max);
}

void mesh::drop_addresses(time_point now, const uuid& process) {
  std::erase_if(addresses_,
                [&](const auto& one) { return one.second.owner == process && !one.second.is_seed; });
  for (auto& [address, entry] : addresses_) {
    if (entry.owner != process) continue;
    entry.owner = {};
    entry.is_announced = false;
    entry.due = std::max(entry.due, now);
  }
}

// One dial at a time to one process: its addresses are alternatives.
bool mesh::may_dial(const book_entry& entry) const {
  if (entry.is_self || entry.pending != 0) return false;
  if (entry.owner.is_nil()) return true;
  if (is_linked(entry.owner)) return false;
  return std::ranges::none_of(
      addresses_, [&](const auto& at) { return at.second.pending != 0 && at.second.owner == entry.owner; });
}

// An announced address can prove a death, so only one that is known to work comes before it.
unsigned mesh::preference(const std::string& address, const book_entry& entry) const {
  const auto owner = processes_.find(entry.owner);
  if (owner != processes_.end() && owner->second.is_reached && owner->second.seen == address) return 0;
  return entry.is_announced ? 1 : 2;
}

// The address that has waited longest goes first, so that some which never answer do not keep the turn.
void mesh::schedule(time_point now) {
  if (!is_started_) return;
  std::vector<address_book::value_type*> due;
  for (auto& one : addresses_)
    if (one.second.due <= now && may_dial(one.second)) due.push_back(&one);
  std::ranges::sort(due, {}, [this](const address_book::value_type* one) {
    return std::tuple(one->second.due, preference(one->first, one->second), std::string_view(one->first));
  });
  for (auto* one : due)
    if (may_dial(one->second)) begin_dial(one->first, one->second, true);
  renew_due(now);
}

std::vector<std::string> mesh::addresses_of(std::string_view name) const {
  const auto peer = find(name);
  if (!peer) return {};
  const process_state& process = processes_.at(peer->process);
  std::vector<std::string> all;
  const auto add = [&](const std::string& address) {
    if (!address.empty() && !is_own_address(address) && std::ranges::find(all, address) == all.end())
      all.push_back(address);
  };
  if (process.is_reached) add(process.seen);
  add(process.address);
  add(process.seen);
  for (const auto& [address, entry] : addresses_)
    if (entry.is_seed && entry.owner == peer->process) add(address);  // its port may be forwarded
  return all;
}

void mesh::note_reached(time_point now, const uuid& process, const std::string& address) {
  if (is_linked(process)) learn_seen(now, process, address, true);
}

}  // namespace hauberk::mesh
