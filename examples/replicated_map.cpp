// replicated_map PORT OPTIONS: keys and values that are the same at all nodes of a group. Each node takes
// lines of text at 127.0.0.1:PORT, from `nc` or a program (`usage` below), and answers OK and the value, NONE
// (no such key), ERROR (sending that again is of no use) or RETRY (it is, here or at another node).
//
// A write is broadcast, and answered once the group has committed it. So what a client was told is there,
// whichever node dies next. A read first waits for everything that was committed before it was asked.
//
// A client whose connection breaks cannot know whether its last write was done. With a session it sends that
// again, to any node, and it is done once: the numbers of the sessions are part of what all nodes agree on.
//
// With `node.state_dir` a node saves the map there now and then. With `pc.durable=yes`, too, no acknowledged
// write is lost when all nodes die at once: the group delivers again what came after the saved map.
#include <hauberk/hauberk.hpp>

#include <boost/asio/ip/tcp.hpp>

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <condition_variable>
#include <csignal>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <future>
#include <iostream>
#include <limits>
#include <map>
#include <mutex>
#include <semaphore>
#include <set>
#include <sstream>
#include <thread>

using namespace std::chrono_literals;
using boost::asio::ip::tcp;

namespace {

constexpr std::size_t line_bytes_max = 4096, keys_max = 100'000, sessions_max = 1000;
constexpr int clients_max = 100;
constexpr auto patience = 10s;
constexpr hauberk::position_t events_between_saves = 1000;

const std::string usage =
    "ERROR no such request: there are SET key value, ADD key number, DEL key, GET key, DUMP, STATUS and "
    "OPEN, which gives a session: 17/1 SET key value is request 1 of session 17, done once however often "
    "it is sent";

struct request {
  explicit request(const std::string& line) : is_numbered(!line.empty() && line[0] >= '0' && line[0] <= '9') {
    std::istringstream words(line);
    char slash = 0;
    if (is_numbered) words >> session >> slash >> number;
    words >> verb >> key >> std::ws;
    std::getline(words, value);
  }

  bool is_numbered;
  std::uint64_t session = 0, number = 0;
  std::string verb, key, value;
};

// ---- the state: what all nodes have the same ----

/// Nothing but the writes and their order decides what it holds and answers: no clock, no chance, no address.
class store {
 public:
  /// Does what `line` asks for, at this position of the group's stream.
  std::string apply(const std::string& line, hauberk::position_t at) {
    const request what(line);
    if (what.verb == "OPEN") return open(at);
    if (!what.is_numbered) return change(what);
    const auto found = sessions_.find(what.session);
    if (found == sessions_.end())
      return "ERROR there is no session " + std::to_string(what.session) +
             ", or it was forgotten: OPEN another";
    session& from = found->second;
    if (what.number < from.number)
      return "ERROR request " + std::to_string(from.number) +
             " of this session came before: numbers have to rise";
    if (what.number > from.number) from = {what.number, at, change(what)};
    return from.answer;  // a request that comes again gets the answer that it had
  }

  std::string get(const std::string& key) const {
    const auto found = values_.find(key);
    return found == values_.end() ? "NONE" : "OK " + found->second;
  }

  /// Everything, as text: for a node that joins, and for people.
  std::string text() const {
    std::ostringstream all;
    for (const auto& [id, one] : sessions_)
      all << "session " << id << ' ' << one.number << ' ' << one.used_at << ' ' << one.answer << '\n';
    for (const auto& [key, value] : values_) all << "value " << key << ' ' << value << '\n';
    return all.str();
  }
  explicit store(const std::string& text = {}) {
    std::istringstream all(text);
    for (std::string line, kind, key; std::getline(all, line);) {
      std::istringstream words(line);
      words >> kind;
      if (kind == "session") {
        std::uint64_t id = 0;
        words >> id;
        session& one = sessions_[id];
        words >> one.number >> one.used_at >> std::ws;
        std::getline(words, one.answer);
      } else {
        words >> key >> std::ws;
        std::getline(words, values_[key]);
      }
    }
  }

 private:
  struct session {
    std::uint64_t number = 0;  // of its last request
    hauberk::position_t used_at = 0;
    std::string answer;  // to that request
  };

