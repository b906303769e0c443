#include "wsrep/server/gtids.hpp"

#include <algorithm>
#include <charconv>
#include <sstream>
#include <stdexcept>
#include <string_view>
#include <utility>

#include "wsrep/os/files.hpp"

namespace hauberk::wsrep {
namespace {

constexpr std::string_view gtid_key = "gtid:", stopped_word = "stopped", running_word = "running";

std::string word_for(const recovered_position& at) {
  return to_string(at.history) + ":" + std::to_string(at.position);
}

/// Nothing is written into the counter unless the server's own function puts the domain where it is expected.
bool has_expected_layout(const gtid_exports& counter) {
  const std::uint32_t variable = *counter.domain_variable, before = counter.origin().domain;
  counter.set_domain(~before);
  const bool is_as_expected = counter.origin().domain == ~before;
  counter.set_domain(is_as_expected ? before : variable);
  *counter.domain_variable = variable;
  return is_as_expected;
}

}  // namespace

// ---- the file ----

// Copying scripts leave a file with such a name alone.
gtids::gtids(const std::string& folder, gtid_exports names, logger log)
    : path_(folder + "/hauberk.gtid.gvwstate.dat"), log_(std::move(log)), counter_(std::move(names)) {
  if (!is_at_work_) {
    os::remove_file(path_);  // it would be out of date when it is read again
    return;
  }
  if (!counter_.lacks.empty() || !has_expected_layout(counter_))
    throw std::runtime_error(
        "this build of the server does not have " +
        (counter_.lacks.empty() ? "wsrep_gtid_server" : counter_.lacks) +
        " as the provider expects it, so it would log other GTIDs than the rest of the cluster. It does not "
        "start with wsrep_gtid_mode=ON: turn that off, or use MariaDB 10.11 or 11.8");
  configured_ = {*counter_.domain_variable, static_cast<std::uint32_t>(*counter_.server_id)};
  const char* const address = *counter_.cluster_address;
  is_founder_ = *counter_.is_new_cluster || (address != nullptr && address == std::string_view("gcomm://"));
  remembered_ = load();
}

std::optional<gtid_origin> gtids::founds_with() const {
  return is_founder_ ? std::optional(configured_) : std::nullopt;
}

std::optional<gtids::memory> gtids::load() const {
  const std::string text = os::read_file(path_).value_or("");
  std::istringstream from(text.substr(0, text.find('\n')));
  std::string key, gtid, state;
  if (!(from >> key >> gtid >> state) || key != gtid_key) return std::nullopt;
  const auto last = binlog_gtid::parse(gtid);
  if (!last || (state != stopped_word && state != running_word)) return std::nullopt;
  memory made{*last, state == stopped_word};
  from >> made.rested_at;
  return made;
}

// In place, within one sector; what an older and longer line leaves behind is not read.
void gtids::save(const memory& now) {
  const bool stays_true =
      remembered_ && !remembered_->is_final && remembered_->last.origin == now.last.origin;
  remembered_ = now;
  const std::string text = std::string(gtid_key) + " " + now.last.text() + " " +
                           std::string(now.is_final ? stopped_word : running_word) +
                           (now.rested_at.empty() ? "" : " " + now.rested_at) + "\n";
  if (os::write_file(path_, text)) return;
  const std::string why = os::last_cause();
  if (!stays_true) os::remove_file(path_);
  log_(log_level::warning, path_ + " cannot be written: " + why +
                               ". Before the next start see to it that this server's configuration has " +
                               "wsrep_gtid_domain_id=" + std::to_string(now.last.origin.domain));
}

// ---- the start ----

void gtids::expect_copy() {
  is_copied_ = true;
  remembered_.reset();
  in_force_.reset();  // a dump may come while the server runs
  os::remove_file(path_);
}

// Domain 0 in the tables proves nothing: it is also what a server has that was never told the domain.
std::uint32_t gtids::domain_of(const std::optional<binlog_gtid>& tables) const {
  if (remembered_ && remembered_->is_final) return remembered_->last.origin.domain;
  if (tables && tables->origin.domain != 0) return tables->origin.domain;
  return remembered_ ? remembered_->last.origin.domain : configured_.domain;
}

// With wsrep_sst_method=mysqldump or skip the server has read its GTID before it loaded the provider.
std::uint64_t gtids::go_on_as_member() const {
  const auto tables = counter_.in_tables();
  const std::uint32_t domain = domain_of(tables);
  if (tables && !remembered_ && tables->origin.domain != domain)
    log_(log_level::warning, "the last GTID of this server's data is " + tables->text() +
                                 ", and it goes on in domain " + std::to_string(domain) +
                                 " as configured. If the other servers have another wsrep_gtid_domain_id, "
                                 "set it here with SET GLOBAL");
  counter_.set_domain(domain);
  counter_.read_again();
  return tables ? tables->number : counter_.last_logged();
}

// Without a GTID in the tables it has asked its binary log, which lacks statements that failed, or is empty.
void gtids::count_unlogged(position_t tables, std::uint64_t number) const {
  if (!remembered_) return;
  const std::string_view rested = remembered_->rested_at;
  const std::string_view digits = rested.substr(rested.rfind(':') + 1);
  position_t at = 0;
  if (std::from_chars(digits.data(), digits.data() + digits.size(), at).ec == std::errc() && at <= tables &&
      number <= remembered_->last.number)
    static_cast<void>(counter_.set(remembered_->last));
}

// The server has made its own choice, which is in the tables unless they have no GTID. Its binary log lacks
// statements that failed, and it passes over all that was logged under another server id; other servers count
// both. Whether it founds a cluster is not known yet.
std::uint64_t gtids::go_on_as_founder() const {
  const std::optional<binlog_gtid> tables = counter_.in_tables();
  const std::uint64_t chosen = tables ? tables->number : 0;
  auto data = counter_.recovered();
  if (!data && remembered_ && remembered_->is_final) data = remembered_->last;
  if (!data && !remembered_) return chosen;
  if (!data) {
    const std::uint64_t number = tables ? chosen : go_on_as_member();
    counter_.set(remembered_->last.origin);
    const binlog_gtid logged{counter_.origin(), counter_.last_logged()};
    return logged.number > number && counter_.set(logged) ? logged.number : number;
  }
  data->origin.domain = domain_of(data);
  counter_.set(data->origin);
  if (chosen == data->number || (chosen < data->number && counter_.set(*data))) return data->number;
  log_(log_level::error, "this server goes on after GTID number " + std::to_string(chosen) +
                             " of its binary log, and its data are at " + data->text() +
                             ". Servers that join without a full copy log other GTIDs: remove their "
                             "grastate.dat before they start");
  return chosen;
}

// ---- views ----

void gtids::follow_founder(const view_image& view) {
  if (view.number == 0 || view.members.size() != 1) return;  // one without a number is not the group's
  const server_card& alone = view.members.front();
  if (!alone.founds_with || known_.contains(alone.server) || *alone.founds_with == counter_.origin()) return;
  log_(log_level::info, "GTIDs have domain " + std::to_string(alone.founds_with->domain) + " and server id " +
                            std::to_string(alone.founds_with->server) + " from here on, as configured at " +
                            alone.name + ", which has begun the cluster again");
  counter_.set(*alone.founds_with);
}

void gtids::rest(const recovered_position& at) {
  if (const auto tables = is_at_work_ ? counter_.in_tables() : std::nullopt)
    save({{counter_.origin(), tables->number}, false, word_for(at)});
}

void gtids::pass_logged() {
  const auto tables = is_at_work_ && in_force_ ? counter_.in_tables() : std::nullopt;
  if (!tables) return;
  const binlog_gtid logged{counter_.origin(), counter_.last_logged()};
  const std::uint64_t remembered = remembered_ ? remembered_->last.number : 0;
  if (logged.number > std::max(tables->number, remembered)) static_cast<void>(counter_.set(logged));
}

void gtids::before(const view_image& view) {
  if (!is_at_work_) {
    if (counter_.lacks.empty() && counter_.has_mode() && !std::exchange(has_told_, true))
      log_(log_level::warning,
           "wsrep_gtid_mode was turned on while this server ran: it logs GTIDs in domain " +
               std::to_string(counter_.origin().domain) +
               ". Set wsrep_gtid_domain_id at each server with SET GLOBAL");
    return;
  }
  if (in_force_ && in_force_->domain != counter_.origin().domain)
    log_(log_level::warning,
         "wsrep_gtid_domain_id was changed from " + std::to_string(in_force_->domain) + " to " +
             std::to_string(counter_.origin().domain) +
             " at this server. No other learns of that without a full copy: set it at each, "
             "also at those that come back, before the next transaction");
  if (view.status != abi::primary) return;
  // After a crash the server may have to look its GTID up in the binary log, by the domain.
  if (!in_force_ && !is_copied_) counter_.set_domain(domain_of(counter_.recovered()));
  if (in_force_) follow_founder(view);  // the tables take note of it with the view
}

void gtids::after(const view_image& view) {
  if (!is_at_work_ || (!in_force_ && view.status != abi::primary)) return;
  if (!in_force_) {
    if (is_copied_) {
      counter_.set(counter_.origin());  // mysqldump's script leaves the variable as it was
      rest(view.at);
    } else {
      const std::uint64_t number = is_founder_ ? go_on_as_founder() : go_on_as_member();
      count_unlogged(view.at.position, number);
      // The tables may lose their GTID before the next `rest`, or have a founder's own choice until it
      // commits.
      if (remembered_ ? number >= remembered_->last.number : !is_founder_)
        save({{counter_.origin(), number}, false, word_for(view.at)});
    }
    follow_founder(view);
  }
  if (view.status == abi::primary) {
    known_.clear();
    for (const server_card& one : view.members)
      if (view.number != 0 || !one.founds_with) known_.insert(one.server);
  }
  const gtid_origin now = counter_.origin();
  if (view.status == abi::primary && view.number != 0 && now.domain != configured_.domain &&
      view.members.size() > 1 && !std::exchange(has_told_, true))
    log_(log_level::info, "this server logs GTIDs in domain " + std::to_string(now.domain) +
                              ", as the cluster has done, and not in domain " +
                              std::to_string(configured_.domain) + " of its wsrep_gtid_domain_id");
  if (std::exchange(in_force_, now) != now) is_saved_ = false;
  if (const auto tables = view.status == abi::disconnected ? counter_.in_tables() : std::nullopt) {
    const bool is_as_rested =
        remembered_ && remembered_->last.origin == now && remembered_->last.number == tables->number;
    save({{now, tables->number}, true, is_as_rested ? remembered_->rested_at : ""});
    is_saved_ = false;
  } else if (!std::exchange(is_saved_, true)) {
    const memory before = remembered_ && !remembered_->is_final ? *remembered_ : memory();
    save({{now, before.last.number}, false, before.rested_at});
  }
}

}  // namespace hauberk::wsrep
