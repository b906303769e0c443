// The played server: its life, its locks, and how it applies what others did.
#include "played_server.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>

#include "library.hpp"
#include "support/poll.hpp"

namespace hauberk::test {
namespace {

// Where the scripts that copy a state find the other end.
std::mutex registry_mutex;
std::map<std::string, played_server*> registry;

std::string text_of(const abi::buffer* from) {
  return from == nullptr || from->size == 0 ? std::string()
                                            : std::string(static_cast<const char*>(from->bytes), from->size);
}

std::mutex complaints_mutex;
std::vector<std::string> complaints;

// The servers' logs are shown on demand: a callback is not told whose they are.
void write_log(abi::log_level level, const char* text) {
  static const bool is_wanted = std::getenv("HAUBERK_TEST_LOG") != nullptr;
  if (level <= abi::log_warning) {
    const std::lock_guard hold(complaints_mutex);
    complaints.emplace_back(text);
  }
  if (is_wanted) std::fprintf(stderr, "%d %s\n", level, text);
}

}  // namespace

std::vector<std::string> take_complaints() {
  const std::lock_guard hold(complaints_mutex);
  return std::exchange(complaints, {});
}

played_server::played_server(std::string its_name, std::string folder, std::string options)
    : name(std::move(its_name)), folder_(std::move(folder)), options_(std::move(options)) {
  for (std::uint32_t row = 0; row < rows_max; ++row) has_.rows[row] = 0;
  const std::lock_guard hold(registry_mutex);
  registry[name] = this;
}

played_server::~played_server() {
  stop();
  const std::lock_guard hold(registry_mutex);
  registry.erase(name);
}

// ---- its life ----

void played_server::load(const abi::gtid* recovered) {
  provider = library::loaded().table();
  const abi::gtid nowhere{{}, abi::no_seqno};
  abi::start from{};
  from.server = this;
  from.name = name.c_str();
  from.address = "127.0.0.1";
  from.incoming = "127.0.0.1:3306";
  from.folder = folder_.c_str();
  from.options = options_.c_str();
  from.protocol = 4;
  from.recovered = recovered == nullptr ? &nowhere : recovered;
  from.log = write_log;
  from.connected = [](void*, const abi::view*) { return 0; };
  from.view = [](void* server, void*, const abi::view* now, const char*, std::size_t) {
    return static_cast<played_server*>(server)->show(*now);
  };
  from.request_copy = [](void* server, void** request, std::size_t* size) {
    const auto& self = *static_cast<played_server*>(server);
    const std::string text = self.sst_method + '\0' + self.name;
    *size = text.size();
    *request = std::malloc(text.size());
    std::memcpy(*request, text.data(), text.size());
    return 0;
  };
  from.apply = [](void* by, const abi::handle* which, std::uint32_t flags, const abi::buffer* data,
                  const abi::meta* about, bool* is_last) {
    const applier& self = *static_cast<applier*>(by);
    played_server& at = *self.at;
    if (at.appliers_to_end > 0 && at.appliers_to_end-- > 0) *is_last = true;
    return at.apply(self, *which, flags, text_of(data), *about);
  };
  from.donate = [](void* server, void*, const abi::buffer* request, const abi::gtid* at, const abi::buffer*,
                   bool) {
    const std::string text = text_of(request);
    static_cast<played_server*>(server)->give_copy(text.substr(text.find('\0') + 1), *at);
    return 0;
  };
  from.synced = [](void* server) {
    auto& self = *static_cast<played_server*>(server);
    const std::lock_guard hold(self.mutex_);
    self.is_synced_ = true;
    self.changed_.notify_all();
    return 0;
  };
  ASSERT_EQ(provider.init(&provider, &from), abi::ok);
  is_loaded_ = true;
}

abi::status played_server::connect(const std::string& address, bool founds, const std::string& donors) {
  return provider.connect(&provider, "played", address.c_str(), donors.c_str(), founds);
}

bool played_server::start(const std::string& address, bool founds, const abi::gtid* recovered,
                          const std::string& donors) {
  load(recovered);
  if (connect(address, founds, donors) != abi::ok) return false;
  std::free(provider.options_get(&provider));
  start_appliers(1);  // the others come when the server is ready
  if (!wait_synced()) return false;
  start_appliers(3);
  return true;
}

void played_server::start_appliers(int count) {
  for (int i = 0; i < count; ++i) {
    auto& one = *appliers_.emplace_back(std::make_unique<applier>());
    one.at = this;
    one.thread = std::thread([this, &one] {
      const abi::status end = provider.recv(&provider, &one);
      const std::lock_guard hold(mutex_);
      one.end = end;
      changed_.notify_all();
    });
  }
}

void played_server::join_appliers() {
  for (auto& one : appliers_)
    if (one->thread.joinable()) one->thread.join();
}

std::vector<abi::status> played_server::disconnect() {
  EXPECT_EQ(provider.disconnect(&provider), abi::ok);
  join_appliers();
  std::vector<abi::status> ends;
  for (auto& one : appliers_) ends.push_back(*one->end);
  appliers_.clear();
  const std::lock_guard hold(mutex_);
  is_synced_ = is_shown_ = false;
  ++closings_;
  return ends;
}

void played_server::unload() {
  provider.free(&provider);
  provider.free(&provider);  // servers do so
  is_loaded_ = false;
  join_appliers();
  appliers_.clear();
  for (auto& one : scripts_) one.join();
  scripts_.clear();
}

void played_server::stop() {
  if (!is_loaded_) return;
  disconnect();
  unload();
}

// ---- what it is shown ----

int played_server::show(const abi::view& now) {
  abi::gtid before{};
  provider.last_committed_id(&provider, &before);
  const std::lock_guard hold(mutex_);
  if (now.status == abi::primary) {
    // The first one of a server that has been here before says where it is.
    if (std::exchange(is_shown_, true)) {
      EXPECT_LT(before.position, now.at.position)
          << name << ": the server would not note this view's position";
    }
    has_.last = std::max(has_.last, now.at.position);
    drop_parts(now);
  } else {
    is_synced_ = false;
  }
  views_.push_back({now.at, now.status, now.member_count, now.own_index});
  changed_.notify_all();
  return 0;
}

// What came in parts, and whose server is gone: those parts are void. The same members as before mean a group
// that has died and come back, and that all parts are void.
void played_server::drop_parts(const abi::view& now) {
  std::set<server_id> members;
  const auto* const first = reinterpret_cast<const abi::member*>(&now + 1);
  for (int i = 0; i < now.member_count; ++i) members.insert(first[i].server.bytes);
  const bool is_reborn = members == members_;
  if (is_reborn || now.own_index < 0)
    for (auto& [row, owner] : owners_)
      if (owner != nullptr && !owner->is_forced && owner->has_parts && !owner->must_abort)
        force(*owner, now.at.position);
  std::erase_if(streams_, [&](auto& one) {
    if (!is_reborn && members.contains(one.first.first)) return false;
    free_rows(*one.second);
    return true;
  });
  members_ = std::move(members);
}

std::vector<played_server::shown_view> played_server::views() const {
  const std::lock_guard hold(mutex_);
  return views_;
}

bool played_server::wait_view(abi::view_status status, int members) {
  std::unique_lock hold(mutex_);
  return changed_.wait_for(hold, patience, [&] {
    return !views_.empty() && views_.back().status == status && views_.back().members == members;
  });
}

bool played_server::wait_row(std::uint32_t which, std::int64_t value) {
  std::unique_lock hold(mutex_);
  return changed_.wait_for(hold, patience, [&] { return has_.rows.at(which) == value; });
}

bool played_server::wait_synced() {
  std::unique_lock hold(mutex_);
  return changed_.wait_for(hold, patience, [&] {
    return is_synced_ || std::ranges::any_of(appliers_, [](auto& one) { return one->end.has_value(); });
  }) && is_synced_;
}

std::int64_t played_server::stat(const std::string& which) {
  abi::stat* const all = provider.stats_get(&provider);
  std::int64_t found = -1;
  for (abi::stat* one = all; one != nullptr && one->name != nullptr; ++one)
    if (which == one->name) found = one->whole;
  provider.stats_free(&provider, all);
  return found;
}

std::map<std::string, std::string> played_server::stats() {
  std::map<std::string, std::string> made;
  abi::stat* const all = provider.stats_get(&provider);
  for (abi::stat* one = all; one != nullptr && one->name != nullptr; ++one)
    made[one->name] = one->type == abi::text    ? one->text
                      : one->type == abi::whole ? std::to_string(one->whole)
                                                : std::to_string(one->real);
  provider.stats_free(&provider, all);
  return made;
}

// ---- what it has ----

contents played_server::state() const {
  const std::lock_guard hold(mutex_);
  return has_;
}
void played_server::go_back_to(const contents& then) {
  const std::lock_guard hold(mutex_);
  has_ = then;
  journal_.erase(journal_.upper_bound(then.last), journal_.end());
}
std::int64_t played_server::row(std::uint32_t which) const {
  const std::lock_guard hold(mutex_);
  return has_.rows.at(which);
}
std::map<abi::seqno, std::string> played_server::journal() const {
  const std::lock_guard hold(mutex_);
  return journal_;
}
void played_server::set_row(std::uint32_t which, std::int64_t value) {
  const std::lock_guard hold(mutex_);
  has_.rows[which] = value;
}
void played_server::add_table(const std::string& which) {
  const std::lock_guard hold(mutex_);
  has_.tables.insert(which);
}

// ---- locks ----

void played_server::take(std::unique_lock<std::mutex>& hold, holder& by, std::uint32_t row) {
  for (bool is_told = false;;) {
    holder*& owner = owners_[row];
    if (owner == nullptr || owner == &by) {
      owner = &by;
      if (!by.rows.contains(row)) by.rows[row] = has_.rows[row];
      return;
    }
    if (owner->is_forced) {
      if (!std::exchange(is_told, true))
        ADD_FAILURE() << name << ": position " << by.at << " is applied beside " << owner->at
                      << ", and both want row " << row;
    } else if (!owner->must_abort) {
      if (force(*owner, by.at)) continue;
    }
    changed_.wait(hold);
  }
}

// Servers call it with locks held: it must not wait for anybody.
bool played_server::force(holder& victim, abi::seqno by) {
  abi::seqno victim_at = 0;
  if (provider.abort_certification(&provider, by, victim.id, &victim_at) != abi::ok) return false;
  victim.must_abort = true;
  if (victim.is_idle) {
    take_back(victim);
    free_rows(victim);
  }
  changed_.notify_all();
  return true;
}

// What was sent in parts, before its locks are free: others may change these rows then.
void played_server::take_back(holder& of) {
  if (std::exchange(of.has_parts, false)) provider.rollback(&provider, of.id, nullptr);
}

bool played_server::kill(const holder& victim) {
  const std::lock_guard hold(mutex_);
  for (auto& [row, owner] : owners_)
    if (owner == &victim && !owner->must_abort) return force(*owner, abi::no_seqno);
  return false;
}

void played_server::free_rows(holder& of) {
  for (const auto& [row, value] : of.rows)
    if (owners_[row] == &of) owners_[row] = nullptr;
  of.rows.clear();
  changed_.notify_all();
}

void played_server::commit(holder& by, abi::seqno at, const std::string& text) {
  EXPECT_FALSE(is_alone_) << name << ": position " << at << " is committed beside a change that runs alone";
  EXPECT_GT(at, has_.last) << name << ": committed out of order";
  for (const auto& [row, value] : by.rows) has_.rows[row] = value;
  has_.last = at;
  journal_[at] = text;
  free_rows(by);
}

// ---- applying ----

int played_server::apply(const applier& self, const abi::handle& which, std::uint32_t flags,
                         const std::string& text, const abi::meta& about) {
  const abi::seqno at = about.at.position;
  if (before_apply) before_apply(at);
  if ((flags & abi::isolated) != 0) return apply_alone(which, text, about);
  if (refuses_rows) return skip(which, about, "Duplicate entry, Error_code: 1062;");
  const bool ends = (flags & abi::ends) != 0;
  const bool rolls_back = (flags & abi::rolls_back) != 0;

  std::unique_lock hold(mutex_);
  EXPECT_FALSE(is_alone_) << name << ": position " << at << " begins beside a change that runs alone";
  ++forced_;
  holder own;
  own.at = at;
  own.is_forced = true;
  holder* by = &own;
  const stream_id stream{about.from.server.bytes, about.from.transaction};
  if (const auto known = streams_.find(stream); known != streams_.end()) by = known->second.get();
  if (by == &own && !ends && !rolls_back)
    by = streams_.emplace(stream, std::make_unique<holder>(std::move(own))).first->second.get();
  for (const change& one : changes_of(self.parts + text)) {
    take(hold, *by, one.row);
    EXPECT_EQ(by->rows[one.row], one.before) << name << ": row " << one.row << " at position " << at;
    by->rows[one.row] = one.after;
  }
  hold.unlock();
  EXPECT_EQ(provider.commit_order_enter(&provider, &which, &about), abi::ok);
  hold.lock();
  if (ends) commit(*by, at, text);
  if (rolls_back) free_rows(*by);
  if (ends || rolls_back) streams_.erase(stream);
  --forced_;
  hold.unlock();
  const abi::buffer no_error{nullptr, 0};
  return provider.commit_order_leave(&provider, &which, &about, &no_error);
}

std::string played_server::execute_alone(std::unique_lock<std::mutex>& hold, abi::seqno at,
                                         const std::string& statement) {
  EXPECT_EQ(forced_, 0) << name << ": position " << at << " does not run alone";
  EXPECT_GT(at, has_.last) << name << ": out of order";
  is_alone_ = true;
  std::string error;
  if (statement.starts_with("create ")) {
    if (!has_.tables.insert(statement.substr(7)).second) error = "Table exists, Error_code: 1050;";
  } else {
    // It needs the whole table.
    const auto owner_of_any = [&] {
      const auto found = std::ranges::find_if(owners_, [](auto& one) { return one.second != nullptr; });
      return found == owners_.end() ? nullptr : found->second;
    };
    while (holder* const owner = owner_of_any()) {
      if (!owner->must_abort) {
        if (force(*owner, at)) continue;
        ADD_FAILURE() << name << ": position " << at << " meets one that commits";
      }
      changed_.wait(hold);
    }
    for (auto& [row, value] : has_.rows) value += std::stoll(statement.substr(4));
  }
  has_.last = at;
  journal_[at] = statement;
  is_alone_ = false;
  return error;
}

int played_server::apply_alone(const abi::handle& which, const std::string& statement,
                               const abi::meta& about) {
  EXPECT_EQ(provider.commit_order_enter(&provider, &which, &about), abi::ok);
  std::string error;
  {
    std::unique_lock hold(mutex_);
    error = execute_alone(hold, about.at.position, statement);
  }
  const abi::buffer words{error.data(), error.size()};
  return provider.commit_order_leave(&provider, &which, &about, &words);
}

abi::status played_server::run_alone(const std::string& statement) {
  std::unique_lock hold(mutex_);
  const std::uint64_t id = next_id_++;
  hold.unlock();
  abi::meta about{};
  about.from.transaction = id;
  const std::string table = statement.starts_with("create ") ? statement.substr(7) : "t";
  const std::array parts{abi::buffer{"db", 2}, abi::buffer{table.data(), table.size()}};
  const abi::key key{parts.data(), parts.size()};
  const abi::buffer data{statement.data(), statement.size()};
  const abi::status begun =
      provider.to_execute_start(&provider, id, &key, 1, &data, 1, abi::begins | abi::ends, &about);
  if (begun != abi::ok) return begun;
  hold.lock();
  const std::string error = execute_alone(hold, about.at.position, statement);
  hold.unlock();
  const abi::buffer words{error.data(), error.size()};
  return provider.to_execute_end(&provider, id, &words);
}

// ---- copies of the state ----

void played_server::give_copy(const std::string& joiner, const abi::gtid& at) {
  const std::lock_guard hold(mutex_);
  ++copies_given;
  scripts_.emplace_back([this, joiner, at] {
    if (before_pause) before_pause();
    EXPECT_GE(provider.pause(&provider), at.position);
    const contents copy = state();
    EXPECT_EQ(provider.resume(&provider), abi::ok);
    {
      const std::lock_guard held(registry_mutex);
      registry.at(joiner)->take_copy(copy, at.history);
    }
    EXPECT_EQ(provider.sst_sent(&provider, &at, 0), abi::ok);
  });
}

void played_server::take_copy(const contents& copy, const abi::id& history) {
  {
    const std::lock_guard hold(mutex_);
    has_ = copy;
    journal_.clear();
    ++copies_taken;
  }
  const abi::gtid at{history, copy.last};
  EXPECT_EQ(provider.sst_received(&provider, &at, nullptr, 0), abi::ok);
}

}  // namespace hauberk::test
