#include "replica/recovery/catch_up.hpp"

#include <algorithm>
#include <utility>
#include <variant>

#include "base/limits.hpp"
#include "replica/delivery/flow.hpp"
#include "replica/membership/joining.hpp"
#include "replica/membership/seats.hpp"
#include "replica/ordering/ordering.hpp"
#include "replica/recovery/recorder.hpp"

namespace hauberk::replica {

void catch_up::begin_here() {
  joining_.stop();
  is_under_way_ = true;
  text_.clear();
  known_ = nullptr;
  out_.emit(bring_history{joining_.recovered(), true});
}

void catch_up::begin(std::string text) {
  if (is_under_way_) return;
  if (my_.identity.arbitrator && my_.role != role::joiner && !my_.is_leaving)
    return seats_.leave_old(0, false);  // it needs nothing of what it missed: it begins anew
  // A founder has recovered nothing, and has the state of its group all the same.
  const bool is_of_messages =
      !my_.identity.needs_copy || my_.role != role::joiner || !joining_.recovered().history.is_nil();
  if (!my_.identity.catches_up || my_.identity.arbitrator || my_.is_leaving || !is_of_messages)
    return seats_.farewell(errc::state_transfer_needed, std::move(text));
  if (my_.role == role::joiner)
    seats_.take_new();  // what else was answered to the old one is void
  else
    seats_.leave_old(0, false);
  joining_.stop();
  is_under_way_ = true;
  text_ = std::move(text);
  known_ = my_.views.committed;
  out_.emit(bring_history{joining_.recovered()});
}

bool catch_up::has_room() const { return flow_.bytes() < my_.settings.window_bytes / 2; }

bool catch_up::take(const past& what) {
  const bool is_wanted = is_under_way_ && my_.role == role::joiner;
  if (!is_wanted || what.last() <= my_.log.end()) return true;
  if (what.first() > my_.log.end() + 1) return false;
  const past fresh = what.first() <= my_.log.end() ? what.from(my_.log.end() + 1) : what;
  const epoch_t here = my_.log.epoch_at(my_.log.end()), before = fresh.what.previous_epoch;
  if (here != 0 && before != 0 && here != before) return false;
  forget_delivered();
  my_.forget_senders();
  if (my_.senders.count() >= base::limits::seats_max) return false;
  append(fresh);
  return true;
}

// These entries were committed long ago, so they are held and committed as they come.
void catch_up::append(const past& what) {
  const epoch_t epoch = what.what.entry_epoch;
  auto payload = what.payloads.begin();
  for (const order_item& item : what.what.items) {
    if (const auto* view = std::get_if<order_view>(&item)) {
      my_.history = view->what->history;
      ordering_.append_view(epoch, view->what);
      recorder_.note_view(my_.log.end());
      my_.views.committed = view->what;
      my_.views.committed_at = my_.log.end();
    } else if (const auto* run = std::get_if<order_run>(&item)) {
      const std::uint32_t index = my_.senders.index_of(run->sender);
      for (std::uint32_t i = 0; i < run->count; ++i)
        my_.log.append_message(epoch, index, run->first + i, *payload++);
      sender& from = my_.senders[index];
      from.ordered = run->first + run->count - 1;
      from.ordered_at = my_.log.end();
      from.received.pass(from.ordered);
    } else {
      my_.log.append_noop(epoch, std::get<order_noop>(item).dead);
    }
  }
  while (my_.progress.applied < my_.log.end()) flow_.note_committed(my_.log.bytes_at(++my_.progress.applied));
  my_.progress.held = my_.progress.commit_known = my_.log.end();
}

// Drops what was delivered: others have it in their files and will not ask for it here.
void catch_up::forget_delivered() {
  while (my_.log.start() <= my_.progress.delivered) {
    if (my_.log.start() <= my_.progress.retired)
      my_.progress.retired_bytes -= my_.log.bytes_at(my_.log.start());
    my_.log.trim_front();
  }
}

// The entries belong to the history of the donor, whichever history they began in.
void catch_up::end(const uuid& history) {
  if (!std::exchange(is_under_way_, false) || my_.is_gone()) return;
  if (text_.empty()) my_.identity.on_file = {};  // the application has it, or it cannot be read
  if (history.is_nil() && text_.empty()) return joining_.ask_now();
  if (history.is_nil()) return seats_.farewell(errc::state_transfer_needed, std::move(text_));
  if (known_ && my_.views.committed) forget_gone(*known_);
  joining_.note_recovered({history, my_.progress.held});
  joining_.ask_now();
}

// Forgets members that are gone, as each of the views in between would have done. A process with a link may
// be in a later view.
void catch_up::forget_gone(const view& since) {
  const view& now = *my_.views.committed;
  for (const member& m : since.members) {
    if (now.find(m.seat) != nullptr) continue;
    my_.leavers.erase(m.seat);
    my_.holdings.erase(m.seat);
    const auto p = my_.peers.find(m.seat.process);
    const bool is_here =
        now.find_process(m.seat.process) != nullptr || m.seat.process == my_.identity.process;
    if (is_here || (p != my_.peers.end() && p->second.is_up)) continue;
    out_.emit(forget_peer{m.seat.process});
    if (p != my_.peers.end()) my_.peers.erase(p);
  }
}

}  // namespace hauberk::replica
