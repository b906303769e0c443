#include "wsrep/core/stays.hpp"

#include <algorithm>

#include "base/assert.hpp"
#include "wsrep/core/copy_request.hpp"

namespace hauberk::wsrep {
namespace {

constexpr const char* unfinished_restore =
    "a bootstrap with pc.restored=yes has begun at this server, and has not finished. To restore these data, "
    "stop all servers and arbitrators, write safe_to_bootstrap: 1 to grastate.dat if that file exists, and "
    "repeat that bootstrap. To give them up, first get the other servers running without this one. Then "
    "remove grastate.dat and hauberk.record.gvwstate.dat here, and start this server";

/// The library needs fewer cases than the log does. An operator who has chosen the tables vouches for them.
state_verdict verdict_for_library(const data_verdict& verdict, bool is_chosen) {
  using cause = data_verdict::cause;
  if (verdict.because == cause::from_galera) return state_verdict::foreign;
  if (verdict.because == cause::backup) return state_verdict::backup;
  if (verdict.because == cause::incomplete_sst) return state_verdict::verified;  // its donor had all commits
  if (verdict.is == data_verdict::kind::empty) return state_verdict::lost;
  if (verdict.is != data_verdict::kind::unverified) return state_verdict::verified;
  if (is_chosen) return state_verdict::backup;
  return verdict.because == cause::foreign_commits ? state_verdict::foreign : state_verdict::unverified;
}

}  // namespace

void stays::connect(bool founds) {
  HAUBERK_ASSERT(!is_connecting_, "a server connects twice at once");
  common_.change(&server_life::connect);
  way_ = founds ? way::founding : way::joining;
  is_connecting_ = true;
  has_dump_ = false;
}

void stays::leave() {
  common_.change(&server_life::leave);
  common_.add(effect::order::stop_joining);
}

void stays::answer_connect(abi::status with) {
  if (std::exchange(is_connecting_, false)) common_.add(effect::answer_connect{with});
}

// A replica's thread would go on where it was, and repeat what the dump has brought.
bool stays::can_refill(const found_data& data) const {
  return !common_.life().has_failed() && data.sst_method == "mysqldump" && !data.follows_source;
}

// ---- the way in ----

std::optional<std::string> stays::obstacle_to_start(const found_data& data) const {
  // Its tables may open and look well, and all other servers would take a copy of them.
  if (way_ == way::founding && data.verdict.because == data_verdict::cause::incomplete_sst)
    return "the bootstrap is refused: " + data.verdict.reason() +
           ", whatever position they name. Bootstrap at another server, and start this one as usual. Only if "
           "no other server and no backup has data, remove hauberk.record.gvwstate.dat, " +
           sst_mark_name + " and " + script_mark_name +
           " from the datadir, bootstrap here again, and check all tables";
  if (stay_.may_found) return std::nullopt;
  // The tables still have their old position, so those of any other server would pass for the same or newer.
  if (data.is_restoring) return unfinished_restore;
  if (way_ != way::founding) return std::nullopt;
  if (data.verdict.because == data_verdict::cause::from_galera)
    return "It may not be safe to bootstrap the cluster from this node: it was not the last to leave its "
           "Galera cluster, or all were killed, and others may have newer data. Start the server whose " +
           path_ +
           " says safe_to_bootstrap: 1 with --wsrep-new-cluster. If none does, write that line at the "
           "server with the highest position (mariadbd --wsrep-recover shows it)";
  if (data.verdict.is == data_verdict::kind::unverified)
    return "It may not be safe to bootstrap the cluster from this node: the bootstrap is refused: " +
           data.verdict.reason() +
           ". Start this server as usual. If no other server has these data or newer ones, write "
           "safe_to_bootstrap: 1 to " +
           path_ + ", and bootstrap again";
  return std::nullopt;
}

std::optional<stays::plan> stays::begin(const found_data& data) {
  stay_ = {.may_found = way_ == way::founding && is_chosen(data)};
  if (const std::optional<std::string> why = obstacle_to_start(data)) {
    give_up(*why);
    return std::nullopt;
  }
  if (has_been_in_ && data.is_unplaced && way_ == way::joining) {  // the others may be waiting for these data
    restart(
        "this server has failed, and has to read its position from its tables. It ends, and joins from that "
        "position at its next start");
    return std::nullopt;
  }
  const bool takes_over = data.verdict.because == data_verdict::cause::from_galera && !has_been_in_;
  if (takes_over && data.here)
    common_.say(log_level::info, "takes over from Galera at position " + std::to_string(data.here->position) +
                                     " of " + to_string(data.here->history));
  return plan{.may_found = stay_.may_found,
              .asks_for_copy = way_ == way::by_copy,
              .has_unplaced_state = data.is_unplaced,
              .state = verdict_for_library(data.verdict, stay_.may_found),
              .takes_over = takes_over};
}

// Operators and their tools decide that nobody has more: they write the 1 into grastate.dat, or delete it.
// Galera leaves the 1 in a file that it marks as useless.
bool stays::is_chosen(const found_data& data) {
  if (data.state)
    return data.state->is_safe_to_bootstrap && (data.state->is_own || data.state->history != uuid());
  if (data.here)
    common_.say(log_level::warning, "Could not open state file for reading: " + path_ +
                                        ": without that file this server is allowed to bootstrap. If it "
                                        "does, newer data at other servers are lost");
  return true;
}

// Data in doubt give way to a copy, unless an operator has chosen them: then they are the best, and what the
// history file has behind them would be lost.
bool stays::replays(const found_data& data) const {
  const bool is_unverified = data.verdict.is == data_verdict::kind::unverified;
  const bool can_go_on = !data.is_apart || (data.is_cut_in_change && !is_unverified);
  return stay_.has == copy::none && data.here && (can_go_on || stay_.may_found);
}

// The script copies only the link, and InnoDB would open the old file behind it.
std::optional<std::string> obstacle_to_copy(std::string_view method, const std::string& link_to_table) {
  if (!method.starts_with("rsync") || link_to_table.empty()) return std::nullopt;
  return "this server needs an SST, and rsync does not copy a table with a DATA DIRECTORY or behind a link. "
         "Set wsrep_sst_method=mariabackup, and move that table's old .ibd file away. Or remove " +
         link_to_table + " if the cluster no longer has that table";
}

std::optional<std::string> stays::objection_to_copy(const recovered_position& at,
                                                    const found_data& data) const {
  if (data.has_lone_commits && data.history != at.history)
    return "split brain: this server continued under pc.ignore_sb, and has transactions that the running "
           "cluster lacks. A copy would discard them, so it does not join. To read them, start it with "
           "--wsrep-on=OFF. To give them up, remove " +
           path_ + " and start it again";
  if (data.is_restoring) return unfinished_restore;
  if (data.sst_method == "skip") return skip_refusal;
  return obstacle_to_copy(data.sst_method, data.link_to_table);
}

void stays::refuse_copy(const std::string& why) {
  stay_.has = copy::refused;
  stay_.why = why;
  common_.add(effect::order::stop_joining);
}

// The history did not lead on from the dump before: see `end`.
bool stays::begin_copy() {
  common_.change(&server_life::begin_taking);
  return std::exchange(has_dump_, false);
}

// The server names the last transaction in its tables; the donor had applied all up to `at` before, and may
// have come into a newer history since. A custom script may have brought something older, such as a backup.
recovered_position stays::end_copy(const recovered_position& at, const recovered_position& upto,
                                   const std::string& method) {
  const bool is_stock = is_stock_method(method), is_of_history = upto.history == at.history;
  const recovered_position here = is_stock && is_of_history ? std::max(upto, at) : upto;
  stay_.has = (is_of_history ? here.position < at.position : is_stock) ? copy::unforeseen : copy::taken;
  has_dump_ = method == "mysqldump";
  common_.change(&server_life::end_taking);
  common_.add(effect::keep{[here](folder_state& data) {
    data.end_sst(here);
    return true;
  }});
  return here;
}

// The server's script does not begin again with another donor.
void stays::lose_copy(const std::string& why) {
  stay_.has = copy::broken;
  stay_.why = why;
  common_.add(effect::order::stop_joining);
}

bool stays::fail_to_join(const error& why) {
  const bool stays_up = !common_.life().is_leaving();
  if (stay_.has == copy::unforeseen) {  // the history may lead on from there all the same
    stay_.has = copy::taken;
    return true;
  }
  if (stay_.has == copy::broken && stays_up) {
    // The server asks for one copy only. It would wait for its script for ever, or end with an exit code.
    restart("Will never receive state. Need to abort. The copy of the state broke off: " + stay_.why +
            ". This server ends, and tries again at its next start");
  } else if (stay_.has == copy::taken && why.code == errc::state_transfer_needed && stays_up) {
    restart(why.text + ". This server ends, and takes a copy at its next start");
  } else if (stay_.has == copy::none && way_ == way::founding && why.code == errc::refused) {
    give_up("It may not be safe to bootstrap the cluster from this node: " + why.text);
  } else {
    give_up(stay_.why.empty() ? why.text : stay_.why);
  }
  return false;
}

void stays::give_up(const std::string& why) {
  if (!is_connecting_) return failures_.fail(why);
  common_.say(common_.life().is_leaving() ? log_level::info : log_level::error, why);
  answer_connect(abi::node_failed);
}

void stays::restart(const std::string& why) {
  common_.say(log_level::error, why);
  common_.add(effect::order::end_for_restart);
}

bool stays::enter(const std::optional<recovered_position>& here, bool may_have_parts,
                  std::vector<std::string> members) {
  HAUBERK_ASSERT(stay_.why.empty(), "a server joins without the copy that it needs");
  const bool is_copy = stay_.has != copy::none;
  has_been_in_ = true;
  views_.start(here, is_copy, may_have_parts, std::move(members));
  if (common_.life().has_failed()) common_.add(effect::order::leave_group);  // then it was in none
  answer_connect(abi::ok);
  return is_copy;
}

// ---- the way out ----

void stays::need_copy(const std::string& why, const found_data& data) {
  if (common_.life().has_failed()) return;  // it has said why, and leaves
  stay_.leaves_for_copy = common_.life().is_holding() || can_refill(data);
  if (stay_.leaves_for_copy) {
    common_.say(log_level::info, why + ": this server takes a copy of the state");
  } else {
    common_.say(log_level::error,
                why + ". This server ends, and takes a copy of the state at its next start");
    common_.change(&server_life::need_restart);
  }
  common_.add(effect::order::leave_group);
}

bool stays::end(const farewell& last, position_t last_message, const found_data& data) {
  const server_life& life = common_.life();
  effect::show_last view = views_.end(last_message);
  common_.add(effect::order::forget_group);
  votes_.stop();
  const bool has_failed = last.reason && !life.is_leaving();
  const bool needs_copy = has_failed && last.reason == errc::state_transfer_needed;
  // A service manager would start it at once, and no person would have decided about its data.
  const bool keeps_data = needs_copy && (last.is_overruled || data.has_lone_commits);
  const bool is_unseen = life.is_holding() || (views_.has_shown_none() && !can_refill(data));
  const bool can_take = is_unseen || (can_refill(data) && !keeps_data);
  if ((stay_.leaves_for_copy || (needs_copy && can_take)) && !life.is_ending()) {
    way_ = way::by_copy;
    if (is_unseen) {
      common_.add(effect::order::discard_tasks);
      common_.change(&server_life::end_holding);
      return true;
    }
    // At a last view the server drops the fragments of transactions that it has, and later reads those of the
    // dump. It is connected again at once: else it would not tell the provider when it is shut down.
    common_.say(log_level::info, "this server takes a dump (wsrep_sst_method=mysqldump), and joins again");
    common_.add(view);
    common_.add(effect::connect_again{views_.history()});
    has_dump_ = false;
    return true;
  }
  common_.change(&server_life::end_holding);
  if (needs_copy && !keeps_data) common_.change(&server_life::need_restart);
  if (has_failed && !life.has_failed())
    common_.say(
        log_level::error,
        "this server is out of the group: " + last.text +
            (keeps_data   ? ". The others were forced to go on without it, and may lack transactions that it "
                            "has. It keeps its data: save the data that you need, then start it again"
             : needs_copy ? ". It ends, and takes a copy of the state at its next start"
                          : ""));
  view.is_failure = has_failed;
  common_.add(view);
  common_.add(effect::order::close_queue);
  return false;
}

}  // namespace hauberk::wsrep