  /// The position is a name that nobody else gets.
  std::string open(hauberk::position_t at) {
    const auto is_older = [](const auto& one, const auto& other) {
      return one.second.used_at < other.second.used_at;
    };
    if (sessions_.size() == sessions_max) sessions_.erase(std::ranges::min_element(sessions_, is_older));
    sessions_[at] = {0, at, "OK " + std::to_string(at)};
    return sessions_[at].answer;
  }

  std::string change(const request& what) {
    if (what.verb == "DEL") return values_.erase(what.key) != 0 ? "OK" : "NONE";
    if (what.key.empty()) return usage;
    const auto found = values_.find(what.key);
    if (found == values_.end() && values_.size() == keys_max)
      return "ERROR there are " + std::to_string(keys_max) + " keys, and no room for more: DEL some";
    if (what.verb == "SET") return values_[what.key] = what.value, "OK";
    const auto sum = added(found == values_.end() ? "0" : found->second, what.value);
    if (!sum) return "ERROR only whole numbers of up to 18 digits can be added";
    return "OK " + (values_[what.key] = std::to_string(*sum));
  }

  static std::optional<std::int64_t> added(const std::string& one, const std::string& other) {
    std::int64_t sum = 0;
    for (const std::string* text : {&one, &other}) {
      std::int64_t number = 0;
      const auto read = std::from_chars(text->data(), text->data() + text->size(), number);
      if (read.ec != std::errc() || read.ptr != text->data() + text->size() || text->size() > 18) return {};
      sum += number;
    }
    return sum;
  }

  std::map<std::string, std::string> values_;
  std::map<std::uint64_t, session> sessions_;
};

/// The saved map: one line with the position that it has reached, and then `store::text`.
class map_file {
 public:
  /// Without a folder nothing is saved.
  explicit map_file(std::filesystem::path folder) : folder_(std::move(folder)) {}

  /// Nothing if no map was saved yet.
  std::optional<hauberk::recovered_position> load(store& into) const {
    if (folder_.empty() || !std::filesystem::exists(folder_ / "map")) return std::nullopt;
    std::ifstream file(folder_ / "map");
    std::string history;
    hauberk::position_t position = 0;
    file >> history >> position >> std::ws;
    const auto id = hauberk::parse_uuid(history);
    if (!id || file.fail()) throw std::runtime_error("cannot read " + (folder_ / "map").string());
    into = store(std::string(std::istreambuf_iterator<char>(file), {}));
    return hauberk::recovered_position{*id, position};
  }

  /// After a crash at any moment, the old map or the new one is there. False: it is not known which.
  [[nodiscard]] bool save(const hauberk::recovered_position& at, const std::string& text) const {
    if (folder_.empty()) return true;
    std::ofstream file(folder_ / "map.new");
    file << to_string(at.history) << ' ' << at.position << '\n' << text;
    file.close();
    return file && sync(folder_ / "map.new") &&
           std::rename((folder_ / "map.new").c_str(), (folder_ / "map").c_str()) == 0 && sync(folder_);
  }

 private:
  static bool sync(const std::filesystem::path& path) {
    const int file = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
    const bool is_synced = file >= 0 && ::fsync(file) == 0;
    if (file >= 0) ::close(file);
    return is_synced;
  }

  std::filesystem::path folder_;
};

// ---- the node: the state, and the group that keeps it the same ----

class node {
 public:
  node(hauberk::group seat, store state, map_file file)
      : seat_(std::move(seat)), file_(std::move(file)), state_(std::move(state)) {}

  /// The answer to one line of a client; from any thread.
  std::string answer(const std::string& line) {
    const request what(line);
    if (what.verb == "GET") return read([&] { return state_.get(what.key); });
    if (what.verb == "DUMP") return read([&] { return state_.text() + "OK"; });
    if (what.verb == "STATUS") return status();
    const bool is_write =
        what.verb == "SET" || what.verb == "ADD" || what.verb == "DEL" || what.verb == "OPEN";
    return is_write ? write(line) : usage;
  }

