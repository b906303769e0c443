#include "wire/views.hpp"

#include <memory>
#include <utility>

#include "wire/codec.hpp"
#include "wire/putter.hpp"

namespace hauberk::wire {
namespace {

using wire::put;  // of putter.hpp: the overloads here would hide them

void put(Member* into, const replica::member& what) {
  put(into->mutable_seat(), what.seat);
  put_name(into->mutable_name(), what.name);
  put_address(into->mutable_address(), what.address);
  into->set_weight(what.weight);
  into->set_weight_wanted(what.weight_wanted);
  into->set_catching_up(what.catching_up);
  into->set_last(what.last);
  into->set_arbitrator(what.arbitrator);
  into->set_protocol_min(what.speaks.min);
  into->set_protocol_max(what.speaks.max);
  put_card(into->mutable_card(), what.card);
}

void put(Policy* into, const replica::group_policy& what) {
  into->set_number(what.number);
  put_policy(into->mutable_text(), what.text);
  into->set_step(static_cast<std::uint32_t>(what.step));
  put_policy(into->mutable_prepared(), what.prepared);
  into->set_prepared_in(what.prepared_in);
  into->set_is_trial(what.is_trial);
  put_name(into->mutable_by(), what.by);
  put_name(into->mutable_culprit(), what.culprit);
  put_text(into->mutable_words(), what.words);
}

replica::member take(taker& with, const Member& from) {
  return {with.seat(from.seat()),
          with.name(from.name()),
          with.address(from.address()),
          with.weight(from.weight()),
          with.weight(from.weight_wanted()),
          from.catching_up(),
          from.last(),
          from.arbitrator(),
          with.protocols(from.protocol_min(), from.protocol_max()),
          with.card(from.card())};
}

replica::group_policy take(taker& with, const Policy& from) {
  return {from.number(),
          with.policy(from.text()),
          with.one_of("a step of a policy", from.step(), replica::policy_step::abort),
          with.policy(from.prepared()),
          from.prepared_in(),
          from.is_trial(),
          with.name(from.by()),
          with.name(from.culprit()),
          with.reason(from.words())};
}

void put_launches(auto* into, const std::vector<replica::launch>& all) {
  HAUBERK_ASSERT(all.size() <= limits::launches_max, "a view remembers few launches");
  for (const auto& one : all) {
    auto& made = *into->add_launches();
    put(made.mutable_by(), one.by);
    made.set_behind(one.behind);
  }
}

std::vector<replica::launch> take_launches(taker& with, const auto& from) {
  return with.list("the number of launches", from.launches(), limits::launches_max, [&](const Launch& one) {
    return replica::launch{with.id(one.by()), one.behind()};
  });
}

void put(Keeper* into, const replica::keeper& what) {
  put_name(into->mutable_name(), what.name);
  put(into->mutable_id(), what.id);
  into->set_weight(what.weight);
}

void put(Keepers* into, const replica::keeper_set& what) {
  HAUBERK_ASSERT(what.now.size() <= limits::members_max && what.next.size() <= limits::members_max,
                 "a view is bounded");
  into->set_era(what.era);
  for (const auto& one : what.now) put(into->add_now(), one);
  for (const auto& one : what.next) put(into->add_next(), one);
  into->set_is_changing(what.is_changing);
}

replica::keeper_set take(taker& with, const Keepers& from) {
  const auto keeper = [&](const Keeper& one) {
    return replica::keeper{with.name(one.name()), with.id(one.id()), with.weight(one.weight())};
  };
  return {from.era(), with.list("the number of keepers", from.now(), limits::members_max, keeper),
          with.list("the number of keepers", from.next(), limits::members_max, keeper), from.is_changing()};
}

}  // namespace

void put(FileMark* into, const replica::file_mark& what) {
  into->set_at(what.at);
  put(into->mutable_view(), *what.what);
}

replica::file_mark take(taker& with, const FileMark& from) { return {from.at(), take(with, from.view())}; }

void put(FileState* into, const replica::file_state& what) {
  put(into->mutable_id(), what.id);
  into->set_promised(what.promised);
  put(into->mutable_promised_to(), what.promised_to);
  into->set_stored(what.stored);
  into->set_first(what.first);
  put(into->mutable_end_history(), what.end.history);
  into->set_end_position(what.end.position);
  into->set_lost_era(what.lost.first);
  into->set_lost_position(what.lost.second);
  if (!what.former_id.is_nil()) put(into->mutable_former_id(), what.former_id);
  into->set_former_era(what.former_rank.first);
  into->set_former_position(what.former_rank.second);
  into->set_may_have_tail(what.may_have_tail);
  into->set_disputed_from(what.disputed_from);
  for (const replica::file_mark& one : what.marks) put(into->add_marks(), one);
}

replica::file_state take(taker& with, const FileState& from) {
  return {with.id(from.id()),
          from.promised(),
          with.id(from.promised_to()),
          from.stored(),
          from.first(),
          {with.id(from.end_history()), from.end_position()},
          with.list("the number of marks", from.marks(), replica::file_state::marks_max,
                    [&](const FileMark& one) { return take(with, one); }),
          {from.lost_era(), from.lost_position()},
          from.former_id().empty() ? uuid{} : with.id(from.former_id()),
          {from.former_era(), from.former_position()},
          from.may_have_tail(),
          from.disputed_from()};
}

void put(Delays* into, const replica::member_delays& what) {
  into->set_lag_ms(what.lag_ms);
  into->set_stall_ms(what.stall_ms);
  into->set_is_lagging(what.is_lagging);
  into->set_takes_no_clients(what.takes_no_clients);
  into->set_catch_up_ms(what.catch_up_ms);
}

replica::member_delays take(taker& /*with*/, const Delays& from) {
  return {from.lag_ms(), from.stall_ms(), from.is_lagging(), from.takes_no_clients(), from.catch_up_ms()};
}

void put(Lineage* into, const replica::lineage& what) {
  put_launches(into, what.launches);
  put(into->mutable_history(), what.seen.history);
  into->set_position(what.seen.position);
}

replica::lineage take(taker& with, const Lineage& from) {
  return {take_launches(with, from), {with.id(from.history()), from.position()}};
}

void put(Removal* into, const replica::removal& what) {
  put(into->mutable_seat(), what.seat);
  into->set_last(what.last);
  into->set_view_number(what.view_number);
}

replica::removal take(taker& with, const Removal& from) {
  return {with.seat(from.seat()), from.last(), from.view_number()};
}

void put(Fork* into, const recovered_position& what) {
  put(into->mutable_history(), what.history);
  into->set_position(what.position);
}

recovered_position take(taker& with, const Fork& from) { return {with.id(from.history()), from.position()}; }

void put(View* into, const replica::view& what) {
  HAUBERK_ASSERT(what.members.size() <= limits::members_max && what.joined.size() <= limits::members_max &&
                     what.left.size() <= limits::members_max && what.lost.size() <= limits::members_max &&
                     what.dead.size() <= limits::members_max && what.removed.size() <= limits::removed_max &&
                     what.forks.size() <= limits::forks_max,
                 "a view is bounded");
  put(into->mutable_history(), what.history);
  into->set_number(what.number);
  for (const auto& member : what.members) put(into->add_members(), member);
  for (const auto& seat : what.joined) put(into->add_joined(), seat);
  for (const auto& member : what.left) put(into->add_left(), member);
  for (const auto& member : what.lost) put(into->add_lost(), member);
  for (const auto& removal : what.removed) put(into->add_removed(), removal);
  HAUBERK_ASSERT(what.evicted.size() <= limits::members_max && what.bans.size() <= limits::bans_max,
                 "a view is bounded");
  for (const auto& member : what.evicted) put(into->add_evicted(), member);
  for (const auto& ban : what.bans) {
    auto& made = *into->add_bans();
    put_name(made.mutable_name(), ban.name);
    put_name(made.mutable_by(), ban.by);
    put_ban_text(made.mutable_text(), ban.text);
  }
  for (const auto& seat : what.dead) put(into->add_dead(), seat);
  into->set_protocol(what.protocol);
  if (what.policy != replica::group_policy()) put(into->mutable_policy(), what.policy);
  if (what.keepers != replica::keeper_set()) put(into->mutable_keepers(), what.keepers);
  into->set_is_resumed(what.is_resumed);
  put(into->mutable_root(), what.root);
  put_launches(into, what.launches);
  for (const auto& fork : what.forks) put(into->add_forks(), fork);
}

replica::view_ptr take(taker& with, const View& from) {
  const auto member = [&](const Member& one) { return take(with, one); };
  replica::view made;
  made.history = with.id(from.history());
  made.number = from.number();
  made.members = with.list("the number of members", from.members(), limits::members_max, member);
  made.joined = with.seats("the number of joined members", from.joined(), limits::members_max);
  made.left = with.list("the number of members that left", from.left(), limits::members_max, member);
  made.lost = with.list("the number of lost members", from.lost(), limits::members_max, member);
  made.removed = with.list("the number of removed seats", from.removed(), limits::removed_max,
                           [&](const Removal& one) { return take(with, one); });
  made.dead = with.seats("the number of proven deaths in a view", from.dead(), limits::members_max);
  made.root = with.id(from.root());
  made.forks = with.list("the number of forks", from.forks(), limits::forks_max,
                         [&](const Fork& one) { return take(with, one); });
  made.launches = take_launches(with, from);
  made.protocol = from.protocol();
  made.is_resumed = from.is_resumed();
  made.evicted = with.list("the number of evicted members", from.evicted(), limits::members_max, member);
  made.bans = with.list("the number of bans", from.bans(), limits::bans_max, [&](const Ban& one) {
    return replica::ban{with.name(one.name()), with.name(one.by()), with.ban_text(one.text())};
  });
  if (from.has_policy()) made.policy = take(with, from.policy());
  if (from.has_keepers()) made.keepers = take(with, from.keepers());
  return std::make_shared<const replica::view>(std::move(made));
}

std::string bytes_of(const replica::view& what) {
  View made;
  put(&made, what);
  return made.SerializeAsString();
}

result<replica::view_ptr> view_from(const std::string& bytes) {
  View read;
  if (bytes.empty() || !read.ParseFromString(bytes)) return error(errc::refused, "it is no view");
  taker with;
  replica::view_ptr made = take(with, read);
  if (!with.problem.empty()) return error(errc::refused, with.problem);
  return made;
}

std::string bytes_of(const replica::file_state& what) {
  FileState made;
  put(&made, what);
  return made.SerializeAsString();
}

result<replica::file_state> file_state_from(const std::string& bytes) {
  FileState read;
  if (!read.ParseFromString(bytes)) return error(errc::refused, "it is no label of a history file");
  taker with;
  replica::file_state made = take(with, read);
  if (!with.problem.empty()) return error(errc::refused, with.problem);
  return made;
}

}  // namespace hauberk::wire
