// Sends a message over the link with its receiver, or over a third member.
#include "replica/output.hpp"

#include <algorithm>
#include <utility>

namespace hauberk::replica {

bool is_relayed_kind(const body& what) { return !is_one_of<fetch, fetched, join, join_refused>(what); }

void output::send_to(const uuid& process, body what) { send_many({process}, std::move(what), 0); }

void output::send_to_all(const body& what) {
  std::vector<uuid> to;
  for (const auto& [process, p] : my_.peers) {
    if (my_.is_reachable(p) && p.history == my_.history.id) to.push_back(process);
  }
  if (!to.empty()) send_many(std::move(to), what, 0);
}

void output::send_many(std::vector<uuid> to, body what, std::uint64_t credit) {
  if (credit == 0) {  // bulk goes over its own link, or is relayed as such
    std::erase_if(to, [&](const uuid& process) {
      const peer* p = my_.find_peer(process);
      if (p == nullptr || p->via.is_nil()) return false;
      send_relayed(*p, what, 0);
      return true;
    });
    if (to.empty()) return;
  }
  emit(send{std::move(to), std::make_shared<const envelope>(envelope{my_.self.number, std::move(what)}),
            credit});
}

void output::send_direct(const uuid& process, body what) {
  emit(send{{process}, std::make_shared<const envelope>(envelope{my_.self.number, std::move(what)}), 0});
}

void output::send_relayed(const peer& to, body what, std::uint64_t credit) {
  if (!is_relayed_kind(what)) return;
  const peer* middle = my_.find_peer(to.via);
  if (middle == nullptr) return;
  use_credit(*middle, credit);
  envelope made{my_.self.number, std::move(what), {my_.identity.process, to.process}};
  emit(send{{to.via}, std::make_shared<const envelope>(std::move(made)), credit});
}

// What waits for a link to another segment crosses in vain when the forwarder changes.
bool output::has_credit(const peer& p) const {
  return credit_[p].used - credit_[p].lent < my_.settings.credit_bytes / (my_.is_far(p) ? 16 : 1);
}

bool output::may_lend(const peer& p) const { return credit_[p].lent < my_.settings.credit_bytes / 2; }

void output::lend_credit(const peer& p, std::uint64_t bytes) {
  credit_[p].used += bytes;
  credit_[p].lent += bytes;
}

std::uint64_t output::return_credit(const peer& p, std::uint64_t bytes) {
  link_credit& its = credit_[p];
  if (its.used == 0) return 0;
  bytes = std::min(bytes, its.used);
  // Whose it was is not told: of both in proportion.
  its.lent = bytes == its.used ? 0 : its.lent - its.lent * bytes / its.used;
  its.used -= bytes;
  return bytes;
}

void output::refuse(const uuid& from, const std::string& why) {
  ++refused_;
  const peer* p = my_.find_peer(from);
  say(base::level::warning,
      "refused a message of " + (p != nullptr ? p->name : to_string(from)) + ": " + why);
  emit(drop_link{from, why});
}

void output::say_once(const std::string& line) {
  if (line == said_once_) return;
  said_once_ = line;
  say(base::level::info, line);
}

void output::say_late(const std::string& line) {
  if (line != late_.text) late_ = {line, my_.now};
  if (my_.now >= late_.since + my_.settings.inactive_timeout) say_once(line);
}

void output::say_often(const std::string& line) {
  warned_until_ = my_.now + my_.settings.suspect_timeout;
  const duration rest = std::chrono::seconds(line == often_.text ? 10 : 1);
  if (!often_.text.empty() && my_.now < often_.since + rest) return;
  often_ = {line, my_.now};
  say(base::level::warning, line);
}

std::string output::standing_warning() const { return my_.now < warned_until_ ? often_.text : ""; }

std::optional<effect> output::next_effect() {
  if (effects_.empty()) return std::nullopt;
  effect out = std::move(effects_.front());
  effects_.pop_front();
  return out;
}

std::optional<event> output::next_event() {
  if (events_.empty()) return std::nullopt;
  event out = std::move(events_.front());
  events_.pop_front();
  return out;
}

std::optional<event> output::next_answer() {
  const auto at = std::find_if(events_.begin(), events_.end(), [](const event& one) {
    return std::holds_alternative<fence_event>(one) || std::holds_alternative<change_event>(one);
  });
  if (at == events_.end()) return std::nullopt;
  event out = std::move(*at);
  events_.erase(at);
  return out;
}

}  // namespace hauberk::replica