  /// Takes what the group tells, until this node is out of it. Returns why; empty = it has left.
  std::string follow() {
    save();
    while (auto event = seat_.receive()) {
      if (const auto* what = std::get_if<hauberk::message>(&*event)) {
        const std::lock_guard hold(mutex_);
        const std::string line(reinterpret_cast<const char*>(what->payload.data()), what->payload.size());
        const std::string words = state_.apply(line, what->position);
        if (what->mine()) tell(what->ticket, words);
        reach(what->position);
      } else if (const auto* end = std::get_if<hauberk::outcome>(&*event)) {
        const std::lock_guard hold(mutex_);
        tell(end->ticket, end->result == hauberk::outcome_kind::never ? "RETRY this was not done"
                                                                      : "RETRY this may have been done");
      } else if (auto* asked = std::get_if<hauberk::state_request>(&*event)) {
        const std::lock_guard hold(mutex_);  // the copy is of this moment, and travels on its own
        std::thread(give, state_.text(), std::move(asked->to)).detach();
      } else if (const auto* out = std::get_if<hauberk::farewell>(&*event)) {
        return out->reason ? out->text : "";
      } else {  // these stand in the stream, too
        const std::lock_guard hold(mutex_);
        if (const auto* now = std::get_if<hauberk::view>(&*event)) reach(now->start);
        if (const auto* step = std::get_if<hauberk::policy>(&*event)) reach(step->position);
        if (const auto* other = std::get_if<hauberk::filler>(&*event)) reach(other->position);
      }
      if (seat_.applied().position >= next_save_) save();
    }
    return "";
  }

  void leave() { (void)seat_.leave(); }

 private:
  /// Only `follow` changes the state, so it reads that without the lock.
  void save() {
    const hauberk::recovered_position at = seat_.applied();
    if (at.history.is_nil()) return;  // a new node, before its first event
    next_save_ = at.position + events_between_saves;
    if (file_.save(at, state_.text()))
      (void)seat_.saved(at.position);  // the history file keeps all that follows
    else
      std::cerr << "the map is not saved: " << std::generic_category().message(errno) << '\n';
  }

  std::string write(const std::string& line) {
    if (const auto room = seat_.wait_writable(line.size(), patience); !room)
      return "RETRY " + room.error().text;
    std::future<std::string> answer;
    {
      const std::lock_guard hold(mutex_);  // or `follow` could have the answer before it is waited for
      const auto ticket = seat_.broadcast(std::as_bytes(std::span(line)));
      if (!ticket) return "RETRY " + ticket.error().text;
      answer = waiting_[*ticket].get_future();
    }
    if (answer.wait_for(patience) != std::future_status::ready) return "RETRY this may still be done";
    return answer.get();
  }

  /// Linearizable: whatever was answered to anybody, at any node, before this call is seen by `look`.
  template <typename Look>
  std::string read(Look look) {
    const auto upto = seat_.fence(patience);
    if (!upto) return "RETRY " + upto.error().text;
    std::unique_lock hold(mutex_);
    if (!moved_.wait_for(hold, patience, [&] { return reached_ >= *upto; }))
      return "RETRY this node is behind";
    return look();
  }

  std::string status() const {
    const auto now = seat_.current_view();
    if (!now || !now->primary) return "RETRY no quorum";
    std::set<std::string> names;
    for (const auto& one : now->members) names.insert(one.name + (one.weight == 0 ? "(catching up)" : ""));
    std::string words = "OK members";
    for (const auto& name : names) words += ' ' + name;
    return words;
  }

  void tell(hauberk::ticket_t ticket, const std::string& words) {
    if (auto one = waiting_.extract(ticket)) one.mapped().set_value(words);
  }
  void reach(hauberk::position_t at) {
    reached_ = std::max(reached_, at);
    moved_.notify_all();
  }

  static void give(const std::string& text, hauberk::stream to) {
    auto done = to.write(std::as_bytes(std::span(text)));
    if (done) done = to.finish();
    if (!done) std::cerr << "copy not given: " << done.error().text << '\n';
  }

