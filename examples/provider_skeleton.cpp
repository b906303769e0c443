// provider_skeleton OPTIONS [DONOR,…]: what a replication provider has to do between a database and a group,
// over a toy database. Begin to read at `provider`, and take its parts for a beginning.
//
// A transaction runs at one node, reads rows as they were when it began, and waits for nobody. To commit, its
// *write set* is broadcast: what it has seen and what it writes. All nodes get all write sets in one order,
// and *certify* each by one rule: it fails if somebody before it has written what it read. So the first
// committer wins, and all nodes know who that was without a word about it. What passes is applied in parallel
// where rows differ, and committed in order.
//
// What a real one has beside this: rows that are locked while a client works on them, whose transaction has
// to give way when an applier needs them; statements that run alone, as changes of a schema (they never fail,
// come after all before them, and all that follows comes after them); and a position that is saved with each
// commit, for `join`.
#include <hauberk/hauberk.hpp>

#include <unistd.h>
#include <algorithm>
#include <atomic>
#include <condition_variable>
#include <csignal>
#include <deque>
#include <future>
#include <iostream>
#include <map>
#include <mutex>
#include <random>
#include <set>
#include <sstream>
#include <thread>

using namespace std::chrono_literals;
using hauberk::position_t;

namespace {

/// A transaction that began more than so many positions ago fails. So nothing older has to be remembered.
constexpr position_t age_max = 10'000;

/// A transaction as it travels. A real one begins with the version of its format, and has hashes for keys.
struct write_set {
  position_t seen = 0;          // what it has read was of this position
  std::set<std::string> reads;  // rows
  std::map<std::string, std::int64_t> writes;

  [[nodiscard]] std::string text() const {
    std::ostringstream all;
    all << seen << '\n';
    for (const auto& key : reads) all << "read " << key << '\n';
    for (const auto& [key, value] : writes) all << "write " << key << ' ' << value << '\n';
    return all.str();
  }
  static write_set of(const std::string& text) {
    write_set made;
    std::istringstream all(text);
    all >> made.seen;
    for (std::string what, key; all >> what >> key;) {
      if (what == "read") made.reads.insert(key);
      if (what == "write") all >> made.writes[key];
    }
    return made;
  }
};

// ---- the database ----

/// Rows that keep their last versions, each with the position that made it: who reads at a position is
/// disturbed by nobody who writes later ones.
class table {
 public:
  struct version {
    position_t at = 0;
    std::int64_t value = 0;
  };

  /// The row as it was at this position.
  version read(const std::string& key, position_t at) const {
    const std::lock_guard hold(mutex_);
    const auto found = rows_.find(key);
    return found == rows_.end() ? version() : newest(found->second, at);
  }
  void write(const std::string& key, version made) {
    const std::lock_guard hold(mutex_);
    auto& row = rows_[key];
    if (!row.empty() && row.back().at >= made.at) {
      std::cerr << key << " was written out of order" << std::endl;
      std::abort();  // better no node than one that differs
    }
    while (row.size() > 1 && row[1].at + age_max < made.at) row.pop_front();
    row.push_back(made);
  }
  /// A copy of another node's rows in the place of these.
  void replace(const std::map<std::string, version>& all) {
    const std::lock_guard hold(mutex_);
    rows_.clear();
    for (const auto& [key, row] : all) rows_[key] = {row};
  }
  std::map<std::string, version> read_all(position_t at) const {
    const std::lock_guard hold(mutex_);
    std::map<std::string, version> all;
    for (const auto& [key, row] : rows_)
      if (row.front().at <= at) all[key] = newest(row, at);
    return all;
  }

 private:
  static version newest(const std::deque<version>& row, position_t at) {
    const auto after = std::ranges::upper_bound(row, at, {}, &version::at);
    return after == row.begin() ? version() : *std::prev(after);
  }

  mutable std::mutex mutex_;
  std::map<std::string, std::deque<version>> rows_;
};

// ---- who was first ----

/// Which position has written each row last. Asked by one thread, in the order of the stream, and fed by
/// nothing else: so it says the same at all nodes.
class certifier {
 public:
  certifier() = default;
  explicit certifier(const std::map<std::string, table::version>& rows) {
    for (const auto& [key, row] : rows) written_[key] = row.at;
  }

  /// Nothing: this write set fails. Else the position up to which everything has to be applied before it.
  std::optional<position_t> judge(const write_set& what, position_t at) {
    if (what.seen + age_max < at) return std::nullopt;
    position_t after = at > age_max ? at - age_max : 0;
    for (const auto& key : what.reads)
      if (last_write(key) > what.seen) return std::nullopt;
    for (const auto& [key, value] : what.writes) {
      if (last_write(key) > what.seen) return std::nullopt;
      after = std::max(after, last_write(key));
    }
    for (const auto& [key, value] : what.writes) written_[key] = at;
    if (at % age_max == 0)
      std::erase_if(written_, [&](const auto& one) { return one.second + age_max < at; });
    return after;
  }

