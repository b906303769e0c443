#include "api/events.hpp"

#include <functional>
#include <utility>

#include "api/fragments.hpp"
#include "api/stream.hpp"
#include "engine/history_file/own_history.hpp"

namespace hauberk {

void add_certificates(view& to, const replica::view& from, const engine::link_knowledge& known) {
  for (std::size_t i = 0; i < to.members.size(); ++i) {
    const auto at = known.certified.find(from.members[i].seat.process);
    if (at == known.certified.end()) continue;
    const tls::certificate& one = *at->second;
    to.members[i].certificate = {one.subject, one.names, one.fingerprint, one.not_after};
  }
}

void add_leader(view& to, const replica::view& from, const replica::status& now) {
  const replica::member* leader = to.primary ? from.find_process(now.leader) : nullptr;
  if (leader != nullptr) to.leader = leader->name;
}

std::vector<link_row> rows_of(const engine::link_knowledge& known, const replica::view& in,
                              const view& as_told) {
  std::vector<uuid> processes;
  for (const replica::member& one : in.members) processes.push_back(one.seat.process);
  const std::string digest = tls::sha256_hex(as_told.policy);
  std::vector<link_row> made;
  for (const engine::link_cell& cell : engine::cells_of(known, processes)) {
    link_row& row = made.emplace_back();
    row.from = in.members[cell.from].name;
    row.to = in.members[cell.to].name;
    row.word = static_cast<link_row::check>(cell.how);
    if (cell.is == nullptr) continue;
    row.encrypted = !cell.is->version.empty();
    row.version = cell.is->version;
    row.cipher = cell.is->cipher;
    row.key_exchange = cell.is->group;
    row.fingerprint = cell.is->fingerprint;
    row.policy_digest = cell.is->policy;
    row.policy_number = cell.is->policy == digest ? as_told.policy_number : 0;
    row.since = cell.is->since;
  }
  return made;
}

view view_of(const replica::view_event& from) {
  view made;
  made.history = from.what->history;
  made.number = from.what->number;
  made.epoch = from.epoch;
  made.primary = from.primary;
  made.start = from.position;
  made.protocol = from.what->protocol;
  made.policy_number = from.what->policy.number;
  made.policy = from.what->policy.text;
  for (const replica::member& one : from.what->members)
    made.members.push_back({one.name,
                            to_string(one.seat.process),
                            one.address,
                            one.weight,
                            one.arbitrator,
                            one.catching_up,
                            {},
                            one.card});
  for (const replica::ban& one : from.what->bans) made.banned.push_back(one.name);
  if (!from.primary || from.resumed) return made;  // no change of members: who came and went was told before
  for (const replica::seat_id& seat : from.what->joined)
    if (const replica::member* one = from.what->find(seat)) made.joined.push_back(one->name);
  for (const replica::member& one : from.what->left) made.left.push_back(one.name);
  for (const replica::member& one : from.what->lost) made.lost.push_back(one.name);
  for (const replica::member& one : from.what->evicted) made.evicted.push_back(one.name);
  return made;
}

message message_of(const engine::message_item& from, cookie_t cookie) {
  const auto [bytes, part] = unwrap(from.payload.bytes());
  return message{from.position, *from.sender, from.ticket, bytes, part, cookie};
}
event event_of(const replica::view_event& from) { return view_of(from); }
event event_of(const replica::policy_event& from) {
  const replica::group_policy& what = from.what->policy;
  policy made;
  made.position = from.position;
  made.step = what.step == replica::policy_step::prepare    ? policy_step::prepared
              : what.step == replica::policy_step::activate ? policy_step::activated
                                                            : policy_step::aborted;
  made.number = what.number;
  made.text = what.step == replica::policy_step::prepare ? what.prepared : what.text;
  made.is_trial = what.is_trial;
  made.by = what.by;
  made.culprit = what.culprit;
  made.words = what.words;
  return made;
}
event event_of(const engine::filler_item& from) {
  if (!from.past) return filler{from.position};
  return filler{from.position,
                std::make_shared<const view>(view_of({from.past, 0, from.position, true, false}))};
}
event event_of(const engine::outcome_item& from) {
  return outcome{from.ticket, static_cast<outcome_kind>(from.result), from.position};
}
event event_of(const engine::expiry_item& from) {
  const auto& [what, text] = *from.said;
  return expiry{static_cast<expiry_of>(what.of), what.member, what.shown, what.at, what.days, text};
}
event event_of(engine::stream_item& from) {
  return stream(std::make_unique<stream::impl>(std::move(from.what)));
}
event event_of(engine::state_item& from) {
  const recovered_position at = from.what->brings();
  return state_request{at, stream(std::make_unique<stream::impl>(std::move(from.what))), from.has};
}
event event_of(const replica::farewell_event& from) {
  return farewell{from.reason == errc::ok ? std::error_code() : make_error_code(from.reason), from.text,
                  from.is_overruled};
}

engine::replay_hook replay_of(const history_replay& replay) {
  return [&replay](const engine::record_reader& read) {
    return replay([&](position_t first, const std::function<void(const event&)>& take) {
      const auto take_message = [&](const replica::message_event& one) {
        const std::string sender = to_string(one.sender.process);
        take(message_of({one.position, 0, &sender, one.payload}));
      };
      const auto take_filler = [&](const replica::filler_event& one) {
        take(event_of(engine::filler_item{one.position, one.what}));
      };
      return read(first, [&](const replica::past& record) {
        engine::each_event(record, first, take_message, take_filler);
      });
    });
  };
}

static_assert(static_cast<int>(outcome_kind::committed) == static_cast<int>(replica::outcome::committed) &&
              static_cast<int>(outcome_kind::never) == static_cast<int>(replica::outcome::never) &&
              static_cast<int>(outcome_kind::unknown) == static_cast<int>(replica::outcome::unknown));
static_assert(static_cast<int>(link_row::check::missing) == static_cast<int>(engine::agreement::missing) &&
              static_cast<int>(link_row::check::disputed) == static_cast<int>(engine::agreement::disputed));
static_assert(static_cast<int>(expiry_of::own) == static_cast<int>(engine::expiry::subject::own) &&
              static_cast<int>(expiry_of::quorum) == static_cast<int>(engine::expiry::subject::quorum));

}  // namespace hauberk
