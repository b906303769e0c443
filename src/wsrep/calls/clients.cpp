#include "wsrep/calls/clients.hpp"

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <string>

#include "base/format.hpp"
#include "wsrep/node/ddl_verdict.hpp"
#include "wsrep/options/live_options.hpp"
#include "wsrep/os/process.hpp"
#include "wsrep/server/binlog_events.hpp"
#include "wsrep/server/ddl_support.hpp"

namespace hauberk::wsrep {
namespace {

using namespace std::chrono_literals;

/// A change of the schema may wait for the LOCK TABLES of the very client that waits for it.
constexpr auto refused_wait_max = 30s;

transaction* own(const abi::handle& handle) { return static_cast<transaction*>(handle.ours); }

// A file that is read as memory cannot be encrypted.
bool may_use_files(const group& in) {
  return !option_of(in, "gcache.dir").empty() && option_of(in, "gcache.encryption_key_file").empty() &&
         option_of(in, "gcache.spool_size") != "0";
}

// A server ends at this answer. MariaDB does that in the client's thread, beside its main one, and can crash.
abi::status end_in_replay(const server& host) {
  if (host.names.is_mariadb) os::end_with(EXIT_FAILURE);
  return abi::node_failed;
}

}  // namespace

void clients::seal(transaction& one, const std::optional<wire::Nonblocking>& nonblocking) {
  const server& host = of_.host;
  counters& counted = of_.counted;
  const uuid& id = host.card.server;
  wire::Message about;
  if (nonblocking) *about.mutable_nonblocking() = *nonblocking;
  if (one.ddl) *about.mutable_ddl() = *one.ddl;
  if (is_part(one.flags) || one.ddl) about.set_server(id.bytes.data(), id.bytes.size());
  about.set_flags(one.flags);
  about.set_creates_table(one.creates_table);
  about.set_is_compared(one.is_compared);
  const bool changes_schema = one.creates_table || (one.flags & abi::isolated) != 0;
  if (changes_schema && host.names.name_case != nullptr) about.set_name_case(*host.names.name_case);
  if (one.source && (one.flags & abi::ends) != 0) {
    about.mutable_source()->set_domain(one.source->origin.domain);
    about.mutable_source()->set_server(one.source->origin.server);
    about.mutable_source()->set_number(one.source->number);
  }
  about.set_transaction(one.id);
  about.set_client(one.client);
  one.content.seal(about);
  ++counted.replicated;
  counted.replicated_bytes += one.content.size();
  counted.data_bytes += one.content.data().size;
  const int keys =
      about.shared_size() + about.reference_size() + about.update_size() + about.exclusive_size();
  counted.keys += static_cast<std::uint64_t>(keys);
}

void clients::add_key(abi::handle& handle, std::span<const abi::buffer> parts, abi::key_type how) {
  if (handle.ours == nullptr) handle.ours = of_.running.obtain(handle.transaction).get();
  own(handle)->content.keys.add(parts, how);
  if (parts.size() == 2 && how == abi::exclusive) own(handle)->has_whole_table = true;
}

void clients::add_data(abi::handle& handle, const abi::buffer& data) {
  if (handle.ours == nullptr) handle.ours = of_.running.obtain(handle.transaction).get();
  write_set& content = own(handle)->content;
  const auto in = content.becomes_large_by(data.size) ? of_.out.to() : nullptr;
  if (in && may_use_files(*in)) content.move_to_file(option_of(*in, "gcache.dir"));
  content.add(data.bytes, data.size);
}

void clients::describe(const transaction& one, abi::meta& about) const {
  about.at = {to_abi(one.history), static_cast<abi::seqno>(one.at)};
  about.from = {to_abi(of_.host.card.server), one.id, one.client};
  about.depends_on = static_cast<abi::seqno>(one.after);
}

// This server's messages are ordered as they were sent, so nothing earlier comes behind the echo. An applier
// may need the locks of `waiting` before the echo is read.
bool clients::await_own_past(const transaction& waiting) {
  const auto echo = std::make_shared<transaction>(0);
  wire::Message nothing;
  echo->content.seal(nothing);
  if (of_.out.send(echo) != abi::ok) return false;
  for (; !waiting.is_aborted && !of_.has_failed(); os::sleep(2ms)) {
    const std::lock_guard hold(echo->mutex);
    if (echo->end == fate::open) continue;
    if (echo->end != fate::passed) return false;
    if (of_.applied.passed() >= echo->at) return true;
    if (of_.life().is_leaving() || !of_.life().counts_on_quorum()) return false;
  }
  return false;
}

// After an unknown outcome the replica tries again at once, and the first try may still be on its way.
bool clients::is_new(transaction& one) {
  if (of_.is_durable) one.source = of_.source.of_this_session();
  if (!one.source) return true;
  if (const std::uint64_t lost = lost_of_source_; lost != settled_of_source_) {
    if (!await_own_past(one)) {
      if (one.is_aborted) return false;
      of_.host.log(log_level::warning,
                   "transaction " + one.source->text() +
                       " of the source is refused for now: the cluster may have it already");
      os::sleep(1s);
      return false;
    }
    settled_of_source_ = lost;
  }
  return !of_.source.is_repeated(*one.source);
}

// Too old: a server has joined meanwhile, or this one is far behind. Once it has committed all that it had
// not seen, nothing of that can meet a transaction that still has its locks. Never: the quorum went just
// then.
abi::status clients::order(const std::shared_ptr<transaction>& one, bool is_abortable) {
  of_.queue.hurry();
  for (;;) {
    if (const abi::status sent = of_.out.send(one); sent != abi::ok) return sent;
    const fate end = one->wait(is_abortable, of_.duty);
    if (end != fate::too_old && (end != fate::never || !of_.life().counts_on_quorum())) return abi::ok;
    const position_t behind = one->after;
    one->settle(fate::open, 0, 0);
    if (of_.committed.wait(behind, &one->is_aborted) != gate::end::passed) return abi::transaction_failed;
  }
}

// MariaDB lets an applier wait for LOCK TABLES, and does not see that this session waits for the applier.
bool clients::keeps_change(transaction& one) {
  std::unique_lock hold(one.mutex);
  if (one.end != fate::passed) return true;
  hold.unlock();
  const std::uint64_t standstills = of_.lock_standstills;
  while (of_.lock_standstills == standstills)
    if (of_.applied.wait(one.at - 1, &one.is_aborted, os::now() + 100ms) != gate::end::timed_out) return true;
  hold.lock();
  if (one.is_aborted) return true;
  one.end = fate::lost;  // so it can no longer be aborted, or replayed
  of_.host.log(log_level::warning,
               fmt::format("replication may wait for the LOCK TABLES of connection {}, which waits for "
                           "replication. Its statement gets error 1180. Make dumps with --skip-add-locks",
                           one.client));
  return false;
}

// A server that disconnects closes all connections right after its last view, and tells the provider nothing
// of that. One that has failed marks its data with that view. Steps are counted, not the time: the whole
// process may stand still.
bool clients::await_closing(bool may_fail) {
  const auto is_going = [this] { return of_.life().is_ending(); };
  // Who has lost a position has yet to say why, and to note what the next start has to do.
  for (int step = 0; step < 1500 && of_.applied.has_lost_any() && !is_going(); ++step) os::sleep(20ms);
  bool is_closed = false;
  if (is_going()) {
    of_.applied.wait(of_.ask(&views::last));
    for (int step = 0; step < 1500 && !of_.life().is_at_rest(); ++step) os::sleep(20ms);
    const server_life life = of_.life();
    for (int step = 0; step < 100; ++step) os::sleep(20ms);
    is_closed = life.is_leaving() && life.is_at_rest();
  }
  if (is_closed && may_fail) return true;
  of_.host.log(log_level::error,
               "a client's change may be committed at the other servers, and this server cannot find out. It "
               "ends, since it could only tell that client to run the change again. Start it again");
  if (is_closed || !of_.has_failed() || of_.life().must_restart())
    os::end_for_restart();  // no person is needed
  return false;
}

abi::status clients::certify(std::uint64_t client, const abi::handle& handle, std::uint32_t flags,
                             abi::meta& about) {
  about.at = nowhere;
  const std::shared_ptr<transaction> one = of_.running.find(handle.transaction);
  if (!one) return abi::ok;
  if (!is_new(*one)) return one->is_aborted ? abi::transaction_failed : abi::connection_failed;
  one->client = client;
  one->creates_table = one->has_whole_table && !is_part(flags) && has_statement(one->content.data());
  one->flags = flags | (one->creates_table ? abi::runs_alone : abi::flag{});
  if (is_part(flags)) {
    one->is_last_part = (flags & abi::ends) != 0;
    one->has_parts = true;
  }
  if (ddl_option_ != ddl_option::no) add_mapped_tables(one->content);
  seal(*one);
  pace_.wait(one->is_aborted);
  one->has_standby = !is_part(flags) && !one->source && has_table_locks(of_.host.names);
  if (const abi::status sent = order(one, true); sent != abi::ok) return sent;
  if (one->has_standby) {
    const bool is_kept = keeps_change(*one);
    if (!is_kept) of_.out.note_lapse();
    one->is_handed_over.put(!is_kept);
    if (!is_kept) return abi::connection_failed;
  }
  // The server prepares it next. An abort, or the loss of an earlier one, is noticed below or in
  // `enter_commit`.
  if (of_.prepares.is_needed(of_.is_durable) && !one->creates_table && !one->is_aborted &&
      one->end == fate::passed)
    of_.applied.wait(one->at - 1, &one->is_aborted);

  const std::lock_guard hold(one->mutex);
  const bool is_whole = (flags & abi::ends) != 0;
  switch (one->end) {
    case fate::passed:
      describe(*one, about);
      return one->is_aborted && is_whole ? abi::aborted : abi::ok;
    case fate::lost:
      if (one->source) {
        ++lost_of_source_;
        of_.source.note_lost(*one->source);
      }
      if (one->is_aborted && is_whole) return abi::aborted;  // any error would become a deadlock
      if (is_whole && one->has_parts) of_.voided.note_unknown_end(one->id);
      of_.out.note_lapse();
      return abi::connection_failed;
    case fate::never:
      return abi::connection_failed;
    case fate::open:  // aborted on its way: whether it passes is known when it is replayed
      if (is_whole) return abi::aborted;
      one->is_given_up = true;
      return abi::transaction_failed;
    case fate::refused:
    case fate::too_old:
      break;
  }
  return abi::transaction_failed;
}

// While its statement runs mariabackup waits for it. So a change that waits for the backup has to go first.
bool clients::begin_creation(const transaction& one, const std::atomic<bool>* is_aborted) {
  const position_t at = one.at;
  of_.schema.begin_pause();
  const bool is_in_turn = of_.committed.wait(at - 1, is_aborted) == gate::end::passed &&
                          of_.applied.wait(at - 1) == gate::end::passed &&
                          await_statement(of_, at, is_aborted);
  of_.schema.end_pause();
  if (!is_in_turn) return false;
  of_.schema.keep_turn(at);
  of_.folder.expect_change(last_statement(one.content.data()));
  if (of_.keep([at](folder_state& data) { return data.begin_change(at); })) return true;
  of_.lose(at);
  return false;
}

abi::status clients::enter_commit(const abi::handle& handle, const abi::meta& about) {
  if (about.at.position <= 0) return abi::ok;
  const auto at = static_cast<position_t>(about.at.position);
  of_.counted.commit_window.add(at - std::min(at, of_.committed.passed()));
  transaction* one = own(handle);
  // After a replay that was given up, the server would write this position without its transaction.
  if (one != nullptr && one->is_replayed && of_.committed.is_lost(at)) return abi::node_failed;
  if (one == nullptr || one->is_replayed) {
    const bool is_admitted = of_.committed.wait(at - 1) == gate::end::passed && of_.commits.admit(at);
    return is_admitted ? abi::ok : abi::node_failed;
  }
  const std::atomic<bool>* const is_aborted = &one->is_aborted;
  const bool is_in_turn = one->creates_table
                              ? begin_creation(*one, is_aborted)
                              : of_.committed.wait(at - 1, is_aborted) == gate::end::passed &&
                                    (!one->needs_statement || await_statement(of_, at, is_aborted)) &&
                                    of_.commits.admit(at, is_aborted);
  if (is_in_turn && one->source && (one->flags & abi::ends) != 0)
    of_.keep(&folder_state::pass_change_of_source);
  const std::lock_guard hold(one->mutex);
  if (is_in_turn && !one->is_aborted) {
    one->is_committing = true;
    return abi::ok;
  }
  return (one->flags & abi::ends) != 0 ? abi::aborted : abi::transaction_failed;
}

abi::status clients::leave_commit(const abi::handle& handle, const abi::meta& about,
                                  const abi::buffer* error) {
  if (about.at.position <= 0) return abi::ok;
  const auto at = static_cast<position_t>(about.at.position);
  if (!of_.is_shared(at, error)) {
    of_.lose(at);
    return abi::node_failed;
  }
  // After a replay that failed the server may note this position once more: nothing may commit until then.
  transaction* const one = error != nullptr && error->size != 0 ? own(handle) : nullptr;
  if (one != nullptr && one->is_replayed) {
    one->has_failed = true;
    return abi::ok;
  }
  if (!of_.schema.keeps_turn(at)) of_.committed.pass(at);
  return abi::ok;
}

void clients::release(abi::handle& handle) {
  if (handle.ours == nullptr) return;
  handle.ours = nullptr;
  const auto one = of_.running.find(handle.transaction);
  if (!one) return;
  const bool goes_on = (one->flags & abi::ends) == 0 && one->is_committing;
  const bool is_later_part = is_part(one->flags) && (one->flags & (abi::begins | abi::ends)) == 0;
  if (goes_on)
    handle.ours = of_.running.renew(handle.transaction).get();
  else
    of_.running.drop(handle.transaction);
  std::unique_lock hold(one->mutex);
  if (one->end == fate::open) one->is_given_up = true;
  const bool has_passed = one->end == fate::passed;
  const bool is_refused = one->end == fate::refused && !one->has_parts;
  hold.unlock();
  // The server has dropped the table again, and has not synced that: a power cut would bring half of it back.
  if (!has_passed && one->creates_table) of_.folder.sync_or_fail();
  // Until what it has met is committed here, another try would be refused, too.
  if (is_refused) of_.committed.wait(one->at - 1, nullptr, os::now() + refused_wait_max);
  const bool has_lost_conflict = !has_passed && ((one->flags & abi::ends) != 0 || one->is_aborted);
  if (has_lost_conflict && !one->has_parts) of_.out.delay_retry(*one, os::now() + refused_wait_max);
  if (!has_passed) return;
  if (one->creates_table) {  // its client hears nothing before the tables have its position
    one->released.put(true);
    of_.applied.wait(one->at);
  } else if (is_later_part && !goes_on && !of_.note_void_part(one->id)) {
    of_.lose(one->at);
  } else {
    of_.pass(one->at);
  }
  of_.pay_ballots();
  if (!one->has_failed) ++of_.counted.commits;
}

abi::status clients::replay(const abi::handle& handle, void* applier) {
  const auto one = of_.running.find(handle.transaction);
  if (!one) return abi::transaction_failed;
  // After a failed replay the server drops the parts, and would later pass over a last one that has passed.
  const auto in_doubt = [&] {
    return await_closing(!one->has_parts) ? abi::transaction_failed : end_in_replay(of_.host);
  };
  const fate end = one->wait(false, of_.duty);
  if (end == fate::lost) return in_doubt();
  if (end != fate::passed) {  // of this the server tells nobody
    if (is_part(one->flags)) of_.voided.add(one->id, false);
    return abi::transaction_failed;
  }
  ++of_.counted.replays;
  {
    const std::lock_guard hold(one->mutex);
    one->is_replayed = true;
  }
  abi::meta about{};
  describe(*one, about);
  if (one->creates_table && !begin_creation(*one, nullptr)) return in_doubt();
  if (of_.applied.wait(one->at - 1) != gate::end::passed) return in_doubt();
  if (one->needs_statement && !await_statement(of_, one->at)) return in_doubt();
  if (one->source) of_.source.record_for_replay(*one->source);
  bool is_last = false;
  const int code = of_.host.apply(applier, handle, one->flags, one->content.data(), about, is_last);
  if (code == 0) return one->has_failed ? abi::transaction_failed : abi::ok;
  of_.lose(one->at);
  of_.decide(&failures::fail_for_good, "the transaction at position " + std::to_string(one->at) +
                                           " could not be applied again at its own server");
  return end_in_replay(of_.host);
}

// The other servers keep the locks of a transaction's parts until they are told to roll back. That has to be
// ordered before anything that takes these locks here. The server sees to it, except in two cases. It expects
// a change of the schema to abort the parts everywhere, though those may not have touched its table yet. And
// it lets go of the locks of a last part before it knows whether that has passed.
abi::status clients::abort(abi::seqno by, std::uint64_t victim, abi::seqno& victim_at) {
  victim_at = abi::no_seqno;
  const auto one = of_.running.find(victim);
  if (!one || one->has_parts) of_.ddl.note_victim();
  if (!one) return abi::ok;
  bool has_passed = false;
  {
    const std::lock_guard hold(one->mutex);
    // Its own thread writes the flags until it is sent.
    const bool ends = one->end != fate::open && (one->flags & abi::ends) != 0;
    if (one->end == fate::passed) {
      victim_at = static_cast<abi::seqno>(one->at);
      if (ends && (victim_at < by || one->is_committing || one->is_replayed)) return abi::not_allowed;
    }
    if (one->end == fate::lost && ends) return abi::not_allowed;  // it is about to roll back, in doubt
    has_passed = ends && one->end == fate::passed;
    one->is_aborted = true;
  }
  const bool may_be_by_ddl = one->has_parts && (of_.schema.is_changing() || of_.commits.is_running());
  if (one->has_parts && !has_passed && (one->is_last_part || may_be_by_ddl)) of_.voided.add(victim, false);
  // The others drop its parts within the change. Here its own thread does, once it knows the fate of a last
  // one.
  if (one->has_parts && of_.schema.is_changing()) {
    of_.folder.doubt_for_a_while([this, one] {
      const std::lock_guard hold(one->mutex);
      return !one->is_last_part || one->end != fate::open || one->is_given_up || of_.has_failed();
    });
    of_.keep(&folder_state::note_abort, aborted_stream{of_.host.card.server, victim});
  }
  one->look_again();
  of_.committed.look_again(&one->is_aborted);
  of_.applied.look_again(&one->is_aborted);
  return abi::ok;
}

abi::status clients::roll_back(std::uint64_t id) {
  of_.voided.add(id, true);
  if (of_.schema.is_changing()) of_.keep(&folder_state::note_abort, aborted_stream{of_.host.card.server, id});
  return abi::ok;
}

// ---- reads ----

abi::status clients::wait_for(const abi::gtid* upto, std::chrono::milliseconds timeout, abi::gtid* at) {
  const auto until = os::now() + timeout;
  of_.queue.hurry();
  position_t position = 0;
  if (upto != nullptr) {
    const auto wanted = from_abi(*upto);
    if (!wanted || wanted->history != of_.history()) return abi::unknown_transaction;
    position = wanted->position;
  } else {
    const auto group = of_.out.to();
    if (!group) return abi::connection_failed;
    ++of_.counted.causal_reads;
    // ROLLBACK does not wait for the group, and a fence covers only what is committed.
    if (of_.life().is_primary() && !of_.voided.await(os::now(), until)) return abi::connection_failed;
    auto fence = group->fence(timeout);
    for (const auto since = os::now(); !fence && fence.error().code == errc::not_primary &&
                                       os::now() < until && of_.out.wait_out_hiccup(*group, since);)
      fence = group->fence(std::chrono::ceil<std::chrono::milliseconds>(until - os::now()));
    if (!fence) return abi::connection_failed;
    position = *fence;
  }
  if (of_.applied.wait(position, nullptr, until) != gate::end::passed) return abi::connection_failed;
  if (at != nullptr) *at = to_abi(of_.position());
  return abi::ok;
}

}  // namespace hauberk::wsrep
