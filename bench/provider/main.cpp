// provider_bench: what a wsrep provider costs without a database. It plays the servers of one cluster for
// each provider that it is given, and loads these clusters in turns: write sets a second, and how long each
// takes.
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <filesystem>
#include <iostream>
#include <memory>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "bench/scratch.hpp"
#include "bench/usage.hpp"
#include "provider/node.hpp"
#include "support/process.hpp"

namespace hauberk::bench {
namespace {

using nlohmann::json;

struct parameters {
  std::vector<std::string> providers;
  std::vector<unsigned> clients{1, 4, 16};
  unsigned nodes = 3, rounds = 5;
  std::uint64_t bytes = 250, keys = 1;
  double seconds = 3;
  std::string options;
  bool is_plain = false, as_json = false;
};

// ---- one node, a process of its own ----

int run_node(const std::string& settings) {
  try {
    const json how = json::parse(settings);
    node one({how["provider"], how["name"], how["folder"], how["address"], how["options"], how["cluster"],
              how["founds"]});
    std::cout << "{}" << std::endl;
    for (std::string line; std::getline(std::cin, line);) {
      const json asked = json::parse(line);
      if (!asked.contains("clients")) {
        std::cout << json{{"cpu", cpu_seconds()}} << std::endl;
        continue;
      }
      const measured got = one.run({asked["clients"], asked["seconds"], asked["bytes"], asked["keys"]});
      std::cout << json{{"per_second", static_cast<double>(got.latency.total()) / got.seconds},
                        {"count", got.latency.total()},
                        {"p50_us", static_cast<double>(got.latency.quantile(0.5)) / 1e3},
                        {"p99_us", static_cast<double>(got.latency.quantile(0.99)) / 1e3},
                        {"failed", got.failed}}
                << std::endl;
    }
    return 0;
  } catch (const std::exception& problem) {
    std::cerr << problem.what() << std::endl;
    std::_Exit(1);  // a provider's threads may be anywhere
  }
}

// ---- a cluster ----

class cluster {
 public:
  cluster(const std::string& provider, const parameters& how) : authority_(folder_) {
    std::vector<unsigned> ports;
    std::string address = "gcomm://";
    for (unsigned i = 0; i < how.nodes; ++i) {
      unsigned port = free_port();
      while (std::ranges::count(ports, port) != 0) port = free_port();
      ports.push_back(port);
      address += (i == 0 ? "" : ",") + std::string("127.0.0.1:") + std::to_string(ports.back());
    }
    for (unsigned i = 0; i < how.nodes; ++i) {
      const std::string name = "n" + std::to_string(i + 1), port = std::to_string(ports[i]);
      std::filesystem::create_directory(folder_ / name);
      const auto files = authority_.issue(name);
      std::string options = "gmcast.listen_addr=tcp://127.0.0.1:" + port;
      options.append(";base_port=").append(port).append(";gcache.size=128M;ist.recv_addr=127.0.0.1:");
      options.append(std::to_string(free_port())).append(";");
      if (how.is_plain)
        options.append("socket.ssl=no");
      else
        options.append("socket.ssl_cert=" + files.cert + ";socket.ssl_key=" + files.key)
            .append(";socket.ssl_ca=" + authority_.cert());
      options.append(";").append(how.options);
      const json settings{{"provider", provider},
                          {"name", name},
                          {"folder", (folder_ / name) + "/"},
                          {"address", "127.0.0.1:" + port},
                          {"options", options},
                          {"cluster", address},
                          {"founds", i == 0}};
      nodes_.push_back(std::make_unique<process>(std::vector<std::string>{"--node", settings.dump()},
                                                 folder_ / (name + ".log")));
      hear(*nodes_.back());
    }
  }
  ~cluster() {
    for (auto& one : nodes_) one->end();  // all at once: nobody waits for a quorum
  }
  cluster(const cluster&) = delete;
  cluster& operator=(const cluster&) = delete;

  /// One round of load at the first node.
  json run(const parameters& how, unsigned clients) {
    const double before = cpu();
    nodes_.front()->write_line(json{
        {"clients", clients},
        {"seconds", how.seconds},
        {"bytes", how.bytes},
        {"keys", how.keys}}.dump());
    json got = hear(*nodes_.front());
    got["cpu_us"] = (cpu() - before) * 1e6 / std::max(got["count"].get<double>(), 1.0);
    return got;
  }

 private:
  json hear(process& from) {
    constexpr std::uint64_t patience = 120'000'000'000;
    const auto line = from.read_line(now_ns() + patience);
    if (line) return json::parse(*line);
    std::ifstream log(from.log());
    throw std::runtime_error("a node has ended:\n" + std::string(std::istreambuf_iterator<char>(log), {}));
  }
  double cpu() {
    double sum = 0;
    for (auto& one : nodes_) {
      one->write_line("{}");
      sum += hear(*one)["cpu"].get<double>();
    }
    return sum;
  }

