#include "wsrep/node/node.hpp"

#include <sys/prctl.h>

#include <algorithm>
#include <csignal>
#include <cstdlib>

namespace hauberk::wsrep {
namespace {

/// Of a change where one server stands alone, `code` being its error.
std::string how_it_went(const std::string& where, std::uint32_t code) {
  if (code == 0) return " succeeded " + where + ", and failed at most servers";
  return " failed " + where + " with error " + std::to_string(code) + ", and not so at other servers";
}

}  // namespace

bool node::begin_change(position_t at) {
  schema.begin_change();
  if (!has_failed() && keep([at](folder_state& data) { return data.begin_change(at); })) return true;
  schema.end_change();
  return false;
}

bool node::end_change(bool is_applied) {
  const bool is_kept = is_applied && keep(&folder_state::end_change);
  schema.end_change();
  return is_kept;
}

bool node::write_position(const recovered_position& at, void* applier, bool& is_last) const {
  if (at.history.is_nil() || at.position == 0) return true;
  const abi::meta about{
      to_abi(at), {to_abi(host.card.server), 0, 0}, static_cast<abi::seqno>(at.position - 1)};
  return host.apply(applier, {0, nullptr}, abi::begins | abi::rolls_back, {nullptr, 0}, about, is_last) == 0;
}

task node::farewell_task(bool is_failure) {
  task one;
  one.is_alone = true;
  one.after = has_failed() ? 0 : last.load();
  one.run = [this, is_failure](void* applier, bool& is_last) {
    life.change(&server_life::show_last_view);
    folder.await_threads();
    const position_t end = last;
    const recovered_position at{folder.with(&folder_state::history),
                                end != 0 && end == parted_at ? end - 1 : end};
    const bool is_known = !has_failed() && applied.passed() == end && write_position(at, applier, is_last);
    folder.with([&](folder_state& data) {
      if (!is_known) return data.lose_track();
      static_cast<void>(
          data.stop(at.position, last_message, members().size() == 1));  // else it looks like a crash
    });
    if (life.now().must_restart()) end_for_restart();
    if (is_failure) life.change(&server_life::fail, false);
    view_image last;
    last.status = abi::disconnected;
    if (!host.show(last, applier)) host.log(log_level::warning, "the server did not accept its last view");
  };
  return one;
}

bool node::send_ballot(position_t at, const ballot& own) {
  write_set nothing;
  wire::Message rest;
  rest.mutable_ballot()->set_position(at);
  rest.mutable_ballot()->set_code(own.code);
  rest.mutable_ballot()->mutable_others()->Add(own.others.begin(), own.others.end());
  rest.mutable_ballot()->set_by_code(true);
  nothing.seal(rest);
  return out.send(nothing) == abi::ok;
}

bool node::is_shared(position_t at, const abi::buffer* words) {
  if (words == nullptr || words->size == 0) return true;
  const std::string_view said(static_cast<const char*>(words->bytes), words->size);
  const ballot own = ballot::of_failure(said);
  // The tables have its position already.
  if (!keep([at](folder_state& data) { return data.begin_vote(at); })) return false;
  const votes::tally end = errors.ask(at, own);
  if (end == votes::tally::failed) return keep(&folder_state::end_change);
  if (end != votes::tally::unknown) {
    fail_alone(at, own.code);
    return false;
  }
  if (!has_failed()) life.change(&server_life::need_restart);
  fail("the change at position " + std::to_string(at) + " failed here with error " +
       std::to_string(own.code) +
       ", and no server says how it ended elsewhere. This server ends; at its next start it takes a copy of "
       "the "
       "state, unless no other has newer data");
  return false;
}

// Else its own log alone would say why it left.
void node::tell_unlike(const std::string& member, position_t at, std::uint32_t code) const {
  const auto in = out.to();
  const auto own = in ? in->get_option("node.name") : error(errc::closed, "");
  if (!own || *own == member) return;
  host.log(log_level::info,
           member + " leaves the group, since its data differ from the others': the change at position " +
               std::to_string(at) + how_it_went("there", code) +
               ". Start it again, and it takes a new copy of the state");
}

// Both kinds begin with the words that watchers of Galera's logs look for.
void node::fail_alone(position_t at, std::uint32_t code) {
  const std::string change = to_string(history()) + ":" + std::to_string(at);
  const std::string outvoted =
      code != 0 ? "" : "Vote 0 (success) on " + change + " is inconsistent with group. Leaving cluster. ";
  fail_for_good(outvoted + "Inconsistency detected: Inconsistent by consensus on " + change +
                ": the data of this server differ from the others'. This change" + how_it_went("here", code));
}

waits node::waits_by(const metrics& now) const {
  const std::shared_lock hold(mutex_);
  const auto since = [](std::uint64_t value, std::uint64_t before) {
    return value - std::min(value, before);
  };
  waits made{since(now.throttled_times, waits_before_.times),
             since(now.awaited_times, waits_before_.for_this_server),
             since(now.throttled_ns, waits_before_.ns), 0};
  const std::chrono::duration<double, std::nano> passed = gate::clock::now() - waits_since_;
  made.share = std::min(1.0, static_cast<double>(made.ns) / std::max(passed.count(), 1.0));
  return made;
}

void node::begin_waits(const metrics& from) {
  const std::lock_guard hold(mutex_);
  waits_before_ = {from.throttled_times, from.awaited_times, from.throttled_ns, 0};
  waits_since_ = gate::clock::now();
}

void node::fail_for_good(const std::string& why) {
  folder.with(&folder_state::spoil);
  if (life.change(&server_life::fail, true))
    give_up(why + ". This server has left the group: start it again, and it takes a new copy of the state");
}

void node::fail(const std::string& why) {
  if (life.change(&server_life::fail, false)) give_up(why);
}

void node::give_up(const std::string& why) {
  host.log(log_level::error, why);
  if (const position_t dropped = queue.close_with(farewell_task()); dropped != 0) lose(dropped);
  errors.stop();
  out.leave();
}

void end_for_restart() {
  ::prctl(PR_SET_DUMPABLE, 0);
  static_cast<void>(std::signal(SIGABRT, SIG_DFL));  // the server would report a bug
  std::abort();
}

}  // namespace hauberk::wsrep