 private:
  position_t last_write(const std::string& key) const {
    const auto found = written_.find(key);
    return found == written_.end() ? 0 : found->second;
  }

  std::map<std::string, position_t> written_;
};

// ---- who comes next ----

/// Up to which position something is done that is begun in order, and done in any.
class progress {
 public:
  void mark(position_t at) {
    const std::lock_guard hold(mutex_);
    if (at > upto_) ahead_.insert(at);
    while (!ahead_.empty() && *ahead_.begin() == upto_ + 1) upto_ = ahead_.extract(ahead_.begin()).value();
    moved_.notify_all();
  }
  void wait(position_t upto) {
    std::unique_lock hold(mutex_);
    moved_.wait(hold, [&] { return upto_ >= upto; });
  }
  position_t upto() const {
    const std::lock_guard hold(mutex_);
    return upto_;
  }
  void begin_after(position_t at) { upto_ = at; }

 private:
  mutable std::mutex mutex_;
  std::condition_variable moved_;
  position_t upto_ = 0;
  std::set<position_t> ahead_;
};

/// A write set that has passed.
struct job {
  write_set what;
  position_t at = 0, after = 0;
};

/// Jobs for the appliers. While it is full nothing more is received: the group notices and slows down.
class queue {
 public:
  void put(job one) {
    std::unique_lock hold(mutex_);
    moved_.wait(hold, [&] { return jobs_.size() < 1000; });
    jobs_.push_back(std::move(one));
    moved_.notify_all();
  }
  /// Nothing: it was closed.
  std::optional<job> take() {
    std::unique_lock hold(mutex_);
    moved_.wait(hold, [&] { return !jobs_.empty() || is_closed_; });
    if (jobs_.empty()) return std::nullopt;
    job one = std::move(jobs_.front());
    jobs_.pop_front();
    moved_.notify_all();
    return one;
  }
  void close() {
    const std::lock_guard hold(mutex_);
    is_closed_ = true;
    moved_.notify_all();
  }

 private:
  std::mutex mutex_;
  std::condition_variable moved_;
  std::deque<job> jobs_;
  bool is_closed_ = false;
};

// ---- the provider ----

enum class verdict { committed, conflict, unavailable };

class provider {
 public:
  explicit provider(table& rows) : rows_(rows) {}

  /// Blocks until this node is a member, with the rows of the others.
  hauberk::result<void> join(const hauberk::config& options, const std::vector<std::string>& donors) {
    name_ = *options.get("node.name");
    hauberk::host hooks;
    hooks.donors = donors;  // the nearest first; one that is busy is passed over, as is one that dies
    hooks.take_state = [this](auto& from, const auto& at) { return take(from, at); };
    auto seat = hauberk::group::join(options, std::nullopt, std::move(hooks));
    if (!seat) return seat.error();
    seat_.emplace(std::move(*seat));
    return {};
  }
  void leave() { (void)seat_->leave(); }
  bool is_out() const { return seat_->closed(); }

  /// The position that a transaction reads at that begins now.
  position_t begin() const { return committed_.upto(); }

  /// For the client's own thread, which commits here if its transaction has passed.
  verdict commit(const write_set& what) {
    const std::string text = what.text();
    if (!seat_->wait_writable(text.size(), 10s)) return verdict::unavailable;
    std::future<decision> told;
    {
      const std::lock_guard hold(mutex_);  // or the decision could be there before it is waited for
      const auto ticket = seat_->broadcast(std::as_bytes(std::span(text)));
      if (!ticket) return verdict::unavailable;
      told = waiting_[*ticket].get_future();
    }
    const decision made = told.get();  // as long as it takes: once ordered, others wait for this commit
    if (made.how == verdict::committed) install({what, made.at, made.after});
    return made.how;
  }

  /// For the database's applier threads, as many as it likes.
  void apply() {
    while (const auto one = passed_.take()) install(*one);
  }

