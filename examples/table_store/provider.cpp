// Begin to read at `provider::run`, and go on with `membership::run_applier` and `membership::commit`.
#include "provider.hpp"

#include <hauberk/gate.hpp>

#include <array>
#include <future>
#include <iostream>
#include <thread>

namespace table_store {
namespace {

using namespace std::chrono_literals;
using clock = std::chrono::steady_clock;

constexpr auto client_timeout = 10s, rejoin_pause = 1s;
constexpr int appliers = 2;
constexpr position_t positions_between_syncs = 1'000;
/// A transaction may fail as too old once 1,000 positions have passed since it began.
constexpr hauberk::certification_limits index_limits{.positions = 1'000};

void log(const std::string& line) { std::cerr << "table_store: " + line + '\n'; }

struct broken_stream {
  hauberk::error error;
};

/// Lets an iostream read or write a stream of the group. It throws `broken_stream`, so that a part of a
/// snapshot never passes for the whole.
class stream_buffer : public std::streambuf {
 public:
  explicit stream_buffer(hauberk::stream& stream) : stream_(stream) {}

 private:
  int_type underflow() override {
    const auto count = stream_.read(std::as_writable_bytes(std::span(bytes_)));
    if (!count) throw broken_stream{count.error()};
    setg(bytes_.data(), bytes_.data(), bytes_.data() + *count);
    return *count == 0 ? traits_type::eof() : traits_type::to_int_type(bytes_[0]);
  }
  int_type overflow(int_type next) override {
    sync();
    return sputc(traits_type::to_char_type(next));
  }
  int sync() override {
    const auto written = stream_.write(std::as_bytes(std::span(pbase(), pptr())));
    if (!written) throw broken_stream{written.error()};
    setp(bytes_.data(), bytes_.data() + bytes_.size());
    return 0;
  }

  hauberk::stream& stream_;
  std::array<char, 65'536> bytes_{};
};

void give_snapshot(const reader& snapshot, hauberk::stream joiner) try {
  stream_buffer buffer(joiner);
  std::ostream to(&buffer);
  to.exceptions(std::ios::badbit);
  snapshot.dump(to);
  to.flush();
  if (const auto finished = joiner.finish(); !finished) throw broken_stream{finished.error()};
} catch (const broken_stream& broken) {
  log("could not give a snapshot: " + broken.error.text);
} catch (const std::exception& failure) {
  log(std::string("could not give a snapshot: ") + failure.what());
}

hauberk::result<void> take_snapshot(database& data, hauberk::stream& donor) try {
  stream_buffer buffer(donor);
  std::istream from(&buffer);
  from.exceptions(std::ios::badbit);
  data.restore(from);
  data.sync();
  log("took a snapshot from " + donor.peer());
  return {};
} catch (const broken_stream& broken) {
  return broken.error;  // `join` asks another member
}

/// The index that every other node had at the position of these rows.
hauberk::certification_index rebuild_index(const reader& stored) {
  hauberk::certification_index index(stored.horizon(), index_limits);
  stored.each_certified(
      [&](position_t position, const key_hashes& keys) { index.add(position, keys.spans()); });
  return index;
}

}  // namespace

/// All that lasts from one `join` to its farewell.
class membership {
 public:
  membership(hauberk::group& group, database& data)
      : group_(group), database_(data), index_(rebuild_index(data.read())) {
    received_ = group.applied().position;
    committed_.start(received_);
    (void)group_.saved(received_);
  }

  /// Applies the log until the farewell.
  hauberk::farewell run() {
    {
      std::array<std::jthread, appliers> threads;
      for (auto& thread : threads) thread = std::jthread([this] { run_applier(); });
    }
    committed_.lose(received_ + 1);
    return farewell_;
  }

  /// Waits until this node has all that was committed anywhere before the call.
  hauberk::result<void> catch_up() {
    const auto deadline = clock::now() + client_timeout;
    const auto position = group_.fence(client_timeout);
    if (!position) return position.error();
    if (committed_.wait(*position, nullptr, deadline) == hauberk::order_gate::end::passed) return {};
    return hauberk::error(hauberk::errc::timed_out, "this node lags behind the group");
  }

  commit_result commit(const write_set& set) {
    const std::string payload = set.encode();
    const auto deadline = clock::now() + client_timeout;
    std::unique_lock hold(clients_mutex_);
    const hauberk::cookie_t cookie = ++last_cookie_;
    auto result = clients_[cookie].get_future();  // first, as the message may overtake `broadcast`
    hold.unlock();

    if (!broadcast(payload, cookie, deadline)) answer(cookie, commit_result::refused);
    if (result.wait_until(deadline) == std::future_status::timeout) answer(cookie, commit_result::unknown);
    return result.get();
  }

