// `hauberk bench`: measures ciphers and compression on one link of this machine, and says which to choose.
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <iostream>
#include <memory>
#include <nlohmann/json.hpp>
#include <numeric>
#include <random>
#include <utility>
#include <vector>

#include "base/format.hpp"
#include "bench/drain.hpp"
#include "bench/link_channel.hpp"
#include "bench/payload.hpp"
#include "bench/usage.hpp"
#include "tool/bench/comparison.hpp"
#include "tool/commands.hpp"
#include "tool/exit_codes.hpp"
#include "tool/log.hpp"

namespace hauberk::tool {
namespace {

constexpr std::size_t bench_rounds = 9, batch_bytes = std::size_t{64} << 10U, sample_bytes_max = 8U << 20U;
constexpr double one_mib = 1U << 20U;

result<base::buffer> read_sample(const std::string& path) {
  if (path.empty()) return base::buffer::copy(bench::make_payload(sample_bytes_max / 8, true));
  const auto close_file = [](std::FILE* one) { std::fclose(one); };
  const std::unique_ptr<std::FILE, decltype(close_file)> file(std::fopen(path.c_str(), "rbe"));
  std::vector<std::byte> bytes(sample_bytes_max);
  if (file) bytes.resize(std::fread(bytes.data(), 1, bytes.size(), file.get()));
  if (!file || std::ferror(file.get()) != 0)
    return error(errc::bad_file, "--sample: cannot read " + path + ": " + std::strerror(errno));
  if (bytes.size() < batch_bytes)  // repeated to fill a batch, it would compress too well
    return error(errc::bad_file, fmt::format("--sample: {} has {} bytes, and at least {} are needed", path,
                                             bytes.size(), batch_bytes));
  return base::buffer::copy(bytes);
}

/// A link that is up, and the candidate that it is measured for.
class trial {
 public:
  trial(const bench::shape& how, const bench::cipher& with, const bench::materials& from)
      : write_bytes_(how.write_bytes()), link_(bench::make_link(how, with, from)), receiver_(*link_) {
    send(4);
    receiver_.wait(sent_);
  }

  void measure(double seconds, candidate& into) {
    const std::uint64_t before = sent_, began = bench::now_ns();
    const double cpu = bench::cpu_seconds();
    const auto elapsed = [began] { return 1e-9 * static_cast<double>(bench::now_ns() - began); };
    do send(std::max<std::size_t>(1, 4 * batch_bytes / write_bytes_));
    while (elapsed() < seconds);
    receiver_.wait(sent_);
    const double mib = static_cast<double>(sent_ - before) / one_mib;
    into.mib_per_second.push_back(mib / elapsed());
    into.cpu_seconds_per_gib.push_back((bench::cpu_seconds() - cpu) * 1024 / mib);
  }

 private:
  void send(std::size_t writes) {
    link_->send(writes);
    sent_ += writes * write_bytes_;
  }

