#include "wsrep/sst/copies.hpp"

#include <algorithm>
#include <charconv>
#include <memory>
#include <system_error>
#include <utility>

#include "base/format.hpp"
#include "wsrep/folder/former_data.hpp"
#include "wsrep/folder/own_tables.hpp"
#include "wsrep/options/advice.hpp"
#include "wsrep/options/live_options.hpp"
#include "wsrep/os/files.hpp"
#include "wsrep/os/process.hpp"
#include "wsrep/server/shutdown.hpp"
#include "wsrep/sst/tunnel.hpp"

namespace hauberk::wsrep {
namespace {

using namespace std::chrono_literals;

/// Who starts the server, as systemd, takes a line in its log for a sign of life.
constexpr auto progress_period = 10s;
/// The joiner's script makes itself ready first; a joiner that dies ends the stream.
constexpr auto request_patience = 900s;
/// After 10 s the joiner asks another server.
constexpr auto answer_patience = 8s;
/// The links with the members come one after the other.
constexpr auto first_choice_for = 1s;
/// What a joiner tells its donor if its own script has failed: the donor's may be the cause.
constexpr const char* failure_word = "failed";

/// Ends a state when the last of its owners lets go.
std::shared_ptr<void> at_end(std::function<void()> end) {
  return {nullptr, [end = std::move(end)](void*) { end(); }};
}

unsigned segment_of(const std::string& text) {
  unsigned segment = 0;
  std::from_chars(text.data(), text.data() + text.size(), segment);
  return segment;
}

/// For one of the only servers that may give the copy.
void say_waiting(const server& host, const donor_list& list, const std::vector<std::string>& members) {
  const std::string names = base::join(list.names, ",");
  const bool is_there = std::ranges::any_of(members, [&](const auto& one) { return list.has(one); });
  host.log(is_there ? log_level::info : log_level::warning,
           "this server waits for a copy of the state: wsrep_sst_donor=" + names +
               " allows no other donor, " +
               (is_there ? "and such a server is in reach, but not Synced yet. Wait"
                         : "and no server with such a wsrep_node_name is in reach. Start one") +
               ", or allow other donors with a comma at the end: wsrep_sst_donor=" + names + ",");
}

/// In UTC, for the name of a folder.
std::string time_of_day() {
  return base::utc_text(static_cast<std::int64_t>(os::milliseconds_since_1970() / 1000), "%Y%m%d-%H%M%S");
}

// The daemon of rsync asks for no password, and only the tunnel has to reach it. Its own TLS works there,
// too. Once the server has started it runs no such script, and its clients may set the variable.
std::string address_for_script(const server& host) {
  const bool is_rsync = host.sst_method() == "rsync" || host.sst_method() == "rsync_wan";
  if (!is_rsync || !is_starting(host) || host.names.sst_address == nullptr) return {};
  return on_loopback(text_or_empty(*host.names.sst_address));
}

}  // namespace

result<copies::script_end> copies::watch(os::mailbox<script_end>& end, tunnel& way, const std::string& what,
                                         bool needs_other) {
  const auto begun = os::now();
  auto told = begun;
  for (;;) {
    // Once the joiner's script has ended the server opens its tables, and then takes the signal itself.
    if (needs_other && is_stop_signal_pending(of_.host) && os::has_child_process())
      end_for_stop_signal(of_.host);
    if (const auto how = end.take(os::now() + 100ms)) return *how;
    if (is_stopping()) return error(errc::interrupted, "the server stops");
    if (const auto why = way.ended(); why && needs_other) return *why;
    if (os::now() - told < progress_period) continue;
    told = os::now();
    const auto seconds = std::chrono::duration_cast<std::chrono::seconds>(told - begun).count();
    of_.host.log(log_level::info,
                 what + ": " + base::size_text(way.bytes()) + " in " + std::to_string(seconds) + " s");
  }
}

void copies::stop() {
  std::list<os::thread> givers;  // joined once the lock is free
  const std::lock_guard hold(mutex_);
  is_stopping_ = true;
  givers.swap(givers_);
}

// ---- the joiner ----

void copies::choose_donors(const donor_list& list, const config& options, host& hooks) const {
  hooks.donors = list.names;
  hooks.choose_donors = [this, list, segment = segment_of(*options.get("gmcast.segment")),
                         linked = std::optional<os::instant>(),
                         told = os::now()](const std::vector<std::string>& members) mutable {
    if (members.empty()) {
      linked.reset();
      return std::vector<donor_request>();
    }
    if (!linked) linked = os::now();
    if (!list.allows_others && os::now() - told >= progress_period) {
      told = os::now();
      say_waiting(of_.host, list, members);
    }
    auto round = donor_requests(list, segment, members, os::random_number());
    if (of_.folder.with(&folder_state::has_given_up)) add_given_up(round);
    return os::now() - *linked < first_choice_for ? first_choice(list, std::move(round)) : round;
  };
}

void copies::expect(const view& group) {
  members_ = {of_.host.card};
  for (const member& one : group.members)
    if (server_card card = server_card::of(one); card.server != of_.host.card.server)
      members_.push_back(std::move(card));
  std::ranges::sort(members_, &server_card::is_before);
}

void copies::hide_former_data() const {
  if (of_.host.names.hide_folder == nullptr) return;
  for (const std::string& name : shelters_in(of_.host.tables_folder()))
    of_.host.names.hide_folder(name.c_str());
}

// The cluster's UUID changes, so tables with another one may still be its own. But only a member writes the
// copy of grastate.dat.
std::optional<std::string> copies::set_own_data_aside(const recovered_position& at,
                                                      const found_data& data) const {
  const server& host = of_.host;
  if (host.names.are_tables_open() && data.sst_method != "mysqldump")
    return std::nullopt;  // no script will run
  const std::string tables = host.tables_folder();
  const auto say_place = [&](const std::string& place) {
    host.log(level_of_risk(host.address),
             "the data that this server had before it joined this cluster are now in " + place +
                 ", a data directory from which MariaDB can start. Remove it when you no longer need it");
  };
  const auto moved = protect_former_data(tables, data.sst_method);
  if (!moved)
    return "this server needs an SST, which may erase the data from before it joined this cluster. Move them "
           "out of the data directory: " +
           moved.error().text;
  std::ranges::for_each(*moved, say_place);

  const bool has_position = data.here || data.is_unplaced;
  const bool has_been_member = has_position && of_.folder.with(&folder_state::has_been_member);
  const bool is_given_up = of_.folder.with(&folder_state::has_given_up);
  const bool is_of_cluster = data.history == at.history || has_been_member || is_given_up;
  if (is_of_cluster || !has_user_tables(tables)) return std::nullopt;
  const auto kept = keep_former_data(tables, host.configured, data.sst_method, host.names.binary_log_index(),
                                     time_of_day());
  if (!kept)
    return "this server has tables of its own, and was never in this cluster. An SST would erase them, and "
           "they cannot be set aside: " +
           kept.error().text +
           ". So it does not join. To save them, start it with --wsrep-on=OFF. Then drop its databases, and "
           "start it again";
  say_place(*kept);
  return std::nullopt;
}

bool copies::accept(const recovered_position& at) {
  const found_data data = of_.look_at_data();
  std::optional<std::string> objection = of_.ask(&stays::objection_to_copy, at, data);
  if (!objection) objection = set_own_data_aside(at, data);
  if (objection) {
    of_.decide(&stays::refuse_copy, *objection);
    return false;
  }
  hide_former_data();
  of_.decide(&stays::accept_copy);
  return true;
}

// The server starts its script from an applier, which exists once `connect` has returned.
std::optional<std::string> copies::ask_server(const recovered_position& at) {
  const auto request = std::make_shared<os::mailbox<std::optional<std::string>>>();
  of_.queue_alone([this, request, at, members = members_](void* applier, bool& /*is_last*/) {
    const bool is_ready =
        !of_.decide(&stays::begin_copy) || of_.host.show({.status = abi::disconnected}, applier);
    request->put(is_ready && of_.host.connected({.at = at, .members = members})
                     ? of_.host.request_copy(address_for_script(of_.host))
                     : std::nullopt);
  });
  for (;;) {
    if (auto answer = request->take(os::now() + 100ms)) return *answer;
    if (is_stopping()) return std::nullopt;
  }
}

void copies::lead(tunnel& way, const std::string& request) const {
  const std::string method = method_of(request);
  const auto script = script_address::find(request);
  if (!script)
    return of_.host.log(level_of_risk(of_.host.address),
                        "the script of wsrep_sst_method=" + method +
                            " names an address of another shape than host:port. So the donor's script has to "
                            "reach it by itself, and this provider does not encrypt the copy");
  const script_address& to = *script;
  if (method == "mysqldump")  // at another address another server may listen
    return way.lead_to(
        {to, false,
         "with wsrep_sst_method=mysqldump, set wsrep_sst_receive_address to an address and port "
         "at which this server takes clients from its own machine"});
  tunnel::destination destination{to, true, "check wsrep_sst_receive_address, and the script's lines above"};
  const auto words = [port = std::to_string(to.port)](const std::string& where) {
    return "the script that takes the copy listens at " + where + ":" + port +
           ", where other machines can reach it. Only this provider needs to: set ";
  };
  if (is_of_mariabackup(request) && of_.host.configured.backup_bind_address() == "127.0.0.1") {
    destination.address.host = "127.0.0.1";  // whichever host it names
  } else if (!to.is_loopback()) {
    of_.host.log(log_level::warning, words(to.host) +
                                         "wsrep_sst_receive_address=127.0.0.1:" + std::to_string(to.port) +
                                         ", and for mariabackup sockopt=bind=127.0.0.1 in a section [sst]");
  } else {
    destination.is_open = [this, words] {
      of_.host.log(level_of_risk(of_.host.address), words("*") + "sockopt=bind=127.0.0.1 in a section [sst]");
    };
  }
  way.lead_to(std::move(destination));
}

result<recovered_position> copies::take(stream& from, const recovered_position& at) {
  const auto request = ask_server(at);
  if (!request)
    return error(errc::refused, "the server's request for a copy has failed: the reason is above");
  if (request->empty())
    return error(errc::state_transfer_needed, "a server cannot take a copy of the state while it runs");
  const std::string method = method_of(*request);
  if (method == "trivial") return error(errc::bad_option, skip_refusal);
  if (!of_.folder.with(&folder_state::begin_sst))  // the script changes nothing before the donor's speaks
    return error(errc::bad_file, "its beginning cannot be noted: the reason is above");
  tunnel way(from);
  lead(way, *request);
  way.run();
  const std::string what = "takes a copy of the state from " + from.peer();
  of_.host.log(log_level::info, what);
  const auto sent = way.tell(*request);
  const auto end = sent ? watch(taken_, way, what, true) : sent.error();
  if (!end && is_of_mariabackup(*request)) way.dismiss_script(is_stopping() ? 0s : 2s);
  const std::string full_volume =
      of_.folder.is_full() ? ". The volume of this server's data directory is full" : "";
  if (!end) return error(end.error().code, end.error().text + full_volume);
  way.seal();  // a donor tries a dump up to three times
  if (end->code != 0 || !end->upto) {
    if (way.tell(failure_word)) way.drain(1s);
    const std::optional<error> of_donor = way.ended();
    return error(errc::refused,
                 fmt::format("the script that takes a copy of the state has failed, code {}: the reason is "
                             "above, or in the error log of {}{}{}",
                             end->code, from.peer(), of_donor ? ". " + of_donor->text : "", full_volume));
  }
  way.drain(10s);
  if (const auto why = obstacle_to_copy(method, of_.folder.link_to_table()))
    return error(errc::bad_option, *why);
  return of_.decide(&stays::end_copy, at, *end->upto, method);
}

// ---- the donor ----

bool copies::refuses(stream& to) const {
  donor_state own;
  if (const auto group = of_.out.to()) own.segment = segment_of(option_of(*group, "gmcast.segment"));
  for (const auto& [key, value] : split_options(of_.host.options))
    if (key == "gcs.stateless") own.is_stateless = is_true(value);
  of_.out.changes.note_joiner();
  own.has_open_change = of_.out.changes.has_any();
  const auto refusal = of_.ask(&donation::refusal, to.purpose(), own, os::now());
  if (refusal) to.close(*refusal);
  return refusal.has_value();
}

void copies::give(state_request asked) {
  if (refuses(asked.to)) return;
  const std::lock_guard hold(mutex_);
  if (is_stopping()) return;
  if (asked.has)  // with the words that administrators search Galera's logs for
    of_.host.log(log_level::info,
                 asked.to.peer() + " asks for a copy of the state: it has " + to_string(asked.has->history) +
                     ":" + std::to_string(asked.has->position) +
                     ". What follows that is not found from cache, falling back to SST: no "
                     "history (gcache.size) leads from there to now, or its data are in doubt, "
                     "as after a crash during DDL. Its log says which");
  givers_.remove_if([](const os::thread& giver) { return giver.is_done(); });
  try {
    givers_.emplace_back([this, request = std::make_shared<state_request>(std::move(asked))] {
      stream own = std::move(request->to);  // it ends with this call, not with the thread
      serve(own, request->at.position);
    });
  } catch (const std::system_error& why) {  // the joiner asks another server
    of_.host.log(log_level::warning,
                 std::string("no thread is left to give a copy of the state: ") + why.what());
  }
}

void copies::serve(stream& to, position_t at) {
  // The joiner gives up its data once it is answered. By then the tables here have all that it counts on: it
  // may have been the only one with some of that.
  for (const auto until = os::now() + answer_patience;
       of_.applied.wait(at, nullptr, os::now() + 100ms) != gate::end::passed;)
    if (is_stopping() || of_.has_failed() || os::now() > until) return;
  if (refuses(to)) return;
  tunnel way(to);
  of_.decide(&server_life::begin_giving);
  const auto begun = os::now();
  const auto end = serve(way, to.peer());
  const bool is_sent = end && end->code == 0;
  const auto hear_blame = [&] {
    if (way.take_text() == failure_word) of_.decide(&donation::blame, begun, os::now());
  };
  of_.decide(&donation::end, is_sent, way.ended().has_value(), begun, os::now());
  hear_blame();
  if (!is_sent) {
    const bool has_never_connected = end && way.bytes() == 0;
    of_.host.log(log_level::warning,
                 "State transfer to " + to.peer() + " failed: " +
                     (end ? "the server's script has failed: the reason is above" : end.error().text) +
                     (has_never_connected ? os::selinux_advice : ""));
    return to.close(end ? fmt::format("the donor's script has failed, code {}: the donor's error log has its "
                                      "output",
                                      end->code)
                        : end.error().text);
  }
  // What the script has sent may still be on its way: the joiner ends the stream.
  while (!way.ended() && !is_stopping()) os::sleep(20ms);
  hear_blame();
}

result<copies::script_end> copies::serve(tunnel& way, const std::string& peer) {
  const auto port = way.listen([this](const std::string& line) { of_.host.log(log_level::warning, line); });
  if (!port) return port.error();
  way.run();
  std::string request;
  for (const auto until = os::now() + request_patience; request.empty();) {
    if (const auto why = way.ended()) return *why;
    request = way.take_text().value_or("");
    if (is_stopping()) return error(errc::interrupted, "the server stops");
    if (os::now() > until) return error(errc::timed_out, "no request came");
    os::sleep(5ms);
  }
  const bool is_backup = is_of_mariabackup(request);
  if (auto script = script_address::find(request)) {
    if (is_backup) script->name_certificate(of_.host.address);
    request = with_port(request, *script, *port, is_backup && may_need_ip6(*script));
  }
  given_.take(os::now());  // drops the end of an older script
  const std::string what = "gives " + peer + " a copy of the state";
  const bool is_dump = method_of(request) == "mysqldump";
  // A dump reads one table after the other without a lock: nothing may be committed meanwhile.
  if (is_dump && !commits_.pause()) return error(errc::closed, "this server has left the group");
  // Until the script has ended.
  const auto hold = std::make_shared<std::shared_ptr<void>>(is_dump ? at_end(commits_.resume) : nullptr);
  if (is_backup) {
    of_.schema.close_to_clients();
    *hold = at_end([this] { of_.schema.open_to_clients(); });
  }
  of_.queue_alone([this, request, what, is_backup, hold](void* applier, bool&) {
    if (is_backup) {
      of_.schema.begin_copy();
      *hold = at_end([this, closed = *hold] { of_.schema.end_copy(); });
    }
    of_.host.log(log_level::info, what + " at position " + std::to_string(of_.applied.passed()));
    if (!of_.life().is_primary() || !of_.host.give_copy(applier, request, of_.position())) given(-1);
  });
  // A server that gives a copy may be nothing else until its script has ended, which it soon does without the
  // joiner.
  return watch(given_, way, what, false);
}

}  // namespace hauberk::wsrep
