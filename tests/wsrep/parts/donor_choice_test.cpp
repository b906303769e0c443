// Which server gives a joiner its copy, and what is made of a script's address.
#include "wsrep/core/donor_choice.hpp"

#include <gmock/gmock.h>

#include <map>
#include <set>

#include "wsrep/core/copy_request.hpp"

namespace hauberk::wsrep {
namespace {

using donor_states = std::map<std::string, donor_state>;

/// The first server that accepts a request of a joiner in segment 2; empty if none does.
std::string chosen_donor(const std::string& setting, const donor_states& servers, std::uint32_t seed = 1) {
  std::vector<std::string> members;
  for (const auto& [name, state] : servers) members.push_back(name);
  for (const donor_request& request : donor_requests(donor_list::parse(setting), 2, members, seed))
    if (!refusal_to_donate(servers.at(request.member), request.purpose)) return request.member;
  return {};
}

constexpr donor_state far_donor{true, false, 1}, near_donor{true, false, 2}, failed_donor{true, true, 2},
    desynced_donor{false, false, 2};

TEST(DonorChoice, the_own_segment_comes_first_but_never_a_desynced_server) {
  EXPECT_EQ(chosen_donor("", {{"a", far_donor}, {"b", desynced_donor}, {"c", near_donor}}), "c");
  EXPECT_EQ(chosen_donor("", {{"a", desynced_donor}, {"b", far_donor}}), "b");
  EXPECT_EQ(chosen_donor("", {{"a", desynced_donor}}), "");
  EXPECT_EQ(chosen_donor("a,", {{"a", {true, false, 2, true}}, {"b", far_donor}}), "b") << "gcs.stateless";
  EXPECT_EQ(chosen_donor("", {{"a", {true, false, 22}}, {"b", near_donor}}), "b");
}

TEST(DonorChoice, named_servers_come_in_their_order_whatever_their_segment) {
  const donor_states servers{{"a", near_donor}, {"b", far_donor}, {"c@10.0.0.3:4568", far_donor}};
  EXPECT_EQ(chosen_donor("gone, b ,a", servers), "b");
  EXPECT_EQ(chosen_donor("d", {{"d~0a1b2c3d", far_donor}}), "d~0a1b2c3d");
  EXPECT_EQ(chosen_donor("d_0a1b2c3d", {{"d", near_donor}, {"d~0a1b2c3d", far_donor}}), "d~0a1b2c3d");
  EXPECT_EQ(chosen_donor("c_10.0.0.3_4568", servers), "c@10.0.0.3:4568");
  EXPECT_EQ(chosen_donor("c,b,", servers), "c@10.0.0.3:4568");
}

TEST(DonorChoice, only_a_trailing_comma_allows_other_servers) {
  const donor_states servers{{"a", near_donor}, {"b", desynced_donor}, {"gone2", near_donor}};
  for (const char* setting : {"b", "gone", "gone,b"})
    EXPECT_EQ(chosen_donor(setting, servers), "") << setting;
  for (const char* setting : {"b,", "gone, ", ","}) EXPECT_EQ(chosen_donor(setting, servers), "a") << setting;
}

TEST(DonorChoice, servers_that_may_not_give_still_learn_that_the_joiner_needs_a_copy) {
  const auto round = donor_requests(donor_list::parse("b"), 0, {"a", "b"}, 1);
  for (const donor_request& request : round) EXPECT_EQ(request.is_notice, request.member == "a");
  EXPECT_EQ(round.back().member, "a");
}

TEST(DonorChoice, servers_whose_copy_has_failed_come_last_and_take_turns) {
  EXPECT_EQ(chosen_donor("a,", {{"a", failed_donor}, {"b", far_donor}}), "b");
  EXPECT_EQ(chosen_donor("a", {{"a", failed_donor}, {"b", far_donor}}), "a");
  std::set<std::string> chosen;
  for (std::uint32_t seed = 0; seed < 20; ++seed)
    chosen.insert(chosen_donor("a,", {{"a", failed_donor}, {"b", failed_donor}}, seed));
  EXPECT_THAT(chosen, testing::ElementsAre("a", "b"));
}

TEST(DonorChoice, at_first_only_the_best_kind_of_server_is_asked) {
  const auto asked = [](const char* setting) {
    const donor_list list = donor_list::parse(setting);
    std::string requests;
    for (const donor_request& request : first_choice(list, donor_requests(list, 2, {"a", "b"}, 1)))
      requests += request.member + ": " + request.purpose + ";";
    return requests;
  };
  EXPECT_EQ(asked(""), "a: state reliable segment=2;b: state reliable segment=2;");
  EXPECT_EQ(asked("b,"), "b: state reliable;");
  EXPECT_EQ(asked("gone,"), "");
}

TEST(DonorChoice, a_joiner_of_an_older_version_gets_its_copy_from_any_synced_server) {
  EXPECT_FALSE(refusal_to_donate(failed_donor, "state"));
  EXPECT_TRUE(refusal_to_donate(desynced_donor, "state"));
}

/// What the donor's script is given for this address.
std::string relayed(const std::string& address) {
  const std::string request = std::string("own") + '\0' + address + '\0';
  const auto script = script_address::find(request);
  return script ? script->host + " as " + (with_port(request, *script, 9).c_str() + 4) : "as it is";
}

TEST(CopyRequest, the_script_is_told_the_name_that_it_would_have_expected_without_the_relay) {
  const auto named = [](const std::string& address) {
    auto script =
        script_address::find(std::string("mariabackup") + '\0' + address).value_or(script_address());
    script.name_certificate("10.0.0.1:4567");
    return script.before;
  };
  EXPECT_EQ(named("10.0.0.2:4444/xtrabackup_sst//1"), "10.0.0.2:@");
  EXPECT_EQ(named("db2:secret@10.0.0.2:4444"), "db2:secret@");
  for (const char* local : {"127.0.0.1:4444", "10.0.0.1:4444", "[fd00::2]:4444"})
    EXPECT_EQ(named(local), "") << local;
}

TEST(CopyRequest, only_an_address_with_one_port_is_relayed) {
  EXPECT_EQ(relayed("db3:4444"), "db3 as 127.0.0.1:9");
  EXPECT_EQ(relayed("[::1]:4444/module//1"), "::1 as 127.0.0.1:9/module//1");
  EXPECT_EQ(relayed("/CN=a:b/c@db3:4444/module"), "db3 as /CN=a:b/c@127.0.0.1:9/module");
  for (const char* other : {"db3", "", "/mnt/shared:1", "db3:/var/lib/mysql", "rsync://db3:4444/module",
                            "[::1]", "fd00::1", "db3:4444:4445", "db3:99999", "db3:4444-4448"})
    EXPECT_EQ(relayed(other), "as it is") << other;
}

}  // namespace
}  // namespace hauberk::wsrep
