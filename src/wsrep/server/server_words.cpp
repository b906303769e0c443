#include "wsrep/server/server_words.hpp"

#include <algorithm>
#include <array>

namespace hauberk::wsrep {
namespace {

// No step deletes data. One after which a server takes a copy says so.
constexpr auto all_passages = std::to_array<passage>({
    // Names and addresses
    {"option node.name is missing, and this host", "wsrep_node_name is missing, and this host"},
    {"the address (node.address) is too long: ", "wsrep_node_address is too long: "},
    {"group.name is '", "wsrep_cluster_name is '"},
    {"give this node another node.name, or stop that one first",
     "give this server another wsrep_node_name, or stop that one first"},
    {"set node.name to this machine's own name", "set wsrep_node_name to this machine's own name"},
    {"set node.name to one of these", "set wsrep_node_name to one of these"},
    {"and their gmcast.listen_addr and node.address", "and their gmcast.listen_addr and wsrep_node_address"},
    {"that gmcast.peers has the addresses", "that wsrep_cluster_address has the addresses"},
    {"to speak first (a port monitor?)",
     "to speak first, as a port monitor, garbd and a server with Galera's provider do. The last two cannot "
     "join this cluster: load "
     "Hauberk's provider at every server, and replace garbd with Hauberk's arbitrator (pc.arbitrator=yes)"},
    {"the host program of ", "wsrep_allowlist of "},
    {"(by gmcast.allowed, its program, its clock", "(by gmcast.allowed, wsrep_allowlist, its clock"},
    {"If it cannot be repaired, evict one of them", "If it cannot be repaired, stop one of them"},
    {"; a member has to allow that name before it can join",
     "; to allow it again, run at a server of the cluster: SET GLOBAL wsrep_provider_options='evs.evict='"},

    // The state file lies in the database's folder
    {"unless the group was renamed, correct group.name or node.state_dir, and start this node again",
     "unless the cluster was renamed, correct wsrep_cluster_name and start this server again"},
    {". If you replace its state by hand, also empty its node.state_dir",
     ". After restoring a backup by hand, delete the old hauberk.gvwstate.dat in the datadir"},
    {"a copied machine needs a node.name, a certificate and an empty node.state_dir of its own",
     "a copied machine needs a wsrep_node_name and a certificate of its own, and its copy of the file "
     "hauberk.gvwstate.dat has to be deleted"},
    {"move that out of node.state_dir", "move that out of the datadir"},
    {"move the file itself into node.state_dir", "move the file itself into the datadir"},
    {"read and write it and its folder, node.state_dir", "read and write it and the datadir"},
    {"check that node.state_dir exists and is writable", "check that the datadir exists and is writable"},
    {"two nodes must not share a node.state_dir", "two servers must not share a datadir"},
    {"from peers (node.state_dir keeps it)", "from peers (the datadir keeps it)"},
    {"set node.state_dir or gcache.dir to keep", "set gcache.dir to keep"},
    {"the program asked to stop waiting (host::stop)", "this server was told to stop while it waited"},
    {"repair that, then join again", "repair that, then restart this server"},
    {"the group was left: join again", "this server has left the cluster: restart it"},
    {"the group was left or this handle is closed: join again",
     "this server has left the cluster: restart it"},

    // It catches up by itself
    {"bring a full copy of the state of ",
     "unless a history file has the rest, it needs a copy of the state of "},
    {" and join with its position, or let all members keep more (gcache.size)",
     ". A larger gcache.size at all servers avoids copies"},

    // Certificates
    {"add them at that member, and send it a HUP", "add them at that server, and run FLUSH SSL there"},
    {"or send this node a HUP (socket.ssl_reload=1) if", "or run FLUSH SSL here if"},
    {"socket.ssl_cert and reload (socket.ssl_reload)", "socket.ssl_cert and run FLUSH SSL there"},
    {"socket.ssl_cert and socket.ssl_key, and reload",
     "socket.ssl_cert and socket.ssl_key, and run FLUSH SSL"},
    {"a plaintext group stop all nodes and begin a new one",
     "a plaintext cluster stop all servers in order, delete only the file hauberk.gvwstate.dat at each, and "
     "run galera_new_cluster at the one that was stopped last"},
    {"'hauberk rotate socket.ssl=yes' changes a running group to TLS",
     "SET GLOBAL wsrep_provider_options='socket.ssl=yes' changes a running cluster to TLS"},
});

}  // namespace

std::span<const passage> passages() { return all_passages; }

// One pass from the left: what was put in is not looked at again. Of two at one place the first counts.
std::string in_server_words(std::string_view line) {
  std::string reworded;
  while (!line.empty()) {
    const auto found = std::ranges::find_if(
        all_passages, [&](const passage& one) { return line.starts_with(one.of_library); });
    const bool is_passage = found != all_passages.end();
    reworded += is_passage ? found->of_server : line.substr(0, 1);
    line.remove_prefix(is_passage ? found->of_library.size() : 1);
  }
  // MariaDB 11.8 refuses that statement as it is shipped.
  if (reworded.find("SET GLOBAL wsrep_provider_options") != std::string::npos)
    reworded +=
        " (after error 1210, set each option as its own variable, such as wsrep_provider_pc_bootstrap)";
  return reworded;
}

}  // namespace hauberk::wsrep
