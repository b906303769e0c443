// A snapshot as metrics.
#include <functional>

#include "base/prometheus.hpp"
#include "hauberk/metrics.hpp"
#include "tool/monitor/web/documents.hpp"

namespace hauberk::tool::monitor {
namespace {

using base::prometheus::label;
using metric_value = std::optional<double>;

template <typename Number>
metric_value known_if(bool is_known, Number number) {
  return is_known ? metric_value(static_cast<double>(number)) : std::nullopt;
}

class exposition {
 public:
  explicit exposition(const snapshot& from) : from_(from), group_(label("group", from.expected.group)) {}

  std::string write() {
    write_group();
    write_members();
    write_traffic();
    write_links();
    write_segments();
    return std::move(text_);
  }

 private:
  void begin(std::string_view name, const char* help, const char* type = "") {
    name_ = name;
    text_ += base::prometheus::heading(name, help, type);
  }
  void add(const std::string& labels, metric_value value, const char* suffix = "") {
    if (value) text_ += base::prometheus::sample(std::string(name_) + suffix, group_ + labels, *value);
  }
  void of_group(const char* name, const char* help, metric_value value) {
    begin(name, help);
    add("", value);
  }
  void of_members(const char* name, const char* help,
                  const std::function<metric_value(const member_status&)>& read) {
    begin(name, help);
    for (const member_status& member : from_.members) add(label("member", member.name), read(member));
  }
  template <typename Read>
  void of_states(const char* name, const char* help, Read read) {
    of_members(name, help, [&](const member_status& member) {
      return member.report.state ? known_if(true, std::invoke(read, *member.report.state)) : std::nullopt;
    });
  }
  [[nodiscard]] std::string ends_of(const link_status& link) const {
    return label("member", from_.members[link.from].name) + label("peer", from_.members[link.to].name);
  }

  void write_group() {
    const bool is_primary = from_.primaries() > 0;
    of_group("hauberk_monitor_poll_timestamp_seconds",
             "When the monitor last asked the members, in Unix time.", known_if(true, from_.time_ms / 1000));
    of_group("hauberk_group_answering_members", "The number of members that answer the monitor.",
             known_if(true, from_.answering()));
    of_group("hauberk_group_primaries", "The number of sides with a quorum. It should be 1.",
             known_if(from_.answering() > 0, from_.primaries()));
    of_group("hauberk_group_members", "The number of members in the primary view.",
             known_if(is_primary, from_.size()));
    of_group("hauberk_group_expected_members", "The value of --members.",
             known_if(from_.expected.members != 0, from_.expected.members));
    of_group(
        "hauberk_group_view_number", "The number of the primary view.",
        known_if(is_primary, is_primary ? from_.sides.front().speaker->said.last.group->view_number : 0));
    of_group("hauberk_group_position", "The newest position in the log. Its rate is the commits per second.",
             from_.position);
    of_group("hauberk_group_ca_end_timestamp_seconds", "When the first CA in use expires, in Unix time.",
             known_if(from_.ca_ends != 0, from_.ca_ends));
    const wire::node_report* report = from_.best_report();
    of_group("hauberk_group_durable", "1 while commits are durable.",
             known_if(report != nullptr, report != nullptr && report->is_durable));
    begin("hauberk_group_finding", "1 for each finding on the page.");
    for (const finding& found : from_.findings)
      add(label("kind", found.kind) + label("level", name_of(found.level)) + label("subject", found.subject),
          1);
  }

  void write_members() {
    using state = mesh::member_state;
    of_members("hauberk_member_up", "1 if the member answers the monitor.",
               [](const member_status& member) { return known_if(true, member.own != nullptr); });
    of_members("hauberk_member_primary", "1 if the member is in a primary view.",
               [](const member_status& member) {
                 return known_if(member.is != standing::unreachable, member.is == standing::member);
               });
    of_members("hauberk_member_leader", "1 if the member is the leader.", [](const member_status& member) {
      const auto& current = member.report.state;
      return known_if(current.has_value(), current && current->is_leader && member.is == standing::member);
    });
    of_members("hauberk_member_segment", "The member's gmcast.segment.",
               [](const member_status& member) { return member.report.links.segment; });
    of_states("hauberk_member_weight", "The member's share in a quorum.", &state::weight);
    of_states("hauberk_member_silent", "1 if the other members do not hear the member.", &state::is_silent);
    of_states("hauberk_member_catching_up", "1 while the member catches up.", &state::is_catching_up);
    of_states("hauberk_member_slow", "1 while the member's backlog is above gcs.fc_limit.",
              &state::is_behind);
    of_states("hauberk_member_lagging", "1 while the member is further behind than its gcs.max_lag.",
              &state::is_lagging);
    of_states("hauberk_member_lag_seconds", "The age of the oldest commit that the member has not applied.",
              [](const state& is) { return is.lag_ms / 1e3; });
    of_states("hauberk_member_backlog_bytes", "Committed data that is waiting for the member's application.",
              &state::backlog_bytes);
    of_members("hauberk_member_desynced", "1 while the member is desynced, as a donor or for a backup.",
               [](const member_status& member) {
                 return known_if(member.numbers() != nullptr, member.is_desynced());
               });
    of_members("hauberk_member_lag_positions", "How many positions of the log the member has not received.",
               &member_status::behind);
    of_members("hauberk_member_certificate_end_timestamp_seconds",
               "When the member's certificate expires, in Unix time.", [](const member_status& member) {
                 return known_if(member.report.not_after != 0, member.report.not_after);
               });
  }

