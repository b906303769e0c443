#include "wire/mesh_frames.hpp"

#include <algorithm>
#include <charconv>
#include <string_view>

#include "base/assert.hpp"
#include "base/format.hpp"
#include "wire/bounds.hpp"
#include "wire/putter.hpp"

namespace hauberk::wire {
namespace {

// The year 9999: no sum of two overflows, and no day is too far to be written.
constexpr std::int64_t clock_most = 253402300799;
constexpr std::size_t digest_bytes = 32;
constexpr std::size_t told_roster_max = limits::roster_max + limits::invitations_max + 1;  // and the sender

std::int64_t take_clock(std::int64_t from) { return std::clamp<std::int64_t>(from, 0, clock_most); }

template <typename Repeated>
void put_lists(Repeated* into, const std::vector<base::list_id>& all) {
  for (const base::list_id& one : all) {
    if (static_cast<std::size_t>(into->size()) == limits::lists_max) break;
    HAUBERK_ASSERT(one.issuer.size() == limits::sha256_bytes && one.digest.size() == limits::sha256_bytes &&
                       one.number.size() <= limits::list_number_bytes_max,
                   "revocation lists are checked where they come in");
    ListId& made = *into->Add();
    made.set_issuer(one.issuer);
    made.set_number(one.number);
    made.set_this_update(one.this_update);
    made.set_digest(one.digest);
  }
}

template <typename Repeated>
std::vector<base::list_id> take_lists(taker& with, const Repeated& from) {
  return with.list("the number of revocation lists", from, limits::lists_max, [&](const ListId& one) {
    return base::list_id{
        with.sha256("the issuer of a revocation list", one.issuer()),
        with.text("the length of a list's number", one.number(), limits::list_number_bytes_max),
        take_clock(one.this_update()), with.sha256("the digest of a revocation list", one.digest())};
  });
}

/// As hexadecimal digits in memory, as bytes on the wire.
void put_digest(std::string* into, std::string_view hex) {
  into->clear();
  if (hex.size() != 2 * digest_bytes) return;
  for (std::size_t i = 0; i < digest_bytes; ++i) {
    std::uint8_t byte = 0;
    const char* const at = hex.data() + 2 * i;
    const auto [end, problem] = std::from_chars(at, at + 2, byte, 16);
    if (problem != std::errc() || end != at + 2) return into->clear();
    *into += static_cast<char>(byte);
  }
}

std::string take_digest(taker& with, const std::string& from) {
  if (!from.empty() && from.size() != digest_bytes) {
    with.fail("a digest has " + std::to_string(digest_bytes) + " bytes or none, got " +
              std::to_string(from.size()));
    return {};
  }
  return base::hex(std::as_bytes(std::span(from)));
}

template <typename Repeated>
void put_anchors(Repeated* into, const std::vector<base::anchor_id>& all) {
  for (const base::anchor_id& one : all) {
    if (static_cast<std::size_t>(into->size()) == limits::anchors_told_max) break;
    AnchorId& made = *into->Add();
    put_digest(made.mutable_fingerprint(), one.fingerprint);
    put_digest(made.mutable_identity(), one.identity);
    made.mutable_words()->assign(one.words, 0, limits::anchor_words_bytes_max);
  }
}

template <typename Repeated>
std::vector<base::anchor_id> take_anchors(taker& with, const Repeated& from) {
  return with.list("the number of trust anchors", from, limits::anchors_told_max, [&](const AnchorId& one) {
    return base::anchor_id{
        take_digest(with, one.fingerprint()), take_digest(with, one.identity()),
        with.text("the length of an anchor's name", one.words(), limits::anchor_words_bytes_max)};
  });
}

void put_word(std::string* into, const std::string& word) { into->assign(word, 0, word_bytes_max); }

/// Names that OpenSSL has for things: they go to logs and terminals as they are.
std::string take_word(taker& with, const char* what, const std::string& from) {
  if (std::ranges::any_of(from, [](char c) { return c < '!' || c > '~'; }))
    with.fail(std::string(what) + " has only letters, digits and signs");
  return with.text(what, from, word_bytes_max);
}

template <typename Message>
std::optional<std::uint8_t> take_segment(taker& with, const Message& from) {
  if (!from.has_segment() || !with.check("a segment", from.segment(), UINT8_MAX)) return std::nullopt;
  return static_cast<std::uint8_t>(from.segment());
}

void put(ToldLink* into, const mesh::told_link& what) {
  wire::put(into->mutable_process(), what.process);
  put_word(into->mutable_version(), what.version);
  put_word(into->mutable_cipher(), what.cipher);
  put_word(into->mutable_group(), what.group);
  put_digest(into->mutable_policy(), what.policy);
  put_digest(into->mutable_fingerprint(), what.fingerprint);
  into->set_since(what.since);
  into->set_echo_us(what.echo_us);
  into->set_round_trip_us(what.round_trip_us);
  into->set_sent_bytes(what.sent_bytes);
}

void put(LinkReport* into, const mesh::link_report& what) {
  HAUBERK_ASSERT(what.mine.size() <= limits::members_max, "a report is bounded");
  for (const mesh::told_link& one : what.mine) put(into->add_mine(), one);
  if (what.segment) into->set_segment(*what.segment);
  into->set_wants_durability(what.wants_durability);
  into->set_clock_us(what.clock_us);
}

mesh::told_link take(taker& with, const ToldLink& from) {
  return {with.id(from.process()),
          take_word(with, "the name of a TLS version", from.version()),
          take_word(with, "the name of a cipher", from.cipher()),
          take_word(with, "the name of a group", from.group()),
          take_digest(with, from.policy()),
          take_digest(with, from.fingerprint()),
          take_clock(from.since()),
          from.echo_us(),
          from.round_trip_us(),
          from.sent_bytes()};
}

void put(MemberState* into, const mesh::member_state& what) {
  into->set_position(what.position);
  into->set_weight(what.weight);
  into->set_weight_wanted(what.weight_wanted);
  into->set_is_leader(what.is_leader);
  into->set_is_arbitrator(what.is_arbitrator);
  into->set_is_catching_up(what.is_catching_up);
  into->set_is_silent(what.is_silent);
  into->set_is_behind(what.is_behind);
  into->set_backlog_bytes(what.backlog_bytes);
  into->mutable_delays()->set_lag_ms(what.lag_ms);
  into->mutable_delays()->set_stall_ms(what.stall_ms);
  into->mutable_delays()->set_is_lagging(what.is_lagging);
}

mesh::member_state take(taker& with, const MemberState& from) {
  return {from.position(),        with.weight(from.weight()), with.weight(from.weight_wanted()),
          from.is_leader(),       from.is_arbitrator(),       from.is_catching_up(),
          from.is_silent(),       from.is_behind(),           from.backlog_bytes(),
          from.delays().lag_ms(), from.delays().stall_ms(),   from.delays().is_lagging()};
}

/// Fills a greeting up, with the two or three bytes in mind that go ahead of the frame.
void pad(const Frame& frame, std::string& padding) {
  constexpr std::size_t ahead = 3, wanted = hello_bytes_least - ahead;
  if (frame.ByteSizeLong() >= wanted) return;
  padding.resize(wanted);
  padding.resize(wanted - std::min(wanted, frame.ByteSizeLong() - wanted));
}

}  // namespace

// ---- greeting and peers ----

void put(Frame& frame, const mesh::hello& what) {
  HAUBERK_ASSERT(what.policy_text.size() <= policy_text_bytes_max, "a policy text fits in a hello");
  auto& into = *frame.mutable_hello();
  into.set_protocol_min(what.protocol_min);
  into.set_protocol_max(what.protocol_max);
  put_name(into.mutable_group(), what.group);
  put_name(into.mutable_name(), what.name);
  put(into.mutable_process(), what.process);
  put_address(into.mutable_address(), what.address);
  put_name(into.mutable_policy_digest(), what.policy_digest);
  *into.mutable_policy_text() = what.policy_text;
  into.set_permits_plaintext(what.permits_plaintext);
  into.set_is_visitor(what.is_visitor);
  into.set_clock(what.clock);
  put_lists(into.mutable_lists(), what.lists);
  into.set_is_stream(what.is_stream);
  put_name(into.mutable_purpose(), what.purpose);
  into.set_asks_state(what.asks_state);
  put_anchors(into.mutable_anchors(), what.anchors);
  into.set_is_member(what.is_member);
  into.set_policy_number(what.policy_number);
  if (!what.stream.is_nil()) put(into.mutable_stream(), what.stream);
  into.set_goes_on(what.goes_on);
  into.set_keeps_streams(true);
  if (what.asks_past) {
    into.set_asks_past(true);
    if (!what.asks_past->history.is_nil()) put(into.mutable_past_history(), what.asks_past->history);
    into.set_past_position(what.asks_past->position);
  }
  if (what.has) {
    put(into.mutable_state_history(), what.has->history);
    into.set_state_position(what.has->position);
  }
  into.set_segment(what.segment);
  put_digest(into.mutable_secret(), what.secret);
  put_digest(into.mutable_secret_digest(), what.secret_digest);
  into.set_has_peers(what.has_peers);
  pad(frame, *into.mutable_padding());
}

void put(Frame& frame, const mesh::welcome&) { frame.mutable_welcome(); }

void put(Frame& frame, const mesh::goodbye& what) {
  frame.mutable_goodbye()->set_reason(what.reason);
  put_text(frame.mutable_goodbye()->mutable_text(), what.text);
  put_digest(frame.mutable_goodbye()->mutable_secret_digest(), what.secret_digest);
  if (what.policy == mesh::told_policy()) return;
  HAUBERK_ASSERT(what.policy.text.size() <= policy_text_bytes_max, "a policy text fits in a goodbye");
  ToldPolicy& told = *frame.mutable_goodbye()->mutable_policy();
  *told.mutable_text() = what.policy.text;
  put_anchors(told.mutable_anchors(), what.policy.anchors);
  told.set_is_member(what.policy.is_member);
  told.set_number(what.policy.number);
}

void put(Frame& frame, const mesh::peers& what) {
  auto& into = *frame.mutable_peers();
  for (const auto& peer : what.known) {
    if (static_cast<std::size_t>(into.known_size()) == peers_max) break;
    auto& made = *into.add_known();
    put(made.mutable_process(), peer.process);
    put_name(made.mutable_name(), peer.name);
    put_address(made.mutable_address(), peer.address);
    if (!peer.seen.empty()) put_address(made.mutable_seen(), peer.seen);
  }
  HAUBERK_ASSERT(what.roster.size() <= told_roster_max, "a roster is bounded");
  for (const mesh::admitted_node& node : what.roster) {
    AdmittedNode& added = *into.add_roster();
    put_name(added.mutable_name(), node.name);
    put_digest(added.mutable_secret_digest(), node.secret_digest);
    put_digest(added.mutable_key_digest(), node.key_digest);
    put_name(added.mutable_host(), node.host);
    added.set_has_peers(node.has_peers);
    added.set_is_invited(node.is_invited);
  }
}

mesh::hello take(taker& with, const Hello& from) {
  mesh::hello made;
  made.protocol_min = from.protocol_min();
  made.protocol_max = from.protocol_max();
  made.group = with.name(from.group());
  made.name = with.name(from.name());
  made.process = with.id(from.process());
  made.address = with.address(from.address());
  made.policy_digest = with.name(from.policy_digest());
  made.policy_text = with.text("the length of a policy", from.policy_text(), policy_text_bytes_max);
  made.permits_plaintext = from.permits_plaintext();
  made.is_visitor = from.is_visitor();
  made.clock = take_clock(from.clock());
  made.lists = take_lists(with, from.lists());
  made.is_stream = from.is_stream();
  made.purpose = with.name(from.purpose());
  made.asks_state = from.asks_state();
  made.anchors = take_anchors(with, from.anchors());
  made.is_member = from.is_member();
  made.policy_number = from.policy_number();
  if (!from.stream().empty()) made.stream = with.id(from.stream());
  made.goes_on = from.goes_on();
  made.segment = take_segment(with, from).value_or(0);
  made.secret = take_digest(with, from.secret());
  made.secret_digest = take_digest(with, from.secret_digest());
  made.has_peers = from.has_peers();
  if (from.asks_past()) {
    made.asks_past.emplace().position = from.past_position();
    if (!from.past_history().empty()) made.asks_past->history = with.id(from.past_history());
  }
  if (const uuid had = with.id(from.state_history()); !had.is_nil()) made.has = {had, from.state_position()};
  return made;
}

mesh::goodbye take(taker& with, const Goodbye& from) {
  const ToldPolicy& told = from.policy();
  return {from.reason(),
          with.reason(from.text()),
          {with.text("the length of a policy", told.text(), policy_text_bytes_max),
           take_anchors(with, told.anchors()), told.is_member(), told.number()},
          take_digest(with, from.secret_digest())};
}

mesh::peers take(taker& with, const Peers& from) {
  const auto peer = [&](const Peer& one) {
    return mesh::peer_address{with.id(one.process()), with.name(one.name()), with.address(one.address()),
                              with.address(one.seen())};
  };
  const auto admitted = [&](const AdmittedNode& node) {
    return mesh::admitted_node{with.name(node.name()),
                               take_digest(with, node.secret_digest()),
                               take_digest(with, node.key_digest()),
                               with.name(node.host()),
                               node.has_peers(),
                               node.is_invited()};
  };
  return {with.list("the number of peers", from.known(), peers_max, peer),
          with.list("the number of admitted nodes", from.roster(), told_roster_max, admitted)};
}

// ---- visitors ----

void put(Frame& frame, const mesh::visitor_request& what) {
  HAUBERK_ASSERT(what.options.size() <= policy_text_bytes_max, "options are checked where they come in");
  auto& into = *frame.mutable_visitor_request();
  *into.mutable_options() = what.options;
  into.set_is_trial(what.is_trial);
  into.set_asks_links(what.asks_links);
  into.set_reloads(what.reloads);
}

void put(Frame& frame, const mesh::visitor_answer& what) {
  frame.mutable_visitor_answer()->set_reason(what.reason);
  put_text(frame.mutable_visitor_answer()->mutable_text(), what.text);
  if (!what.group) return;
  auto& group = *frame.mutable_visitor_answer()->mutable_group();
  group.set_is_primary(what.group->is_primary);
  put(group.mutable_history(), what.group->history);
  group.set_view_number(what.group->view_number);
}

mesh::visitor_request take(taker& with, const VisitorRequest& from) {
  return {with.text("the length of a visitor's options", from.options(), policy_text_bytes_max),
          from.is_trial(), from.asks_links(), from.reloads()};
}

mesh::visitor_answer take(taker& with, const VisitorAnswer& from) {
  mesh::visitor_answer made{from.reason(), with.reason(from.text())};
  if (from.has_group())
    made.group = {from.group().is_primary(), with.id(from.group().history()), from.group().view_number()};
  return made;
}

// ---- who is linked how ----

void put(Frame& frame, const mesh::link_report& what) { put(frame.mutable_link_report(), what); }

void put(Frame& frame, const mesh::member_report& what) {
  auto& into = *frame.mutable_member_report();
  put(into.mutable_process(), what.process);
  put_name(into.mutable_name(), what.name);
  into.mutable_subject()->assign(what.subject, 0, subject_bytes_max);
  for (const std::string& name : what.names) {
    if (static_cast<std::size_t>(into.names_size()) == certificate_names_max) break;
    into.add_names()->assign(name, 0, subject_bytes_max);
  }
  put_digest(into.mutable_fingerprint(), what.fingerprint);
  into.set_not_after(what.not_after);
  put(into.mutable_links(), what.links);
  put_address(into.mutable_address(), what.address);
  if (what.state) put(into.mutable_state(), *what.state);
}

mesh::link_report take(taker& with, const LinkReport& from) {
  return {with.list("the number of links in a report", from.mine(), limits::members_max,
                    [&](const ToldLink& one) { return take(with, one); }),
          take_segment(with, from), from.clock_us(), from.wants_durability()};
}

mesh::member_report take(taker& with, const MemberReport& from) {
  constexpr const char* name_of_name = "the length of a name in a certificate";
  mesh::member_report made{
      with.id(from.process()),
      with.name(from.name()),
      with.text("the length of a subject", from.subject(), subject_bytes_max),
      with.list("the number of names in a certificate", from.names(), certificate_names_max,
                [&](const std::string& one) { return with.text(name_of_name, one, subject_bytes_max); }),
      take_digest(with, from.fingerprint()),
      take_clock(from.not_after()),
      take(with, from.links()),
      with.address(from.address())};
  if (from.has_state()) made.state = take(with, from.state());
  return made;
}

// ---- revocation lists ----

void put(Frame& frame, const mesh::lists& what) {
  put_lists(frame.mutable_lists()->mutable_in_force(), what.in_force);
}

void put(Frame& frame, const mesh::list_request& what) {
  frame.mutable_list_request()->set_issuer(what.issuer);
  frame.mutable_list_request()->set_takes_long(what.takes_long);
}

void put(Frame& frame, const mesh::list_answer&) { frame.mutable_list_answer(); }

mesh::lists take(taker& with, const Lists& from) { return {take_lists(with, from.in_force())}; }

mesh::list_request take(taker& with, const ListRequest& from) {
  return {with.sha256("the issuer of a revocation list", from.issuer()), from.takes_long()};
}

// ---- streams ----

void put(Frame& frame, const mesh::stream_data& what) {
  frame.mutable_stream_data()->set_is_last(what.is_last);
}

void put(Frame& frame, const mesh::stream_room& what) {
  auto& into = *frame.mutable_stream_room();
  into.set_upto(what.upto);
  into.set_has_all(what.has_all);
  put(into.mutable_history(), what.at.history);
  into.set_position(what.at.position);
  into.set_received(what.received);
  into.set_goes_on(what.goes_on);
  into.set_has_end(what.has_end);
  if (!what.view.empty()) into.set_view(what.view);
}

mesh::stream_room take(taker& with, const StreamRoom& from) {
  return {from.upto(),     from.has_all(), {with.id(from.history()), from.position()},
          from.received(), from.goes_on(), from.has_end(),
          from.view()};
}

}  // namespace hauberk::wire