  scratch folder_;
  authority authority_;
  std::vector<std::unique_ptr<process>> nodes_;
};

// ---- all of them, in turns ----

double median(std::vector<double> all) {
  std::ranges::sort(all);
  const std::size_t half = all.size() / 2;
  return all.size() % 2 == 1 ? all[half] : (all[half - 1] + all[half]) / 2;
}

json measure(const parameters& how) {
  std::vector<std::unique_ptr<cluster>> clusters;
  for (const std::string& provider : how.providers)
    clusters.push_back(std::make_unique<cluster>(provider, how));
  json results = json::array();
  for (const unsigned clients : how.clients) {
    std::vector<std::vector<json>> rounds(clusters.size());
    for (unsigned i = 0; i < how.rounds; ++i)
      for (std::size_t j = 0; j < clusters.size(); ++j) {
        const std::size_t which = (i + j) % clusters.size();  // nobody is always first
        rounds[which].push_back(clusters[which]->run(how, clients));
      }
    for (std::size_t i = 0; i < clusters.size(); ++i) {
      json one{{"provider", how.providers[i]}, {"clients", clients}, {"rounds", rounds[i]}};
      for (const char* const key : {"per_second", "p50_us", "p99_us", "cpu_us", "failed"}) {
        std::vector<double> values;
        for (const json& round : rounds[i]) values.push_back(round[key]);
        one[key] = median(values);
      }
      std::vector<double> ratios;
      for (std::size_t j = 0; j < rounds[i].size(); ++j)
        ratios.push_back(rounds[i][j]["per_second"].get<double>() /
                         std::max(rounds.back()[j]["per_second"].get<double>(), 1e-9));
      one["ratio_to_last"] = median(ratios);
      results.push_back(one);
    }
  }
  return results;
}

void print(const json& results) {
  std::cout << "clients  write sets/s  of the last  p50 µs   p99 µs   CPU µs each  provider\n";
  for (const json& one : results) {
    std::array<char, 160> line{};
    std::snprintf(line.data(), line.size(), "%7u  %12.0f  %10.2fx  %7.0f  %7.0f  %11.0f  ",
                  one["clients"].get<unsigned>(), one["per_second"].get<double>(),
                  one["ratio_to_last"].get<double>(), one["p50_us"].get<double>(),
                  one["p99_us"].get<double>(), one["cpu_us"].get<double>());
    std::cout << line.data() << std::filesystem::path(one["provider"].get<std::string>()).filename().string()
              << "\n";
  }
}

}  // namespace

static int run(int count, char** words) {
  if (count == 3 && std::string(words[1]) == "--node") return run_node(words[2]);
  CLI::App app("Measures wsrep providers without a database: a cluster for each, loaded in turns.");
  parameters how;
  app.add_option("provider", how.providers, "files, such as libhauberk_wsrep.so and libgalera_smm.so")
      ->required()
      ->check(CLI::ExistingFile);
  app.add_option("--nodes", how.nodes, "servers of each cluster")
      ->check(CLI::Range(1, 9))
      ->capture_default_str();
  app.add_option("--clients", how.clients, "clients at the first server, one figure a measurement")
      ->check(CLI::Range(1, 1000));
  app.add_option("--rounds", how.rounds, "medians are of so many")
      ->check(CLI::Range(1, 99))
      ->capture_default_str();
  app.add_option("--seconds", how.seconds, "length of a round")
      ->check(CLI::Range(0.1, 600.0))
      ->capture_default_str();
  app.add_option("--bytes", how.bytes, "of data in a write set")
      ->check(CLI::Range(1, 1 << 30))
      ->capture_default_str();
  app.add_option("--keys", how.keys, "rows that it touches")
      ->check(CLI::Range(1, 100000))
      ->capture_default_str();
  app.add_option("--options", how.options, "more of wsrep_provider_options");
  app.add_flag("--plain", how.is_plain, "without TLS");
  app.add_flag("--json", how.as_json, "every round, as one JSON array");
  CLI11_PARSE(app, count, words);
  try {
    catch_interruptions();
    const json results = measure(how);
    if (how.as_json)
      std::cout << results.dump(2) << "\n";
    else
      print(results);
    return 0;
  } catch (const std::exception& problem) {
    std::cerr << "provider_bench: " << problem.what() << "\n";
    return 1;
  }
}

}  // namespace hauberk::bench

int main(int count, char** words) { return hauberk::bench::run(count, words); }
