#include "net/connection.hpp"

#include <algorithm>
#include <array>
#include <boost/asio/dispatch.hpp>
#include <boost/asio/post.hpp>
#include <limits>

#include "net/path.hpp"

namespace hauberk::net {
namespace {

/// The line to another segment may be thin.
constexpr int far_unsent_bytes = 32 * 1024;

using namespace std::chrono_literals;

// How long a closed link may take to hand its last words to the peer.
constexpr base::duration linger_max = 500ms;
// Reads, and writes, in a row before other work of the strand gets its turn.
constexpr int turns_max = 4;
// So much at once is long work: 10 to 20 us for TLS.
constexpr std::size_t many_bytes = 32 * 1024;

link::settings settings_for(const hub& shared, const transport::adaption& adapt) {
  link::settings made = shared.make_link_settings();
  if (adapt) adapt(made);
  return made;
}

bool would_block(const boost::system::error_code& problem) {
  return problem == asio::error::would_block || problem == asio::error::try_again;
}

/// A socket tells its error once, here to who wrote; whoever reads after that finds an end of file, as if the
/// peer had closed. It has only where the write found a broken pipe: then its end of file came first.
boost::system::error_code cause_of(const boost::system::error_code& write,
                                   const boost::system::error_code& read) {
  return !read || (read == asio::error::eof && write != asio::error::broken_pipe) ? write : read;
}

}  // namespace

connection::connection(hub& shared, socket connected, const tcp::endpoint& remote, connection_id id,
                       std::uint64_t token, const transport::adaption& adapt)
    : hub_(shared),
      socket_(std::move(connected)),
      timer_(socket_.get_executor()),
      remote_(remote),
      id_(id),
      token_(token),
      link_(settings_for(shared, adapt), token != 0 ? tls::role::client : tls::role::server, text_of(remote),
            transport::now()),
      holds_place_(token == 0) {
  prepare(socket_);
}

void connection::start() {
  asio::post(socket_.get_executor(), [self = shared_from_this()] {
    self->wait_readable();
    self->advance();
  });
}

void connection::send(std::vector<outgoing> frames) {
  if (put(std::move(frames))) wake();
}

void connection::send_now(std::vector<outgoing> frames) {
  std::size_t bytes = 0;
  for (const outgoing& each : frames) bytes += each.frame->bytes;
  if (!put(std::move(frames))) return;
  if (bytes >= many_bytes) return wake();
  asio::dispatch(socket_.get_executor(), [self = shared_from_this()] {
    if (!self->take_inbox(false)) self->wake();  // a review takes longer, and may call the host
    self->advance();
  });
}

/// True when nobody has been told yet that something is there.
bool connection::put(std::vector<outgoing> frames) {
  const std::lock_guard lock(inbox_mutex_);
  if (inbox_.empty()) {
    inbox_ = std::move(frames);
  } else {
    std::move(frames.begin(), frames.end(), std::back_inserter(inbox_));
  }
  return !std::exchange(is_awake_, true);
}

void connection::close(hauberk::error why) {
  {
    const std::lock_guard lock(inbox_mutex_);
    if (!closing_) closing_ = std::move(why);
    if (std::exchange(is_awake_, true)) return;
  }
  wake();
}

void connection::review() {
  {
    const std::lock_guard lock(inbox_mutex_);
    is_reviewed_ = true;
    if (std::exchange(is_awake_, true)) return;
  }
  wake();
}

void connection::set_silence() {
  asio::post(socket_.get_executor(), [self = shared_from_this()] {
    if (!self->is_finished_ && self->link_.is_up()) watch(self->socket_, self->hub_.silence_max);
  });
}

void connection::pause_reading(base::time_point until) {
  asio::post(socket_.get_executor(), [self = shared_from_this(), until] { self->paused_until_ = until; });
}

std::optional<round_trip_times> connection::round_trip() {
  const std::lock_guard lock(inbox_mutex_);
  return descriptor_ < 0 ? std::nullopt : round_trip_of(descriptor_);
}

void connection::wake() {
  asio::post(socket_.get_executor(), [self = shared_from_this()] {
    (void)self->take_inbox(true);
    self->advance();
  });
}

/// False when all was left there, since a review comes first and was not wanted now.
bool connection::take_inbox(bool with_review) {
  std::vector<outgoing> frames;
  std::optional<hauberk::error> closing;
  bool is_reviewed = false;
  {
    const std::lock_guard lock(inbox_mutex_);
    if (is_reviewed_ && !with_review) return false;
    frames.swap(inbox_);
    closing.swap(closing_);
    is_reviewed = std::exchange(is_reviewed_, false);
    is_awake_ = false;
  }
  if (is_over_) return true;
  if (is_reviewed) {
    const pool::long_work judging(hub_.threads);
    link_.review(hub_.make_link_settings());
  }
  for (outgoing& each : frames) link_.send(std::move(each.frame), each.replaces);
  if (closing) link_.close(std::move(*closing));
  return true;
}

void connection::wait_readable() {
  socket_.async_wait(
      socket::wait_read,
      [self = shared_from_this()](const boost::system::error_code& problem) { self->on_readable(problem); });
}

// It reads once before the next pause, so pauses in a row do not silence the peer.
void connection::read_after_pause() {
  set(pause_timer_, *paused_until_);
  pause_timer_.async_wait([self = shared_from_this()](const boost::system::error_code& /*cancelled*/) {
    self->paused_until_.reset();
    self->on_readable({});
  });
}

void connection::on_readable(const boost::system::error_code& problem) {
  if (is_finished_) return;
  if (is_over_) return discard();
  if (paused_until_ && !problem) return read_after_pause();
  look_at_path();
  read_bytes_ = 0;
  const boost::system::error_code end = problem ? problem : read(turns_max);
  if (end) {
    ended(end);
  } else {
    wait_readable();
  }
  advance(read_bytes_ < many_bytes ? follow_up::here : follow_up::later);  // else more is coming
}

// Handshakes always get a thread beside them, so that strangers do not keep the group waiting; many bytes
// where the host wants links to work side by side.
bool connection::is_long(std::size_t bytes) const {
  return !link_.is_up() || (bytes >= many_bytes && hub_.how.io_threads > 1);
}

// Nothing = the socket has no more for now.
boost::system::error_code connection::read(int turns) {
  boost::system::error_code end;
  std::optional<pool::long_work> decrypting;
  for (int turn = 0; turn < turns && !link_.is_down(); ++turn) {
    const auto space = link_.input_space();
    const std::size_t count = socket_.read_some(asio::buffer(space.data(), space.size()), end);
    if (end) break;
    if (!decrypting && is_long(count)) decrypting.emplace(hub_.threads);
    link_.handle_input(transport::now(), count);
    read_bytes_ += count;
    if (count < space.size()) break;
  }
  return would_block(end) ? boost::system::error_code() : end;
}

void connection::ended(const boost::system::error_code& why) {
  peer_is_gone_ = true;
  if (!link_.is_up() && !link_.is_down()) link_.handle_time(transport::now());  // how long it was silent
  if (!link_.is_down()) link_.handle_end(why == asio::error::eof ? std::string() : why.message());
}

// While it greets: what arrives and what does not can tell why it gets no further.
void connection::look_at_path() {
  if (!link_.is_up() && !link_.is_down()) link_.suspect(lost_packets(socket_.native_handle()));
}

// After the end: the peer may still be sending, and closing with unread bytes would reset the connection and
// take our last words from it.
void connection::discard() {
  std::array<std::byte, 16 * 1024> waste;
  boost::system::error_code end;
  for (int turn = 0; turn < turns_max && !end; ++turn) {
    (void)socket_.read_some(asio::buffer(waste), end);
  }
  if (end && !would_block(end)) return finish();
  wait_readable();
}

void connection::write_later(bool is_socket_full) {
  is_writing_ = true;
  auto go_on = [self = shared_from_this()](const boost::system::error_code& problem = {}) {
    self->is_writing_ = false;
    if (!problem) self->advance();
  };
  if (is_socket_full) return socket_.async_wait(socket::wait_write, std::move(go_on));
  asio::post(socket_.get_executor(), std::move(go_on));
}

void connection::write() {
  std::optional<pool::long_work> encrypting;
  if (is_long(0)) encrypting.emplace(hub_.threads);
  for (int turn = 0; !is_writing_; ++turn) {
    const auto bytes = link_.output();
    if (bytes.empty()) return;
    if (turn == turns_max) return write_later(false);  // let what was read meanwhile have its turn
    if (!encrypting && is_long(bytes.size())) encrypting.emplace(hub_.threads);
    boost::system::error_code problem;
    const std::size_t count = socket_.write_some(asio::buffer(bytes.data(), bytes.size()), problem);
    if (would_block(problem)) return write_later(true);
    if (problem) {  // the peer may have said why before it closed: that is still there to be read
      boost::system::error_code end;
      if (!is_over_) end = read(std::numeric_limits<int>::max());
      return ended(cause_of(problem, end));
    }
    link_.handle_output_written(count);
  }
}

// What follows every input: tell the owner, write what there is to write, end when all is said.
void connection::advance(follow_up how) {
  if (is_finished_) return;
  if (const auto hosts = link_.take_lookups(); !hosts.empty()) look_up(hosts);
  report();
  if (!peer_is_gone_) write();
  report();
  if (!is_over_) {
    arm();
  } else if (peer_is_gone_) {
    finish();
  } else {
    begin_linger();
  }
  if (std::exchange(has_messages_out_, false) && !hub_.is_stopping()) hub_.owner.after_messages(how);
}

// The first host that has the peer's address ends the wait, so a name whose servers do not answer delays only
// a refusal.
void connection::look_up(const std::vector<std::string>& hosts) {
  lookups_left_ = hosts.size();
  set(lookup_timer_, transport::now() + hub_.dial_timeout.load());
  lookup_timer_.async_wait([self = shared_from_this()](const boost::system::error_code& cancelled) {
    if (!cancelled) self->end_lookup(false);
  });
  const auto answer = [self = shared_from_this(),
                       strand = socket_.get_executor()](const lookups::found& found) {
    const bool is_listed = std::ranges::count(found.endpoints, host_of(self->remote_), host_of) != 0;
    asio::post(strand, [self, is_listed] {
      if (--self->lookups_left_ == 0 || is_listed) self->end_lookup(is_listed);
    });
  };
  for (const std::string& host : hosts) hub_.names.find(host, 0, answer);
}

void connection::end_lookup(bool is_listed) {
  if (is_finished_) return;
  lookup_timer_.cancel();
  link_.handle_lookup(is_listed);
  advance();
}

void connection::flush(std::vector<wire::message>& batch, std::size_t& bulk_bytes) {
  has_messages_out_ = has_messages_out_ || !batch.empty();
  if (!batch.empty()) hub_.owner.on_messages(id_, std::exchange(batch, {}));
  if (bulk_bytes != 0) hub_.owner.on_written(id_, std::exchange(bulk_bytes, 0));
}

void connection::report() {
  std::vector<wire::message> batch;
  std::size_t bulk_bytes = 0;
  while (auto next = link_.next_event()) {
    if (std::holds_alternative<link::down>(*next)) is_over_ = true;
    if (hub_.is_stopping()) continue;
    if (auto* message = std::get_if<wire::message>(&*next)) {
      batch.push_back(std::move(*message));
    } else if (auto* done = std::get_if<link::written>(&*next)) {
      bulk_bytes += done->bulk_bytes;
    } else if (std::holds_alternative<link::worn>(*next)) {
      hub_.owner.on_worn(id_);
    } else if (auto* up = std::get_if<link::up>(&*next)) {
      release_place(true);
      if (up->peer.segment != hub_.make_link_settings().mine.segment) limit_unsent(socket_, far_unsent_bytes);
      watch(socket_, hub_.silence_max);
      boost::system::error_code ignored;
      if (!hub_.cut.add(socket_.native_handle())) socket_.shutdown(socket::shutdown_both, ignored);
      hub_.owner.on_up(id_, token_ != 0, host_of(remote_), std::move(*up));
    } else {
      flush(batch, bulk_bytes);
      hub_.owner.on_down(id_, token_, std::move(std::get<link::down>(*next)));
    }
  }
  flush(batch, bulk_bytes);
}

// The timer is moved only when it would fire too late: most deadlines recede with every byte.
void connection::arm() {
  const base::time_point when = is_over_ ? linger_until_ : link_.next_deadline();
  if (when >= armed_) return;
  armed_ = when;
  set(timer_, when);
  timer_.async_wait([self = shared_from_this()](const boost::system::error_code& problem) {
    if (!problem && !self->is_finished_) self->on_timer();
  });
}

void connection::on_timer() {
  armed_ = base::never;
  const base::time_point now = transport::now();
  if (now >= linger_until_) return finish();
  look_at_path();
  if (!is_over_ && now >= link_.next_deadline()) link_.handle_time(now);
  advance();
}

void connection::begin_linger() {
  if (linger_until_ == base::never) linger_until_ = transport::now() + linger_max;
  if (!is_shut_ && !is_writing_ && link_.output().empty()) {
    is_shut_ = true;
    boost::system::error_code ignored;
    socket_.shutdown(socket::shutdown_send, ignored);
  }
  arm();
}

void connection::release_place(bool greeted) {
  if (std::exchange(holds_place_, false)) hub_.entry.release(remote_.address(), greeted);
}

void connection::finish() {
  if (std::exchange(is_finished_, true)) return;
  boost::system::error_code ignored;
  timer_.cancel();
  pause_timer_.cancel();
  lookup_timer_.cancel();
  hub_.cut.remove(socket_.native_handle());
  {
    const std::lock_guard lock(inbox_mutex_);
    descriptor_ = -1;
  }
  mark_.end();
  socket_.close(ignored);
  release_place(false);
  hub_.remove(id_);
}

}  // namespace hauberk::net