  hauberk::group seat_;
  map_file file_;
  hauberk::position_t next_save_ = 0;
  std::mutex mutex_;  // for all below
  std::condition_variable moved_;
  hauberk::position_t reached_ = 0;
  store state_;
  std::map<hauberk::ticket_t, std::promise<std::string>> waiting_;
};

/// What `node::give` writes, at the node that joins.
hauberk::result<hauberk::recovered_position> take(hauberk::stream& from,
                                                  const hauberk::recovered_position& at, store& into) {
  std::string text, part(64 << 10, '\0');
  for (;;) {
    const auto got = from.read(std::as_writable_bytes(std::span(part)));
    if (!got) return got.error();
    if (*got == 0) break;
    text.append(part, 0, *got);
  }
  into = store(text);
  std::cout << "copied " << text.size() << " bytes from " << from.peer() << std::endl;
  return at;
}

// ---- the clients ----

void serve(tcp::iostream client, node& here) {
  std::array<char, line_bytes_max + 1> text{};
  for (;;) {
    client.expires_after(10min);
    client.getline(text.data(), text.size());
    if (client.eof()) return;  // a line without an end was cut short: its rest could change what it means
    std::string answer = "ERROR a line has at most " + std::to_string(line_bytes_max) + " bytes";
    if (client.fail()) {
      client.clear();
      client.ignore(std::numeric_limits<std::streamsize>::max(), '\n');
    } else {
      std::string line(text.data(), static_cast<std::size_t>(client.gcount()) - 1);
      if (line.ends_with('\r')) line.pop_back();
      answer = here.answer(line);
    }
    client << answer << std::endl;
  }
}

void accept(tcp::acceptor& door, node& here) {
  static std::counting_semaphore room(clients_max);  // who comes then waits
  for (;;) {
    room.acquire();
    boost::system::error_code ignored;  // of a client that has gone again
    tcp::socket client = door.accept(ignored);
    client.set_option(tcp::no_delay(true), ignored);  // or a long answer waits for the client's kernel
    std::thread([&here, client = std::move(client)]() mutable {
      serve(tcp::iostream(std::move(client)), here);
      room.release();
    }).detach();
  }
}

int run(unsigned short port, const hauberk::config& options) {
  boost::asio::io_context io;
  tcp::acceptor door(io, tcp::v4());
  door.set_option(tcp::acceptor::reuse_address(true));
  door.bind({boost::asio::ip::address_v4::loopback(), port});  // plain text: for this machine alone

  store state;
  map_file file(options.get("node.state_dir").value());
  const auto recovered = file.load(state);
  hauberk::host hooks;
  hooks.take_state = [&](auto& from, const auto& at) { return take(from, at, state); };
  auto seat = hauberk::group::join(options, recovered, std::move(hooks));
  if (!seat) return std::cerr << seat.error().text << '\n', 1;
  node here(std::move(*seat), std::move(state), std::move(file));

  sigset_t stop;  // taken by one thread, blocked in all
  sigemptyset(&stop);
  sigaddset(&stop, SIGTERM);
  sigaddset(&stop, SIGINT);
  pthread_sigmask(SIG_BLOCK, &stop, nullptr);
  std::thread([&] {
    int which = 0;
    sigwait(&stop, &which);
    here.leave();
  }).detach();

  door.listen();
  std::thread(accept, std::ref(door), std::ref(here)).detach();
  std::cout << "clients: " << door.local_endpoint() << std::endl;
  const std::string why = here.follow();
  std::cerr << (why.empty() ? "left the group" : why) << std::endl;
  std::_Exit(why.empty() ? 0 : 1);  // clients may still be connected, with a thread each
}

}  // namespace

int main(int count, char** words) {
  unsigned short port = 0;
  if (count != 3 || std::from_chars(words[1], words[1] + std::strlen(words[1]), port).ec != std::errc())
    return std::cerr << "usage: replicated_map PORT 'OPTION=VALUE; …'\n", 2;
  const auto options = hauberk::config::parse(words[2]);
  if (!options) return std::cerr << options.error().text << '\n', 2;
  try {
    return run(port, *options);
  } catch (const std::exception& why) {
    return std::cerr << "node at port " << port << ": " << why.what() << '\n', 1;
  }
}
