#include "simulator/provider/machine/membership.hpp"

#include <utility>

#include "api/events.hpp"
#include "simulator/provider/server.hpp"

namespace hauberk::simulator::provider {
namespace {

/// The machine's own oracles throw.
template <typename Call>
void on_machine(Call call) {
  std::string broken;
  try {
    return call();
  } catch (const violation& what) {
    broken = what.what();
  }
  fail("replica", broken);
}

}  // namespace

membership::membership(config its_options, std::stop_token stop, start_mode how)
    : options(std::move(its_options)), home_(this_server().home), stop_(std::move(stop)) {
  this_server().member = this;
  how.application = [this](const replica::event& one) { take(one); };
  how.progress = [this] { return progress(); };
  on_machine([&] { home_.start(how); });
}

membership::~membership() {
  this_server().member = nullptr;
  if (giving_ != nullptr) giving_->is_broken = true;
  if (!end_) on_machine([this] { home_.crash(false); });
  process_.wait(this, [this] { return calls_ == 0; });
}

result<void> membership::wait_for_entry() {
  const auto is_in = [this] {
    return was_primary_ || (!end_ && events_.size() >= this_server().around.queue_max);
  };
  process_.wait(this, [&] { return is_in() || end_ || stop_.stop_requested(); });
  if (is_in()) return {};
  return end_ ? error(end_->reason, end_->text) : error(errc::interrupted, "the server stops");
}

// ---- events ----

void membership::take(const replica::event& one) {
  if (std::holds_alternative<replica::change_event>(one)) return;
  if (const auto* answer = std::get_if<replica::fence_event>(&one)) {
    answers_[answer->id] = answer->position;
    return process_.wake(this);
  }
  if (const auto* now = std::get_if<replica::view_event>(&one)) was_primary_ = was_primary_ || now->primary;
  if (const auto* last = std::get_if<replica::farewell_event>(&one)) {
    end_ = *last;
    if (giving_ != nullptr) giving_->is_broken = true;
  }
  push(one);
}

void membership::offer(copy_line& line, const std::optional<recovered_position>& has) {
  const replica::status now = home_.core()->current();
  giving_ = &line;
  push(request{&line, {now.history, now.delivered}, has});
}

// The engine calls from a thread of its own.
void membership::push(std::variant<replica::event, request> one) {
  events_.push_back(std::move(one));
  process_.wake(this);
  if (!when_receivable_) return;
  ++calls_;
  process_.start_thread([this, then = std::exchange(when_receivable_, nullptr)] {
    then();
    --calls_;
    process_.wake(this);
  });
}

void membership::call_when_receivable(std::function<void()> then) {
  if (is_closed_ || !events_.empty()) return then();
  when_receivable_ = std::move(then);
}

std::optional<event> membership::receive() {
  if (events_.empty()) return std::nullopt;
  auto next = std::move(events_.front());
  events_.pop_front();
  if (const auto* asked = std::get_if<request>(&next))
    return state_request{asked->at, asked->line->donor.open(), asked->has};
  received_ = std::get<replica::event>(std::move(next));
  return translate(received_);
}

event membership::translate(const replica::event& one) {
  const auto cookie_of = [this](std::uint64_t ticket) { return ticket == 0 ? 0 : cookies_.at(ticket - 1); };
  if (const auto* got = std::get_if<replica::message_event>(&one)) {
    // The library knows the names of some former members, and not of others.
    const uuid& id = got->sender.process;
    const bool is_known = has_seen_view_ || id.bytes.front() % 2 == 0;
    sender_ = is_known ? this_server().around.group.seen().find(id)->name : to_string(id);
    return message_of({got->position, got->ticket, &sender_, got->payload}, cookie_of(got->ticket));
  }
  if (const auto* now = std::get_if<replica::view_event>(&one)) {
    has_seen_view_ = true;
    return view_.emplace(view_of(*now));
  }
  if (const auto* none = std::get_if<replica::filler_event>(&one)) {
    has_seen_view_ = has_seen_view_ || none->what;
    return event_of(engine::filler_item{none->position, none->what});
  }
  if (const auto* mine = std::get_if<replica::outcome_event>(&one))
    return outcome{mine->ticket, static_cast<outcome_kind>(mine->result), mine->position,
                   cookie_of(mine->ticket)};
  if (const auto* step = std::get_if<replica::policy_event>(&one)) return event_of(*step);
  is_closed_ = true;
  return event_of(std::get<replica::farewell_event>(one));
}

// ---- calls ----

std::optional<error> membership::refusal() const {
  if (end_ || is_leaving_) return error(errc::closed, "this node has left the group");
  return is_primary() ? std::nullopt : std::optional(error(errc::not_primary, "there is no quorum"));
}

result<ticket_t> membership::broadcast(std::span<const std::byte> payload, cookie_t cookie) {
  if (const auto why = refusal()) return *why;
  std::optional<errc> refused;
  on_machine([&] { refused = home_.broadcast({base::buffer::copy(payload)}); });
  if (refused) return error(*refused, "the replica has refused it");
  cookies_.push_back(cookie);
  return cookies_.size();
}

result<void> membership::wait_primary(duration timeout) {
  process_.wait(
      this, [this] { return end_ || is_leaving_ || is_primary(); }, process_.now() + timeout);
  const auto why = refusal();
  if (!why) return {};
  return why->code == errc::closed ? *why : error(errc::timed_out, why->text);
}

result<position_t> membership::fence(duration timeout) {
  if (const auto why = refusal()) return *why;
  const std::uint64_t id = ++fences_;
  on_machine([this] { home_.fence(); });
  process_.wait(
      this, [&] { return answers_.contains(id) || !is_primary(); }, process_.now() + timeout);
  if (const auto answer = answers_.extract(id)) return answer.mapped();
  return refusal().value_or(error(errc::timed_out, "no quorum has confirmed the fence"));
}

result<void> membership::begin_leaving() {
  if (end_ || std::exchange(is_leaving_, true)) return error(errc::closed, "this node has left the group");
  process_.wake(this);
  on_machine([this] { home_.leave(); });
  return {};
}

result<void> membership::leave(duration timeout) {
  static_cast<void>(begin_leaving());
  if (process_.wait(
          this, [this] { return end_.has_value(); }, process_.now() + timeout))
    return {};
  on_machine([this] { home_.part(); });
  return error(errc::timed_out, "the group did not let this node leave in time");
}

result<void> membership::force_half() {
  std::optional<errc> refused = errc::closed;
  if (!end_) on_machine([&] { refused = home_.force(true); });
  return refused ? result<void>(error(*refused, "the replica has refused it")) : result<void>();
}

result<void> membership::set_own_weight(std::uint8_t weight) {
  if (const auto why = refusal()) return *why;
  on_machine([&] { home_.ask(replica::weight_change{home_.core()->current().self, weight}); });
  return {};
}

std::optional<view> membership::current_view() const {
  std::optional<view> now = view_;
  if (now) now->primary = is_primary();
  return now;
}

std::vector<link_row> membership::links() const {
  std::vector<link_row> rows;
  for (const auto& [id, is_up] : end_ ? decltype(witness::links)() : home_.who()->links) {
    if (!is_up) continue;
    link_row& row = rows.emplace_back();
    row.from = home_.name();
    row.to = this_server().around.group.seen().find(id)->name;
    row.word = link_row::check::agreed;
  }
  return rows;
}

position_t membership::committed() const { return end_ ? 0 : home_.core()->current().committed; }

}  // namespace hauberk::simulator::provider
