#include "tool/monitor/model/poller.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "base/limits.hpp"
#include "base/utf8.hpp"
#include "link/greeting.hpp"
#include "mesh/address.hpp"

namespace hauberk::tool::monitor {
namespace {

using namespace std::chrono_literals;

constexpr std::size_t targets_max = 3 * base::limits::members_max;
constexpr auto step_patience = 3s;  // for connecting, for the greeting, and for the answer
constexpr auto pause_after_timeout_max = 30s, pause_after_refusal_max = 300s;
constexpr auto address_lifetime = 1h;  // of a learned one that neither answers nor is reported

void clean(std::string& text) { text = base::as_utf8(link::printable(text)); }

void clean_reason(std::string& text) {
  text = base::as_utf8(link::printable(text, base::limits::reason_bytes_max));
  // The text can come from a database's users, and some terminals also obey U+0080 to U+009F.
  for (std::size_t i = 0; i + 1 < text.size(); ++i) {
    const bool is_control = text[i] == '\xC2' && static_cast<unsigned char>(text[i + 1]) < 0xA0U;
    if (is_control) text.replace(i, 2, "?");
  }
}

/// From here on, every text of a member is UTF-8 without control characters.
void clean(answer& said) {
  clean(said.name);
  clean_reason(said.last.text);
  for (mesh::member_report& member : said.members)
    for (std::string* text : {&member.name, &member.subject, &member.address}) clean(*text);
  if (!said.report) return;
  clean(said.report->waits_for);
  clean_reason(said.report->problem);
  clean_reason(said.report->task.text);
  clean_reason(said.report->activity);
  for (wire::keeper_report& keeper : said.report->keepers) clean(keeper.name);
  for (wire::membership_change& change : said.report->changes)
    for (std::string* text : {&change.member, &change.reason}) clean(*text);
}

}  // namespace

poller::poller(const std::string& own_address, const std::vector<std::string>& peers) {
  if (!own_address.empty()) find_or_add(own_address)->is_configured = true;
  for (const std::string& address : peers)
    if (target* added = find_or_add(address)) added->is_configured = added->known.is_peer = true;
}

poller::target* poller::find_or_add(const std::string& address) {
  for (target& each : targets_)
    if (each.known.address == address) return &each;
  if (targets_.size() == targets_max) return nullptr;
  targets_.emplace_back().known.address = address;
  return &targets_.back();
}

void poller::take_answer(const std::string& address, answer said) {
  target* const asked = find_or_add(address);
  if (asked == nullptr) return;
  clean(said);
  asked->known.name = said.name;
  asked->known.last =
      std::make_shared<const reading>(reading{std::move(said), unix_milliseconds(), clock::now()});
  asked->is_configured = asked->is_given = true;
  learn_addresses();
}

poller::outcome poller::request(visitor identity, const std::string& address) {
  auto line = caller::dial(address, step_patience);
  if (!line) return {line.error(), false};
  identity.patience = step_patience;
  auto said = ask_over(std::move(*line), identity, links_wish(wire::node_report_wanted), step_patience);
  if (!said) return {said.error(), true};
  clean(*said);
  if (const errc reason = reason_of(said->last); reason != errc::ok && reason != errc::not_primary)
    return {error(reason, said->last.text), true};
  return {reading{std::move(*said), unix_milliseconds(), clock::now()}, true};
}

void poller::collect(target& asked) {
  outcome done = asked.pending.get();
  if (done.answer) {
    asked.known.name = done.answer->said.name;
    asked.known.last = std::make_shared<const reading>(std::move(*done.answer));
    asked.known.is_fresh = true;
    asked.known.problem.clear();
    asked.known.is_refused = false;
    asked.useful_at = clock::now();
    asked.pause = 0s;
    return;
  }
  asked.known.last = nullptr;
  asked.known.problem = done.answer.error().text;
  clean(asked.known.problem);
  const std::error_code cause = done.answer.error().code;
  asked.known.is_refused = done.was_connected && (cause == errc::refused || cause == errc::bad_certificate);
  const auto longest = cause == errc::timed_out ? pause_after_timeout_max : pause_after_refusal_max;
  asked.pause = done.was_connected ? std::clamp(2 * asked.pause, 1s, longest) : 0s;
  asked.not_before = clock::now() + asked.pause;
}

// A member often has several addresses, such as a name and a number. The first one that works is enough.
bool poller::is_second_address(const target& candidate) const {
  if (candidate.known.name.empty()) return false;
  for (const target& other : targets_)
    if (other.known.last && other.known.name == candidate.known.name) return &other != &candidate;
  return false;
}

void poller::poll(const visitor& identity, std::chrono::milliseconds patience) {
  const auto began = clock::now();
  for (target& each : targets_) each.known.is_fresh = false;
  const auto is_ready = [](const target& each, clock::time_point until) {
    return each.pending.valid() && each.pending.wait_until(until) == std::future_status::ready;
  };
  for (target& each : targets_) {
    if (is_ready(each, began)) collect(each);
    if (!each.pending.valid() || began < each.asked_at + 3 * step_patience) continue;
    each.known.last = nullptr;  // only the resolver has no deadline
    each.known.problem = "looking up its name takes too long";
  }
  // The second pass asks the addresses that the first has learned, and second addresses that are needed now.
  std::vector<bool> is_asked;
  for (int pass = 0; pass < 2; ++pass) {
    is_asked.resize(targets_.size());
    for (std::size_t i = 0; i < targets_.size(); ++i) {
      target& each = targets_[i];
      if (is_asked[i] || each.is_given || each.pending.valid() || began < each.not_before) continue;
      if (is_second_address(each)) {
        each.known.last = nullptr;
        continue;
      }
      each.pending = std::async(std::launch::async, request, identity, each.known.address);
      each.asked_at = began;
      is_asked[i] = true;
    }
    for (target& each : targets_)
      if (is_ready(each, began + patience)) collect(each);
    learn_addresses();
  }
  std::erase_if(targets_, [&](const target& each) {
    return !each.is_configured && !each.pending.valid() && began > each.useful_at + address_lifetime;
  });
}

void poller::learn_addresses() {
  std::map<std::string, const mesh::member_report*> reported;
  for (const target& each : targets_) {
    if (!each.known.last) continue;
    const auto asked_at = mesh::split_address(each.known.address);
    for (const mesh::member_report& member : each.known.last->said.members) {
      const bool is_heard = member.state && !member.state->is_silent;
      if (asked_at && is_heard && !member.address.empty())
        reported.emplace(mesh::reachable_address(member.address, asked_at->host), &member);
    }
  }
  reported.erase("");
  for (const auto& [address, member] : reported)
    if (target* known = find_or_add(address); known != nullptr && !known->known.last)
      known->known.name = member->name;
  for (target& each : targets_) {
    const auto found = reported.find(each.known.address);
    const std::string process = found == reported.end() ? "" : to_string(found->second->process);
    if (!process.empty()) each.useful_at = clock::now();
    // The member has restarted, or the others hear it again: it may answer now.
    if (!process.empty() && process != each.reported_as) each.not_before = {};
    each.reported_as = process;
  }
}

void poller::retry_all() {
  for (target& each : targets_) each.not_before = {};
}

std::vector<contact> poller::contacts() const {
  std::vector<contact> all;
  all.reserve(targets_.size());
  for (const target& each : targets_) all.push_back(each.known);
  return all;
}

}  // namespace hauberk::tool::monitor