 private:
  /// One position of the log, on its way from certification to the commit.
  struct entry {
    hauberk::recovered_position position;
    std::optional<write_set> passed{};  ///< nothing: a failed write set, a view, a filler or a policy step
    position_t depends_on = 0;
    position_t horizon = 0;        ///< of the index after this position
    hauberk::cookie_t cookie = 0;  ///< of a client of this node
  };

  bool broadcast(std::string_view payload, hauberk::cookie_t cookie, clock::time_point deadline) {
    for (;;) {
      const auto ticket = group_.broadcast(std::as_bytes(std::span(payload)), cookie);
      if (ticket || ticket.error().code != hauberk::errc::window_full) return ticket.has_value();
      const auto left = std::chrono::floor<std::chrono::milliseconds>(deadline - clock::now());
      if (left <= 0ms || !group_.wait_writable(payload.size(), left)) return false;
    }
  }

  /// Only the first answer for a cookie counts.
  void answer(hauberk::cookie_t cookie, commit_result result) {
    const std::lock_guard hold(clients_mutex_);
    if (auto client = clients_.extract(cookie)) client.mapped().set_value(result);
  }

  // The appliers take turns at `receive`, so they need no queue: what they cannot take yet waits in the
  // group, under its flow control.
  void run_applier() try {
    while (const auto next = receive_entry()) {
      const position_t position = next->position.position;
      if (next->passed) {
        committed_.wait(next->depends_on);
        prepare(*next->passed);  // beside other appliers
      }
      committed_.wait(position - 1);
      database_.commit(next->position, next->passed ? &*next->passed : nullptr, next->horizon);
      if (position % positions_between_syncs == 0) {
        database_.sync();
        (void)group_.saved(position);
      }
      committed_.pass(position);
      answer(next->cookie, next->passed ? commit_result::committed : commit_result::conflict);
    }
  } catch (const std::exception& failure) {
    // A node must never skip what the others commit. They treat this as a crash.
    log(std::string("cannot apply the log: ") + failure.what());
    std::_Exit(1);
  }

  /// SQLite has one writer, so all that can run in parallel is to find the rows.
  void prepare(const write_set& set) const {
    const reader rows = database_.read();
    for (const auto& [row, change] : set.changes)
      if (rows.get(row) != change.before)
        throw std::runtime_error("row " + row.key + " of table " + row.table +
                                 " differs from the other nodes. Delete data.sqlite* to get their data");
  }

  /// Handles events up to the next one that has a position. Nothing: the farewell has come.
  std::optional<entry> receive_entry() {
    const std::lock_guard hold(receive_mutex_);
    while (auto event = group_.receive()) {
      entry next{group_.applied()};
      if (const auto* message = std::get_if<hauberk::message>(&*event)) certify(*message, next);
      if (const auto* end = std::get_if<hauberk::outcome>(&*event)) {
        // `committed` only says that the write set is in the log. It may have failed certification.
        const bool is_void = end->result == hauberk::outcome_kind::never;
        answer(end->cookie, is_void ? commit_result::refused : commit_result::unknown);
      }
      if (auto* request = std::get_if<hauberk::state_request>(&*event)) donate(*request);
      if (const auto* last = std::get_if<hauberk::farewell>(&*event)) farewell_ = *last;
      if (next.position.position > received_) {
        received_ = next.position.position;
        next.horizon = index_.horizon();
        return next;
      }
    }
    return std::nullopt;
  }

  void certify(const hauberk::message& message, entry& next) {
    write_set set = write_set::decode(message.text());
    const auto found = index_.certify(message.position, set.keys.spans(), set.seen);
    if (found.result == hauberk::certification_result::passed) next.passed = std::move(set);
    next.depends_on = found.depends_on;
    next.cookie = message.cookie;
  }

  // No applier receives meanwhile, so the reader sees exactly the position of the request. If this node is
  // still busy with an earlier request, the joiner asks another member.
  void donate(hauberk::state_request& request) {
    if (donation_.valid() && donation_.wait_for(0s) == std::future_status::timeout) return;
    committed_.wait(request.at.position);
    donation_ = std::async(std::launch::async, give_snapshot, database_.read(), std::move(request.to));
  }

  hauberk::group& group_;
  database& database_;
  hauberk::order_gate committed_;

  std::mutex receive_mutex_;  // for the next four
  hauberk::certification_index index_;
  position_t received_ = 0;
  hauberk::farewell farewell_;
  std::future<void> donation_;

