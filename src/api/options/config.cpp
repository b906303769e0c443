// From text to values: each assignment goes to its row, then what depends on several options is worked out
// and checked.
#include "hauberk/config.hpp"

#include <sys/sysinfo.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <set>
#include <thread>
#include <tuple>
#include <utility>

#include "api/guarded.hpp"
#include "api/options/config_reader.hpp"
#include "api/options/galera_keys.hpp"
#include "api/options/option_file.hpp"
#include "api/options/option_remarks.hpp"
#include "api/options/option_table.hpp"
#include "api/options/server_profile.hpp"
#include "api/options/values.hpp"
#include "base/limits.hpp"
#include "base/options.hpp"

namespace hauberk {
namespace {

namespace grammar = base::options;
using options::draft;
using options::verdict;

error bad(std::string words) { return {errc::bad_option, std::move(words)}; }

/// With the place of the option that was not taken, where it stands in a file.
result<void> located(result<void> taken, const std::string& file, std::size_t line) {
  if (taken || file.empty()) return taken;
  return bad(file + ": options, line " + std::to_string(line) + ": " + taken.error().text);
}

class parser {
 public:
  result<draft> run(const std::vector<grammar::assignment>& all, const std::string& file) {
    for (const auto& one : options::rows()) to_.in_force.emplace(one.key, one.fallback);
    // The modules' own defaults for these two are "off".
    for (const char* key : {"gcs.read_lease", "socket.checksum"}) set_default(key, to_.in_force.at(key));
    if (options::has_server_profile(all)) use_server_profile();
    // As at the server, the last line counts alone.
    const auto is_nested = [](const auto& one) { return one.key == grammar::provider_options; };
    const auto last = std::find_if(all.rbegin(), all.rend(), is_nested);
    if (const auto count = std::ranges::count_if(all, is_nested); count > 1)
      remarks_.set_note(grammar::provider_options, "wsrep_provider_options is there " +
                                                       std::to_string(count) +
                                                       " times: only the last one is used, as by the server");
    for (const auto& one : all) {
      if (is_nested(one) && &one != &*last) continue;
      if (auto done = is_nested(one) ? assign_nested(one) : located(assign(one), one.file, one.line); !done)
        return done.error();
    }
    note_given();
    if (to_.is_server && !to_.wants_tls && !asks_for_tls()) to_.wants_tls = false;  // as with Galera
    work_out_durability();
    for (const auto step : {&parser::check_names, &parser::work_out_addresses, &parser::check_timing,
                            &parser::check_windows, &parser::check_encryption, &parser::check_security})
      if (auto done = (this->*step)(); !done)
        return file.empty() ? done.error() : bad(file + ": " + done.error().text);
    remarks_.write(to_);
    return std::move(to_);
  }

 private:
  void use_server_profile() {
    to_.is_server = to_.security.allows_open_key = true;
    for (const auto& [key, value] : options::server_defaults) set_default(key, std::string(value));
  }

  void set_default(std::string_view key, const std::string& value) {
    options::find(key)->apply(to_, value);
    to_.in_force[std::string(key)] = value;
  }

  /// For a server: `value` takes the place of one that does not fit another option.
  void replace(const std::string& key, const std::string& value) {
    remarks_.set_note(key, options::replacement_note(key, to_.in_force.at(key), value));
    set_default(key, value);
  }

  result<void> assign_nested(const grammar::assignment& line) {
    const auto read = grammar::parse_provider_options(line);
    if (!read) return line.file.empty() ? read.error() : bad(line.file + ": " + read.error().text);
    for (const auto& one : *read)
      if (auto done = located(assign(one), line.file, one.line); !done) return done;
    return {};
  }

  /// Before anything is worked out from it.
  void note_given() {
    for (const auto& one : options::rows())
      if (given_.contains(one.key))
        to_.given +=
            std::string(one.key) + " = " + grammar::quoted(to_.in_force.find(one.key)->second) + "; ";
  }

