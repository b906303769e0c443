// What the provider calls of `hauberk::group`, on a simulated machine. A call that is missing here makes the
// linker take the library's file, and complain that all others are defined twice.
#include "hauberk/group.hpp"

#include <algorithm>
#include <utility>

#include "api/events.hpp"
#include "simulator/provider/machine/membership.hpp"
#include "simulator/provider/server.hpp"

namespace hauberk::simulator::provider {
namespace {

/// For somebody to answer a request for a copy.
constexpr duration alive_within = 3s;

/// The way into the group, with the steps of the library's `join`.
class entry {
 public:
  entry(const config& options, std::optional<recovered_position> recovered, const host& hooks,
        const history_replay& replay)
      : options_(options), recovered_(recovered), hooks_(hooks), replay_(replay) {}

  /// `Member` is a `membership`.
  template <typename Member>
  result<std::unique_ptr<Member>> make() {
    const bool founds = *options_.get("pc.bootstrap") == "yes";
    bool asks = hooks_.asks_for_copy || (!recovered_ && !founds);
    for (bool is_refused = false;; asks = is_refused = true) {
      if (asks)
        if (const auto taken = take_copy(is_refused); !taken) return taken.error();
      auto made = std::make_unique<Member>(options_, hooks_.stop, mode(founds));
      const auto in = made->wait_for_entry();
      if (in) return made;
      if (in.error().code != errc::state_transfer_needed) return in.error();
    }
  }

 private:
  [[nodiscard]] start_mode mode(bool founds) const {
    start_mode how;
    how.is_bootstrap = founds;
    how.is_forced = founds && recovered_ && hooks_.may_found;
    how.recovered = recovered_.value_or(recovered_position());
    how.needs_copy = hooks_.needs_copy;
    how.has_unplaced_state = hooks_.has_unplaced_state && !recovered_;
    how.copied_in = copied_in_;
    how.card = hooks_.card;
    how.replays = recovered_ && !copied_in_ && replays();
    return how;
  }

  // The files here are larger than all that a run writes. So they pretend to begin where they may: in a
  // durable group behind what is saved, else perhaps shortly before the tables.
  [[nodiscard]] bool replays() const {
    const site& around = at_.around;
    const std::vector<const replica::past*> records = at_.home.history_around(*recovered_);
    if (records.empty() || !self_.chance.percent(around.percent_replays)) return false;
    position_t begins = around.has_keepers ? at_.saved + 1 : 1;
    if (!around.has_perfect_files && self_.chance.percent(50))
      begins = recovered_->position - self_.chance.below(std::min<position_t>(recovered_->position, 16));
    return replay_([&](position_t first, const std::function<void(const event&)>& take) {
      for (const replica::past* record : records) give_events(*record, std::max(first, begins), take);
      return result<void>();
    });
  }

  /// No error if nobody has answered: the others may wait for the word of this server.
  result<void> take_copy(bool is_refused) {
    copy_line* line = find_donor();
    if (line == nullptr && is_refused && !at_.home.kept_history().id.is_nil()) {
      start_mode how;
      how.is_arbitrator = true;
      const membership stand_in(options_, hooks_.stop, how);
      at_.reach(moment::stood_in);
      line = find_donor();
      if (line != nullptr) return take_copy(*line);
    }
    if (hooks_.stop.stop_requested()) return error(errc::interrupted, "the server stops");
    return line == nullptr ? result<void>() : take_copy(*line);
  }

  result<void> take_copy(copy_line& line) {
    hooks_.before_copy(view_of({offered_in_, 0, 0, true, true}), "");
    at_.taking = &line;
    stream from = line.joiner.open();
    const auto taken = hooks_.take_state(from, offered_);
    if (!taken) return taken.error();
    if (taken->history != offered_.history || taken->position < offered_.position)
      return error(errc::refused, "host::take_state returned another position");
    recovered_ = *taken;
    copied_in_ = offered_in_;
    return {};
  }

  copy_line* find_donor() {
    for (time_point until = self_.now() + alive_within; self_.now() < until && !hooks_.stop.stop_requested();
         self_.sleep(250ms + self_.chance.below(duration(250ms)))) {
      std::vector<std::string> names;
      for (const server& other : at_.around.servers)
        if (&other != &at_ && at_.reaches(other))
          names.insert(names.begin() + static_cast<std::ptrdiff_t>(self_.chance.below(names.size() + 1)),
                       other.home.name());
      bool is_alive = at_.home.is_running() && at_.home.core()->current().is_committing;  // it stands in
      for (const donor_request& request : hooks_.choose_donors(names))
        if (copy_line* const line = ask(request, is_alive)) return line;
      if (is_filled()) break;
      if (is_alive) until = self_.now() + alive_within;
    }
    return nullptr;
  }

  /// It stands in, and needs no copy any more.
  [[nodiscard]] bool is_filled() const {
    if (!at_.home.is_running() || !recovered_) return false;
    const replica::status now = at_.home.core()->current();
    return now.is_committing && at_.home.kept_history().leads(*recovered_, {now.history, now.released});
  }

