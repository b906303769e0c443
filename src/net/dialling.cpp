#include "net/dialling.hpp"

#include <algorithm>
#include <boost/asio/ip/address.hpp>
#include <boost/asio/post.hpp>
#include <utility>

#include "mesh/address.hpp"
#include "mesh/mesh.hpp"
#include "net/connection.hpp"

namespace hauberk::net {
namespace {

// A name with more addresses than this is no member of ours.
constexpr std::size_t endpoints_max = 16;

// Troubles of our own network, which say nothing about the peer: no IPv6 here, say.
bool is_local(const boost::system::error_code& problem) {
  return problem == asio::error::network_unreachable ||
         problem == asio::error::address_family_not_supported ||
         problem == boost::system::errc::address_not_available;
}

}  // namespace

dialling::dialling(hub& shared, asio::io_context& context, std::uint64_t token, std::string address,
                   transport::adaption adapt)
    : hub_(shared),
      strand_(asio::make_strand(context)),
      socket_(strand_),
      timer_(strand_),
      token_(token),
      address_(std::move(address)),
      adapt_(std::move(adapt)) {}

void dialling::start() {
  asio::post(strand_, [self = shared_from_this()] { self->resolve(); });
}

void dialling::resolve() {
  if (hub_.cut.is_cut()) return fail(dial_failure::unreachable, "this node is cut off (gmcast.isolate)");
  deadline_ = transport::now() + hub_.dial_timeout.load();
  const auto parts = mesh::split_address(address_);
  if (!parts || parts->host.empty() || parts->port == 0) {
    return fail(dial_failure::unresolved, "not a host:port that can be dialled");
  }
  boost::system::error_code not_numeric;
  const auto numeric = asio::ip::make_address(parts->host, not_numeric);
  if (!not_numeric) {
    endpoints_.emplace_back(numeric, parts->port);
    return try_next();
  }
  set(timer_, deadline_);
  timer_.async_wait([self = shared_from_this()](const boost::system::error_code& problem) {
    if (!problem && self->endpoints_.empty()) self->on_timer();
  });
  // Asio's own way would start a thread that is neither ours nor the host's.
  hub_.names.find(parts->host, parts->port, [self = shared_from_this()](const lookups::found& names) {
    asio::post(self->strand_, [self, names] { self->on_resolved(names); });
  });
}

void dialling::on_resolved(const lookups::found& names) {
  if (is_done_ || hub_.is_stopping()) return;
  timer_.cancel();
  if (!names.trouble.empty())
    return fail(dial_failure::unresolved, "the name cannot be resolved: " + names.trouble);
  for (const tcp::endpoint& at : names.endpoints) {
    const bool is_known = std::ranges::find(endpoints_, at) != endpoints_.end();
    if (!is_known && endpoints_.size() < endpoints_max) endpoints_.push_back(at);
  }
  try_next();
}

void dialling::try_next() {
  while (next_ < endpoints_.size()) {
    const base::time_point now = transport::now();
    const tcp::endpoint& to = endpoints_[next_];
    if (const std::string flaw = flaw_of(to); !flaw.empty()) {
      pass_over(flaw);
      continue;
    }
    // Of several addresses one may be our own: the others are members.
    const bool is_own = endpoints_.size() > 1 && to.port() == hub_.port && is_of_this_host(to.address());
    const boost::system::error_code problem =
        is_own ? asio::error::make_error_code(asio::error::connection_refused)
               : open(socket_, mark_, to, hub_.how);
    if (problem) {
      note(problem);
      continue;
    }
    bind_source(socket_, to.address(), hub_.listening);
    const auto share = (deadline_ - now) / static_cast<std::int64_t>(endpoints_.size() - next_);
    set(timer_, now + std::max<base::duration>(share, std::chrono::milliseconds(10)));
    timer_.async_wait([self = shared_from_this(), turn = next_](const boost::system::error_code& failed) {
      if (!failed && turn == self->next_) self->on_timer();
    });
    socket_.async_connect(to, [self = shared_from_this()](const boost::system::error_code& failed) {
      self->on_connected(failed);
    });
    return;
  }
  // A refusal may be taken for a death, so it counts only when no other address left room for doubt.
  if (saw_late_) return fail(dial_failure::timed_out, reasons_);
  if (saw_refusal_ && !saw_distant_trouble_) return fail(dial_failure::refused, reasons_);
  fail(dial_failure::unreachable, reasons_);
}

void dialling::on_timer() {
  if (is_done_ || hub_.is_stopping()) return;
  if (endpoints_.empty()) return fail(dial_failure::timed_out, "the name was not resolved in time");
  is_late_ = true;
  close_socket();  // on_connected goes on with the next one
}

void dialling::close_socket() {
  mark_.end();
  boost::system::error_code ignored;
  socket_.close(ignored);
}

void dialling::on_connected(boost::system::error_code problem) {
  timer_.cancel();
  if (is_done_ || hub_.is_stopping()) return;
  tcp::endpoint mine, theirs;
  if (!problem) mine = socket_.local_endpoint(problem);
  if (!problem) theirs = socket_.remote_endpoint(problem);
  // A dial of a port of this host may meet itself (TCP's simultaneous open): nobody listens there.
  if (!problem && mine == theirs) problem = asio::error::connection_refused;
  if (!problem && !is_late_) return succeed(theirs);
  note(problem);
  try_next();
}

void dialling::note(const boost::system::error_code& problem) {
  close_socket();
  const bool late = std::exchange(is_late_, false) || problem == asio::error::timed_out;
  if (late) {
    saw_late_ = true;
  } else if (problem == asio::error::connection_refused) {
    saw_refusal_ = true;
  } else if (!is_local(problem)) {
    saw_distant_trouble_ = true;
  }
  pass_over(late ? std::string("no answer") : problem.message());
}

void dialling::pass_over(const std::string& reason) {
  if (!reasons_.empty()) reasons_ += "; ";
  reasons_ += host_of(endpoints_[next_++]) + ": " + reason;
}

void dialling::succeed(const tcp::endpoint& remote) {
  is_done_ = true;
  const connection_id id = mesh::id_of_dial(token_);
  const auto made = std::make_shared<connection>(hub_, std::move(socket_), remote, id, token_, adapt_);
  mark_.end();  // the connection has its own
  hub_.add(id, made);
  made->start();
}

void dialling::fail(dial_failure why, const std::string& reason) {
  is_done_ = true;
  if (!hub_.is_stopping()) hub_.owner.on_dial_failed(token_, why, "cannot reach " + address_ + ": " + reason);
}

}  // namespace hauberk::net
