#include "replica/recovery/catch_up.hpp"

#include <utility>
#include <variant>

#include "base/limits.hpp"

namespace hauberk::replica {

void catch_up::begin_here(const recovered_position& upto, const std::string& lender, position_t stored) {
  stored_ = upto.history.is_nil() ? std::nullopt : std::optional(stored);
  joining_.stop();
  is_under_way_ = true;
  text_.clear();
  known_ = nullptr;
  out_.emit(bring_history{.from = joining_.recovered(), .is_own = true, .upto = upto, .lender = lender});
}

bool catch_up::is_possible() const {
  // A founder has recovered nothing, and has the state of its group all the same.
  const bool is_of_messages =
      !my_.identity.needs_copy || !my_.is_joiner() || !joining_.recovered().history.is_nil();
  return my_.identity.catches_up && !my_.identity.arbitrator && !my_.is_leaving && is_of_messages;
}

void catch_up::begin(std::string text, const uuid& leader) {
  joining_.stop();
  is_under_way_ = true;
  stored_.reset();
  text_ = std::move(text);
  known_ = my_.views.committed;
  // A file without an id has no note of what is stored (DURABLE 2).
  const record& past = recorder_.known();
  const bool may_use_own = !my_.file.id.is_nil() || past.is_empty() || !past.newest()->keepers.is_binding();
  out_.emit(bring_history{.from = joining_.recovered(), .leader = leader, .may_use_own = may_use_own});
}

bool catch_up::has_room() const {
  const std::uint64_t backlog = my_.progress.backlog_bytes(), of_views = my_.log.memory() - my_.log.bytes();
  return !is_under_way_ || backlog == 0 || backlog + of_views < my_.settings.window_bytes / 2;
}

bool catch_up::take(const past& what) {
  const bool is_wanted = is_under_way_ && my_.is_joiner();
  if (!is_wanted || what.last() <= my_.log.end()) return true;
  if (what.first() > my_.log.end() + 1) return false;
  if (what.first() <= my_.log.end()) return take(what.from(my_.log.end() + 1));
  const epoch_t here = my_.log.epoch_at(my_.log.end()), before = what.what.previous_epoch;
  if (here != 0 && before != 0 && here != before) return false;
  if (stored_) log_.set_base(before);  // joiners compare their files with it
  // Others have in their files what was delivered, and will not ask for it here.
  while (my_.log.start() <= my_.progress.delivered()) log_.trim_front();
  log_.forget_senders();
  if (my_.senders.count() >= base::limits::seats_max) return false;
  append(what);
  return true;
}

void catch_up::append(const past& what) {
  const epoch_t epoch = what.what.entry_epoch;
  const base::buffer* payloads = what.payloads.data();
  for (const order_item& item : what.what.items) {
    if (const auto* view = std::get_if<order_view>(&item)) {
      if (view->what->history != my_.history.id) commits_.enter_history(view->what->history);
      log_.append_past(epoch, view->what);
      recorder_.note_view(my_.log.end());
    } else if (const auto* run = std::get_if<order_run>(&item)) {
      log_.append_past(epoch, *run, payloads);
      payloads += run->count;
    } else {
      log_.append_noop(epoch, std::get<order_noop>(item).dead);
    }
  }
  log_.store_upto(stored_.value_or(my_.log.end()));
  log_.apply_past();
}

// The entries belong to the history of the donor, whichever history they began in.
catch_up::ending catch_up::end(const uuid& history) {
  if (!std::exchange(is_under_way_, false) || my_.is_gone()) return {};
  if (text_.empty()) joining_.forget_file();  // the application has it, or it cannot be read
  if (history.is_nil() && !text_.empty())
    return {.instead = step::say_farewell{errc::state_transfer_needed, std::move(text_)}};
  joining_.ask_now();
  if (history.is_nil()) return {};
  joining_.note_recovered({history, my_.progress.held()});
  ending made;
  if (!known_ || !my_.views.committed) return made;
  for (const member& m : known_->members) {
    if (my_.views.committed->find(m.seat) == nullptr) made.gone.push_back(m.seat);
  }
  return made;
}

}  // namespace hauberk::replica
