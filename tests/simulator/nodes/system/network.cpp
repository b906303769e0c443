#include "simulator/nodes/system/network.hpp"

#include <algorithm>

#include "simulator/nodes/system/machine.hpp"

namespace hauberk::simulator::nodes {
namespace {

/// What the two kernels hold of one direction.
constexpr std::size_t buffered_bytes_max = 256U << 10U;
constexpr duration sent_again_within = 200ms, syn_again_after = 1s, keepalive_after = 5s;

}  // namespace

std::size_t socket::write(std::span<const std::byte> bytes) {
  if (end_) return bytes.size();  // its owner is about to read why
  bytes = bytes.first(std::min(bytes.size(), buffered_bytes_max - unread_));
  unread_ += bytes.size();
  if (!bytes.empty()) send({segment::kind::data, {bytes.begin(), bytes.end()}});
  return bytes.size();
}

std::size_t socket::read(std::span<std::byte> into) {
  const std::size_t count = std::min(into.size(), received_.size());
  std::copy_n(received_.begin(), count, into.begin());
  received_.erase(received_.begin(), received_.begin() + static_cast<std::ptrdiff_t>(count));
  const bool was_full = other_->unread_ == buffered_bytes_max;
  other_->unread_ -= count;
  if (was_full && count != 0 && other_->on_change) other_->on_change();
  return count;
}

void socket::close() {
  on_change = nullptr;
  if (!std::exchange(is_closed_, true)) send({segment::kind::last});
}

// The other end finds out by its next write, or by a keepalive.
void socket::lose_power() {
  on_change = nullptr;
  give_up();
}

void socket::give_up() {
  is_closed_ = true;
  wire_.clear();
  wires_.time_.after(keepalive_after, [other = other_] {
    if (!other->is_closed_) other->send({});
  });
}

void socket::send(segment one) {
  one.sent = wires_.time_.now();
  one.due = one.sent + wires_.draw_delay(home_, other_->home_);
  const time_point due = wire_.emplace_back(std::move(one)).due;
  if (!std::exchange(is_delivering_, true)) wires_.time_.at(due, [this] { deliver(); });
}

void socket::deliver() {
  const time_point now = wires_.time_.now();
  const bool is_open = wires_.leads(home_, other_->home_);
  for (; is_open && !wire_.empty() && wire_.front().due <= now; wire_.pop_front())
    other_->receive(wire_.front());
  if (!is_open && !wire_.empty() && now >= wire_.front().sent + silence_max) {
    note_end("Connection timed out");
    give_up();
  }
  is_delivering_ = !wire_.empty();
  if (!is_delivering_) return;
  const time_point next = is_open ? wire_.front().due : now + wires_.chance_.below(sent_again_within);
  wires_.time_.at(next, [this] { deliver(); });
}

void socket::receive(const segment& one) {
  if (one.is != segment::kind::data)
    return note_end(one.is == segment::kind::last ? "" : "Connection reset by peer");
  if (is_closed_) return send({segment::kind::reset});
  received_.insert(received_.end(), one.bytes.begin(), one.bytes.end());
  if (on_change) on_change();
}

void socket::note_end(const std::string& why) {
  if (!end_) end_ = why;
  if (on_change) on_change();
}

bool network::leads(const machine& from, const machine& to) const {
  return to.has_power() && (&from == &to || !blocked_.contains({&from, &to}));
}

duration network::draw_delay(const machine& from, const machine& to) {
  duration& own = delays_[{&from, &to}];
  if (own == duration()) own = 50us + chance_.below(delay_max);
  return own + chance_.below(jitter);
}

void network::connect(machine& from, const std::string& host, time_point until,
                      const std::function<void(dialled)>& then) {
  const auto found = std::ranges::find(machines_, host, &machine::address);
  machine* const to = found == machines_.end() ? nullptr : *found;
  if (to == nullptr || !leads(from, *to) || !leads(*to, from)) {
    const time_point again = time_.now() + syn_again_after;
    if (again >= until) return time_.at(until, [then] { then({}); });
    return time_.at(again, [=, this, &from] { connect(from, host, until, then); });
  }
  time_.after(draw_delay(from, *to), [this, &from, to, then] {
    dialled outcome{.is_refused = !to->accept};
    if (to->accept) {
      socket &dialling = sockets_.emplace_back(*this, from), &accepted = sockets_.emplace_back(*this, *to);
      dialling.other_ = &accepted;
      accepted.other_ = outcome.made = &dialling;
      to->accept(accepted);
    }
    time_.after(draw_delay(*to, from), [then, outcome] { then(outcome); });
  });
}

}  // namespace hauberk::simulator::nodes
