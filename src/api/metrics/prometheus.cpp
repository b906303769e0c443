// Metrics as a Prometheus server reads them: text exposition format 0.0.4, `# HELP`, `# TYPE`, samples.
#include <array>
#include <charconv>
#include <string_view>
#include <utility>

#include "base/utf8.hpp"
#include "hauberk/metrics.hpp"

namespace hauberk {
namespace {

std::string escaped(std::string_view text) {
  std::string made;
  for (const char c : base::as_utf8(text)) {
    if (c == '\n') {
      made += "\\n";
      continue;
    }
    if (c == '"' || c == '\\') made += '\\';
    made += c;
  }
  return made;
}

std::string digits(double value) {
  std::array<char, 32> text{};
  return {text.data(), std::to_chars(text.data(), text.data() + text.size(), value).ptr};
}

class page {
 public:
  page(std::string_view group, std::string_view node)
      : labels_("group=\"" + escaped(group) + "\",node=\"" + escaped(node) + '"') {}

  void gauge(std::string_view name, std::string_view help, std::uint64_t value) {
    begin(name, help, "gauge");
    sample(name, "", std::to_string(value));
  }
  void counter(std::string_view name, std::string_view help, std::uint64_t value) {
    begin(name, help, "counter");
    sample(name, "", std::to_string(value));
  }
  void time(std::string_view name, std::string_view help, std::uint64_t ns) {
    begin(name, help, "counter");
    sample(name, "", digits(static_cast<double>(ns) / 1e9));
  }
  /// A moment in seconds since 1970; 0 = not known.
  void moment(std::string_view name, std::string_view help, std::int64_t value) {
    if (value == 0) return;
    begin(name, help, "gauge");
    sample(name, "", std::to_string(value));
  }
  void durations(std::string_view name, std::string_view help, const histogram& from) {
    begin(name, help, "histogram");
    const std::string each = std::string(name) + "_bucket";
    std::uint64_t so_far = 0;
    for (std::size_t i = 0; i < histogram::bounds_count; ++i) {
      so_far += from.counts[i];
      sample(each, ",le=\"" + digits(histogram::bound(i)) + '"', std::to_string(so_far));
    }
    so_far += from.counts.back();
    sample(each, ",le=\"+Inf\"", std::to_string(so_far));
    sample(std::string(name) + "_sum", "", digits(static_cast<double>(from.sum_ns) / 1e9));
    sample(std::string(name) + "_count", "", std::to_string(so_far));
  }
  void begin(std::string_view name, std::string_view help, std::string_view type) {
    text_.append("# HELP hauberk_").append(name).append(" ").append(help);
    text_.append("\n# TYPE hauberk_").append(name).append(" ").append(type).append("\n");
  }
  void sample(std::string_view name, std::string_view more, std::string_view value) {
    text_.append("hauberk_").append(name).append("{").append(labels_).append(more).append("} ");
    text_.append(value).append("\n");
  }

  std::string take() { return std::move(text_); }

