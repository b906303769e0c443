#include "simulator/nodes/provider/mariadb/session.hpp"

#include <cstring>
#include <limits>
#include <utility>

#include "simulator/nodes/provider/server.hpp"
#include "wsrep/server/server.hpp"

namespace hauberk::simulator::nodes {
namespace {

constexpr duration lock_wait_max = 2s;

std::string table_of(std::size_t row) { return "t" + std::to_string(row / rows_per_table); }

/// As the binary log has it, with no variables and no default database.
std::string query_event(const std::string& text) {
  constexpr std::size_t bytes_before_text = 19 + 13 + 1;
  std::string made = std::string(bytes_before_text, '\0') + text;
  made[4] = 2;
  made[9] = static_cast<char>(made.size());
  return made;
}

std::string table_map_event(const std::string& table) {
  constexpr std::size_t bytes_before_names = 19 + 8;
  std::string made(bytes_before_names, '\0');
  for (const std::string& name : {std::string("sys"), table})
    made += static_cast<char>(name.size()) + name + '\0';
  made[4] = 19;
  made[9] = static_cast<char>(made.size());
  return made;
}

}  // namespace

session::session(storage& at, statement kind)
    : at_(at), around_(at.home.around), plan_(around_.book[me_->id = around_.book.begin(kind)]) {
  handle_.transaction = about_.from.transaction = me_->id;
  about_.at = wsrep::nowhere;
}

void session::run() {
  if (plan_.kind == statement::read) return read();
  const bool is_alone = plan_.kind >= statement::alter && plan_.kind <= statement::refused_grant;
  const answer told = is_alone ? alter() : change_rows();
  if (told == answer::unknown || is_cut_off()) return at_.home.reach(moment::outcome_unknown);
  if (plan_.kind == statement::failing_alter || plan_.kind == statement::refused_grant) return;
  around_.time.say(at_.home.name, "answers transaction " + std::to_string(me_->id));
  if (told == answer::ok) around_.book.acknowledge(me_->id, content_);
  plan_.is_refused = told == answer::refused;
  at_.home.reach(told == answer::ok ? moment::acknowledged : moment::refused);
}

bool session::run_from_source(std::uint64_t number) {
  plan_.from_source = number;
  return change_rows() == answer::ok;
}

void session::read() {
  const std::uint32_t due = around_.book.acknowledged(), due_alters = around_.book.acknowledged_alters();
  if (provider_.sync_wait(&provider_, nullptr, -1, nullptr) != abi::ok || !around_.loses_nothing()) return;
  around_.book.read(at_.home.name, at_.data, due, due_alters);
  at_.home.reach(moment::fresh_read);
}

session::answer session::alter() {
  const bool is_of_table = plan_.kind == statement::alter || plan_.kind == statement::failing_alter;
  const std::size_t first = chance_.below(rows_max / rows_per_table) * rows_per_table;
  for (std::size_t row = first; is_of_table && row < first + rows_per_table; ++row) plan_.rows.push_back(row);
  const std::string table = table_of(first);
  const std::array parts{abi::buffer{"sys", 3}, abi::buffer{table.data(), table.size()}};
  const abi::key key{parts.data(), is_of_table ? parts.size() : 1};
  const event_bytes what = unsent_rows();
  std::string events(sizeof what, '\0');
  std::memcpy(events.data(), &what, sizeof what);
  plan_.may_be_passed =
      around_.passes_ddl && is_of_table && (plan_.kind == statement::alter || chance_.percent(50));
  const bool is_plain = plan_.kind == statement::alter || plan_.may_be_passed;
  events += query_event(plan_.kind == statement::create_user     ? "CREATE USER u"
                        : plan_.kind == statement::refused_grant ? "GRANT r TO u"
                        : is_plain                               ? "ALTER TABLE sys." + table + " FORCE"
                                   : "ALTER TABLE sys." + table + " FORCE /*! */");
  const abi::buffer data{events.data(), events.size()};
  if (provider_.to_execute_start(&provider_, me_->id, &key, 1, &data, 1, abi::begins | abi::ends, &about_) !=
      abi::ok)
    return answer::refused;
  const failure error = at_.change_schema(me_->id, about_);
  content_ = plan_.may_be_passed ? at_.data.alters : at_.data.content;
  at_.write_position_of(me_->id, about_);
  if (error.code != 0) at_.home.reach(moment::vote_begun);
  const abi::buffer words{error.words.data(), error.words.size()};
  provider_.to_execute_end(&provider_, me_->id, &words);
  if (const auto told = at_.errors_for_clients.extract(&process::this_thread())) {
    const bool is_outvoted = told.mapped().find("does not count") != std::string::npos;
    if (is_outvoted) at_.home.reach(moment::origin_outvoted);
    return is_outvoted && around_.is_durable ? answer::refused : answer::unknown;
  }
  const bool may_have_succeeded_elsewhere = error.code != 0 && plan_.kind == statement::alter;
  return may_have_succeeded_elsewhere ? answer::unknown : answer::ok;
}

// Rows are locked in their order, so clients do not deadlock.
session::answer session::change_rows() {
  if (plan_.kind == statement::create_select) {
    add_key("new" + std::to_string(me_->id), nullptr, abi::exclusive);
    return commit();
  }
  const bool is_streamed = plan_.kind == statement::streamed_rows;
  std::size_t row = chance_.below(rows_max);
  for (std::uint64_t left = chance_.between(1, is_streamed ? 3 : 2); left != 0 && row < rows_max; --left) {
    if (!change_row(row) ||
        (is_streamed && sent_ != plan_.rows.size() && chance_.percent(75) && !send_part()))
      return roll_back(answer::refused);
    const duration thinks = is_streamed && chance_.percent(25) ? duration(1500ms) : around_.step_max;
    at_.wait([this] { return me_->must_abort || is_cut_off(); }, at_.threads.now() + chance_.below(thinks));
    row += 1 + chance_.below(3);
  }
  while (around_.holds_commits && !me_->must_abort && !is_cut_off()) at_.threads.sleep(100ms);
  return is_cut_off() || chance_.percent(is_streamed ? 15 : 2) ? roll_back(answer::refused) : commit();
}

bool session::change_row(std::size_t row) {
  const auto is_over = [this] { return me_->must_abort || is_cut_off(); };
  if (!at_.wait([&] { return is_over() || at_.is_free(row); }, at_.threads.now() + lock_wait_max) ||
      is_over() || !at_.is_ready)
    return false;
  at_.lock(me_, row);
  if (!plan_.rows.empty() && chance_.percent(30)) return true;  // as the lock of a gap, which has no key
  plan_.rows.push_back(row);
  plan_.read.push_back(at_.data.writers.at(row));
  around_.time.say(at_.home.name,
                   "transaction " + std::to_string(me_->id) + " locks row " + std::to_string(row));
  add_key(table_of(row), &row, chance_.percent(50) ? abi::update : abi::exclusive);
  return true;
}

void session::add_key(const std::string& table, const std::size_t* row, abi::key_type how) {
  const std::array parts{abi::buffer{"sys", 3}, abi::buffer{table.data(), table.size()},
                         abi::buffer{row, sizeof *row}};
  const abi::key key{parts.data(), row == nullptr ? 2U : 3U};
  provider_.append_key(&provider_, &handle_, &key, 1, how, true);
}

event_bytes session::unsent_rows() {
  constexpr std::uint8_t query = 2, write_rows = 23;
  event_bytes what{{}, me_->id, sent_, static_cast<std::uint32_t>(plan_.rows.size())};
  what.head[4] = plan_.kind == statement::create_select ? query : write_rows;
  what.head[9] = sizeof what;
  sent_ = what.end;
  return what;
}

bool session::begin_certifying() {
  at_.wait([this] { return me_->must_abort || at_.replaying == 0; });
  {
    const std::lock_guard hold(me_->mutex);
    if (me_->must_abort || is_cut_off()) return false;
    me_->at = holder::stage::certifying;
  }
  event_bytes what = unsent_rows();
  const std::string padding(chance_.below(around_.padding_max), '\0');
  const auto length = static_cast<std::uint32_t>(sizeof what + padding.size());
  std::memcpy(&what.head[9], &length, sizeof length);
  const std::array data{abi::buffer{&what, sizeof what}, abi::buffer{padding.data(), padding.size()}};
  provider_.append_data(&provider_, &handle_, data.data(), data.size(), 0, true);
  if (around_.passes_ddl && plan_.kind == statement::rows && chance_.percent(10)) {
    plan_.mapped = chance_.below(rows_max / rows_per_table);
    const std::string event = table_map_event(table_of(*plan_.mapped * rows_per_table));
    const abi::buffer more{event.data(), event.size()};
    provider_.append_data(&provider_, &handle_, &more, 1, 0, true);
  }
  return true;
}

// A first part that could not be sent is not rolled back.
bool session::send_part() {
  const bool is_first = !me_->has_parts;
  if (!begin_certifying()) return false;
  at_.streaming_clients[me_->id] = me_;
  abi::meta about{};
  const abi::status status =
      provider_.certify(&provider_, me_->id, &handle_, is_first ? std::uint32_t{abi::begins} : 0, &about);
  if (status == abi::ok || status == abi::transaction_failed) me_->has_parts = true;
  const auto store = [this] { at_.data.parts[me_->id] = {at_.id, sent_}; };
  if (status != abi::ok || !at_.in_order({handle_, about}, store)) {
    if (!is_first && me_->must_abort) at_.home.reach(moment::later_part_aborted);
    return false;
  }
  provider_.release(&provider_, &handle_);
  at_.home.reach(moment::part_stored);
  const std::lock_guard hold(me_->mutex);
  if (!me_->must_abort) me_->at = holder::stage::executing;
  return !me_->must_abort;
}

// Whatever the provider says: the client of one that was aborted hears of a deadlock.
session::answer session::commit() {
  if (!begin_certifying()) return roll_back(answer::refused);
  if (me_->has_parts)
    for (const std::size_t row : plan_.rows) add_key(table_of(row), nullptr, abi::shared);
  const std::uint32_t flags = abi::ends | (me_->has_parts ? abi::runs_alone : abi::begins);
  const abi::status status = provider_.certify(&provider_, me_->id, &handle_, flags, &about_);
  std::unique_lock hold(me_->mutex);
  const bool is_aborted = me_->must_abort;
  if (status != abi::ok) me_->at = holder::stage::ending;
  hold.unlock();
  if (status == abi::aborted || (status == abi::ok && is_aborted)) return replay();
  if (status != abi::ok)
    return roll_back(status == abi::transaction_failed || is_aborted ? answer::refused : answer::unknown);

  const abi::status entered = provider_.commit_order_enter(&provider_, &handle_, &about_);
  if (entered == abi::aborted) return replay();
  if (entered != abi::ok)
    fail("calls", "commit_order_enter answers " + std::to_string(entered) + " to a client");
  me_->at = holder::stage::ending;
  at_.work();
  at_.commit(me_->id, about_);
  if (plan_.from_source != 0) at_.data.source_position = plan_.from_source;
  content_ = at_.data.content;
  if (plan_.kind == statement::create_select) {  // without its position
    at_.home.innodb.sync_redo_log();
    at_.home.reach(moment::table_created);
  } else {
    at_.write_position(*wsrep::from_abi(about_.at));
  }
  const abi::buffer no_error{nullptr, 0};
  provider_.commit_order_leave(&provider_, &handle_, &about_, &no_error);
  at_.streaming_clients.erase(me_->id);
  at_.unlock_all(*me_);
  provider_.release(&provider_, &handle_);
  if (me_->has_parts) at_.home.reach(moment::parts_committed);
  return answer::ok;
}

// If it fails and has a position, the server takes that turn and writes the position.
session::answer session::replay() {
  ++at_.replaying;
  me_->at = holder::stage::ending;
  at_.unlock_all(*me_);
  const abi::status status = provider_.replay_trx(&provider_, &handle_, this);
  if (status != abi::ok && status != abi::transaction_failed) at_.home.exit(true);
  --at_.replaying;
  at_.streaming_clients.erase(me_->id);
  at_.notify();
  if (status == abi::ok) at_.home.reach(moment::replayed_own);
  if (status != abi::ok) at_.data.parts.erase(me_->id);
  if (status != abi::ok && about_.at.position > 0) {
    abi::gtid before{about_.at.history, about_.at.position - 1};
    provider_.sync_wait(&provider_, &before, std::numeric_limits<int>::max(), nullptr);
    at_.in_order({handle_, about_}, {});
  }
  provider_.release(&provider_, &handle_);
  return status == abi::ok ? answer::ok : answer::refused;
}

session::answer session::roll_back(answer with) {
  {
    const std::lock_guard hold(me_->mutex);
    me_->at = holder::stage::ending;
    at_.take_back(*me_);
  }
  at_.unlock_all(*me_);
  if (me_->is_aborted_everywhere) at_.data.parts.erase(me_->id);
  provider_.release(&provider_, &handle_);
  return with;
}

}  // namespace hauberk::simulator::nodes