  const std::size_t write_bytes_;
  const std::unique_ptr<bench::channel> link_;
  bench::drain receiver_;
  std::uint64_t sent_ = 0;
};

struct bench_field {
  std::vector<candidate> ciphers, compressions;
  std::vector<std::string> missing;            ///< ciphers that this OpenSSL does not offer
  std::vector<std::unique_ptr<trial>> trials;  ///< for the ciphers, then for the compressions
};

// The certificates are removed before the long part, which may be interrupted.
bench_field connect_all(bench::shape how) {
  const bench::materials certificates;
  bench_field made;
  const bench::cipher* first = nullptr;
  for (const bench::cipher& one : bench::ciphers) {
    try {
      made.trials.push_back(std::make_unique<trial>(how, one, certificates));
      made.ciphers.push_back({one.list, !one.is_tls12});
      if (first == nullptr) first = &one;
    } catch (const std::runtime_error&) {
      if (first == nullptr && &one == &bench::ciphers.back()) throw;
      made.missing.push_back(one.list);
    }
  }
  made.trials.push_back(std::make_unique<trial>(how, bench::cipher{}, certificates));
  made.ciphers.push_back({"(no TLS)", false});
  using wire::algorithm;
  const std::array<std::pair<const char*, wire::compression>, 5> compressions{
      {{"none", {}},
       {"lz4", {algorithm::lz4}},
       {"zstd:1", {algorithm::zstd, 1}},
       {"zstd", {algorithm::zstd}},
       {"zstd:9", {algorithm::zstd, 9}}}};
  for (const auto& [name, compression] : compressions) {
    const auto ratio = [&, with = compression](std::size_t batch) {
      const bench::shape plain{how.message_bytes, batch, false, {}, how.sample};
      bench::shape packed = plain;
      packed.compression = with;
      return static_cast<double>(bench::frame_bytes(plain)) / static_cast<double>(bench::frame_bytes(packed));
    };
    made.compressions.push_back({name, true, {}, {}, ratio(batch_bytes), ratio(0)});
    how.compression = compression;
    made.trials.push_back(std::make_unique<trial>(how, *first, certificates));
  }
  return made;
}

void measure_all(bench_field& all, double seconds) {
  std::vector<std::size_t> order(all.trials.size());
  std::iota(order.begin(), order.end(), 0);
  std::mt19937 dice(std::random_device{}());
  const bool is_terminal = ::isatty(STDERR_FILENO) == 1;
  for (std::size_t round = 1; round <= bench_rounds; ++round) {
    std::cerr << "measuring: round " << round << " of " << bench_rounds << (is_terminal ? '\r' : '\n');
    std::ranges::shuffle(order, dice);
    for (const std::size_t i : order)
      all.trials[i]->measure(
          seconds / static_cast<double>(bench_rounds * order.size()),
          i < all.ciphers.size() ? all.ciphers[i] : all.compressions[i - all.ciphers.size()]);
  }
  if (is_terminal) std::cerr << "\x1b[K";
}

std::string difference(const candidate& one, const candidate& chosen) {
  if (&one == &chosen) return "chosen";
  if (!is_dearer(one, chosen) && !is_dearer(chosen, one)) return "the difference is noise";
  return fmt::format("{:.2f} times its CPU time",
                     median_of(one.cpu_seconds_per_gib) / median_of(chosen.cpu_seconds_per_gib));
}

void print_tables(const bench_field& all, const bench_request& what, const candidate& cipher,
                  const candidate& compression) {
  std::cout << fmt::format(
      "One link over 127.0.0.1, with messages of {} bytes. CPU time is that of both ends.\n\n",
      what.message_bytes);
  const auto begin_row = [](const candidate& one) {
    return fmt::format("{:<31}{:>7.0f}{:>11.2f}", one.name, median_of(one.mib_per_second),
                       median_of(one.cpu_seconds_per_gib));
  };
  std::cout << "CIPHER                           MIB/S  CPU S/GIB  COMPARED WITH THE CHOSEN ONE\n";
  for (const candidate& one : all.ciphers)
    std::cout << begin_row(one) << "  " << difference(one, cipher) << '\n';
  for (const std::string& name : all.missing)
    std::cout << fmt::format("{:<31}  this OpenSSL does not offer it\n", name);
  std::cout << "\nCOMPRESSION                      MIB/S  CPU S/GIB  RATIO  UNBATCHED  COMPARED WITH THE "
               "CHOSEN ONE\n";
  for (const candidate& one : all.compressions)
    std::cout << begin_row(one)
              << fmt::format("{:>7.2f}{:>11.2f}  {}\n", one.ratio, one.ratio_alone,
                             difference(one, compression));
  std::cout << '\n';
  if (what.sample_file.empty())
    std::cout << "The ratios are those of made-up SQL. Give your own data with --sample FILE.\n";
  std::cout << "Only TLS 1.3 ciphers are chosen. Those that begin with ECDHE are of TLS 1.2.\n";
  if (what.line_mbit != 0)
    std::cout << fmt::format("Through {} Mbit/s, {} brings {:.1f} MiB/s, and no other a tenth more.\n",
                             what.line_mbit, compression.name, mib_through(compression, what.line_mbit));
  else
    std::cout << "Compression pays only where the network is the limit. Give its speed with --line MBIT.\n";
}

nlohmann::ordered_json json_of(const std::vector<candidate>& all, const candidate& chosen, bool has_ratio) {
  auto made = nlohmann::ordered_json::array();
  for (const candidate& one : all) {
    made.push_back({{"name", one.name},
                    {"mib_per_second", median_of(one.mib_per_second)},
                    {"cpu_seconds_per_gib", median_of(one.cpu_seconds_per_gib)},
                    {"chosen", &one == &chosen},
                    {"differs", is_dearer(one, chosen) || is_dearer(chosen, one)}});
    if (has_ratio) made.back().update({{"ratio", one.ratio}, {"ratio_unbatched", one.ratio_alone}});
  }
  return made;
}

}  // namespace

int run_bench(const bench_request& what) {
  const auto sample = read_sample(what.sample_file);
  if (!sample) return logger("info").said(sample.error());
  bench_field all = connect_all({what.message_bytes, batch_bytes, false, {}, *sample});
  measure_all(all, what.seconds);
  const candidate& cipher = best_cipher(all.ciphers);
  const candidate& compression = best_compression(all.compressions, what.line_mbit);
  // A default that is spelled out would differ from the policy of nodes that leave it unset.
  std::vector<std::string> changes;
  if (&cipher != &all.ciphers.front()) changes.push_back("socket.ssl_cipher=" + cipher.name);
  if (compression.name != "none") changes.push_back("socket.ssl_compression=" + compression.name);
  const std::string options = base::join(changes, "; ");
  if (what.json) {
    std::cout << nlohmann::ordered_json{{"event", "bench"},
                                        {"message_bytes", what.message_bytes},
                                        {"ciphers", json_of(all.ciphers, cipher, false)},
                                        {"missing_ciphers", all.missing},
                                        {"compressions", json_of(all.compressions, compression, true)},
                                        {"options", options}}
              << '\n';
    return done;
  }
  print_tables(all, what, cipher, compression);
  if (changes.empty())
    std::cout << "The defaults are best on this machine, so there is nothing to set.\n";
  else
    std::cout << "Give this to `hauberk rotate` in quotes, and add it to the options of all nodes:\n"
              << options << '\n';
  return done;
}

}  // namespace hauberk::tool
