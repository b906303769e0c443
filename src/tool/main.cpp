// The command line of `hauberk`: what can be asked for, and how the process ends.
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <atomic>
#include <cstdio>
#include <cstdlib>
#include <exception>
#include <functional>
#include <iostream>
#include <limits>
#include <memory>
#include <new>
#include <string>
#include <system_error>

#include "net/standard_files.hpp"
#include "tool/build_name.hpp"
#include "tool/commands.hpp"
#include "tool/exit_codes.hpp"
#include "tool/log.hpp"
#include "tool/options.hpp"
#include "tool/server_file.hpp"
#include "tool/usage/usage.hpp"

namespace {

using namespace hauberk::tool;

constexpr const char* node_footer =
    "Each line of standard input is broadcast as a message. At its end the node leaves the group, unless\n"
    "--stay is given. A line that was not accepted while there was no quorum is sent again. If the stream\n"
    "lacks any line, a message says so, and the exit code is 8.\n"
    "The ordered events go to standard output, and the log to standard error.\n"
    "Signals:\n"
    "  TERM, INT  leave the group\n"
    "  HUP        read --config again for the names of certificate, key, CA and revocation files, load\n"
    "             them, and replace every link\n"
    "  USR1       print the digest of all messages so far: SHA-256 over position and length (8 bytes each,\n"
    "             big-endian) and payload\n"
    "  USR2       make this node and those that it reaches the group, although they have no quorum. Use it\n"
    "             only if the others are gone for good\n"
    "Example, the first of three nodes:\n"
    "  hauberk node --bootstrap --options 'group.name=ledger; node.name=db1; gmcast.peers=db2,db3;\n"
    "    node.state_dir=.; socket.ssl_cert=db1.pem; socket.ssl_key=db1-key.pem; socket.ssl_ca=ca.pem'\n";

template <typename Request>
void describe_log(CLI::App& command, Request& request) {
  command.add_flag("--log-json", request.log_json, "one JSON object per line of the log, with fields");
  command.add_option("--log-level", request.log_level, "error, warning, info or debug")
      ->check(CLI::IsMember({"error", "warning", "info", "debug"}))
      ->capture_default_str();
}

void describe(CLI::App& command, node_request& node) {
  command.footer(node_footer);
  add_list(command, "--options", node.options, "TEXT",
           "options, as 'key=value; key=value'; if one stands twice, the last counts");
  add_text(command, "--config", node.config_file, "FILE",
           "read this option file first; a my.cnf is one, too");
  command.add_flag("--json", node.json, "one JSON object per event");
  command.add_flag("--stay", node.stay, "stay in the group at the end of the input");
  command.add_flag("--digest", node.digest, "print position and SHA-256 of all messages at the end");
  command.add_flag("--bootstrap", node.bootstrap,
                   "begin a new group: for its first node, once (pc.bootstrap=yes)");
  auto* send = add_text(command, "--send", node.send_file, "FILE",
                        "broadcast the lines of this file, not of standard input");
  auto* count =
      command.add_option("--count", node.count, "broadcast this number of generated messages instead")
          ->check(CLI::Range(std::int64_t{1}, std::numeric_limits<std::int64_t>::max()))
          ->excludes(send);
  command.add_option("--size", node.size, "bytes of a generated message")
      ->needs(count)
      ->check(CLI::Range(std::uint64_t{0}, std::uint64_t{2147483647}))
      ->capture_default_str();
  command.add_option("--rate", node.rate, "generated messages a second; 0 = as fast as the group takes them")
      ->needs(count)
      ->check(CLI::Range(std::uint64_t{0}, std::uint64_t{1000000000}))
      ->capture_default_str();
  add_text(command, "--metrics", node.metrics, "HOST:PORT",
           "serve metrics for Prometheus here, at /metrics: plain HTTP, open to everybody who reaches it");
  describe_log(command, node);
}

void describe(CLI::App& command, arbitrator_request& arbitrator) {
  command.footer(
      "The service hauberk-arbitrator runs this command. Without options it reads\n"
      "/etc/hauberk/arbitrator.cnf, or else /etc/default/garb. It keeps its state in /var/lib/hauberk, "
      "unless\n"
      "node.state_dir names another folder. TERM and INT make it leave, and HUP loads the certificates "
      "again.\n"
      "In a durable group its history file there has the newest transactions. They are in clear unless\n"
      "gcache.encryption_key_file names a key.\n"
      "Example: hauberk arbitrator --config /etc/default/garb\n");
  add_list(command, "--options", arbitrator.options, "TEXT", "options, as 'key=value; key=value'");
  add_text(command, "--config", arbitrator.config_file, "FILE",
           "read this file first: an option file, a my.cnf, or the settings of garbd");
  describe_log(command, arbitrator);
}

void describe(CLI::App& command, setup_request& setup) {
  command.footer(
      "Makes a certificate authority, and for each server a folder with its key, its certificate, MariaDB's\n"
      "configuration and a script that installs them. Then it says what to run where. To add a server, or\n"
      "to hand out renewed certificates, repeat the command with all servers: it keeps the keys that it "
      "has.\n"
      "Example: hauberk setup db1 db2 db3,10.0.0.3\n");
  command
      .add_option("SERVER", setup.servers, "NAME, or NAME,ADDRESS if the others do not reach it by its name")
      ->required();
  command
      .add_option("--durable", setup.is_durable,
                  "whether the cluster has pc.durable; default: as the last time, and yes for a new one")
      ->type_name("yes|no");
  command.add_flag_function(
      "--strict", [&setup](std::int64_t said) { setup.is_strict = said > 0; },
      "no stale reads and no lost updates, at a price; --strict=no undoes it; default: as the last time");
  command.add_flag_function(
      "--encrypt-history", [&setup](std::int64_t said) { setup.encrypts_history = said > 0; },
      "each member makes a key for its history file, as encrypted tables need; default: as the last time");
  add_list(command, "--arbitrator", setup.arbitrators, "NAME",
           "also a folder for an arbitrator, named like a SERVER")
      ->allow_extra_args(false);
  command.add_option("--dir", setup.folder, "the folder of all these folders")->capture_default_str();
  add_text(command, "--ca-password-file", setup.password_file, "FILE",
           "file whose first line is the passphrase that encrypts the authority's key (AES-256)");
}

void describe(CLI::App& command, to_galera_request& request) {
  command.footer(
      "Prints lines that override those of the server's configuration. Put them into a file that it reads\n"
      "last, such as /etc/mysql/mariadb.conf.d/zzz-galera.cnf. They keep TLS, and their comments say what "
      "is\n"
      "lost. For an arbitrator's file it prints the settings of garbd. Run it at each member. It changes\n"
      "nothing.\n"
      "Example: hauberk to-galera --config /etc/mysql/my.cnf\n");
  add_text(command, "--config", request.config_file, "FILE", "the server's my.cnf, or the arbitrator's file")
      ->required();
  add_text(command, "--address", request.address, "HOST",
           "where the other servers reach this one; default: from the configuration, or the routes");
  add_text(command, "--provider", request.provider, "FILE",
           "Galera's library; default: the one that is installed");
}

void describe(CLI::App& command, doctor_request& doctor) {
  command.footer(
      "Checks files and their modes, key, chain, usage, name, strength, dates, serial, revocation lists,\n"
      "versions, ciphers, groups and the clock. Then it connects to the running nodes of gmcast.peers, or\n"
      "to those of --peer, as a member would, and stops just before the link is up: the group notices\n"
      "nothing. At a MariaDB server it needs no arguments, and also checks that server's settings and "
      "tables.\n"
      "It compares the servers' definitions and accounts, and the first and last rows of each table.\n"
      "What is wrong comes first.\n"
      "Ends with 0 if nothing is bad, with 3 if something here is bad, and with 5 if only a peer objects.\n"
      "Example: hauberk doctor --config db1.cnf --peer db2:4567\n");
  add_node_options(command, doctor);
  add_list(command, "--peer", doctor.peers, "HOST:PORT",
           "ask the node at this address, not those of gmcast.peers");
  command.add_flag("--rows", doctor.compares_rows, "compare all rows between the MariaDB servers");
  command.add_flag("--json", doctor.json, "one JSON object per check");
}

void describe(CLI::App& command, rotate_request& rotate) {
  command.footer(
      "Changes settings that are the same at all members, while the group runs. Every member makes links\n"
      "to all others with the new settings. Once all have done so, the settings are in force at all\n"
      "members. If one cannot, nothing changes, and the answer names that member. Put the files that a\n"
      "change needs in place at every member before. Without --peer the command asks the node that the\n"
      "options belong to.\n"
      "With --leaves the settings stay, and all members load their certificate files again, one after the\n"
      "other, once each has said that it can. The command connects to each at the address that the other\n"
      "members use.\n"
      "KEY is any option that 'hauberk options' shows with 'for the group', except pc.weight. socket.ssl\n"
      "goes from no to yes, and never back.\n"
      "Examples: hauberk rotate --config db1.cnf --dry-run socket.ssl=yes\n"
      "          hauberk rotate --config db1.cnf socket.ssl_compression=zstd\n"
      "          hauberk rotate --config db1.cnf --ca\n"
      "          hauberk rotate --config db1.cnf --leaves\n");
  add_node_options(command, rotate)->allow_extra_args(false);
  add_text(command, "--peer", rotate.peer, "HOST:PORT", "the member to ask");
  command.add_flag("--ca", rotate.anchors, "trust the CAs that this member now has in socket.ssl_ca");
  command.add_flag("--leaves", rotate.leaves, "let all members load their new certificates");
  command.add_flag("--dry-run", rotate.is_trial,
                   "only let all members try whether they can: nothing changes");
  command.add_flag("--json", rotate.json, "the answer as one JSON object, with --leaves one for each member");
  command.add_option("CHANGE", rotate.changes, "the new setting")->type_name("KEY=VALUE");
}

void describe(CLI::App& command, links_request& links) {
  command.footer(
      "Shows every member's certificate and the links between the members of a running group, as both ends\n"
      "report them: TLS version, cipher, key exchange, policy. The last line sums up. Without --peer the\n"
      "command asks the node that the options belong to.\n"
      "Ends with 0 if every two members have a link, both ends report the same, and all links are\n"
      "encrypted or none is. Else it ends with 8.\n"
      "Example: hauberk links --config db1.cnf\n");
  add_node_options(command, links);
  add_text(command, "--peer", links.peer, "HOST:PORT", "the member to ask");
  command.add_flag("--json", links.json, "one JSON object per member and direction of a link");
}

void describe(CLI::App& command, status_request& status) {
  command.footer(
      "Asks all members of a running group, and shows each with its position and its own state. Then come\n"
      "the problems, each with what to do. At a MariaDB server or an arbitrator it needs no arguments.\n"
      "Without --peer the command begins at the node that the options belong to.\n"
      "Ends with 0 if clients and members are well, and with 5 if that first member does not answer. Ends\n"
      "with 8 if no server takes clients, if the group is not primary or has fewer than --members, or if a\n"
      "member is silent, catches up, lags, reports a problem, or has an expired certificate.\n"
      "Examples: sudo hauberk status\n"
      "          hauberk status --config db1.cnf --members 3\n");
  add_node_options(command, status);
  add_text(command, "--peer", status.peer, "HOST:PORT", "the member to ask");
  command.add_option("--members", status.members, "how many members the group should have")
      ->type_name("COUNT")
      ->check(CLI::Range(1, 64));
  command
      .add_option("--watch", status.watch_seconds, "repeat this every SECONDS (1) until the command is ended")
      ->type_name("[SECONDS]")
      ->expected(0, 1)
      ->default_str("1")
      ->check(CLI::Range(1, 86400));
  command.add_flag("--json", status.json, "one JSON object per member, and a summary");
}

void describe(CLI::App& command, monitor_request& monitor) {
  command.footer(
      "Asks all members again and again, and serves a page at /, its data at /status.json, and metrics for\n"
      "Prometheus at /metrics. It is no member and changes nothing. Any address but loopback needs TLS,\n"
      "and then every client needs a certificate. It runs until TERM or INT.\n"
      "Example: hauberk monitor --config db1.cnf --members 3\n");
  add_node_options(command, monitor);
  add_list(command, "--peer", monitor.peers, "HOST:PORT",
           "start with this member, not with the node and its peers");
  command.add_option("--members", monitor.members, "how many members the group should have")
      ->check(CLI::Range(1, 64));
  command.add_option("--interval", monitor.interval_seconds, "seconds between two requests to a member")
      ->check(CLI::Range(0.1, 60.0))
      ->capture_default_str();
  command.add_option("--warn-days", monitor.warn_days, "warn so long before a certificate expires")
      ->check(CLI::Range(0, 3650))
      ->capture_default_str();
  add_text(command, "--listen", monitor.listen, "HOST:PORT", "serve here")->capture_default_str();
  auto* cert = add_text(command, "--tls-cert", monitor.tls_cert, "FILE", "serve HTTPS with this certificate");
  cert->needs(add_text(command, "--tls-key", monitor.tls_key, "FILE", "its key")->needs(cert));
  cert->needs(
      add_text(command, "--tls-ca", monitor.tls_ca, "FILE", "the CA of this certificate and of all clients")
          ->needs(cert));
  add_text(command, "--tls-crl", monitor.tls_crl, "FILE", "refuse the clients that this CRL revokes")
      ->needs(cert);
}

void describe(CLI::App& command, options_request& options) {
  command.footer(
      "CHANGES says when a new value takes effect. 'at the start': only when the node starts. The others\n"
      "can change while the node runs, by group::set_option. 'at once': at this node. 'by a reload': when\n"
      "this node next loads its files. 'for the group': at all members (also by hauberk rotate).\n"
      "Example: hauberk options evs.suspect_timeout\n");
  command.add_option("KEY", options.keys, "show only these, with their whole meaning and allowed values");
  command.add_flag("--json", options.json, "one JSON object per option");
}

void describe(CLI::App& command, member_request& member) {
  command.footer(
      "evict   removes the member at once, and bans its name; VALUE is the reason, for it and for the logs\n"
      "allow   admits the next node of that name within an hour, and lifts a ban\n"
      "weight  changes its share in every quorum to VALUE (0 to 255); 0: an observer, without a vote\n"
      "lead    makes it the leader, as before maintenance of the one that leads now\n"
      "Without --peer the command asks the node that the options belong to.\n"
      "Example: hauberk member evict db3 'its disk fails' --config db1.cnf\n");
  add_node_options(command, member);
  add_text(command, "--peer", member.peer, "HOST:PORT", "the member to ask");
  command.add_option("ACTION", member.action, "evict, allow, weight or lead")
      ->required()
      ->check(CLI::IsMember({"evict", "allow", "weight", "lead"}));
  command.add_option("NAME", member.name, "the member's name")->required();
  command.add_option("VALUE", member.value, "evict: the reason; weight: 0 to 255");
}

void describe(CLI::App& command, bench_request& bench) {
  command.footer(
      "Sends over 127.0.0.1 with each cipher and each compression, and ends with the options to use. Run it\n"
      "on a machine like those of the group, while that is idle.\n"
      "Example: hauberk bench --sample /var/lib/mysql/mysql-bin.000001 --line 100\n");
  add_text(command, "--sample", bench.sample_file, "FILE",
           "data like your messages; its first 8 MiB are sent");
  command.add_option("--size", bench.message_bytes, "bytes of a message")
      ->transform(CLI::AsSizeValue(false).description(""))
      ->check(CLI::Range(16, 65536))
      ->capture_default_str();
  command.add_option("--line", bench.line_mbit, "Mbit/s between two nodes, to choose a compression")
      ->check(CLI::Number)
      ->check(CLI::Range(1, 1'000'000));
  command.add_option("--seconds", bench.seconds, "how long to measure")
      ->check(CLI::Range(0.1, 3600.0))
      ->capture_default_str();
  command.add_flag("--json", bench.json, "one JSON object");
}

/// Without any options, a command is about the server or the arbitrator of this machine.
void default_to_local_node(option_sources& request) {
  if (!request.options.empty() || !request.config_file.empty()) return;
  const auto of_server = file_of_local_server();
  const auto file = of_server ? *of_server : file_of_service();
  if (!file)
    throw CLI::RequiredError(
        "this machine has no MariaDB server with Hauberk's provider, and no arbitrator, so --options or "
        "--config");
  request.config_file = *file;
}

void require_options(option_sources& node) {
  if (node.options.empty() && node.config_file.empty()) throw CLI::RequiredError("--options or --config");
}

struct commands {
  CLI::App& app;
  std::function<int()> chosen{};  ///< after parsing: runs the command, and returns its exit code