  result<void> assign(const grammar::assignment& one) {
    const std::string key = options::key_of(one.key);
    const options::row* row = options::find(key);
    if (row == nullptr) return pass_over(one);
    const auto nearest = to_.is_server ? options::nearest_allowed(key, one.value) : std::nullopt;
    const std::string& value = nearest ? *nearest : one.value;
    const bool is_url = value.find("://") != std::string::npos && grammar::lower(value).starts_with("gcomm");
    if (row->key == "gmcast.peers" && is_url) return assign_url(key, value);
    const verdict outcome = row->apply(to_, value);
    remarks_.forget(row->key);
    if (nearest) remarks_.set_note(row->key, options::replacement_note(key, one.value, value));
    switch (outcome.what) {
      case verdict::kind::good:
        break;
      case verdict::kind::not_allowed:
        return bad("option " + key + "=" + value + " is not allowed: expected " + std::string(row->allowed));
      case verdict::kind::refused:
        return bad("option " + key + "=" + value + ": " + outcome.words);
      case verdict::kind::no_effect:
        remarks_.set_note(row->key, "option " + key + "=" + value + ": " +
                                        (outcome.words.empty() ? "accepted, no effect yet" : outcome.words));
        break;
      case verdict::kind::doubtful:
        remarks_.set_warning(row->key, "option " + key + ": " + outcome.words);
        break;
      case verdict::kind::withheld:
        remarks_.set_caution(row->key, "option " + key + "=" + value + " is ignored: " + outcome.words);
        return {};
    }
    given_.insert(row->key);
    to_.in_force[std::string(row->key)] = value;
    return {};
  }

  /// What is not ours: an error, unless others have it.
  result<void> pass_over(const grammar::assignment& one) {
    const std::string& key = one.key;
    if (key == grammar::provider_options) return bad("option " + key + " cannot stand in itself");
    if (key.starts_with('!')) {
      remarks_.set_note(key, key.substr(1));
      return {};
    }
    if (one.is_shared && key == grammar::data_folder) return {};
    if (to_.is_server && key == "repl.causal_read_timeout") return {};  // the provider reads it
    if (options::is_galera_key(key)) {
      remarks_.add_unneeded(key);
      return {};
    }
    // One slip away from a key of ours is a slip, also under a prefix that others use.
    if (const std::string_view meant = options::misspelt(key); !meant.empty())
      return bad("unknown option '" + key + "': did you mean '" + std::string(meant) + "'?");
    if (options::has_galera_prefix(key)) {
      remarks_.add_unknown(key);
    } else if (one.is_shared || key.starts_with("wsrep_")) {
      if (!to_.is_server) remarks_.add_unneeded(key);  // a server needs its own lines
    } else {
      return bad("unknown option '" + key + "': did you mean '" + std::string(options::nearest(key)) + "'?");
    }
    return {};
  }

  result<void> assign_url(const std::string& key, const std::string& value) {
    const auto url = grammar::parse_cluster_url(value);
    if (!url)
      return bad("option " + key + "=" + value +
                 " is not allowed: expected gcomm://host:port,host:port?key=value&key=value");
    if (auto done = assign({"gmcast.peers", url->hosts}); !done) return done.error();
    if (url->hosts.empty() && !to_.is_server)  // a server bootstraps then
      remarks_.set_note("gmcast.peers", "option " + key + "=" + value +
                                            ": it names no peers. To begin a new group set pc.bootstrap=yes");
    for (const auto& one : url->options) {
      // A URL inside a URL would let text nest without end.
      if (options::find(one.key) == options::find("gmcast.peers") || one.key == grammar::provider_options)
        return bad("option " + key + "=" + value + ": '" + one.key + "' cannot stand in a gcomm:// address");
      if (auto done = assign(one); !done) return done.error();
    }
    return {};
  }

  void work_out_durability() {
    if (given_.contains("pc.durable")) return;
    to_.follows_durability = !to_.ignores_split_brain;
    if (to_.ignores_split_brain) set_default("pc.durable", "no");
  }

  result<void> check_names() {
    if (to_.arbitrator && to_.bootstraps())
      return bad(
          "option pc.arbitrator=yes is not allowed with pc.bootstrap=yes: an arbitrator cannot begin a "
          "group, "
          "since it has no data");
    if (to_.group.empty())
      return bad(
          "option group.name is missing: set it to the same name at all nodes, such as group.name=ledger");
    if (to_.name.empty()) {
      std::array<char, 256> host{};
      if (::gethostname(host.data(), host.size() - 1) != 0 || host[0] == '\0')
        return bad("option node.name is missing, and this host has no name to use instead");
      to_.name = host.data();
      to_.in_force["node.name"] = to_.name;
    }
    if (to_.expected_members.empty()) return {};
    if (to_.arbitrator && to_.expected_members.front() == to_.name)
      return bad("option pc.bootstrap_expect names this arbitrator first: name a node with data first");
    if (!to_.replication.recovers)
      return bad("option pc.bootstrap_expect is not allowed with pc.recovery=no");
    return {};
  }

