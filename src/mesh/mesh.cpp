#include "mesh/mesh.hpp"

#include <algorithm>
#include <utility>

#include "base/assert.hpp"
#include "mesh/address.hpp"

namespace hauberk::mesh {
namespace {

// A link by a policy that was given up lasts this long at most.
constexpr base::duration given_up_max = std::chrono::seconds(10);

std::string short_name(const uuid& process) { return to_string(process).substr(0, 8); }

}  // namespace

// A certificate proves a name, not a process id, and all members hear these ids. So a process that greets
// with this id may have taken it from another one. Returns the reason for both sides, if so.
std::string mesh::stolen_from(const uuid& process, const std::string& name) const {
  const auto member = members_.find(process);
  if (member == members_.end() && !is_linked(process)) return {};
  const std::string& owner = member != members_.end() ? member->second : processes_.at(process).name;
  if (owner == name) return {};
  return "the process " + to_string(process) + " is " + owner + " here, and this greeting names it " + name +
         ": a process has one name";
}

// Nothing is kept of a process that has neither a link nor an address.
void mesh::tidy_process(const uuid& process) {
  const auto at = processes_.find(process);
  if (at == processes_.end() || at->second.used || owns_any(process)) return;
  const bool has_link =
      std::ranges::any_of(links_, [&](const auto& link) { return link.second.process == process; });
  if (!has_link) processes_.erase(at);
}

// Each new reason is said once, not at every attempt.
void mesh::note(const std::string& address, book_entry& entry, failure why, const std::string& text) {
  const link_state* const used = is_linked(entry.owner) ? &links_.at(*processes_[entry.owner].used) : nullptr;
  if (used != nullptr && !is_stale(*used)) return;  // the dial has crossed the peer's, and is not needed
  std::string& last = entry.is_prepared ? entry.trouble_prepared : entry.trouble;
  if (last == text) return;
  last = text;
  if (used != nullptr) {
    // Not all members hear of another policy in the same moment.
    const auto level = rank(*used) < 2 ? base::level::info : base::level::warning;
    words_(level, "mesh: the link to " + processes_[entry.owner].name +
                      " cannot be replaced by a new one yet, the old one stays: " + text);
  } else {
    words_(why == failure::rejected ? base::level::info : level_for(entry.owner),
           "mesh: no link to " + address + ": " + text,
           {{"address", address},
            {"dial", why == failure::rejected ? "rejected" : "unreachable"},
            {"cause", text}});
  }
}

peers mesh::known() const {
  peers all;
  for (const auto& [process, state] : processes_) {
    if (state.used && !state.address.empty()) {
      all.known.push_back(
          peer_address{process, state.name, state.address, state.seen == state.address ? "" : state.seen});
    }
  }
  return all;
}

void mesh::tell_all() {
  const peers all = known();
  for (const auto& [process, state] : processes_) {
    if (state.used) effects_.emplace_back(tell{*state.used, all});
  }
}

mesh::mesh(settings how, std::uint64_t seed, base::logger words)
    : how_(std::move(how)), words_(std::move(words)), chance_(seed) {}

void mesh::start(time_point now) {
  is_started_ = true;
  add_seeds(now);
  schedule(now);
}

void mesh::tune(time_point now, const settings& how) {
  how_.retry_min = how.retry_min;
  how_.retry_max = how.retry_max;
  for (const std::string& address : how_.seeds) {
    book_entry* const entry = entry_at(address);
    if (entry == nullptr || std::ranges::find(how.seeds, address) != how.seeds.end()) continue;
    entry->is_seed = false;
    if (entry->owner.is_nil()) addresses_.erase(address);  // it was never more than that
  }
  how_.seeds = how.seeds;
  add_seeds(now);
  schedule(now);
}

void mesh::handle_up(time_point now, connection_id id, bool dialled, const std::string& remote,
                     const hello& peer, std::uint64_t material) {
  HAUBERK_ASSERT(!links_.contains(id), "a link comes up once");
  const auto address = dialled ? finish_dial(id & ~id_of_dial(0)) : std::nullopt;
  book_entry* const entry = address ? entry_at(*address) : nullptr;
  if (peer.process == how_.self) {
    if (entry != nullptr) entry->is_self = true;
    close(id, errc::refused, "the peer is " + std::string(words_itself));
    return schedule(now);
  }
  if (const std::string why = stolen_from(peer.process, peer.name); !why.empty()) {
    close(id, errc::bad_certificate, why);
    if (entry != nullptr) {
      note(*address, *entry, failure::rejected, why);
      entry->due = now + pause(*entry);
    }
    return schedule(now);
  }
  if (!processes_.contains(peer.process) && processes_.size() >= addresses_max) {
    close(id, errc::refused, "too many processes are linked");
    return schedule(now);
  }
  if (!is_allowed(peer.policy_digest)) {  // it was begun before the policies changed
    close(id, errc::closed, "the group's policy changed while this link was made");
    if (entry != nullptr) entry->due = now + pause(*entry);
    return schedule(now);
  }
  link_state& made = links_[id];
  made.process = peer.process;
  made.remote = remote;
  made.policy = peer.policy_digest;
  made.dialled = dialled;
  made.since = now;
  made.material = material;
  made.segment = peer.segment;
  if (entry != nullptr) answered(*address, *entry, peer);
  learn_hello(now, reachable_address(peer.address, remote), peer);
  learn_seen(now, peer.process, at_host(address.value_or(peer.address), remote), address.has_value());
  words_(level_for(peer.process),
         "mesh: linked to " + peer.name + " (" + short_name(peer.process) + ", " +
             (dialled ? "dialled" : "accepted") + ")",
         {{"peer", peer.name}, {"address", reachable_address(peer.address, remote)}});
  choose(now, id, peer.process);
  schedule(now);
}

std::optional<peer_address> mesh::find(std::string_view name) const {
  for (const peer_address& one : known().known)
    if (one.name == name) return one;
  return std::nullopt;
}

std::vector<std::string> mesh::names() const {
  std::vector<std::string> all;
  for (const peer_address& one : known().known) all.push_back(one.name);
  return all;
}

void mesh::handle_down(time_point now, connection_id id, const hauberk::error& why) {
  const auto at = links_.find(id);
  if (at == links_.end()) return;
  const link_state link = at->second;
  links_.erase(at);
  if (connection_of(link.process) == id) {
    lost(now, link.process, link, why);
  } else {
    tidy_process(link.process);
  }
  schedule(now);
}

void mesh::handle_dial_failed(time_point now, std::uint64_t token, failure why, const std::string& text) {
  const auto address = finish_dial(token);
  if (address && entry_at(*address)->is_guess && text.find(words_other_node) != std::string::npos) {
    const uuid owner = entry_at(*address)->owner;
    addresses_.erase(*address);
    tidy_process(owner);
  } else if (address) {
    book_entry& entry = *entry_at(*address);
    entry.is_unreachable = why != failure::rejected;
    const bool is_self = why == failure::rejected && text.find(words_itself) != std::string::npos;
    if (is_self)
      words_(base::level::debug, "mesh: " + *address + " is this node itself");
    else
      note(*address, entry, why, text);
    entry.falls_back = why == failure::rejected && entry.is_prepared;
    entry.due = now + (entry.falls_back ? courtesy() : pause(entry));
    if (is_self) {
      entry.is_self = true;
      entry.is_guess = false;
      entry.owner = {};
    } else if (why == failure::refused && entry.is_announced && !entry.owner.is_nil()) {
      if (is_linked(entry.owner)) {
        entry.is_announced = false;  // it lives and yet refuses here: what we were told is wrong
      } else {
        effects_.emplace_back(peer_refused{entry.owner});
      }
    }
  }
  schedule(now);
}

void mesh::handle_peers(time_point now, connection_id id, const peers& told) {
  if (!links_.contains(id)) return;
  follow(now, id);
  const std::size_t count = std::min(told.known.size(), addresses_max);
  for (std::size_t i = 0; i < count; ++i) learn(now, told.known[i], links_.at(id).remote);
  schedule(now);
}

void mesh::handle_time(time_point now) {
  for (auto& [id, link] : links_) {
    if (link.close_at <= now && !link.is_closing) close_duplicate(id, link);
  }
  if (given_up_ && now >= given_up_end_) {
    given_up_.reset();
    end_links(now);
  }
  schedule(now);
}

void mesh::renew(time_point now, std::uint64_t material) {
  material_ = material;
  unsigned turn = 0;
  for (auto& [owner, process] : processes_) {
    if (plan_renewal(now, turn, process)) ++turn;
  }
  schedule(now);
}

void mesh::renew_link(time_point now, connection_id id) {
  const auto at = links_.find(id);
  if (at == links_.end()) return;
  at->second.is_worn = true;
  (void)plan_renewal(now, 0, processes_[at->second.process]);
  schedule(now);
}

void mesh::use_policies(time_point now, policies which) {
  if (allowed_ == which) return;
  const auto before = std::exchange(allowed_, std::move(which));
  const bool is_kept = before && before->active == allowed_->active;
  if (!is_kept) given_up_.reset();
  if (is_kept && before->prepared && before->prepared != allowed_->prepared) {
    given_up_ = before->prepared;
    given_up_end_ = now + given_up_max;
  }
  end_links(now);
  move_all(now);
  schedule(now);
}

void mesh::use_names(time_point now, std::map<uuid, std::string> members) {
  members_ = std::move(members);
  for (const auto& [process, name] : members_) {  // some may be back, over a link that has lasted
    const auto known = processes_.find(process);
    if (known != processes_.end()) known->second.is_forgotten = false;
  }
  std::vector<std::pair<connection_id, std::string>> over;
  for (auto& [id, link] : links_) {
    if (link.is_closing) continue;
    std::string why = stolen_from(link.process, processes_.at(link.process).name);
    if (why.empty()) continue;
    link.is_closing = true;  // all, before one of them is taken for another's spare
    over.emplace_back(id, std::move(why));
  }
  for (const auto& [id, why] : over) drop(now, id, hauberk::error(errc::bad_certificate, why));
  if (!over.empty()) schedule(now);
}

void mesh::forget(time_point now, uuid process) {
  if (is_linked(process)) {
    processes_[process].is_forgotten = true;
    return;
  }
  drop_addresses(now, process);
  tidy_process(process);
  schedule(now);
}

std::optional<effect> mesh::next_effect() {
  if (effects_.empty()) return std::nullopt;
  std::optional<effect> first(std::move(effects_.front()));
  effects_.pop_front();
  return first;
}

time_point mesh::next_deadline() const {
  time_point first = base::never;
  for (const auto& [id, link] : links_) {
    if (!link.is_closing) first = std::min(first, link.close_at);
  }
  if (given_up_) first = std::min(first, given_up_end_);
  if (!is_started_) return first;
  for (const auto& [owner, process] : processes_) first = std::min(first, process.renew_at);
  for (const auto& [address, entry] : addresses_) {
    if (may_dial(entry)) first = std::min(first, entry.due);
  }
  return first;
}

std::optional<connection_id> mesh::connection_of(uuid process) const {
  const auto at = processes_.find(process);
  return at == processes_.end() ? std::nullopt : at->second.used;
}

std::optional<uuid> mesh::process_of(connection_id id) const {
  const auto at = links_.find(id);
  if (at == links_.end()) return std::nullopt;
  return at->second.process;
}

bool mesh::is_linked_by(const uuid& process, const std::string& policy) const {
  const auto used = connection_of(process);
  return used && links_.at(*used).policy == policy;
}

std::uint8_t mesh::segment_of(const uuid& process) const {
  const auto used = connection_of(process);
  return used ? links_.at(*used).segment : 0;
}

std::string mesh::address_of(const uuid& process) const {
  const auto at = processes_.find(process);
  if (at == processes_.end()) return {};
  return is_own_address(at->second.address) ? at->second.seen : at->second.address;
}

std::string mesh::trouble_with(const uuid& process) const {
  std::string found;
  for (const auto& [address, entry] : addresses_) {
    if (entry.owner != process) continue;
    if (!entry.trouble_prepared.empty()) return entry.trouble_prepared;
    if (found.empty()) found = entry.trouble;
  }
  if (!found.empty()) return found;
  if (owns_any(process)) return {};
  return "its address is not known here: it has to connect to this node";
}

std::size_t mesh::other_seeds() const {
  return static_cast<std::size_t>(std::ranges::count_if(
      addresses_, [](const auto& one) { return one.second.is_seed && !one.second.is_self; }));
}

std::vector<std::string> mesh::troubles() const {
  std::vector<std::string> lines;
  for (const auto& [address, entry] : addresses_) {
    if (entry.is_self || entry.trouble.empty() || is_linked(entry.owner)) continue;
    const bool named = entry.trouble.find(address) != std::string::npos;
    lines.push_back(named ? entry.trouble : address + ": " + entry.trouble);
  }
  return lines;
}

}  // namespace hauberk::mesh
