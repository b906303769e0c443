#include "tool/node/exporter.hpp"

#include <httplib.h>
#include <sys/socket.h>

#include <chrono>
#include <thread>
#include <utility>

#include "base/options.hpp"

namespace hauberk::tool {
namespace {

using namespace std::chrono_literals;

constexpr std::size_t threads = 2;  // one server asks now and then, and a person may look
constexpr auto patience = 5s;       // with a client that is slow or silent

}  // namespace

struct exporter::inside {
  httplib::Server server;
  std::string url;
  std::thread listener;
};

exporter::exporter() : inside_(std::make_unique<inside>()) {}

exporter::~exporter() {
  inside_->server.stop();
  if (inside_->listener.joinable()) inside_->listener.join();
}

const std::string& exporter::url() const { return inside_->url; }

result<std::unique_ptr<exporter>> exporter::start(const std::string& address,
                                                  std::function<std::string()> page) {
  const auto where = base::options::parse_address(address);
  if (!where || !where->scheme.empty() || !where->port || where->host.empty())
    return error(errc::bad_option, "--metrics: '" + address + "' is no address: expected host:port");

  std::unique_ptr<exporter> made(new exporter);
  httplib::Server& server = made->inside_->server;
  server.new_task_queue = [] { return new httplib::ThreadPool(threads); };
  server.set_read_timeout(patience).set_write_timeout(patience);
  server.set_keep_alive_timeout(patience / 1s);
  server.set_socket_options([](socket_t socket) {  // the library's own would let two nodes share the port
    const int yes = 1;
    ::setsockopt(socket, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes);
  });
  server.Get("/metrics", [page = std::move(page)](const httplib::Request&, httplib::Response& answer) {
    answer.set_content(page(), "text/plain; version=0.0.4");
  });

  int port = *where->port;
  if (port == 0)
    port = server.bind_to_any_port(where->host);
  else if (!server.bind_to_port(where->host, port))
    port = -1;
  if (port < 0)
    return error(errc::bad_address, "--metrics: cannot listen at " + address +
                                        ": the port is in use, or the address is not one of this machine");
  made->inside_->url =
      "http://" + base::options::join_address(where->host, static_cast<std::uint16_t>(port)) + "/metrics";
  made->inside_->listener = std::thread([&server] { server.listen_after_bind(); });
  while (!server.is_running()) std::this_thread::sleep_for(1ms);  // `stop` before that would be lost
  return made;
}

}  // namespace hauberk::tool
