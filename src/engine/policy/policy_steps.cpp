#include "engine/policy/policy_steps.hpp"

#include <algorithm>
#include <utility>

#include "link/greeting.hpp"

namespace hauberk::engine {
namespace {

result<void> settled(guard& by, const result<protection_ptr>& loaded) {
  if (!loaded) return loaded.error();
  by.settle_lists();
  return {};
}

}  // namespace

void policy_steps::follow(replica::view_ptr what) {
  wanted_ = std::move(what);
  note_newest(wanted_->policy.text, wanted_->policy.number);
  stated_before_ = stated_;  // the group has what was edited
  follow();
}

void policy_steps::note_newest(const std::string& text, std::uint64_t number) {
  number_ = number;
  guard_.note_policy(text, number);
}

// After a crash of all nobody is a member, and one keeper may have missed a change.
bool policy_steps::is_groups_policy(const mesh::told_policy& told) const {
  const bool is_newer =
      told.number >= number_ && told.number > guard_.number_of(guard_.current()->policy_text);
  return told.is_member || (!followed_.empty() && is_newer);
}

// Each step that has to be taken, one at a time: what is loaded off the strand comes back to `hear_loaded`.
void policy_steps::follow() {
  if (is_loading_ || !wanted_ || strand_.is_out) return;
  const replica::group_policy& wanted = wanted_->policy;
  const auto has = guard_.both();
  const bool is_prepared = has.prepared != nullptr && has.prepared->policy_text == wanted.prepared;
  if (wanted.text != has.now->policy_text) {
    if (has.prepared == nullptr || has.prepared->policy_text != wanted.text) return load(0, wanted.text);
    guard_.activate();
    if (settings_.watches_files && !has.now->security) (void)files_.watch(true);
    enter();
  } else if (has.prepared != nullptr && !is_prepared) {
    guard_.drop();
    then_.use_policies();
    settings_.log(base::level::info, "the prepared policy is dropped");
  }
  const bool has_failed = failed_in_ == wanted.prepared_in;
  if (!wanted.prepared.empty() && !is_prepared && !has_failed) load(wanted.prepared_in, wanted.prepared);
  if (wanted.text == guard_.current()->policy_text) follow_anchors();
}

/// `prepared_in`: number of the view that prepared it; 0 = it is in force.
void policy_steps::load(std::uint64_t prepared_in, const std::string& text) {
  if (const std::string why = then_.obstacle_to_durability();
      prepared_in != 0 && !why.empty() && replica::wants_durability(text))
    return hear_loaded(prepared_in, error(errc::bad_option, why));
  is_loading_ = true;
  strand_.work_beside(
      [this, prepared_in, text] {
        return settled(guard_, prepared_in == 0 ? guard_.load(text) : guard_.prepare(text));
      },
      [this, prepared_in](const result<void>& done) { hear_loaded(prepared_in, done); });
}

void policy_steps::hear_loaded(std::uint64_t prepared_in, result<void> done) {
  is_loading_ = false;
  if (strand_.is_out) return;
  const bool is_preparing = prepared_in != 0;
  if (!done) done = error(done.error().code, guard_.with_names(done.error().text));
  if (!done && !is_preparing)
    return strand_.give_up(
        errc::bad_file,
        "this node cannot carry out the policy that the group has agreed on: " + done.error().text);
  if (!done) {
    settings_.log(base::level::error,
                  "this node cannot carry out the policy that is proposed: " + done.error().text);
    failed_in_ = prepared_in;
    strand_.replica->handle_policy_proof(strand_.now, prepared_in, replica::proof::cannot, done.error().text);
  } else if (is_preparing) {
    settings_.log(base::level::info, "a policy is prepared: links are made with it, beside those in use");
    then_.use_policies();
  } else {
    enter();
  }
  follow();
}

// What was loaded or prepared is in force.
void policy_steps::enter() {
  const protection_ptr now = guard_.current();
  strand_.material = std::max(strand_.material, now->number);
  then_.enter_policy();
  settings_.log(base::level::info, "the group's policy number " + std::to_string(wanted_->policy.number) +
                                       " is in force, digest " + now->policy_digest.substr(0, 16));
}

// With every member of the newest view a link made with what is prepared: then this member can.
void policy_steps::prove() {
  if (!wanted_ || is_loading_ || strand_.is_out || wanted_->policy.prepared.empty()) return;
  const protection_ptr next = guard_.prepared();
  const auto view = strand_.replica->newest_view();
  if (next == nullptr || !view || next->policy_text != wanted_->policy.prepared) return;
  std::string missing;
  for (const replica::member& one : view->members) {
    const uuid& process = one.seat.process;
    if (process == settings_.meshing.self || strand_.mesh->is_linked_by(process, next->policy_digest))
      continue;
    const std::string why = strand_.mesh->trouble_with(process);
    missing += (missing.empty() ? "no link made with it to " : ", nor to ") + one.name +
               (why.empty() ? "" : " (" + why + ")");
  }
  if (said_proof_ == missing) return;
  said_proof_ = missing;
  const auto state = missing.empty() ? replica::proof::proved : replica::proof::pending;
  strand_.replica->handle_policy_proof(strand_.now, wanted_->policy.prepared_in, state, std::move(missing));
}

// What this node goes by once it has taken over all that it may from a peer, apart from trust anchors. A new
// node follows only a member: a peer that waits with `pc.durable=no` must not make a new group one in memory.
std::string policy_steps::after_following(const mesh::told_policy& told) const {
  std::string own = guard_.current()->policy_text;
  const protection_ptr prepared = guard_.prepared();
  if (!is_groups_policy(told) || strand_.is_primary ||
      (prepared != nullptr && prepared->policy_text == told.text))
    return own;
  if (replica::wants_durability(told.text) && !then_.obstacle_to_durability().empty()) return own;
  const bool is_former_member = !followed_.empty();
  if (is_former_member) return with_anchors(with_edits(told.text, stated_before_, stated_), own);
  if (settings_.follows_timing) own = with_timing(own, told.text);
  return settings_.follows_durability ? with_durability(own, told.text) : own;
}

// A node that is outside goes by the group's anchors, as far as its own files have them: that makes it trust
// nobody whom it did not trust before. It takes other settings only from a peer that it has dialled, since
// any owner of a certificate can call itself a member.
void policy_steps::hear(const mesh::told_policy& told, bool is_dialled) {
  const protection_ptr now = guard_.current();
  if (strand_.is_out || is_loading_) return;
  const std::string own = is_dialled ? after_following(told) : now->policy_text;
  const std::string difference = link::policy_difference(own, now->policy_text, "in the group", "here");
  if (difference.empty() && (wanted_ || !now->security || !is_encrypted(told.text))) return;
  const bool is_of_old_version = told.anchors.empty();
  if (!is_groups_policy(told) && !is_of_old_version) return;
  if (told.text == now->policy_text || told.text == declined_ ||
      without_anchors(told.text) != without_anchors(own))
    return;
  if (guard_.number_of(other_) != 0) other_ = now->policy_text;  // the try is over
  wanted_ = nullptr;  // the group has changed its policy without this node
  note_newest(told.text, told.number);
  adopt(told, difference.empty() ? "" : "the group's settings, and connects again: " + difference);
}

// Without a handshake it cannot hear the group's policy. The group may have gone back to that of the options.
void policy_steps::try_other_policy() {
  const std::string own = guard_.current()->policy_text;
  const bool is_alone = !wanted_ && strand_.mesh->names().empty();
  if (!is_alone || is_loading_ || strand_.now < tries_other_at_ || !is_encrypted(other_) || other_ == own)
    return;
  // It keeps the saved one much longer, so that two nodes that both try meet there.
  const bool returns_to_saved = guard_.number_of(other_) != 0;
  tries_other_at_ = strand_.now + (returns_to_saved ? 10 : 1) * settings_.replication.suspect_timeout;
  const std::string other = std::exchange(other_, own);
  adopt({other}, "its other settings for a try: " + link::policy_difference(other, own, "now", "before"));
}

/// `what`: for the log; empty if only the trust anchors differ.
void policy_steps::adopt(const mesh::told_policy& told, const std::string& what) {
  is_loading_ = true;
  strand_.work_beside(
      [this, told] {
        if (!told.anchors.empty()) guard_.hear_anchors(told.anchors);
        return settled(guard_, guard_.load(told.text));
      },
      [this, text = told.text, what](const result<void>& done) { hear_adopted(text, what, done); });
}

bool policy_steps::is_settled_by_following(const mesh::told_policy& told) const {
  const bool is_new = !strand_.is_primary && followed_.empty();
  if (told.text.empty() || (told.is_member == strand_.is_primary && !is_new)) return false;
  std::string own = after_following(told);
  if (settings_.follows_timing) own = with_timing(own, told.text);
  // A member cannot know whether the peer follows. If it does not, its own log warns.
  if (told.is_member ? settings_.follows_durability && !strand_.is_primary : strand_.is_primary)
    own = with_durability(own, told.text);
  return own == told.text;
}

void policy_steps::hear_adopted(const std::string& text, const std::string& what, const result<void>& done) {
  is_loading_ = false;
  if (strand_.is_out) return;
  if (done) {
    strand_.material = std::max(strand_.material, guard_.current()->number);
    if (followed_.empty()) strand_.replica->set_first_policy(guard_.current()->policy_text);
    then_.use_policies();
    settings_.log(
        base::level::info,
        !what.empty()
            ? "this node takes over " + what
            : "the group's trust anchors are in force here; others in socket.ssl_ca come into force "
              "once all members have them");
  } else {
    declined_ = text;
    settings_.log(base::level::warning, std::string("this node cannot use the group's ") +
                                            (what.empty() ? "trust anchors: " : "settings: ") +
                                            done.error().text);
  }
  follow();
}

// The group has gone over to another policy, while this node was there or before it came back.
void policy_steps::follow_anchors() {
  const std::string text = guard_.current()->policy_text;
  if (text == followed_) return;
  guard_.drop_anchors(std::exchange(followed_, text));
  for (const base::anchor_id& one : guard_.dropped_anchors())
    settings_.log(base::level::warning,
                  "socket.ssl_ca here still has " +
                      (one.words.empty() ? one.fingerprint : link::printable(one.words)) +
                      ", which the group no longer trusts: remove it");
  kept_.save_anchors();
}

}  // namespace hauberk::engine
