// From the engine's events, views and links to those of the public face.
#pragma once

#include <vector>

#include "engine/engine.hpp"
#include "hauberk/group.hpp"

namespace hauberk {

[[nodiscard]] view view_of(const replica::view_event& from);
/// To the members of `to`, which was made of `from`.
void add_certificates(view& to, const replica::view& from, const engine::link_knowledge& known);
/// The one that leads `now`, where `to` is a view with a quorum.
void add_leader(view& to, const replica::view& from, const replica::status& now);
/// `as_told` was made of `in`, and has the policy in force.
[[nodiscard]] std::vector<link_row> rows_of(const engine::link_knowledge& known, const replica::view& in,
                                            const view& as_told);

[[nodiscard]] message message_of(const engine::message_item& from, cookie_t cookie = 0);
[[nodiscard]] inline event event_of(const engine::message_item& from) { return message_of(from); }
[[nodiscard]] event event_of(const replica::view_event& from);
[[nodiscard]] event event_of(const replica::policy_event& from);
[[nodiscard]] event event_of(const engine::filler_item& from);
[[nodiscard]] event event_of(const engine::outcome_item& from);
[[nodiscard]] event event_of(const engine::expiry_item& from);
/// Takes the stream out.
[[nodiscard]] event event_of(engine::stream_item& from);
[[nodiscard]] event event_of(engine::state_item& from);
[[nodiscard]] event event_of(const replica::farewell_event& from);

/// It refers to `replay`.
[[nodiscard]] engine::replay_hook replay_of(const history_replay& replay);

}  // namespace hauberk
