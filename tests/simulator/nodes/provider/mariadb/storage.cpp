#include "simulator/nodes/provider/mariadb/storage.hpp"

#include <algorithm>
#include <cstring>
#include <utility>

#include "simulator/nodes/provider/server.hpp"
#include "wsrep/os/process.hpp"
#include "wsrep/server/binlog_events.hpp"
#include "wsrep/server/server.hpp"
#include "wsrep/server/statement.hpp"

namespace hauberk::simulator::nodes {
namespace {

/// No transaction of a client here has the id of a stream that an applier holds.
constexpr std::uint64_t ids_of_other_servers = std::uint64_t{1} << 32U;

std::shared_ptr<holder> make_holder(holder::kind is, transaction_id id, const uuid& server = {}) {
  auto made = std::make_shared<holder>();
  made->is = is;
  made->id = id;
  made->server = server;
  return made;
}

}  // namespace

storage::storage(process& in, abi::provider& its_provider)
    : threads(in),
      home(static_cast<server&>(in.home)),
      provider(its_provider),
      data(home.innodb.now),
      flush_setting(home.around.syncs_commits ? 1 : 2),
      ignored_errors(home.around.ignored_errors) {
  // A prepared transaction has no GTID yet.
  if (home.around.has_gtids && data.ends_with_commit && threads.chance.percent(30)) data.counter = {};
}

duration storage::home_step() const { return home.around.step_max; }

bool storage::is_clean() const {
  return data.parts.empty() && streams_.empty() && std::ranges::count(locks_, nullptr) == rows_max;
}

// ---- locks ----

void storage::unlock_all(const holder& of) {
  for (auto& one : locks_)
    if (one.get() == &of) one.reset();
  notify();
}

void storage::seize(const std::shared_ptr<holder>& by, std::size_t row, abi::seqno at, bool is_ddl) {
  while (const std::shared_ptr<holder> owner = locks_.at(row)) {
    if (owner->is == holder::kind::stream && is_ddl) {
      abi::seqno victim_at = 0;
      provider.abort_certification(&provider, at, owner->id + ids_of_other_servers, &victim_at);
      end_stream(owner->id);
    } else if (owner->is != holder::kind::client) {
      fail("certification", home.name + " applies transaction " + std::to_string(by->id) + " beside " +
                                std::to_string(owner->id) + ", and both want row " + std::to_string(row));
    } else {
      abort(*owner, at, is_ddl);
      wait([&] { return locks_.at(row) != owner; });
    }
  }
  lock(by, row);
}

void storage::abort(holder& victim, abi::seqno by, bool is_everywhere) {
  const std::lock_guard hold(victim.mutex);
  abi::seqno victim_at = 0;
  if (victim.must_abort || victim.at == holder::stage::ending ||
      provider.abort_certification(&provider, by, victim.id, &victim_at) != abi::ok)
    return;
  home.around.time.say(home.name, "aborts transaction " + std::to_string(victim.id));
  victim.must_abort = true;
  victim.is_aborted_everywhere = is_everywhere;
  if (victim.at == holder::stage::executing) take_back(victim);
  notify();
}

// Its own fragments stay until the rollback has come back.
void storage::take_back(holder& client) {
  streaming_clients.erase(client.id);
  notify();
  if (!client.has_parts || std::exchange(client.is_taken_back, true) || client.is_aborted_everywhere) return;
  if (has_recovered_streams_)
    streams_.try_emplace(client.id, make_holder(holder::kind::stream, client.id, id));
  provider.rollback(&provider, client.id, nullptr);
  taken_back_.insert(client.id);
}

// ---- writing ----

void storage::write_position(const recovered_position& at, bool is_judged) {
  if (at.history != data.at.history) data.in_other_segments = 0;
  if (unseen_ != 0 && home.around.passes_ddl && threads.chance.percent(30))
    data.in_other_segments = at.position;
  data.at = at;
  data.counter = counter;
  data.ends_with_commit = unseen_ != 0;
  if (flush_setting == 1 || threads.chance.percent(5)) home.innodb.sync_redo_log();
  const transaction_id last = std::exchange(unseen_, 0);
  if (!is_ready || !is_judged) return;
  home.around.book.show(home.name, data);
  if (last != 0) home.around.book[last].was_seen = true;
}

// The result of DDL at one server is not yet the cluster's. What commits behind it is judged.
void storage::write_position_of(transaction_id which, const abi::meta& about) {
  recovered_position at = *wsrep::from_abi(about.at);
  if (!home.around.book[which].may_be_passed) return write_position(at, false);
  if (at.history == data.at.history) at.position = std::max(at.position, data.in_other_segments);
  const bool goes_back = at.position < data.at.position;
  const transaction_id of_client = std::exchange(unseen_, 0);
  write_position(at, false);
  unseen_ = of_client;
  if (goes_back) home.reach(moment::position_went_back);
  work();
}

void storage::write_ddl_log() {
  ++ddl_log.waiters;
  wait([this] { return !ddl_log.is_held; });
  --ddl_log.waiters;
}

// In place, clients write the table meanwhile, and are aborted at the end. A copy keeps its locks.
void storage::rebuild_table(const std::shared_ptr<holder>& me, const abi::meta& about) {
  const std::vector<std::size_t>& rows = home.around.book[me->id].rows;
  altered_table_ = rows.front() / rows_per_table;
  write_ddl_log();
  home.disk.show(temporary_definition, "");
  const bool is_in_place = me->id % 2 == 0;
  if (is_in_place) unlock_all(*me);
  threads.sleep_below(me->id % 3 == 0 ? duration(40ms) : duration(900ms));
  if (!is_in_place) return;
  for (const std::size_t row : rows) seize(me, row, about.at.position, true);
}

void storage::erase_position() {
  data.at = {};
  data.in_other_segments = 0;
  data.counter = {};
  if (flush_setting == 1) home.innodb.sync_redo_log();
  home.reach(moment::position_erased);
  work();
}

bool storage::in_order(const ordered_set& set, const std::function<void()>& change, const failure& error) {
  if (provider.commit_order_enter(&provider, &set.handle, &set.about) != abi::ok) return false;
  work();
  if (change) change();
  write_position(*wsrep::from_abi(set.about.at), error.code == 0);
  if (error.code != 0) home.reach(moment::vote_begun);
  const abi::buffer words{error.words.data(), error.words.size()};
  return provider.commit_order_leave(&provider, &set.handle, &set.about, &words) == abi::ok;
}

void storage::commit(transaction_id which, const abi::meta& about) {
  const recovered_position at = *wsrep::from_abi(about.at);
  home.around.time.say(home.name,
                       "commits transaction " + std::to_string(which) + " at " + std::to_string(at.position));
  home.around.time.mix(which + at.position);
  if (at.history == data.at.history && at.position <= data.at.position &&
      !home.around.book[which].may_be_passed)
    fail("sequence", home.name + " commits at position " + std::to_string(at.position) + " again");
  for (const auto& [other, by] : data.ended_elsewhere)
    if (by != which && data.parts.contains(other))
      fail("parts",
           home.name + " goes on with parts of transaction " + std::to_string(other) + " that DDL has ended");
  ledger& book = home.around.book;
  book.commit(home.name, data, which);
  if (book[which].from_source == 0) {  // else it keeps the GTID that it has there
    ++counter.number;
    if (home.around.has_gtids) data.logged = counter;
  }
  data.parts.erase(which);
  if (home.around.binary_log_sync_period == 1 && !book[which].read.empty() &&
      !home.innodb.binary_log.insert(which).second)
    fail("once", home.name + " writes transaction " + std::to_string(which) + " to its binary log again");
  if (!book[which].read.empty()) unseen_ = which;  // DDL does not count until the provider has synced it
}

// One that fails takes a GTID, too.
failure storage::change_schema(transaction_id which, const abi::meta& about) {
  const auto me = make_holder(holder::kind::applier, which);
  const transaction& one = home.around.book[which];
  for (const auto& [other, has] : data.parts)
    if (taken_back_.contains(other) && streams_.contains(other) &&
        std::ranges::count(one.rows, home.around.book[other].rows.front()) != 0)
      data.ended_elsewhere[other] = which;
  for (const std::size_t row : one.rows) seize(me, row, about.at.position, true);
  home.last_ddl_at = wsrep::os::milliseconds_since_1970();
  const definition made{which, home.last_ddl_at, home.starts};
  home.reach(moment::change_begun);
  if (one.may_be_passed) rebuild_table(me, about);
  if (!one.may_be_passed && !one.rows.empty() && which % 4 == 0) threads.sleep_below(500ms);
  wait([] { return false; }, stalled_until);
  work();
  constexpr unsigned table_exists = 1050, access_denied = 1698, no_room_to_sort = 1878;
  failure error;
  if (one.kind == statement::refused_grant) {
    ++counter.number;
    error.code = access_denied;
  } else if (one.kind == statement::failing_alter) {
    ++counter.number;
    if (next_mishap != mishap::lone_success) error.code = table_exists;
    if (error.code == 0) next_mishap = mishap::none;
  } else if (one.kind == statement::alter && (next_mishap == mishap::cannot_alter || home.cannot_alter)) {
    ++counter.number;
    error.code = no_room_to_sort;
    next_mishap = mishap::none;
    home.reach(moment::failed_alone);
  } else {
    commit(which, about);
    if (!one.rows.empty()) data.altered.at(one.rows.front() / rows_per_table) = made;
    home.innodb.sync_redo_log();
    home.reach(moment::change_half_done);
    work();
    home.complete_alters();
  }
  if (one.may_be_passed) {
    home.disk.hide(temporary_definition);
    write_ddl_log();
    altered_table_.reset();
  }
  wait([] { return false; }, stalled_until);
  work();
  unlock_all(*me);
  ddl_thread = &process::this_thread();
  ddl_error = error.code;
  const bool is_ignored = wsrep::ignored_errors{ignored_errors}.has_all_ddl();
  if (error.code != 0 && !is_ignored) error.words = "Error_code: " + std::to_string(error.code) + ";";
  return error;
}

int storage::apply(const ordered_set& set, std::uint32_t flags, const abi::buffer& bytes, bool is_replay) {
  if ((flags & abi::rolls_back) != 0 && wsrep::from_abi(set.about.at) == data.at &&
      data.parts.contains(static_cast<transaction_id>(set.about.from.transaction)))
    home.reach(moment::parts_outlive_change);
  wait([] { return false; }, stalled_until);
  if ((flags & abi::rolls_back) != 0) {
    const auto which = static_cast<transaction_id>(set.about.from.transaction);
    if ((flags & abi::begins) != 0 || !streams_.contains(which)) return in_order(set, {}) ? 0 : 1;
    home.reach(moment::parts_rolled_back);
    return in_order(set, [&] { end_stream(which); }) ? 0 : 1;
  }
  // DDL on the table of that part would end the transaction at all other servers.
  for (const auto& [which, one] : streams_)
    if (one->lacks_part)
      fail("parts", home.name + " goes on with the locks of transaction " + std::to_string(which) +
                        ", and lacks a part");
  event_bytes what;
  std::memcpy(&what, bytes.bytes, sizeof what);
  if ((flags & abi::isolated) == 0 && home.around.book[what.id].kind != statement::create_select)
    return apply_rows(set, flags, what, is_replay);
  if (wsrep::last_statement(bytes).text == wsrep::empty_statement) {
    ++counter.number;
    ddl_error = 0;
    home.reach(moment::failed_change_skipped);
    return in_order(set, {}) ? 0 : 1;
  }
  if (home.around.book[what.id].kind == statement::refused_grant)
    fail("refused_is_gone",
         home.name + " runs transaction " + std::to_string(what.id) + ", which was refused");
  const bool is_ddl = (flags & abi::isolated) != 0;
  if (is_ddl && provider.commit_order_enter(&provider, &set.handle, &set.about) != abi::ok) return 1;
  const failure error = change_schema(what.id, set.about);
  if (error.words.empty()) ddl_error = 0;  // an applier forgets what it ignores
  if (!is_ddl) return in_order(set, {}, error) ? 0 : 1;
  write_position_of(what.id, set.about);
  const abi::buffer words{error.words.data(), error.words.size()};
  return provider.commit_order_leave(&provider, &set.handle, &set.about, &words) == abi::ok ? 0 : 1;
}

// A part of a transaction that the server does not know is passed over.
int storage::apply_rows(const ordered_set& set, std::uint32_t flags, const event_bytes& what,
                        bool is_replay) {
  const bool begins = (flags & abi::begins) != 0, ends = (flags & abi::ends) != 0;
  const uuid from = wsrep::from_abi(set.about.from.server);
  if (begins && ends && !is_replay && next_mishap == mishap::cannot_apply) {
    next_mishap = mishap::none;
    return in_order(set, {}, {1114, "The table is full, Error_code: 1114;"}) ? 0 : 1;
  }
  if (begins && home.cannot_apply)
    return in_order(set, {}, {1146, "Table 'd.t' doesn't exist, Error_code: 1146;"}) ? 0 : 1;
  if (altered_table_ && altered_table_ == home.around.book[what.id].mapped)
    fail("certification", home.name + " applies transaction " + std::to_string(what.id) + " beside an ALTER");
  auto me = make_holder(ends ? holder::kind::applier : holder::kind::stream, what.id, from);
  if (begins && !ends && !streams_.try_emplace(what.id, me).second)
    fail("once", home.name + " gets the first part of transaction " + std::to_string(what.id) + " again");
  if (ends && unloaded_.contains(what.id))
    fail("parts", home.name + " commits transaction " + std::to_string(what.id) + " without its first rows");
  if (!begins && !is_replay) {
    if (!streams_.contains(what.id)) return in_order(set, {}) ? 0 : 1;
    me = streams_.at(what.id);
  }
  if (what.first != (data.parts.contains(what.id) ? data.parts.at(what.id).rows : 0))
    fail("parts", home.name + " goes on with transaction " + std::to_string(what.id) + ", and lacks a part");
  for (std::size_t i = is_replay ? 0 : what.first; i < what.end; ++i) {
    seize(me, home.around.book[what.id].rows.at(i), set.about.at.position, false);
    work();
  }
  const bool is_done = in_order(set, [&] {
    if (!ends) home.around.book[what.id].stored_rows[wsrep::from_abi(set.about.at)->position] = what.end;
    if (!ends) return void(data.parts[what.id] = {from, what.end});
    commit(what.id, set.about);
    streams_.erase(what.id);
    unlock_all(*me);
  });
  if (ends) unlock_all(*me);
  return is_done ? 0 : 1;
}

// ---- parts of other servers' transactions ----

void storage::end_stream(transaction_id which) {
  home.around.time.say(home.name, "drops the parts of transaction " + std::to_string(which));
  data.parts.erase(which);
  if (const auto one = streams_.extract(which)) unlock_all(*one.mapped());
}

void storage::recover_streams() {
  if (std::exchange(has_recovered_streams_, true)) return;
  for (const auto& [which, has] : std::map(data.parts)) {
    if (home.cannot_apply) {
      recovering = which;
      ddl_thread = &process::this_thread();
      on_error(ddl_error = 1146, "Table 'd.t' doesn't exist", 0);
      ddl_error = 0;
      unloaded_.insert(which);
    }
    const auto me = streams_[which] = make_holder(holder::kind::stream, which, has.server);
    for (const auto& [position, rows] : home.around.book[which].stored_rows)
      me->lacks_part = me->lacks_part || (position <= data.at.position && rows > has.rows);
    // Parts that were about to be rolled back may have rows that others have taken since.
    for (std::size_t i = 0; i < has.rows; ++i)
      if (const std::size_t row = home.around.book[which].rows.at(i); is_free(row)) lock(me, row);
    home.reach(moment::parts_recovered);
  }
}

void storage::drop_streams() {
  for (const auto& [which, one] : std::exchange(streams_, {})) unlock_all(*one);
  has_recovered_streams_ = false;
}

void storage::end_orphans(const abi::view& now, const std::set<uuid>& members, bool is_reborn) {
  while ((is_reborn || now.own_index < 0) && !streaming_clients.empty()) {
    const std::shared_ptr<holder> victim = streaming_clients.begin()->second;
    abort(*victim, now.number, true);
    wait([&] { return !streaming_clients.contains(victim->id); });
  }
  for (const auto& [which, one] : std::map(streams_)) {
    if (!is_reborn && members.contains(one->server)) continue;
    end_stream(which);
    home.reach(moment::parts_orphaned);
  }
}

}  // namespace hauberk::simulator::nodes
