// Views and the labels of history files, as they stand in frames and files. See fields.hpp.
#pragma once

#include <cstddef>
#include <memory>
#include <utility>

#include "base/format.hpp"
#include "replica/file_state.hpp"
#include "replica/view.hpp"
#include "wire/fields.hpp"

namespace hauberk::wire {

inline constexpr bound card_bound{"the length of a card", limits::card_bytes_max};
inline constexpr bound policy_bound{"the length of a policy", limits::policy_bytes_max};
inline constexpr bound ban_bound{"the length of a ban's reason", limits::ban_text_bytes_max, excess::is_cut};
inline constexpr bound launches_bound{"the number of launches", limits::launches_max};

template <typename Way, typename Message>
void convert_protocols(Way& way, maybe_const<replica::protocols> auto& what, Message* in) {
  way.number(what.min, in, &Message::protocol_min, &Message::set_protocol_min);
  way.number(what.max, in, &Message::protocol_max, &Message::set_protocol_max);
  if constexpr (Way::is_taking) {
    if (what.min == 0 || what.min > what.max)
      way.fail(fmt::format("protocol versions are from 1 on and in order, got {} to {}", what.min, what.max));
  }
}

void convert(auto& way, maybe_const<replica::member> auto& what, Member* in) {
  convert(way, what.seat, in->mutable_seat());
  way.text(what.name, in->mutable_name(), name_bound);
  way.text(what.address, in->mutable_address(), address_bound);
  way.small(what.weight, in, &Member::weight, &Member::set_weight, weight_bound);
  way.small(what.weight_wanted, in, &Member::weight_wanted, &Member::set_weight_wanted, weight_bound);
  way.number(what.catching_up, in, &Member::catching_up, &Member::set_catching_up);
  way.number(what.last, in, &Member::last, &Member::set_last);
  way.number(what.arbitrator, in, &Member::arbitrator, &Member::set_arbitrator);
  convert_protocols(way, what.speaks, in);
  way.text(what.card, in->mutable_card(), card_bound);
}

void convert(auto& way, maybe_const<replica::removal> auto& what, Removal* in) {
  convert(way, what.seat, in->mutable_seat());
  way.number(what.last, in, &Removal::last, &Removal::set_last);
  way.number(what.view_number, in, &Removal::view_number, &Removal::set_view_number);
}

void convert(auto& way, maybe_const<recovered_position> auto& what, Fork* in) {
  way.id(what.history, in->mutable_history());
  way.number(what.position, in, &Fork::position, &Fork::set_position);
}

void convert(auto& way, maybe_const<replica::launch> auto& what, Launch* in) {
  way.id(what.by, in->mutable_by());
  way.number(what.behind, in, &Launch::behind, &Launch::set_behind);
}

void convert(auto& way, maybe_const<replica::ban> auto& what, Ban* in) {
  way.text(what.name, in->mutable_name(), name_bound);
  way.text(what.by, in->mutable_by(), name_bound);
  way.text(what.text, in->mutable_text(), ban_bound);
}

void convert(auto& way, maybe_const<replica::group_policy> auto& what, Policy* in) {
  constexpr bound step_bound{"a step of a policy", static_cast<std::size_t>(replica::policy_step::abort)};
  way.number(what.number, in, &Policy::number, &Policy::set_number);
  way.text(what.text, in->mutable_text(), policy_bound);
  way.small(what.step, in, &Policy::step, &Policy::set_step, step_bound);
  way.text(what.prepared, in->mutable_prepared(), policy_bound);
  way.number(what.prepared_in, in, &Policy::prepared_in, &Policy::set_prepared_in);
  way.number(what.is_trial, in, &Policy::is_trial, &Policy::set_is_trial);
  way.text(what.by, in->mutable_by(), name_bound);
  way.text(what.culprit, in->mutable_culprit(), name_bound);
  way.text(what.words, in->mutable_words(), reason_bound);
}

void convert(auto& way, maybe_const<replica::keeper> auto& what, Keeper* in) {
  way.text(what.name, in->mutable_name(), name_bound);
  way.id(what.id, in->mutable_id());
  way.small(what.weight, in, &Keeper::weight, &Keeper::set_weight, weight_bound);
}

void convert(auto& way, maybe_const<replica::keeper_set> auto& what, Keepers* in) {
  way.number(what.era, in, &Keepers::era, &Keepers::set_era);
  way.list(what.now, in->mutable_now(), {"the number of keepers", limits::members_max});
  way.list(what.next, in->mutable_next(), {"the number of keepers", limits::members_max});
  way.number(what.is_changing, in, &Keepers::is_changing, &Keepers::set_is_changing);
}

void convert(auto& way, maybe_const<replica::view> auto& what, View* in) {
  way.id(what.history, in->mutable_history());
  way.number(what.number, in, &View::number, &View::set_number);
  way.list(what.members, in->mutable_members(), {"the number of members", limits::members_max});
  way.list(what.joined, in->mutable_joined(), {"the number of joined members", limits::members_max});
  way.list(what.left, in->mutable_left(), {"the number of members that left", limits::members_max});
  way.list(what.lost, in->mutable_lost(), {"the number of lost members", limits::members_max});
  way.list(what.removed, in->mutable_removed(), {"the number of removed seats", limits::removed_max});
  way.list(what.dead, in->mutable_dead(), {"the number of proven deaths in a view", limits::members_max});
  way.id(what.root, in->mutable_root());
  way.list(what.forks, in->mutable_forks(), {"the number of forks", limits::forks_max});
  way.list(what.launches, in->mutable_launches(), launches_bound);
  way.number(what.protocol, in, &View::protocol, &View::set_protocol);
  way.number(what.is_resumed, in, &View::is_resumed, &View::set_is_resumed);
  way.list(what.evicted, in->mutable_evicted(), {"the number of evicted members", limits::members_max});
  way.list(what.bans, in->mutable_bans(), {"the number of bans", limits::bans_max});
  if (way.has(what.policy != replica::group_policy(), in->has_policy()))
    convert(way, what.policy, in->mutable_policy());
  if (way.has(what.keepers != replica::keeper_set(), in->has_keepers()))
    convert(way, what.keepers, in->mutable_keepers());
}

template <typename Way>
void convert(Way& way, maybe_const<replica::view_ptr> auto& what, View* in) {
  if constexpr (Way::is_taking) {
    replica::view made;
    convert(way, made, in);
    what = std::make_shared<const replica::view>(std::move(made));
  } else {
    convert(way, *what, in);
  }
}

void convert(auto& way, maybe_const<replica::lineage> auto& what, Lineage* in) {
  way.list(what.launches, in->mutable_launches(), launches_bound);
  way.id(what.seen.history, in->mutable_history());
  way.number(what.seen.position, in, &Lineage::position, &Lineage::set_position);
}

void convert(auto& way, maybe_const<replica::file_mark> auto& what, FileMark* in) {
  way.number(what.at, in, &FileMark::at, &FileMark::set_at);
  convert(way, what.what, in->mutable_view());
}

void convert(auto& way, maybe_const<replica::file_state> auto& what, FileState* in) {
  way.id(what.id, in->mutable_id());
  way.number(what.promised, in, &FileState::promised, &FileState::set_promised);
  way.id(what.promised_to, in->mutable_promised_to());
  way.number(what.stored, in, &FileState::stored, &FileState::set_stored);
  way.number(what.first, in, &FileState::first, &FileState::set_first);
  way.id(what.end.history, in->mutable_end_history());
  way.number(what.end.position, in, &FileState::end_position, &FileState::set_end_position);
  way.list(what.marks, in->mutable_marks(),
           {"the number of marks", replica::file_state::marks_max, excess::is_sent});
  way.number(what.lost.first, in, &FileState::lost_era, &FileState::set_lost_era);
  way.number(what.lost.second, in, &FileState::lost_position, &FileState::set_lost_position);
  way.id(what.former_id, in->mutable_former_id());
  way.number(what.former_rank.first, in, &FileState::former_era, &FileState::set_former_era);
  way.number(what.former_rank.second, in, &FileState::former_position, &FileState::set_former_position);
  way.number(what.may_have_tail, in, &FileState::may_have_tail, &FileState::set_may_have_tail);
  way.number(what.disputed_from, in, &FileState::disputed_from, &FileState::set_disputed_from);
}

}  // namespace hauberk::wire
