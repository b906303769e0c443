#include "tool/http/responder.hpp"

#include <httplib.h>

#include <memory>
#include <utility>

#include "base/options.hpp"
#include "mesh/address.hpp"

namespace hauberk::tool::http {
namespace {

constexpr const char* content_policy =
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; "
    "base-uri 'none'; form-action 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'";

class memory_stream final : public httplib::Stream {
 public:
  explicit memory_stream(std::string_view input) : input_(input) {}

  [[nodiscard]] bool is_readable() const override { return true; }
  [[nodiscard]] bool is_writable() const override { return true; }
  ssize_t read(char* into, std::size_t size) override {
    const std::size_t count = input_.copy(into, size);
    input_.remove_prefix(count);
    return static_cast<ssize_t>(count);
  }
  ssize_t write(const char* bytes, std::size_t size) override {
    output.append(bytes, size);
    return static_cast<ssize_t>(size);
  }
  void get_remote_ip_and_port(std::string&, int&) const override {}
  void get_local_ip_and_port(std::string&, int&) const override {}
  [[nodiscard]] socket_t socket() const override { return INVALID_SOCKET; }

  std::string output;

 private:
  std::string_view input_;
};

/// Any port will do, since a tunnel may have another one.
bool names_loopback(const httplib::Request& request) {
  if (request.get_header_value_count("Host") != 1) return false;
  const auto host = base::options::parse_address(request.get_header_value("Host"));
  return host && host->scheme.empty() && mesh::is_loopback(base::options::lower(host->host));
}

/// Many ranges would multiply the size of a response, and Brotli takes much longer than gzip.
void drop_costly_wishes(httplib::Request& request) {
  request.ranges.clear();
  const bool takes_gzip = request.get_header_value("Accept-Encoding").find("gzip") != std::string::npos;
  request.headers.erase("Accept-Encoding");
  request.headers.erase("Expect");
  if (takes_gzip) request.set_header("Accept-Encoding", "gzip");
}

void route(const site& documents, bool is_local_only, const httplib::Request& request,
           httplib::Response& response) {
  const auto refuse = [&](int status, const char* reason) {
    response.status = status;
    response.set_content(reason, "text/plain");
  };
  if (is_local_only && !names_loopback(request))
    return refuse(403,
                  "Without TLS, the monitor answers only to the names localhost, 127.0.0.1 and [::1].\n");
  if (request.method != "GET" && request.method != "HEAD") {
    response.set_header("Allow", "GET, HEAD");
    return refuse(405, "This port changes nothing, so it accepts only GET and HEAD.\n");
  }
  const auto found = documents(request.path);
  if (!found) return refuse(404, "A node serves /metrics. The monitor also serves / and /status.json.\n");
  response.status = 200;
  response.set_content(found->content, found->type);
}

class parser : public httplib::Server {
 public:
  parser(const site& documents, bool is_local_only) {
    set_default_headers({{"Content-Security-Policy", content_policy},
                         {"X-Content-Type-Options", "nosniff"},
                         {"Cross-Origin-Resource-Policy", "same-origin"},
                         {"Referrer-Policy", "no-referrer"},
                         {"Cache-Control", "no-store"}});
    set_pre_routing_handler(
        [documents, is_local_only](const httplib::Request& request, httplib::Response& response) {
          route(documents, is_local_only, request, response);
          return HandlerResponse::Handled;
        });
  }

  /// A template, because newer versions of cpp-httplib also want the addresses of both ends.
  template <typename Stream>
  void process(Stream& stream) {
    bool is_closed = false;
    if constexpr (requires { process_request(stream, true, is_closed, drop_costly_wishes); })
      process_request(stream, true, is_closed, drop_costly_wishes);
    else
      process_request(stream, "", 0, "", 0, true, is_closed, drop_costly_wishes);
  }
};

}  // namespace

responder responder_for(const site& documents, bool is_local_only) {
  return [shared = std::make_shared<parser>(documents, is_local_only)](const std::string& head) {
    memory_stream stream(head);
    shared->process(stream);
    return std::move(stream.output);
  };
}

}  // namespace hauberk::tool::http