 private:
  std::string labels_, text_;
};

void add_group(page& to, const metrics& from) {
  to.gauge("primary", "1 while this node has a quorum.", from.primary ? 1 : 0);
  to.gauge("leader", "1 while this node orders the messages.", from.leader ? 1 : 0);
  to.gauge("epoch", "Term of the leader.", from.epoch);
  to.gauge("view_number", "Number of the view in force.", from.view_number);
  to.gauge("members", "Members of that view.", from.members);
  to.gauge("history_start_position", "The first position that this node has in memory.", from.history_start);
  to.gauge("held_position", "Everything up to here is in this node's memory.", from.held);
  to.gauge("committed_position", "Everything up to here is held by a quorum.", from.committed);
  to.gauge("delivered_position", "Everything up to here was delivered here.", from.delivered);
  to.gauge("stable_position", "Everything up to here is held by all voting members.", from.stable);
  to.counter("elections_total", "Elections that this node stood for.", from.elections);
  to.gauge("mesh_incomplete", "Joining nodes kept out by a missing link, as the leader sees it.",
           from.mesh_incomplete);
}

void add_traffic(page& to, const metrics& from) {
  to.counter("broadcast_messages_total", "Broadcasts accepted from the application.",
             from.broadcast_messages);
  to.counter("broadcast_bytes_total", "Payload of these broadcasts.", from.broadcast_bytes);
  to.counter("delivered_messages_total", "Messages delivered here, from all members.",
             from.delivered_messages);
  to.counter("delivered_bytes_total", "Payload of these messages.", from.delivered_bytes);
  to.gauge("in_flight_bytes", "Payload of this node's broadcasts whose end is not yet known.",
           from.in_flight_bytes);
  to.gauge("window_bytes", "History in memory, for members that are behind or join.", from.window_bytes);
  if (from.history_file_start != 0) {
    to.gauge("history_file_start", "First position in the history file.", from.history_file_start);
    to.gauge("history_file_seconds", "How far back the history file goes, since this node's start.",
             from.history_file_seconds);
    to.gauge("spooled_bytes", "The part of the backlog that waits in the spool.", from.spooled_bytes);
    to.gauge("spool_file_bytes", "Disk space of the spool, for this node's application and for joiners.",
             from.spool_file_bytes);
  }
  to.gauge("backlog_bytes", "Committed payload that waits for this node's application.", from.backlog_bytes);
  to.gauge("throttled", "1 while broadcasts wait for a slow application or for room in the history.",
           from.throttled ? 1 : 0);
  to.counter("throttled_total", "How often broadcasts began to wait.", from.throttled_times);
  to.time("throttled_seconds_total", "How long broadcasts waited.", from.throttled_ns);
  to.counter("awaited_total", "How often broadcasts waited for this node's application.", from.awaited_times);
  to.counter("fetches_total", "Requests for payloads that had not arrived.", from.fetches);
  to.counter("refused_messages_total", "Protocol messages of members that did not fit the state.",
             from.refused_messages);
}

void add_links(page& to, const metrics& from) {
  to.gauge("links_up", "Peers with a link.", from.links_up);
  to.counter("links_dropped_total", "Links closed later, by a repeated check or for invalid data.",
             from.links_dropped);
  to.counter("dials_failed_total", "Connections that could not be made.", from.dials_failed);
  const refusals& by = from.refused;
  to.begin("links_refused_total", "Links that did not come up, by the check that failed.", "counter");
  for (const auto& [reason, count] : std::initializer_list<std::pair<std::string_view, std::uint64_t>>{
           {"foreign", by.foreign},
           {"parameters", by.parameters},
           {"no_certificate", by.no_certificate},
           {"chain", by.chain},
           {"date", by.date},
           {"revoked", by.revoked},
           {"identity", by.identity},
           {"version", by.version},
           {"group", by.group},
           {"policy", by.policy},
           {"not_allowed", by.not_allowed},
           {"host", by.host},
           {"frames", by.frames},
           {"crowded", by.crowded},
           {"timed_out", by.timed_out},
           {"by_peer", by.by_peer},
           {"other", by.other}})
    to.sample("links_refused_total", ",reason=\"" + std::string(reason) + '"', std::to_string(count));
}

void add_certificates(page& to, const metrics& from) {
  to.counter("reloads_total", "Reloads of certificates.", from.reloads);
  to.counter("reloads_failed_total", "Reloads that left the old certificates in force.", from.reloads_failed);
  to.moment("certificate_end_seconds", "End of this node's certificate, Unix time.", from.certificate_ends);
  to.moment("peer_certificates_end_seconds", "First end among the linked peers' certificates, Unix time.",
            from.peer_certificates_end);
  to.moment("anchors_end_seconds", "First end of a CA in use, Unix time.", from.anchors_end);
  to.moment("quorum_end_seconds", "From then on too few members have a valid certificate, Unix time.",
            from.quorum_ends);
}

}  // namespace

std::string metrics::prometheus() const {
  page made(group, node);
  add_group(made, *this);
  add_traffic(made, *this);
  add_links(made, *this);
  add_certificates(made, *this);
  made.durations("commit_seconds", "This node's broadcasts, until they are committed and delivered.",
                 commit_time);
  made.durations("run_seconds", "Runs of the engine's thread.", run_time);
  made.durations("state_file_seconds", "Writing the state file.", state_file_time);
  made.durations("outage_seconds", "Times without a quorum that are over.", outage_time);
  return made.take();
}

}  // namespace hauberk
