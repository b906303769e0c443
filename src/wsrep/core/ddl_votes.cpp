#include "wsrep/core/ddl_votes.hpp"

#include <algorithm>
#include <cstring>

#include "base/format.hpp"
#include "wsrep/server/abi.hpp"
#include "wsrep/server/view_image.hpp"

namespace hauberk::wsrep {
namespace {

using decision = ddl_status::decision;

uuid server_in(std::string_view bytes) {
  uuid server;
  if (bytes.size() == server.bytes.size()) std::memcpy(server.bytes.data(), bytes.data(), bytes.size());
  return server;
}

std::string bytes_of(const uuid& server) {
  return {reinterpret_cast<const char*>(server.bytes.data()), server.bytes.size()};
}

ddl_outcome result_in(const wire::DdlVote& vote) {
  return {vote.has_failed(), vote.error(), vote.is_partial()};
}

/// A success needs half of the voters, and a failure more. If all have voted and none has that, the most
/// frequent result counts, and among those a success or else the first.
std::optional<ddl_outcome> verdict_of(const std::vector<ddl_outcome>& results, std::size_t voters) {
  const auto support_of = [&](const ddl_outcome& result) {
    const auto agrees = [&](const ddl_outcome& other) { return result.agrees_with(other); };
    const auto half_votes = 2 * static_cast<std::size_t>(std::ranges::count_if(results, agrees));
    return half_votes + (result.has_failed ? 0 : 1);
  };
  const auto best = std::ranges::max_element(results, {}, support_of);
  if (best == results.end()) return std::nullopt;
  return support_of(*best) > voters || results.size() == voters ? std::optional(*best) : std::nullopt;
}

}  // namespace

bool ddl_votes::statement::has_result_of(const uuid& server) const {
  return std::ranges::any_of(results, [&](const auto& each) { return each.first == server; });
}

// ---- the log ----

void ddl_votes::start(position_t here, data are) {
  statements_.clear();
  settled_.clear();
  servers_.clear();
  started_at_ = here;
  view_at_ = begun_ = sends_settled_at_ = 0;
  is_member_ = is_refuted_ = false;
  expects_joiners_ = true;
  began_with_ = are;
  if (are == data::unconfirmed) statements_[here].own.emplace().set_kind(wire::DdlVote::RESULT);
}

void ddl_votes::note_servers(const view& now) {
  servers_.clear();
  for (const std::string& name : now.evicted) older_servers_.erase(name);
  for (const member& each : now.members) {
    if (each.arbitrator) continue;
    const server_card card = server_card::of(each);
    if (card.votes_on_ddl) {
      servers_[card.server] = each.name;
      older_servers_.erase(each.name);
    } else {
      older_servers_.insert(each.name);
    }
  }
}

void ddl_votes::take_view(const view& now, bool is_own) {
  is_member_ = is_own;
  repeat();
  if (now.start <= view_at_) return;  // it comes again when the quorum is back
  view_at_ = now.start;
  note_servers(now);
  is_durable_ = now.policy.find("pc.durable=yes\n") != std::string::npos;
  const bool is_formed_anew = now.joined.size() == now.members.size();
  for (auto& [change, ddl] : statements_) {
    if (ddl.status.is_final) continue;
    ddl.voters.emplace();
    for (const auto& [server, name] : servers_) ddl.voters->insert(server);
    if (ddl.status.decided == decision::open && ddl.origin && !servers_.contains(*ddl.origin)) {
      ddl.status.decided = ddl.runs_if_orphaned ? decision::run : decision::skip;
      ddl.status.verdict.has_failed = !ddl.runs_if_orphaned;
      ddl.orphaned_at = now.start;
    }
    if (is_formed_anew && !ddl.is_nonblocking) {
      ddl.orphaned_at = now.start;
      ddl.unheard.emplace();
      ddl.is_guess = ddl.status.decided == decision::skip && !is_durable_;
    }
    if (ddl.unheard) {
      ddl.unheard->insert(now.joined.begin(), now.joined.end());
      std::erase_if(*ddl.unheard, [&](const std::string& name) {
        return std::ranges::none_of(servers_, [&](const auto& each) { return each.second == name; });
      });
    }
    settle(change, ddl);
  }
}

void ddl_votes::take_message(position_t at, std::string_view sender, const wire::Message& message) {
  const wire::DdlVote& vote = message.vote();
  if (message.has_vote() && vote.kind() == wire::DdlVote::SETTLED) {
    const bool began_within = vote.change() <= started_at_ && started_at_ < vote.orphaned_at();
    const bool has_counted_votes = began_with_ == data::unconfirmed && vote.change() == started_at_;
    is_refuted_ = is_refuted_ || (began_within && !has_counted_votes && began_with_ != data::apart);
  } else if (message.has_vote()) {
    hear_vote(vote);
  }
  hear_position(sender, message);
  if (message.has_ddl()) statements_[at] = {server_in(message.server()), message.ddl().runs_if_orphaned()};
}

void ddl_votes::leave_to_end(position_t change) {
  const auto found = statements_.find(change);
  if (found == statements_.end()) return;
  statement& ddl = found->second;
  ddl.is_nonblocking = true;
  ddl.unheard.reset();
  ddl.is_guess = false;
  if (std::exchange(ddl.status.is_lost, false)) ddl.status.is_final = false;
  settle(change, ddl);
}

// No server passes a statement before its verdict. One whose data are in doubt says so in its answer.
// Data that are apart go on only if no server has more, and then nobody is left to copy from.
void ddl_votes::hear_position(std::string_view sender, const wire::Message& message) {
  const bool is_transaction = message.flags() != 0 && (message.flags() & abi::rolls_back) == 0;
  const bool has_sound_data = is_transaction || (message.answers() != 0 && message.stand() != wire::APART);
  const auto server = std::ranges::find(servers_, sender, [](const auto& each) { return each.second; });
  for (auto& [change, ddl] : statements_) {
    if (ddl.status.is_final || !ddl.unheard || server == servers_.end()) continue;
    const bool is_known = ddl.origin || ddl.status.decided != decision::open;
    const bool is_answer = message.answers() != 0, has_position = message.seen() >= change;
    const bool has_passed = has_position && (has_sound_data || (is_answer && ddl.is_guess));
    const bool is_heard = (is_answer && (has_position || !ddl.is_guess)) || message.vote().change() == change;
    if (is_known && has_passed && !ddl.has_result_of(server->first) && began_with_ != data::apart) {
      ddl.status.is_lost = true;
      conclude(change, ddl);
    } else if (is_heard) {
      ddl.unheard->erase(server->second);
      settle(change, ddl);
    }
  }
}

void ddl_votes::hear_vote(const wire::DdlVote& vote) {
  const auto found = statements_.find(vote.change());
  if (found == statements_.end()) return;
  auto& [change, ddl] = *found;
  ddl_status& status = ddl.status;
  const uuid server = server_in(vote.server());
  if (status.decided == decision::open) {
    status.decided = vote.kind() == wire::DdlVote::SKIP     ? decision::skip
                     : vote.kind() == wire::DdlVote::CANCEL ? decision::cancel
                                                            : decision::run;
    status.verdict = result_in(vote);
    status.replacement = vote.replacement();
    status.grants.assign(vote.grants().begin(), vote.grants().end());
  }
  if (!ddl.voters) {
    ddl.voters.emplace();
    for (const std::string& voter : vote.voters()) ddl.voters->insert(server_in(voter));
  }
  if (vote.kind() == wire::DdlVote::RESULT && !ddl.has_result_of(server)) {
    ddl.results.emplace_back(server, result_in(vote));
    if (status.is_final) return name_if_outvoted(change, ddl, server, result_in(vote));
    status.has_ended_streams = status.has_ended_streams || vote.has_ended_streams();
  }
  settle(change, ddl);
}

void ddl_votes::settle(position_t change, statement& ddl) {
  ddl_status& status = ddl.status;
  const bool lacks_answers = ddl.unheard && !ddl.unheard->empty();
  if (status.is_final || status.decided == decision::open || lacks_answers) return;
  if (status.decided == decision::run && !ddl.is_nonblocking) {
    std::vector<ddl_outcome> results;
    for (const auto& [server, result] : ddl.results)
      if (ddl.voters->contains(server)) results.push_back(result);
    const std::optional<ddl_outcome> verdict = verdict_of(results, ddl.voters->size());
    if (!verdict) return;
    status.verdict = *verdict;
  }
  conclude(change, ddl);
}

void ddl_votes::conclude(position_t change, statement& ddl) {
  ddl_status& status = ddl.status;
  status.is_final = true;
  status.is_past = !is_member_;
  const bool has_succeeded = !status.is_lost && status.decided == decision::run && !status.verdict.has_failed;
  if (!ddl.origin && !has_succeeded) is_refuted_ = true;
  for (const auto& [server, result] : ddl.results) name_if_outvoted(change, ddl, server, result);
}

// Else its own log alone would say why it leaves.
void ddl_votes::name_if_outvoted(position_t change, const statement& ddl, const uuid& server,
                                 const ddl_outcome& result) {
  const bool has_verdict = !ddl.status.is_lost && ddl.status.decided == decision::run;
  const bool is_outvoted = has_verdict && !result.agrees_with(ddl.status.verdict);
  if (is_outvoted && server != own_ && servers_.contains(server))
    common_.say(
        log_level::info,
        fmt::format("{} leaves the group, since its data differ from the others': the DDL at position "
                    "{} has {} there, and {} in the cluster. Start it again unless it does so by itself, and "
                    "it takes an SST",
                    servers_.at(server), change, result.text(), ddl.status.verdict.text()));
}

// Commits may pass non-blocking DDL before its decision is in the log. One that the sequencer has voided
// never gets a verdict.
void ddl_votes::forget(position_t upto) {
  if (upto >= sends_settled_at_) sends_settled_at_ = 0;
  std::erase_if(statements_, [&](const auto& each) {
    const auto& [change, ddl] = each;
    const bool may_yet_vote = ddl.own || (ddl.is_nonblocking && ddl.origin == own_);
    const bool is_over = ddl.status.is_final ? !(is_member_ && vote_due(ddl)) : !may_yet_vote;
    return change <= upto && change != begun_ && is_over;
  });
}

// ---- this server's part ----

bool ddl_votes::begin(position_t change) {
  if (common_.life().is_leaving() && !is_final(change)) return false;
  begun_ = change;
  return true;
}

void ddl_votes::say(position_t change, const wire::DdlVote& vote) {
  if (const auto found = statements_.find(change); found != statements_.end()) found->second.own = vote;
}

void ddl_votes::disown(position_t change) {
  const auto found = statements_.find(change);
  if (found == statements_.end() || found->second.origin != own_) return;
  wire::DdlVote& vote = found->second.own.emplace();
  vote.set_kind(found->second.runs_if_orphaned ? wire::DdlVote::RUN : wire::DdlVote::SKIP);
  vote.set_has_failed(!found->second.runs_if_orphaned);
}

void ddl_votes::end(position_t change) {
  if (begun_ == change) begun_ = 0;
  const auto found = statements_.find(change);
  if (found == statements_.end()) return;
  const statement& ddl = found->second;
  if (ddl.orphaned_at == 0 || !ddl.status.is_final || ddl.status.is_past || ddl.is_nonblocking) return;
  if (ddl.status.is_lost || (is_durable_ && !ddl.unheard)) return;
  // It would refute this server's own tables after a crash before that view. In memory, the newest go on even
  // so.
  if (is_durable_) sends_settled_at_ = std::max(sends_settled_at_, ddl.orphaned_at);
  wire::DdlVote& vote = settled_.emplace_back();
  vote.set_change(change);
  vote.set_kind(wire::DdlVote::SETTLED);
  vote.set_orphaned_at(ddl.orphaned_at);
}

// The origin may want to skip a statement that a view has let run meanwhile. Its result counts then. A result
// behind the verdict only tells the others why this server leaves. A server that has formed the group alone
// answers nobody, so it votes also on a statement that it skips.
std::optional<wire::DdlVote> ddl_votes::vote_due(const statement& ddl) const {
  const ddl_status& status = ddl.status;
  std::optional<wire::DdlVote> vote;
  if (status.decided == decision::open && ddl.origin == own_) {
    vote = ddl.own;
  } else if (status.decided == decision::skip && !status.is_final) {
    vote.emplace().set_kind(wire::DdlVote::SKIP);
  } else if (status.decided == decision::run && ddl.own && !ddl.is_nonblocking && !ddl.has_result_of(own_)) {
    const bool has_run = ddl.own->kind() == wire::DdlVote::RESULT || ddl.own->kind() == wire::DdlVote::SKIP;
    const bool is_news = !status.is_final || !result_in(*ddl.own).agrees_with(status.verdict);
    if (has_run && is_news) vote.emplace(*ddl.own).set_kind(wire::DdlVote::RESULT);
  }
  return vote && ddl.sent != vote->kind() ? vote : std::nullopt;
}

std::optional<wire::DdlVote> ddl_votes::take_owed() {
  if (!is_member_) return std::nullopt;
  if (!settled_.empty() && sends_settled_at_ == 0) {
    wire::DdlVote vote = std::move(settled_.back());
    settled_.pop_back();
    return vote;
  }
  for (auto& [change, ddl] : statements_) {
    std::optional<wire::DdlVote> vote = vote_due(ddl);
    if (!vote || (ddl.is_guess && expects_joiners_)) continue;
    ddl.sent = vote->kind();
    vote->set_change(change);
    vote->set_server(bytes_of(own_));
    if (ddl.status.decided == decision::open)
      for (const auto& [server, name] : servers_) vote->add_voters(bytes_of(server));
    return vote;
  }
  return std::nullopt;
}

void ddl_votes::note_unsent(const wire::DdlVote& vote) {
  if (vote.kind() == wire::DdlVote::SETTLED) settled_.push_back(vote);
  repeat();
}

void ddl_votes::repeat() {
  for (auto& [change, ddl] : statements_) ddl.sent.reset();
}

// ---- questions ----

ddl_status ddl_votes::status_of(position_t change) const {
  const auto found = statements_.find(change);
  return found == statements_.end() ? ddl_status() : found->second.status;
}

bool ddl_votes::is_ready(position_t change) const {
  const ddl_status status = status_of(change);
  return status.is_final || (status.decided == decision::run && is_member_ && !common_.life().is_leaving());
}

// Without any vote it is a statement of an older provider, which has no verdict.
bool ddl_votes::is_unconfirmed() const {
  const ddl_status first = status_of(started_at_);
  return first.decided != decision::open && !first.is_final;
}

bool ddl_votes::awaits_joiners() const {
  const auto is_open_guess = [](const auto& each) {
    return each.second.is_guess && !each.second.status.is_final;
  };
  return expects_joiners_ && std::ranges::any_of(statements_, is_open_guess);
}

bool ddl_votes::has_open() const {
  return std::ranges::any_of(
      statements_, [](const auto& each) { return each.second.origin && !each.second.status.is_final; });
}

std::vector<std::string> ddl_votes::awaited_for(position_t change) const {
  std::vector<std::string> names;
  const auto found = statements_.find(change);
  if (found == statements_.end()) return names;
  const statement& ddl = found->second;
  for (const auto& [server, name] : servers_)
    if (ddl.status.decided == decision::open ? server == ddl.origin : !ddl.has_result_of(server))
      names.push_back(name);
  return names;
}

}  // namespace hauberk::wsrep
