// What follows when the node runs and its options, its certificates or the group's policy change.
#include <algorithm>
#include <utility>

#include "engine/core.hpp"
#include "wire/compress.hpp"

namespace hauberk::engine {

// Leases rest on the suspect timeout. While another one is prepared a member believes to be primary by the
// shorter of the two, and waits with a removal by the longer; all do so before one of them goes by the new
// one alone, since that is what they prove.
replica::settings core::replication() const {
  constexpr std::uint32_t chunk_bytes_least = 64U << 10U;
  const auto has = guard_.both();
  const group_timing& now = has.now->timing;
  const group_timing& next = has.prepared != nullptr ? has.prepared->timing : now;
  replica::settings made = tuned_;
  made.policy = has.now->flow;
  made.keepalive_period = std::min(now.keepalive_period, next.keepalive_period);
  made.suspect_timeout = std::min(now.suspect_timeout, next.suspect_timeout);
  made.suspect_longest = std::max(now.suspect_timeout, next.suspect_timeout);
  made.inactive_timeout = std::max(tuned_.inactive_timeout, made.suspect_longest);
  // What nothing comes of for half a suspect timeout is asked for again, and would have to be packed twice.
  while (made.chunk_bytes > chunk_bytes_least &&
         wire::packing_time(has.now->compression, made.chunk_bytes) > made.suspect_timeout / 6)
    made.chunk_bytes /= 2;
  return made;
}

std::string core::obstacle_to_durability() const {
  if (!obstacle_to_keeping_.empty()) return obstacle_to_keeping_;
  if (ignores_split_brain_)
    return "pc.durable=yes is not allowed with pc.ignore_sb=yes, by which both halves of a group can commit";
  return {};
}

// An arbitrator opens its file only in a durable group.
bool core::can_keep_commits() const {
  const bool has_file = past_.own.is_open() || settings_.arbitrator || settings_.weight == 0;
  return has_file && obstacle_to_keeping_.empty() && !ignores_split_brain_;
}

void core::set_isolated(bool wanted) {
  if (wanted == strand_.transport->is_isolated()) return;
  settings_.log(base::level::info, wanted ? "this node is cut off (gmcast.isolate=1): it has no links and "
                                            "opens none until gmcast.isolate is 0 again"
                                          : "this node is no longer cut off (gmcast.isolate=0)");
  wanted ? strand_.transport->isolate() : strand_.transport->end_isolation();
}

// A link outlasts the silence after which its member is removed: whoever only stood still goes on with it.
void core::use_timing() {
  const replica::settings now = replication();
  strand_.transport->set_silence(
      std::max<base::duration>(std::chrono::seconds(10), now.inactive_timeout + std::chrono::seconds(5)));
  spool_.use(now.policy);
  strand_.replica->tune(strand_.now, now);
  fences_.publish_lease();  // it may have ended, and whoever has changed an option relies on that at once
}

void core::report_ram_disks() {
  const bool is_at_risk = !ram_disks_.empty() && replica::wants_durability(guard_.current()->policy_text);
  const auto words = [](const ram_disk_use& one) {
    return one.what + ", so a power cut can lose acknowledged commits: " + one.remedy;
  };
  const bool is_news = report_.note_risk(is_at_risk ? words(ram_disks_.back()) : "");
  if (!is_news || !is_at_risk) return;
  for (const ram_disk_use& one : ram_disks_) settings_.log(base::level::warning, words(one));
}

// Mesh, links and lists go by what is in force and what is prepared.
void core::use_policies() {
  report_ram_disks();
  use_timing();
  const auto has = guard_.both();
  mesh::policies allowed{has.now->policy_digest};
  if (has.prepared != nullptr) allowed.prepared = has.prepared->policy_digest;
  strand_.mesh->use_policies(strand_.now, std::move(allowed));
  matrix_.set_own(settings_.meshing.self, has.now->security ? &has.now->security->own() : nullptr);
  connections_.look_soon();
  policy_.forget_proof();
  revocations_.follow();
}

void core::enter_policy() {
  const protection_ptr now = guard_.current();
  sending_.use(now->compression);
  streams_.table().use(now->compression);
  use_policies();
  strand_.transport->review();
  streams_.end_those(
      error(errc::closed, "the group's policy has changed: open another stream and continue there"),
      [&](const stream_links::peer& with) { return with.policy != now->policy_digest; });
  visitors_.note_policy();
}

void core::use_certificates(std::uint64_t number) {
  strand_.material = std::max(strand_.material, number);
  policy_.forget_declined();
  if (strand_.is_out) return;
  use_policies();
  if (!revocations_.is_review_due())
    strand_.transport->review();  // else once the peers have heard of the list
  strand_.mesh->renew(strand_.now, strand_.material);
}

// What others rely on since they heard of this node stays: what it keeps for them, and what it takes.
void core::use(const settings& wanted) {
  const std::uint64_t window = std::max(tuned_.send_window_bytes, wanted.replication.send_window_bytes);
  tuned_ = wanted.replication;
  tuned_.window_bytes = settings_.replication.window_bytes;
  tuned_.payload_bytes_max = settings_.replication.payload_bytes_max;
  tuned_.segment = settings_.replication.segment;
  tuned_.recovers = settings_.replication.recovers;
  tuned_.send_window_bytes = window;  // of what is on its way here nothing may be refused
  ignores_split_brain_ = wanted.ignores_split_brain;
  use_timing();
  roster_.use(wanted);
  strand_.mesh->tune(strand_.now, wanted.meshing);
  past_.own.use(tuned_.batch_delay);
  flapping_.losses_max = wanted.losses_max;
  strand_.transport->set_dial_timeout(wanted.sockets.dial_timeout);
  submissions_.set_limits(wanted.replication.send_window_bytes,
                          wanted.broadcast_bytes_max.value_or(wanted.replication.payload_bytes_max));
}

}  // namespace hauberk::engine
