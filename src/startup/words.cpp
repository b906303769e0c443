// The words for each reason.
#include "base/format.hpp"
#include "startup/decision.hpp"

namespace hauberk::startup {
namespace {

using replica::advice;
using replica::how_to_replay;

constexpr const char* how_to_lend =
    ". If a service has to be forced, and this node's history file is the newest, first give it another "
    "node's hauberk.snapshot, or its state on disk";

// Else the advice to start as usual would lead to the same refusal.
constexpr const char* how_to_join =
    "an empty wsrep_cluster_address (gcomm://) asks for a bootstrap at every start, so list all servers "
    "there. Also, ";

std::string cause_of_refusal(const reason& why, const setting& of) {
  const auto then = [&](advice step) { return replica::words_for(step, of.reader); };
  const auto now = [&](advice step) { return replica::sentence_for(step, of.reader); };
  const std::string history = to_string(why.at.history);
  if (why.is == cause::peer_is_newer)
    return fmt::format(
        "this node's state is older than that of {}, which runs and has view {} of history {}{}. {}: "
        "after a crash the group re-forms by itself once all nodes are back",
        why.names, why.view, history,
        why.at.position == 0 ? "" : fmt::format(" and position {}", why.at.position),
        why.has_peer_data ? now(advice::bootstrap_there) + ", or " + then(advice::start_here)
                          : now(advice::start_here));
  if (why.is == cause::not_last_to_leave)
    return fmt::format(
        "this node was not the last to leave its group. Its state file {} has view {} of history {} with {}, "
        "and their state may be newer. After a crash {}: the group re-forms by itself. After an orderly stop "
        "{}",
        of.state_file, why.view, history, why.names, then(advice::start_all), then(advice::bootstrap_last));
  if (why.is == cause::past_unknown)
    return fmt::format(
        "this node has data up to position {} of history {}, and its state file {} knows no group, so others "
        "may have more. {}",
        why.at.position, history, of.state_file, now(advice::start_all));
  if (why.is == cause::history_lost)
    return fmt::format(
        "this node has crashed in a durable group, and its history file {} was lost, moved or damaged since. "
        "That file had the commits after position {}. Put it back or correct gcache.dir, or else {}",
        of.history_file, why.at.position, then(advice::start_all));
  if (why.is == cause::former_member_ahead)
    return fmt::format(
        "this node's application has recovered {}, and nodes that left before may have more: {}. {}: the "
        "node with the newest data then re-forms the group",
        why.at.history.is_nil() ? "no position" : fmt::format("only position {}", why.at.position), why.names,
        now(advice::start_all));
  return fmt::format(
      "this node's group had a message at position {} of history {}, but this node's application has "
      "recovered only position {}, and nodes that left before may have more. {}: it then gets the rest from "
      "its history file or from them",
      why.due, history, why.at.position, now(advice::start_all));
}

}  // namespace

std::string words_for(const reason& why, const setting& of) {
  const auto then = [&](advice step) { return replica::words_for(step, of.reader); };
  // A service without a state is refused whichever value the option has.
  const bool may_be_force = why.has_no_state && of.reader == replica::reader::program;
  std::string refused = may_be_force ? "pc.bootstrap is refused: " : replica::bootstrap_is_refused(of.reader);
  if (of.reader == replica::reader::mariadb && !of.lists_peers) refused += how_to_join;
  const bool may_replay = why.is == cause::state_only_in_history && of.reader == replica::reader::program;
  // START 8 refuses a program's mere bootstrap.
  const advice with_backup =
      of.reader == replica::reader::program ? advice::force_here : advice::bootstrap_here;
  const std::string begins_there =
      "no running member was found. A new group begins at " + why.names + " (pc.bootstrap_expect)";
  switch (why.is) {
    case cause::peer_is_newer:
    case cause::not_last_to_leave:
    case cause::past_unknown:
    case cause::former_member_ahead:
    case cause::application_behind:
    case cause::history_lost:
      if (may_be_force)
        return refused + cause_of_refusal(why, of) +
               ". If no node has a state any more, restore a backup, or " + then(advice::forget_all);
      return refused + cause_of_refusal(why, of) + ". To begin with this node's state anyway, " +
             (why.is == cause::peer_is_newer ? "stop " + why.names + ". Then " : "") +
             then(advice::force_here) + ". Commits that only the other nodes have are then lost";
    case cause::state_lost:
    case cause::state_only_in_history:
      return refused +
             "this node has been in a group that had messages, and its application has no state of it. " +
             replica::sentence_for(advice::start_all, of.reader) + ": it then gets a copy" +
             (may_be_force ? how_to_lend : "") +
             ". If no node has the state any more, restore a backup, or " + then(advice::forget_all) +
             (may_replay ? how_to_replay : "");
    case cause::restored_option_left:
      return fmt::format(
          "pc.restored=yes was set in this node's last run, too. If it is left over, remove it: it would "
          "discard everything after position {}, which may have been acknowledged. If the data are a backup, "
          "move {} away",
          why.at.position, of.history_file);
    case cause::restored_beside_group:
      return "pc.restored=yes is set, and a configured peer is still in a group, which would undo the "
             "restore. To take the group back, stop all nodes, arbitrators too, and bootstrap here again. To "
             "join that group, remove the option";
    case cause::history_unread:
      return "this node does not bootstrap without its history file " + of.history_file +
             ", which may have the newest commits" + replica::how_to_read_file;
    case cause::peer_in_group:
      return "the bootstrap begins no new group: a configured peer is in one already, and this node joins "
             "it. If this node's options ask for a bootstrap at each start, as an empty list of addresses "
             "does, correct them";
    case cause::peer_has_history:
      return "pc.bootstrap_expect begins no new group: " + why.names +
             " has been in a group, or has data with a position";
    case cause::restored_without_bootstrap:
      return "pc.restored=yes counts only at a bootstrap, so this node starts as usual, and gets what its "
             "group has committed since any backup. If the option is left over, remove it";
    case cause::force_option_left:
      return "this node's last run was forced by its options, too, so nodes with newer data will refuse to "
             "join it. If that option is left over, remove it";
    case cause::no_member_found:
      return "this node has found no running member of group " + of.group + " and waits for one" +
             (why.names.empty() ? "; " + replica::lacks_peers(of.reader) : ", at one of " + why.names) +
             ". If the group is new, " + then(advice::bootstrap_first);
    case cause::data_of_unknown_group:
      return fmt::format(
                 "no running member was found, and no state file in reach knows history {} of this node's "
                 "data. If other nodes are down, start them",
                 to_string(why.at.history)) +
             replica::last_resort(of.reader);
    case cause::has_earlier_data:
      return "no running member was found, and pc.bootstrap_expect begins no new group, since " +
             (why.names.empty() ? "this node" : why.names) +
             " has data of an earlier group. If that is a restored backup, " +
             then(why.names.empty() ? with_backup : advice::restore_there);
    case cause::expected_missing:
      return "pc.bootstrap_expect: a new group begins here once all its members are there. This node waits "
             "for " +
             why.names;
    case cause::first_expected_waits:
      return begins_there + ": its log says what it waits for";
    case cause::first_expected_absent:
      return begins_there + ", and no node of that name has a link with this one, " + of.node;
  }
  return {};
}

}  // namespace hauberk::startup