  /// Sets `is_alive` if that member refuses.
  copy_line* ask(const donor_request& request, bool& is_alive) {
    const auto has_name = [&](const server& one) { return one.home.name() == request.member; };
    server& donor = *std::ranges::find_if(at_.around.servers, has_name);
    if (!at_.reaches(donor) || !donor.home.core()->current().primary) return nullptr;
    offered_in_ = donor.home.core()->current_view();
    const replica::member& seat = *offered_in_->find_process(donor.home.process_id());
    if (seat.arbitrator || seat.catching_up || donor.member->is_giving()) {
      is_alive = true;
      return nullptr;
    }
    copy_line& line =
        at_.around.lines.emplace_back(copy_line{{donor.running_process(), at_.home.name(), request.purpose},
                                                {self_, request.member, request.purpose}});
    offered_ = {donor.home.core()->current().history, donor.home.core()->current().delivered};
    donor.member->offer(line, recovered_);
    for (const time_point until = self_.now() + 10s;
         !line.is_taken && !line.has_ended() && self_.now() < until;)
      self_.sleep(10ms);
    if (line.is_taken && !line.has_ended() && !request.is_notice) {
      if (donor.database()->applied() < offered_.position)
        fail("newer_data_stay",
             request.member + " lets a joiner give up its data, and has not applied all before");
      return &line;
    }
    is_alive = is_alive || line.is_taken || line.has_ended();
    line.joiner.inside->close({});
    return nullptr;
  }

  process& self_ = process::current();
  server& at_ = this_server();
  const config& options_;
  std::optional<recovered_position> recovered_;
  const host& hooks_;
  const history_replay& replay_;
  recovered_position offered_;  // by the donor that was asked last
  replica::view_ptr offered_in_, copied_in_;
};

}  // namespace
}  // namespace hauberk::simulator::provider

namespace hauberk {

// The library gives these their signatures.
// NOLINTBEGIN(readability-convert-member-functions-to-static,performance-unnecessary-value-param)

using simulator::provider::this_server;
using std::chrono::milliseconds;

class group::impl : public simulator::provider::membership {
  using membership::membership;
};

group::group(std::unique_ptr<impl> inside) noexcept : impl_(std::move(inside)) {}
group::group(group&&) noexcept = default;
group& group::operator=(group&&) noexcept = default;
group::~group() = default;

result<group> group::join(const config& options, std::optional<recovered_position> recovered, host hooks,
                          const history_replay& replay) {
  auto made = simulator::provider::entry(options, recovered, hooks, replay).make<impl>();
  if (!made) return made.error();
  return group(std::move(*made));
}

result<ticket_t> group::broadcast_gathered(std::span<const std::span<const std::byte>> parts,
                                           cookie_t cookie) {
  return impl_->broadcast(parts.front(), cookie);
}

result<ticket_t> group::broadcast_urgent(std::span<const std::byte> payload, cookie_t cookie) {
  return impl_->broadcast(payload, cookie);
}

result<void> group::wait_writable(std::size_t /*bytes*/, milliseconds /*timeout*/) {
  if (!impl_->refusal()) simulator::provider::process::current().sleep(milliseconds(5));
  const auto why = impl_->refusal();
  return why ? result<void>(*why) : result<void>();
}

result<void> group::wait_primary(milliseconds timeout) { return impl_->wait_primary(timeout); }
std::optional<event> group::receive(milliseconds /*timeout*/) { return impl_->receive(); }
std::shared_ptr<const void> group::hold() const { return nullptr; }
void group::call_when_receivable(std::function<void()> then) noexcept {
  impl_->call_when_receivable(std::move(then));
}
result<position_t> group::fence(milliseconds timeout) { return impl_->fence(timeout); }
result<void> group::begin_leaving() { return impl_->begin_leaving(); }
result<void> group::leave(milliseconds timeout) { return impl_->leave(timeout); }
result<void> group::force_half(milliseconds /*timeout*/) { return impl_->force_half(); }
bool group::closed() const noexcept { return impl_->is_closed(); }
std::optional<view> group::current_view() const { return impl_->current_view(); }
std::vector<link_row> group::links() const { return impl_->links(); }
result<std::string> group::get_option(std::string_view key) const { return impl_->options.get(key); }
std::string group::options() const { return impl_->options.text(); }

// Only `pc.weight="N"`.
result<void> group::set_options(std::string_view options, milliseconds /*timeout*/) {
  return impl_->set_own_weight(
      static_cast<std::uint8_t>(std::stoi(std::string(options.substr(options.find('"') + 1)))));
}

result<void> group::saved(position_t position) {
  this_server().saved = std::max(this_server().saved, position);
  return {};
}

hauberk::metrics group::metrics() const {
  hauberk::metrics now;
  now.committed = impl_->committed();
  return now;
}

result<void> group::watch_progress(std::function<application_progress()> ask) {
  impl_->progress = std::move(ask);
  return {};
}

result<double> group::metric(std::string_view name) const {
  return name == "hauberk_stepping_back" && impl_->steps_back() ? 1.0 : 0.0;
}

// The machines have no spool and no bans.
result<void> group::set_desynced(bool /*is_desynced*/) { return {}; }
result<void> group::evict(std::string_view /*name*/, std::string_view /*why*/, milliseconds /*timeout*/) {
  return error(errc::refused, "it is not simulated");
}
result<void> group::allow(std::string_view name, milliseconds timeout) { return evict(name, "", timeout); }
void group::isolate() noexcept {}

// NOLINTEND(readability-convert-member-functions-to-static,performance-unnecessary-value-param)

}  // namespace hauberk
