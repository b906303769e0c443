// replicated_map PORT OPTIONS: keys and values that are the same at all nodes of a group. Each node takes
// lines of text at 127.0.0.1:PORT, from `nc` or a program (`usage` below), and answers OK and the value, NONE
// (no such key), ERROR (sending that again is of no use) or RETRY (it is, here or at another node).
//
// A client whose connection breaks cannot know whether its last write was done. With a session it sends that
// again, to any node, and it is done once. With `node.state_dir` the map survives the death of all nodes.
#include <hauberk/service.hpp>

#include <boost/asio/ip/tcp.hpp>

#include <array>
#include <charconv>
#include <csignal>
#include <iostream>
#include <limits>
#include <map>
#include <semaphore>
#include <set>
#include <sstream>
#include <thread>

using namespace std::chrono_literals;
using boost::asio::ip::tcp;

namespace {

constexpr std::size_t line_bytes_max = 4096, keys_max = 100'000;
constexpr int clients_max = 100;

constexpr const char* usage =
    "ERROR no such request: there are SET key value, ADD key number, DEL key, GET key, DUMP, STATUS and "
    "OPEN, which gives a session: 17/1 SET key value is request 1 of session 17, done once however often "
    "it is sent";

struct request {
  explicit request(std::string_view line) {
    std::istringstream words{std::string(line)};
    char slash = 0;
    if (std::isdigit(words.peek()) != 0) words >> id.emplace().session >> slash >> id->number;
    words >> verb >> key >> std::ws;
    std::getline(words, value);
  }

  std::optional<hauberk::command_id> id;
  std::string verb, key, value;
};

template <typename Number>
bool parse(std::string_view text, Number& into) {
  const auto read = std::from_chars(text.data(), text.data() + text.size(), into);
  return read.ec == std::errc() && read.ptr == text.data() + text.size() && text.size() <= 18;
}

struct store : hauberk::state_machine {
  std::string apply(std::string_view line) override {
    const request what(line);
    if (what.verb == "DEL") return values.erase(what.key) != 0 ? "OK" : "NONE";
    const auto found = values.find(what.key);
    if (found == values.end() && values.size() == keys_max)
      return "ERROR there are " + std::to_string(keys_max) + " keys, and no room for more: DEL some";
    if (what.verb == "SET") return values[what.key] = what.value, "OK";
    std::int64_t before = 0, more = 0;
    if ((found != values.end() && !parse(found->second, before)) || !parse(what.value, more))
      return "ERROR only whole numbers of up to 18 digits can be added";
    return "OK " + (values[what.key] = std::to_string(before + more));
  }
  void snapshot(std::ostream& to) const override {
    for (const auto& [key, value] : values) to << "value " << key << ' ' << value << '\n';
  }
  void restore(std::istream& from) override {
    values.clear();
    for (std::string word, key; from >> word >> key;) std::getline(from.ignore(), values[key]);
  }

  std::map<std::string, std::string> values;
};

struct node {
  std::string answer(const std::string& line) {
    const request what(line);
    if (what.verb == "STATUS") return status();
    if (what.verb == "OPEN") {
      const auto session = service.open_session();
      return session ? "OK " + std::to_string(*session) : refusal(session.error());
    }
    if (what.verb == "GET" || what.verb == "DUMP") {
      std::ostringstream words;
      const auto read = service.read([&] {
        if (what.verb == "DUMP") return map.snapshot(words), void(words << "OK");
        const auto found = map.values.find(what.key);
        words << (found == map.values.end() ? "NONE" : "OK " + found->second);
      });
      return read ? words.str() : refusal(read.error());
    }
    if (what.key.empty() || (what.verb != "SET" && what.verb != "ADD" && what.verb != "DEL")) return usage;
    const auto done = what.id ? service.submit(*what.id, line) : service.submit(line);
    return done ? *done : refusal(done.error());
  }

  static std::string refusal(const hauberk::error& why) {
    const bool is_final = why.code == hauberk::errc::bad_option || why.code == hauberk::errc::superseded;
    return (is_final ? "ERROR " : "RETRY ") + why.text;
  }

  [[nodiscard]] std::string status() const {
    const auto now = service.current_view();
    if (!now || !now->primary) return "RETRY no quorum";
    std::set<std::string> names;
    for (const auto& one : now->members) names.insert(one.name + (one.weight == 0 ? "(catching up)" : ""));
    std::string words = "OK members";
    for (const auto& name : names) words += ' ' + name;
    return words;
  }

  const store& map;
  hauberk::service& service;
};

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

  store map;
  hauberk::host hooks;
  hooks.before_copy = [](auto&&...) { std::cout << "the map is copied from another node" << std::endl; };
  auto service = hauberk::service::start(options, map, hooks);
  if (!service) {
    std::cerr << service.error().text << '\n';
    return 1;
  }
  node here{map, *service};

  sigset_t stop;  // taken by one thread, blocked in all
  sigemptyset(&stop);
  sigaddset(&stop, SIGTERM);
  sigaddset(&stop, SIGINT);
  pthread_sigmask(SIG_BLOCK, &stop, nullptr);
  std::thread([&] {
    int which = 0;
    sigwait(&stop, &which);
    (void)service->stop();
  }).detach();

  door.listen();
  std::thread(accept, std::ref(door), std::ref(here)).detach();
  std::cout << "clients: " << door.local_endpoint() << std::endl;
  const auto end = service->wait();
  std::cerr << (end ? "left the group" : end.error().text) << std::endl;
  std::_Exit(end ? 0 : 1);  // clients may still be connected, with a thread each
}

}  // namespace

int main(int count, char** words) {
  unsigned short port = 0;
  if (count != 3 || !parse(words[1], port)) {
    std::cerr << "usage: replicated_map PORT 'OPTION=VALUE; …'\n";
    return 2;
  }
  auto options = hauberk::config::parse(words[2]);
  if (!options) {
    std::cerr << options.error().text << '\n';
    return 2;
  }
  try {
    return run(port, *options);
  } catch (const std::exception& why) {
    std::cerr << "node at port " << port << ": " << why.what() << '\n';
    return 1;
  }
}