  void complete(std::vector<std::string>& hosts) const {
    for (std::string& one : hosts)
      if (const auto address = grammar::parse_address(one); address && !address->port)
        one = grammar::join_address(address->host, to_.base_port);
  }

  /// Anybody who reaches a plaintext port can join. A cluster on one machine needs no port that others reach.
  void close_to_other_machines() {
    if (!to_.is_server || to_.wants_tls != false || !options::is_on_one_machine(to_.node_address, to_.peers))
      return;
    const auto is_wildcard = [](const std::string& one) {
      return one.starts_with("0.0.0.0") || one.starts_with("[::]");
    };
    if (to_.listen.empty()) {
      const auto own = grammar::parse_address(to_.node_address);
      const std::string host = !own ? "::1" : own->host == "localhost" ? "127.0.0.1" : own->host;
      set_default("gmcast.listen_addr", grammar::join_address(host, to_.base_port));
    } else if (std::ranges::any_of(to_.listen, is_wildcard) && !given_.contains("gmcast.allowed")) {
      set_default("gmcast.allowed", "127.0.0.0/8,::1");
    }
  }

  /// Whether the options have an IPv6 address. Names are looked up only when the node starts.
  [[nodiscard]] bool has_ipv6_address() const {
    const auto is_ipv6 = [](const std::string& text) { return std::ranges::count(text, ':') > 1; };
    return is_ipv6(to_.node_address) || is_ipv6(to_.base_host) || std::ranges::any_of(to_.peers, is_ipv6);
  }

  result<void> work_out_addresses() {
    // As with Galera, a server listens at the port that it announces.
    if (const auto own = grammar::parse_address(to_.node_address); to_.is_server && to_.listen.empty() &&
                                                                   !given_.contains("base_port") && own &&
                                                                   own->port.value_or(0) != 0)
      set_default("base_port", std::to_string(*own->port));
    close_to_other_machines();
    if (to_.listen.empty()) {
      to_.has_default_listener = true;
      set_default("gmcast.listen_addr",
                  grammar::join_address(has_ipv6_address() ? "::" : "0.0.0.0", to_.base_port));
    }
    complete(to_.listen);
    complete(to_.peers);
    to_.sockets.listen = to_.listen;
    to_.meshing.seeds = to_.peers;
    if (to_.in_force["io.threads"].empty()) {
      const auto spare = std::max(2U, std::thread::hardware_concurrency()) - 1;
      to_.sockets.io_threads =
          std::clamp(static_cast<unsigned>(to_.peers.size()), std::min(2U, spare), spare);
      to_.in_force["io.threads"] = std::to_string(to_.sockets.io_threads);
    }

    const auto listening = grammar::parse_address(to_.listen.front());
    std::string host = listening->host;
    std::uint16_t port = listening->port.value_or(to_.base_port);
    if (host == "::" || host == "0.0.0.0") host.clear();
    if (!to_.base_host.empty()) host = to_.base_host;
    if (const auto told = grammar::parse_address(to_.node_address)) {
      host = told->host;
      port = told->port.value_or(port);
    }
    to_.address = grammar::join_address(host, port);
    to_.in_force["node.address"] = to_.address;
    if (to_.address.size() > base::limits::address_bytes_max)
      return bad("the address (node.address) is too long: " + to_.address);
    return {};
  }

  [[nodiscard]] std::string shown(const std::string& key) const { return key + "=" + to_.in_force.at(key); }

  /// A timeout that was not given follows the one that it depends on, as far apart as in Galera's defaults.
  bool follow(std::string_view key, base::duration& timeout, base::duration least, base::duration wanted) {
    if (given_.contains(key) || timeout >= least) return false;
    timeout = std::min<base::duration>(wanted, std::chrono::hours(1));
    to_.in_force[std::string(key)] = grammar::text_of(timeout);
    return true;
  }

