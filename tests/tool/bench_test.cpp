// `hauberk bench` as a process. No test depends on which cipher is faster here.
#include <gmock/gmock.h>

#include <fstream>
#include <nlohmann/json.hpp>
#include <random>

#include "tool/process.hpp"

namespace hauberk::test {
namespace {

TEST(Bench, EndsWithOptionsThatANodeTakes) {
  process run({"bench", "--seconds", "0.3", "--line", "10"});
  ASSERT_EQ(run.wait_exit(), 0) << run.err();
  EXPECT_THAT(run.err(), testing::HasSubstr("round 9 of 9"));
  const std::string chosen = run.lines().back();
  EXPECT_THAT(chosen, testing::MatchesRegex("(socket.ssl_cipher=TLS_.*; )?socket.ssl_compression=zstd.*"));
  test_ca ca;
  const node_files files = ca.node("a");
  process node({"node", "--bootstrap", "--options",
                "group.name=g; pc.durable=no; node.name=a; gmcast.listen_addr=127.0.0.1:0; socket.ssl_cert=" +
                    files.cert + "; socket.ssl_key=" + files.key + "; socket.ssl_ca=" + files.ca + "; " +
                    chosen});
  node.end_input();
  EXPECT_EQ(node.wait_exit(), 0) << node.err();
}

TEST(Bench, MeasuresTheSample) {
  const temp_dir folder;
  std::string noise(100'001, 0);
  std::ranges::generate(noise, [dice = std::mt19937(1)]() mutable { return static_cast<char>(dice()); });
  std::ofstream(folder / "noise") << noise;
  process run({"bench", "--seconds", "0.3", "--line", "10", "--size", "3000", "--json", "--sample",
               folder / "noise"});
  ASSERT_EQ(run.wait_exit(), 0) << run.err();
  const auto said = nlohmann::json::parse(run.out());
  EXPECT_THAT(said["options"].get<std::string>(), testing::Not(testing::HasSubstr("compression")));
  EXPECT_EQ(said["ciphers"].size() + said["missing_ciphers"].size(), 8U);
  for (const auto& one : said["ciphers"]) EXPECT_GT(one["mib_per_second"].get<double>(), 0);
  for (const auto& one : said["compressions"]) EXPECT_NEAR(one["ratio"].get<double>(), 1, 0.01);
}

TEST(Bench, SaysWhatIsWrongWithASample) {
  const temp_dir folder;
  std::ofstream(folder / "short") << "abc";
  for (const auto& [name, why] :
       {std::pair{"short", "has 3 bytes"}, {"none", "No such file"}, {"", "directory"}}) {
    process run({"bench", "--sample", folder / name});
    EXPECT_EQ(run.wait_exit(), 3);
    EXPECT_THAT(run.err(), testing::HasSubstr(why));
  }
}

}  // namespace
}  // namespace hauberk::test