  /// For one thread: takes what the group tells. Returns why this node is out; empty = it has left.
  std::string follow() {
    std::string why;
    while (auto event = seat_->receive()) {
      if (const auto* what = std::get_if<hauberk::message>(&*event)) certify(*what);
      if (const auto* now = std::get_if<hauberk::view>(&*event)) follow_view(*now);
      if (const auto* step = std::get_if<hauberk::policy>(&*event)) pass(step->position);
      if (const auto* other = std::get_if<hauberk::filler>(&*event)) pass(other->position);
      // It never comes, or (as this node is about to be out) nobody knows: it is not done here.
      if (const auto* end = std::get_if<hauberk::outcome>(&*event))
        decide(end->ticket, {verdict::unavailable});
      // A node that has no time for it lets the request go: another one is asked.
      if (auto* asked = std::get_if<hauberk::state_request>(&*event))
        givers_.emplace_back(&provider::give, this, asked->at.position, std::move(asked->to));
      if (const auto* end = std::get_if<hauberk::farewell>(&*event)) why = end->reason ? end->text : "";
    }
    passed_.close();
    for (auto& one : givers_) one.join();
    return why;
  }

 private:
  struct decision {
    verdict how = verdict::unavailable;
    position_t at = 0, after = 0;
  };

  void certify(const hauberk::message& what) {
    const std::string text(reinterpret_cast<const char*>(what.payload.data()), what.payload.size());
    write_set set = write_set::of(text);
    const auto after = index_.judge(set, what.position);
    if (!after) pass(what.position);
    if (what.mine())
      decide(what.ticket, {after ? verdict::committed : verdict::conflict, what.position, after.value_or(0)});
    else if (after)
      passed_.put({std::move(set), what.position, *after});
  }
  void decide(hauberk::ticket_t ticket, decision made) {
    const std::lock_guard hold(mutex_);
    if (auto one = waiting_.extract(ticket)) one.mapped().set_value(made);
  }

  /// By many threads at once. Jobs are taken in order, so whoever is waited for here has a thread.
  void install(const job& one) {
    applied_.wait(one.after);
    for (const auto& [key, value] : one.what.writes) rows_.write(key, {one.at, value});
    applied_.mark(one.at);
    committed_.wait(one.at - 1);  // a database commits between these two, and saves the position with it
    committed_.mark(one.at);
  }
  /// A position at which there is nothing to do has its place in the order, too.
  void pass(position_t at) {
    applied_.mark(at);
    committed_.mark(at);
  }

  /// Write sets need nothing here: what was ordered stays, whoever has gone; who comes certifies as all do.
  void follow_view(const hauberk::view& now) {
    if (!now.primary) {  // transactions under way wait; new ones are refused by `broadcast`
      std::cout << "no quorum: the rows can be read, as of position " << begin() << std::endl;
      return;
    }
    pass(now.start);
    // All nodes have the members in the same order: each can number new rows as nobody else does.
    const auto me = std::ranges::find(now.members, name_, &hauberk::member::name) - now.members.begin() + 1;
    std::cout << "view " << now.number << ", members: " << now.members.size() << "; numbers its rows " << me
              << ", " << me + std::ssize(now.members) << ", …" << std::endl;
  }

  /// The rows as of `at`, while this node goes on. With the position of each goes all that a certifier knows.
  void give(position_t at, hauberk::stream to) {
    committed_.wait(at);
    std::ostringstream all;
    for (const auto& [key, row] : rows_.read_all(at)) all << key << ' ' << row.at << ' ' << row.value << '\n';
    const std::string text = all.str();
    auto done = to.write(std::as_bytes(std::span(text)));
    if (done) done = to.finish();
    if (!done) std::cerr << "rows not given: " << done.error().text << '\n';
  }
  hauberk::result<hauberk::recovered_position> take(hauberk::stream& from,
                                                    const hauberk::recovered_position& at) {
    std::string text, part(64 << 10, '\0');
    for (;;) {
      const auto got = from.read(std::as_writable_bytes(std::span(part)));
      if (!got) return got.error();  // nothing has changed here yet: another member is asked
      if (*got == 0) break;
      text.append(part, 0, *got);
    }
    std::istringstream all(text);
    std::map<std::string, table::version> rows;
    std::string key;
    for (table::version row; all >> key >> row.at >> row.value;) rows[key] = row;
    rows_.replace(rows);
    index_ = certifier(rows);
    applied_.begin_after(at.position);
    committed_.begin_after(at.position);
    std::cout << "rows of position " << at.position << " came from " << from.peer() << std::endl;
    return at;
  }

