// The options one by one, as servers from 11 on ask for them.
#include <algorithm>
#include <cstdlib>
#include <map>
#include <set>

#include "api/options/galera_keys.hpp"
#include "api/options/option_table.hpp"
#include "cluster.hpp"
#include "library.hpp"

namespace hauberk::test {
namespace {

struct told {
  int flags = 0;
  std::string text;
  double number = 0;
};
using told_list = std::map<std::string, told>;

class ProviderParameters : public ClusterTest {
 protected:
  static told_list list_of(played_server& server) {
    abi::parameter_list service{};
    EXPECT_EQ(
        library::loaded().symbol<int (*)(abi::parameter_list*)>("wsrep_init_config_service_v1")(&service), 0);
    told_list all;
    const auto note = [](const abi::parameter* one, void* context) {
      told& to = (*static_cast<told_list*>(context))[one->name];
      EXPECT_TRUE(to.text.empty()) << one->name << " comes twice";
      to.flags = one->flags;
      to.text = "a number";
      if ((one->flags & abi::is_truth) != 0)
        to.number = one->truth ? 1 : 0;
      else if ((one->flags & abi::is_whole) != 0)
        to.number = static_cast<double>(one->whole);
      else if ((one->flags & abi::is_real) != 0)
        to.number = one->real;
      else
        to.text = std::string("'") + one->text + "'";
      return abi::ok;
    };
    EXPECT_EQ(service.tell_all(&server.provider, note, &all), abi::ok);
    library::loaded().symbol<void (*)()>("wsrep_deinit_config_service_v1")();
    return all;
  }
};

// A server does not start with a variable that it does not know, and refuses to set one that is fixed.
TEST_F(ProviderParameters, are_all_that_options_can_have) {
  const auto server = make(0);
  server->load();
  const told_list all = list_of(*server);
  for (const options::row& one : options::rows()) {
    ASSERT_TRUE(all.contains(std::string(one.key))) << one.key;
    EXPECT_EQ((all.at(std::string(one.key)).flags & abi::is_fixed) != 0,
              one.change == options::change_kind::refused)
        << one.key;
  }
  std::set<std::string> variables;
  for (const auto& [key, what] : all) {
    EXPECT_TRUE(options::find(key) != nullptr || options::is_galera_key(key)) << key;
    std::string variable = key;
    std::ranges::replace(variable, '.', '_');
    EXPECT_TRUE(variables.insert(variable).second) << "two options are called " << variable;
  }
}

TEST_F(ProviderParameters, have_the_values_in_force) {
  all_.push_back(
      make(0, ";gcache.size=32M;pc.weight=3;pc.recovery=no;evs.keepalive_period=250ms;gcs.fc_factor=0.5"));
  ASSERT_TRUE(at(0).start(address(), true));
  const told_list all = list_of(at(0));
  EXPECT_EQ(all.at("gcache.size").number, 32 << 20);
  EXPECT_EQ(all.at("pc.weight").number, 3);
  EXPECT_EQ(all.at("pc.recovery").number, 0);
  EXPECT_EQ(all.at("pc.wait_prim").number, 1);
  EXPECT_EQ(all.at("evs.keepalive_period").number, 0.25);
  EXPECT_EQ(all.at("evs.suspect_timeout").number, 5);
  EXPECT_EQ(all.at("gcs.fc_factor").number, 0.5);
  EXPECT_EQ(all.at("repl.causal_read_timeout").number, 30);
  EXPECT_EQ(all.at("node.name").text, "'n1'");
  EXPECT_EQ(all.at("group.name").text, "'played'");
}

// SET GLOBAL of such a variable: the server writes numbers its own way.
TEST_F(ProviderParameters, can_be_set_as_servers_write_them) {
  start(1);
  auto& provider = at(0).provider;
  for (const char* one : {"evs.inactive_timeout=20.000000;", "repl.causal_read_timeout=12.500000;",
                          "gcs.fc_factor=0.500000;", "pc.weight=2;", "pc.ignore_sb=1;"})
    EXPECT_EQ(provider.options_set(&provider, one), abi::ok) << one;
  const auto line = [&] {
    char* const text = provider.options_get(&provider);
    std::string copy = text;
    std::free(text);
    return copy;
  };
  for (const char* one : {"evs.inactive_timeout = 20.000000;", "repl.causal_read_timeout = 12.500000;",
                          "gcs.fc_factor = 0.500000;", "pc.weight = 2;", "pc.ignore_sb = 1;"})
    EXPECT_NE(line().find(one), std::string::npos) << one << " is not in " << line();
  for (int weight = 1; weight < 100; ++weight) {
    const std::string number = std::to_string(weight);
    ASSERT_EQ(provider.options_set(&provider, ("pc.weight=" + number).c_str()), abi::ok);
    ASSERT_NE(line().find("pc.weight = " + number + ";"), std::string::npos) << line();
  }
}

}  // namespace
}  // namespace hauberk::test