  std::mutex clients_mutex_;  // for the next two
  hauberk::cookie_t last_cookie_ = 0;
  std::map<hauberk::cookie_t, std::promise<commit_result>> clients_;
};

hauberk::result<void> provider::run(hauberk::config options, const std::stop_token& stop) {
  while (!stop.stop_requested()) {
    auto group = join(options, stop);
    if (!group) {
      if (stop.stop_requested()) break;
      const std::error_code code = group.error().code;
      if (code != hauberk::errc::timed_out && code != hauberk::errc::state_transfer_needed)
        return group.error();
      log("tries again to join: " + group.error().text);
      std::this_thread::sleep_for(rejoin_pause);
      continue;
    }
    const hauberk::farewell farewell = serve(*group, stop);
    // A snapshot would discard commits that only an overruled node has, so a person has to decide.
    if (farewell.reason == hauberk::errc::evicted || farewell.is_overruled)
      return hauberk::error(farewell.reason, farewell.text);
    if (stop.stop_requested()) break;
    log("joins again: " + farewell.text);
    const auto without_bootstrap = hauberk::config::parse(group->options() + "pc.bootstrap=no");
    if (!without_bootstrap) return without_bootstrap.error();
    options = *without_bootstrap;
    if (farewell.reason != hauberk::errc::state_transfer_needed) std::this_thread::sleep_for(rejoin_pause);
  }
  database_.sync();
  return {};
}

hauberk::result<hauberk::group> provider::join(const hauberk::config& options, const std::stop_token& stop) {
  hauberk::host hooks;
  hooks.stop = stop;
  hooks.take_state =
      [this](hauberk::stream& donor,
             const hauberk::recovered_position& position) -> hauberk::result<hauberk::recovered_position> {
    if (const auto taken = take_snapshot(database_, donor); !taken) return taken.error();
    return position;
  };
  database_.sync();  // `join` counts the position as saved
  const hauberk::recovered_position stored = database_.read().position();
  return hauberk::group::join(options, stored, std::move(hooks));
}

hauberk::farewell provider::serve(hauberk::group& group, const std::stop_token& stop) {
  membership member(group, database_);
  const std::stop_callback leaves(stop, [&] { (void)group.begin_leaving(10s); });
  // Clients borrow `member`. After the farewell their calls return at once, and the last one releases it.
  const auto released = std::make_shared<std::promise<void>>();
  const std::future<void> release = released->get_future();
  publish({&member, [released](membership* /*borrowed*/) { released->set_value(); }});
  hauberk::farewell farewell = member.run();
  publish(nullptr);
  release.wait();
  return farewell;
}

void provider::publish(std::shared_ptr<membership> member) {
  const std::lock_guard hold(mutex_);
  member_ = std::move(member);
  joined_.notify_all();
}

hauberk::result<transaction> provider::begin() {
  std::unique_lock hold(mutex_);
  if (!joined_.wait_for(hold, client_timeout, [this] { return member_ != nullptr; }))
    return hauberk::error(hauberk::errc::not_primary, "this node has not joined its group yet");
  const std::shared_ptr<membership> member = member_;
  hold.unlock();
  if (const auto fresh = member->catch_up(); !fresh) return fresh.error();
  return transaction(database_.read(), member);
}

transaction::transaction(reader rows, std::weak_ptr<membership> member)
    : rows_(std::move(rows)), member_(std::move(member)) {
  write_set_.seen = rows_.position().position;
}

row_value transaction::get(const row_id& row) {
  if (const auto own = write_set_.changes.find(row); own != write_set_.changes.end())
    return own->second.after;
  write_set_.keys.shared.push_back(row.hash());
  return rows_.get(row);
}

std::map<std::string, std::string> transaction::scan(const std::string& table) {
  write_set_.keys.exclusive.push_back(hauberk::hash_key(table));  // a new row changes the result, too
  auto rows = rows_.scan(table);
  for (const auto& [row, change] : write_set_.changes) {
    if (row.table == table && change.after) rows[row.key] = *change.after;
    if (row.table == table && !change.after) rows.erase(row.key);
  }
  return rows;
}

void transaction::put(const row_id& row, row_value value) {
  write_set_.keys.reference.push_back(hauberk::hash_key(row.table));
  write_set_.keys.exclusive.push_back(row.hash());
  write_set_.changes[row] = {rows_.get(row), std::move(value)};
}

commit_result transaction::commit() && {
  if (write_set_.changes.empty()) return commit_result::committed;  // it has read one fresh state
  const std::shared_ptr<membership> member = member_.lock();
  return member ? member->commit(write_set_) : commit_result::refused;
}

}  // namespace table_store