  table& rows_;
  std::string name_;
  std::optional<hauberk::group> seat_;
  certifier index_;
  progress applied_, committed_;
  queue passed_;
  std::vector<std::thread> givers_;
  std::mutex mutex_;
  std::map<hauberk::ticket_t, std::promise<decision>> waiting_;
};

// ---- the run: clients at three nodes move money between the same few accounts ----

constexpr int accounts = 40, nodes = 3, clients = 4, transactions = 400;

std::string account(int number) { return "account" + std::to_string(number); }

struct tally {
  std::atomic<int> committed{0}, conflicts{0}, debts{0};
};

/// From one account to another. It may go below zero as long as its neighbour makes up for it: so what is
/// only read counts, too. If nobody certified that, two could take the same money from both.
write_set transfer(const table& rows, position_t seen, std::minstd_rand& chance, tally& count) {
  const auto any = [&](int below) { return static_cast<int>(chance() % static_cast<unsigned>(below)); };
  const int from = any(accounts), to = (from + 1 + any(accounts - 1)) % accounts, amount = 1 + any(100);
  const auto value = [&](int number) { return rows.read(account(number), seen).value; };
  write_set made{seen, {account(from), account(from ^ 1), account(to)}, {}};
  const std::int64_t both = value(from) + value(from ^ 1);
  if (both < 0) ++count.debts;
  if (both >= amount)
    made.writes = {{account(from), value(from) - amount}, {account(to), value(to) + amount}};
  return made;
}

/// A client does its share, and then goes on slowly until all nodes have done theirs. One client of each node
/// says so, in a row that they all count up.
void work(provider& at, const table& rows, bool is_first, tally& count) {
  std::minstd_rand chance(std::random_device{}());
  for (int done = 0; !at.is_out();) {
    const position_t seen = at.begin();
    const std::int64_t ready = rows.read("ready", seen).value;
    if (ready == nodes) return;
    const bool is_last = is_first && done == transactions;
    const write_set what =
        is_last ? write_set{seen, {"ready"}, {{"ready", ready + 1}}} : transfer(rows, seen, chance, count);
    if (what.writes.empty()) continue;  // who only reads needs nobody's consent
    const verdict how = at.commit(what);
    if (how == verdict::conflict) ++count.conflicts;
    if (how != verdict::committed) continue;
    ++done, ++count.committed;
    if (is_last) std::cout << "its share is done" << std::endl;
    if (done > transactions) std::this_thread::sleep_for(10ms);
  }
}

/// The rows as of the position at which the last node was ready: equal at all of them.
void report(const std::string& name, const table& rows, position_t now) {
  const position_t at = rows.read("ready", now).at;
  std::uint64_t sum = 14695981039346656037U;  // FNV-1a
  std::int64_t money = 0;
  for (const auto& [key, row] : rows.read_all(at)) {
    if (key != "ready") money += row.value;
    for (const char one : key + ' ' + std::to_string(row.value) + ' ' + std::to_string(row.at) + '\n')
      sum = (sum ^ static_cast<unsigned char>(one)) * 1099511628211U;
  }
  std::cout << name << ": at position " << at << " there is " << money << " in " << accounts
            << " accounts, sum " << std::hex << sum << std::endl;
}

}  // namespace

int main(int count, char** words) {
  if (count < 2 || count > 3) {
    std::cerr << "usage: provider_skeleton 'OPTION=VALUE; …' [DONOR,…]\n";
    return 2;
  }
  const auto options = hauberk::config::parse(words[1]);
  if (!options) {
    std::cerr << options.error().text << '\n';
    return 2;
  }
  std::vector<std::string> donors;
  std::istringstream list(count == 3 ? words[2] : "");
  for (std::string name; std::getline(list, name, ',');) donors.push_back(name);

  table rows;
  for (int i = 0; i < accounts; ++i) rows.write(account(i), {0, 50});  // position 0 is the same everywhere
  provider here(rows);
  if (const auto joined = here.join(*options, donors); !joined) {
    std::cerr << joined.error().text << '\n';
    return 1;
  }

  sigset_t stop;  // taken by one thread, blocked in all
  sigemptyset(&stop);
  sigaddset(&stop, SIGTERM);
  sigaddset(&stop, SIGINT);
  pthread_sigmask(SIG_BLOCK, &stop, nullptr);
  std::thread stopper([&] {
    int which = 0;
    sigwait(&stop, &which);
    here.leave();
  });

  tally done;
  std::vector<std::thread> threads;
  for (int i = 0; i < clients; ++i) threads.emplace_back([&] { here.apply(); });
  threads.emplace_back([&] {
    std::vector<std::thread> all;
    for (int i = 0; i < clients; ++i) all.emplace_back([&, i] { work(here, rows, i == 0, done); });
    for (auto& one : all) one.join();
    if (here.is_out()) return;
    const std::string name = *options->get("node.name");
    std::cout << name << ": " << done.committed << " transactions committed, " << done.conflicts
              << " came second, " << done.debts << " debts seen" << std::endl;
    report(name, rows, here.begin());
  });
  const std::string why = here.follow();
  for (auto& one : threads) one.join();
  ::kill(::getpid(), SIGTERM);  // if it still waits for one
  stopper.join();
  std::cout << (why.empty() ? "left the group" : why) << std::endl;
  return why.empty() ? 0 : 1;
}
