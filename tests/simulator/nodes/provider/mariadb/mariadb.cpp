// Its life, its operators' commands, and views.
#include "simulator/nodes/provider/mariadb/mariadb.hpp"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <cstring>
#include <span>
#include <utility>

#include "simulator/nodes/provider/mariadb/session.hpp"
#include "simulator/nodes/provider/server.hpp"
#include "wsrep/provider.hpp"

extern "C" int wsrep_loader(hauberk::wsrep::abi::provider* to);

namespace hauberk::simulator::nodes {
namespace {

constexpr int clients_max = 6;

bool is_by_dump(const site& around) { return around.sst_method == std::string_view("mysqldump"); }

std::set<uuid> members_of(const abi::view& now) {
  std::set<uuid> all;
  const auto* const first = reinterpret_cast<const abi::member*>(&now + 1);
  for (const abi::member& one : std::span(first, static_cast<std::size_t>(now.member_count)))
    all.insert(wsrep::from_abi(one.server));
  return all;
}

}  // namespace

// After a regular stop nobody has to ask the tables for their position.
mariadb::mariadb(process& in, const start_order& how)
    : process_(in),
      home_(static_cast<server&>(in.home)),
      around_(home_.around),
      store_(in, provider_),
      source_(store_, around_.has_source && home_.index == 0),
      is_new_cluster_(how.bootstraps || how.forces),
      more_options_(how.option + (how.is_restored ? ";pc.restored=yes" : "")),
      binary_log_name_(home_.binary_log_name.c_str()),
      tables_folder_(home_.disk.folder()),
      server_id_(home_.index + 1),
      gtid_domain_(static_cast<std::uint32_t>(100 + home_.index)) {
  if (how.lists_no_peers) address_ = "gcomm://";
  const std::string says = home_.disk.read(position_file).value_or("");
  std::string line = says;
  std::ranges::replace(line, '\n', ' ');
  around_.time.say(home_.name, "has GTID " + store_.data.counter.text() + " in its tables, and " + line);
  const wsrep::wire::Record record = record_in(home_.disk.read(record_name));
  if (record.has_open()) home_.reach(moment::started_in_alter);
  if (!record.has_open() && record.is_in_doubt()) home_.reach(moment::started_in_doubt);
  if (record.has_change()) home_.reach(moment::started_in_change);
  const bool has_crashed = says.empty() || says.find("seqno:   -1") != std::string::npos;
  const bool is_asked = !how.lacks_position && (has_crashed || in.chance.percent(50));
  if (is_asked) start_text_ = "," + store_.data.counter.text();
  start_position_ = start_text_.c_str();
  const recovered_position given =
      is_asked && how.old_position.history.is_nil() ? store_.data.at : how.old_position;
  in.start_thread([this, given] {
    if (is_by_dump(around_)) open_tables();
    load(given);
    connect(is_new_cluster_);
    store_.wait([this] { return is_open_ && has_started_ && !hangs_in_start_; });
    source_.load();
  });
}

void mariadb::load(const recovered_position& given) {
  const abi::gtid recovered = given.history.is_nil() ? wsrep::nowhere : wsrep::to_abi(given);
  abi::start from{};
  from.name = home_.name.c_str();
  from.address = home_.address.c_str();
  from.folder = tables_folder_.c_str();
  const std::string options = around_.options + home_.history_options.text() + more_options_;
  from.options = options.c_str();
  from.protocol = 4;
  from.recovered = &recovered;
  from.log = [](abi::log_level level, const char* text) { self().log(level, text); };
  from.connected = [](void* /*server*/, const abi::view* now) {
    const auto* const members = reinterpret_cast<const abi::member*>(now + 1);
    if (now->own_index < 0) fail("calls", "a server is connected to a view without itself");
    self().id_ = self().store_.id = wsrep::from_abi(members[now->own_index].server);
    if (self().link_ == link::disconnected) self().link_ = link::connected;
    self().store_.is_ready = false;
    return 0;
  };
  from.view = [](void* /*server*/, void* applier, const abi::view* now, const char* /*state*/,
                 std::size_t /*size*/) {
    applier == nullptr ? self().show_without_applier(*now) : self().show(*now);
    return 0;
  };
  from.request_copy = [](void* /*server*/, void** request, std::size_t* size) {
    const std::string text = self().request_copy();
    *size = text.size();
    *request = std::memcpy(std::malloc(*size + 1), text.c_str(), *size + 1);  // NOLINT(*-no-malloc)
    return 0;
  };
  from.apply = [](void* applier, const abi::handle* handle, std::uint32_t flags, const abi::buffer* data,
                  const abi::meta* about, bool* /*is_last*/) {
    return self().store_.apply({*handle, *about}, flags, *data, /*is_replay=*/applier != &self());
  };
  from.donate = [](void* /*server*/, void* /*applier*/, const abi::buffer* request, const abi::gtid* at,
                   const abi::buffer* /*state*/, bool /*is_bypassed*/) {
    self().give_copy({static_cast<const char*>(request->bytes), request->size}, *at);
    return 0;
  };
  from.synced = [](void* /*server*/) {
    self().note_synced();
    return 0;
  };
  wsrep_loader(&provider_);
  try {  // as `init`, which has no sizes
    provider_.ours = std::make_unique<wsrep::provider>(from, around_.sizes).release();
  } catch (const std::runtime_error& why) {
    log(abi::log_error, why.what());
  }
  if (provider_.ours == nullptr) home_.exit(true);
}

void mariadb::connect(bool founds) {
  is_bootstrap_ = founds;
  if (provider_.connect(&provider_, around_.name.c_str(), address_, "", founds) != abi::ok)
    home_.exit(!is_told_to_stop_);
  start_applier();
}

// One that has failed stays up, and takes no clients until an operator restarts it.
void mariadb::start_applier() {
  ++appliers_;
  process_.start_thread([this] {
    const bool has_failed = provider_.recv(&provider_, this) != abi::ok;
    if (has_failed)
      store_.wait([this] { return link_ == link::disconnected; });  // it may end at its last view
    // The last view interrupts a main thread that still waits for the first one.
    if (has_failed && id_.is_nil()) home_.exit(!is_told_to_stop_);
    if (has_failed && !is_told_to_stop_ && !is_reconnecting_) {
      if (!around_.has_mishap) fail("no_person", home_.name + " has failed: " + last_error_);
      home_.reach(moment::failed);
      if (!is_open_) home_.exit(true);
      shut_down();
    }
    --appliers_;
    store_.notify();
  });
}

void mariadb::open_tables() {
  home_.cannot_open ? process_.sleep(1h) : process_.sleep_below(around_.opening_max);
  home_.complete_alters();
  is_open_ = true;
  read_gtid();
  if (is_new_cluster_) choose_gtid();
  store_.notify();
}

// From the tables, or else from the binary log. The domain stays.
void mariadb::read_gtid() {
  const tables& data = store_.data;
  const std::uint32_t domain = store_.counter.origin.domain;
  store_.counter = data.counter;
  if (data.counter.origin.server == 0) store_.counter = {{domain, static_cast<std::uint32_t>(server_id_)}, 0};
  if (data.counter.origin.server == 0 && data.logged.number != 0 && data.logged.origin.domain == domain)
    store_.counter = data.logged;
  store_.counter.origin.domain = domain;
}

// It goes on behind the last one that its binary log has under its own server id, which may be old.
void mariadb::choose_gtid() {
  wsrep::binlog_gtid& made = store_.counter;
  made.origin = {gtid_domain_, static_cast<std::uint32_t>(server_id_)};
  if (made.origin == store_.data.logged.origin)
    made.number = store_.data.logged.number;
  else if (made.number != 0 && process_.chance.percent(50))
    made.number = process_.chance.below(made.number);
}

void mariadb::disconnect() {
  if (link_ == link::connected) {
    link_ = link::disconnecting;
    store_.is_ready = false;
    provider_.disconnect(&provider_);
    store_.wait([this] { return link_ == link::disconnected; });
  }
  ++store_.closings;
  store_.notify();
  store_.wait([this] { return clients_ == 0 && appliers_ == 0; });
}

void mariadb::log(abi::log_level level, const std::string& text) {
  static constexpr auto signs = std::to_array<std::pair<std::string_view, moment>>({
      {"This server waits for", moment::waits_for_absent},
      {"the cluster continues from this server's data", moment::skipped},
      {": this server takes a copy", moment::left_for_copy},
      {"this server takes a dump", moment::dump_at_running},
      {"Inconsistency detected", moment::outvoted},
      {"half of the cluster goes on", moment::went_on_as_half},
      {"again, and the cluster has all up to", moment::source_repeated},
      {"rebuilt the certification index", moment::replayed},
      {"It has had no effect, so", moment::cut_change_void},
      {"It has taken effect, so", moment::cut_change_whole},
      {", and its effect is not known", moment::cut_change_unknown},
      {"other tables commit during", moment::alter_passed},
      {"runs the DDL of position", moment::alter_run_late},
      {" in the cluster. This server ends", moment::alter_differs},
      {"and a crash has taken from the log", moment::verdict_lost},
      {"left as it was told", moment::left_group},
      {"and the checkpoint at", moment::replayed_from_checkpoint},
  });
  home_.log(level <= abi::log_error     ? log_level::error
            : level == abi::log_warning ? log_level::warning
                                        : log_level::info,
            text);
  if (text.find("Inconsistency detected") != std::string::npos) home_.was_outvoted = true;
  if (text.find("left as it was told") != std::string::npos) home_.has_left_outvoted = home_.was_outvoted;
  if (text.starts_with("Shifting SYNCED")) around_.has_lost_synced = true;
  if (text.starts_with("DDL has ended while commits")) fail("calls", text);
  if (text.starts_with("a call of the server failed")) fail("calls", text);
  if (level <= abi::log_error) last_error_ = text;
  for (const auto& [words, what] : signs)
    if (text.find(words) != std::string::npos) home_.reach(what);
}

// ---- clients and operators ----

void mariadb::serve_client(std::function<void()> work, bool is_force) {
  const auto is_taken = [this, is_force] {
    return store_.is_ready || (is_force && has_started_ && !is_shutting_down_ && link_ != link::disconnected);
  };
  if (!is_taken() || home_.is_paused() || clients_ >= clients_max) return;
  ++clients_;
  process_.start_thread([this, is_taken, work = std::move(work)] {
    if (is_taken()) work();
    --clients_;
    store_.notify();
  });
}

void mariadb::idle_for(duration span) {
  store_.wait([this, closings = store_.closings] { return closings != store_.closings; },
              process_.now() + span);
}

void mariadb::run(statement kind) {
  serve_client([this, kind] { session(store_, kind).run(); });
}

void mariadb::follow_source() {
  serve_client([this] { source_.follow(); });
}

void mariadb::shut_down() {
  if (std::exchange(is_told_to_stop_, true)) return;
  hangs_in_start_ = around_.has_mishap && !is_open_ && process_.chance.percent(30);
  process_.start_thread([this] {
    store_.wait([this] { return is_open_; });
    is_shutting_down_ = true;
    store_.wait([this] { return !hangs_in_start_; });
    store_.wait([this] { return (has_started_ || (appliers_ == 0 && !id_.is_nil())) && !is_reconnecting_; });
    disconnect();
    provider_.free(&provider_);
    if (has_started_) home_.check_for_galera();
    home_.reach(moment::stopped);
    process_.sleep_below(50ms);
    home_.innodb.sync_redo_log();
    home_.exit(false);
  });
}

void mariadb::reconnect() {
  if (!store_.is_ready || is_told_to_stop_ || std::exchange(is_reconnecting_, true)) return;
  process_.start_thread([this] {
    disconnect();
    has_started_ = false;
    home_.reach(moment::reconnected);
    connect(false);
    is_reconnecting_ = false;
    store_.notify();
  });
}

void mariadb::desync_for(duration span) {
  serve_client([this, span] {
    if (provider_.desync(&provider_) != abi::ok) return;
    home_.reach(moment::desynced);
    idle_for(span);
    provider_.resync(&provider_);
  });
}

void mariadb::hold_still_for(duration span) {
  serve_client([this, span] {
    const bool is_desynced = provider_.desync(&provider_) == abi::ok;
    if (pause()) {
      home_.reach(moment::held_still);
      const std::uint32_t content = store_.data.content;
      idle_for(span);
      if (store_.data.content != content) fail("calls", home_.name + " commits while it is paused");
      resume();
    }
    if (is_desynced) provider_.resync(&provider_);
  });
}

bool mariadb::pause() {
  store_.wait([this] { return !is_paused_; });
  is_paused_ = true;
  if (provider_.pause(&provider_) != abi::no_seqno) return true;
  is_paused_ = false;
  store_.notify();
  return false;
}

void mariadb::resume() {
  provider_.resume(&provider_);
  is_paused_ = false;
  store_.notify();
}

void mariadb::set_option(const std::string& text) {
  serve_client([this, text] { provider_.options_set(&provider_, text.c_str()); },
               text.starts_with("pc.bootstrap"));
}

position_t mariadb::applied() const {
  return static_cast<const wsrep::provider*>(provider_.ours)->inside().applied.passed();
}

bool mariadb::is_synced() const {
  return static_cast<const wsrep::provider*>(provider_.ours)->inside().life().state() ==
         wsrep::local_state::synced;
}

void mariadb::ask_status() {
  serve_client([this] {
    std::map<std::string_view, std::int64_t> numbers;
    abi::stat* const all = provider_.stats_get(&provider_);
    for (const abi::stat* one = all; one->name != nullptr; ++one)
      if (one->type == abi::whole) numbers[one->name] = one->whole;  // NOLINT(*-union-access)
    provider_.stats_free(&provider_, all);
    synced_at_ = static_cast<position_t>(numbers.at("last_committed"));
    if (numbers.at("local_state") != 4) synced_at_.reset();
  });
}

// ---- views ----

void mariadb::show(const abi::view& now) {
  around_.time.say(home_.name, "is shown " + std::to_string(now.member_count) + " members at " +
                                   std::to_string(now.at.position) +
                                   (now.own_index < 0 ? ", without itself" : ""));
  is_primary_ = now.status == abi::primary;
  if (is_primary_) return show_primary(now);
  store_.is_ready = false;
  synced_at_.reset();
  if (now.status == abi::non_primary) return home_.reach(moment::quorum_lost);
  store_.drop_streams();
  link_ = link::disconnected;
  store_.notify();
}

void mariadb::show_without_applier(const abi::view& now) {
  if (!is_open_) open_tables();
  if (std::exchange(is_bootstrap_, false)) store_.erase_position();
  primary_members_ = members_of(now);
}

// The same members as before are a group that has died and come back.
void mariadb::show_primary(const abi::view& now) {
  const std::set<uuid> members = members_of(now);
  const recovered_position at{wsrep::from_abi(now.at.history), static_cast<position_t>(now.at.position)};
  tables& data = store_.data;
  if (!is_open_) open_tables();
  if (data.is_mixed) fail("synced_is_equal", home_.name + " goes on with half a copy");
  if (std::exchange(is_bootstrap_, false)) store_.erase_position();
  store_.recover_streams();
  store_.end_orphans(now, members, std::exchange(primary_members_, members) == members);

  const bool is_new = data.view_history != at.history;
  if (is_new) store_.erase_position();
  store_.work();
  data.view_history = at.history;
  data.view_members = members;
  abi::gtid last{};
  provider_.last_committed_id(&provider_, &last);
  if (is_new || last.position != now.at.position) store_.write_position(at);
  has_started_ = true;
  store_.notify();
  home_.reach(moment::view_shown);
}

void mariadb::note_synced() {
  if (!is_primary_) fail("calls", home_.name + " is told that it is synced, and has no primary view");
  if (link_ != link::connected) return;
  store_.is_ready = true;
  while (appliers_ < static_cast<int>(around_.appliers)) start_applier();
}

// ---- copies ----

std::string mariadb::request_copy() {
  store_.is_ready = false;
  if (is_open_ && !is_by_dump(around_)) return {};
  has_started_ = has_started_ || is_open_;
  home_.taking = &around_.lines.emplace_back();
  process_.start_thread([this, line = home_.taking] { take_copy(*line); });
  return around_.sst_method + std::string(1, '\0') + "127.0.0.1:4444";
}

void mariadb::take_copy(copy_line& line) {
  while (!line.has_begun && !line.has_ended) process_.sleep(10ms);
  if (line.has_begun) {
    if (!is_by_dump(around_)) home_.disk.write("sst_in_progress", "");
    store_.data.is_mixed = true;
    home_.innodb.binary_log.clear();
    home_.innodb.sync();
    home_.reach(moment::copy_begun);
  }
  while (!line.copy && !line.has_ended) process_.sleep(10ms);
  home_.disk.remove("sst_in_progress");
  if (!line.copy) {
    home_.reach(moment::copy_broken);
    if (process_.chance.percent(50) && !is_shutting_down_)
      provider_.sst_received(&provider_, &wsrep::nowhere, nullptr, -1);
    return;
  }
  store_.data = *line.copy;
  home_.complete_alters();
  source_.take_copy();
  home_.innodb.has_copy = !is_by_dump(around_);
  gtid_domain_ = store_.counter.origin.domain = line.gtid_domain;
  is_by_dump(around_) ? read_gtid() : open_tables();
  primary_members_ = store_.data.view_members;
  is_primary_ = has_started_ = true;
  store_.recover_streams();
  store_.notify();
  home_.reach(moment::copy_done);
  const abi::gtid at = wsrep::to_abi(store_.data.at);
  if (provider_.ours != nullptr) provider_.sst_received(&provider_, &at, nullptr, 0);
}

void mariadb::give_copy(const std::string& request, const abi::gtid& at) {
  copy_line& line = around_.lines.at(std::stoul(request.substr(request.rfind(':') + 1)) - 1);
  ++clients_;
  process_.start_thread([this, &line, at] {
    const bool is_sent = send_copy(line, at);
    provider_.sst_sent(&provider_, &at, is_sent ? 0 : -1);
    --clients_;
    store_.notify();
  });
}

// rsync holds the server still all the time, and mariabackup at the end. For a dump the provider does.
bool mariadb::send_copy(copy_line& line, const abi::gtid& at) {
  const auto send = [&] {
    line.has_begun = true;
    process_.sleep_below(300ms);
  };
  process_.sleep_below(50ms);
  const bool is_backup = around_.sst_method == std::string_view("mariabackup");
  if (is_backup) send();
  if (!is_by_dump(around_) && !pause()) return false;
  if (!is_backup) send();
  const bool is_sent = !line.has_ended && !(around_.is_stormy && process_.chance.percent(5));
  if (is_sent) line.copy = store_.data;
  line.gtid_domain = store_.counter.origin.domain;
  if (is_sent && is_by_dump(around_)) line.copy->at = *wsrep::from_abi(at);
  if (!is_by_dump(around_)) resume();
  return is_sent;
}

}  // namespace hauberk::simulator::nodes