  result<void> check_timing() {
    auto& how = to_.replication;
    how.peer_timeout = to_.sockets.dial_timeout;
    to_.meshing.retry_min = std::min(to_.meshing.retry_min, to_.meshing.retry_max);
    if (to_.is_server && !given_.contains("evs.keepalive_period") &&
        !given_.contains("evs.suspect_timeout") && !given_.contains("evs.inactive_timeout"))
      set_default("evs.inactive_timeout", std::string(options::server_inactive_timeout));
    // A batch then saves syncs, too, and what waits for one cannot be lost.
    if (to_.is_server && to_.common().is_durable && !given_.contains("gcs.batch_delay"))
      set_default("gcs.batch_delay", "PT0.015S");
    const bool has_followed = follow("evs.suspect_timeout", how.suspect_timeout, 3 * how.keepalive_period,
                                     5 * how.keepalive_period);
    follow("evs.inactive_timeout", how.inactive_timeout, (has_followed ? 3 : 1) * how.suspect_timeout,
           3 * how.suspect_timeout);
    if (to_.is_server && how.suspect_timeout >= options::galera_suspect_least &&
        how.suspect_timeout < 3 * how.keepalive_period)
      replace("evs.keepalive_period", grammar::text_of(how.suspect_timeout / 3));
    if (to_.is_server && how.inactive_timeout < how.suspect_timeout)
      replace("evs.inactive_timeout", grammar::text_of(how.suspect_timeout));
    if (how.suspect_timeout < 3 * how.keepalive_period)
      return bad("option " + shown("evs.suspect_timeout") + " is not allowed: at least three times " +
                 shown("evs.keepalive_period"));
    if (how.inactive_timeout < how.suspect_timeout)
      return bad("option " + shown("evs.inactive_timeout") + " is not allowed: at least " +
                 shown("evs.suspect_timeout"));
    return {};
  }

  /// Beside the state file, unless the line names another folder, or none.
  void place_history() {
    auto& how = to_.replication;
    // The tool blanks a server's folder for an arbitrator, which still needs a file in a durable group.
    const bool is_blanked = to_.is_server && to_.arbitrator && to_.history_dir.empty();
    if (!given_.contains("gcache.dir") || is_blanked) to_.history_dir = to_.state_dir;
    to_.in_force["gcache.dir"] = to_.history_dir;
    if (!given_.contains("gcache.name") && to_.state_file != engine::default_state_file)
      to_.history_name = "history." + to_.state_file;
    if (to_.is_server) to_.history_name = options::server_history_name;
    to_.in_force["gcache.name"] = to_.history_name;
    if (to_.history_dir.empty()) {
      struct sysinfo machine {};
      if (::sysinfo(&machine) == 0 && how.window_bytes > machine.totalram / 2 * machine.mem_unit)
        remarks_.set_warning("gcache.size",
                             "option " + shown("gcache.size") +
                                 ": that is more than half of this machine's memory; set node.state_dir or "
                                 "gcache.dir to keep this history in a file");
      return;
    }
    constexpr std::uint64_t file_least = 8U << 20U;
    to_.history_bytes = std::max(how.window_bytes, file_least);
    // What is in flight has to fit into memory.
    if (to_.send_window) to_.history_memory = std::max(to_.history_memory, *to_.send_window);
    how.window_bytes = std::min(how.window_bytes, to_.history_memory);
  }

  result<void> check_windows() {
    auto& how = to_.replication;
    place_history();
    if (to_.is_server && to_.send_window && *to_.send_window > how.window_bytes)
      replace("evs.send_window", std::to_string(how.window_bytes));
    if (to_.send_window && *to_.send_window > how.window_bytes)
      return bad("option " + shown("evs.send_window") + " is not allowed: at most " +
                 (how.window_bytes < to_.history_bytes
                      ? "the " + std::to_string(how.window_bytes) + " bytes in memory (gcache.mem_size)"
                      : shown("gcache.size")));
    // What is in flight has to fit the history window, with room for the other senders.
    how.send_window_bytes = to_.send_window.value_or(std::min(how.send_window_bytes, how.window_bytes / 4));
    if (!to_.send_window)
      to_.in_force["evs.send_window"] = how.window_bytes / 4 <= how.send_window_bytes
                                            ? std::to_string(how.send_window_bytes)
                                            : std::string(options::find("evs.send_window")->fallback);
    return {};
  }

