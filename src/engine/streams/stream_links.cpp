#include "engine/streams/stream_links.hpp"

#include <stop_token>
#include <utility>

#include "engine/calls/waiting.hpp"

namespace hauberk::engine {

using namespace std::chrono_literals;

// ---- the application's threads ----

result<stream_links::stream_ptr> stream_links::open(const std::string& member, const std::string& purpose,
                                                    std::chrono::milliseconds timeout, bool asks_state) {
  if (submissions_.is_closed()) return error(errc::closed, "the group was left: join again");
  auto made = table_.open(member, purpose);
  if (!made) return made;
  strand_.post([this, one = *made, asks_state] { dial(one, {asks_state}, false); });
  const std::stop_callback cut(settings_.stop, [&] { (*made)->close(interrupted().text); });
  if (auto taken = (*made)->wait_taken(timeout); !taken)
    return settings_.stop.stop_requested() ? interrupted() : taken.error();
  return made;
}

void stream_links::open(const std::string& member, const std::string& purpose,
                        std::chrono::milliseconds timeout, const request& wanted, const answer_t& answer) {
  if (submissions_.is_closed()) return answer(error(errc::closed, "the group was left: join again"));
  auto made = table_.open(member, purpose);
  if (!made) return answer(made);
  const stream_ptr one = *made;
  strand_.post([this, one, wanted] { dial(one, wanted, false); });
  strand_.transport->call_after(bounded(timeout), [timeout, weak = std::weak_ptr(one)] {
    if (const auto late = weak.lock()) (void)late->take_or_end(timeout);
  });
  // It keeps itself until it is taken or ends, and that comes in any case.
  one->call_when(byte_stream::wait::taken, [one, timeout, answer] {
    const auto taken = one->take_or_end(timeout);
    taken ? answer(one) : answer(taken.error());
  });
}

// ---- the transport's threads ----

bool stream_links::hear_up(net::connection_id id, link::up& peer) {
  stream_ptr one;
  const bool is_mine = table_.find(id, one);
  const bool is_known = is_mine || peer.peer.goes_on;
  const bool goes_on = is_mine && one && one->is_broken();
  if (!is_mine && !peer.peer.is_stream) return false;
  if (!is_mine) {
    auto made = table_.accept(id, peer.peer);
    if (!made) {
      strand_.transport->close(id, made.error());
      return true;  // its end is nobody's business
    }
    one = std::move(*made);
  }
  if (one) {
    if (is_mine) table_.note_peer(*one, peer.peer.process);
    const auto times = strand_.transport->round_trip(id);
    one->handle_up(std::chrono::microseconds(times ? times->least_us : 0));
  } else {  // it came up when its patience had just ended
    strand_.transport->close(id, error(errc::closed, "nobody waits for this stream any more"));
  }
  if (is_known) one.reset();
  strand_.post([this, id, with = std::move(peer), one = std::move(one), goes_on]() mutable {
    begin(id, with, std::move(one), goes_on);
  });
  return true;
}

bool stream_links::hear_messages(net::connection_id id, const std::vector<wire::message>& batch) {
  stream_ptr stream;
  if (!table_.find(id, stream)) return false;
  for (const wire::message& one : batch)
    if (stream) stream->handle(id, one);
  return true;
}

bool stream_links::hear_written(net::connection_id id, std::size_t bulk_bytes) {
  stream_ptr stream;
  if (!table_.find(id, stream)) return false;
  if (stream) stream->handle_written(id, bulk_bytes);
  return true;
}

bool stream_links::hear_worn(net::connection_id id) {
  stream_ptr stream;
  if (!table_.find(id, stream)) return false;
  const error why(
      errc::closed,
      "the limit of socket.ssl_rekey is reached, and TLS 1.2 cannot renew keys: open another stream and "
      "continue there");
  if (stream) stream->handle_end(why, false);
  strand_.transport->close(id, why);
  return true;
}

bool stream_links::hear_down(net::connection_id id, link::down& why) {
  stream_ptr one;
  if (!table_.remove(id, one)) return false;
  // Other errors are this side's own word: a certificate, an admission, a frame that may not be.
  const bool is_break = !why.told_by_peer && (!why.was_up || why.why.code == errc::closed);
  if (!why.was_up) {
    strand_.post([this, one, id, why = std::move(why.why), is_break] { dial_next(one, id, why, !is_break); });
    return true;
  }
  if (one) hear_end(one, id, std::move(why.why), !is_break);
  strand_.post([this, id] {
    open_.erase(id);
    connections_.remove(id);
  });
  return true;
}

bool stream_links::hear_dial_failed(std::uint64_t dial, net::dial_failure why, const std::string& text) {
  stream_ptr stream;
  const net::connection_id id = mesh::id_of_dial(dial);
  if (!table_.remove(id, stream)) return false;
  strand_.post([this, stream, id, text, is_final = why == net::dial_failure::refused] {
    dial_next(stream, id, error(errc::closed, text), is_final);
  });
  return true;
}

/// Whoever opened it dials again; the other side waits for that.
void stream_links::hear_end(const stream_ptr& one, net::connection_id which, error why, bool is_final) {
  constexpr auto dials_again_after = 200ms;
  if (one->id() != which) return;  // it goes on over another connection
  if (is_final || !one->handle_break(which, why)) return one->handle_end(std::move(why), is_final);
  const std::weak_ptr<byte_stream> weak = one;
  if (!one->is_opened_here())
    return strand_.transport->call_after(byte_stream::broken_max, [weak, which, why] {
      if (const auto late = weak.lock()) (void)late->handle_break(which, why);
    });
  strand_.transport->call_after(dials_again_after, [this, weak, which] {
    auto again = weak.lock();
    if (again && again->id() == which && table_.renumber(again, true))
      strand_.post([this, again = std::move(again)] { dial(again, {}, true); });
  });
}

// ---- the strand ----

void stream_links::dial(const stream_ptr& one, const request& wanted, bool goes_on) {
  const net::connection_id id = one->id();
  const auto fail = [&](errc code, const std::string& text) {
    stream_ptr gone;
    (void)table_.remove(id, gone);
    hear_end(one, id, error(code, text), strand_.is_out);
  };
  if (strand_.is_out) return fail(errc::closed, "this node has left the group");
  // Who is gone for good refuses, where there was no link any more.
  if (auto known = strand_.mesh->addresses_of(one->peer()); !known.empty()) one->addresses = std::move(known);
  if (one->addresses.empty()) return fail(errc::bad_option, "there is no link with a member of that name");
  dial(one, {wanted, goes_on, one->addresses});
}

/// The connection `failed` did not come up. The stream hears of that when all addresses have been tried.
void stream_links::dial_next(const stream_ptr& one, net::connection_id failed, const error& why,
                             bool is_final) {
  auto tried = dials_.extract(failed);
  if (!one || !tried) return;
  attempt& next = tried.mapped();
  next.failure = next.failure ? error(errc::closed, next.failure->text + "; " + why.text) : why;
  next.is_final = next.is_final && is_final;
  next.addresses.erase(next.addresses.begin());
  if (next.addresses.empty() || strand_.is_out || !table_.renumber(one, false))
    return hear_end(one, failed, *next.failure, next.is_final);
  dial(one, std::move(next));
}

void stream_links::dial(const stream_ptr& one, attempt next) {
  const net::connection_id id = one->id();
  const attempt& now = dials_[id] = std::move(next);
  strand_.transport->dial(
      streams::token_of(id), now.addresses.front(),
      [name = one->peer(), purpose = one->purpose(), key = one->key(), goes_on = now.goes_on,
       wanted = now.wanted, has = settings_.guest_has](link::settings& how) {
        how.expects = name;
        how.mine.is_stream = true;
        how.mine.asks_state = wanted.asks_state;
        if (wanted.asks_state) how.mine.has = has;
        how.mine.asks_past = wanted.asks_past;
        how.mine.purpose = purpose;
        how.mine.stream = key;
        how.mine.goes_on = goes_on;
      });
}

/// `offered` to this node's application, unless that has opened it. `goes_on`: over another connection,
/// dialled here.
void stream_links::begin(net::connection_id id, link::up& with, stream_ptr offered, bool goes_on) {
  const mesh::hello& peer = with.peer;
  const auto refuse = [&](const error& why) { strand_.transport->close(id, why); };
  if (const auto dialled = dials_.extract(id))
    strand_.mesh->note_reached(strand_.now, peer.process, dialled.mapped().addresses.front());
  if (strand_.is_out) return refuse({errc::closed, "node " + settings_.name + " has left the group"});
  if (const auto view = strand_.replica->current_view(); view && view->find_ban(peer.name) != nullptr)
    return refuse({errc::evicted, peer.name + " was evicted: a member has to allow that name before"});
  if (peer.asks_state && !peer.asks_past && offered) {
    if (const auto can = can_give_state(); !can) return refuse(can.error());
    const replica::status now = strand_.replica->current();  // all up to there is staged, and nothing beyond
    offered->set_state({now.history, now.delivered}, wire::bytes_of(*strand_.replica->current_view()));
  }
  if (peer.goes_on || goes_on)
    settings_.log(base::level::info, "a stream with " + peer.name + " goes on: its connection had broken");
  open_[id] = {peer.process, peer.policy_digest};
  if (with.material < strand_.material) strand_.transport->review(id);  // begun before a reload
  if (with.certificate) connections_.note_certificate(id, peer.name, std::move(*with.certificate));
  if (!offered) return;
  if (peer.asks_past)
    serve_past_(std::move(offered), *peer.asks_past);
  else if (peer.asks_state)
    offer_(state_item{{std::move(offered)}, peer.has});
  else
    offer_(stream_item{std::move(offered)});
}

/// Whether this member's application can bring its state to another now. Refused: it belongs to a live group.
result<void> stream_links::can_give_state() const {
  const auto view = strand_.replica->current_view();
  const replica::member* me = view ? view->find_process(settings_.meshing.self) : nullptr;
  const auto not_now = [&](errc code, const char* why) {
    return error(code, settings_.name + " can give no copy of its state now: " + why);
  };
  if (me == nullptr || !strand_.is_primary)
    return not_now(errc::not_primary, "it is not in the primary component");
  if (me->arbitrator) return not_now(errc::refused, "it has no data, and only votes");
  if (me->catching_up) return not_now(errc::refused, "it is catching up itself");
  if (table_.any_gives_state()) return not_now(errc::refused, "it is sending one to another node");
  return {};
}

void stream_links::end_those(const error& why, const std::function<bool(const peer&)>& which) {
  for (const auto& [process, one] : table_.broken())
    if (which({process, {}})) one->handle_end(why, false);
  for (const auto& [id, one] : open_) {
    if (!which(one)) continue;
    stream_ptr stream;
    if (table_.find(id, stream) && stream) stream->handle_end(why, false);
    strand_.transport->close(id, why);
  }
}

}  // namespace hauberk::engine
