#include "simulator/provider/stay.hpp"

#include <algorithm>
#include <utility>

#include "api/events.hpp"

namespace hauberk::simulator::provider {
namespace {

namespace abi = wsrep::abi;

/// The disks here refuse nothing.
void keep(bool is_written) { HAUBERK_ASSERT(is_written, "a simulated disk has refused"); }

}  // namespace

stay::stay(site& around, machine_index index, volume& disk, wsrep::folder_state& state,
           const std::optional<recovered_position>& here, bool is_copy,
           std::optional<wsrep::rebuilt_index> rebuilt)
    : around_(around), index_(index), home_(around.group.at(index)), disk_(disk), state_(state) {
  const recovered_position at = here.value_or(recovered_position());
  history_ = at.history;
  last_ = applied_ = last_message_ = at.position;
  known_.keep_in(disk.now.page.data());
  is_copy ? known_.forget(at) : known_.start(at);
  order_.start(at.position, state.is_apart());
  if (rebuilt) order_.resume(std::move(*rebuilt));
  if (const auto cause = state.cut_in()) order_.resume(*cause);
  is_held_ = here && !is_copy;
  if (is_held_) steps_.emplace_back([this] { keep(state_.open()); });
}

void stay::take(const replica::event& what) {
  if (const auto* got = std::get_if<replica::message_event>(&what)) {
    wsrep::received_set set;
    const bool is_read = wsrep::read(got->payload.bytes(), set);
    HAUBERK_ASSERT(is_read, "a message is not from a provider");
    last_message_ = got->position;
    const std::string sender = name_of(got->sender.process);
    order_.take({got->position, sender, got->ticket != 0}, set, got->payload.bytes());
  } else if (const auto* now = std::get_if<replica::view_event>(&what)) {
    has_seen_view_ = true;
    order_.take(view_of(*now));
  } else if (const auto* none = std::get_if<replica::filler_event>(&what)) {
    has_seen_view_ = has_seen_view_ || none->what;
    order_.take(std::get<filler>(event_of(engine::filler_item{none->position, none->what})));
  } else if (const auto* step = std::get_if<replica::policy_event>(&what)) {
    order_.take(filler{step->position});
  } else if (const auto* last = std::get_if<replica::farewell_event>(&what)) {
    take_farewell(*last);
  }
}

// The library knows the names of some former members, and not of others.
std::string stay::name_of(const uuid& sender) const {
  const bool is_known = has_seen_view_ || sender.bytes.front() % 2 == 0;
  return is_known ? around_.group.seen().find(sender)->name : to_string(sender);
}

bool stay::step() {
  if (is_held_ || steps_.empty()) return false;
  const std::function<void()> next = std::move(steps_.front());
  steps_.pop_front();
  next();
  return true;
}

void stay::take_farewell(const replica::farewell_event& last) {
  if (last.reason != errc::ok && last.reason != errc::state_transfer_needed && !is_leaving_)
    throw violation("no_person", home_.name() + " is out of the group: " + last.text);
  if (last.reason == errc::state_transfer_needed && !is_leaving_)
    wanted_ = is_held_ ? end::takes_copy : end::restarts;
  if (wanted_ == end::takes_copy) {
    end_ = wanted_;
    return;
  }
  is_held_ = false;
  steps_.emplace_back([this] {
    is_synced_ = false;
    for (; !aftermaths_.empty(); aftermaths_.pop_front()) keep(state_.end_aftermath());
    if (!state_.history().is_nil()) write_position(applied());
    keep(state_.stop(applied_, last_message_, members_ == 1));
    end_ = wanted_;
  });
}

void stay::leave() {
  if (std::exchange(is_leaving_, true) || !home_.is_running()) return;
  is_synced_ = false;
  home_.leave();
}

// ---- clients ----

bool stay::send(wsrep::write_set& content) {
  if (!home_.is_running()) return false;
  wsrep::wire::Message last;
  last.set_seen(applied_);
  last.set_lapses(lapses_);
  known_.tell(last);
  if (home_.broadcast({base::buffer::copy(content.payload(last))})) return false;
  known_.told(last);
  return true;
}

void stay::pay() {
  for (; !aftermaths_.empty() && aftermaths_.front() <= around_.group.time().now(); aftermaths_.pop_front())
    keep(state_.end_aftermath());
  if (order_.note() == nullptr) return;
  wsrep::wire::Message rest = *order_.note();
  wsrep::write_set nothing;
  nothing.seal(rest);
  if (!send(nothing)) return;
  order_.note_sent();
  if (rest.has_skip()) reach(rest.skip().alone() ? moment::went_on_alone : moment::skipped);
}

void stay::write(base::random& chance, bool is_ddl) {
  if (!is_synced_ || is_changing_) return;
  transaction one;
  one.is_ddl = is_ddl;
  wsrep::write_set content;
  const std::size_t first = chance.below(rows_max);
  for (std::size_t row = first; row < std::min(first + 1 + chance.below(2), rows_max); ++row) {
    const auto has_it = [&](const auto& other) { return std::ranges::count(other.second, row) != 0; };
    if (std::ranges::any_of(open_, has_it)) return;
    one.rows.push_back(row);
    one.read.push_back(disk_.now.data.writers.at(row));
    const abi::buffer key{&row, sizeof row};
    content.keys.add({&key, 1}, abi::exclusive);
  }
  const transaction_id id = around_.book.begin(one);
  wsrep::wire::Message about;
  about.set_flags(abi::begins | abi::ends | (is_ddl ? abi::isolated : abi::flag{}));
  about.set_transaction(id);
  content.seal(about);
  if (send(content)) open_[id] = one.rows;
}

void stay::acknowledge(transaction_id id) {
  if (is_synced_) around_.book[id].was_seen = true;
  if (open_.erase(id) == 0) return;
  around_.book[id].is_acknowledged = true;
  reach(moment::acknowledged);
}

// ---- the sequence ----

void stay::follow(position_t at) {
  if (at <= last_)
    throw violation("sequence", home_.name() + " gets position " + std::to_string(at) + " again");
  last_ = at;
}

void stay::pass(position_t at) {
  applied_ = at;
  if (is_synced_) around_.book.show(home_.name(), disk_.now.data, applied());
}

void stay::write_position(const recovered_position& at) {
  disk_.now.data.at = at;
  if (around_.is_durable) disk_.sync_tables();
}

void stay::take_nothing(position_t at) {
  follow(at);
  steps_.emplace_back([this, at] { pass(at); });
}

void stay::take_note(const wsrep::ordered& one, const wsrep::received_set& /*got*/) {
  const auto checkpoint = order_.take_checkpoint();
  if (!checkpoint) return take_nothing(one.at);
  follow(one.at);
  steps_.emplace_back([this, at = one.at] {
    write_position({state_.history(), at});
    pass(at);
  });
  steps_.emplace_back([this, saved = *checkpoint] {
    disk_.sync_tables();
    disk_.save(saved);
    reach(moment::checkpoint_saved);
  });
}

void stay::take_set(const wsrep::ordered& one, const wsrep::received_set& got,
                    const wsrep::judgement& judged) {
  const auto id = static_cast<transaction_id>(got.said.transaction());
  around_.group.time().say(home_.name(), "transaction " + std::to_string(id) + " at " +
                                             std::to_string(one.at) +
                                             (judged.what == wsrep::verdict::passed ? " passes" : " fails"));
  if (judged.what == wsrep::verdict::passed) return apply(one.at, id);
  if (open_.erase(id) != 0) {
    around_.book[id].is_refused = true;
    reach(judged.what == wsrep::verdict::too_old ? moment::too_old : moment::refused);
  }
  take_nothing(one.at);
}

void stay::take_skipped(const wsrep::received_set& got) {
  const auto id = static_cast<transaction_id>(got.said.transaction());
  if (open_.erase(id) != 0) around_.book[id].is_refused = true;
}

void stay::apply(position_t at, transaction_id id) {
  follow(at);
  const bool is_ddl = around_.book[id].is_ddl;
  steps_.emplace_back([this, at, id, is_ddl] {
    keep(state_.run());
    is_changing_ = is_ddl;
    if (is_ddl) keep(state_.begin_change(at));
    around_.book.commit(home_.name(), disk_.now.data, id);
    if (is_ddl) {
      disk_.sync_tables();
      return reach(moment::change_half_done);
    }
    write_position({state_.history(), at});
    pass(at);
    acknowledge(id);
  });
  if (!is_ddl) return;
  steps_.emplace_back([this, at] { write_position({state_.history(), at}); });
  steps_.emplace_back([this, at, id] {
    if (around_.has_keepers && open_.contains(id) && id % 3 == 0) {  // as after CREATE TABLE … SELECT
      state_.begin_aftermath();
      aftermaths_.push_back(around_.group.time().now() + 2s);
    }
    keep(state_.end_change());
    is_changing_ = false;
    pass(at);
    acknowledge(id);
  });
}

// Without a quorum clients are told that nobody knows, and their locks end.
void stay::take_view(const view& now) {
  if (!now.primary) {
    is_primary_ = false;
    steps_.emplace_back([this] { is_synced_ = false; });
    is_synced_ = false;
    if (open_.empty()) return;
    open_.clear();
    ++lapses_;
    return reach(moment::lapse);
  }
  is_held_ = false;
  const bool is_back = !std::exchange(is_primary_, true);
  members_ = now.members.size();
  if (now.start > last_) show(now, is_back);
  if (is_back) steps_.emplace_back([this] { is_synced_ = !is_leaving_; });
}

void stay::take_past_view(const view& then) { show(then, false); }

void stay::show(const view& now, bool is_owed) {
  if (around_.has_keepers)
    steps_.emplace_back([this, names = wsrep::servers_of(now)] { keep(state_.set_members(names)); });
  const bool is_new = std::exchange(history_, now.history) != now.history;
  if (!is_owed && !is_new && now.joined.empty() && now.left.empty() && now.lost.empty())
    return take_nothing(now.start);
  const position_t before = last_;
  follow(now.start);
  if (is_new)
    steps_.emplace_back([this, before] {
      if (state_.history().is_nil()) return;
      write_position({state_.history(), before});
      keep(state_.rest(before));
      write_position({});
      is_changing_ = true;
      reach(moment::position_erased);
    });
  const recovered_position at{now.history, now.start};
  steps_.emplace_back([this, at] { write_position(at); });
  steps_.emplace_back([this, at] {
    keep(state_.show(at.history, {}));
    is_changing_ = false;
    pass(at.position);
    reach(moment::view_shown);
  });
}

void stay::set_apart(bool is_so) {
  if (!is_so) {
    steps_.emplace_back([this] { keep(state_.set_apart(false)); });
    return;
  }
  keep(state_.set_apart(true));
  reach(moment::set_apart);
}

void stay::need_copy(const std::string& why) {
  around_.group.time().say(home_.name(), why);
  const replica::view_ptr now = home_.is_running() ? home_.core()->current_view() : nullptr;
  for (machine_index i = 0; now && i < around_.group.count(); ++i) {
    const std::string& name = around_.group.at(i).name();
    if (why.ends_with(name + " has newer data") && now->find_name(name) == nullptr)
      around_.met.insert(situation::asker_has_more);
  }
  wanted_ = is_held_ ? end::takes_copy : end::restarts;
  if (!is_held_) keep(state_.set_apart(true));
  reach(is_held_ ? moment::left_for_copy : moment::ended_for_copy);
  leave();
}

void stay::warn(const std::string& what) {
  around_.group.time().say(home_.name(), what);
  if (what.find("waits for") != std::string::npos) reach(moment::waits_for_absent);
}

}  // namespace hauberk::simulator::provider