  /// `complete` is called after parsing, and may throw a CLI::ParseError.
  template <typename Request>
  void add(const char* name, const char* summary, int (*run)(const Request&),
           std::type_identity_t<std::function<void(Request&)>> complete = nullptr) {
    const auto request = std::make_shared<Request>();
    CLI::App* const command = app.add_subcommand(name, summary);
    describe(*command, *request);
    command->callback([this, request, run, complete] {
      if (complete) complete(*request);
      chosen = [request, run] { return run(*request); };
    });
  }
};

int run(int argc, char** argv) {
  CLI::App app(
      "Runs a member of a Hauberk group, makes certificates, checks a node before it joins, and shows and\n"
      "changes a running group. 'hauberk COMMAND --help' explains each command, with an example.",
      "hauberk");
  app.set_version_flag("--version", std::string("hauberk ") + hauberk::build_name());
  app.footer(std::string(exit_codes_help));
  app.require_subcommand(0, 1);  // one is needed, but then a misspelt one is named
  commands all{app};
  all.add("node", "run a member: broadcast lines, print the ordered stream", run_node, require_options);
  all.add("status", "show whether a running group is primary, and how each member is", run_status,
          default_to_local_node);
  all.add("monitor", "serve a page and metrics about a running group", run_monitor, default_to_local_node);
  all.add("certs", "make, renew, revoke and show certificates", run_certs);
  all.add("setup", "make certificates and configuration for a MariaDB cluster", run_setup);
  all.add("to-galera", "print the configuration with which a server goes back to Galera", run_to_galera);
  all.add("arbitrator", "run a member that votes and has no database", run_arbitrator);
  all.add("doctor", "check options, certificates and peers, and what is in force", run_doctor,
          default_to_local_node);
  all.add("rotate", "change certificates, ciphers or other shared settings of a running group", run_rotate,
          default_to_local_node);
  all.add("options", "list all options, with defaults and meanings", run_options);
  all.add("links", "show the links between the members, and how they are encrypted", run_links,
          default_to_local_node);
  all.add("member", "evict a member, lift a ban, change a weight, or choose the leader", run_member,
          default_to_local_node);
  all.add("log", "show what a node's history file has", run_history);
  all.add("position", "show how far the data of a stopped node go", run_position, default_to_local_node);
  all.add("backup", "back up a running service, or check a backup", run_backup);
  all.add("bench", "measure ciphers and compression on this machine", run_bench);

  // For the installation; the empty group hides them.
  const auto* wants_manual = app.add_flag("--manual-page")->group("");
  const auto* wants_completion = app.add_flag("--bash-completion")->group("");

  try {
    app.parse(argc, argv);
    if (*wants_manual || *wants_completion) {
      std::cout << (*wants_manual ? manual_page(app) : bash_completion(app));
      return done;
    }
    if (app.get_subcommands().empty())
      throw CLI::RequiredError(
          "a command (node, status, monitor, certs, setup, to-galera, arbitrator, doctor, rotate, links, "
          "member, log, position, backup, bench or options)");
  } catch (const CLI::Success& wanted) {  // help or version
    return app.exit(wanted);
  } catch (const CLI::ParseError& problem) {
    const auto used = app.get_subcommands();
    const std::string command = used.empty() ? "" : used.front()->get_name() + " ";
    return logger("info").said(bad_usage,
                               std::string(problem.what()) + " (see hauberk " + command + "--help)");
  }
  return all.chosen();
}

/// An answer that could not be written, as on a full disk, is none.
int written(int code) {
  if (std::cout.flush()) return code;
  logger("info").said(broken, "cannot write all of the answer to standard output: is its disk full?");
  return code == done ? broken : code;
}

/// From now on an exception that nobody catches ends the process with a message and the code `broken`.
/// It allocates nothing, and unwinds nothing: other threads still use what lies on the stack.
void end_on_exceptions() {
  std::set_terminate([] {
    static std::atomic<bool> has_begun{false};
    if (has_begun.exchange(true))
      for (;;) ::pause();
    try {
      if (std::current_exception()) throw;
      std::abort();
    } catch (const std::bad_alloc&) {
      std::fputs(
          "hauberk: out of memory: the input is too large for this process. Make it smaller, or raise the "
          "limit (ulimit -v, MemoryMax)\n",
          stderr);
    } catch (const std::system_error& problem) {
      const bool lacks_thread = problem.code() == std::errc::resource_unavailable_try_again;
      std::fprintf(stderr, "hauberk: %s%s\n", problem.what(),
                   lacks_thread ? ": no thread can be started. Check ulimit -v and -u, or TasksMax" : "");
    } catch (const std::exception& problem) {
      std::fprintf(stderr, "hauberk: %s\n", problem.what());
    } catch (...) {
      std::abort();
    }
    ::_exit(broken);
  });
}

}  // namespace

int main(int argc, char** argv) {
  hauberk::net::keep_standard_files();
  end_on_exceptions();
  try {
    return written(run(argc, argv));
  } catch (const std::exception&) {  // temporary files are removed by now
    std::terminate();
  }
}