  void write_traffic() {
    const auto counter = [&](const char* name, const char* help, std::uint64_t wire::node_report::*field,
                             double unit) {
      of_members(name, help, [&](const member_status& member) {
        const wire::node_report* numbers = member.numbers();
        return numbers == nullptr ? std::nullopt : metric_value(static_cast<double>(numbers->*field) / unit);
      });
    };
    counter("hauberk_member_delivered_messages_total", "Messages that were delivered at the member.",
            &wire::node_report::delivered_messages, 1);
    counter("hauberk_member_delivered_bytes_total", "The size of those messages.",
            &wire::node_report::delivered_bytes, 1);
    counter("hauberk_member_throttled_seconds_total",
            "How long flow control has held back the member's broadcasts.", &wire::node_report::throttled_ns,
            1e9);
    begin("hauberk_member_commit_seconds",
          "The time until each of the member's broadcasts is committed and delivered.", "histogram");
    for (const member_status& member : from_.members) {
      const wire::node_report* numbers = member.numbers();
      if (numbers == nullptr || numbers->commit_buckets.size() != histogram::bounds_count + 1) continue;
      const std::string name = label("member", member.name);
      double count = 0;
      for (std::size_t i = 0; i < numbers->commit_buckets.size(); ++i) {
        count += static_cast<double>(numbers->commit_buckets[i]);
        const std::string bound =
            i < histogram::bounds_count ? fmt::format("{}", histogram::bound(i)) : "+Inf";
        add(name + label("le", bound), count, "_bucket");
      }
      add(name, static_cast<double>(numbers->commit_sum_ns) / 1e9, "_sum");
      add(name, count, "_count");
    }
  }

  void write_links() {
    begin("hauberk_link_up", "1 if both ends report the same link, and hear each other.");
    for (const link_status& link : from_.links)
      add(ends_of(link), known_if(link.state != link_state::unknown, link.state == link_state::up));
    begin("hauberk_link_info", "1 for each link, with its encryption. The labels are empty without TLS.");
    for (const link_status& link : from_.links)
      if (const auto& told = link.protection)
        add(ends_of(link) + label("version", told->version) + label("cipher", told->cipher) +
                label("key_exchange", told->group),
            1);
    begin("hauberk_link_round_trip_seconds", "The shortest recent round trip between the two processes.");
    for (const link_status& link : from_.links)
      if (link.round_trip) add(ends_of(link), link.round_trip->least_us / 1e6);
    begin("hauberk_link_smoothed_round_trip_seconds",
          "TCP's mean round trip, including delayed acknowledgements, but at least the shortest round trip.");
    for (const link_status& link : from_.links)
      if (link.round_trip) add(ends_of(link), link.round_trip->smoothed_us / 1e6);
  }

  void write_segments() {
    begin("hauberk_link_cross_segment_bytes_total",
          "Bytes that the member has sent on its link to a peer in another segment. Both directions appear.");
    const auto add_direction = [&](const member_status& sender, const member_status& peer,
                                   std::optional<std::uint64_t> bytes) {
      const auto here = sender.report.links.segment, there = peer.report.links.segment;
      if (!bytes || !here || !there || here == there) return;
      add(label("member", sender.name) + label("peer", peer.name) + label("segment", std::to_string(*here)) +
              label("peer_segment", std::to_string(*there)),
          static_cast<double>(*bytes));
    };
    for (const link_status& link : from_.links) {
      add_direction(from_.members[link.from], from_.members[link.to], link.sent_bytes);
      add_direction(from_.members[link.to], from_.members[link.from], link.returned_bytes);
    }
  }

  const snapshot& from_;
  const std::string group_;
  std::string name_, text_;
};

}  // namespace

std::string prometheus_of(const snapshot& from) { return exposition(from).write(); }

}  // namespace hauberk::tool::monitor
