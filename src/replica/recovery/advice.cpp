#include "replica/recovery/advice.hpp"

#include <cctype>

#include "base/format.hpp"

namespace hauberk::replica {

std::string words_for(advice step, reader of) {
  const auto either = [of](const char* for_program, const char* for_mariadb) {
    return of == reader::program ? for_program : for_mariadb;
  };
  switch (step) {
    case advice::bootstrap_first:
      return either("start its first node with pc.bootstrap=yes (hauberk node --bootstrap)",
                    "start its first server with galera_new_cluster");
    case advice::bootstrap_here:
      return either("start this node with pc.bootstrap=yes",
                    "stop this server, and start it with galera_new_cluster");
    case advice::bootstrap_there:
      return either("set pc.bootstrap=yes there instead", "run galera_new_cluster there instead");
    case advice::bootstrap_last:
      return either("set pc.bootstrap=yes at the node that left last",
                    "run galera_new_cluster at the server that was stopped last");
    case advice::list_peers:
      return either("set gmcast.peers", "list them there");
    case advice::start_here:
      return either("start this node without pc.bootstrap", "start this server as usual");
    case advice::start_all:
      return either("start all nodes without pc.bootstrap", "start all servers as usual");
    case advice::force_newest:  // else it would join a member that still runs: START 4
      return either(
          "stop all nodes, and start the one with the newest data once with pc.bootstrap=force",
          "stop all servers and arbitrators, write safe_to_bootstrap: 1 to grastate.dat at the server with "
          "the newest data, and start that server with galera_new_cluster (--wsrep-new-cluster)");
    case advice::force_here:
      return either("start this node with pc.bootstrap=force",
                    "write safe_to_bootstrap: 1 to its grastate.dat, and start it with galera_new_cluster");
    case advice::restore_there:  // START 8 refuses a program's mere bootstrap
      return either("start that node once with pc.bootstrap=force", "run galera_new_cluster there");
    case advice::force_waiting:
      return either("stop this node, and ", "stop this server, ") + words_for(advice::force_here, of);
    case advice::force_running:
      return either(
          "force this node (start a service once with pc.bootstrap=force, call group::force_primary in "
          "another program, or send USR2 to hauberk node)",
          "run SET GLOBAL wsrep_provider_options='pc.bootstrap=yes' here");
    case advice::forget_here:
      return either(
          "check its gmcast.peers and node.state_dir. If its data are not needed, stop it, empty that "
          "folder and start it again",
          "check its wsrep_cluster_address and datadir. If its data are not needed, stop it, move "
          "hauberk.gvwstate.dat out of its datadir and start it again: it then takes a copy");
    case advice::forget_policy:
      return either(
          "stop all nodes, begin a new group at one of them (pc.bootstrap=force), and let the others join it "
          "without their state files",
          "stop all servers in order, delete only the file hauberk.gvwstate.dat at each, and run "
          "galera_new_cluster at the one that was stopped last, or after a crash at the one with the newest "
          "data");
    case advice::forget_all:
      return either("stop all nodes, empty node.state_dir at each, and begin a new group",
                    "write safe_to_bootstrap: 1 to its grastate.dat, and start it with galera_new_cluster");
  }
  return {};
}

std::string sentence_for(advice step, reader of) {
  std::string words = words_for(step, of);
  words.front() = static_cast<char>(std::toupper(static_cast<unsigned char>(words.front())));
  return words;
}

std::string bootstrap_is_refused(reader of) {
  return of == reader::program ? "pc.bootstrap=yes is refused: " : "the bootstrap is refused: ";
}

std::string lacks_peers(reader of) {
  return of == reader::program ? "no gmcast.peers are configured"
                               : "no servers are listed in wsrep_cluster_address";
}

std::string needs_snapshot(std::string_view node, std::string_view donor) {
  return fmt::format(
      "{0} has lost its state, and its history file may have the newest commands. To keep them, stop {0}, "
      "put a copy of the hauberk.snapshot of {1} into its node.state_dir (or, with a state on disk, a copy "
      "of the program's files), and start it again",
      node, donor);
}

std::string needs_position(std::string_view node) {
  return fmt::format(
      "{} may have the newest data, and does not know their position: start it with the position that its "
      "data have (MariaDB: --wsrep-recover, --wsrep-start-position)",
      node);
}

std::string needs_choice_of_data(reader of) {
  return "this node has the highest position, but its data are unverified, so they may lack transactions "
         "that the others have. An earlier line of its log says why. If you have the newest data, put them "
         "back with the files that were beside them. Or decide which data are the newest, then " +
         words_for(advice::force_newest, of);
}

std::string last_resort(reader of) {
  return ". If the missing nodes or files are gone for good, " + words_for(advice::force_newest, of) +
         ". Commits that only the other nodes have are then lost";
}

std::string words_for_loss(position_t shared, const recovered_position& last) {
  const bool is_first_known = shared != 0;
  return fmt::format(
      "the group goes on without positions {} to {} of history {}, which may have been acknowledged{}",
      is_first_known ? std::to_string(shared + 1) : "up", last.position, to_string(last.history),
      is_first_known ? ""
                     : ". The first lost position is not known: a group that began from a backup or a copy "
                       "still has all commits in it");
}

}  // namespace hauberk::replica