  // Lines for Percona's provider turn it on without a key file, since the server has their key.
  result<void> check_encryption() {
    const bool has_key = !to_.encryption.key_file.empty();
    const bool is_on = to_.encryption.is_on = has_key && to_.wants_encryption.value_or(true);
    if (is_on && !to_.wants_encryption) to_.in_force["gcache.encryption"] = "yes";
    for (const auto& [key, is_wanted] : {std::pair{"gcache.encryption", to_.wants_encryption == true},
                                         {"allocator.disk_pages_encryption", to_.wants_encrypted_spool}}) {
      if (is_on || !is_wanted) continue;
      remarks_.set_caution(
          key, "option " + shown(key) + " is ignored: it gives no protection " +
                   (has_key ? "beside gcache.encryption=no" : "without gcache.encryption_key_file") +
                   ", the history file has the newest transactions in clear text");
      to_.in_force[key].clear();
    }
    return {};
  }

  /// Whether an option was given that makes sense only with TLS.
  [[nodiscard]] bool asks_for_tls() const {
    return std::ranges::any_of(given_, [&](std::string_view key) {
      return key.starts_with("socket.ssl_") && key != "socket.ssl_compression" &&
             key != "socket.ssl_reload" && !to_.in_force.find(key)->second.empty();
    });
  }

  result<void> check_security() {
    const auto& tls = to_.security;
    if (!to_.wants_tls && tls.cert_file.empty())
      return bad(
          "option socket.ssl is missing: give socket.ssl_cert, socket.ssl_key and socket.ssl_ca for an "
          "encrypted group, or socket.ssl=no for a plaintext one (the same at all nodes)");
    to_.encrypted = to_.wants_tls.value_or(true);
    to_.in_force["socket.ssl"] = to_.encrypted ? "yes" : "no";
    if (!to_.encrypted) {
      if (to_.listens_on_ssl)
        return bad(
            "option gmcast.listen_addr says ssl://, but socket.ssl=no: use tcp://, or give certificates");
      if (!tls.cert_file.empty())
        remarks_.set_note("socket.ssl",
                          "option socket.ssl=no: the certificate is not used, nothing is encrypted");
      return {};
    }
    for (const auto& [key, file, other] :
         {std::tuple{"socket.ssl_cert", &tls.cert_file, "socket.ssl=yes needs a certificate"},
          std::tuple{"socket.ssl_key", &tls.key_file, "socket.ssl_cert needs its private key"}})
      if (file->empty()) return bad("option " + std::string(key) + " is missing: " + other);
    if (!tls.min_version.empty() && !tls.max_version.empty() && tls.min_version > tls.max_version)
      return bad("option " + shown("socket.ssl_min_version") + " is not allowed: above " +
                 shown("socket.ssl_max_version"));
    return {};
  }

  draft to_;
  options::remarks remarks_;
  std::set<std::string_view> given_;  ///< keys of rows
};

}  // namespace

std::string options::key_of(const std::string& variable) {
  constexpr std::string_view prefix = "wsrep_provider_";
  if (!variable.starts_with(prefix)) return variable;
  std::string key = variable.substr(prefix.size());
  const auto is_known = [&] { return find(key) != nullptr || is_galera_key(key); };
  if (!is_known())
    if (const std::size_t group = key.find('_'); group != key.npos) key[group] = '.';
  return is_known() ? key : variable;
}

result<config> options::read(const std::vector<grammar::assignment>& all, const std::string& file) {
  auto checked = parser().run(all, file);
  if (!checked) return checked.error();
  return config::values::wrap(
      std::make_shared<const config::values>(std::move(static_cast<config::values&>(*checked))));
}

result<config> config::parse(std::string_view text) {
  const auto read = grammar::parse(text);
  if (!read) return read.error();
  return options::read(*read);
}

result<config> config::load(std::string_view file) {
  return guarded([&]() -> result<config> {
    const std::string path(file);
    const auto read = options::read_option_file(path);
    if (!read) return read.error();
    return options::read(*read, path);
  });
}

result<std::string> config::get(std::string_view key) const {
  const options::row* row = options::find(key);
  if (row == nullptr)
    return bad("unknown option '" + std::string(key) + "': did you mean '" +
               std::string(options::nearest(key)) + "'?");
  return values_->in_force.at(std::string(row->key));
}

std::vector<option_info> config::known_options() {
  std::vector<option_info> all;
  for (const options::row& row : options::rows())
    all.push_back({row.key, row.type, row.change != options::change_kind::refused});
  return all;
}

std::string config::text() const { return options::written(values_->in_force); }

const std::string& config::given() const { return values_->given; }

const std::vector<std::string>& config::notes() const { return values_->notes; }

}  // namespace hauberk
