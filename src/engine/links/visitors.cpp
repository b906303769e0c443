#include "engine/links/visitors.hpp"

#include <utility>

#include "base/limits.hpp"
#include "engine/calls/members.hpp"
#include "engine/status/security_facts.hpp"
#include "link/greeting.hpp"

namespace hauberk::engine {
namespace {

constexpr std::size_t visitors_max = 8;
constexpr int tries_max = 8;  ///< for one visitor, while others change the policy

mesh::member_state state_of(const replica::member& one, const replica::member_status& is,
                            const uuid& leader) {
  return {is.held,          one.weight,       one.weight_wanted,  one.seat.process == leader,
          one.arbitrator,   one.catching_up,  is.is_suspected,    is.is_behind,
          is.backlog_bytes, is.delays.lag_ms, is.delays.stall_ms, is.delays.is_lagging};
}

}  // namespace

void visitors::welcome(const link_up& one) {
  if (strand_.is_out || one.dialled)
    return strand_.transport->close(
        one.id, error(errc::refused, "node " + settings_.name + " answers no hauberk commands now"));
  if (all_.size() >= visitors_max)  // ids rise: the one that has been here longest
    strand_.transport->close(all_.begin()->first,
                             error(errc::closed, "too many hauberk commands ask this node: try again"));
  const protection_ptr now = guard_.current();
  const applicant who{one.peer.peer, one.remote, one.peer.certificate ? &*one.peer.certificate : nullptr,
                      now->security ? &*now->security : nullptr};
  all_.try_emplace(one.id, visitor{one.peer.peer.name + " at " + one.remote, roster_.change_refusal_of(who)});
}

bool visitors::hear(net::connection_id id, const std::vector<wire::message>& batch) {
  const auto who = all_.find(id);
  if (who == all_.end()) return false;
  for (const wire::message& said : batch) hear(id, who->second, said);
  return true;
}

void visitors::hear(net::connection_id id, visitor& who, const wire::message& said) {
  const auto* wanted = std::get_if<mesh::visitor_request>(&said);
  if (wanted == nullptr || who.wanted)
    return strand_.transport->close(
        id, error(errc::refused, "a hauberk command sends one request, and nothing else"));
  who.wanted = *wanted;
  if (wanted->asks_links && wanted->options == wire::settings_wanted) return tell_settings(id);
  if (wanted->asks_links && wanted->options == wire::node_report_wanted) say(id, report_.make());
  if (wanted->asks_links) return tell_matrix(id);
  if (!who.change_refusal.empty()) return answer(id, error(errc::refused, who.change_refusal));
  if (wanted->reloads) return load_files(id, who, wanted->is_trial);
  if (const auto read = read_wish(wanted->options); read && read->front().first == "member")
    return change_member(id, who, *read, wanted->is_trial);
  settings_.log(base::level::info, "the hauberk command of " + who.name + " asks for " +
                                       (wanted->is_trial ? "a trial of " : "") + "a new policy");
  change_policy(id, who);
}

void visitors::load_files(net::connection_id id, const visitor& who, bool is_trial) {
  settings_.log(base::level::info, "the hauberk command of " + who.name + " asks " +
                                       (is_trial ? "whether the certificate files could be loaded again"
                                                 : "to load the certificate files again"));
  strand_.work_beside([this, is_trial] { return files_.load_for_visitor(is_trial); },
                      [this, id](const result<std::string>& done) { answer(id, done); });
}

void visitors::change_member(net::connection_id id, const visitor& who, const wish& wanted, bool is_trial) {
  settings_.log(base::level::info, "the hauberk command of " + who.name + " asks about the member '" +
                                       link::printable(wanted.front().second) + "': " +
                                       link::printable(wanted.back().first + '=' + wanted.back().second));
  if (wanted == wish{{"member", settings_.name}, {"evict", wanted.back().second}})
    return answer(
        id, error(errc::refused, settings_.name + " would be gone before it could answer: ask another member "
                                                  "(--peer)"));
  if (is_trial)
    return answer(id, error(errc::bad_option, "a change of a member has no dry run: leave out --dry-run"));
  // It needs no quorum: the group may be waiting for that very node.
  const std::string& name = wanted.front().second;
  if (wanted == wish{{"member", name}, {"allow", "yes"}} && name.size() <= base::limits::name_bytes_max) {
    roster_.invite(strand_.now, name);
    const auto view = strand_.replica->current_view();
    if (!view || view->find_ban(name) == nullptr) return answer(id, std::string());
  }
  ask_group(id, [&](const replica::view& in) { return change_of_member(in, wanted, roster_.knows(name)); });
}

void visitors::change_policy(net::connection_id id, visitor& who) {
  who.waits = false;
  strand_.work_beside(
      [this, options = who.wanted->options] {
        const auto read = read_wish(options);
        return read ? guard_.propose(*read) : result<guard::proposal>(read.error());
      },
      [this, id](const result<guard::proposal>& made) {
        const auto at = all_.find(id);
        if (at == all_.end()) return;  // it has gone
        if (!made) return answer(id, made.error());
        ask_group(id,
                  [&](const replica::view& in) { return made->as_change(at->second.wanted->is_trial, in); });
      });
}

// What it wants was made from a policy that is not in force any more: it is made again, from the one that is.
bool visitors::change_policy_again(net::connection_id id, visitor& who) {
  if (who.tries++ >= tries_max || strand_.is_out) return false;
  const auto view = strand_.replica->current_view();
  who.waits = !view || guard_.current()->policy_text != view->policy.text;
  if (!who.waits) change_policy(id, who);
  return true;
}

void visitors::note_policy() {
  for (auto& [id, who] : all_)
    if (who.waits) change_policy(id, who);
}

void visitors::ask_group(net::connection_id id, const changes::maker_t& make) {
  if (strand_.is_out || !strand_.is_primary || !strand_.replica->current_view())
    return answer(id, error(errc::not_primary, settings_.name + " is not in the primary component now"));
  changes_.ask(make, [this, id](const result<std::string>& done) { answer(id, done); });
}

void visitors::tell_settings(net::connection_id id) {
  const auto look = [this] {
    return security_facts_of(settings_, guard_, greetings_.entry(), files_.is_watching());
  };
  strand_.work_beside(look, [this, id](const security_facts& facts) {
    if (!all_.contains(id)) return;  // it has gone
    wire::node_report made = report_.make();
    for (const auto& [key, value] : facts) made.settings.push_back({key, value});
    say(id, std::move(made));
    tell_matrix(id);
  });
}

// As this node knows it now. Each member is a frame of its own: all of them would not fit into one.
void visitors::tell_matrix(net::connection_id id) {
  const auto view = strand_.replica->current_view();
  if (!view) {
    const std::string why = start_.trouble();
    return answer(id, error(errc::not_primary, settings_.name + " is in no view of the group yet" +
                                                   (why.empty() ? "" : ": " + why)));
  }
  const link_knowledge_ptr known = matrix_.known();
  const replica::status now = strand_.replica->current();
  const auto statuses = strand_.replica->member_statuses();
  std::vector<net::outgoing> frames;
  for (std::size_t i = 0; i < view->members.size(); ++i) {
    const replica::member& one = view->members[i];
    mesh::member_report made;
    made.state = state_of(one, statuses[i], now.leader);
    made.process = one.seat.process;
    made.name = one.name;
    made.address = strand_.mesh->address_of(made.process);
    if (const auto shown = known->certified.find(made.process); shown != known->certified.end()) {
      made.subject = shown->second->subject;
      made.names = shown->second->names;
      made.fingerprint = shown->second->fingerprint;
      made.not_after = shown->second->not_after;
    }
    if (const auto row = known->told.find(made.process); row != known->told.end()) {
      made.links.segment = row->second->segment;
      for (const mesh::told_link& link : row->second->mine)
        if (view->find_process(link.process) != nullptr) made.links.mine.push_back(link);
    }
    frames.push_back({wire::encode(wire::message(std::move(made))), 0});
  }
  strand_.transport->send(id, std::move(frames));
  mesh::visitor_answer last;
  last.text = "view " + std::to_string(now.view_number) + ", policy number " +
              std::to_string(view->policy.number) + ", as " + settings_.name + " knows it" +
              (strand_.is_primary ? "" : "; it is not in the primary component now");
  last.group = {strand_.is_primary, view->history, now.view_number};
  say(id, std::move(last));
}

void visitors::answer(net::connection_id id, const result<std::string>& what) {
  const auto at = all_.find(id);
  if (at == all_.end()) return;  // it has gone
  if (!what && what.error().code == errc::superseded && change_policy_again(id, at->second)) return;
  mesh::visitor_answer said;
  if (what) {
    said.text = *what;
  } else {
    const auto& code = what.error().code;
    said.reason = code.category() == error_category() ? static_cast<std::uint32_t>(code.value())
                                                      : static_cast<std::uint32_t>(errc::internal);
    said.text = what.error().text;
  }
  say(id, std::move(said));
}

void visitors::say(net::connection_id id, const wire::message& said) {
  strand_.transport->send(id, {net::outgoing{wire::encode(said), 0}});
}

}  // namespace hauberk::engine
