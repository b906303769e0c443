// table_store PORT OPTIONS: one node of a table store that takes writes at all nodes. Its database is
// `data.sqlite` in its node.state_dir. Clients connect to 127.0.0.1:PORT, as `nc` does, and get one line for
// each of theirs:
//
//   BEGIN, COMMIT, ROLLBACK     OK. Without BEGIN, each of the next four is a transaction of its own
//   GET table key               OK value, or NONE
//   SCAN table                  OK key=value key=value …
//   PUT table key value         OK
//   DELETE table key            OK
//
// A transaction that ends with CONFLICT or REFUSED has no effect. After UNKNOWN, or a lost connection, it may
// have committed. ERROR is for a line that makes no sense.
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/signal_set.hpp>

#include <iostream>
#include <iterator>
#include <thread>

#include "provider.hpp"

namespace table_store {
namespace {

using boost::asio::ip::tcp;

std::string text_of(commit_result result) {
  if (result == commit_result::committed) return "OK";
  if (result == commit_result::conflict) return "CONFLICT";
  return result == commit_result::refused ? "REFUSED" : "UNKNOWN";
}

std::string execute(transaction& open, const std::vector<std::string>& words) {
  if (words[0] == "GET") {
    const row_value value = open.get({words[1], words[2]});
    return value ? "OK " + *value : "NONE";
  }
  std::string answer = "OK";
  if (words[0] == "SCAN")
    for (const auto& [key, value] : open.scan(words[1])) answer.append(" ").append(key).append("=" + value);
  if (words[0] == "PUT") open.put({words[1], words[2]}, words[3]);
  if (words[0] == "DELETE") open.put({words[1], words[2]}, std::nullopt);
  return answer;
}

std::string answer_line(provider& node, std::optional<transaction>& open, const std::string& line) {
  static const std::map<std::string, std::size_t> word_counts{
      {"BEGIN", 1}, {"COMMIT", 1}, {"ROLLBACK", 1}, {"GET", 3}, {"SCAN", 2}, {"PUT", 4}, {"DELETE", 3}};
  std::istringstream text(line);
  const std::vector<std::string> words(std::istream_iterator<std::string>(text), {});
  const auto command = word_counts.find(words.empty() ? "" : words[0]);
  if (command == word_counts.end() || command->second != words.size())
    return "ERROR use BEGIN, COMMIT, ROLLBACK, GET table key, SCAN table, PUT table key value or DELETE "
           "table key";

  if (words[0] == "COMMIT" || words[0] == "ROLLBACK") {
    std::optional<transaction> ending = std::exchange(open, std::nullopt);
    if (!ending) return "ERROR no transaction is open";
    return words[0] == "COMMIT" ? text_of(std::move(*ending).commit()) : "OK";
  }
  if (open) return words[0] == "BEGIN" ? "ERROR a transaction is open" : execute(*open, words);

  auto begun = node.begin();
  if (!begun) return "REFUSED " + begun.error().text;
  if (words[0] == "BEGIN") {
    open = std::move(*begun);
    return "OK";
  }
  const std::string answer = execute(*begun, words);
  const commit_result result = std::move(*begun).commit();
  return result == commit_result::committed ? answer : text_of(result);
}

void serve_client(provider& node, tcp::socket socket) try {
  tcp::iostream client(std::move(socket));
  std::optional<transaction> open;
  for (std::string line; std::getline(client, line);) client << answer_line(node, open, line) + '\n';
} catch (const std::exception& failure) {
  std::cerr << "table_store: dropped a client: " << failure.what() << '\n';
}

void accept_clients(provider& node, tcp::acceptor& port) {
  port.async_accept([&](boost::system::error_code failure, tcp::socket socket) {
    if (!failure) socket.set_option(tcp::no_delay(true), failure);
    if (!failure) std::thread(serve_client, std::ref(node), std::move(socket)).detach();
    accept_clients(node, port);
  });
}

}  // namespace
}  // namespace table_store

int main(int count, char** arguments) try {
  using table_store::tcp;
  const int port_number = count == 3 ? std::stoi(std::string("0") + arguments[1]) : 0;
  if (port_number < 1 || port_number > 65'535)
    throw std::runtime_error("use: table_store PORT 'OPTION=VALUE; …'");
  const auto options = hauberk::config::parse(arguments[2]);
  if (!options) throw std::runtime_error(options.error().text);
  const std::string folder = *options->get("node.state_dir");
  if (folder.empty()) throw std::runtime_error("set node.state_dir to the directory for the database");

  boost::asio::io_context io;
  tcp::acceptor port(io, {boost::asio::ip::address_v4::loopback(), static_cast<std::uint16_t>(port_number)});
  table_store::database data(folder + "/data.sqlite");
  table_store::provider node(data);
  table_store::accept_clients(node, port);

  std::stop_source stop;
  boost::asio::signal_set signals(io, SIGTERM, SIGINT);
  signals.async_wait([&](boost::system::error_code /*failure*/, int /*signal*/) { stop.request_stop(); });
  std::thread([&] { io.run(); }).detach();

  // The threads of clients still use these objects, so the process ends without destroying them.
  try {
    const auto ended = node.run(*options, stop.get_token());
    if (ended) std::_Exit(0);
    std::cerr << "table_store: " << ended.error().text << '\n';
  } catch (const std::exception& failure) {
    std::cerr << "table_store: " << failure.what() << '\n';
  }
  std::_Exit(1);
} catch (const std::exception& failure) {
  std::cerr << "table_store: " << failure.what() << '\n';
  return 2;
}
