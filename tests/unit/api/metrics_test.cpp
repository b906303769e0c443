// Histograms, the table of metrics, and the page for a Prometheus server read the way such a server reads it.
#include "hauberk/metrics.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <array>
#include <bit>
#include <map>
#include <regex>
#include <set>
#include <sstream>
#include <string>

#include "api/metrics/metrics.hpp"

namespace hauberk {
namespace {

using namespace std::chrono_literals;
using testing::DoubleNear;
using testing::HasSubstr;
using testing::Not;

TEST(Histogram, ABucketHoldsWhatTookAtMostItsBound) {
  histogram times;
  times.add(0ns);
  times.add(16us);
  times.add(16us + 1ns);
  times.add(32us);
  times.add(8388608us);
  times.add(1h);
  EXPECT_EQ(times.counts.front(), 2U);
  EXPECT_EQ(times.counts[1], 2U);
  EXPECT_EQ(times.counts[histogram::bounds_count - 1], 1U);
  EXPECT_EQ(times.counts.back(), 1U);
  EXPECT_EQ(times.count(), 6U);
  EXPECT_DOUBLE_EQ(histogram::bound(histogram::bounds_count - 1), 8.388608);
}

TEST(Histogram, AQuantileIsWithinItsBucket) {
  histogram times;
  EXPECT_EQ(times.quantile(0.5), 0);
  for (int i = 0; i < 99; ++i) times.add(100us);
  times.add(1s);
  EXPECT_THAT(times.quantile(0.5), DoubleNear(96e-6, 32e-6));
  EXPECT_THAT(times.quantile(0.999), DoubleNear(0.79, 0.27));
  times.add(1h);
  EXPECT_DOUBLE_EQ(times.quantile(1), 8.388608);
}

/// Sample by name and labels; fails for what such a server would not take.
std::map<std::string, double> read(const std::string& page) {
  static const std::regex sample(
      R"re(([a-z_0-9]+)(\{(?:[a-z]+="(?:[^"\\\n]|\\[n"\\])*",?)*\}) ([-+.e0-9]+))re");
  std::map<std::string, double> found;
  std::set<std::string> typed;
  std::istringstream lines(page);
  for (std::string line; std::getline(lines, line);) {
    if (line.starts_with("# TYPE ")) {
      const auto name = line.substr(7, line.find(' ', 7) - 7);
      EXPECT_TRUE(typed.insert(name).second) << name << " is described twice";
    }
    if (line.starts_with('#')) continue;
    std::smatch parts;
    if (!std::regex_match(line, parts, sample)) {
      ADD_FAILURE() << "no sample: " << line;
      continue;
    }
    const std::string name = parts[1];
    const std::string family = std::regex_replace(name, std::regex("_(bucket|sum|count)$"), "");
    EXPECT_TRUE(typed.contains(name) || typed.contains(family)) << name << " has no type";
    EXPECT_TRUE(found.emplace(name + parts[2].str(), std::stod(parts[3])).second) << "twice: " << line;
  }
  return found;
}

TEST(Prometheus, EverySampleHasATypeAndItsLabels) {
  metrics from;
  from.group = "ledger";
  from.node = "db\"1\\";
  from.members = 3;
  from.refused.chain = 7;
  from.commit_time.add(20us);
  from.commit_time.add(1h);
  const std::string page = from.prometheus();
  const auto samples = read(page);
  const std::string of = R"(group="ledger",node="db\"1\\")";
  EXPECT_EQ(samples.at("hauberk_members{" + of + "}"), 3);
  EXPECT_EQ(samples.at("hauberk_links_refused_total{" + of + ",reason=\"chain\"}"), 7);
  EXPECT_EQ(samples.at("hauberk_commit_seconds_bucket{" + of + ",le=\"1.6e-05\"}"), 0);
  EXPECT_EQ(samples.at("hauberk_commit_seconds_bucket{" + of + ",le=\"3.2e-05\"}"), 1);
  EXPECT_EQ(samples.at("hauberk_commit_seconds_bucket{" + of + ",le=\"+Inf\"}"), 2);
  EXPECT_EQ(samples.at("hauberk_commit_seconds_count{" + of + "}"), 2);
  EXPECT_NEAR(samples.at("hauberk_commit_seconds_sum{" + of + "}"), 3600, 0.001);
  EXPECT_THAT(page, Not(HasSubstr("certificate_end"))) << "an end that is not known is no time";
}

/// A server drops a page that is not.
TEST(Prometheus, LabelsAreUtf8WhateverPeopleTyped) {
  metrics from;
  from.group = "gr\xf6\xdf\x65r";  // Latin-1
  from.node = "gr\xc3\xb6\xc3\x9f\x65r";
  EXPECT_THAT(
      from.prometheus(),
      HasSubstr("hauberk_members{group=\"gr\xef\xbf\xbd\xef\xbf\xbd\x65r\",node=\"" + from.node + "\"} 0\n"));
}

/// Each member that a row names has a value of its own.
engine::snapshot busy_node() {
  engine::snapshot node;
  std::uint64_t next = 1000;
  for (const metric_section& section : metric_sections())
    for (const metric_row& row : section.rows) {
      if (const auto* number = std::get_if<std::uint64_t engine::snapshot::*>(&row.source))
        node.** number = ++next;
      if (const auto* number = std::get_if<std::uint64_t replica::status::*>(&row.source))
        node.group.** number = ++next;
      if (const auto* date = std::get_if<std::int64_t engine::snapshot::*>(&row.source))
        node.** date = static_cast<std::int64_t>(++next);
      if (const auto* times = std::get_if<histogram engine::snapshot::*>(&row.source)) {
        (node.**times).counts.fill(++next);
        (node.**times).sum_ns = ++next;
      }
    }
  for (std::uint64_t& count : node.refused_by) count = ++next;
  node.group.primary = node.group.is_throttled = true;
  node.group.as = replica::role::leader;
  node.group.mesh_incomplete = 2;
  node.throttled_time = 1500ms;
  node.history_file_age = 1min;
  return node;
}

TEST(MetricTable, EachRowIsInThePrometheusTextAndCanBeReadByName) {
  const engine::snapshot node = busy_node();
  const std::string page = prometheus_of(node, "g", "n");
  const auto samples = read(page);
  for (const metric_section& section : metric_sections())
    for (const metric_row& row : section.rows) {
      const std::string name(row.name);
      SCOPED_TRACE(name);
      EXPECT_TRUE(name.starts_with("hauberk_"));
      EXPECT_EQ(name.ends_with("_total"), page.find("# TYPE " + name + " counter\n") != std::string::npos);
      const auto expect_equal = [&](const std::string& sample) {
        EXPECT_EQ(metric_named(sample, node).value(), samples.at(sample + R"({group="g",node="n"})"));
      };
      if (prometheus_type(row) == "histogram") {
        expect_equal(name + "_count");
        expect_equal(name + "_sum");
      } else if (row.unit != metric_unit::refusals) {
        expect_equal(name);
      }
    }
  EXPECT_THAT(page, HasSubstr("# HELP hauberk_segment This node's segment (gmcast.segment).\n"));
  EXPECT_EQ(metric_named("hauberk_throttled_seconds_total", node).value(), 1.5);
  EXPECT_EQ(metric_named("hauberk_history_file_seconds", node).value(), 60);
  EXPECT_EQ(metric_named("hauberk_links_refused_total", node).value(), node.links_refused);
}

TEST(MetricTable, OtherNamesAreRefused) {
  for (const char* name :
       {"", "members", "hauberk_member", "hauberk_members_count", "hauberk_run_seconds_bucket"})
    EXPECT_THAT(metric_named(name, {}).error().text, HasSubstr("unknown metric")) << name;
  EXPECT_THAT(metric_named("hauberk_run_seconds", {}).error().text, HasSubstr("hauberk_run_seconds_sum"));
}

TEST(MetricTable, TheStructsGetEveryValue) {
  const engine::snapshot node = busy_node();
  const metrics in_cxx = metrics_of(node, "g", "n");
  EXPECT_THAT(read(in_cxx.prometheus()), testing::IsSubsetOf(read(prometheus_of(node, "g", "n"))));
  hauberk_metrics in_c{};
  in_c.struct_size = sizeof in_c;
  fill_c_struct(in_cxx, in_c);
  EXPECT_THAT((std::bit_cast<std::array<std::uint64_t, sizeof in_c / 8>>(in_c)),
              testing::Each(testing::Ne(0U)));
  EXPECT_EQ(in_c.history_start, node.group.log_start);
  EXPECT_EQ(in_c.refused_timed_out, node.refused_by[static_cast<std::size_t>(tls::check::time)]);
  EXPECT_EQ(in_c.run_time.sum_ns, node.run_time.sum_ns);
}

TEST(Metrics, DurabilityChangesFromTheVoteOfANewKeeperOn) {
  engine::snapshot node;
  node.group.durable = replica::durability::on;
  node.keepers = {{"db1", true, 5}, {"db2", false, 0}};
  EXPECT_EQ(*metric_named("hauberk_durable_changing", node), 0) << "db2 is only away";
  node.keepers.back().is_becoming_one = true;
  EXPECT_EQ(*metric_named("hauberk_durable_changing", node), 1);
}

TEST(Prometheus, TheSpoolIsLeftOutWithoutAHistoryFile) {
  engine::snapshot node = busy_node();
  node.history_file_start = 0;
  EXPECT_THAT(prometheus_of(node, "g", "n"), Not(HasSubstr("hauberk_spool")));
}

}  // namespace
}  // namespace hauberk
