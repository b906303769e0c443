// Between the command line and the commands: what each one is asked for, and the function that runs it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace hauberk::tool {

inline constexpr int usual_warn_days = 30;  ///< before a certificate expires

/// `--options` and `--config`.
struct option_sources {
  std::vector<std::string> options;  ///< option texts; later ones win
  std::string config_file;           ///< read before them; empty = none
};

struct node_request : option_sources {
  std::string send_file;    ///< its lines instead of standard input; empty = none
  std::uint64_t count = 0;  ///< generated payloads instead, when not 0
  std::uint64_t size = 100;
  std::uint64_t rate = 0;
  std::string log_level = "info";
  std::string metrics;  ///< where to answer a Prometheus server, host:port; empty = nowhere
  bool log_json = false;
  bool json = false, stay = false, digest = false, bootstrap = false;
};

struct arbitrator_request : option_sources {
  std::string log_level = "info";
  bool log_json = false;
};

/// For the commands that ask a running member.
struct question : option_sources {
  std::string peer;  ///< host:port of the member to ask; empty = the node that these options are of
};

struct status_request : question {
  std::size_t members = 0;  ///< fewer than so many are not all well
  int watch_seconds = 0;    ///< ask again after so long, until somebody ends it; 0 = ask once
  bool json = false;
};

struct links_request : question {
  bool json = false;
};

struct member_request : question {
  std::string action;  ///< evict, allow, weight or lead
  std::string name;
  std::string value;  ///< evict: why; weight: the number
};

struct rotate_request : question {
  std::vector<std::string> changes;  ///< KEY=VALUE
  bool anchors = false;              ///< those that the asked member has on file
  bool leaves = false;               ///< no policy: every member loads its certificate files again
  bool is_trial = false;
  bool json = false;
};

struct monitor_request : option_sources {
  std::vector<std::string> peers;  ///< asked in place of the node of these options and its gmcast.peers
  std::string listen = "127.0.0.1:9568";
  std::size_t members = 0;  ///< how many the group should have; 0 = all that were seen
  double interval_seconds = 2;
  int warn_days = usual_warn_days;
  std::string tls_cert, tls_key, tls_ca, tls_crl;
};

struct doctor_request : option_sources {
  std::vector<std::string> peers;  ///< host or host:port of running nodes
  bool compares_rows = false;      ///< all rows, between MariaDB servers
  bool json = false;
};

struct history_request {
  std::string file, key_file;
  bool json = false;
  bool messages = false, commands = false, binlog = false;  ///< instead of the summary
};

struct position_request : option_sources {
  std::string recovered;  ///< HISTORY:POSITION, as the application says it
  bool json = false;
};

struct backup_request : option_sources {
  std::string file, key_file;
  bool only_checks = false, json = false;
};

struct options_request {
  std::vector<std::string> keys;  ///< only these, with what is allowed; none = all
  bool json = false;
};

struct certs_request {
  std::string action;  ///< renew, revoke, rotate-ca or show; empty = make certificates
  bool ca = false;     ///< make the authority
  std::string ca_name;
  std::vector<std::string> nodes;  ///< to make: NAME or NAME,ALTERNATIVE,...
  std::string folder = ".";
  int days = 0;                      ///< 0 = what is usual: ten years for an authority, 825 days for a node
  std::string password_file;         ///< has the passphrase of the authority's key; empty = it is not locked
  std::string key;                   ///< p256, p384 or rsa; empty = what is usual
  std::vector<std::string> targets;  ///< of renew: NAME; of revoke: NAME, FILE or serial:HEX; of show: FILE
  bool all = false, keeps_key = false;  ///< of renew
  std::string reason;                   ///< of revoke
  int crl_days = 365;                   ///< likewise
  std::string step;                     ///< of rotate-ca: begin, switch or end
  bool json = false;                    ///< of show
};

struct setup_request {
  std::vector<std::string> servers;      ///< NAME or NAME,ADDRESS
  std::vector<std::string> arbitrators;  ///< the same
  std::string folder = "cluster";
  std::string password_file;       ///< has the passphrase of the authority's key; empty = it is not locked
  std::optional<bool> is_durable;  ///< nothing = as the last time, and yes for a new cluster
  std::optional<bool> is_strict;   ///< likewise, and no for a new cluster
  std::optional<bool> encrypts_history;  ///< likewise
};

struct to_galera_request {
  std::string config_file;
  std::string address;   ///< a host; empty = see `reachable_host`
  std::string provider;  ///< empty = the one that is installed
};

struct bench_request {
  std::string sample_file;
  std::size_t message_bytes = 1024;
  double line_mbit = 0;  ///< 0: the network is never the limit
  double seconds = 20;
  bool json = false;
};

// Each returns the exit code.
int run_node(const node_request& what);
int run_arbitrator(const arbitrator_request& what);
int run_status(const status_request& what);
int run_links(const links_request& what);
int run_member(const member_request& what);
int run_rotate(const rotate_request& what);
int run_monitor(const monitor_request& request);
int run_doctor(const doctor_request& what);
int run_history(const history_request& what);
int run_position(const position_request& what);
int run_backup(const backup_request& what);
int run_options(const options_request& what);
int run_certs(const certs_request& what);
int run_setup(const setup_request& what);
int run_to_galera(const to_galera_request& what);
int run_bench(const bench_request& what);

}  // namespace hauberk::tool
